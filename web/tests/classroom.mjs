// What the tests of a class share: its server, and what a person sees and presses.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";

/** Returns a function that finds what the server has printed. Its `stop` and `resume` end the server and start it again. */
export async function startServer(t, ...more) {
  const data = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-"));
  let server;
  t.after(() => server.kill() && fs.rmSync(data, { recursive: true, force: true }));

  const start = async (address) => {
    const words = ["classroom", "--lang=en", `--listen=${address}`, ...more];
    server = spawn(process.env.PODLAB, words, { env: { ...process.env, PODLAB_DATA: data }, stdio: ["ignore", "pipe", "inherit"] });
    let greeting = "";
    for await (const chunk of server.stdout.iterator({ destroyOnReturn: false })) {
      if ((greeting += chunk).includes("Its names and inputs")) break;
    }
    return greeting;
  };
  const greeting = await start("127.0.0.1:0");

  const printed = (label) => greeting.match(`${label} +(\\S+)`)[1];
  const stop = () => server.kill("SIGKILL") && once(server, "exit");
  return Object.assign(printed, { stop, resume: () => start(new URL(printed("Address")).host) });
}

export async function sees(page, text) {
  const found = page.locator("#page > *, .toast, .projector, .results").filter({ hasText: text, visible: true });
  await found.first().waitFor().catch(async () => assert.fail(`no ${text} in\n${await page.locator("body").innerText()}`));
}

export async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

export const click = (within, name) => within.getByRole("button", { name }).first().click();

export const picture = (page, name) => process.env.PODLAB_PICTURES && page.screenshot({ path: path.join(process.env.PODLAB_PICTURES, `${name}.png`), caret: "initial" });
