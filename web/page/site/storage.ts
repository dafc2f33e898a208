// What the page keeps in localStorage. Writes are synchronous, so closing the tab cannot lose one.

import { signal } from "@preact/signals";

const PREFIX = "podlab:";
const RETRY_MILLIS = 1000;
/** Values that the browser has refused. They last as long as the tab. */
const refused = new Map<string, string | null>();
/** The keys among them that hold the learner's work. */
const unsaved = new Set<string>();
let isRetryDue = false;

/** Whether closing the tab would lose work that the browser has refused. */
export const isNotSaved = signal(false);

export function load(key: string) {
  if (refused.has(key)) return refused.get(key) ?? null;
  try {
    return localStorage.getItem(PREFIX + key);
  } catch {
    return null;
  }
}

/** null removes the key. Returns whether the browser has stored it. */
export function store(key: string, value: string | null) {
  try {
    if (value === null) localStorage.removeItem(PREFIX + key);
    else localStorage.setItem(PREFIX + key, value);
    refused.delete(key);
    unsaved.delete(key);
    isNotSaved.value = unsaved.size > 0;
    return true;
  } catch {
    refused.set(key, value);
    return false;
  }
}

/** Stores the learner's work. If the browser refuses it, it is tried again until there is room. */
export function keep(key: string, value: string | null) {
  if (store(key, value)) return;
  unsaved.add(key);
  isNotSaved.value = true;
  if (!isRetryDue) setTimeout(keepAgain, RETRY_MILLIS);
  isRetryDue = true;
}

function keepAgain() {
  isRetryDue = false;
  for (const key of [...unsaved]) keep(key, load(key));
}

/** Moves a value that cannot be used out of the way, so that it is not overwritten. */
export function setAside(key: string, value = load(key)) {
  // It is removed first, since a full storage has no room for two copies.
  if (load(key) === value) store(key, null);
  if (value !== null) store(`unusable:${key}`, value);
}

/** The values whose keys begin with `start`, by the rest of the key. */
export function loadAll(start: string): Record<string, string> {
  const keys = [...refused.keys()];
  try {
    keys.push(
      ...Object.keys(localStorage)
        .filter((key) => key.startsWith(PREFIX))
        .map((key) => key.slice(PREFIX.length)),
    );
  } catch {
    // The browser stores nothing for this site.
  }
  return Object.fromEntries(
    keys.filter((key) => key.startsWith(start) && load(key)).map((key) => [key.slice(start.length), load(key) ?? ""]),
  );
}

/** Listens for the keys that begin with `start`. */
export function onStoredByOtherTab(start: string, listener: (value: string, rest: string) => void) {
  addEventListener("storage", ({ key, newValue }) => {
    if (key?.startsWith(PREFIX + start) && newValue) listener(newValue, key.slice((PREFIX + start).length));
  });
}
