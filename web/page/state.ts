// What the page shows, as signals. A component is drawn again only when a signal that it reads has changed.

import { batch, type Signal, signal } from "@preact/signals";
import type { Changes, ShellLine } from "./protocol.ts";

/** The parts of the page. One that is not shown is null. */
type Parts = Required<Omit<Changes, "lines">>;

/** As the module has last sent them. */
export const parts: { [Name in keyof Parts]: Signal<Parts[Name]> } = {
  catalogue: signal(null),
  showcase: signal(null),
  header: signal(null),
  story: signal(null),
  reference: signal(null),
  editor: signal(null),
  side: signal(null),
  dialog: signal(null),
  time: signal(null),
  task: signal(null),
  shell: signal(null),
  sheet: signal(null),
  class: signal(null),
  desk: signal(null),
  message: signal(null),
};

/** The lines of the terminal, from the one with the number `first` on. */
export const transcript = signal({ first: 0, cleared: 0, lines: [] as ShellLine[] });

export const lesson = signal<{ name: string; isFinished: boolean; isViewing: boolean } | null>(null);
/** The language in which the texts of the open lesson are shown, which may be one that podlab does not speak. */
export const lessonLanguage = signal<string | undefined>(undefined);
/** Whether the editor has changes that the module does not know yet. */
export const hasUnsavedText = signal(false);
export const view = signal<"page" | "terminal">("page");
/** A message of the page itself, which stays until it is closed. */
export const notice = signal<{ text: string; link?: string } | null>(null);
/** Whether the learner is asked what to do about a simulation that does not respond. */
export const isSilent = signal(false);
/** Whether the learner is warned that Safari deletes their progress. */
export const warnsOfSafari = signal(false);
/** While the learner waits for the download of the module or for a replay: how far that is, if that is known. */
export const waiting = signal<{ percent?: number; isForDownload: boolean; offersFreshStart?: boolean } | null>(null);

export function apply({ lines, ...changed }: Changes) {
  batch(() => {
    for (const [name, part] of Object.entries(changed)) parts[name as keyof Parts].value = part;
    if (!lines) return;

    const old = transcript.value;
    const kept = lines.from > lines.first ? old.lines.slice(lines.first - old.first, lines.from - old.first) : [];
    transcript.value = { first: lines.first, cleared: lines.cleared, lines: [...kept, ...lines.lines] };
  });
}

/** The first answer of a new view names only the parts that it has. The cluster of home comes a moment later. */
export function replace(changes: Changes) {
  apply({ ...Object.fromEntries(Object.keys(parts).map((name) => [name, null])), showcase: parts.showcase.value, ...changes });
}

export function notify(...lines: (string | false | null | undefined)[]) {
  notice.value = { text: lines.filter(Boolean).join("\n") };
}

export const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));
