// The site in headless Chromium. PODLAB_SITE names the site; pictures go to the folder PODLAB_PICTURES, if it is set.

import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import { findChromium, visit } from "./harness.mjs";
import { PARTS, readFromSite } from "./site-module.mjs";

const SOLUTION = "set resources deployment web --requests=cpu=250m";
const PHONE = { viewport: { width: 390, height: 780 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true, colorScheme: "light" };
// The headless shell cannot install a page as an app.
const INSTALLING = { executablePath: findChromium({ isWhole: true }) };
// 128 MB, in pages of WebAssembly.
const SMALL_MEMORY = { args: ["--disable-gpu", "--js-flags=--wasm-max-mem-pages=2000"] };

const scenario = (spec) => `apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: mine}
spec:
  title: Mine
  minutes: 1
  ${spec}
  solutions: []
`;

test("a lesson is played by keyboard from home to solved, with a reload in the middle and no server after it", () =>
  visit(INSTALLING, async ({ context, page, url, sees, press, picture, stopServer }) => {
    await page.goto(url);
    await sees("Chapters");
    await picture("home");
    await page.keyboard.type("/pending idle\n");
    await sees("○ Pending on idle nodes");
    await press("Enter");
    await sees("GUESS FIRST");
    await press("1", "Enter");
    await sees("Press enter to go on");
    await press("Enter");
    await page.keyboard.type("create configmap before-reload\n");
    await sees("configmap/before-reload created");

    // Unlike `serviceWorker.ready`, this gives up if the installation has failed.
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    await page.evaluate(async () => {
      const hasManual = async () => (await navigator.serviceWorker.getRegistration("docs.html")).active?.scriptURL.endsWith("manual-worker.js");
      for (let tries = 0; tries < 600 && !(await hasManual()); tries++) await new Promise((resolve) => setTimeout(resolve, 100));
    });
    const devtools = await context.newCDPSession(page);
    assert.deepEqual((await devtools.send("Page.getInstallabilityErrors")).installabilityErrors, []);
    await devtools.send("Network.clearBrowserCache");
    stopServer();
    await page.reload();
    await sees("●● 2/2");
    await page.keyboard.type("get configmaps -o jsonpath='found {.items[0].metadata.name}'\n");
    await sees("found before-reload");
    await picture("lesson");
    await page.keyboard.type(`${SOLUTION}\n`);
    await sees("Goal reached");
    await press("Enter");
    await sees("Solved in");

    await page.getByText("Menu").click();
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Export progress").click()]);
    assert.equal(JSON.parse(fs.readFileSync(await download.path())).scenarios["pending-cpu"].isSolved, true);

    const tab = await context.newPage();
    await page.close();
    await tab.goto(url);
    await sees("Solved in", tab);
    await tab.goto(`${url}docs.html`);
    await tab.getByRole("navigation", { name: "Manual" }).waitFor();
  }));

test("the first screen takes keys as soon as it is there", () =>
  visit({}, async ({ page, faults, url, sees }) => {
    // The page starts only when it has this file, which is usually there before the module.
    const asked = new Promise((resolve) => faults.set("lessons.json", resolve));
    await page.goto(url);
    await page.locator("#loading").waitFor({ state: "hidden" });
    const response = await asked;
    faults.clear();
    setTimeout(() => response.end('{"version": 1, "lessons": []}'), 2000);

    await sees("Chapters");
    await page.keyboard.type("/pending idle\n");
    await sees("○ Pending on idle nodes");
  }));

test("home needs only the first part of the module, and a lesson waits for the second", () =>
  visit({}, async ({ page, faults, url, sees, press, picture }) => {
    const asked = new Promise((resolve) => faults.set(PARTS.second.name, resolve));
    await page.goto(url);
    await sees("Chapters");
    await page.keyboard.type("/pending idle\n");
    await sees("○ Pending on idle nodes");

    await press("Enter");
    const packed = readFromSite(PARTS.second.name);
    const response = await asked;
    faults.clear();
    response.write(packed.subarray(0, packed.length / 2));
    await page.waitForFunction(() => !document.querySelector("#loading").hidden && document.querySelector("progress").value > 40);
    await picture("second-part");

    // The whole module knows what the first part was told: which lesson is selected.
    response.end(packed.subarray(packed.length / 2));
    await sees("GUESS FIRST");
    assert.equal(await page.title(), "Pending on idle nodes · podlab");
  }));

test("a second part that broke off is fetched again, and without it the attempt stays as it is", () =>
  visit({ serviceWorkers: "block" }, async ({ page, faults, problems, url, sees, press }) => {
    const refuse = (response) => response.writeHead(503).end();
    const refused = new Promise((resolve) => faults.set(PARTS.second.name, (response) => resolve(refuse(response))));
    await page.goto(url);
    await sees("Chapters");
    await refused;
    faults.clear();
    await press("Enter");
    await sees("○ 1/6");

    faults.set(PARTS.second.name, refuse);
    await page.reload();
    const attempts = () => page.evaluate(() => Object.entries(localStorage).filter(([key]) => /attempt|unusable/.test(key)));
    const before = await attempts();
    await sees("podlab could not be loaded");
    assert.equal(before.length, 1);
    assert.deepEqual(await attempts(), before);

    faults.clear();
    await page.reload();
    await sees("○ 1/6");
    problems.length = 0;
  }));

test("attempts of earlier releases go on, and one that replays differently is set aside", () =>
  visit({}, async ({ page, url, sees }) => {
    const released = (name) => fs.readFileSync(new URL(`../../tests/it/released/${name}.jsonl`, import.meta.url), "utf8");
    const stored = (key) => page.evaluate((key) => localStorage.getItem(`podlab:${key}`), key);
    // Without its checksums, an attempt cannot be found to differ.
    const same = released("d709d36/attempts/hello-pod-1").replace(/,"history":\d+/g, "");
    const different = released("dd9b91ed/attempts/helm-1");
    await page.goto(url);
    await sees("Chapters");
    await page.evaluate(
      (attempts) => attempts.forEach(([lesson, text]) => localStorage.setItem(`podlab:attempt:${lesson}`, text)),
      [["hello-pod", same], ["helm", different]],
    );
    await page.reload();
    await sees("Chapters");

    await page.goto(`${url}#hello-pod`);
    await sees("This lesson has a newer text");
    assert.match(await stored("attempt:hello-pod"), /"version":3[^]*"atTerminal"/);
    assert.equal(await stored("replaced-attempt:hello-pod"), null);

    await page.goto(`${url}#helm`);
    await sees("simulates the attempt differently");
    assert.equal(await stored("replaced-attempt:helm"), different);
  }));

test("an attempt waits at home, and travels as a file and as a link without replacing the reader's own", () =>
  visit({}, async ({ page, url, sees, press, drop, picture }) => {
    await page.goto(`${url}#pending-cpu`);
    await sees("●○ 1/2");
    await page.keyboard.type("create namespace shared\n");
    await sees("namespace/shared created");
    await page.getByText("Menu").click();
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Export this attempt").click()]);
    await page.getByText("Menu").click();
    await page.getByText("Link to this attempt").click();
    await sees("#attempt=");
    await picture("link");
    const link = (await page.getByRole("alert").innerText()).split("\n")[1];
    assert.ok(link.length < 600, link);
    await page.keyboard.type("create namespace later\n");
    await sees("namespace/later created");

    for (const open of [() => page.goto(link), async () => drop("a.jsonl", fs.readFileSync(await download.path(), "utf8"))]) {
      await open();
      await sees("This replay is");
      await page.keyboard.type("get namespace shared later\n");
      await sees(/shared\s+Active[^]*"later" not found/);
      await press("Escape", "q");
      await sees(/Pending on idle nodes[^]*Go on at step/);
    }
    await page.goto(link.slice(0, -5));
    await sees("This link is incomplete");
    await page.goto(url);
    await sees("Go on at step");
    await press("Enter");
    await sees("You are back at");
    await sees("namespace/later created");
  }));

test("three lessons are played from home to solved with the mouse alone", async () => {
  const script = fs.readFileSync(new URL("../../tests/it/mouse/lessons.txt", import.meta.url), "utf8");
  const lessons = script.trim().split(/\r?\n\r?\n/).filter((paragraph) => !paragraph.startsWith("#"));
  assert.equal(lessons.length, 3);

  await visit({ viewport: { width: 1280, height: 1000 } }, async ({ page, url, sees, place, picture }) => {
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
    for (const [index, lesson] of lessons.entries()) {
      for (const step of lesson.split(/\r?\n/)) await steps[step.split(" ")[0]](step.replace(/^\w+ /, ""));
      await picture(`mouse-${index}`);
      await page.goBack();
      await sees("Chapters");
    }
    assert.equal(await page.title(), "podlab: a Kubernetes cluster that you may break");
  });
});

test("a lesson that was solved days ago comes up for review, and the answer is stored", () =>
  visit({}, async ({ page, url, sees, press, drop, picture }) => {
    const solved = { at: Math.floor(Date.now() / 1000) - 2 * 86400, event: "solved", lesson: "first-deployment", hints: 0, wrongAnswers: 1 };
    await page.goto(url);
    await sees("Chapters");
    await drop("progress.json", JSON.stringify({ version: 2, scenarios: { "first-deployment": { isSolved: true } }, history: [solved] }));
    await sees("a wrong prediction 2 days ago");
    await picture("review");

    await page.reload();
    await sees("Start the review");
    await press("r");
    await sees("GUESS FIRST");
    await press("1", "Enter");
    await page.waitForFunction(() => localStorage["podlab:progress"].includes('"event": "reviewed"'));
  }));

test("the time bar is dragged, and the page leads to its docs and has a preview", () =>
  visit({}, async ({ page, url, sees, place, picture }) => {
    await page.goto(`${url}#sandbox@20s`);
    await sees("0:20");
    assert.equal(await page.title(), "Sandbox · podlab");
    const [x, y] = await place("─●");
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x - 50, y, { steps: 5 });
    await page.mouse.up();
    await sees(/past\s+0:1\d/);

    const preview = await page.locator("meta[property='og:image']").getAttribute("content");
    assert.ok((await fetch(url + preview)).ok);
    await page.goto(url + (await page.getByRole("link", { name: "Docs" }).getAttribute("href")));
    await picture("docs");
    await page.getByRole("link", { name: "Open podlab" }).click();
    await page.goto(url + (await page.getByRole("link", { name: "Install" }).getAttribute("href")));
    await page.getByRole("heading", { level: 1, name: "Install" }).waitFor();
  }));

