// Lessons, exams and the reference on the page, played with a mouse, with a keyboard and by touch. PODLAB_SITE names the site.

import assert from "node:assert/strict";
import fs from "node:fs";
import { test } from "node:test";
import YAML from "yaml";
import { assertAccessible, nextButton, visit } from "./harness.mjs";
import { measureSight } from "./room.mjs";

const COMPUTER = { viewport: { width: 1440, height: 900 }, permissions: ["clipboard-read", "clipboard-write"], serviceWorkers: "block" };
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, colorScheme: "light", serviceWorkers: "block" };
/** Plays the first `count` items, or all of them with `cargo test-all` and `.ci/run --full`. */
const sample = (items, count) => (process.env.PODLAB_SWEEPS ? items : items.slice(0, count));
const CHAPTER = sample(["first-pod", "first-manifest", "first-deployment", "first-service", "first-config", "first-volume", "first-rollout", "capstone-guestbook"], 2);
const SOLUTION = "kubectl set resources deployment web --requests=cpu=250m";

const readFromRoot = (file) => fs.readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

/** Waits until the shell has run all that it was given, and shows an empty prompt. */
const prompted = (page) =>
  page.waitForFunction(() => [...document.querySelectorAll(".shell .current > .run")].map((run) => run.textContent).join("").trimEnd().endsWith("$"));

/** Clicks whatever the story offers for a line of a solution. What a learner has to write is pasted. */
async function follow(page, line) {
  const wayOn = page.getByRole("region", { name: "Task" }).getByRole("button").filter({ hasNotText: "Skip ahead" });
  const seconds = async () => (await page.locator(".clock b").innerText()).split(":").reduce((sum, part) => 60 * sum + Number(part), 0);
  const step = () => page.locator("#story .eyebrow").first().innerText();
  const goOn = async () => {
    const before = await step();
    await wayOn.click();
    await page.locator("#story .eyebrow").first().filter({ hasNotText: before }).waitFor();
  };

  const [word, argument] = line.split(/\s/);
  // Each goal that is reached sets the speed back.
  if (word.startsWith("wait")) await page.getByRole("combobox", { name: "Speed" }).selectOption("10×");
  if (word === "wait-goal") return goOn();
  if (word === "wait") {
    for (const until = (await seconds()) + Number.parseInt(argument, 10); (await seconds()) < until; ) await page.waitForTimeout(100);
    return;
  }
  if (await page.getByText("Goal reached.").isVisible()) await goOn();
  if (await page.locator("button.choice").first().isVisible()) await page.locator("button.choice").first().click();
  if (word === "next") return goOn();

  const written = word === "write" ? `cat > ${argument} <<'EOF'${line.slice(line.indexOf("\n"))}EOF` : line;
  const command = written.replace("pod $(pod app=shop)", "$(kubectl get pods -l app=shop -o name | head -1)");
  const offered = page.locator("#story").getByRole("button", { name: `Run ${command}`, exact: true });
  const echoes = page.getByRole("log").locator("div", { hasText: command.split("\n")[0] });
  const before = await echoes.count();
  if (await offered.first().isVisible()) {
    await offered.first().click();
  } else {
    await page.evaluate((text) => navigator.clipboard.writeText(text), command);
    await page.locator(".shell .screen").click({ position: { x: 5, y: 5 } });
    await page.keyboard.press("Control+v");
    await page.keyboard.press("Enter");
  }
  await echoes.nth(before).waitFor({ state: "attached" });
  // A job in the background prints behind the prompt.
  if (!command.endsWith("&")) await prompted(page);
}

test("the first chapter is played from home with the mouse, one lesson after another", () =>
  visit(COMPUTER, async ({ page, url, sees, click, picture }) => {
    await page.goto(url);
    await click("Run your first Pod");

    for (const name of CHAPTER) {
      const { spec } = YAML.parse(readFromRoot(`scenarios/${name}.yaml`));
      await page.getByRole("heading", { level: 1, name: spec.title.en }).waitFor();
      for (const line of spec.solutions[0].run) await follow(page, line);
      await follow(page, "wait-goal");
      await sees("Solved in");
      await picture(`chapter-${name}`);
      if (name !== CHAPTER.at(-1)) await click(/^Next: /);
    }

    await page.getByRole("link", { name: "podlab: all lessons" }).click();
    await sees(`${CHAPTER.length} of 100 solved`);
  }));

