// The teacher's page: the programme on the left, and on the right the people, in groups by what holds them up.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask, perform } from "../app.ts";
import type { DeskGroup, DeskLesson, DeskPerson, Node, RoomAnswers } from "../protocol.ts";
import { parts } from "../state.ts";
import { text } from "../texts.ts";
import { Action } from "./action.tsx";
import { ClassBar } from "./class.tsx";
import { Logo } from "./icon.tsx";
import { Markup } from "./markup.tsx";
import { Menu } from "./menu.tsx";
import { withCode } from "./runs.tsx";

/** The groups share so many rows, and fold the rest away. Raised hands come first in each. */
const ROWS = { all: 14, leastOfGroup: 2 };

const mark = (people: DeskPerson[], isMarked: boolean) =>
  perform({ do: "mark", seats: people.map(({ seat }) => seat), isMarked });

/** The orders have the keys that they have in a terminal. */
function onKey(event: KeyboardEvent) {
  if (event.metaKey || event.altKey || (event.target as Element).closest("dialog, select, [type=search]")) return;
  if (event.key === "Escape" && !document.querySelector(":popover-open")) perform({ do: "toFront", key: "back" });
  const data = event.ctrlKey ? event.key === "o" && "\x0f" : /^[a-z]$/.test(event.key) && event.key;
  if (!data) return;
  event.preventDefault();
  ask({ type: "keys", data });
}

