// A view that is made of sentences, tables, tiles and time lines, such as the hall or etcd.

import { useLayoutEffect, useRef } from "preact/hooks";
import type { BoardBlock, Field, View } from "../protocol.ts";
import { Action, act, MEANING_ICONS } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { Chart, Comparison, sentence } from "./lanes.tsx";

type Block<Kind> = Extract<BoardBlock, { kind: Kind }>;

export function Board({ blocks }: Extract<View, { kind: "board" }>) {
  const element = useRef<HTMLDivElement>(null);
  const chosen = blocks.map((block) => "cursor" in block && block.cursor).join();
  useLayoutEffect(() => {
    element.current?.querySelector("[aria-current=true]")?.scrollIntoView({ block: "nearest" });
  }, [chosen]);
  return (
    <div class="board" ref={element} tabIndex={0}>
      {blocks.map(show)}
    </div>
  );
}

function show(block: BoardBlock) {
  switch (block.kind) {
    case "heading":
      return <h2>{block.text}</h2>;
    case "facts":
      return <p>{block.fields.map(field)}</p>;
    case "paragraph":
      return (
        <div class="results">
          <p>{block.sentences.map(sentence)}</p>
        </div>
      );
    case "listing":
      return <pre tabIndex={0}>{block.lines.join("\n")}</pre>;
    case "comparison":
      return (
        <div class="results">
          <Comparison {...block.table} />
        </div>
      );
    case "chart":
      return (
        <div class="results">
          <Chart {...block} />
        </div>
      );
    case "offers":
      return (
        <div class="offers">
          {block.labels.map((label, place) => (
            <Action button={{ label, command: { do: "pick", place } }} />
          ))}
        </div>
      );
    case "buttons":
      return (
        <div class="buttons">
          {block.buttons.map((button) => (
            <Action button={button} />
          ))}
        </div>
      );
    case "table":
      // A long list scrolls by itself, so that what is said of its chosen row stays in sight.
      return block.cursor === null ? (
        <Table {...block} />
      ) : (
        <div class="entries">
          <Table {...block} />
        </div>
      );
    case "tiles":
      return <Tiles {...block} />;
    case "timeLines":
      return <TimeLines {...block} />;
  }
}

function field({ text, meaning, hasMark, percents, gauge }: Field) {
  const icon = hasMark && MEANING_ICONS[meaning];
  return (
    <span class={`field ${meaning}`}>
      {icon && <Icon name={icon} />}
      {percents && (
        <span class="bars">
          {percents.map((percent) => (
            <i style={{ height: `${percent}%` }} />
          ))}
        </span>
      )}
      {typeof gauge === "number" && (
        <span class="gauge">
          <i style={{ width: `${gauge}%` }} />
        </span>
      )}
      {text}
    </span>
  );
}

/** The first click chooses, and the second opens. */
const choose = (index: number, cursor: number) => (event: MouseEvent) =>
  act({ do: "row", index, opens: index === cursor }, event);

function Table({ heads, rows, cursor, first }: Block<"table">) {
  return (
    <table>
      {heads.length > 0 && (
        <thead>
          <tr>{heads.map((head) => (head ? <th>{head}</th> : <td />))}</tr>
        </thead>
      )}
      <tbody>
        {rows.map((fields, index) => (
          <tr aria-current={first + index === cursor}>
            {fields.map((it, column) => (
              <td>
                {cursor !== null && column === 0 ? (
                  <button type="button" onClick={choose(first + index, cursor)}>
                    {field(it)}
                  </button>
                ) : (
                  field(it)
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Tiles({ columns, tiles, cursor }: Block<"tiles">) {
  return (
    <div class="tiles" style={{ "--columns": columns }}>
      {tiles.map(({ name, reading, parts }, index) => (
        <button
          type="button"
          class={reading.meaning}
          title={name}
          aria-current={index === cursor}
          onClick={choose(index, cursor)}
        >
          <b>{name}</b>
          {field(reading)}
          <span class="parts">
            {parts.map((meaning) => (
              <i class={meaning} />
            ))}
          </span>
        </button>
      ))}
    </div>
  );
}

function TimeLines({ lines, end }: Block<"timeLines">) {
  return (
    <div class="time-lines">
      {lines.map(({ name, periods }) => (
        <>
          <span>{name}</span>
          <div>
            {periods.map(({ from, to, meaning, label }) => (
              <i
                class={`${meaning} ${from > 500 ? "late" : ""}`}
                style={{ left: `${from / 10}%`, width: `${(to - from) / 10}%` }}
              >
                {label && <b>{label}</b>}
              </i>
            ))}
          </div>
        </>
      ))}
      <p>
        <span>0 s</span> <span>{end}</span>
      </p>
    </div>
  );
}
