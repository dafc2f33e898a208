// In bash ctrl-w deletes a word, and in a browser it closes the tab. No page can prevent that, but it can ask first.

import { hasUnsavedWork } from "../app.ts";
import { isNotSaved } from "./storage.ts";

export function askBeforeLeaving() {
  // The browser keeps the w to itself, so the page sees only that ctrl went down in the shell and has not come up.
  let isCtrlDown = false;
  const note = (event: KeyboardEvent) => {
    const isInShell = event.target instanceof Element && event.target.closest(".shell, #terminal") !== null;
    isCtrlDown = event.ctrlKey && isInShell;
  };
  addEventListener("keydown", note, { capture: true });
  addEventListener("keyup", note, { capture: true });
  addEventListener("pointerdown", () => {
    isCtrlDown = false;
  });

  addEventListener("beforeunload", (event) => {
    if (isCtrlDown || hasUnsavedWork() || isNotSaved.value) event.preventDefault();
  });
}
