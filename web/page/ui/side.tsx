// What stands beside the story: the picture, or the view that has taken its place.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { perform } from "../app.ts";
import { type Box, bottom, type Card, right } from "../picture/figure.ts";
import { News, Picture } from "../picture/picture.tsx";
import type { Chosen, ObjectActions, Run, View } from "../protocol.ts";
import { parts } from "../state.ts";
import { Action, focusShell } from "./action.tsx";
import { Board } from "./board.tsx";
import { cellOf, cellsIn, report } from "./cell-size.ts";
import { Markup } from "./markup.tsx";
import { Messages } from "./messages.tsx";
import { OutcomeView } from "./outcome.tsx";
import { RequestsChart } from "./requests-chart.tsx";
import { Lines } from "./runs.tsx";
import { useSize } from "./use-size.ts";

type Branches = Extract<View, { kind: "branches" }>;
type Cells = Extract<View, { kind: "cells" }>;

/** The screens with tables and frames need an area of this size. A smaller one scrolls. */
const CELLS_MIN = { columns: 78, rows: 16 };
/** The pixels of the wheel for one step. A touchpad sends many small ones. */
const WHEEL_STEP = 30;
const CARD_MENU = { width: 256, height: 150, gap: 12 };
/** With the actions of a sandbox. */
const WIDE_CARD_MENU = { width: 336, height: 270, gap: 12 };

export function Side() {
  const side = parts.side.value;
  if (!side) return null;
  return (
    <section class="side" aria-label={side.title}>
      {side.close && (
        <div class="top">
          <h2>{side.title}</h2>
          <Action button={side.close} />
        </div>
      )}
      <Contents key={side.title} view={side.view} />
      {side.keys.length > 0 && (
        <div class="keys">
          {side.keys.map((button) => (
            <Action button={button} class="plain" />
          ))}
        </div>
      )}
    </section>
  );
}

function Contents({ view }: { view: View }) {
  switch (view.kind) {
    case "picture":
      return <Cluster {...view} />;
    case "branches":
      return <Comparison {...view} />;
    case "requests":
      return <RequestsChart {...view} />;
    case "fixes":
      return (
        <div class="fixes" tabIndex={0}>
          <div class="prose">
            <h2>{view.title}</h2>
            <Markup nodes={[view.pane]} />
          </div>
        </div>
      );
    case "messages":
      return <Messages {...view} />;
    case "board":
      return <Board {...view} />;
    case "text":
      return <LongText lines={view.lines} follows={view.follows} />;
    case "cells":
      return <CellScreen {...view} />;
  }
}

function Cluster({ figure, chosen, outcome }: Extract<View, { kind: "picture" }>) {
  /** The key of the card whose menu is open. */
  const [opened, open] = useState<string | null>(null);
  const choose = (card: Card) => {
    // A card that is chosen, but whose menu was closed, gets that back before it is let go.
    if (!card.isChosen || opened === card.key) perform({ do: "choose", key: card.key });
    open(card.isChosen && opened === card.key ? null : card.key);
  };

  const overlay = (boxOf: (key: string) => Box | undefined, bounds: Box) => {
    // The control plane turns from a bar into lanes when it is chosen, and needs no menu for that.
    const box = opened !== null && boxOf(opened);
    return box && chosen && <CardMenu key={opened} chosen={chosen} card={box} bounds={bounds} onClose={() => open(null)} />;
  };
  return (
    <>
      <Picture figure={figure} onChoose={choose} overlay={overlay} />
      {outcome ? <OutcomeView {...outcome} /> : <News news={figure.news} />}
    </>
  );
}

function CardMenu({ chosen, card, bounds, onClose }: { chosen: Chosen; card: Box; bounds: Box; onClose(): void }) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const opener = document.activeElement as HTMLElement | null;
    const onPress = ({ target }: Event) => (target as Element).closest(".card-menu, .card[role=button]") || onClose();
    const onKey = (event: KeyboardEvent) => {
      const keys = [...(element.current?.querySelectorAll(".actions kbd") ?? [])];
      const pressed = keys.find((key) => key.textContent === event.key && !event.ctrlKey && !event.metaKey && !event.altKey);
      if (pressed && element.current?.contains(document.activeElement)) {
        event.preventDefault();
        event.stopPropagation();
        pressed.closest("button")?.click();
      }
      if (event.key !== "Escape") return;
      event.stopPropagation();
      opener?.focus();
      onClose();
    };
    // Enter opens the menu, so a second enter must not break anything.
    element.current?.querySelector<HTMLElement>("div:not(.actions) > button")?.focus({ preventScroll: true });
    addEventListener("pointerdown", onPress);
    addEventListener("keydown", onKey, { capture: true });
    return () => {
      removeEventListener("pointerdown", onPress);
      removeEventListener("keydown", onKey, { capture: true });
    };
  }, []);

  const { width, height, gap } = chosen.actions ? WIDE_CARD_MENU : CARD_MENU;
  const beside = right(card) + gap + width <= bounds.width ? right(card) + gap : card.x - gap - width;
  const [x, y] = beside >= 0 ? [beside, card.y - gap] : [Math.min(card.x, bounds.width - width - 4), bottom(card) + gap];
  const top = Math.max(bounds.y + 4, Math.min(y, bottom(bounds) - height));
  return (
    // biome-ignore lint/a11y: the clicks are those of its buttons
    <div
      ref={element}
      class="card-menu"
      style={{
        left: `${Math.max(4, x)}px`,
        top: `${top}px`,
        width: `${width}px`,
        maxHeight: chosen.actions ? `${bounds.height - 8}px` : undefined,
      }}
      onClick={({ target }) => (target as Element).closest("button") && onClose()}
    >
      <b>{chosen.name}</b>
      <p>{chosen.facts.join(" · ")}</p>
      {chosen.actions && <Actions {...chosen.actions} />}
      <div>
        {chosen.buttons.map((button) => (
          <Action button={button} />
        ))}
      </div>
    </div>
  );
}