export function Desk() {
  const [words, setWords] = useState("");
  useLayoutEffect(() => {
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  const desk = parts.desk.value;
  if (!desk) return null;

  const isFound = (...texts: string[]) => texts.some((it) => it.toLowerCase().includes(words.trim().toLowerCase()));
  const groups = desk.groups
    .map((group) => ({ ...group, people: group.people.filter((it) => isFound(it.name, it.command, it.state.text)) }))
    .filter(({ people }) => people.length > 0);
  const absent = desk.absent.filter((name) => isFound(name));
  const marked = desk.groups.flatMap(({ people }) => people).filter(({ isMarked }) => isMarked);
  const rows = Math.max(ROWS.leastOfGroup, Math.floor(ROWS.all / groups.length));

  return (
    <div class={`desk ${marked.length > 0 ? "has-marks" : ""}`}>
      <header>
        <div class="logo">
          <Logo />
        </div>
        <h1>{desk.title}</h1>
        <p class="way-in">
          {text("code")} <b>{desk.code}</b>
        </p>
        <span class="spacer" />
        {desk.links.map(({ label, path }) => (
          <a class="button plain" href={path} target="_blank" rel="noreferrer">
            {label}
          </a>
        ))}
        {/* Only a window that has an opener inherits the teacher's secret. */}
        <button type="button" class="button plain" onClick={() => open(location.pathname, "_blank", "width=1280,height=720")}>
          {text("secondWindow")}
        </button>
        <Menu />
      </header>
      <Programme lessons={desk.programme} notes={desk.notes} />
      <ClassBar>
        {marked.length > 0 && (
          <button type="button" class="button plain" onClick={() => mark(marked, false)}>
            {text("unmark")}
          </button>
        )}
      </ClassBar>
      <main>
        <Message />
        {desk.answers && <Answers answers={desk.answers} />}
        <div class="counts">
          {desk.counts.map(({ text, meaning }) => (
            <span class={`pill ${meaning}`}>{text}</span>
          ))}
          <input
            type="search"
            placeholder={text("findPerson")}
            aria-label={text("findPerson")}
            onInput={(event) => setWords(event.currentTarget.value)}
          />
        </div>
        {groups.map((group) => (
          <Group key={group.place + group.reason} group={group} rows={rows} />
        ))}
        {absent.length > 0 && (
          <section class="group muted">
            <div class="top">
              <b class="count">{absent.length}</b>
              <h2>{text("absent")}</h2>
            </div>
            <p class="names">{absent.join(" · ")}</p>
          </section>
        )}
        {words && groups.length + absent.length === 0 && <p>{text("nobodyFound")}</p>}
      </main>
    </div>
  );
}

function Message() {
  const message = parts.class.value?.blackboard.message;
  return message ? <blockquote>{message}</blockquote> : null;
}

/** It unfolds to the groups, and each of those to its seats. */
function Answers({ answers: { title, counts, groups } }: { answers: RoomAnswers }) {
  return (
    <details class="room-answers">
      <summary>
        <b>{title}</b>{" "}
        {counts.map(({ text, meaning }) => (
          <span class={`pill ${meaning}`}>{text}</span>
        ))}
      </summary>
      {groups.map(({ heading, seats }) => (
        <details key={heading.text}>
          <summary>
            <span class={`pill ${heading.meaning}`}>{seats.length}</span> {withCode(heading.text)}
          </summary>
          <ul>
            {seats.map(({ seat, name, cost }) => (
              <li key={seat}>
                <button type="button" title={text("openSeat")} onClick={() => perform({ do: "watch", seat })}>
                  <bdi>{name}</bdi> <small>{cost}</small>
                </button>
              </li>
            ))}
          </ul>
        </details>
      ))}
    </details>
  );
}

function Programme({ lessons, notes }: { lessons: DeskLesson[]; notes: Node[] }) {
  const element = useRef<HTMLElement>(null);
  const present = lessons.findIndex(({ isPresent }) => isPresent);
  useLayoutEffect(() => {
    // Not `scrollIntoView`, which on a phone would take the whole page past the people.
    const [list, lesson] = [element.current, element.current?.querySelector<HTMLElement>("[aria-current=true]")];
    if (list && lesson) list.scrollTop = lesson.offsetTop - list.clientHeight / 4;
  }, [present]);

  return (
    <nav ref={element} aria-label={text("programme")}>
      <h2>{text("programme")}</h2>
      {lessons.map(({ chapter, title, detail, isPresent, steps, send }, index) => (
        <>
          {chapter && chapter !== lessons[index - 1]?.chapter && <h3 class="eyebrow">{chapter}</h3>}
          <div class="listed" aria-current={isPresent}>
            <b>{title}</b>
            <small>{detail}</small>
            <Action button={send}>
              <span class="unseen"> {title}</span>
            </Action>
            {steps.length > 0 && <Steps counts={steps} />}
            {isPresent && <Notes notes={notes} isOpen />}
          </div>
        </>
      ))}
    </nav>
  );
}

function Notes({ notes, isOpen }: { notes: Node[]; isOpen?: boolean }) {
  return notes.length === 0 ? null : (
    <details open={isOpen}>
      <summary>{text("trainersNotes")}</summary>
      <div class="prose">
        <Markup nodes={notes} />
      </div>
    </details>
  );
}

function Steps({ counts }: { counts: number[] }) {
  const most = Math.max(1, ...counts);
  return (
    <ol>
      {counts.map((count, step) => (
        <li>
          {step === counts.length - 1 ? text("finishedStep") : text("stepNumber", step + 1)}
          <i style={{ width: `${(100 * count) / most}%` }} />
          <b>{count || ""}</b>
        </li>
      ))}
    </ol>
  );
}

function Group({ group: { place, reason, meaning, notes, people }, rows }: { group: DeskGroup; rows: number }) {
  const [isOpen, setOpen] = useState(false);
  const marks = people.filter(({ isMarked }) => isMarked).length;
  const kept = Math.max(rows, people.filter(({ state }) => state.meaning === "bad").length);
  // The button takes a row too.
  const folds = people.length > kept + 1;

  return (
    <section class={`group ${meaning}`}>
      <div class="top">
        <input
          type="checkbox"
          aria-label={text("markGroup")}
          checked={marks === people.length}
          indeterminate={marks > 0 && marks < people.length}
          onChange={(event) => mark(people, event.currentTarget.checked)}
        />
        <b class="count">{people.length}</b>
        <h2>
          {withCode(reason)} <small>{place}</small>
        </h2>
      </div>
      <Notes notes={notes} />
      <ul>
        {people.slice(0, folds && !isOpen ? kept : undefined).map((person) => (
          <Person key={person.seat} person={person} />
        ))}
      </ul>
      {folds && (
        <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? text("fewerPeople") : text("morePeople", people.length - kept)}
        </button>
      )}
    </section>
  );
}

function Person({ person }: { person: DeskPerson }) {
  const { seat, name, state, step, time, trouble, command, isMarked } = person;
  return (
    <li>
      <input type="checkbox" aria-label={text("mark", name)} checked={isMarked} onChange={() => mark([person], !isMarked)} />
      <button type="button" title={text("openSeat")} onClick={() => perform({ do: "watch", seat })}>
        <bdi>{name}</bdi> <span class={`pill ${state.meaning}`}>{state.text}</span> <small>{step}</small> <small>{time}</small>{" "}
        <code title={command}>{command}</code> <small>{trouble}</small>
      </button>
    </li>
  );
}
