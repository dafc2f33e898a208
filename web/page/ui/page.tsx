// The whole page: home, a lesson, the pages of a class or the terminal view, with what may lie over any of them.

import isClass from "site:class-mode.js";
import { computed } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { chooseView, keepWaiting, perform, stopSimulation } from "../app.ts";
import { joinForm } from "../site/class.ts";
import { isNotSaved } from "../site/storage.ts";
import { isSilent, lesson, notice, parts, view, waiting } from "../state.ts";
import { text } from "../texts.ts";
import { focusShell, MEANING_ICONS } from "./action.tsx";
import { JoinForm, Opening } from "./class.tsx";
import { Desk } from "./desk.tsx";
import { Dialog } from "./dialog.tsx";
import { Home } from "./home.tsx";
import { Icon, Logo } from "./icon.tsx";
import { Lesson } from "./lesson.tsx";
import { Copy } from "./markup.tsx";
import { Menu } from "./menu.tsx";
import { Presenter } from "./presenter.tsx";
import { StorageWarning } from "./storage-warning.tsx";

const hasDesk = computed(() => parts.desk.value !== null);
const isPresenting = computed(() => Boolean(parts.class.value?.blackboard.presentation));

export function Page() {
  const isTerminal = view.value === "terminal" && !joinForm.value;
  const isOpeningClass = isClass && !isTerminal && !parts.header.value && !hasDesk.value;
  return (
    <>
      {joinForm.value ? <JoinForm form={joinForm.value} /> : !isTerminal && <Screen />}
      <TerminalFrame isShown={isTerminal} />
      {!isTerminal && <Dialog />}
      <div class="overlays">
        {!isOpeningClass && <Progress />}
        {!isTerminal && <NotSaved />}
        <Silence />
        <Notice />
        <div role="status">{!isTerminal && <Message />}</div>
      </div>
    </>
  );
}

function Screen() {
  if (hasDesk.value) return <Desk />;
  if (isPresenting.value) return <Presenter />;
  if (parts.header.value) return <Lesson key={lesson.value?.name} />;
  if (isClass) {
    return (
      <Opening>
        <Progress />
      </Opening>
    );
  }
  // A link to a lesson shows no home on its way there.
  return parts.catalogue.value || parts.showcase.value || !waiting.value ? <Home /> : null;
}

/** It is always there, since xterm.js keeps its element. */
function TerminalFrame({ isShown }: { isShown: boolean }) {
  return (
    <div class="terminal-view" hidden={!isShown}>
      {isShown && (
        <header>
          <h1 class="logo">
            <Logo />
          </h1>
          <button type="button" class="button" onClick={() => chooseView("page")}>
            {text("pageView")}
          </button>
          <Menu />
        </header>
      )}
      {isShown && <StorageWarning />}
      <main id="terminal" />
    </div>
  );
}

/** For the screens without a `StorageWarning`, which is a row of a lesson. */
function NotSaved() {
  const isInLesson = !hasDesk.value && !isPresenting.value && parts.header.value;
  if (!isNotSaved.value || isInLesson) return null;
  return (
    <div class="toast" role="alert">
      <Icon name="warning" />
      <p>{text("notStored")}</p>
    </div>
  );
}

function Progress() {
  if (!waiting.value || joinForm.value) return null;
  const { percent, isForDownload, offersFreshStart } = waiting.value;
  return (
    <label id="loading" class="toast">
      {text(isForDownload && (percent ?? 0) < 100 ? "downloading" : "loading")}
      <progress key={percent === undefined} max={100} value={percent} />
      {offersFreshStart && (
        <button type="button" class="button" onClick={() => perform({ do: "startOver", name: "" })}>
          {text("startOver")}
        </button>
      )}
    </label>
  );
}

function Silence() {
  if (!isSilent.value) return null;
  return (
    <div id="silence" class="toast">
      <p role="alert">{text("silent")}</p>
      <button type="button" class="button main" onClick={keepWaiting}>
        {text("keepWaiting")}
      </button>
      <button type="button" class="button" onClick={stopSimulation}>
        {text("stopSimulation")}
      </button>
    </div>
  );
}

function closeNotice() {
  notice.value = null;
  focusShell();
}

/** A dialog or a menu in front of the notice is closed first. */
function closeNoticeOnEscape(event: KeyboardEvent) {
  if (event.key !== "Escape" || !notice.value || document.querySelector("dialog[open], :popover-open")) return;
  event.preventDefault();
  event.stopPropagation();
  closeNotice();
}

function Notice() {
  useLayoutEffect(() => {
    addEventListener("keydown", closeNoticeOnEscape, { capture: true });
    return () => removeEventListener("keydown", closeNoticeOnEscape, { capture: true });
  }, []);
  if (notice.value === null) return null;

  const { text: words, link } = notice.value;
  return (
    <div id="notice" class="toast">
      <p role="alert">
        {words}
        {link && <span class="address">{link}</span>}
      </p>
      {link && <Copy copied={link} />}
      <button type="button" class="button" onClick={closeNotice}>
        {text("close")}
      </button>
    </div>
  );
}

function Message() {
  const message = parts.message.value;
  if (!message) return null;
  const icon = MEANING_ICONS[message.meaning];
  return (
    <div class={`toast message ${message.meaning}`}>
      {icon && <Icon name={icon} />}
      <p>{message.text}</p>
      <button
        type="button"
        class="button square plain"
        aria-label={text("close")}
        onClick={() => perform({ do: "dismiss" }).then(focusShell)}
      >
        <Icon name="cross" />
      </button>
    </div>
  );
}