test("on a phone a lesson is solved by taps, and a screen reader gets it as text", () =>
  visit(PHONE, async ({ page, url, sees, picture }) => {
    const tap = (name) => page.getByRole("button", { name }).last().tap();
    const cluster = page.getByRole("region", { name: "Cluster" });
    await page.goto(url);
    await sees("Build a shop");
    await cluster.getByText(/\/s lost/).first().waitFor();
    await picture("phone-home");
    await page.getByRole("searchbox").fill("idle");
    await page.getByRole("button", { name: "Restart policies" }).waitFor({ state: "hidden" });
    await tap("Pending on idle nodes");
    await sees("Step 1/2");
    await picture("phone-story");
    await tap("kubectl get pods -o wide");
    await sees("NOMINATED NODE");
    assert.match(await page.getByRole("log").ariaSnapshot(), /heading "Step 1\/2"[^]*text: Three worker nodes[^]*web-\S+ 0\/1 Pending/);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
    await tap("It counts the most CPU");
    assert.match(await page.locator(".answers [aria-current=true]").innerText(), /✘ It counts the most CPU/);
    await picture("phone-output");
    await tap("Go on");

    await cluster.getByRole("button", { name: /web-.*Pending/ }).tap();
    await page.getByRole("dialog").getByRole("button", { name: "Why" }).tap();
    await sees("Insufficient cpu");
    await picture("phone-why");

    await page.getByRole("textbox", { name: "Command" }).fill("edit deployment web");
    await tap("Run");
    const editor = page.getByRole("textbox", { name: "Text to edit" });
    await editor.fill((await editor.inputValue()).replace("memory: 128Mi", "memory: 64Mi"));
    await tap("Save");
    await sees("deployment.apps/web edited");
    for (const name of ["Hint", "Hint", "Hint", SOLUTION, "+30 s"]) await tap(name);
    await sees("Solved in");
    await cluster.getByRole("button", { name: /web-.*Running/ }).waitFor();
    await picture("phone-end");
    await tap("Next: Running out of memory");
    await page.getByRole("heading", { name: "Running out of memory" }).waitFor();
  }));

