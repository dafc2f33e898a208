// How wide words are, and which wording of a phrase fits.

import { signal } from "@preact/signals";
import { type Phrase, plain, type Wording } from "./figure.ts";

const SANS = 'Inter, system-ui, "Segoe UI", sans-serif';
const MONOSPACE = '"JetBrains Mono", ui-monospace, Menlo, Consolas, monospace';

/** The classes of styles/picture.css, with the widest weight that each is drawn in. */
const FONTS = {
  name: `650 14px ${SANS}`,
  small: `600 12px ${SANS}`,
  pod: `650 13px ${MONOSPACE}`,
  code: `600 11.5px ${MONOSPACE}`,
};
export type Font = keyof typeof FONTS;

/** Counters and clocks make new words for ever. */
const WIDTHS_MAX = 5000;

const canvas = document.createElement("canvas").getContext("2d");
const widths = new Map<string, number>();

/** Changes when a font has arrived, so that whatever was measured without it is measured again. */
export const fontsLoaded = signal(0);
document.fonts.addEventListener("loadingdone", () => {
  widths.clear();
  fontsLoaded.value++;
});

export function widthOf(words: string, font: Font) {
  const key = `${font} ${words}`;
  let width = widths.get(key);
  if (width === undefined && canvas) {
    if (widths.size > WIDTHS_MAX) widths.clear();
    canvas.font = FONTS[font];
    width = canvas.measureText(words).width;
    widths.set(key, width);
  }
  return width ?? 0;
}

/** The first wording that fits, if any does. */
export function whole(phrase: Phrase | undefined, room: number, font: Font) {
  return phrase?.find((wording) => widthOf(plain(wording), font) <= room);
}

/** The first wording that fits, or else the beginning of the last. */
export function fit(phrase: Phrase, room: number, font: Font): Wording {
  const fitting = whole(phrase, room, font);
  if (fitting) return fitting;

  const kept: Wording = [];
  for (const [words, ink] of phrase.at(-1) ?? []) {
    const letters = [...words].slice(0, Math.max(0, room / 3));
    const overflows = () => widthOf(`${plain(kept)}${letters.join("")}…`, font) > room;
    if (!overflows() && letters.length === [...words].length) {
      kept.push([words, ink]);
      continue;
    }
    while (letters.length > 0 && overflows()) letters.pop();
    return [...kept, [`${letters.join("")}…`, ink]];
  }
  return kept;
}

/** The last wording broken at a blank, if none fits in one line and both halves do. */
export function inTwoLines(phrase: Phrase, room: number, font: Font) {
  if (whole(phrase, room, font)) return null;
  const words = (phrase.at(-1) ?? []).flatMap(([piece, ink]): Wording => piece.split(/(?<= )/).map((word) => [word, ink]));
  const breaks = words.map((_, count): [Wording, Wording] => [words.slice(0, count), words.slice(count)]);
  const wider = (halves: Wording[]) => Math.max(...halves.map((half) => widthOf(plain(half), font)));
  const [best] = breaks.sort((one, other) => wider(one) - wider(other));
  return best && wider(best) <= room ? best : null;
}
