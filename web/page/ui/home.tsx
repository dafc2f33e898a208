// Home: what podlab is, the three choices and a cluster to break; below them the scenarios and the course.

import { useState } from "preact/hooks";
import { perform } from "../app.ts";
import { News, Picture } from "../picture/picture.tsx";
import type { Catalogue, Chapter, Entry } from "../protocol.ts";
import { publishedCover } from "../site/cover.ts";
import { parts } from "../state.ts";
import { text } from "../texts.ts";
import { Action, Tabs } from "./action.tsx";
import { Choices } from "./home-choices.tsx";
import { Jump, LessonLink } from "./home-links.tsx";
import { Icon, type IconName, Logo } from "./icon.tsx";
import { LanguageChoice, Menu } from "./menu.tsx";

/** In the order of assets/course.yaml. */
const CHAPTER_ICONS: IconName[] = [
  "pod",
  "loop",
  "search",
  "job",
  "power",
  "queue",
  "disk",
  "workload",
  "service",
  "shield",
  "node",
  "plane",
  "terminal",
  "bolt",
];
const MARK_ICONS = { notYet: "circle", begun: "half", solved: "check", mastered: "star" } as const;

export function Home() {
  const catalogue = parts.catalogue.value;
  const cover = catalogue ? catalogue.cover : publishedCover;
  return (
    <div class="home">
      <header>
        <div class="logo">
          <Logo />
        </div>
        <nav>
          {cover && <Jump to="course">{text("course")}</Jump>}
          {cover && <LessonLink name="sandbox">{text("sandbox")}</LessonLink>}
          <a href="docs-start-first-workshop.html">{text("teachers")}</a>
          <a href="docs.html">{text("docs")}</a>
          <LanguageChoice />
          <a class="button" href="docs-start-install.html">
            <Icon name="terminal" />
            {text("install")}
          </a>
        </nav>
        <Menu />
      </header>
      <main>
        <section class="hero">
          <Welcome next={catalogue?.next} cover={cover} />
          <Showcase />
        </section>
        {catalogue?.review.start && <Review review={catalogue.review} />}
        {catalogue && !cover && <Scenarios catalogue={catalogue} />}
        {catalogue && <Course catalogue={catalogue} />}
        {catalogue && !catalogue.review.start && <Review review={catalogue.review} />}
      </main>
    </div>
  );
}

function Welcome({ next, cover }: Partial<Catalogue>) {
  return (
    <div class="welcome">
      {cover ? (
        <h1>{cover.title}</h1>
      ) : (
        <h1>
          {text("headline")} <em>{text("headlineEnd")}</em>
        </h1>
      )}
      <p class="lead">{cover?.summary || text("lead")}</p>
      {cover ? (
        <div class="buttons">
          {next && (
            <Action button={next.button} class="large">
              <Icon name="right" />
            </Action>
          )}
          <LessonLink name="lab" class="button large">
            {text("openLab")}
          </LessonLink>
        </div>
      ) : (
        <Choices next={next} />
      )}
      {next?.isFirst && <p class="small">{text("noAccount")}</p>}
    </div>
  );
}

function Showcase() {
  const showcase = parts.showcase.value;
  const icons: IconName[] = ["cross", "power", "up"];
  return (
    <section class="showcase" aria-label={text("liveCluster")}>
      {showcase && (
        <>
          <Picture figure={showcase.figure} />
          <News news={showcase.caption === null ? showcase.figure.news : [[[showcase.caption, "plain"]]]} />
          <div class="turn">
            <b>{text("yourTurn")}</b>
            {showcase.faults.map((button, index) => (
              <Action button={button} icon={icons[index]} class="fault" />
            ))}
            <span class="spacer" />
            {showcase.tools.map((button, index) => (
              <Action button={button} icon={index === 0 ? "back" : undefined} />
            ))}
          </div>
        </>
      )}
    </section>
  );
}