test("a lesson is found and solved with the keyboard alone, and the tab key reaches the picture", () =>
  visit(COMPUTER, async ({ page, url, sees, press, enter }) => {
    const tabTo = async (target, key = "Tab") => {
      await target.waitFor();
      for (let presses = 0; !(await target.evaluate((element) => element === document.activeElement)); presses++) {
        assert.ok(presses < 40, `the keyboard does not reach ${target}`);
        await press(key);
      }
    };
    await page.goto(url);
    await tabTo(page.getByRole("button", { name: "Course", exact: true }).first());
    await press("Enter");
    await page.locator("#course:focus").waitFor();
    await tabTo(page.getByRole("searchbox"));
    await page.keyboard.type("pending idle");
    await page.getByRole("link", { name: "Run your first Pod" }).waitFor({ state: "hidden" });
    await tabTo(page.getByRole("link", { name: "Pending on idle nodes" }));
    await press("Enter");
    await sees("Predict");

    await tabTo(page.locator(".card[tabindex='0']"), "Shift+Tab");
    await press("ArrowDown", "Enter");
    await page.locator(".card-menu").waitFor();
    await press("Escape");

    await enter("1");
    await nextButton(page).waitFor();
    await press("Enter");
    await sees("step 2 of 2");
    await press("?", "w");
    await sees("counts as a hint");
    await press("?", "w");
    await sees("node-1 is Ready");
    await press("Enter");
    await sees("step 2 of 2");
    await enter(SOLUTION);
    await press("?", "+", "+", "+", "Escape");
    await sees("Goal reached");
    await press("Enter");
    await sees("Solved in");
  }));

