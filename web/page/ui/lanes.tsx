// All lanes of a recording on one time axis, and its tables. They share their styles with a saved report.

import { perform } from "../app.ts";
import type { AxisLabel, Lanes, ResultTable, Sentence, TimeChart, View } from "../protocol.ts";
import { text } from "../texts.ts";
import { Tabs } from "./action.tsx";
import { withCode } from "./runs.tsx";

export function LanesView({ clients, lanes }: Extract<View, { kind: "lanes" }>) {
  const look = (cell: number) => perform({ do: "row", index: clients.length + cell, opens: false });
  return (
    <div class="requests-chart">
      <div class="top">
        <Tabs tabs={clients} label={text("views")} />
      </div>
      <div class="results" tabIndex={0}>
        <p>{lanes.headline.map(sentence)}</p>
        {lanes.comparison && <Table {...lanes.comparison} />}
        {lanes.chart && <Chart chart={lanes.chart} cursor={lanes.cursor} keys={lanes.keys} onLook={look} />}
        {lanes.table && <Table {...lanes.table} />}
        {lanes.variants && <Table {...lanes.variants} />}
        <p>{lanes.ending.map(sentence)}</p>
        {lanes.listing.length > 0 && <pre tabIndex={0}>{lanes.listing.join("\n")}</pre>}
      </div>
    </div>
  );
}

const sentence = ({ text, meaning }: Sentence) => <span class={meaning}>{withCode(text)} </span>;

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
  cursor?: Lanes["cursor"];
  /** The legend. */
  keys?: Lanes["keys"];
  /** Without it, the lanes cannot be clicked. */
  onLook?(cell: number): void;
}

export function Chart({ chart, cursor = null, keys, onLook }: ChartProps) {
  const onClick = (event: MouseEvent) => {
    const { left, width } = (event.currentTarget as Element).getBoundingClientRect();
    onLook?.(Math.max(0, Math.floor(((event.clientX - left) / width) * chart.cells)));
  };
  return (
    <figure class="lanes" style={{ "--cells": chart.cells, "--rows": chart.rows.length }}>
      <div class="lane-marks">
        {joinClose(chart.marks, onLook ? 0 : MARK_CELLS).map(({ cell, text }) => (
          <b style={{ "--at": cell }}>{text}</b>
        ))}
        {cursor !== null && <b style={{ "--at": cursor + 0.5 }}>▼</b>}
      </div>
      {chart.rows.map(({ name, node, isPod, pieces, note }) => (
        <>
          <div class={isPod ? "lane-name lane-of-pod" : "lane-name"}>
            {name} <small>{node}</small>
          </div>
          {/* biome-ignore lint/a11y: the time bar and the moments of the report do the same */}
          <div class="lane" title={onLook && text("lookAtMoment")} onClick={onClick}>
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

function Table({ headings, rows }: ResultTable) {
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
