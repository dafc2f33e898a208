// Sets the words of one card for a width, which gives its height.

import { type Box, type Card, type Line, type Mark, plain, type Share, type Wording } from "./figure.ts";
import { type Font, fit, inTwoLines, whole, widthOf } from "./measure.ts";

/** Each gives up something that the one before it has. */
export const Density = {
  Airy: 0,
  /** Details are left out. */
  Plain: 1,
  /** A Pod that is well has one line, and the gaps are small. */
  Tight: 2,
  /** Kind, name and count share a line, and a control plane that is well is left out. */
  Lean: 3,
  /** Only in an overview: a Pod that is not well has one line too, and so has a note. */
  Terse: 4,
  /** A Pod that is well is a mark. */
  Marks: 5,
  /** For single rows: a workload is only its name and its count. */
  Folded: 6,
} as const;

export const MARK_PITCH = 14;
/** A Pod that is only a mark is still large enough for a finger. */
export const DOT = 24;
/** In a narrower lane, every Pod is a mark. */
const POD_WIDTH_MIN = 58;
const ICON_WIDTH_MIN = 124;
const CRAMPED_MARGIN = 7;
const LINE_HEIGHT = 17;
/** Words are set smaller, down to this, before they are cut. */
const SCALE_MIN = 0.75;
/** For a meter that stands beside its words. */
const GAUGE = { x: 130, width: 170, height: 6 };

export interface SetLine {
  /** Where it begins, and its base line. */
  x: number;
  y: number;
  font: Font;
  marks: Mark[];
  words: Wording;
  /** Below 1 for words that are whole only in smaller letters. */
  scale?: number;
  chip?: Wording;
  end?: Wording;
  meter?: Box & { shares: Share[] };
}

export interface SetCard {
  card: Card;
  width: number;
  height: number;
  /** The margin at its left and right. */
  margin: number;
  icon?: { x: number; y: number; hasTile: boolean };
  lines: SetLine[];
  /** In place of all lines. */
  dot?: Mark;
}

/** The same card with its kind before its name, and the count of its Pods behind it. */
function lean(card: Card): Card {
  if (!card.kind) {
    // A ReplicaSet has the number of Pods that it wants.
    const [only, other] = card.shape === "label" && !card.icon && !card.corner ? (card.lines ?? []) : [];
    return only && !other ? { ...card, corner: only.words, lines: [] } : card;
  }
  const withKind = card.name.map((name): Wording => [[`${card.kind} `, "muted"], ...name]);
  const [first, ...rest] = card.lines ?? [];
  const count = card.shape === "label" && !card.corner && first?.words.length === 2 ? first.words.slice(1) : undefined;
  return {
    ...card,
    kind: undefined,
    name: [...withKind, ...card.name],
    corner: card.corner ?? count,
    lines: count ? rest : card.lines,
  };
}

/** A note whose only line is a meter without words has one line, if it is wide enough. */
function withGauge(card: Card, width: number, density: number): SetCard | null {
  const [only, other] = card.lines ?? [];
  const isGauge = card.shape === "note" && !other && plain(only?.words[0]) === "" && only?.meter?.every((share) => !share.label);
  const x = Math.max(GAUGE.x, widthOf(plain(card.name[0]), "small") + 16);
  if (!isGauge || x + GAUGE.width + widthOf(plain(card.corner?.[0]), "small") + 16 > width) return null;

  const note = set({ ...card, lines: [] }, width, density);
  const meter = { ...GAUGE, x, y: (note.height - GAUGE.height) / 2, shares: only?.meter ?? [] };
  return { ...note, card, lines: note.lines.map((line) => ({ ...line, meter })) };
}

/** The status of a Pod stands behind its name, which is shortened for it. */
function terse(card: Card, width: number): Card {
  const [status, next] = card.lines ?? [];
  if (card.shape === "note" && !status?.meter) return { ...card, lines: [] };
  if (card.shape !== "pod" || !status) return card;
  if (status.marks?.[0] === "ready") return { ...card, lines: [status] };
  // The API server still says `Running`, which alone would mislead.
  if (status.marks?.[0] === "unknown") return { ...card, lines: [{ ...(next ?? status), marks: status.marks }] };

  const room = width - widthOf(plain(status.words.at(-1)), "small") - 2 * CRAMPED_MARGIN - MARK_PITCH - 8;
  const name = whole(card.name, room, "code");
  return { ...card, name: name ? [name] : card.name, lines: [{ ...status, end: status.words }] };
}

export function setCard(card: Card, width: number, density: number): SetCard {
  const gauge = withGauge(card, width, density);
  if (gauge) return gauge;
  if (density === Density.Terse) return { ...set(terse(lean(card), width), width, density), card };
  return { ...set(density >= Density.Lean ? lean(card) : card, width, density), card };
}

