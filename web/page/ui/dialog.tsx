// A menu, a question or the list of faults, in front of the page.

import { useLayoutEffect, useRef } from "preact/hooks";
import { perform } from "../app.ts";
import type { Dialog as Contents } from "../protocol.ts";
import { parts } from "../state.ts";
import { text } from "../texts.ts";
import { Action, focusShell, isTouch } from "./action.tsx";
import { Icon } from "./icon.tsx";

export function Dialog() {
  const contents = parts.dialog.value;
  // Another title is another list, with an empty filter.
  return contents && <OpenDialog key={contents.title} contents={contents} />;
}

function OpenDialog({ contents: { title, filter, rows, remarks, listing, buttons } }: { contents: Contents }) {
  const element = useRef<HTMLDialogElement>(null);
  // A list keeps its height while it is filtered. The field of a message has no list.
  const isList = useRef(rows.length > 0).current;
  const chosen = rows.findIndex(({ button }) => button.isMain);

  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>(isTouch.matches || !filter ? ".main, [aria-current=true]" : "input")?.focus();
    return () => {
      dialog?.close();
      requestAnimationFrame(focusShell);
    };
  }, []);
  useLayoutEffect(() => {
    const row = element.current?.querySelector<HTMLElement>("[aria-current=true]");
    row?.scrollIntoView({ block: "nearest" });
    if (document.activeElement?.matches(".rows button")) row?.focus();
  }, [chosen]);

  // The module closes it, since esc may also lead back to the list before.
  const back = () => perform({ do: "toFront", key: "back" });
  const onCancel = (event: Event) => {
    event.preventDefault();
    back();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const isInFilter = event.target instanceof HTMLInputElement && !event.isComposing;
    // After an arrow the focus follows only with the module's answer, so a quick enter would click the row before.
    const enter = isInFilter || (event.target as Element).matches("[aria-current=true]") ? "enter" : undefined;
    const keys = { Escape: "back", ArrowUp: "up", ArrowDown: "down", Enter: enter } as const;
    const key = keys[event.key as keyof typeof keys];
    if (!key) return;
    event.preventDefault();
    perform({ do: "toFront", key });
  };

  return (
    <dialog
      ref={element}
      class={filter && isList ? "tall" : ""}
      aria-labelledby="dialog-title"
      onKeyDown={onKeyDown}
      onCancel={onCancel}
      onClick={(event) => event.target === element.current && back()}
    >
      <div class="top">
        <h2 id="dialog-title">{title}</h2>
        <button type="button" class="button square plain" aria-label={text("close")} onClick={back}>
          <Icon name="cross" />
        </button>
      </div>
      {filter && (
        <input
          {...(isList ? { type: "search" } : { type: "text" })}
          placeholder={filter}
          aria-label={filter}
          autocomplete="off"
          onInput={(event) => perform({ do: "filter", text: event.currentTarget.value })}
        />
      )}
      {(rows.length > 0 || isList) && (
        <ul class="rows">
          {rows.map(({ button, detail, meaning }) => (
            <li key={`${button.label} ${detail}`}>
              <button
                type="button"
                class={meaning}
                aria-current={button.isMain ?? false}
                // The second half of a double click would choose a row of whatever comes next.
                onClick={(event) => event.detail < 2 && perform(button.command)}
              >
                {meaning !== "text" && <Icon name={meaning === "good" ? "check" : "bolt"} />}
                <span>{button.label}</span> <span class="detail">{detail}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
      <div class="remarks" role="status">
        {remarks.map(({ text, meaning }) => (
          <p class={meaning}>{text}</p>
        ))}
      </div>
      {listing.length > 0 && (
        <pre class="changes" tabIndex={0}>
          {listing.map(({ text, meaning }) => (
            <div class={meaning}>{text}</div>
          ))}
        </pre>
      )}
      {buttons.length > 0 && (
        <div class="buttons">
          {buttons.map((button) => (
            <Action button={button} />
          ))}
        </div>
      )}
    </dialog>
  );
}
