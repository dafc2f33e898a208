// Lays a figure out: left is what was asked for, and right are the lanes in which it runs.

import { Density, DOT, type SetCard, setCard } from "./card-layout.ts";
import { type Box, bottom, type Card, type Figure, type Row } from "./figure.ts";
import { type FoldedRow, fold, foldable, isTroubled, mainGrid } from "./folding.ts";

/** A picture that needs wider lanes scrolls sideways. */
const LANE_WIDTH_MIN = 38;
/** What is added between close rows. There are few steps, so that rows seldom move. */
const AIR = [14, 6];
const CARD_WIDTH_MAX = 270;
/** In a lower pane, an overview has the same cards whether or not something is broken. */
const AIRY_OVERVIEW_HEIGHT = 560;
/** What a failure is likely to add to an overview. Its rows get no air from this. */
const OVERVIEW_RESERVE = 70;
const QUORUM_WIDTH = 66;
/** How far below its top a wire leaves a card. */
export const SOCKET = 26;

export type PlacedCard = SetCard & Box & { column: "left" | "lane" | "across" | "head"; hasGround: boolean };
export type Ground = Box & { key: string; kind: "lane" | "dead" | "band" | "rule" };
export interface Layout {
  /** Before it is scaled. */
  width: number;
  height: number;
  scale: number;
  density: number;
  /** The place of its way among all ways to draw the figure. */
  rank: number;
  cards: PlacedCard[];
  grounds: Ground[];
}

/** A way to draw a figure. */
type Way = { density: number; folded: Row[][]; scale: number; air?: number; omitsDetails?: boolean };

/** The columns, which all grids share. */
function columns(figure: Figure, available: number) {
  const isNarrow = available < 560;
  const margin = isNarrow ? 10 : 22;
  const lanes = Math.max(1, ...figure.grids.map((grid) => grid.heads.length));
  // In an overview, the kind, the name and the count of a workload share one line.
  const [usualShare, most, space] = figure.isOverview ? [0.3, 256, 18] : [0.27, 214, 28];
  const share = lanes > 4 ? 0.19 : usualShare;
  const left = Math.round(Math.max(96, Math.min(most, available * share)));
  const first = margin + left + (isNarrow ? 10 : space);
  const gap = isNarrow || lanes > 6 ? 4 : 12;
  const width = Math.max(available, first + lanes * (LANE_WIDTH_MIN + gap) - gap + margin);
  return { isNarrow, margin, left, first, gap, width, across: width - margin - first };
}

/** From the most generous on. What the step is about keeps its names until all else is folded and the whole has shrunk a little. */
function waysOf(figure: Figure, height: number): Way[] {
  const { Airy, Plain, Tight, Lean, Terse, Marks } = Density;
  const groups = foldable(figure);
  if (figure.isOverview) {
    const densities = height >= AIRY_OVERVIEW_HEIGHT ? [Airy, Plain, Tight, Lean] : [Lean];
    const omitsDetails = true;
    return [
      ...densities.map((density) => ({ density, folded: [], scale: 1 })),
      { density: Lean, folded: [], scale: 1, omitsDetails },
      ...[1, 0.93, 0.86].map((scale) => ({ density: Terse, folded: [], scale, omitsDetails })),
      ...[1, 0.93, 0.86, 0.8, 0.75, 0.7].map((scale) => ({ density: Marks, folded: groups, scale, omitsDetails })),
    ];
  }

  return [
    ...[Airy, Plain, Tight, Lean].map((density) => ({ density, folded: [], scale: 1 })),
    ...groups.map((_, last) => ({ density: Lean, folded: groups.slice(0, last + 1), scale: 1 })),
    ...[0.93, 0.86].map((scale) => ({ density: Lean, folded: groups, scale })),
    ...[1, 0.93, 0.86, 0.8, 0.75, 0.7].map((scale) => ({ density: Marks, folded: groups, scale })),
  ];
}

/** The first way from the rank `least` on that fits. If none does, the picture scrolls at its full size. */
export function layOut(figure: Figure, width: number, height: number, least = 0): Layout {
  const ways = waysOf(figure, height);
  const first = Math.min(least, ways.length - 1);
  const rank = ways.findIndex((way, index) => index >= first && place(figure, width, way, 0).y * way.scale <= height);
  const way = ways[rank] ?? { density: Density.Lean, folded: foldable(figure), scale: 1 };

  // Of the height that is left, each row gets some air, and the lanes of the nodes take the rest.
  const spare = (air: number) => Math.max(0, height / way.scale - place(figure, width, { ...way, air }, 0).y);
  const gaps = figure.grids.flatMap((grid) => grid.rows).length + 1;
  const reserve = figure.isOverview ? OVERVIEW_RESERVE : 0;
  const air = way.density < Density.Tight ? 0 : (AIR.find((air) => air * gaps <= spare(0) - reserve) ?? 0);
  const { cards, grounds, y, plan } = place(figure, width, { ...way, air }, spare(air));
  return { width: plan.width, height: y, scale: way.scale, density: way.density, rank, cards, grounds };
}