function set(card: Card, width: number, density: number): SetCard {
  const isPod = card.shape === "pod" || card.shape === "hole";
  const mark = card.lines?.[0]?.marks?.[0] ?? "ready";
  const isWell = isPod && (mark === "ready" || mark === "done");
  if (isPod && (width < POD_WIDTH_MIN || (isWell && density >= Density.Marks))) {
    return { card, width: DOT, height: DOT, margin: 0, lines: [], dot: mark };
  }

  const isBare = card.shape === "label" || card.shape === "note";
  const isNarrow = width < ICON_WIDTH_MIN;
  const isCramped = isPod && !isWell && mark !== "unknown" && density === Density.Terse;
  const isBrief = isWell ? density >= Density.Tight : isCramped;
  const isOneLine = isBrief && card.lines?.every((line, index) => index === 0 || line.isDetail);
  const own =
    isOneLine || density === Density.Folded
      ? []
      : (card.lines ?? []).filter((line) => !line.isDetail || (density === Density.Airy && !isNarrow));
  const margin = isNarrow ? (isBare ? 2 : 6) : card.shape === "note" ? 4 : isCramped ? CRAMPED_MARGIN : 11;
  const padding = isBare || density >= Density.Lean ? 3 : density >= Density.Tight ? 5 : 8;

  const hasIcon = card.icon !== undefined && !isNarrow && !isOneLine;
  const hasTile = hasIcon && isPod && own.length > 0 && width >= 150;
  const indent = margin + (hasTile ? 40 : hasIcon ? 28 : 0);
  const lines: SetLine[] = [];
  let y = padding + (card.ports ? 6 : 0);
  const top = y;

  const add = (line: Line, x: number, font: Font, height: number): SetLine => {
    const halves = line.chip ? null : inTwoLines(line.words, (width - x - margin) / SCALE_MIN, font);
    if (halves) {
      add({ marks: line.marks, words: [halves[0]] }, x, font, height);
      return add({ ...line, marks: [], words: [halves[1]] }, x, font, height - 4);
    }

    const added = setLine(line, x, y + height - 5, width - x - margin, font);
    const isEmpty = line.meter && plain(line.words[0]) === "" && !line.end;
    y += isEmpty ? 0 : height;
    if (line.meter) {
      const meterHeight = line.meter.some((share) => share.label) ? 20 : 5;
      added.meter = { x, y: y + 1, width: width - x - margin, height: meterHeight, shares: line.meter };
      y += meterHeight + 4;
    }
    lines.push(added);
    return added;
  };

  if (card.kind) add({ words: [[[card.kind, card.shape === "tinted" ? card.ink : "muted"]]] }, indent, "small", 15);
  const font = isPod ? (isNarrow || isCramped ? "code" : "pod") : isNarrow || card.shape === "note" ? "small" : "name";
  const end = isOneLine ? card.lines?.[0]?.end : card.corner;
  // The number alone stands for a machine only where its name has no room at all.
  const named = card.name.filter((wording) => !/^\d+$/.test(plain(wording)));
  const words = whole(named, width - indent - margin, font) ? named : card.name;
  const name = add({ marks: isOneLine ? [mark] : [], words, end }, indent, font, 19);
  const iconY = (top + y) / 2;
  if (own[0]?.meter) y += 3;

  // What is only calm is left out where it has no room beside the name.
  const isUrgent = card.corner?.[0]?.some(([words, ink]) => words.trim() && ink !== "muted" && ink !== "plain");
  if (card.corner && !name.end && isUrgent) add({ words: card.corner }, hasTile ? indent : margin, "small", LINE_HEIGHT);
  for (const line of own) {
    const x = isPod || (!card.kind && !line.meter) ? indent : margin + (hasIcon ? 2 : 0);
    add(line, x, "small", line.chip ? 23 : LINE_HEIGHT);
  }

  const height = Math.max(y + padding, DOT);
  const icon = hasIcon ? { x: margin, y: hasTile ? (top + Math.min(y, top + 53)) / 2 : iconY, hasTile } : undefined;
  return { card, width, height, margin, icon, lines };
}

/** The words come first. The marks, the label and the end are there as far as room is left. */
function setLine(line: Line, x: number, y: number, room: number, font: Font): SetLine {
  const all = line.marks ?? [];
  const least = widthOf(plain(line.words.at(-1)), font);
  // A word that has room only without its mark says more than the mark and half of the word.
  const marks = all.length * MARK_PITCH + least <= room || (all.length === 1 && least * SCALE_MIN > room) ? all : [];
  room -= marks.length * MARK_PITCH;

  if (line.chip) {
    const chip = fit(line.chip, room - 14, "code");
    const words = whole(line.words, room - widthOf(plain(chip), "code") - 20, font) ?? [];
    return { x, y, font, marks, words, chip };
  }

  const shortest = line.words.at(-1);
  if (shortest && least > room && least * SCALE_MIN <= room) return { x, y, font, marks, words: shortest, scale: room / least };

  // A shorter wording is taken if that leaves room for the end, but the name of a Pod is not shortened for it.
  const leastEnd = line.end ? widthOf(plain(line.end.at(-1)), "small") + 8 : 0;
  const words = (font !== "pod" && font !== "code" && whole(line.words, room - leastEnd, font)) || fit(line.words, room, font);
  return { x, y, font, marks, words, end: whole(line.end, room - widthOf(plain(words), font) - 8, "small") };
}
