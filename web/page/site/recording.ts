// Until the module is there, home shows what web/record-home.mjs has recorded of it.

import type { Catalogue, Showcase } from "../protocol.ts";
import { parts } from "../state.ts";
import { language } from "../texts.ts";
import { publishedCover } from "./cover.ts";
import { load } from "./storage.ts";

interface Recording {
  catalogue: Catalogue;
  /** Each picture of the tour, and for how long it stays. */
  frames: { showcase: Showcase; millis: number }[];
}

let isOver = false;

/** The recorded list is that of a newcomer. Where anybody else stands, only the module can tell. */
function withoutProgress(catalogue: Catalogue): Catalogue {
  const chapters = catalogue.chapters.map((chapter) => ({ ...chapter, hasNext: false }));
  return { ...catalogue, chapters, next: null, total: "", review: { ...catalogue.review, summary: "" } };
}

export async function playRecording() {
  // Without it home is merely late, since the module shows the same.
  const response = await fetch(`home-${language.value}.json`).catch(console.warn);
  const recording: Recording | undefined = response?.ok ? await response.json().catch(console.warn) : undefined;
  if (!recording || isOver) return;
  const isNew = !load("progress") && !load("last-lesson");
  // The recorded lessons are not those of a published course.
  if (!publishedCover) parts.catalogue.value ??= isNew ? recording.catalogue : withoutProgress(recording.catalogue);

  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  do {
    for (const { showcase, millis } of recording.frames) {
      if (isOver) return;
      parts.showcase.value = showcase;
      if (isStill) return;
      await new Promise((resolve) => setTimeout(resolve, millis));
    }
  } while (recording.frames.length > 0);
}

export function stopRecording() {
  isOver = true;
}
