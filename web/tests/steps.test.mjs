// Lays out every step of the core lessons at 1280×720. src/faces/tui/tests/web_steps.rs has played them, and writes what the
// module would send for each to the standard input.

import assert from "node:assert/strict";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { visit } from "./harness.mjs";
import { LAPTOP, measureOutput, measureSight } from "./room.mjs";

const nameOf = (screen) => `${screen.lesson}-${screen.step}`;
const sizeOf = (screen) => JSON.stringify(screen.changes.side ?? "").length;

/** Of each step the beginning, and the moment at which its picture is fullest. */
const { played, outputs } = await json(process.stdin);
const screens = [...new Set(played.map(nameOf))].flatMap((name) => {
  const all = played.filter((screen) => nameOf(screen) === name);
  return [...new Set([all[0], all.reduce((most, next) => (sizeOf(next) > sizeOf(most) ? next : most))])];
});
// What the shell has printed takes long to draw. The pictures are measured with the room that esc gives back.
for (const { step, changes } of screens) {
  if (step > 1) delete changes.lines;
  if (changes.shell) changes.shell.outputs = null;
}

/** It takes the place of the module, and answers a paste with the screen that was pasted. */
function worker() {
  const empty = { language: "en", title: null, replayPercent: null, attempts: {}, replacedAttempts: {}, calls: [], saved: {} };
  let lesson = null;
  onmessage = ({ data }) => {
    const screen = data.type === "paste" ? JSON.parse(data.text) : data.type === "pageView" ? FIRST : { lesson, changes: {} };
    lesson = screen.lesson;
    postMessage({ response: { ...empty, ...screen } });
  };
  postMessage({ isReady: true });
}

/** It runs in the page. */
async function show(screen) {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", screen);
  const answered = new Promise((resolve) => {
    window.onScreen = resolve;
  });
  dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  await answered;
}

function reportScreens() {
  window.Worker = class extends Worker {
    constructor(...all) {
      super(...all);
      this.addEventListener("message", ({ data }) => data.response?.step && window.onScreen?.());
    }
  };
}

const subjectsIn = (part) => (part?.isSubject ? [part.key] : part && typeof part === "object" ? Object.values(part).flatMap(subjectsIn) : []);

async function openPage({ page, url, faults }) {
  const script = `const FIRST = ${JSON.stringify(screens[0])}; (${worker})();`;
  faults.set("worker.js", (response) => response.writeHead(200, { "Content-Type": "text/javascript" }).end(script));
  await page.addInitScript(reportScreens);
  await page.goto(url);
  await page.locator(".shell").waitFor();
  await page.evaluate(() => document.fonts.ready);
}

test("the output of each suggested command is whole, or has two thirds of the height", (t) =>
  visit({ ...LAPTOP, reducedMotion: "reduce" }, async ({ page, url, faults }) => {
    await openPage({ page, url, faults });
    const cut = [];
    for (const { screen, command, firstLine } of outputs) {
      // Each is measured from the usual size, and without the lines before its command.
      const { shell, lines } = screen.changes;
      lines.cleared = Math.max(lines.first, firstLine - 1);
      await page.evaluate(show, JSON.stringify({ ...screen, changes: { ...screen.changes, shell: { ...shell, outputs: null } } }));
      await page.evaluate(show, JSON.stringify({ ...screen, changes: { shell } }));

      const { isWhole, share } = await page.evaluate(measureOutput, 1);
      if (!isWhole && share < 2 / 3) cut.push(`${nameOf(screen)}: ${command}`);
    }
    t.diagnostic(`${outputs.length} outputs were measured`);
    assert.ok(outputs.length > 0);
    assert.deepEqual(cut, []);
  }));

test("nine in ten steps show their whole story, and all their question, their whole picture and their subject", (t) =>
  visit({ ...LAPTOP, reducedMotion: "reduce" }, async ({ page, url, faults, picture }) => {
    await openPage({ page, url, faults });
    const [steps, long, flaws] = [new Set(), [], new Set()];
    for (const screen of screens) {
      const name = nameOf(screen);
      await page.evaluate(show, JSON.stringify(screen));
      const sight = await page.evaluate(measureSight);
      if (!sight.isPictureWhole) flaws.add(`${name}: the picture is cut`);
      for (const key of subjectsIn(screen.changes.side)) if (!sight.cards.includes(key)) flaws.add(`${name}: ${key} is not drawn`);
      if (steps.has(name)) continue;

      steps.add(name);
      if (!sight.isStoryWhole) long.push(name);
      for (const word of sight.brokenWords) flaws.add(`${name}: ${word} is broken`);
      if (!sight.isQuestionWhole) flaws.add(`${name}: the question is cut`);
      if (screen.step === 1) await picture(`step-${name}`);
    }

    t.diagnostic(`${long.length} of ${steps.size} stories scroll: ${long.join(", ")}`);
    assert.deepEqual([...flaws], []);
    assert.ok(10 * long.length <= steps.size);
  }));
