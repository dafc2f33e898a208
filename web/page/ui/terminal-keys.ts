// What an xterm sends for a key. Source: XTerm Control Sequences, "PC-Style Function Keys".

const CURSOR_KEYS: Record<string, string> = {
  ArrowUp: "A",
  ArrowDown: "B",
  ArrowRight: "C",
  ArrowLeft: "D",
  Home: "H",
  End: "F",
};
const OTHER_KEYS: Record<string, string> = {
  Enter: "\r",
  Escape: "\x1b",
  Tab: "\t",
  Backspace: "\x7f",
  Delete: "\x1b[3~",
  PageUp: "\x1b[5~",
  PageDown: "\x1b[6~",
  F1: "\x1bOP",
  F2: "\x1bOQ",
  F3: "\x1bOR",
  F4: "\x1bOS",
};

/** null for a key that is the browser's: copy, paste, find, zoom, reload, and the way out of the shell. An editor gets ctrl-f. */
export function encodeKey(event: KeyboardEvent, isProgram: boolean): string | null {
  const { key, shiftKey, metaKey } = event;
  // Windows reports AltGr as ctrl and alt.
  const isAltGraph = event.getModifierState("AltGraph");
  const [ctrl, alt] = [event.ctrlKey && !isAltGraph, event.altKey && !isAltGraph];
  if (metaKey || event.isComposing || (shiftKey && key === "Tab")) return null;

  if (key in CURSOR_KEYS) {
    const held = Number(shiftKey) + 2 * Number(alt) + 4 * Number(ctrl);
    return `\x1b[${held > 0 ? `1;${held + 1}` : ""}${CURSOR_KEYS[key]}`;
  }
  if (key === "Backspace" && (ctrl || alt)) return "\x17";
  if (key in OTHER_KEYS) return ctrl ? null : (OTHER_KEYS[key] ?? null);
  if ([...key].length !== 1) return null;

  if (ctrl) {
    const isCopy = key === "c" && !getSelection()?.isCollapsed;
    const isForShell = /^[a-z[\]\\_]$/.test(key) && !isCopy && key !== "v" && (key !== "f" || isProgram);
    return isForShell ? String.fromCharCode(key.charCodeAt(0) & 0x1f) : null;
  }
  // On a Mac, alt makes other letters.
  return alt && /^[ -~]$/.test(key) && !/^Mac/.test(navigator.platform) ? `\x1b${key}` : key;
}

/** The keys that turn one text at a prompt into another. A phone's keyboard rewrites whole words. */
export function keysBetween(before: string, after: string) {
  const [old, now] = [[...before], [...after]];
  let same = 0;
  while (same < old.length && old[same] === now[same]) same++;
  return "\x7f".repeat(old.length - same) + now.slice(same).join("").replaceAll("\n", "\r");
}