test("on a phone a lesson is solved by taps, commands complete, wide output scrolls and a container's shell echoes", () =>
  visit(PHONE, async ({ page, url, sees, enter, picture }) => {
    const tap = (name) => page.getByRole("button", { name, exact: typeof name === "string" }).last().tap();
    const shell = page.locator(".shell .screen");
    await page.goto(url);
    await page.getByRole("searchbox").fill("pending idle");
    await page.getByRole("link", { name: "Pending on idle nodes" }).tap();
    await tap("Run kubectl get pods -o wide");
    await sees("NOMINATED NODE");
    assert.ok(await shell.evaluate((element) => element.scrollWidth > 2 * element.clientWidth));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
    await tap(/It counts the most CPU/);
    await nextButton(page).tap();

    await tap(/^Pod .*Pending/);
    await page.locator(".card-menu").getByRole("button", { name: "Why?" }).tap();
    await sees("counts as a hint");
    await tap("Why?");
    await sees("has the most unreserved");
    await picture("phone-why");
    await tap("Back to lesson");

    for (const name of ["Hint", "Hint", "Hint", SOLUTION]) await tap(name);
    await page.getByRole("combobox", { name: "Speed" }).selectOption("10×");
    await nextButton(page).tap();
    await sees("Solved in");

    await shell.tap();
    await page.keyboard.insertText("kubectl exe");
    await tap("tab");
    await sees("$ kubectl exec ");
    await enter("-it deploy/web -- sh");
    await sees("# ");
    await enter("echo $((6 * 7))");
    await sees(/# echo \$\(\(6 \* 7\)\)\s*42/);
    await picture("phone-shell");
    await enter("exit");
    await prompted(page);
    await tap("Done");
    await tap(/^Next: Running out of memory/);
    await page.getByRole("heading", { name: "Running out of memory" }).waitFor();
  }));

test("YAML goes from the reference into vim and back out, unchanged and without what stands beside it", () =>
  visit(COMPUTER, async ({ page, url, sees, press, click, enter }) => {
    await page.goto(`${url}#sandbox`);
    await prompted(page);
    await enter("docs probes");
    await click("Copy");
    await sees("Copied");
    const example = await clipboard(page);
    assert.equal(YAML.parse(example).kind, "Pod");

    await enter("vim probe.yaml");
    const rows = page.getByRole("region", { name: "Shell" }).locator(".screen > div > div");
    await rows.nth(25).waitFor();
    await press("i", "Control+v");
    await page.locator(".shell").getByText("readinessProbe").waitFor();
    const lines = example.trimEnd().split("\n");
    const [first, last] = [await rows.first().boundingBox(), await rows.nth(lines.length - 1).boundingBox()];
    await page.mouse.move(first.x + 1, first.y + 10);
    await page.mouse.down();
    await page.mouse.move(last.x + last.width - 100, last.y + 10, { steps: 3 });
    await page.mouse.up();
    await page.evaluate(() => navigator.clipboard.writeText(""));
    await press("Control+c");
    assert.equal((await clipboard(page)).trimEnd(), example.trimEnd());

    await press("Escape");
    await enter(":wq");
    await prompted(page);
    await enter("kubectl apply -f probe.yaml");
    await sees("pod/shop created");
  }));

test("ctrl-w in the shell asks before the tab closes, and any other way out does not", () =>
  visit(COMPUTER, async ({ page, url }) => {
    const questions = [];
    page.on("dialog", (dialog) => questions.push(dialog.type()) && dialog.accept());
    await page.goto(`${url}#sandbox`);
    await prompted(page);
    // A browser only asks after a key. This one leaves nothing at the prompt, which the reload would restore.
    await page.keyboard.press("Enter");
    await page.reload();
    assert.deepEqual(questions, []);

    // A headless browser has no shortcut to close a tab, but the page sees the same: ctrl goes down, and it is left.
    await prompted(page);
    await page.keyboard.type("get pods");
    await page.keyboard.down("Control");
    await page.goto("about:blank");
    assert.deepEqual(questions, ["beforeunload"]);
  }));

test("the time bar is dragged into the past, from where the cluster is rewound and forked", () =>
  visit(COMPUTER, async ({ page, url, sees, click, enter }) => {
    await page.goto(`${url}#sandbox@20s`);
    await sees("0:20");
    const { x, y, width, height } = await page.getByRole("slider").boundingBox();
    await page.mouse.move(x + width - 7, y + height - 12);
    await page.mouse.down();
    await page.mouse.move(x + 0.53 * width, y + height - 12, { steps: 5 });
    await page.mouse.up();
    await sees(/0:10\s*in the past/);

    await click("Rewind to here");
    await sees(/0:10\s*paused/);
    await click("Fork");
    await enter("kubectl run only-in-b --image=nginx");
    await page.locator(".comparison").getByRole("cell", { name: /only-in-b/ }).waitFor();
  }));

for (const [device, options, colorScheme] of sample([["computer", COMPUTER, "dark"], ["phone", PHONE, "light"], ["computer", COMPUTER, "light"]], 2)) {
  test(`axe finds nothing on a ${device} in ${colorScheme} colours, and with reduced motion nothing moves`, () =>
    visit({ ...options, colorScheme, reducedMotion: "reduce" }, async ({ page, url, sees, click, picture }) => {
      const check = async (text) => {
        await sees(text);
        await assertAccessible(page);
        assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
        assert.equal(await page.locator(".requests[style]").count(), 0);
        await picture(`${device}-${colorScheme}-${text}`);
      };
      await page.goto(url);
      await check("Build a shop");

      await page.goto(`${url}#pending-cpu`);
      await check("Predict");
      await page.locator("#story").getByRole("button", { name: /^1/ }).click();
      await click("Why?");
      await check("Back to lesson");
      await click("Break something");
      await page.getByRole("searchbox").waitFor();
      await check("Break something");

      await page.goto(`${url}#exam-ckad-1`);
      await check("The whole exam");
      await click("Hand in");
      await click("Yes");
      await check("Lessons to repeat");
    }));
}

for (const [device, options] of [["computer", { ...COMPUTER, viewport: { width: 1280, height: 720 } }], ["phone", PHONE]]) {
  test(`on a ${device}, two clicks lead from home to a Pending Pod and its history`, () =>
    visit(options, async ({ page, url, sees, picture }) => {
      await page.goto(url);
      await page.getByRole("link", { name: "Lab", exact: true }).click();
      const first = page.locator(".lab-row.failure").first();
      await first.waitFor();
      await picture(`lab-list-${device}`);
      await page.locator(".card.target").first().waitFor();

      await first.click();
      await page.locator(".lab-row.begun", { hasText: "Pending" }).waitFor();
      await page.locator(".outcome .problem", { hasText: "is Pending" }).waitFor();
      await sees("kubectl");
      await picture(`lab-account-${device}`);
      await page.locator(".card.as-pod", { hasText: "Pending" }).waitFor();
      await page.locator(".card", { hasText: "shop" }).waitFor();
      await page.locator(".card", { hasText: /pods.*8/ }).waitFor();
      if (device === "computer") await page.locator(".card", { hasText: "master-3" }).waitFor();
      assert.ok((await page.evaluate(measureSight)).isPictureWhole);
      await assertAccessible(page);
    }));
}

test("the address of a failure causes it, and its runs stay after a reload", () =>
  visit({ ...COMPUTER, viewport: { width: 1280, height: 720 } }, async ({ page, url, click, picture }) => {
    const skipUntil = async (text) => {
      const bar = page.locator(".lab-bar", { hasText: text }).first();
      const skip = page.getByRole("button", { name: "skip to what happens next" });
      while (!(await bar.isVisible())) await skip.click({ timeout: 500 }).catch(() => {});
      return bar;
    };

    await page.goto(`${url}#lab/sigterm`);
    await page.locator(".lab p", { hasText: "One web Pod is deleted" }).waitFor();
    await click("Fixes");
    await (await skipUntil("a 10s preStop sleep")).click();
    await picture("lab-protection");
    await click("apply it and run again");
    await page.locator(".picture").waitFor();
    await click("Fixes");
    const second = await skipUntil("Run 2: preStop");
    await picture("lab-runs");
    await assertAccessible(page);

    await page.reload();
    await click("Fixes");
    await second.waitFor();
  }));

test("in the terminal view, lessons are played from home to solved with the mouse alone", async () => {
  const lessons = readFromRoot("tests/it/program/mouse/lessons.txt").trim().split(/\r?\n\r?\n/).filter((paragraph) => !paragraph.startsWith("#"));
  assert.equal(lessons.length, 3);
  const played = sample(lessons, 1);

  await visit({ viewport: { width: 1280, height: 1000 } }, async ({ page, url, sees, click: clickButton, place, picture }) => {
    const click = async (text) => page.mouse.click(...(await place(text)));
    const steps = {
      click,
      see: sees,
      run: async (text) => page.mouse.dblclick(...(await place(text))),
      async until(text) {
        await click("‖ paused");
        await sees(text);
        await click("▶ ");
        await sees("‖ paused");
      },
    };

    await page.goto(url);
    await clickButton("Menu");
    await clickButton("Terminal view");
    for (const [index, lesson] of played.entries()) {
      for (const step of lesson.split(/\r?\n/)) await steps[step.split(" ")[0]](step.replace(/^\w+ /, ""));
      await picture(`mouse-${index}`);
      await page.goBack();
      await sees("Chapters");
    }

    await page.reload();
    await sees("Scenarios");
    await clickButton("Back to web view");
    await sees(`${played.length} of 100 solved`);
  });
});

test("home offers the lab, the scenarios and the course without scrolling, and the exams inside the course", () =>
  visit({ viewport: { width: 1280, height: 720 } }, async ({ page, url, sees, click }) => {
    await page.goto(url);
    await sees("Build a shop");
    assert.deepEqual(await page.locator(".ways h2").allTextContents(), ["Lab", "Scenarios", "Course"]);
    const choices = await page.locator(".ways").boundingBox();
    assert.ok(choices.y + choices.height <= 720);

    const exam = page.getByRole("link", { name: "Practice exam: CKAD" });
    assert.equal(await exam.isVisible(), false);
    await page.getByText("Exams and practice").click();
    await exam.waitFor();

    await click("Scenarios");
    await page.getByRole("link", { name: "Empty sandbox" }).click();
    await page.getByRole("heading", { level: 1, name: "Empty sandbox" }).waitFor();
  }));

/** Plays a narrated scenario until `goal` appears. It picks the first answers, and runs the solutions. */
async function playUntil(page, goal) {
  const names = [/^1\b/, /skip to what happens next|run this step|next step|show the results|the solution/i];
  for (let turn = 0; turn < 200 && !(await goal.isVisible()); turn += 1) {
    // A button may go away between two frames.
    for (const name of names) await page.locator("#page").getByRole("button", { name, disabled: false }).first().click({ timeout: 300 }).catch(() => {});
  }
  await goal.waitFor();
}

test("a scenario reveals its steps one by one, and the Timeline has the result of an earlier one", () =>
  visit({ viewport: { width: 1280, height: 720 } }, async ({ page, url, sees, click, picture }) => {
    await page.goto(`${url}#broken-service`);
    await page.locator(".lab").first().waitFor();
    assert.equal(await page.locator(".lab-row", { hasText: "web: wrong port" }).count(), 0);
    await picture("programme-start");

    const second = page.locator(".lab-row:is(.begun, .ended)", { hasText: "web: wrong port" });
    await playUntil(page, second);
    await sees("Requests to Service web go to a closed port");
    await picture("programme");

    await click(/^Timeline$/);
    await page.locator(".board").getByRole("button", { name: "web: wrong selector" }).click();
    await sees("201 of 302 requests failed.");
    await assertAccessible(page);
    await picture("programme-earlier");
  }));

test("an experiment is opened from home, changed, run again, saved and passed on as a link", () =>
  visit({ viewport: { width: 1280, height: 720 } }, async ({ page, url, sees, click, press, picture }) => {
    const downloaded = async (button) => {
      const [download] = await Promise.all([page.waitForEvent("download"), click(button)]);
      return Buffer.concat(await (await download.createReadStream()).toArray()).toString();
    };
    await page.goto(url);
    await click("Scenarios");
    await page.getByRole("link", { name: "Three ways to get SIGTERM" }).click();
    await page.locator(".lab").first().waitFor();
    await playUntil(page, page.locator(".offers"));
    await page.locator(".results th", { hasText: "2s of grace for packer" }).waitFor();
    await page.getByRole("button", { name: /^Lesson: / }).waitFor();
    await assertAccessible(page);
    await picture("experiment-end");

    await click(/^Edit$/);
    // The editor has only the lines that are in sight.
    const replicas = page.locator(".cm-line", { hasText: "replicas: 1" }).first();
    await page.locator(".cm-line").first().click();
    while (!(await replicas.isVisible())) await press("PageDown");
    await replicas.click();
    await press("End", "Backspace", "3", "Control+Enter");
    await click("Close the editor");
    await sees("the last run");
    await picture("experiment-compared");
    assert.match(await downloaded("save the file"), /replicas: 3/);
    assert.match(await downloaded("save the report"), /<h1>Three ways/);

    await page.locator(".lab-row", { hasText: "worker: delete" }).click();
    await page.locator(".card", { hasText: "Terminating" }).waitFor();

    await click("Menu");
    await page.getByText("Link to this attempt").click();
    await sees("#attempt=");
    await page.goto((await page.getByRole("alert").innerText()).split("\n")[1]);
    await page.reload();
    assert.match(await downloaded("save the file"), /replicas: 3/);
  }));
