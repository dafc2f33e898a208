// Starts the page. docs/contributing/web-page.md says what is where.

import "./styles/index.css";
import { effect } from "@preact/signals";
import { render } from "preact";
import { start } from "./app.ts";
import { acceptDrops } from "./site/exchange.ts";
import { askBeforeLeaving } from "./site/leaving.ts";
import { playRecording } from "./site/recording.ts";
import { followTheme } from "./site/theme.ts";
import { language } from "./texts.ts";
import { Page } from "./ui/page.tsx";

const root = document.querySelector("#page");

// start.js takes the element away from a browser that is too old.
if (root) {
  followTheme();
  effect(() => {
    document.documentElement.lang = language.value;
  });
  if (start()) playRecording();
  acceptDrops();
  askBeforeLeaving();
  render(<Page />, root);
  dispatchEvent(new Event("podlab-started"));
}
