// The site around the lessons: loading, links, files, storage and crashes.
// PODLAB_SITE names the site; pictures go to the folder PODLAB_PICTURES, if it is set.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { test } from "node:test";
import { findChromium, nextButton, visit } from "./harness.mjs";
import { MODULE, readFromSite } from "./site-module.mjs";

const SOLUTION = "set resources deployment web --requests=cpu=250m";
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

test("a lesson is solved with a reload in the middle and no server after it", () =>
  visit(INSTALLING, async ({ context, page, url, sees, press, click, picture, stopServer }) => {
    await page.goto(`${url}#pending-cpu`);
    await sees("Predict");
    await press("1", "Enter");
    await nextButton(page).waitFor();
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
    await sees("step 2 of 2");
    await page.keyboard.type("get configmaps -o jsonpath='found {.items[0].metadata.name}'\n");
    await sees("found before-reload");
    await picture("lesson");
    await page.keyboard.type(`${SOLUTION}\n`);
    await sees("Goal reached");
    await press("Enter");
    await sees("Solved in");

    await click("Menu");
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Export progress").click()]);
    assert.equal(JSON.parse(fs.readFileSync(await download.path())).scenarios["pending-cpu"].isSolved, true);

    const tab = await context.newPage();
    await page.close();
    await tab.goto(url);
    await sees("Solved in", tab);
    await tab.goto(`${url}docs.html`);
    await tab.getByRole("navigation", { name: "Manual" }).waitFor();
  }));

test("home moves before the module is there, within half a megabyte, and a click waits for the module with its progress", () =>
  visit({}, async ({ context, page, faults, url, sees, click, picture }) => {
    const fetched = new Set();
    context.on("request", (request) => fetched.add(request.url().slice(url.length) || "index.html"));
    const asked = new Promise((resolve) => faults.set(MODULE.name, resolve));
    await page.goto(url);
    await sees("Build a shop");
    await sees(/\d\/s fail/);
    const forHome = [...fetched].filter((name) => !/\.(bin|wasm)$/.test(name));
    assert.ok(forHome.reduce((bytes, name) => bytes + readFromSite(name).length, 0) < 500_000, forHome.join(" "));
    await picture("home");

    await click("Power off node-2");
    const [packed, response] = [readFromSite(MODULE.name), await asked];
    faults.clear();
    response.write(packed.subarray(0, packed.length / 2));
    await page.waitForFunction(() => document.querySelector("progress")?.value > 40);
    await picture("download");

    response.end(packed.subarray(packed.length / 2));
    await page.locator("#loading").waitFor({ state: "hidden" });
    await page.locator(".showcase .ground.dead").waitFor();
  }));

test("a returning visitor sees the course before the module, which is downloaded once although no HTTP cache keeps it", () =>
  visit({}, async ({ page, faults, url, sees }) => {
    await page.addInitScript(() => localStorage.setItem("podlab:last-lesson", "first-pod"));
    let downloads = 0;
    faults.set(MODULE.name, async (response) => {
      downloads++;
      await sees("Keep data when its Pod goes");
      response.writeHead(200, { "Cache-Control": "no-store" }).end(readFromSite(MODULE.name));
    });
    await page.goto(url);
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    assert.equal(downloads, 1);
  }));

test("without the module the attempt stays as it is, and goes on once the module can be fetched", () =>
  visit({ serviceWorkers: "block" }, async ({ page, faults, problems, url, sees, enter }) => {
    await page.goto(`${url}#first-pod`);
    await sees("step 1 of 6");
    await enter("kubectl create namespace kept");
    await sees("namespace/kept created");

    faults.set(MODULE.name, (response) => response.writeHead(503).end());
    await page.reload();
    const attempts = () => page.evaluate(() => Object.entries(localStorage).filter(([key]) => /attempt|unusable/.test(key)));
    const before = await attempts();
    await sees("podlab could not be loaded");
    assert.equal(before.length, 1);
    assert.deepEqual(await attempts(), before);

    faults.clear();
    await page.reload();
    await sees("namespace/kept created");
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
    await sees("The course");
    await page.evaluate(
      (attempts) => attempts.forEach(([lesson, text]) => localStorage.setItem(`podlab:attempt:${lesson}`, text)),
      [["hello-pod", same], ["helm", different]],
    );
    await page.reload();
    await sees("The course");

    await page.goto(`${url}#hello-pod`);
    await sees("This lesson was updated");
    assert.match(await stored("attempt:hello-pod"), /"version":3[^]*"atTerminal"/);
    assert.equal(await stored("replaced-attempt:hello-pod"), null);

    await page.goto(`${url}#helm`);
    await sees("simulates the attempt differently");
    assert.equal(await stored("replaced-attempt:helm"), different);
  }));

