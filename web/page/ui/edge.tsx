// The edge of a pane, which is dragged or moved with the arrows. A double click or enter leaves the size to the step again.

import { text } from "../texts.ts";
import { focusShell } from "./action.tsx";
import { chosen, shellHeight, storyWidth } from "./room.ts";

const STEP = 40;

const PANES = {
  story: {
    size: storyWidth,
    label: "storySize",
    orientation: "vertical",
    keys: ["ArrowLeft", "ArrowRight"],
    least: 260,
    most: () => innerWidth - 400,
    at: (event: PointerEvent) => event.clientX,
  },
  shell: {
    size: shellHeight,
    label: "shellSize",
    orientation: "horizontal",
    keys: ["ArrowDown", "ArrowUp"],
    least: 80,
    most: () => innerHeight - 240,
    at: (event: PointerEvent) => innerHeight - event.clientY,
  },
} as const;
type Pane = keyof typeof PANES;

function resize(pane: Pane, pixels: number) {
  chosen[pane].value = Math.round(Math.max(PANES[pane].least, Math.min(PANES[pane].most(), pixels)));
}

/** Moves the edge that an arrow is for. Returns whether the key was an arrow. */
export function resizeByKey(key: string, panes: Pane[] = ["story", "shell"]) {
  const pane = panes.find((name) => PANES[name].keys.some((own) => own === key));
  if (pane) resize(pane, PANES[pane].size.value + (key === PANES[pane].keys[0] ? -STEP : STEP));
  return pane !== undefined;
}

export function Edge({ pane }: { pane: Pane }) {
  const { size, label, orientation, least, most, at } = PANES[pane];
  const reset = () => (chosen[pane].value = null);
  return (
    <hr
      class={`edge of-${pane}`}
      tabIndex={0}
      title={text("resizeKeys")}
      aria-label={text(label)}
      aria-orientation={orientation}
      aria-valuenow={size.value}
      aria-valuemin={least}
      aria-valuemax={most()}
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && resize(pane, at(event))}
      onPointerUp={focusShell}
      onDblClick={reset}
      onKeyDown={({ key }) => (key === "Enter" ? reset() : resizeByKey(key, [pane]))}
    />
  );
}
