// The teacher's cluster for the wall: the panes of a lesson, enlarged, with the message and the timer. It shows no names.

import { useSignal } from "@preact/signals";
import { parts } from "../state.ts";
import { type TextId, text } from "../texts.ts";
import { Action, focusShell, Tabs } from "./action.tsx";
import { Timer } from "./class.tsx";
import { Icon, type IconName } from "./icon.tsx";
import { Story, Task } from "./lesson.tsx";
import { Menu } from "./menu.tsx";
import { chosen } from "./room.ts";
import { Shell } from "./shell.tsx";
import { Side } from "./side.tsx";
import { TimeBar } from "./time-bar.tsx";
import { useSize } from "./use-size.ts";

/** It is laid out at this size and then scaled, so that letters take the same share of the wall with any projector. */
const STAGE = { width: 960, height: 470 };
/** Six lines, until the teacher drags the edge of the shell. */
const SHELL_HEIGHT = 114;
const FOOTER_HEIGHT = 47;
const ZOOM = { least: 0.7, most: 1.3, step: 0.1 };

export function Presenter() {
  const [element, size] = useSize<HTMLDivElement>();
  const zoom = useSignal(1);
  /** The key of the text that the teacher has put away. The next one is shown again. */
  const hidden = useSignal<string | undefined>(undefined);
  const [header, bar, story] = [parts.header.value, parts.class.value, parts.story.value];
  if (!header || !bar) return null;

  const { message, timer, presentation } = bar.blackboard;
  const scale = zoom.value * Math.min(size.width / STAGE.width, size.height / STAGE.height) || 1;
  const shell = chosen.shell.value === null ? SHELL_HEIGHT : (chosen.shell.value - FOOTER_HEIGHT) / scale;
  const showsStory = hidden.value !== story?.key;
  const problems = bar.remarks.filter(({ meaning }) => meaning !== "accent");
  const zoomBy = (step: number) => (zoom.value = Math.max(ZOOM.least, Math.min(ZOOM.most, zoom.value + step)));

  return (
    <div class="presenter">
      <header>
        <p class="way-in">
          {location.host + location.pathname.replace(/\/$/, "")} <b>{presentation?.code}</b>
        </p>
        <p class="attendance" role="status">
          {problems[0]?.text ?? presentation?.attendance}
        </p>
        {header.tabs.length > 1 && <Tabs tabs={header.tabs} label={text("views")} />}
        {header.why && <Action button={header.why} />}
        {header.fault && <Action button={header.fault} icon="bolt" class="fault" />}
        <Menu />
      </header>
      <div class="wall" ref={element}>
        <div class={`lesson ${showsStory ? "" : "hides-story"}`} style={{ "--stage": scale }}>
          <main>
            <div class="telling">
              {(message || timer) && (
                <div class="banner">
                  {message && <p>{message}</p>}
                  {timer && <Timer timer={timer} />}
                </div>
              )}
              <Story story={story} />
              <Task task={parts.task.value} />
            </div>
            <Side />
            <Shell height={shell} />
          </main>
        </div>
      </div>
      <footer>
        <Tool id="showStory" icon="file" isOn={showsStory} run={() => (hidden.value = showsStory ? story?.key : undefined)} />
        <Tool id="smaller" icon="minus" run={() => zoomBy(-ZOOM.step)} />
        <Tool id="larger" icon="plus" run={() => zoomBy(ZOOM.step)} />
        <TimeBar />
        {bar.buttons.map((button) => (
          <Action key={button.label} button={button} />
        ))}
      </footer>
    </div>
  );
}

function Tool({ id, icon, isOn, run }: { id: TextId; icon: IconName; isOn?: boolean; run(): unknown }) {
  const onClick = () => {
    run();
    focusShell();
  };
  return (
    <button type="button" class="button square" title={text(id)} aria-label={text(id)} aria-pressed={isOn} onClick={onClick}>
      <Icon name={icon} />
    </button>
  );
}
