// The time bar: pause and speed, and the run as a line along which the learner drags to look at the past.

import { useRef, useState } from "preact/hooks";
import { perform } from "../app.ts";
import type { TimeBar as Time } from "../protocol.ts";
import { parts } from "../state.ts";
import { text } from "../texts.ts";
import { Action, act, focusShell } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { useSize } from "./use-size.ts";

/** The line of a young lesson stands for this long, so that its marks do not race. */
const SPAN_MIN_MILLIS = 10_000;
const NAME_PIXELS = 70;

export function TimeBar() {
  const time = parts.time.value;
  if (!time) return null;
  const { state, clock, pause, speeds, waysOut, buttons, canLookBack } = time;

  return (
    <section class={`time ${state}`} aria-label={text("time")}>
      {pause && (
        <button
          type="button"
          class={`button square ${state === "paused" ? "main" : ""}`}
          aria-label={pause.label}
          title={`${pause.label} (${pause.keys})`}
          onClick={(event) => act(pause.command, event)}
        >
          <Icon name={state === "running" ? "pause" : "play"} />
        </button>
      )}
      <select
        class="button"
        aria-label={text("speed")}
        value={speeds.findIndex((speed) => speed.isMain)}
        onChange={({ currentTarget }) => {
          const chosen = speeds[currentTarget.selectedIndex];
          if (chosen) perform(chosen.command);
        }}
      >
        {speeds.map(({ label }, index) => (
          <option value={index}>{label}</option>
        ))}
      </select>
      {canLookBack ? <Track time={time} /> : <span class="spacer" />}
      <span class="clock">
        <b>{clock}</b>
        {state !== "running" && <small>{text(state)}</small>}
      </span>
      {/* These lie above the bar, so that the line keeps its length under the learner's hand. */}
      <div class="ways-out">
        {waysOut.map((button) => (
          <Action button={button} />
        ))}
      </div>
      {buttons.map((button) => (
        <Action button={button} />
      ))}
    </section>
  );
}

function Track({ time: { now, present, clock, marks, losses } }: { time: Time }) {
  const [element, { width }] = useSize<HTMLDivElement>();
  /** Where the knob is held, while the module has not got there yet. */
  const [held, hold] = useState<number | null>(null);
  const wanted = useRef<number | null>(null);
  const span = Math.max(present, SPAN_MIN_MILLIS);
  const percent = (millis: number) => `${(100 * Math.min(millis, present)) / span}%`;

  // Looking at the past is a replay. Instants that the knob has passed meanwhile are skipped.
  const lookAt = async (millis: number) => {
    const isBusy = wanted.current !== null;
    // The knob's end stands for the present, of which the page knows only whole seconds.
    wanted.current = millis >= present - 100 ? Number.MAX_SAFE_INTEGER : millis;
    hold(Math.min(millis, present));
    if (isBusy) return;

    for (let sent = -1; sent !== wanted.current;) {
      sent = wanted.current;
      await perform({ do: "lookAt", millis: sent });
    }
    wanted.current = null;
    hold(null);
  };

  return (
    <div class="track" ref={element}>
      <div class="line" aria-hidden="true">
        <i class={losses ? "passed served" : "passed"} style={{ width: percent(present) }} />
        {losses?.map(({ from, to }) => (
          <i class="loss" style={{ left: percent(from), width: percent(Math.min(to, present) - from) }} />
        ))}
        {marks.map(({ at, name }, index) => {
          const room = (((marks[index + 1]?.at ?? span) - at) * width) / span;
          return (
            <i class="deed" style={{ left: percent(at) }}>
              {room >= NAME_PIXELS && <span style={{ maxWidth: `${room - 10}px` }}>{name}</span>}
            </i>
          );
        })}
      </div>
      <input
        type="range"
        min={0}
        max={span}
        step={span > 60_000 ? 1000 : 100}
        value={held ?? now}
        aria-label={text("timeBar")}
        aria-valuetext={clock}
        onInput={(event) => lookAt(event.currentTarget.valueAsNumber)}
        onPointerUp={focusShell}
      />
    </div>
  );
}
