// Light or dark: what the learner has chosen, or else what the system has.

import { effect, signal } from "@preact/signals";
import { load, store } from "./storage.ts";

const prefersDark = matchMedia("(prefers-color-scheme: dark)");
const isWanted = () => (load("theme") ? load("theme") === "dark" : prefersDark.matches);

export const isDark = signal(isWanted());

export function followTheme() {
  effect(() => void document.documentElement.classList.toggle("dark", isDark.value));
  prefersDark.onchange = () => {
    isDark.value = isWanted();
  };
}

export function toggleTheme() {
  isDark.value = !isDark.value;
  store("theme", isDark.value ? "dark" : "light");
}
