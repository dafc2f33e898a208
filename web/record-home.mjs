// Records what home shows a new visitor, so that the page can show that before the module has been downloaded.

import assert from "node:assert/strict";
import { call } from "./page/simulation/module.js";

const LANGUAGES = ["en", "zh-Hant", "zh-Hans"];
const TICK_MILLIS = 200;
/** One picture is kept of so many ticks, unless the sentence below it changes. */
const TICKS_PER_FRAME = 5;
const TOUR_SECONDS_MAX = 60;

function record(module, language) {
  const instance = new WebAssembly.Instance(module);
  const send = (request) => {
    const { response, detail } = call(instance, request);
    return response?.changes ?? assert.fail(`the module crashed at ${JSON.stringify(request)}: ${detail}`);
  };
  send({ type: "start", progress: null, language });
  const { catalogue } = send({ type: "pageView" });

  const frames = [];
  let showcase;
  for (let millis = 0; millis < 1000 * TOUR_SECONDS_MAX; millis += TICK_MILLIS) {
    showcase = send({ type: "tick", micros: 1000 * TICK_MILLIS }).showcase ?? showcase;
    if (!showcase) continue;

    const last = frames.at(-1);
    const hasNewCaption = showcase.caption !== last?.showcase.caption;
    if (last && hasNewCaption && showcase.caption === frames[0].showcase.caption) return { catalogue, frames };

    const isDue = last?.millis >= TICKS_PER_FRAME * TICK_MILLIS && showcase !== last.showcase;
    if (hasNewCaption || isDue) frames.push({ showcase, millis: TICK_MILLIS });
    else last.millis += TICK_MILLIS;
  }
  assert.fail("the tour does not begin again");
}

/** @returns {[string, string][]} the name and the contents of a file for each language */
export function recordHome(bytes) {
  const module = new WebAssembly.Module(bytes);
  return LANGUAGES.map((language) => [`home-${language}.json`, JSON.stringify(record(module, language))]);
}
