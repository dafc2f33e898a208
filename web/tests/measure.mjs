// Prints the browser's figures of docs/how-it-works/performance.md for the site that PODLAB_SITE names.

import { call } from "../page/simulation/module.js";
import { findChromium, visit } from "./harness.mjs";
import { instantiateModule, MODULE, readFromSite } from "./site-module.mjs";

const KEYS = 100;
const IDLE_SECONDS = 20;

const megabytes = (bytes) => `${(bytes / 1e6).toFixed(2)} MB`;

/** The seconds that all processes of the browser have computed so far. */
async function processorSeconds(context) {
  const devtools = await context.browser().newBrowserCDPSession();
  const { processInfo } = await devtools.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

const options = { executablePath: findChromium({ isWhole: true }), viewport: { width: 1440, height: 900 }, serviceWorkers: "block" };
await visit(options, async ({ context, page, url, sees, press, click }) => {
  const fetched = new Set();
  context.on("request", (request) => fetched.add(request.url().slice(url.length) || "index.html"));
  const bytesOf = (names) => names.reduce((sum, name) => sum + readFromSite(name).length, 0);

  await page.waitForTimeout(2000);
  const began = performance.now();
  await page.goto(url);
  await page.locator(".showcase .card").first().waitFor();
  console.log(`first visit, until home shows its cluster: ${Math.round(performance.now() - began)} ms`);
  await click("Run your first Pod");
  await sees("step 1 of 6");
  console.log(`until the first lesson: ${Math.round(performance.now() - began)} ms`);
  console.log(`download for home: ${megabytes(bytesOf([...fetched].filter((name) => !/\.(bin|wasm)$|worker/.test(name))))}`);
  console.log(`download for the first command: ${megabytes(bytesOf([...fetched]))}, of which the module is ${megabytes(MODULE.bytes)}`);

  for (const lesson of ["first-pod", "canary"]) {
    await page.goto(`${url}#${lesson}`);
    await page.waitForTimeout(10_000);
    const before = await processorSeconds(context);
    await page.waitForTimeout(IDLE_SECONDS * 1000);
    console.log(`${lesson} idles at ${Math.round((100 * ((await processorSeconds(context)) - before)) / IDLE_SECONDS)} % of a core`);
  }

  // Times are taken in the page, from a key until its letter is in the document.
  await page.evaluate(() => {
    let start = 0;
    window.times = [];
    addEventListener("keydown", () => (start = performance.now()), { capture: true });
    new MutationObserver(() => {
      if (document.querySelector(".shell .screen").textContent.includes("Z".repeat(times.length + 1))) times.push(performance.now() - start);
    }).observe(document.querySelector(".shell"), { subtree: true, childList: true, characterData: true });
  });
  for (let key = 0; key < KEYS; key++) {
    await press("Z");
    await page.waitForTimeout(100);
  }
  const times = (await page.evaluate(() => times)).sort((one, other) => one - other).map(Math.round);
  console.log(`key to echo: ${times[KEYS / 2]} ms median, ${times[KEYS * 0.95]} ms at 95 %`);
});

const instance = await instantiateModule();
call(instance, { type: "open", name: "pending-cpu" });
call(instance, { type: "tick", micros: 40 * 60e6 });
console.log(`memory after 40 minutes of pending-cpu: ${Math.round(instance.exports.memory.buffer.byteLength / 1e6)} MB`);
