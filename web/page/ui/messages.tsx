// Messages as a sequence diagram: a lifeline for each party, and time from the top down.

import { useLayoutEffect, useRef } from "preact/hooks";
import { News, Pieces } from "../picture/picture.tsx";
import type { Arrow, Button, Messages as MessagesPart, Party } from "../protocol.ts";
import { Action, act } from "./action.tsx";
import { Icon } from "./icon.tsx";

/** In percent of the width. Most labels lie between the API server and the controllers. */
const LIFELINES: Record<Party, number> = { origin: 6, api: 21, controllers: 60, scheduler: 77, kubelet: 93 };

export function Messages({ title, place, earlier, later, lifelines, arrows, sentence, legend, routine }: MessagesPart) {
  const list = useRef<HTMLDivElement>(null);
  const chosen = arrows.findIndex((arrow) => arrow.isChosen);
  useLayoutEffect(() => {
    list.current?.querySelector("[aria-current=true]")?.scrollIntoView({ block: "nearest" });
  }, [chosen]);

  const turn = (button: Button | null, icon: "left" | "right") =>
    button && (
      <button type="button" class="button square plain" aria-label={button.label} onClick={(event) => act(button.command, event)}>
        <Icon name={icon} />
      </button>
    );
  return (
    <div class="messages">
      <div class="pager">
        <b title={title}>{title}</b>
        {turn(earlier, "left")}
        {place}
        {turn(later, "right")}
      </div>
      <div class="sequence" ref={list} tabIndex={0}>
        <div>
          <div class="parties">
            {lifelines.map(({ party, name, note }) => (
              <span class={party} style={{ left: `${LIFELINES[party]}%` }}>
                <b>{name}</b> <small>{note}</small>
              </span>
            ))}
          </div>
          {lifelines.map(({ party }) => (
            <i class={`lifeline ${party}`} style={{ left: `${LIFELINES[party]}%` }} />
          ))}
          {arrows.map((arrow, index) => (
            <Message arrow={arrow} index={index} />
          ))}
        </div>
      </div>
      <div class="legend">
        <News news={sentence === null ? legend : [[[sentence, "plain"]]]} />
        {routine && <Action button={routine} class="plain" />}
      </div>
    </div>
  );
}

function Message({ arrow: { party, form, delay, label, ink, isChosen }, index }: { arrow: Arrow; index: number }) {
  const [from, to] = [Math.min(LIFELINES.api, LIFELINES[party]), Math.max(LIFELINES.api, LIFELINES[party])];
  return (
    <button
      type="button"
      class={`arrow ${form} of-${party} ink-${ink}`}
      style={{ "--from": `${from}%`, "--to": `${to}%` }}
      aria-current={isChosen}
      onClick={(event) => act({ do: "row", index, opens: false }, event)}
    >
      <time>{delay}</time>
      <i />
      <span>
        <Pieces phrase={label} />
      </span>
    </button>
  );
}
