// A lesson: the story on the left, and on the right the picture, the time, the task and the shell.

import isClass from "site:class-mode.js";
import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { goHome } from "../app.ts";
import { Editor } from "../editor/editor.tsx";
import type { Document, Header as HeaderPart, Node, TaskBar } from "../protocol.ts";
import { linkToAttempt } from "../site/exchange.ts";
import { lesson, lessonLanguage, parts } from "../state.ts";
import { text } from "../texts.ts";
import { Action, MEANING_ICONS, Tabs } from "./action.tsx";
import { ClassBar } from "./class.tsx";
import { Edge } from "./edge.tsx";
import { Icon, Logo } from "./icon.tsx";
import { Markup } from "./markup.tsx";
import { Menu } from "./menu.tsx";
import { Shell } from "./shell.tsx";
import { Side } from "./side.tsx";
import { StorageWarning } from "./storage-warning.tsx";
import { TimeBar } from "./time-bar.tsx";
import { useRoom } from "./use-room.ts";

export function Lesson() {
  const header = parts.header.value;
  /** On a phone, where the picture takes its room from the story. */
  const hidesPicture = useSignal(false);
  const element = useRoom();
  if (!header) return null;

  return (
    <div ref={element} class={`lesson ${hidesPicture.value ? "hides-picture" : ""}`}>
      <Header header={header}>
        <button
          type="button"
          class="button square on-phone"
          aria-label={text("showPicture")}
          aria-pressed={!hidesPicture.value}
          onClick={() => (hidesPicture.value = !hidesPicture.value)}
        >
          <Icon name="node" />
        </button>
      </Header>
      <ClassBar />
      <StorageWarning />
      <main>
        <div class="telling">
          <Story story={parts.story.value} />
          <Task task={parts.task.value} />
        </div>
        <Edge pane="story" />
        <Reference />
        <Editor />
        <Side />
        <TimeBar />
        <Shell />
      </main>
    </div>
  );
}

function Header({ header, children }: { header: HeaderPart; children: preact.ComponentChildren }) {
  const { steps, timeLeft, badges, tabs, tool, edit, hint, why, fault } = header;
  const onHome = (event: MouseEvent) => {
    event.preventDefault();
    goHome();
  };
  return (
    <header>
      <div class="where">
        {isClass ? (
          <div class="logo">
            <Logo />
          </div>
        ) : (
          <a class="logo" href="./" aria-label={text("home")} onClick={onHome}>
            <Logo />
          </a>
        )}
        {steps && (
          <span class="dashes" role="img" aria-label={text("steps", `${steps.done}/${steps.count}`)}>
            {Array.from({ length: steps.count }, (_, step) => (
              <i class={step < steps.done ? "solved" : step === steps.done ? "begun" : ""} />
            ))}
          </span>
        )}
        {timeLeft && (
          <span class="time-left" role="timer">
            {timeLeft}
          </span>
        )}
      </div>
      {tabs.length > 1 && <Tabs tabs={tabs} label={text("views")} />}
      {badges.map((badge) => (
        <span class="badge">{badge}</span>
      ))}
      <span class="spacer" />
      {tool && <Action button={tool} class="tool" />}
      {edit && <Action button={edit} />}
      {hint && <Action button={hint} />}
      {why && <Action button={why} />}
      {fault && <Action button={fault} icon="bolt" class="fault" />}
      {children}
      <Menu />
    </header>
  );
}

const countNotes = (nodes: Node[]) => nodes.filter((node) => typeof node !== "string" && node.kind === "note").length;

/** In an exam it stands beside the task, and elsewhere in the place of the story. */
function Reference() {
  const reference = parts.reference.value;
  if (!reference) return null;
  return (
    <section key={reference.key} id="reference" tabIndex={0} aria-label={reference.label}>
      <div class="prose">
        {reference.back && <Action button={reference.back} icon="cross" class="plain back" />}
        <h2>{reference.title}</h2>
        <Markup nodes={reference.nodes} />
      </div>
    </section>
  );
}

export function Story({ story }: { story: Document | null }) {
  const element = useRef<HTMLElement>(null);
  const notes = countNotes(story?.nodes ?? []);
  const seen = useRef({ key: "", notes: 0 });
  /** Where each document was left, so that the story is found again after a look at the reference. */
  const places = useRef(new Map<string, number>());

  useLayoutEffect(() => {
    if (!story || !element.current) return;
    if (seen.current.key !== story.key) element.current.scrollTop = story.back ? 0 : (places.current.get(story.key) ?? 0);
    else if (notes > seen.current.notes)
      [...element.current.querySelectorAll(".prose > .note")].at(-1)?.scrollIntoView({ block: "nearest" });
    seen.current = { key: story.key, notes };
  }, [story?.key, notes]);

  if (!story) return null;
  const canShare = lesson.value?.isFinished && !lesson.value.isViewing && !isClass && !story.back;
  return (
    <article
      id="story"
      ref={element}
      tabIndex={0}
      aria-label={text("story")}
      aria-live="polite"
      onScroll={(event) => places.current.set(story.key, event.currentTarget.scrollTop)}
    >
      <div key={story.key} class="prose" lang={story.back ? undefined : lessonLanguage.value}>
        {story.back && <Action button={story.back} icon="left" class="plain back" />}
        {story.label && <div class="eyebrow">{story.label}</div>}
        <h1>{story.title}</h1>
        <Markup nodes={story.nodes} />
        {canShare && (
          <div class="buttons">
            <button type="button" class="button" onClick={linkToAttempt}>
              {text("share")}
            </button>
          </div>
        )}
      </div>
    </article>
  );
}

export function Task({ task }: { task: TaskBar | null }) {
  if (!task) return null;
  const { label, title, met, next, button } = task;
  const icon = next && MEANING_ICONS[next.meaning];
  return (
    <section class="task" aria-label={text("task")}>
      <span class="eyebrow">{label}</span>
      <div>
        <b>{title}</b>
        {/* A countdown would be read out each second. */}
        <ul aria-live={next && /\d/.test(next.text) ? "off" : "polite"}>
          {met.map((words) => (
            <li class="good met">
              <Icon name="check" label={text("solved")} />
              <span>{words}</span>
            </li>
          ))}
          {next && (
            <li class={next.meaning}>
              {icon && <Icon name={icon} />}
              {next.text}
            </li>
          )}
        </ul>
      </div>
      {button && <Action button={button} />}
    </section>
  );
}