test("links, Chinese, paste, copy, mouse and the window's size", () =>
  visit({ locale: "zh-TW", colorScheme: "light", permissions: ["clipboard-read", "clipboard-write"] }, async (visitor) => {
    const { context, page, url, sees, press, picture } = visitor;
    await page.goto(`${url}#pending-cpu@30s`);
    await sees("節點閒置");
    await sees("0:30");
    await page.evaluate(() => navigator.clipboard.writeText("kubectl create configmap a -o yaml --from-literal=word="));
    await press("Control+v");
    const devtools = await context.newCDPSession(page);
    await devtools.send("Input.imeSetComposition", { text: "ㄘㄨㄥ", selectionStart: 3, selectionEnd: 3 });
    await devtools.send("Input.insertText", { text: "叢集" });
    await sees("word=叢集");
    await page.keyboard.type(" mistake");
    await press("Alt+Backspace", "Enter");
    await sees("word: 叢集");

    await page.mouse.dblclick(...(await visitor.place("ConfigMap")));
    await press("Control+c");
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "ConfigMap");
    await picture("chinese-light");
    await page.mouse.click(...(await visitor.place("訊息")));
    await sees("◆ kubectl create configmap");
    await page.setViewportSize({ width: 760, height: 480 });
    await page.locator(".xterm-rows > div").nth(30).waitFor({ state: "detached" });
    await sees("0:30");
    await picture("small");

    await page.goto(`${url}#pending-cup`);
    await sees("did you mean pending-cpu?");
    await page.goto(`${url}#quota@999h`);
    await sees("1h at most");
  }));

