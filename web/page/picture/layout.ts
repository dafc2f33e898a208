// Lays a figure out: left is what was asked for, and right are the lanes in which it runs.

import { Density, DOT, type SetCard, setCard } from "./card-layout.ts";
import { type Box, bottom, type Card, type Figure, type Grid, type Row } from "./figure.ts";

/** A picture that needs wider lanes scrolls sideways. */
const LANE_WIDTH_MIN = 38;
const CARD_WIDTH_MAX = 270;
/** How far below its top a wire leaves a card. */
export const SOCKET = 26;

export type PlacedCard = SetCard & Box & { column: "left" | "lane" | "across" | "head"; hasGround: boolean };
export type Ground = Box & { key: string; kind: "lane" | "dead" | "band" | "rule" };
export type Layout = { width: number; height: number; density: number; cards: PlacedCard[]; grounds: Ground[] };

/** The columns, which all grids share. */
function columns(figure: Figure, available: number) {
  const isNarrow = available < 560;
  const margin = isNarrow ? 10 : 22;
  const lanes = Math.max(1, ...figure.grids.map((grid) => grid.heads.length));
  const share = lanes > 4 ? 0.19 : isNarrow ? 0.27 : 0.225;
  const left = Math.round(Math.max(96, Math.min(214, available * share)));
  const first = margin + left + (isNarrow ? 10 : 28);
  const gap = isNarrow || lanes > 6 ? 4 : 12;
  const width = Math.max(available, first + lanes * (LANE_WIDTH_MIN + gap) - gap + margin);
  return { isNarrow, margin, left, first, gap, width, across: width - margin - first };
}

/** The first density from `least` on that fits. If none does, the last one that still saves room scrolls. */
export function layOut(figure: Figure, width: number, height: number, least: number): Layout {
  let best = atDensity(figure, width, height, least);
  for (let density = least + 1; best.height > height && density <= Density.Marks; density++) {
    const next = atDensity(figure, width, height, density);
    // Names are given up only for much.
    const isWorthIt = density < Density.Marks || (best.height > height * 1.25 && next.height < best.height * 0.8);
    if (isWorthIt) best = next;
  }
  return best;
}

function atDensity(figure: Figure, width: number, height: number, density: number): Layout {
  const main = figure.grids.findLast((grid) => grid.heads[0]?.shape === "label");
  const place = (stretch: number) => {
    const pen = new Pen(figure, width, density);
    const grids = figure.grids.filter(({ rows }) => density < Density.Lean || rows[0]?.across?.[0]?.shape !== "bar");
    for (const grid of grids) pen.grid(grid, grid === main ? stretch : 0);
    return pen;
  };

  // The lanes of the nodes take the height that is left.
  const least = place(0);
  const { cards, grounds, y, plan } = least.y < height ? place(height - least.y) : least;
  return { width: plan.width, height: y, density, cards, grounds };
}

class Pen {
  cards: PlacedCard[] = [];
  grounds: Ground[] = [];
  plan;
  y = 12;
  #figure;
  #density;
  #gap;

  constructor(figure: Figure, width: number, density: number) {
    this.#figure = figure;
    this.#density = density;
    this.#gap = density >= Density.Tight ? 6 : 10;
    this.plan = columns(figure, width);
  }

  grid({ heads, rows }: Grid, stretch: number) {
    const { first, gap, across } = this.plan;
    const top = this.y;
    const width = (across + gap) / heads.length - gap;
    const lanes = heads.map((head, index) => ({ head, x: first + index * (width + gap), width }));

    const placed = lanes.map(({ head, x }) => this.#put(head, { x: x + 2, y: top + 6, width: width - 4 }, "head"));
    const headsBottom = Math.max(top, ...placed.map((head) => bottom(head) + 5));
    for (const row of rows) this.#row(row, lanes, headsBottom);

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
    if (heads.length > 0) this.y += 10;
  }

  #row(row: Row, lanes: { head: Card; x: number; width: number }[], headsBottom: number) {
    const { margin, left, first, across, width, isNarrow } = this.plan;
    const key = (row.left[0] ?? row.across?.[0] ?? row.cells?.flat()[0])?.key ?? "";
    const inLanes = row.cells?.flat() ?? [];

    // A client may stand beside the heads of the lanes, and a Service as far as its wire passes below them.
    const isClear = inLanes.length === 0 && !row.across && !row.isBand && row.left[0]?.shape !== "label";
    const rise = !isClear ? 0 : row.left[0]?.shape === "box" ? Number.POSITIVE_INFINITY : SOCKET - 10;
    this.y = Math.max(this.y, headsBottom - rise);

    if (row.hasRule) {
      this.grounds.push({ key: `rule ${key}`, kind: "rule", x: margin, y: this.y, width: width - 2 * margin, height: 1 });
      this.y += this.#gap;
    }
    const bandTop = this.y;
    this.y += this.#headroom([...row.left, ...inLanes]) + (row.isBand ? 4 : 0);

    const firstPlaced = this.cards.length;
    const ends = [this.#stack(row.left, { x: margin, y: this.y, width: left }, "left")];
    const beside = this.cards[firstPlaced];
    lanes.forEach(({ head, x, width }, index) => {
      const [before, behind] = head.shape === "note" ? [0, 12] : isNarrow || width < 130 ? [7, 3] : [15, 12];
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

    this.y = Math.max(...ends) + (row.isBand ? 4 : 0);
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
    const placed: PlacedCard = { ...setCard(card, width, this.#density), x, y, column, hasGround };
    this.cards.push(placed);
    return placed;
  }
}
