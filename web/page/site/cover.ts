// The title and the summary of a published course. `podlab web` writes them into index.html, so they are there before the module.

import type { Cover } from "../protocol.ts";

const summary = document.querySelector<HTMLMetaElement>("meta[name=description]")?.content ?? "";

/** null on podlab's own site. */
export const publishedCover: Cover | null =
  "course" in document.documentElement.dataset ? { title: document.title, summary } : null;
