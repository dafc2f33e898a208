// Decides when the room of a lesson is shared anew: at each step, after an answer or a hint, when an empty picture gets
// something to draw, and when the window changes.

import { useLayoutEffect, useRef } from "preact/hooks";
import { fontsLoaded } from "../picture/measure.ts";
import { parts } from "../state.ts";
import { besideEmptyPicture, chosen, fitStory, needed, pictureOnPhone, shellAfterGrowth, shellBelow } from "./room.ts";
import { useSize } from "./use-size.ts";

/** For what takes the place of the story. It may be of any length, so it scrolls. */
const DOCUMENT_WIDTH = 500;
/** As in styles/phone.css. */
const isPhone = matchMedia("(max-width: 760px)");

/** Returns the reference for the element of the lesson. */
export function useRoom() {
  const [element, size] = useSize<HTMLDivElement>();
  const [story, view] = [parts.story.value, parts.side.value?.view];
  const isExam = Boolean(parts.header.value?.isExam);
  const figure = view?.kind === "picture" ? view.figure : null;
  const find = (selector: string) => element.current?.querySelector<HTMLElement>(selector);

  /** A look at the reference, or at an answer of why, is no new step. */
  const step = useRef("");
  if (story && !story.back) step.current = story.key;
  /** Once a picture has its room it keeps it for the step, since Pods come and go. */
  const drawnStep = useRef<string | null>(null);
  if (figure && !figure.isEmpty) drawnStep.current = step.current;
  const isEmpty = figure !== null && !isExam && drawnStep.current !== step.current;
  const occasion = [step.current, isEmpty, size.width, size.height, fontsLoaded.value].join();
  const last = useRef({ story: "", shell: "", phone: "", picture: 0 });

  useLayoutEffect(() => {
    const pane = find("#story");
    if (!element.current || !pane || !story) return;
    const kept = last.current.story === occasion ? needed.story.peek() : 0;
    last.current.story = occasion;
    const isFitted = !story.back && !isExam;
    // In a sandbox, the history opens with the first action, which must not move the picture.
    const keepsWidth = isFitted || Boolean(find(".lab") && find(".outcome .now"));
    const least = Math.max(kept, keepsWidth ? 0 : DOCUMENT_WIDTH, isEmpty ? besideEmptyPicture() : 0);
    // The steps of a scenario scroll, however wide their pane is.
    fitStory(element.current, pane, least, isFitted && !find(".lab"));
  }, [occasion, story?.key, story?.nodes.length, chosen.story.value]);

  useLayoutEffect(() => {
    const [side, shell] = [find(".side"), find(".shell")];
    if (!side?.offsetHeight || !shell) return;
    const room = {
      width: side.offsetWidth,
      height: side.offsetHeight + shell.offsetHeight - (find(".outcome:has(.now)")?.offsetHeight ?? 0),
      isLab: Boolean(find(".lab, .outcome")),
    };
    const now = [occasion, room.width, room.isLab, figure === null].join();
    if (last.current.shell !== now) needed.shell.value = shellBelow(figure, room, isExam);
    else if (figure && !isExam) needed.shell.value = shellAfterGrowth(needed.shell.peek(), figure, room);
    last.current.shell = now;
  }, [occasion, view, story?.key]);

  // On a phone the picture takes its room from the story, and gives it back only to the next document.
  useLayoutEffect(() => {
    const now = [occasion, story?.key].join();
    const kept = last.current.phone === now ? last.current.picture : 0;
    const picture = figure && !isExam && isPhone.matches ? Math.max(kept, pictureOnPhone(figure, innerWidth)) : kept;
    Object.assign(last.current, { phone: now, picture });
    element.current?.style.setProperty("--picture", `${picture}px`);
    element.current?.style.setProperty("--least-picture", isEmpty ? "0px" : null);
  }, [occasion, view, story?.key]);

  return element;
}
