// Tells the module how many cells the shell and the views beside the story have.

import { perform } from "../app.ts";
import type { CellSize } from "../protocol.ts";

/** Each size of the shell goes into the attempt, so those that a drag passes through are not sent. */
const SETTLE_MILLIS = 60;

const sizes = { shell: { columns: 80, rows: 10 }, side: { columns: 80, rows: 24 } };
let sent = "";
let timer: number | undefined;

/** The size of one cell in an element with a monospaced font. */
export function cellOf(element: Element) {
  const { fontSize, lineHeight } = getComputedStyle(element);
  return { width: 0.6 * Number.parseFloat(fontSize), height: Number.parseFloat(lineHeight) };
}

/** The cells that fit within the padding of an element. */
export function cellsIn(element: Element): CellSize {
  const { paddingLeft, paddingRight, paddingTop } = getComputedStyle(element);
  const cell = cellOf(element);
  return {
    columns: Math.floor((element.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight)) / cell.width),
    rows: Math.floor((element.clientHeight - 2 * Number.parseFloat(paddingTop)) / cell.height),
  };
}

export function report(pane: keyof typeof sizes, size: CellSize) {
  sizes[pane] = size;
  clearTimeout(timer);
  timer = setTimeout(() => {
    if (JSON.stringify(sizes) === sent) return;
    sent = JSON.stringify(sizes);
    perform({ do: "resize", ...sizes });
  }, SETTLE_MILLIS);
}
