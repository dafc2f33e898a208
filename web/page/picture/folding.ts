// Makes room in a figure: a calm group of rows becomes one line for each workload, with a mark for each Pod.

import type { Card, Figure, Grid, Row } from "./figure.ts";

const cardsOf = (row: Row) => [...row.left, ...(row.cells?.flat() ?? []), ...(row.across ?? [])];
const isWorkload = (row: Row) => row.left[0]?.shape === "label" && row.left[0].icon !== "disk" && !row.isBand;

export const isTroubled = ({ ink, shape }: Card) => shape !== "hole" && (ink === "bad" || ink === "busy" || ink === "alarm");
export const isPointedOut = (card: Card) => card.isSubject || card.isTarget || card.isChosen || card.ink === "yours";

/** The grid whose lanes are the nodes. */
export const mainGrid = (figure: Figure) => figure.grids.findLast((grid) => grid.heads[0]?.shape === "label");

/** A group is what lies between two rules or namespaces: clients, Services, workloads and their claims. */
function groupsOf(grid: Grid) {
  const groups: Row[][] = [];
  for (const row of grid.rows) {
    if (groups.length === 0 || row.hasRule || (row.isBand && row.left[0]?.icon === "folder")) groups.push([]);
    groups.at(-1)?.push(row);
  }
  return groups;
}

/** The groups that may be folded, in the order in which they are: from below, and those with a client last. */
export function foldable(figure: Figure): Row[][] {
  const grid = mainGrid(figure);
  const groups = grid ? groupsOf(grid) : [];
  const failing = figure.wires.filter(({ flow }) => flow === "lost" || flow === "broken").map((wire) => wire.from);
  const has = (group: Row[], test: (card: Card) => unknown) => group.some((row) => !row.isBand && cardsOf(row).some(test));
  const matters = (card: Card) => isPointedOut(card) || isTroubled(card) || failing.includes(card.key);
  const clients = (group: Row[]) => Number(has(group, (card) => card.icon === "person"));

  const calm = groups.filter((group) => group.some(isWorkload) && !has(group, matters));
  calm.reverse().sort((one, other) => clients(one) - clients(other));
  // If all is calm, one group stays as it is.
  return calm.length === groups.length ? calm.slice(0, -1) : calm;
}

export type FoldedRow = Row & { isFolded?: boolean };

/** What is left of the rows of a grid. A click on a folded workload chooses it, which unfolds its group. */
export function fold(rows: Row[], folded: Set<Row>): FoldedRow[] {
  return rows.flatMap((row): FoldedRow[] => {
    if (!folded.has(row) || row.isBand) return [row];
    return isWorkload(row) ? [{ ...row, hasRule: false, isFolded: true }] : [];
  });
}
