// The lab in Firefox and WebKitGTK, for `.ci/run --full`. A browser that is missing fails its test. PODLAB_SITE names the site.

import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { eventually, firefox, webKit } from "./drivers.mjs";
import { serve } from "./harness.mjs";

const ENTER = "\uE007";

/** It runs in the page. The middle of the first element with this text, unless something covers it. */
function middleOf(selector, text) {
  const element = [...document.querySelectorAll(selector)].find((it) => it.textContent.includes(text));
  if (!element) return null;
  const { left, top, width, height } = element.getBoundingClientRect();
  const [x, y] = [Math.round(left + width / 2), Math.round(top + height / 2)];
  return element.contains(document.elementFromPoint(x, y)) ? { x, y } : null;
}

function userOf(browser) {
  const sees = (selector, text) => eventually(`"${text}" in ${selector}`, () => browser.evaluate(middleOf, selector, text));
  const click = async (selector, text) => {
    const move = { type: "pointerMove", ...(await sees(selector, text)) };
    const actions = [move, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
    await browser.perform([{ id: "mouse", type: "pointer", actions }]);
  };
  const enter = (line) => {
    const actions = [...line, ENTER].flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value })));
    return browser.perform([{ id: "keyboard", type: "key", actions }]);
  };
  return { sees, click, enter };
}

for (const [name, launch] of [["Firefox", firefox], ["WebKitGTK", webKit]]) {
  test(`in ${name}, a click breaks a Service, a command runs, and the failure is still there to repair after a reload`, async (context) => {
    const { url, stopServer } = await serve(process.env.PODLAB_SITE ?? assert.fail("PODLAB_SITE is not set"));
    context.after(stopServer);
    const browser = await launch(context);
    const { sees, click, enter } = userOf(browser);

    await browser.open(url);
    await click(".ways a", "Lab");
    await sees(".outcome .now", "Everything is healthy");
    await click(".card[role=button]", "Service web");
    await click(".card-menu button", "wrong selector");
    await sees(".outcome .problem", "web");

    await enter("kubectl get nodes");
    await sees(".shell .screen", "node-3");
    const pictures = process.env.PODLAB_PICTURES;
    if (pictures) fs.writeFileSync(path.join(pictures, `${name}.png`), await browser.screenshot(), "base64");

    await browser.open("about:blank");
    await browser.open(`${url}#lab`);
    await sees(".outcome .problem", "web");
    await click(".outcome .button.main", "selector");
    await sees(".outcome .now", "Everything is healthy");
    assert.equal(await browser.evaluate(() => document.querySelector("#notice")?.textContent ?? null), null);
  });
}