/** The height at which a figure has all its details, all its rows, or only what matters. */
export function neededHeight(figure: Figure, width: number, room: "ample" | "whole" | "folded") {
  const density = { ample: Density.Airy, whole: Density.Tight, folded: Density.Marks }[room];
  return place(figure, width, { density, folded: room === "folded" ? foldable(figure) : [], scale: 1 }, 0).y;
}

function place(figure: Figure, width: number, { density, folded, scale, air = 0, omitsDetails }: Way, stretch: number) {
  const [main, rows] = [mainGrid(figure), new Set(folded.flat())];
  const pen = new Pen(figure, Math.floor(width / scale), density);
  for (const grid of figure.grids) {
    const bars = grid.rows[0]?.across?.filter((card) => card.shape === "bar") ?? [];
    const isKept = (bar: Card) => bar.isTarget || isTroubled(bar) || ((bar.isSubject || figure.isOverview) && !pen.plan.isNarrow);
    if (density >= Density.Lean && bars.length > 0 && !bars.some(isKept)) continue;

    const shown = grid.rows.filter((row) => !(row.isDetail && omitsDetails));
    pen.grid(grid.heads, fold(shown, rows), grid === main ? stretch : 0, air);
  }
  return pen;
}

class Pen {
  cards: PlacedCard[] = [];
  grounds: Ground[] = [];
  plan;
  y;
  #figure;
  #density;
  #gap;

  constructor(figure: Figure, width: number, density: number) {
    this.#figure = figure;
    this.#density = density;
    this.#gap = density >= Density.Lean ? 4 : density >= Density.Tight ? 6 : 10;
    this.plan = columns(figure, width);
    this.y = figure.isOverview ? 8 : 12;
  }

  grid(heads: Card[], rows: FoldedRow[], stretch: number, air: number) {
    const { first, gap, across } = this.plan;
    const top = this.y;
    const width = (across + gap) / heads.length - gap;
    const lanes = heads.map((head, index) => ({ head, x: first + index * (width + gap), width }));

    const inset = this.#figure.isOverview && this.#density >= Density.Lean && width >= 130 ? 0 : 2;
    const placed = lanes.map(({ head, x }) =>
      this.#put(head, { x: x + inset, y: top + 2 + 2 * inset, width: width - 2 * inset }, "head"),
    );
    const headsBottom = Math.max(top, ...placed.map((head) => bottom(head) + 5));
    const usual = this.#density;
    for (const row of rows) {
      this.#density = row.isFolded ? Density.Folded : usual;
      if (row.left[0]?.shape === "bar") this.#masters(row.left, row.across ?? []);
      else this.#row(row, lanes, headsBottom, air);
      this.y += air;
    }
    this.#density = usual;

    this.y = Math.max(this.y, headsBottom) + stretch;
    const grounds = lanes.filter(({ head }) => head.shape !== "note");
    this.grounds.unshift(
      ...grounds.map(
        ({ head, x }): Ground => ({
          key: head.key,
          kind: head.ink === "bad" ? "dead" : "lane",
          x,
          y: top,
          width,
          height: this.y - top,
        }),
      ),
    );
    if (heads.length > 0) this.y += this.#figure.isOverview ? 6 : 10;
  }

  /** The masters share the whole width, so that none seems to belong to the node below it. */
  #masters(quorum: Card[], masters: Card[]) {
    const { margin, width, isNarrow } = this.plan;
    const gap = 6;
    const start = isNarrow ? margin : margin + QUORUM_WIDTH + gap;
    const pitch = (width - margin - start + gap) / masters.length;

