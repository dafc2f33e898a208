// Prints the browser's figures of docs/performance.md for the site that PODLAB_SITE names.

import { call } from "../page/module.js";
import { findChromium, visit } from "./harness.mjs";
import { instantiateModule, PARTS } from "./site-module.mjs";

const KEYS = 100;

for (const [part, { bytes }] of Object.entries(PARTS)) console.log(`${part} part of the module: ${(bytes / 1e6).toFixed(2)} MB`);

await visit({ executablePath: findChromium({ isWhole: true }) }, async ({ page, url, press }) => {
  // Times are taken in the page, from the last key (or the navigation) until the text is in the document.
  await page.addInitScript(() => {
    let start = 0;
    Object.assign(window, { awaited: "Chapters", took: null });
    addEventListener("keydown", () => (start = performance.now()), { capture: true });
    new MutationObserver(() => {
      if (document.querySelector(".xterm-rows")?.textContent.includes(window.awaited)) window.took ??= performance.now() - start;
    }).observe(document, { subtree: true, childList: true });
  });
  const result = async () => {
    while ((await page.evaluate(() => window.took)) === null) await page.waitForTimeout(50);
    return page.evaluate(() => Math.round(window.took));
  };
  const measure = async (key, awaited) => {
    await page.evaluate((awaited) => void Object.assign(window, { awaited, took: null }), awaited);
    await press(key);
    return result();
  };
  await page.waitForTimeout(2000);
  await page.goto(url);
  console.log(`first visit to home screen: ${await result()} ms`);
  await page.waitForTimeout(2000);
  console.log(`enter to the first frame of a lesson: ${await measure("Enter", "1/5")} ms`);
  const times = [];
  while (times.length < KEYS) times.push(await measure("z", "z".repeat(times.length + 1)));
  times.sort((one, other) => one - other);
  console.log(`key to frame: ${times[KEYS / 2]} ms median, ${times[KEYS * 0.95]} ms at 95 %`);
});

const instance = await instantiateModule();
call(instance, { type: "open", name: "pending-cpu" });
call(instance, { type: "tick", micros: 40 * 60e6 });
console.log(`memory after 40 minutes of pending-cpu: ${Math.round(instance.exports.memory.buffer.byteLength / 1e6)} MB`);
