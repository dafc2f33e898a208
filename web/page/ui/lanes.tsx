// The lanes of a recording on one time axis, and tables of results. They share their styles with a saved report.

import type { AxisLabel, BoardBlock, ResultTable, Sentence, TimeChart } from "../protocol.ts";
import { withCode } from "./runs.tsx";

export const sentence = ({ text, meaning }: Sentence) => <span class={meaning}>{withCode(text)} </span>;

/** The width of a label such as `#2` in the chart below the status. */
const MARK_CELLS = 6;

/** A mark that would cover the label of an earlier one keeps only its line, and that label becomes a range: `#1–#3`. */
function joinClose(marks: AxisLabel[], cells: number) {
  const groups: AxisLabel[][] = [];
  for (const mark of marks) {
    const group = groups.at(-1) ?? [];
    const [first] = group;
    if (first && mark.cell - first.cell < cells * Math.min(group.length, 2)) group.push(mark);
    else groups.push([mark]);
  }

  return groups.flatMap((group) => {
    const label = [group[0], group.slice(1).at(-1)].flatMap((mark) => mark?.text ?? []).join("–");
    return group.map(({ cell }, index) => ({ cell, text: index === 0 ? label : "" }));
  });
}

interface ChartProps {
  chart: TimeChart;
  /** The legend. A chart that has one also has room for the label of each mark. */
  keys?: Extract<BoardBlock, { kind: "chart" }>["keys"];
}

export function Chart({ chart, keys }: ChartProps) {
  return (
    <figure class="lanes" style={{ "--cells": chart.cells, "--rows": chart.rows.length }}>
      <div class="lane-marks">
        {joinClose(chart.marks, keys ? 0 : MARK_CELLS).map(({ cell, text }) => (
          <b style={{ "--at": cell }}>{text}</b>
        ))}
      </div>
      {chart.rows.map(({ name, node, isPod, pieces, note }) => (
        <>
          <div class={isPod ? "lane-name lane-of-pod" : "lane-name"}>
            {name} <small>{node}</small>
          </div>
          <div class="lane">
            {pieces.map(({ cells, look, label }) => (
              <span data-look={look} style={{ flex: cells }}>
                {label.length < cells && label}
              </span>
            ))}
            {/* A live chart leaves out the cells that are still to come. */}
            <span style={{ flex: Math.max(0, chart.cells - pieces.reduce((sum, piece) => sum + piece.cells, 0)) }} />
          </div>
          <small>{note}</small>
        </>
      ))}
      <div class="lane-ticks">
        {[...chart.ticks, ...chart.folds.map((cell) => ({ cell: cell - 2, text: "≈" }))].map(({ cell, text }) => (
          <small style={{ "--at": cell }}>{text}</small>
        ))}
      </div>
      {keys && (
        <figcaption>
          {keys.map(({ look, label }) => (
            <small>
              <span data-look={look} />
              {label}
            </small>
          ))}
        </figcaption>
      )}
    </figure>
  );
}

export function Comparison({ headings, rows }: ResultTable) {
  return (
    <table>
      <thead>
        <tr>{headings.map((heading) => (heading ? <th>{heading}</th> : <td />))}</tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.map((cell) => (
              <td colSpan={row.length === 1 ? headings.length : undefined}>{sentence(cell)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
