// Shows the tree of elements that the module has made of a text. No text of a lesson ever becomes HTML.

import { h } from "preact";
import { useId, useState } from "preact/hooks";
import { perform } from "../app.ts";
import type { Button, Listing, Node, Run, TaskEntry } from "../protocol.ts";
import { messageOf, notify } from "../state.ts";
import { text } from "../texts.ts";
import { Action, act, focusShell, MEANING_ICONS } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { Lab } from "./lab.tsx";
import { placeBelow } from "./popover.ts";
import { Lines, shellWords, unbroken } from "./runs.tsx";

type Term = Extract<Node, { kind: "term" }>;
type Fold = Extract<Node, { kind: "fold" }>;
type Question = Extract<Node, { kind: "question" }>;

const COPIED_MILLIS = 2000;
/** Above longer lines, the button of a listing has a row of its own. */
const BESIDE_BUTTON_MAX = 24;
/** So has that of a command with a longer word. */
const WORD_BESIDE_BUTTON_MAX = 44;

export function Markup({ nodes }: { nodes: Node[] }) {
  // A line may always break after a button, so what clings to a term, such as a comma, is kept with it.
  const clinging = (index: number) => {
    const [term, next] = [nodes[index], nodes[index + 1]];
    return (typeof term === "object" && term.kind === "term" && typeof next === "string" && /^[!-~]+/.exec(next)?.[0]) || "";
  };
  const shown = nodes.map((node, index) => {
    if (typeof node === "string") return node.slice(clinging(index - 1).length);
    return clinging(index) ? (
      <span class="together">
        {show(node)}
        {clinging(index)}
      </span>
    ) : (
      show(node)
    );
  });
  return <>{shown}</>;
}

function show(node: Exclude<Node, string>) {
  switch (node.kind) {
    case "element": {
      if (node.tag === "code" && node.children.every((it) => typeof it === "string"))
        return <code>{unbroken(node.children.join(""))}</code>;
      const element = h(node.tag, null, node.children.length > 0 ? <Markup nodes={node.children} /> : undefined);
      return node.tag === "table" ? (
        <div class="table" tabIndex={0}>
          {element}
        </div>
      ) : (
        element
      );
    }
    case "numbered":
      return (
        <ol start={node.start}>
          <Markup nodes={node.children} />
        </ol>
      );
    case "link":
      return (
        <a href={node.address} target="_blank" rel="noopener noreferrer">
          <Markup nodes={node.children} />
        </a>
      );
    case "image":
      return <img src={node.source} alt={node.description} />;
    case "term":
      return <TermButton term={node} />;
    case "action":
      return <InlineAction button={node} />;
    case "listing":
      return <CodeListing listing={node} />;
    case "buttons":
      return (
        <div class="buttons">
          {node.buttons.map((button) => (
            <Action button={button} />
          ))}
        </div>
      );
    case "note":
      return (
        <div class={`note ${node.meaning}`}>
          {node.title && <b class="title">{node.title}</b>}
          <Markup nodes={node.children} />
        </div>
      );
    case "fold":
      return <Folded fold={node} />;
    case "question":
      return <Choices question={node} />;
    case "tasks":
      return <Tasks tasks={node.tasks} hasTitles={node.hasTitles} />;
    case "status":
      return (
        <p class={`status ${node.meaning}`}>
          <Icon name={MEANING_ICONS[node.meaning] ?? "circle"} />
          <span>{node.text}</span>
        </p>
      );
    case "cause":
      return (
        <p class="cause">
          <Markup nodes={node.children} />
        </p>
      );
    case "search":
      return <ReferenceSearch words={node.words} />;
    case "lab":
      return <Lab pane={node} />;
    case "moment":
      return (
        <p class="moment">
          <time>{node.clock}</time> <span>{node.text}</span>
        </p>
      );
  }
}

function ReferenceSearch({ words }: { words: string }) {
  return (
    <input
      class="search"
      type="search"
      defaultValue={words}
      placeholder={text("searchReference")}
      aria-label={text("searchReference")}
      autocomplete="off"
      onInput={(event) => perform({ do: "searchReference", words: event.currentTarget.value })}
    />
  );
}

function TermButton({ term }: { term: Term }) {
  const id = useId();
  const readMore = (event: MouseEvent) => {
    document.getElementById(id)?.hidePopover();
    act(term.more.command, event);
  };
  return (
    <>
      <button type="button" class="term" popovertarget={id}>
        {term.text}
      </button>
      <span id={id} class="popover definition" popover="auto" onToggle={placeBelow}>
        <b>{term.title}</b>
        <span>
          <Markup nodes={term.definition} />
        </span>
        <button type="button" class="link" onClick={readMore}>
          {term.more.label} <Icon name="right" />
        </button>
      </span>
    </>
  );
}

/** A key is shown as the key where there is a keyboard, and else as what it does. It is a span, since a button cannot wrap within a line. */
function InlineAction({ button: { label, keys, command } }: { button: Button }) {
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    perform(command);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: see above
    <span
      role="button"
      tabIndex={0}
      class="inline-action"
      title={keys && label}
      onClick={(event) => act(command, event)}
      onKeyDown={onKeyDown}
    >
      {keys ? (
        <>
          <kbd>{keys}</kbd>
          <span class="on-touch">{label}</span>
        </>
      ) : (
        <code>{unbroken(label)}</code>
      )}
    </span>
  );
}

