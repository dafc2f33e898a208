// Finds the way of each wire between the cards that have been placed.

import { Density } from "./card-layout.ts";
import { bottom, right, type Wire, type Wording } from "./figure.ts";
import { type Layout, type PlacedCard, SOCKET } from "./layout.ts";
import { fit, whole, widthOf } from "./measure.ts";

const BEND = 12;

export interface Route {
  key: string;
  wire: Wire;
  path: string;
  /** The part along which requests move. */
  flowPath: string;
  cut?: { x: number; y: number; isSmall: boolean; lines: Wording[] };
  label?: { x: number; y: number; words: Wording };
}

const socket = (card: PlacedCard) => card.y + Math.min(card.height / 2, SOCKET);

/** The left edge and the width of each port on the upper edge of a card, as far as they fit. */
export function portBoxes({ card, width }: PlacedCard) {
  let x = width < 124 ? 4 : 22;
  const boxes = (card.ports ?? []).map((port) => {
    const box = { ...port, x, width: widthOf(port.text, "code") + 14 };
    x += box.width + 6;
    return box;
  });
  return boxes.filter((box, index) => index === 0 || box.x + box.width <= width);
}

/** Where a wire from above meets a card. */
function entry(card: PlacedCard) {
  const [port] = portBoxes(card);
  return card.x + (port ? port.x + port.width / 2 : Math.min(card.width / 2, card.width < 124 ? 14 : 27));
}

export function routeWires(wires: Wire[], { cards, density }: Layout): Route[] {
  const byKey = new Map(cards.map((card) => [card.card.key, card]));
  return wires.flatMap((wire) => {
    const [from, to] = [byKey.get(wire.from), byKey.get(wire.to)];
    // A mark is too small for a wire of its own, so those of a lane share the wire of the first.
    if (
      !from ||
      !to ||
      (to.dot && cards.some((it) => it.dot && it.card.shape !== "hole" && it.y === to.y && it.x < to.x && to.x - it.x < 30))
    )
      return [];

    const x = entry(to);
    const isSolid = (it: PlacedCard) => it.column !== "head" && it.column !== "across" && it.card.shape !== "hole";
    const isInWay = (it: PlacedCard) => it !== from && it.x < x && x < right(it) && it.y < to.y && bottom(it) > socket(from);
    const isFree = !cards.some((it) => isSolid(it) && isInWay(it));
    const route = to.x >= right(from) ? sideways(wire, from, to, isFree) : downwards(wire, from, to, isFree, density);
    return [{ key: `${wire.from} to ${wire.to}`, wire, flowPath: route.path, ...route }];
  });
}

/** From the right edge of a card into the top of another, or where that is covered into its side. */
function sideways(wire: Wire, from: PlacedCard, to: PlacedCard, isFree: boolean) {
  const y = socket(from);
  const start = `M${right(from)} ${y}`;
  if (y >= to.y - 2) return { path: `${start}H${to.x}` };

  if (!isFree || !to.hasGround) {
    const [x, end] = [to.x - (to.hasGround ? Math.min(8, Math.max(5, to.width / 20)) : 14), socket(to)];
    const path = `${start}H${x - 6}q6 0 6 6V${end - 4}q0 4 4 4H${to.x}`;
    return { path, cut: wire.cut && { x, y: end, isSmall: true, lines: [] } };
  }

  const x = entry(to);
  const down = `${start}H${x - BEND}q${BEND} 0 ${BEND} ${BEND}`;
  if (!wire.cut) return { path: `${down}V${to.y}` };

  const cutY = to.y - (to.card.ports ? 30 : 20);
  const lines = wire.cut.slice(0, 1).map((line) => fit(line, right(to) - x - 10, "small"));
  // A second line would lie on a wire that passes close above.
  const further = cutY - y >= 20 ? wire.cut.slice(1) : [];
  lines.push(...further.flatMap((line) => whole(line, right(to) - x - 10, "small")?.map((piece) => [piece]) ?? []));
  return {
    path: `${down}V${to.y}`,
    flowPath: `${down}V${cutY}`,
    cut: { x, y: cutY, isSmall: false, lines: to.dot ? [] : lines },
  };
}

/** From the lower edge of a card to one below it, or around those between them. */
function downwards(wire: Wire, from: PlacedCard, to: PlacedCard, isFree: boolean, density: number) {
  if (!isFree) {
    const x = Math.min(from.x, to.x) - (from.width < 124 ? 5 : 9);
    return { path: `M${from.x} ${socket(from)}H${x + 5}q-5 0 -5 5V${socket(to) - 5}q0 5 5 5H${to.x}` };
  }

  const x = entry(to);
  const end = to.y - (to.card.ports ? 10 : 0);
  const hasRoom = wire.label && density < Density.Tight && end - bottom(from) >= 18;
  const words = hasRoom && whole([[[wire.label ?? "", "muted"]]], right(to) - x - 10, "code");
  return {
    path: `M${x} ${bottom(from)}V${to.y}`,
    label: words ? { x: x + 10, y: (bottom(from) + end) / 2 + 4, words } : undefined,
  };
}
