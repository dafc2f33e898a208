// The links of home: to a scenario, and to a section of the page.

import type { ComponentChildren } from "preact";
import { perform, whenStarted } from "../app.ts";
import type { Command } from "../protocol.ts";

/** The address names the lesson, so that a link can be copied or opened in another tab. */
export function LessonLink({
  name,
  command,
  class: look,
  children,
}: {
  name: string;
  command?: Command;
  class?: string;
  children: ComponentChildren;
}) {
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    perform(command ?? { do: "play", name });
  };
  return (
    <a href={`#${encodeURIComponent(name)}`} class={look} onClick={onClick}>
      {children}
    </a>
  );
}

async function jump(id: string) {
  // The sections come from the module, which may still be on its way.
  if (!document.getElementById(id)) {
    await whenStarted();
    await new Promise(requestAnimationFrame);
  }

  const heading = document.getElementById(id);
  heading?.focus({ preventScroll: true });
  heading?.scrollIntoView();
}

/** An anchor would be taken for the name of a lesson. */
export function Jump({ to, children }: { to: string; children: ComponentChildren }) {
  return (
    <button type="button" class="link" onClick={() => jump(to)}>
      {children}
    </button>
  );
}
