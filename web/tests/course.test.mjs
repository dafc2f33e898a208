// A class from a roster, with weights and a timed exam, in headless Chromium. PODLAB names the program.

import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import { chromium } from "playwright-core";
import { picture, press, sees, startServer } from "./classroom.mjs";
import { findChromium } from "./harness.mjs";

const fixture = (name) => path.join(import.meta.dirname, "../../tests/it/classroom", name);
// As a German Excel saves "CSV UTF-8".
const ROSTER = Buffer.from(
  [
    "Matrikelnummer;Name;Vorname;E-Mail;Extra time",
    "0012345;Lovelace;Ada;ada@example.edu;",
    "0012346;Müller;Zoë;zoe@example.edu;10 min",
    "0012347;<b>Hopper</b>;=Grace;grace@example.edu;",
  ].join("\r\n"),
  "utf8",
);

/** The module gets no ticks in a hidden tab. Headless Chromium hides none by itself. */
function setHidden(page, isHidden) {
  return page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);
}

test("a roster, weights, and an exam that ends by the server's clock", async (t) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-"));
  t.after(() => fs.rmSync(folder, { recursive: true, force: true }));
  const [roster, exam] = ["roster.csv", "exam.yaml"].map((name) => path.join(folder, name));
  fs.writeFileSync(roster, ROSTER);
  fs.writeFileSync(exam, fs.readFileSync(fixture("varied.yaml"), "utf8").replace("20m", "1m"));
  const printed = await startServer(t, fixture("lesson.yaml"), exam, "--roster", roster, "--weight=lessons=40", "--weight=exams=60");

  const browser = await chromium.launch({ executablePath: findChromium(), args: ["--disable-gpu"] });
  t.after(() => browser.close());
  const errors = [];
  const open = async (url) => {
    const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: "en-US", viewport: { width: 1000, height: 640 } });
    page.setDefaultTimeout(70_000);
    page.on("pageerror", (error) => errors.push(error.stack));
    await page.goto(url);
    return page;
  };
  const teacher = await open(printed("Teacher"));
  const download = async (url) => (await teacher.request.get(url)).text();
  const links = await download(printed("Links"));
  const linkOf = (name) => links.match(`${name}.*,(https[^,]+)`)[1];

  // Ada's link is cut short, and the code of the class does not give anybody her name.
  const ada = await open(linkOf("Ada").slice(0, -2));
  await sees(ada, "This link is not valid");
  await ada.getByLabel("Code").fill(printed("Code"));
  await ada.getByLabel("name").fill("ada");
  await press(ada, "Enter");
  await sees(ada, "This name is on the roster");
  await picture(ada, "course-refused");
  await ada.goto(linkOf("Ada"));
  await sees(ada, "Ada Lovelace. Need help");
  assert.equal(ada.url(), printed("Address"));
  const zoe = await open(linkOf("Zoë"));
  await sees(zoe, "Zoë Müller. Need help");

  await press(ada, "2", "Enter");
  await sees(ada, "SECRET reason");
  await press(ada, "Enter");
  await ada.keyboard.type("kubectl create configmap flag\n");
  await sees(ada, "Goal reached");
  await press(ada, "Enter");
  await sees(ada, "Handed in");

  await sees(teacher, "Participants: 2");
  // The pause holds the clock until both have the exam.
  await press(teacher, "p", "n");
  await sees(teacher, "2. The final");
  await press(teacher, "Enter");
  await sees(teacher, "Not now");
  await press(teacher, "ArrowDown", "Enter");
  await sees(ada, "ConfigMap amber");
  await sees(zoe, "ConfigMap birch");
  await press(teacher, "p");
  await sees(ada, "Need help");
  await ada.keyboard.type("kubectl create configmap amber\n");
  await sees(ada, "amber created");
  await sees(ada, /0:\d\d left/);
  await picture(ada, "course-exam");
  await setHidden(ada, true);

  await sees(zoe, "You have 10 min of extra time");
  await picture(zoe, "course-extra-time");
  await sees(teacher, /Zoë Müller.*10:\d\d left/);
  await picture(teacher, "course-teacher");
  teacher.setDefaultTimeout(120_000);
  await sees(teacher, /Ada Lovelace\s+finished/);
  await setHidden(ada, false);
  await sees(ada, "Time is up");
  await sees(ada, "when the teacher releases them");
  await picture(ada, "course-time-up");

  await zoe.keyboard.type("kubectl create configmap birch\n");
  await sees(zoe, "birch created");
  // Her cluster's clock, and with it the effect of the command, is sent a few seconds later.
  let gradebook = "";
  for (let tries = 0; tries < 60 && !gradebook.includes(",0,50,30"); tries++) {
    await zoe.waitForTimeout(1000);
    gradebook = await download(`${printed("Results")}canvas.csv`);
  }
  assert.deepEqual(gradebook.trim().split("\n").slice(2), [
    "'=Grace <b>Hopper</b>,,0012347,grace@example.edu,,0,0,0",
    "Ada Lovelace,,0012345,ada@example.edu,,100,50,70",
    "Zoë Müller,,0012346,zoe@example.edu,,0,50,30",
  ]);
  const results = await open(printed("Results"));
  await sees(results, /=Grace <b>Hopper<\/b>\s*0012347[^]*Did not come/);
  await results.setViewportSize({ width: 1000, height: 1100 });
  await picture(results, "course-results");

  // On a shared computer, the next person's link takes the place of the seat that was open. She is too late for the exam.
  await ada.goto(linkOf("Hopper"));
  await sees(teacher, /=Grace <b>Hopper<\/b>\s+finished/);
  await sees(ada, "Time is up");
  assert.deepEqual(errors, []);
});