test("work that the browser refuses is shown as not saved until it is stored", () =>
  visit({}, async ({ page, url, sees, enter }) => {
    await page.goto(`${url}#first-pod`);
    await sees("step 1 of 6");
    await page.evaluate(() => {
      window.setItem = Storage.prototype.setItem;
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
    await enter("kubectl create namespace kept");
    await sees("namespace/kept created");
    const warning = page.locator(".storage-warning");
    await warning.waitFor();

    await page.evaluate(() => {
      Storage.prototype.setItem = window.setItem;
    });
    await warning.waitFor({ state: "hidden" });
    await page.reload();
    await sees("namespace/kept created");
  }));

test("an attempt with a typed Secret becomes a link only once the user agrees", () =>
  visit({}, async ({ page, url, sees, click }) => {
    await page.goto(`${url}#pending-cpu`);
    await sees("step 1 of 2");
    await page.keyboard.type("kubectl create secret generic login --from-literal=password=hunter2\n");
    await sees("secret/login created");

    const requestLink = async (answer) => {
      const question = new Promise((resolve) => page.once("dialog", (dialog) => dialog[answer]().then(() => resolve(dialog.message()))));
      await click("Menu");
      await page.getByText("Link to this attempt").click();
      assert.match(await question, /Secret login/);
    };
    await requestLink("dismiss");
    assert.equal(await page.getByText("#attempt=").count(), 0);
    await requestLink("accept");
    await sees("#attempt=");
  }));

test("an attempt waits at home, and travels as a file and as a link without replacing the reader's own", () =>
  visit({}, async ({ page, url, sees, click, drop, picture }) => {
    await page.goto(`${url}#pending-cpu`);
    await sees("step 1 of 2");
    await page.keyboard.type("create namespace shared\n");
    await sees("namespace/shared created");
    await click("Menu");
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Export this attempt").click()]);
    await click("Menu");
    await page.getByText("Link to this attempt").click();
    await sees("#attempt=");
    await picture("link");
    const link = (await page.getByRole("alert").innerText()).split("\n")[1];
    assert.ok(link.length < 600, link);
    assert.ok((await page.locator("#notice").boundingBox()).height < 80);
    await page.keyboard.press("Escape");
    await page.locator("#notice").waitFor({ state: "detached" });
    await page.keyboard.type("create namespace later\n");
    await sees("namespace/later created");

    for (const open of [() => page.goto(link), async () => drop("a.jsonl", fs.readFileSync(await download.path(), "utf8"))]) {
      await open();
      await sees("This replay is");
      await page.keyboard.type("get namespace shared later\n");
      await sees(/shared\s+Active[^]*"later" not found/);
      await page.getByRole("link", { name: "podlab: all lessons" }).click();
      await sees("Continue: Pending on idle nodes");
    }
    await page.goto(link.slice(0, -5));
    await sees("This link is incomplete");
    await page.goto(url);
    await page.locator(".welcome .main").click();
    await sees("You are back at");
    await sees("namespace/later created");
  }));

test("a lesson that was solved days ago comes up for review, and the answer is stored", () =>
  visit({}, async ({ page, url, sees, press, click, drop, picture }) => {
    const solved = { at: Math.floor(Date.now() / 1000) - 2 * 86400, event: "solved", lesson: "first-deployment", hints: 0, wrongAnswers: 1 };
    await page.goto(url);
    await sees("The course");
    await drop("progress.json", JSON.stringify({ version: 2, scenarios: { "first-deployment": { isSolved: true } }, history: [solved] }));
    await sees("a wrong prediction 2 days ago");
    await picture("review");

    await page.reload();
    await click("Start the review");
    await sees("Card 1 of 1");
    await press("1", "Enter");
    await page.waitForFunction(() => localStorage["podlab:progress"].includes('"event": "reviewed"'));
  }));

test("home leads to the manual and back, has a preview for links, and is shown to those who had chosen the text view", () =>
  visit({}, async ({ page, url }) => {
    await page.addInitScript(() => localStorage.setItem("podlab:view", "text"));
    await page.goto(url);
    const preview = await page.locator("meta[property='og:image']").getAttribute("content");
    assert.ok((await fetch(url + preview)).ok);

    await page.getByRole("link", { name: "Docs" }).click();
    await page.getByRole("link", { name: "Open podlab" }).click();
    await page.getByRole("link", { name: "Install" }).click();
    await page.getByRole("heading", { level: 1, name: "Install" }).waitFor();
  }));

test("a link with an instant, Chinese with an input method, paste and copy", () =>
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

    await page.getByRole("log").getByText("kind: ConfigMap").dblclick({ position: { x: 80, y: 8 } });
    await press("Control+c");
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "ConfigMap");
    await picture("chinese-light");
    await visitor.click("訊息");
    await sees("◆ kubectl create configmap");

    await page.goto(`${url}#pending-cup`);
    await sees("did you mean pending-cpu?");
    await page.goto(`${url}#quota@999h`);
    await sees("up to 1h");
  }));