function Scenarios({ catalogue: { experiments, sandboxes } }: { catalogue: Catalogue }) {
  const subjects = [...new Set(experiments.map((entry) => entry.subject))];
  return (
    <section class="scenarios">
      <h2 id="scenarios" tabIndex={-1}>
        {text("scenarios")}
      </h2>
      {subjects.map((subject) => (
        <>
          <h3>{subject ?? text("experiments")}</h3>
          <Entries entries={experiments.filter((entry) => entry.subject === subject)} class="cards" />
        </>
      ))}
      <h3>{text("sandboxes")}</h3>
      <Entries entries={sandboxes} class="cards" />
    </section>
  );
}

function Course({ catalogue: { total, paths, chapters, found, practice } }: { catalogue: Catalogue }) {
  const [chosen, choose] = useState<string | null>(null);
  const folding = chapters.filter((chapter) => !chapter.isOpen);
  const open = folding.find(({ title }) => title === chosen) ?? folding.find(({ hasNext }) => hasNext) ?? folding[0];
  const show = (title: string) => {
    choose(title);
    requestAnimationFrame(() => document.querySelector("#chapter")?.scrollIntoView({ block: "nearest" }));
  };

  return (
    <section>
      <div class="heading">
        <h2 id="course" tabIndex={-1}>
          {text("theCourse")}
        </h2>
        <span class="total">{total}</span>
        {paths.length > 1 && <Tabs tabs={paths} label={text("order")} />}
        <input
          type="search"
          placeholder={text("search")}
          aria-label={text("search")}
          autocomplete="off"
          onInput={(event) => perform({ do: "search", words: event.currentTarget.value })}
        />
      </div>
      {found && (found.length > 0 ? <Entries entries={found} class="list" /> : <p role="status">{text("noMatch")}</p>)}
      {!found && (
        <>
          {chapters
            .filter((chapter) => chapter.isOpen)
            .map((chapter) => (
              <div class="chapter">
                <h3>{chapter.title}</h3>
                <Entries entries={chapter.entries} class="list" />
              </div>
            ))}
          <ul class="chapters">
            {folding.map((chapter) => (
              <li>
                <ChapterCard chapter={chapter} isOpen={chapter === open} onClick={() => show(chapter.title)} />
              </li>
            ))}
          </ul>
          {open && (
            <div id="chapter" class="chapter">
              <h3>{open.title}</h3>
              <Entries entries={open.entries} class="list" />
            </div>
          )}
          {practice.length > 0 && (
            <details class="practice">
              <summary>{text("practice")}</summary>
              <Entries entries={practice} class="cards" />
            </details>
          )}
        </>
      )}
    </section>
  );
}

function ChapterCard({ chapter, isOpen, onClick }: { chapter: Chapter; isOpen: boolean; onClick(): void }) {
  return (
    <button type="button" aria-expanded={isOpen} aria-controls="chapter" onClick={onClick}>
      <b>
        <Icon name={CHAPTER_ICONS[(chapter.number ?? 0) - 1] ?? "folder"} />
        {chapter.title}
      </b>
      <span class="about">{chapter.about}</span>
      <span class="progress">
        <span class="dashes">
          {chapter.entries.map(({ mark }) => (
            <i class={mark} />
          ))}
        </span>
        {chapter.hasNext ? text("youAreHere") : chapter.count}
      </span>
    </button>
  );
}

function Entries({ entries, class: look }: { entries: Entry[]; class: string }) {
  return (
    <ul class={`entries ${look}`}>
      {entries.map(({ name, title, about, note, mark, command, others }) => (
        <li key={name} class={mark}>
          <Icon name={MARK_ICONS[mark]} label={text(mark)} />
          <div>
            <LessonLink name={name} command={command}>
              {title}
            </LessonLink>{" "}
            <small>{note}</small>
            <p>{about}</p>
            {others && (
              <div class="others">
                {others.map((button) => (
                  <Action button={button} class="plain" />
                ))}
              </div>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

function Review({ review: { summary, cards, start } }: { review: Catalogue["review"] }) {
  return (
    <section class={start ? "review due" : "review"}>
      <div class="heading">
        <h2>{text("review")}</h2>
        <span class="total">{summary}</span>
        {start && <Action button={start} />}
      </div>
      {cards.length > 0 && (
        <ul class="entries cards">
          {cards.map(({ title, reason }) => (
            <li>
              <Icon name="loop" />
              <div>
                <b>{title}</b>
                <p>{reason}</p>
              </div>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
