// A pane of blocks: the menu of failures, the history, the tested fixes or a challenge.

import { useLayoutEffect, useRef } from "preact/hooks";
import { perform } from "../app.ts";
import type { Command, LabBlock, Node, RowLook, Sentence } from "../protocol.ts";
import { text } from "../texts.ts";
import { Action, act, focusShell, isTouch } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { Markup } from "./markup.tsx";
import { unbroken, withCode } from "./runs.tsx";

type Block<Kind> = Extract<LabBlock, { kind: Kind }>;

/** A row of the history, or a failure of a challenge. */
const isEntry = (look: RowLook) => look === "coming" || look === "begun" || look === "ended" || look === "survived";

/** The number, the time and the rest of an entry's title, as in `#2 0:20 packer: delete`. A check or a look has no number. */
const ENTRY_TITLE = /^(#\d+)? ?(\d+(?::\d\d)+) (.*)$/s;

/** The result of an entry continues until the next numbered row, or the next one that is still to come. */
function endsResult(block: LabBlock | undefined) {
  if (block?.kind !== "row") return block === undefined;
  const [isTimed, number] = ENTRY_TITLE.exec(block.title) ?? [];
  return block.look === "coming" || !isTimed || number !== undefined;
}

export function Lab({ pane: { search, blocks, details, step, buttons } }: { pane: Extract<Node, { kind: "lab" }> }) {
  const element = useRef<HTMLDivElement>(null);
  const chosen = blocks.findIndex((block) => "isChosen" in block && block.isChosen);

  // The pane follows what is chosen, or else the end of a growing history.
  useLayoutEffect(() => {
    const shown = element.current?.children;
    const isChange = (block?: LabBlock) => block?.kind === "manifest" || block?.kind === "commands";
    // A sentence may stand between a protection and its change.
    let last = chosen < 0 ? blocks.length - 1 : chosen + 1 + blocks.slice(chosen + 1, chosen + 3).findIndex(isChange);
    const row = blocks[chosen];
    if (row?.kind === "row" && isEntry(row.look)) {
      while (!endsResult(blocks[last + 1])) last += 1;
    }
    // A challenge is read from its beginning.
    if (chosen < 0 && blocks.some((block) => block.kind === "row" && block.look === "coming")) last = 0;

    const covered = element.current?.nextElementSibling?.clientHeight ?? 0;
    element.current?.style.setProperty("--covered", `${covered}px`);
    shown?.[last]?.scrollIntoView({ block: "nearest" });
  }, [chosen, blocks.length, details.length, step.length]);

  return (
    <>
      {search !== null && <Search words={search} />}
      <div class="lab" ref={element}>
        {blocks.map(show)}
      </div>
      {details.length + buttons.length > 0 && (
        <div class="lab lab-offer">
          {details.map(show)}
          <Markup nodes={step} />
          <div class="buttons">
            {buttons.map((button) => (
              <Action key={button.label} button={button} />
            ))}
          </div>
        </div>
      )}
    </>
  );
}

function Search({ words }: { words: string }) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    // Words that are there already were typed in the shell, where the rest of them is on its way.
    if (!isTouch.matches && !words) input.current?.focus({ preventScroll: true });
    return () => void requestAnimationFrame(focusShell);
  }, []);
  // Letters that are typed while the shell has the focus go to the list too.
  useLayoutEffect(() => {
    if (input.current && document.activeElement !== input.current) input.current.value = words;
  }, [words]);

  const onKeyDown = (event: KeyboardEvent) => {
    const keys = {
      Escape: "back",
      ArrowUp: "up",
      ArrowDown: "down",
      ArrowLeft: "left",
      ArrowRight: "right",
      Enter: "enter",
    } as const;
    const key = keys[event.key as keyof typeof keys];
    if (!key || event.isComposing) return;
    event.preventDefault();
    event.stopPropagation();
    perform({ do: "toStory", key });
  };
  return (
    <input
      ref={input}
      class="search"
      type="search"
      placeholder={text("searchFailures")}
      aria-label={text("searchFailures")}
      autocomplete="off"
      onKeyDown={onKeyDown}
      onInput={(event) => perform({ do: "filter", text: event.currentTarget.value })}
    />
  );
}

function show(block: LabBlock) {
  switch (block.kind) {
    case "row":
      return <Row row={block} />;
    case "moment":
      return <Moment moment={block} />;
    case "paragraph":
      // Its counts change many times a second, which a screen reader must not read out.
      return <p aria-live="off">{block.sentences.map(sentence)}</p>;
    case "remark":
      return <p class="lab-remark">{withCode(block.text)}</p>;
    case "commands":
      return <pre tabIndex={0}>{unbroken(block.lines.map((line) => `$ ${line}`).join("\n"))}</pre>;
    case "manifest":
      return (
        <pre class="added" tabIndex={0}>
          {block.text}
        </pre>
      );
    case "chartHeading":
      return (
        <h2>
          {block.title} <small>{block.measure}</small>
        </h2>
      );
    case "bar":
      return <Bar row={block} />;
  }
}

function sentence({ text, meaning }: Sentence) {
  return <span class={`said ${meaning}`}>{withCode(text)} </span>;
}

/** The first click on a failure shows what it would do, and only the second causes it. */
function Row({ row: { index, look, title, detail, isChosen } }: { row: Block<"row"> }) {
  const isHeading = look === "folded" || look === "unfolded";
  const opens = isChosen || isHeading || look === "elsewhere";
  const command: Command = isEntry(look) ? { do: "labEntry", index } : { do: "labRow", index, label: title, detail, opens };
  const isGood = look === "repair" || look === "survived";
  const icon = isHeading ? "fold" : isGood ? "check" : look === "failure" || isEntry(look) ? "bolt" : "back";
  const [, number, clock, words = title] = (isEntry(look) && ENTRY_TITLE.exec(title)) || [];
  return (
    <button
      type="button"
      class={`lab-row ${look}`}
      disabled={look === "coming"}
      aria-current={isChosen}
      aria-expanded={isHeading ? look === "unfolded" : undefined}
      onClick={(event) => act(command, event)}
    >
      {clock ? (
        <>
          <b>{number}</b> <time>{clock}</time>{" "}
        </>
      ) : (
        <Icon name={icon} />
      )}
      <span title={clock && words}>{words}</span> <small>{detail}</small>
    </button>
  );
}

function Moment({ moment: { index, clock, sentences, isChosen } }: { moment: Block<"moment"> }) {
  return (
    <div class={`lab-moment ${index === null ? "waits" : ""}`} aria-current={isChosen}>
      {index === null ? (
        <b>{clock}</b>
      ) : (
        <button type="button" title={text("lookAtMoment")} onClick={(event) => act({ do: "labEntry", index }, event)}>
          {clock}
        </button>
      )}
      <div>{sentences.map(sentence)}</div>
    </div>
  );
}

function Bar({ row: { index, bar, isChosen } }: { row: Block<"bar"> }) {
  const contents = (
    <>
      <span>{bar.title}</span> <b>{bar.figure}</b>
      {(bar.figure || bar.percent > 0) && <i style={{ width: `${bar.percent}%` }} />}
      {bar.note && <small>{bar.note}</small>}
    </>
  );
  if (index === null) return <div class={`lab-bar ${bar.meaning}`}>{contents}</div>;
  return (
    <button
      type="button"
      class={`lab-bar ${bar.meaning}`}
      aria-expanded={isChosen}
      onClick={(event) => act({ do: "pick", place: index }, event)}
    >
      {contents}
    </button>
  );
}
