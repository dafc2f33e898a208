// A button that the module has described, and where the keyboard goes after it.

import type { ComponentChildren } from "preact";
import { perform } from "../app.ts";
import type { Button, Command, Meaning } from "../protocol.ts";
import { Icon, type IconName } from "./icon.tsx";

export const isTouch = matchMedia("(pointer: coarse)");

export const MEANING_ICONS: Partial<Record<Meaning, IconName>> = {
  good: "check",
  busy: "circle",
  warning: "warning",
  bad: "cross",
};

/** On a touch screen this would bring up the keyboard, which only a tap on the shell does. */
export function focusShell() {
  if (!isTouch.matches && !document.querySelector("dialog[open]")) document.querySelector<HTMLElement>("#shell-input")?.focus();
}

/** After a click the learner types on. Whoever has come by the tab key stays, unless the button has gone. */
export async function act(command: Command, event: MouseEvent) {
  if (event.detail > 0) focusShell();
  await perform(command);
  requestAnimationFrame(() => document.activeElement === document.body && focusShell());
}

interface Props {
  button: Button;
  icon?: IconName;
  class?: string;
  children?: ComponentChildren;
}

export function Action({ button: { label, keys, isMain, command }, icon, class: name = "", children }: Props) {
  return (
    <button type="button" class={`button ${name} ${isMain ? "main" : ""}`} onClick={(event) => act(command, event)}>
      {icon && <Icon name={icon} />}
      <span class="label">{label}</span>
      {keys && <kbd aria-hidden="true">{keys}</kbd>}
      {children}
    </button>
  );
}

/** Buttons of which the main one is the one in force. */
export function Tabs({ tabs, label, class: name = "" }: { tabs: Button[]; label: string; class?: string }) {
  return (
    <fieldset class={`tabs ${name}`} aria-label={label}>
      {tabs.map(({ label, isMain = false, command }) => (
        <button type="button" aria-pressed={isMain} onClick={(event) => act(command, event)}>
          {label}
        </button>
      ))}
    </fieldset>
  );
}