/** An action that is not available can still be pressed, and then says why. */
function Actions({ numbered, others }: ObjectActions) {
  if (numbered.length + others.length === 0) return null;
  return (
    <div class="actions">
      {numbered.map(({ button, isAvailable }) => (
        <Action button={button} class={isAvailable ? "" : "unavailable"} />
      ))}
      {others.map((button) => (
        <Action button={button} />
      ))}
    </div>
  );
}

function Comparison({ branches, summary, differences, buttons }: Branches) {
  return (
    <div class="comparison">
      <div class="buttons">
        {buttons.map((button) => (
          <Action button={button} />
        ))}
      </div>
      <div class="branches">
        {branches.map(({ name, isInFront, figure }) => (
          <div class={isInFront ? "in-front" : ""}>
            <h3 aria-current={isInFront}>{name}</h3>
            <Picture figure={figure} />
          </div>
        ))}
      </div>
      <table>
        <thead>
          <tr>
            <th>{summary}</th>
            {branches.map(({ name }) => (
              <th>{name.split(" ")[0]}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {differences.map(({ name, states }) => (
            <tr key={name}>
              <td>{name}</td>
              {states.map(({ text, meaning }) => (
                <td class={meaning}>{text}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** An element for text in cells, whose size the module is told. */
function useCells() {
  const [element, size] = useSize<HTMLPreElement>();
  useLayoutEffect(() => {
    if (!element.current || size.width === 0) return;
    const { columns, rows } = cellsIn(element.current);
    report("side", { columns: Math.max(columns, CELLS_MIN.columns), rows: Math.max(rows, CELLS_MIN.rows) });
  }, [size]);
  return element;
}

function LongText({ lines, follows }: { lines: Run[][]; follows: boolean }) {
  const element = useCells();
  const isAtEnd = useRef(follows);
  useLayoutEffect(() => {
    if (follows && isAtEnd.current) element.current?.scrollTo({ top: element.current.scrollHeight });
  }, [lines]);
  const onScroll = ({ currentTarget: it }: { currentTarget: Element }) => {
    isAtEnd.current = it.scrollTop + it.clientHeight >= it.scrollHeight - 4;
  };
  return (
    <pre ref={element} class="long-text" tabIndex={0} onScroll={onScroll}>
      <Lines lines={lines} />
    </pre>
  );
}

/** Its keys come through the input of the shell, as they do in a terminal. */
function CellScreen({ rows, cursor }: Cells) {
  const element = useCells();
  const wheeled = useRef(0);

  const onClick = (event: MouseEvent) => {
    const first = element.current?.querySelector(".run");
    if (!element.current || !first || !getSelection()?.isCollapsed) return;
    const [{ left, top }, cell] = [first.getBoundingClientRect(), cellOf(element.current)];
    // The presenter's view is enlarged.
    const scale = element.current.getBoundingClientRect().width / element.current.offsetWidth;
    const column = Math.floor((event.clientX - left) / scale / cell.width);
    const row = Math.floor((event.clientY - top) / scale / cell.height);
    if (column >= 0 && row >= 0) perform({ do: "click", column, row });
    focusShell();
  };
  const onWheel = (event: WheelEvent) => {
    wheeled.current += event.ctrlKey ? 0 : event.deltaY;
    if (Math.abs(wheeled.current) < WHEEL_STEP) return;
    perform({ do: "wheel", isUp: wheeled.current < 0 });
    wheeled.current = 0;
  };

  return (
    // biome-ignore lint/a11y: its keys are the buttons below it
    <pre ref={element} class="cells" tabIndex={0} onClick={onClick} onWheel={onWheel}>
      <span class="screen">
        <Lines lines={rows} />
        {cursor && <span class="caret" style={{ left: `${cursor.column}ch`, "--row": cursor.row }} />}
      </span>
    </pre>
  );
}
