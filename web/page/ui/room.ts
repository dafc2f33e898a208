// Shares the window between the story, the picture and the shell, by what the step needs. A size that the learner has set wins.

import { computed, signal } from "@preact/signals";
import { neededHeight } from "../picture/layout.ts";
import type { Figure } from "../protocol.ts";

/** The story is widened in steps until it is whole, up to a share of the window. After that its text is set closer. */
const STORY = { least: 340, usualShare: 0.33, usualMost: 560, emptyShare: 0.42, mostShare: 0.48, most: 760, step: 24 };
/** Seven lines, four below the lab or a crowded picture, three below an overview, and the most that the shell takes of what it shares with the picture. */
const SHELL = { least: 160, low: 100, belowOverview: 80, mostShare: 0.5, examShare: 0.62 };
/** For the sentence below the picture. */
const NEWS_HEIGHT = 34;
/** What a step is likely to add to its picture. */
const RESERVE = 50;

/** In pixels. They are null until an edge is moved, and again after a double click on it. */
export const chosen = { story: signal<number | null>(null), shell: signal<number | null>(null) };
export const needed = { story: signal(STORY.least), shell: signal(SHELL.least) };
export const storyWidth = computed(() => chosen.story.value ?? needed.story.value);
export const shellHeight = computed(() => chosen.shell.value ?? needed.shell.value);

/** The width of a story beside a picture that has nothing to draw. The shell shares that column, so it is not all that the story could take. */
export const besideEmptyPicture = () => innerWidth * STORY.emptyShare;

const isBroken = (word: HTMLElement) =>
  !word.closest("details:not([open])") && word.offsetHeight > 1.5 * Number.parseFloat(getComputedStyle(word).lineHeight);

/** Only the browser knows how high a text is, so the widths are tried, from `least` on and before anything is painted. */
export function fitStory(lesson: HTMLElement, story: HTMLElement, least: number, isFitted: boolean) {
  const apply = (width: number) => lesson.style.setProperty("--story", `${Math.round(width)}px`);
  const most = Math.min(STORY.most, innerWidth * STORY.mostShare);
  const isCut = () =>
    story.scrollHeight > story.clientHeight ||
    [...story.querySelectorAll(".prose > .listing pre")].some((code) => code.scrollWidth > code.clientWidth) ||
    [...story.querySelectorAll<HTMLElement>(".word, .command:not(.long) .run")].some(isBroken);

  story.classList.remove("close");
  let width = Math.max(STORY.least, Math.min(least, most), Math.min(STORY.usualMost, innerWidth * STORY.usualShare));
  for (apply(width); isFitted && width < most && isCut(); apply(width)) width = Math.min(most, width + STORY.step);
  story.classList.toggle("close", isFitted && story.scrollHeight > story.clientHeight);
  needed.story.value = Math.round(width);
  apply(storyWidth.peek());
}

/** The room that the picture and the shell share. */
type Room = { width: number; height: number; isLab: boolean };

/** At the beginning of a step, the shell gets what the picture leaves. */
export function shellBelow(figure: Figure | null, room: Room, isExam: boolean) {
  const { width, height } = room;
  if (isExam) return Math.round(height * SHELL.examShare);
  if (figure?.isEmpty) return Math.round(Math.max(SHELL.low, height - neededHeight(figure, width, "ample") - NEWS_HEIGHT));
  const left = figure ? height - neededHeight(figure, width, "ample") - NEWS_HEIGHT - RESERVE : 0;
  return Math.round(Math.max(leastShell(figure, room), Math.min(left, height * SHELL.mostShare)));
}

/** Within a step it gives way to a picture that has outgrown its pane. */
export function shellAfterGrowth(shell: number, figure: Figure, room: Room) {
  if (shell <= SHELL.low) return shell;
  const fits = neededHeight(figure, room.width, "whole") + NEWS_HEIGHT + shell <= room.height;
  return fits ? shell : Math.min(shell, shellBelow(figure, room, false));
}

/** There the picture may be folded, and drawn a fifth smaller. */
export const pictureOnPhone = (figure: Figure, width: number) => 0.8 * neededHeight(figure, width / 0.8, "folded") + NEWS_HEIGHT;

function leastShell(figure: Figure | null, { width, height, isLab }: Room) {
  const usual = Math.max(SHELL.least, Math.round(height / 4));
  const isCrowded = figure && neededHeight(figure, width, "folded") + NEWS_HEIGHT + usual > height;
  if (isLab && figure?.isOverview) return SHELL.belowOverview;
  return isLab || isCrowded ? SHELL.low : usual;
}
