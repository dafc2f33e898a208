// The picture of a cluster as the module sends it: cards and wires with their words, but without positions.
// src/faces/tui/matrix/figure/parts.rs explains each field.

import type { IconName } from "../ui/icon.tsx";

export type Ink = "plain" | "strong" | "muted" | "faint" | "good" | "busy" | "bad" | "alarm" | "link" | "yours";
export type Mark = "veiled" | "done" | "ready" | "terminating" | "starting" | "waiting" | "missing" | "unknown" | "broken";

export type Wording = [words: string, ink: Ink][];
/** Its wordings, the longest first. */
export type Phrase = Wording[];

export type Figure = { grids: Grid[]; wires: Wire[]; news: Phrase; reading: string[] };
export type Grid = { heads: Card[]; rows: Row[] };
export type Row = { left: Card[]; cells?: Card[][]; across?: Card[]; hasRule?: boolean; isBand?: boolean };

export interface Card {
  key: string;
  shape: "pod" | "box" | "tinted" | "bar" | "label" | "note" | "hole";
  ink: Ink;
  icon?: IconName;
  kind?: string;
  name: Phrase;
  corner?: Phrase;
  lines?: Line[];
  ports?: { text: string; ink: Ink }[];
  isDashed?: boolean;
  isChosen?: boolean;
  isButton?: boolean;
}

export type Line = { marks?: Mark[]; words: Phrase; chip?: Phrase; end?: Phrase; meter?: Share[]; isDetail?: boolean };
export type Share = { thousandths: number; ink: Ink; label?: string };
export type Wire = {
  from: string;
  to: string;
  flow: "idle" | "answered" | "lost" | "broken" | "faint";
  cut?: Phrase[];
  label?: string;
};

export type Box = { x: number; y: number; width: number; height: number };

export const right = (box: Box) => box.x + box.width;
export const bottom = (box: Box) => box.y + box.height;
export const plain = (wording: Wording = []) => wording.map(([words]) => words).join("");