test("the site's own lessons and those of a dropped folder are listed first, and played", (t) =>
  visit({}, async ({ context, page, faults, url, sees, press, picture }) => {
    const lesson = (name, rest) => `apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: ${name}}\nspec:\n  title: Lesson ${name}\n  ${rest}\n`;
    const published = { version: 1, lessons: [{ file: "ours.yaml", text: lesson("ours", "steps: [{say: Hello}]") }] };
    faults.set("lessons.json", (response) => response.end(JSON.stringify(published)));
    await page.goto(url);
    await sees("Lesson ours");

    const folder = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-"));
    t.after(() => fs.rmSync(folder, { recursive: true }));
    const write = (name, text) => {
      fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
      fs.writeFileSync(path.join(folder, name), text);
    };
    const index = { title: "A scenario", details: { steps: [{ text: "one.md" }] }, backend: { imageid: "kubernetes-kubeadm-1node" } };
    write("first/index.json", JSON.stringify(index));
    write("first/one.md", "A page of the course");
    write("team/lesson.yaml", lesson("team", "manifests: [k8s]\n  steps: [{say: Look}]"));
    write("team/k8s/settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: beside}}");
    write("team/empty", "");

    // Only the browser itself can make a drop of a folder.
    const devtools = await context.newCDPSession(page);
    const data = { items: [], files: [folder], dragOperationsMask: 1 };
    for (const type of ["dragEnter", "dragOver", "drop"]) await devtools.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
    await sees(/A scenario[^]*Lesson team/);
    await picture("folder");

    await page.locator("#folder").setInputFiles(path.join(folder, "first"));
    await sees("A page of the course");
    await page.locator("#folder").setInputFiles(path.join(folder, "team/k8s"));
    await sees("k8s: there is no lesson in it");
    await page.locator("#folder").setInputFiles(path.join(folder, "team"));
    await sees("Look");
    await page.keyboard.type("kubectl get configmaps -o name\n");
    await sees("configmap/beside");
  }));

