// The requests of one client over time: those that were answered above the line, and those that were lost below it.

import { News } from "../picture/picture.tsx";
import type { Requests } from "../protocol.ts";
import { text } from "../texts.ts";
import { Tabs } from "./action.tsx";
import { useSize } from "./use-size.ts";

const MARGIN = { left: 84, right: 22, top: 26, bottom: 20 };
const POD_PITCH = 9;
const PODS_MAX = 8;
/** The room that the name of an action needs. */
const NAME_WIDTH = 64;
const CLOCK_WIDTH = 90;

export function RequestsChart({ clients, standing, rate, columns, actions, pods, sentences }: Requests) {
  const [element, { width, height }] = useSize<HTMLDivElement>();
  const pitch = (width - MARGIN.left - MARGIN.right) / columns.length;
  const x = (column: number) => MARGIN.left + column * pitch;

  const lines = pods.slice(0, PODS_MAX);
  const podsTop = height - MARGIN.bottom - lines.length * POD_PITCH;
  const half = Math.max(4, (podsTop - 12 - MARGIN.top) / 2);
  const axis = MARGIN.top + half;
  const most = Math.max(1, rate, ...columns.map((column) => (column ? column.answered + column.lost : 0)));
  const length = (count: number) => (count === 0 ? 0 : Math.max(2, (half * count) / most));
  const clockStep = Math.ceil(CLOCK_WIDTH / pitch / 10) * 10;

  return (
    <div class="requests-chart">
      <div class="top">
        <Tabs tabs={clients} label={text("views")} />
        <News news={standing} />
      </div>
      <div class="plot" ref={element}>
        {width > 0 && (
          <svg width={width} height={height} aria-hidden="true">
            <text class="ink-good" x={MARGIN.left - 10} y={axis - 8}>
              {text("requestsAnswered")}
            </text>
            <text class="ink-bad" x={MARGIN.left - 10} y={axis + 16}>
              {text("requestsLost")}
            </text>
            <text x={MARGIN.left - 10} y={MARGIN.top + 9}>{`${most}/s`}</text>
            {lines.length > 0 && (
              <text x={MARGIN.left - 10} y={podsTop + 8}>
                {text("readyPods")}
              </text>
            )}
            {columns.map(
              (column, index) =>
                column && (
                  <g>
                    <title>{`${column.clock}  ${column.answered} ${text("requestsAnswered")}, ${column.lost} ${text("requestsLost")}`}</title>
                    <rect
                      class="ink-good"
                      x={x(index)}
                      y={axis - 1 - length(column.answered)}
                      width={Math.max(1, pitch - 1.5)}
                      height={length(column.answered)}
                      rx={1.5}
                    />
                    <rect
                      class="ink-bad"
                      x={x(index)}
                      y={axis + 1}
                      width={Math.max(1, pitch - 1.5)}
                      height={length(column.lost)}
                      rx={1.5}
                    />
                    {index % clockStep === 0 && (
                      <text class="from" x={x(index)} y={height - 5}>
                        {column.clock}
                      </text>
                    )}
                  </g>
                ),
            )}
            <path class="axis" d={`M${MARGIN.left} ${axis}H${width - MARGIN.right}`} />
            {lines.flatMap((line, row) =>
              line.map(({ from, to, isNew }) => (
                <>
                  <path class="pod" d={`M${x(from)} ${podsTop + row * POD_PITCH + 4}H${x(to + 1)}`} />
                  {isNew && <circle class="ink-good" cx={x(from)} cy={podsTop + row * POD_PITCH + 4} r={4} />}
                </>
              )),
            )}
            {actions.map(({ column, name, cost }, index) => {
              const next = actions[index + 1];
              const hasRoom = !next || x(next.column) - x(column) >= NAME_WIDTH;
              return (
                <>
                  <path class="action" d={`M${x(column)} 6V${height - MARGIN.bottom}`} />
                  {hasRoom && (
                    <text class="from ink-yours" x={x(column) + 6} y={17}>
                      {name}
                    </text>
                  )}
                  {hasRoom && (
                    <text class={`from cost ink-${cost.meaning}`} x={x(column) + 6} y={axis + half}>
                      {cost.text}
                    </text>
                  )}
                </>
              );
            })}
          </svg>
        )}
      </div>
      <div class="sentences">
        {sentences.map((sentence) => (
          <News news={sentence} />
        ))}
      </div>
    </div>
  );
}