    const ends = masters.map((master, index) =>
      this.#stack([master], { x: start + index * pitch, y: this.y, width: pitch - gap }, "across"),
    );
    if (!isNarrow) this.#stack(quorum, { x: margin, y: this.y, width: QUORUM_WIDTH }, "across");
    this.y = Math.max(...ends) + 6;
  }

  #row(row: Row, lanes: { head: Card; x: number; width: number }[], headsBottom: number, air: number) {
    const { margin, left, first, across, width, isNarrow } = this.plan;
    const key = (row.left[0] ?? row.across?.[0] ?? row.cells?.flat()[0])?.key ?? "";
    const inLanes = row.cells?.flat() ?? [];

    // A client may stand beside the heads of the lanes, and a Service as far as its wire passes below them.
    const isClear = inLanes.length === 0 && !row.across && !row.isBand && row.left[0]?.shape !== "label";
    const riseOfWire = this.#figure.isOverview ? 10 : SOCKET - 10;
    const rise = !isClear ? 0 : row.left[0]?.shape === "box" ? Number.POSITIVE_INFINITY : riseOfWire;
    this.y = Math.max(this.y, headsBottom - rise);

    if (row.hasRule) {
      this.grounds.push({
        key: `rule ${key}`,
        kind: "rule",
        x: margin,
        y: this.y - air / 2,
        width: width - 2 * margin,
        height: 1,
      });
      this.y += this.#gap;
    }
    const padding = row.isBand && this.#density < Density.Lean ? 4 : 0;
    const bandTop = this.y;
    this.y += this.#headroom([...row.left, ...inLanes]) + padding;

    const firstPlaced = this.cards.length;
    const ends = [this.#stack(row.left, { x: margin, y: this.y, width: left }, "left")];
    const beside = this.cards[firstPlaced];
    lanes.forEach(({ head, x, width }, index) => {
      const [before, behind] =
        head.shape === "note" ? [0, 12] : isNarrow || width < 130 ? [7, 3] : this.#figure.isOverview ? [12, 6] : [15, 12];
      const room = {
        x: x + before,
        y: this.y,
        width: Math.min(width - before - behind, head.shape === "note" ? width : CARD_WIDTH_MAX),
      };
      ends.push(this.#stack(row.cells?.[index] ?? [], room, "lane", head.shape !== "note"));
    });

    if (row.across) {
      // A note that a wire leads to stands at the height of that wire.
      const drop = beside && beside.card.shape !== "label" ? Math.min(beside.height / 2, SOCKET) - 13 : 0;
      const inset = row.across[0]?.shape === "bar" ? 0 : 12;
      const y = inLanes.length > 0 ? Math.max(...ends.slice(1)) : this.y + Math.max(0, drop);
      ends.push(this.#stack(row.across, { x: first + inset, y, width: across - 2 * inset }, "across"));
    }

    this.y = Math.max(...ends) + padding;
    if (row.isBand) {
      this.grounds.push({
        key: `band ${key}`,
        kind: "band",
        x: margin,
        y: bandTop,
        width: width - 2 * margin,
        height: this.y - bandTop,
      });
    }
    this.y += this.#gap;
  }

  /** The room above a row for the wires that end in it, with their words. */
  #headroom(cards: Card[]) {
    if (this.#density === Density.Folded) return 0;
    const ending = this.#figure.wires.filter((wire) => cards.some((card) => card.key === wire.to));
    const isTight = this.#density >= Density.Tight;
    const forWires = ending.length === 0 ? 0 : isTight && !ending.some((wire) => wire.cut) ? 5 : 14;
    return forWires + (cards.some((card) => card.ports) ? 10 : 0);
  }

  /** Puts cards one below the other, and marks side by side. Returns where the last one ends. */
  #stack(cards: Card[], room: Omit<Box, "height">, column: PlacedCard["column"], hasGround = false) {
    let last: PlacedCard | undefined;
    for (const card of cards) {
      const gap = this.#gap - 2 + (card.ports ? 10 : 0);
      const placed = this.#put(card, { ...room, y: last ? bottom(last) + gap : room.y }, column, hasGround);
      if (placed.dot && last?.dot && last.x + 2 * DOT + 2 <= room.x + room.width) {
        Object.assign(placed, { x: last.x + DOT + 2, y: last.y });
      }
      last = placed;
    }
    return last ? bottom(last) : room.y;
  }

  #put(card: Card, { x, y, width }: Omit<Box, "height">, column: PlacedCard["column"], hasGround = false) {
    // The name and the countdown of a Pod need the room of its icon.
    const hidesIcon = this.#figure.isOverview && this.#density >= Density.Lean && card.shape === "pod";
    const shown = hidesIcon ? { ...card, icon: undefined } : card;
    const placed: PlacedCard = { ...setCard(shown, width, this.#density), x, y, column, hasGround };
    this.cards.push(placed);
    return placed;
  }
}
