#!/usr/bin/env node
// Makes docs/pictures/teacher.png with the program that PODLAB names, and the site of PODLAB_SITE. It needs Chromium, and `npm ci` in this folder.

import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { click, sees, startServer } from "./tests/classroom.mjs";
import { findChromium } from "./tests/harness.mjs";

const PICTURE = fileURLToPath(new URL("../docs/pictures/teacher.png", import.meta.url));
/** What each seat types, and what it then sees. */
const SEATS = [
  ["kubectl get pods", "No resources found"],
  ["kubectl run shp --image=podlab/shop:1", "shp created"],
  ["kubectl run shop --image=podlab/shop", "shop created"],
  ["kubectl run shop --image=nginx", "shop created"],
  ["kubectl run shop --image=podlab/shop:1", "shop created"],
];

test("the picture is taken", async (t) => {
  const printed = await startServer(t, "first-pod", "sigterm", "pending-cpu", "worker-dies");
  const browser = await chromium.launch({ executablePath: findChromium(), args: ["--disable-gpu"] });
  t.after(() => browser.close());
  const open = async (url) => {
    const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: "en-US", colorScheme: "light" });
    page.setDefaultTimeout(60_000);
    await page.goto(url);
    return page;
  };

  for (const [index, [command, answer]] of SEATS.entries()) {
    const seat = await open(`${printed("Address")}#${printed("Code")}`);
    await seat.locator("#join").waitFor();
    await seat.keyboard.type(`Learner ${index + 1}\n`);
    await sees(seat, "This is bash");
    await seat.keyboard.type(`${command}\n`);
    await sees(seat, answer);
    if (index === 1) await click(seat, "Raise your hand");
  }

  const teacher = await open(printed("Teacher"));
  await sees(teacher, /Learner 5.*shop:1/);
  await teacher.screenshot({ path: PICTURE });
});
