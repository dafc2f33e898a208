// The menu at the top right: what the open lesson offers, colours and language, and files.

import isClass from "site:class-mode.js";
import { useRef } from "preact/hooks";
import { chooseView, perform } from "../app.ts";
import * as classroom from "../site/class.ts";
import { exportAttempt, exportProgress, linkToAttempt, openFiles, openFolder } from "../site/exchange.ts";
import { chosenFolder } from "../site/folder.ts";
import { isDark, toggleTheme } from "../site/theme.ts";
import { lesson, parts, view } from "../state.ts";
import { LANGUAGES, language, type TextId, text } from "../texts.ts";
import { Action, focusShell } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { placeBelow } from "./popover.ts";

function Item({ id, run }: { id: TextId; run(): unknown }) {
  return (
    <button type="button" class="button" onClick={run}>
      {text(id)}
    </button>
  );
}

export function LanguageChoice() {
  return (
    <select
      aria-label={text("language")}
      value={language.value}
      onChange={(event) => perform({ do: "language", tag: event.currentTarget.value })}
    >
      {Object.entries(LANGUAGES).map(([tag, name]) => (
        <option value={tag} lang={tag}>
          {name}
        </option>
      ))}
    </select>
  );
}

export function Menu() {
  const [file, folder] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const isPage = view.value === "page";
  const header = isPage ? parts.header.value : null;
  const isInLesson = lesson.value !== null;

  const onChosen = (open: (files: File[]) => unknown) => (event: Event) => {
    const input = event.currentTarget as HTMLInputElement;
    if (input.files?.length) open([...input.files]);
    // An author opens the same file again after each change.
    input.value = "";
  };
  const close = (event: MouseEvent) => {
    if (!(event.target as Element).closest("button, a")) return;
    (event.currentTarget as HTMLElement).hidePopover();
    focusShell();
  };

  return (
    <>
      <button type="button" class="button square" popovertarget="menu" aria-label={text("menu")}>
        <Icon name="more" />
      </button>
      {/* biome-ignore lint/a11y: the clicks are those of its buttons */}
      <div id="menu" class="popover menu" popover="auto" onToggle={placeBelow} onClick={close}>
        {header && (
          <section>
            {header.more.map((button) => (
              <Action button={button} />
            ))}
            {header.views.length > 0 && (
              <details>
                <summary class="button">{text("otherViews")}</summary>
                <div class="views">
                  {header.views.map((button) => (
                    <Action button={button} />
                  ))}
                </div>
              </details>
            )}
          </section>
        )}
        <section>
          {isPage && <Item id={isDark.value ? "light" : "dark"} run={toggleTheme} />}
          {isPage && <Item id="terminalView" run={() => chooseView("terminal")} />}
          {isPage && <LanguageChoice />}
        </section>
        <section>
          {isInLesson && !isClass && <Item id="link" run={linkToAttempt} />}
          {isInLesson && <Item id="exportAttempt" run={exportAttempt} />}
          {!isClass && <Item id="open" run={() => file.current?.click()} />}
          {!isClass && <Item id="openFolder" run={() => folder.current?.click()} />}
          <Item id="export" run={exportProgress} />
          <Item id="import" run={() => file.current?.click()} />
          {isClass && <Item id="leave" run={() => confirm(text("leaveQuestion")) && classroom.leave()} />}
        </section>
        <section>
          <a class="button" href="docs.html" target="_blank" rel="noopener">
            {text("docs")}
          </a>
          <a class="button" href="docs-start-install.html" target="_blank" rel="noopener">
            {text("install")}
          </a>
          <a class="button" href="licenses.txt" target="_blank" rel="noopener">
            {text("licenses")}
          </a>
        </section>
      </div>
      <input id="file" ref={file} type="file" multiple hidden onChange={onChosen(openFiles)} />
      <input
        id="folder"
        ref={folder}
        type="file"
        hidden
        {...{ webkitdirectory: true }}
        onChange={onChosen((files) => openFolder(chosenFolder(files)))}
      />
    </>
  );
}
