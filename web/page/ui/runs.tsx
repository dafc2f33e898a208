// Text in the colours of a terminal.

import type { Run } from "../protocol.ts";

/** The colours of src/faces/tui/theme.rs and matrix/palette.rs among xterm's 256, and what they are on the page. */
const INKS: Record<number, string> = {
  253: "ink",
  231: "strong",
  248: "muted",
  242: "muted",
  239: "frame",
  235: "ground",
  75: "link",
  114: "good",
  221: "busy",
  215: "warning",
  210: "bad",
  183: "yours",
};
const GROUNDS: Record<number, string> = {
  232: "none",
  233: "none",
  234: "none",
  235: "lane",
  236: "lane",
  237: "lane",
  239: "line",
  52: "bad-tint",
  24: "link-tint",
  60: "yours-tint",
};

/** Any other colour is one that a program has asked for: of the cube of 6×6×6, or of the greys. */
function colour(index: number) {
  if (index in INKS) return `var(--${INKS[index]})`;
  const level = (step: number) => (step === 0 ? 0 : 55 + 40 * step);
  const parts = [36, 6, 1].map((weight) =>
    index >= 232 ? 8 + 10 * (index - 232) : level(Math.floor((index - 16) / weight) % 6),
  );
  return `rgb(${parts.join(" ")})`;
}

export function RunText({ run: { text, ink, ground, traits, columns } }: { run: Run }) {
  const style = {
    "--own-ink": ink === undefined ? undefined : colour(ink),
    "--own-ground": ground === undefined ? undefined : ground in GROUNDS ? `var(--${GROUNDS[ground]})` : colour(ground),
    width: columns && `${columns}ch`,
  };
  return (
    <span class={`run ${traits?.join(" ") ?? ""}`} style={style}>
      {text}
    </span>
  );
}

export function Lines({ lines }: { lines: Run[][] }) {
  return (
    <>
      {lines.map((runs) => (
        <span class="line">
          {runs.map((run) => (
            <RunText run={run} />
          ))}
          {"\n"}
        </span>
      ))}
    </>
  );
}

/** A longer word of code may be wider than the story. */
const UNBROKEN_MAX = 28;
/** A word of the shell, with its quotations. */
const WORD = /((?:'[^']*'|"(?:\\.|[^"\\])*"|\S)+)/;

/** The blanks of a command at the even places, and its words at the odd ones. */
export const shellWords = (code: string) => code.split(WORD);

/** Code that wraps between its words, and neither after a hyphen nor in a quotation. */
export function unbroken(code: string) {
  return shellWords(code).map((word, index) =>
    index % 2 === 0 || /^\w+$/.test(word) ? word : <span class={word.length <= UNBROKEN_MAX ? "together" : "word"}>{word}</span>,
  );
}

/** A sentence whose backticks mark code. */
export const withCode = (words: string) => words.split("`").map((part, index) => (index % 2 ? <code>{part}</code> : part));
