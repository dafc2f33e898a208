// The picture of a cluster as the module sends it: cards and wires with their words, but without positions.
// src/learning/app/picture/figure/parts.rs explains each field.

import type { Phrase } from "../protocol.ts";

export type { Card, Figure, Grid, Line, Mark, Phrase, Row, Share, Wire } from "../protocol.ts";

/** A phrase is a list of wordings, the longest first. */
export type Wording = Phrase[number];

export type Box = { x: number; y: number; width: number; height: number };

export const right = (box: Box) => box.x + box.width;
export const bottom = (box: Box) => box.y + box.height;
export const plain = (wording: Wording = []) => wording.map(([words]) => words).join("");
