// Lets the shell grow over the picture for a long output. The module says when the room is given back.

import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Shell } from "../protocol.ts";

/** A lower picture shows too little, so the output takes its room too. */
const PICTURE_HEIGHT_MIN = 170;

/** `height` is in pixels, and 0 while the shell has its usual size. */
export type Growth = { height: number; hidesPicture: boolean };
const NONE: Growth = { height: 0, hidesPicture: false };

/** `firstLine` is the number of the first line that `screen` shows. */
export function useGrowth(screen: RefObject<HTMLElement | null>, outputs: Shell["outputs"], firstLine: number) {
  const [growth, setGrowth] = useState(NONE);
  const measured = useRef<number | undefined>(undefined);

  useLayoutEffect(() => {
    const kept = measured.current === outputs?.first ? growth : NONE;
    measured.current = outputs?.first;
    const pane = screen.current?.parentElement;
    if (!outputs || !screen.current || !pane) return setGrowth(NONE);

    const command = screen.current.querySelector("[role=log]")?.children[Math.max(0, outputs.last - firstLine)];
    const prompt = screen.current.lastElementChild;
    if (!(command instanceof HTMLElement && prompt instanceof HTMLElement)) return setGrowth(kept);

    const padding = 2 * Number.parseFloat(getComputedStyle(screen.current).paddingTop);
    const frame = pane.offsetHeight - screen.current.clientHeight + padding;
    // A command that sticks to the top is not where it was typed, and would cover the first line of its output.
    const sticks = getComputedStyle(command).position === "sticky";
    const output = (command.nextElementSibling as HTMLElement | null) ?? prompt;
    const top = output.offsetTop - command.offsetHeight;
    const height = Math.max(kept.height, prompt.offsetTop + prompt.offsetHeight - top + frame);
    const room = pane.offsetHeight + (pane.parentElement?.querySelector<HTMLElement>(".side")?.offsetHeight ?? 0);

    // The command's own line is not worth moving the panes for.
    const fits = growth.height === 0 && height - (sticks ? 0 : command.offsetHeight) <= pane.offsetHeight;
    setGrowth(fits ? NONE : { height, hidesPicture: room - height < PICTURE_HEIGHT_MIN });
  }, [outputs?.first, outputs?.last]);

  return growth;
}