test("a published course shows its own title, and none of podlab's lessons, before the module is there", () =>
  visit({}, async ({ page, faults, url, sees, picture }) => {
    const site = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-"));
    const course = path.join(import.meta.dirname, "../../examples/course");
    execFileSync(process.env.PODLAB, ["web", course, "--site", process.env.PODLAB_SITE, "--export", site]);
    const [index, lessons] = ["index.html", "lessons.json"].map((name) => fs.readFileSync(path.join(site, name), "utf8"));
    fs.rmSync(site, { recursive: true });
    faults.set("index.html", (response) => response.writeHead(200, { "Content-Type": "text/html" }).end(index));
    faults.set("lessons.json", (response) => response.end(lessons));
    faults.set("worker.js", (response) => response.writeHead(200, { "Content-Type": "text/javascript" }).end());

    await page.goto(url);
    await sees("Your turn");
    const title = await page.getByRole("heading", { level: 1 }).innerText();
    await picture("course-loading");
    assert.ok(lessons.includes(title));
    assert.doesNotMatch(await page.locator("body").innerText(), /solved|practice exam/i);

    faults.delete("worker.js");
    await page.reload();
    await sees(/0 of \d solved/);
    assert.equal(await page.title(), title);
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
    write("first/one.md", "A page of the course ![A plan](plan.svg)");
    write("first/plan.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>');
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
    assert.equal(await page.getByRole("img", { name: "A plan" }).evaluate((image) => image.decode().then(() => image.naturalWidth)), 40);
    await page.locator("#folder").setInputFiles(path.join(folder, "team/k8s"));
    await sees("to your home folder");
    await page.locator("#folder").setInputFiles(path.join(folder, "team"));
    await sees("Look");
    await page.keyboard.type("kubectl get configmaps -o name\n");
    await sees("configmap/beside");
  }));

test("a dropped file is applied, changed in vim and downloaded, and an address is fetched after a question", () =>
  visit({}, async ({ context, page, problems, url, sees, drop, picture }) => {
    const map = (name, colour) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: {colour: ${colour}}\n`;
    const asked = [];
    await context.route(/^https:/, (route) => {
      asked.push(route.request().url());
      if (!asked.at(-1).endsWith("/far.yaml")) return route.abort();
      return route.fulfill({ body: map("far", "white"), headers: { "Access-Control-Allow-Origin": "*" } });
    });
    await page.goto(url);
    await page.getByRole("link", { name: "empty sandbox" }).click();
    await sees("Type their commands as they stand");

    await drop("map.yaml", map("mine", "red"));
    await sees("Copied map.yaml to your home folder");
    await page.keyboard.type("kubectl apply -f map.yaml; vim map.yaml\n");
    await sees("colour: red");
    await page.keyboard.type(":%s/red/blue/\n:wq\n");
    await sees("configmap/mine created");
    const [saved] = await Promise.all([page.waitForEvent("download"), page.keyboard.type("save map.yaml\n")]);
    assert.deepEqual([saved.suggestedFilename(), fs.readFileSync(await saved.path(), "utf8")], ["map.yaml", map("mine", "blue")]);
    await sees("Saved map.yaml");

    await page.keyboard.type("kubectl apply -f https://k8s.io/examples/far.yaml\n");
    await sees("Download a file?");
    await picture("download");
    assert.deepEqual(asked, []);
    await page.getByText("all others that I need from k8s.io").click();
    await sees("configmap/far created");
    assert.deepEqual(asked, ["https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/far.yaml"]);

    await page.keyboard.type("kubectl apply -f https://k8s.io/closed.yaml\n");
    await sees("this page cannot read");
    const expected = [...asked, "Failed to load resource: net::ERR_FAILED"];
    assert.deepEqual(new Set(problems.splice(0)), new Set(expected));
  }));

test("dropped files: progress is merged, a scenario's words stay text, a damaged or endless one gets a message", () =>
  visit({}, async ({ page, url, sees, drop, picture }) => {
    await page.clock.install();
    await page.goto(url);
    await sees("The course");
    await drop("progress.json", '\ufeff{"scenarios": {"hello-pod": {"stepsDone": 3, "isSolved": true, "bestSeconds": 60}}}');
    await sees("1 of 100 solved");
    await drop("mine.yaml", scenario("stepz: []"));
    await sees(/mine.yaml:7:3: unknown field `stepz`\s+did you mean `steps`/);
    await picture("damaged");
    await drop("huge.yaml", "#".repeat(1_000_001));
    await sees("limit of 1 MB");

    await drop("mine.yaml", scenario('steps: [{say: "Hello <img src=x onerror=alert(1)> \\e[2J ![](https://example.org/a.png) [there](javascript:alert(1))"}]').replaceAll("\n", "\r\n"));
    await sees("Hello <img src=x onerror=alert(1)>");
    assert.equal(await page.locator("#story img, a[href^=javascript]").count(), 0);

    await drop("endless.yaml", scenario("settle: 168h\n  cluster: {nodes: 1000}\n  steps: [{say: Never}]"));
    const notice = page.locator("#notice").filter({ hasText: /did not respond and was stopped|ran out of memory/, visible: true });
    for (const answer of ["Keep waiting", "Stop it"]) {
      const button = page.locator("#silence").getByRole("button", { name: answer });
      for (let seconds = 0; !(await button.or(notice).isVisible()); seconds++) {
        assert.ok(seconds < 60, "the page waits for ever");
        await page.clock.runFor(1000);
      }
      if (await button.isVisible()) await button.click();
    }
    await notice.waitFor();
    await page.locator("#loading").waitFor({ state: "hidden" });
    await sees("Hello <img");

    // The lesson has been replayed once its clock moves again.
    const clock = page.locator(".clock b");
    await clock.filter({ hasNotText: await clock.innerText() }).waitFor();
    await page.goto(`${url}#first-pod`);
    await sees("step 1 of 6");
    await notice.waitFor({ state: "hidden" });
  }));

test("after a panic or a lack of memory the page says so and goes on from the inputs", () =>
  visit(SMALL_MEMORY, async ({ page, url, sees, click, drop, picture }) => {
    await page.goto(`${url}#sandbox@1s`);
    await sees("0:01");
    await page.keyboard.type("create namespace survivor\n");
    await page.keyboard.press("?");
    await page.keyboard.type(",,,");
    await sees("0:04");
    await page.keyboard.press("Escape");
    // Each step leaves the picture, which is back once the lesson has been replayed.
    const crashes = async (provoke, message) => {
      await click("Events");
      await page.locator(".board table").waitFor();
      await provoke();
      await sees(message);
      await page.getByRole("button", { name: "Cluster", exact: true, pressed: true }).waitFor();
    };
    // The module asserts that it knows every request.
    const panic = async () => {
      await page.evaluate(() => {
        const post = Worker.prototype.postMessage;
        Worker.prototype.postMessage = function () {
          Worker.prototype.postMessage = post;
          this.postMessage({ type: "unknown" });
        };
        document.dispatchEvent(new Event("visibilitychange"));
      });
    };
    await crashes(panic, /an error in podlab[^]*resumed where it was[^]*panicked at/);
    await sees("0:04");
    await crashes(panic, "restored to a moment earlier");
    await sees("0:03");
    const whole = await page.evaluate(() => localStorage.getItem("podlab:crashed-attempt"));
    assert.ok(JSON.parse(whole.trimEnd().split("\n").at(-1)).at >= 4_000_000, "the attempt is kept as it was before the rewind");
    await picture("panic");

    const greedy = scenario("cluster: {nodes: [{name: node, count: 5000}]}\n  settle: 1h\n  steps: [{say: Never}]");
    await crashes(() => drop("greedy.yaml", greedy), /ran out of memory[^]*resumed where it was/);
    await sees("0:03");
    await page.keyboard.type("get namespace survivor\n");
    await sees(/survivor\s+Active/);
  }));

test("a start that fails says why, a system without a locale is English, and Safari's week is told", () =>
  visit({ serviceWorkers: "block" }, async ({ page, faults, problems, url, sees, click }) => {
    await page.addInitScript(() => {
      Object.defineProperties(navigator, { language: { value: "C" }, vendor: { value: "Apple Computer, Inc." } });
      if (sessionStorage.getItem("old")) delete String.prototype.toWellFormed;
    });
    const hangUp = (response) => response.destroy();
    const cutShort = (response) => response.writeHead(200, { "Content-Type": "text/javascript" }).end("export (");
    for (const fault of [hangUp, cutShort]) {
      faults.set("main.js", fault);
      await page.goto(url);
      await sees("podlab could not start");
    }
    faults.clear();
    // The errors of those pages have arrived by the time that the next one has loaded.
    await page.goto("about:blank");
    problems.length = 0;

    await page.goto(url);
    await click("Run your first Pod");
    await sees("Safari deletes your progress after seven days");
    const [warning, panes] = await Promise.all([".storage-warning", ".lesson main"].map((it) => page.locator(it).boundingBox()));
    assert.ok(warning.y + warning.height <= panes.y, "the warning covers nothing");

    await page.evaluate(() => sessionStorage.setItem("old", "yes"));
    await page.reload();
    await sees("It needs Safari 17, Firefox 125 or Chrome 114");
  }));

test("a click on home is carried out when the module arrives, even if the last lesson is being resumed", () =>
  visit({ serviceWorkers: "block", reducedMotion: "reduce" }, async ({ page, faults, url, sees, click }) => {
    const holdBack = (name) => {
      const waiting = [];
      faults.set(name, (response) => waiting.push(response));
      return () => {
        faults.delete(name);
        for (const response of waiting) response.writeHead(307, { Location: name }).end();
      };
    };

    let release = holdBack("worker.js");
    await page.goto(url);
    await click("Scenarios");
    release();
    await page.waitForFunction(() => Math.abs(document.querySelector("#scenarios")?.getBoundingClientRect().top) < 100);

    await page.goto(`${url}#first-pod@5m`);
    await sees("step 1 of 6");
    await page.goto("about:blank");
    release = holdBack("lessons.json");
    await page.goto(url);
    await page.getByRole("link", { name: "Lab", exact: true }).click();
    release();
    await sees("Everything is healthy");
    assert.equal(new URL(page.url()).hash, "#lab");
  }));