test("dropped files: progress is merged, a scenario's words stay text, a damaged or endless one gets a message", () =>
  visit({}, async ({ page, url, sees, drop, picture }) => {
    await page.clock.install();
    await page.goto(url);
    await sees("Chapters");
    await drop("progress.json", '\ufeff{"scenarios": {"hello-pod": {"stepsDone": 3, "isSolved": true, "bestSeconds": 60}}}');
    await sees("1 of 98 solved");
    await drop("mine.yaml", scenario("stepz: []"));
    await sees(/mine.yaml:7:3: unknown field `stepz`\s+did you mean `steps`/);
    await picture("damaged");
    await drop("huge.yaml", "#".repeat(1_000_001));
    await sees("larger than 1 MB");

    await drop("mine.yaml", scenario('steps: [{say: "Hello <img src=x onerror=alert(1)> \\e[2J there"}]').replaceAll("\n", "\r\n"));
    await sees(/Hello.*there/);
    await page.getByText("Text view").click();
    await sees("Hello <img src=x onerror=alert(1)>");
    assert.equal(await page.locator("img").count(), 0);

    await drop("endless.yaml", scenario("settle: 100000h\n  steps: [{say: Never}]"));
    const notice = page.locator("#notice").filter({ hasText: /did not answer for 20 seconds|ran out of memory/, visible: true });
    for (let seconds = 0; !(await notice.isVisible()); seconds++) {
      assert.ok(seconds < 60, "the page waits for ever");
      await page.clock.runFor(1000);
    }
    await page.locator("#loading").waitFor({ state: "hidden" });
    await sees("Hello <img");
  }));

test("after a panic or a lack of memory the page says so and goes on from the inputs", () =>
  visit(SMALL_MEMORY, async ({ page, url, sees, drop, picture }) => {
    await page.goto(`${url}#sandbox@1s`);
    await sees("0:01");
    await page.keyboard.type("create namespace survivor\n");
    await page.keyboard.press("Escape");
    await page.keyboard.type(">>>");
    await sees("0:04");
    await page.keyboard.press("Escape");
    // Each step leaves the picture, which is back once the lesson has been replayed.
    const crashes = async (provoke, message) => {
      await page.keyboard.press("Escape");
      await page.keyboard.press("5");
      await sees("stored in etcd");
      await provoke();
      await sees(message);
      await sees("client visitors");
    };
    // The module asserts that it knows every request.
    const panic = async () => {
      await page.evaluate(() => {
        const post = Worker.prototype.postMessage;
        Worker.prototype.postMessage = function () {
          Worker.prototype.postMessage = post;
          this.postMessage({ type: "unknown" });
        };
      });
      await page.keyboard.press("2");
    };
    await crashes(panic, /an error in podlab[^]*goes on where it was[^]*panicked at/);
    await sees("0:04");
    await crashes(panic, "as it was shortly before");
    await sees("0:03");
    const whole = await page.evaluate(() => localStorage.getItem("podlab:crashed-attempt"));
    assert.ok(JSON.parse(whole.trimEnd().split("\n").at(-1)).at >= 4_000_000, "the attempt is kept as it was before the rewind");
    await picture("panic");

    const greedy = scenario("cluster: {nodes: [{name: node, count: 5000}]}\n  settle: 1h\n  steps: [{say: Never}]");
    await crashes(() => drop("greedy.yaml", greedy), /ran out of memory[^]*goes on where it was/);
    await sees("0:03");
    await page.keyboard.type("get namespace survivor\n");
    await sees(/survivor\s+Active/);
  }));

test("a start that fails says why, a system without a locale is English, and Safari's week is told", () =>
  visit({ serviceWorkers: "block" }, async ({ page, faults, problems, url, sees, press }) => {
    await page.addInitScript(() => {
      Object.defineProperties(navigator, { language: { value: "C" }, vendor: { value: "Apple Computer, Inc." } });
      if (sessionStorage.getItem("old")) delete String.prototype.toWellFormed;
    });
    const hangUp = (response) => response.destroy();
    const cutShort = (response) => response.writeHead(200, { "Content-Type": "text/javascript" }).end("export (");
    for (const fault of [hangUp, cutShort]) {
      faults.set("link.js", fault);
      await page.goto(url);
      await sees("podlab could not start");
    }
    faults.clear();
    // The errors of those pages have arrived by the time that the next one has loaded.
    await page.goto("about:blank");
    problems.length = 0;

    await page.goto(url);
    await sees("Chapters");
    await press("Enter");
    await sees("Safari deletes your progress after seven days");

    await page.evaluate(() => sessionStorage.setItem("old", "yes"));
    await page.reload();
    await sees("It needs Safari 17, Firefox 125 or Chrome 114");
  }));