/** A command wraps between its words, and neither after the hyphens of a flag nor in a quotation. */
const inWords = (runs: Run[]) =>
  runs
    .flatMap((run) => {
      const parts = shellWords(run.text);
      return parts.map((part, index) => ({ ...run, text: index % 2 ? part + parts[index + 1] : index === 0 ? part : "" }));
    })
    .filter(({ text }) => text !== "");

export function Copy({ copied, onCopy }: { copied: string; onCopy?: Listing["onCopy"] }) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    if (onCopy) perform(onCopy);
    // Whoever copies is about to paste.
    await navigator.clipboard?.writeText(copied).catch((error) => notify(messageOf(error)));
    focusShell();
    setCopied(true);
    setTimeout(() => setCopied(false), COPIED_MILLIS);
  };
  return (
    <button type="button" class="button" onClick={copy}>
      <Icon name={isCopied ? "check" : "copy"} />
      {text(isCopied ? "copied" : "copy")}
    </button>
  );
}

function CodeListing({ listing: { lines, run, copied, onCopy, isNext, hasRun } }: { listing: Listing }) {
  const [firstLine, ...beside] = lines.slice(0, 2).map((runs) => runs.map((it) => it.text).join(""));
  const hasCorner = [firstLine, ...beside].every((line = "") => line.length <= BESIDE_BUTTON_MAX);
  const isWide = shellWords(firstLine ?? "").some((word) => word.length > WORD_BESIDE_BUTTON_MAX);
  return (
    <div
      class={`listing ${run ? "command" : ""} ${lines.length > 1 ? "long" : isWide ? "wide" : ""} ${hasCorner ? "has-corner" : ""}`}
    >
      <pre tabIndex={run && lines.length === 1 && !isWide ? undefined : 0}>
        <Lines lines={run && lines.length === 1 ? lines.map(inWords) : lines} />
      </pre>
      {run && (
        <button
          type="button"
          class={`button ${isNext ? "main" : ""} ${hasRun && !isNext ? "ran" : ""}`}
          onClick={(event) => act(run, event)}
        >
          <Icon name={hasRun && !isNext ? "check" : "play"} />
          {text(hasRun && !isNext ? "ran" : "run")}
          <span class="unseen"> {firstLine}</span>
        </button>
      )}
      {!run && copied !== null && <Copy copied={copied} onCopy={onCopy} />}
    </div>
  );
}

function Folded({ fold: { title, isOpen, command, children } }: { fold: Fold }) {
  const toggle = (event: MouseEvent) => {
    if (!command) return;
    event.preventDefault();
    act(command, event);
  };
  return (
    <details class={command ? "fold" : "fold quiet"} open={command ? isOpen : undefined}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button */}
      <summary onClick={toggle}>
        <Icon name="fold" />
        {title}
      </summary>
      <Markup nodes={children} />
    </details>
  );
}

function Choices({ question: { label, children, choices } }: { question: Question }) {
  return (
    <div class="question">
      {label && <div class="eyebrow">{label}</div>}
      <div class="ask">
        <Markup nodes={children} />
      </div>
      <ol>
        {choices.map(({ children, isChosen, isRight, command }, index) => {
          const verdict = isRight ? "right" : isRight === false && isChosen ? "wrong" : null;
          const look = `choice ${verdict ?? ""} ${isChosen ? "chosen" : ""}`;
          const contents = (
            <>
              {verdict ? (
                <Icon name={isRight ? "check" : "cross"} label={text(verdict)} />
              ) : (
                <span class="number">{index + 1}</span>
              )}
              <span>
                <Markup nodes={children} />
                {isChosen && <span class="unseen"> ({text("yourAnswer")})</span>}
              </span>
            </>
          );
          return (
            <li>
              {command ? (
                <button type="button" class={look} onClick={(event) => act(command, event)}>
                  {contents}
                </button>
              ) : (
                <div class={look}>{contents}</div>
              )}
            </li>
          );
        })}
      </ol>
    </div>
  );
}

function Tasks({ tasks, hasTitles }: { tasks: TaskEntry[]; hasTitles: boolean }) {
  return (
    <ol class={hasTitles ? "tasks" : "tasks numbers"}>
      {tasks.map(({ title, points, isChosen, isFlagged, isAnswered, command }, index) => (
        <li>
          <button
            type="button"
            class={isAnswered ? "answered" : ""}
            aria-current={isChosen}
            onClick={(event) => act(command, event)}
          >
            <span class="number">{index + 1}</span>
            <span class={hasTitles ? "title" : "unseen"}>{title}</span>
            {isAnswered && <span class="unseen">{text("answered")}</span>}
            {isFlagged && <Icon name="flag" label={text("flagged")} />}
            {hasTitles && <span class="points">{points}</span>}
          </button>
        </li>
      ))}
    </ol>
  );
}
