// The manual in headless Chromium. It is built here, without the module; pictures go to the folder PODLAB_PICTURES, if it is set.

import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { documentation } from "../docs.mjs";
import { assertAccessible, visit } from "./harness.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const COMPUTER = { viewport: { width: 1440, height: 900 }, serviceWorkers: "block" };
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, serviceWorkers: "block" };
const FIRST_HOUR = "docs-start-first-hour.html";
const SCENARIOS = "docs-reference-scenarios.html";

const files = documentation(ROOT);
const sections = JSON.parse(files.get("manual-sections.json"));
const site = (process.env.PODLAB_SITE = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-manual-")));
for (const [name, contents] of files) fs.writeFileSync(path.join(site, name), contents);
after(() => fs.rmSync(site, { recursive: true }));

const results = (page) => page.getByRole("dialog").getByRole("link");
const isFocused = (locator) => locator.evaluate((element) => element === document.activeElement);
const isDark = (page) => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme === "dark");

async function search(page, words) {
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("textbox").fill(words);
  await results(page).first().waitFor();
}

test("the next links lead through every page of docs/", () => {
  const reached = [];
  for (let name = "docs.html"; name; name = files.get(name).match(/rel="next" href="(.*?)"/)?.[1]) {
    assert.ok(!reached.includes(name), `docs/README.md lists ${name} twice`);
    reached.push(name);
  }
  const sources = fs.readdirSync(path.join(ROOT, "docs"), { recursive: true }).filter((name) => /(?<!^README)\.md$/.test(name));
  assert.deepEqual(sources.filter((source) => !reached.includes(`docs-${source.replace(/[/\\]/g, "-").replace(/md$/, "html")}`)), []);
});

test("every link, anchor and picture is on the site, also those of old addresses and of the app", () => {
  const pages = [...files].filter(([name]) => name.endsWith(".html"));
  const inApp = ["home", "menu"].map((name) => fs.readFileSync(path.join(ROOT, `web/page/ui/${name}.tsx`), "utf8")).join().match(/href="docs.*?"/g).join(" ");
  const broken = [...pages, ["index.html", inApp]].flatMap(([name, html]) =>
    [...html.matchAll(/(?:href|src)="(?!\w+:|\.\/")([^"#]*)#?([^"]*)"/g)]
      .filter(([, file, id]) => !files.has(file || name) || (id && !files.get(file || name).includes(` id="${id}"`)))
      .map(([link]) => `${name}: ${link}`),
  );
  assert.deepEqual(broken, []);
});

test("the manual is read and searched with the keyboard alone", () =>
  visit(COMPUTER, async ({ page, url, press }) => {
    await page.goto(`${url}docs.html`);
    await press("Tab", "Enter", "Tab");
    assert.ok(await isFocused(page.getByRole("main").getByRole("link").first()));

    await press("Control+k");
    await page.keyboard.type("<b>(nowhere* \\");
    await page.getByRole("status").getByText("No section").waitFor();
    await press("Enter", "Escape", "Control+k");
    await page.keyboard.type("REWIND for");
    await results(page).first().getByText("Time, rewind and fork").waitFor();
    await press("ArrowDown", "ArrowDown", "ArrowUp");
    assert.ok(await isFocused(results(page).first()));
    await press("ArrowUp", "Enter");
    await page.waitForURL(/docs-guides-time\.html#/);
    assert.equal(await page.locator("[aria-current=page]").innerText(), "Time, rewind and fork");

    // The result is on the same page.
    await search(page, "rewind fork");
    await press("Enter");
    await page.getByRole("dialog").waitFor({ state: "hidden" });
    await search(page, "--export");
    assert.equal(await results(page).first().locator("mark").first().innerText(), "--export");
  }));

test("words that are typed while the search loads share one download", () =>
  visit(COMPUTER, async ({ page, faults, url, press }) => {
    let finishTyping;
    const typed = new Promise((resolve) => (finishTyping = resolve));
    faults.set("manual-sections.json", (response) => typed.then(() => response.end(files.get("manual-sections.json"))));
    let downloads = 0;
    page.on("request", (request) => request.url().endsWith("manual-sections.json") && downloads++);

    await page.goto(`${url}docs.html`);
    await press("Control+k");
    await page.keyboard.type("rewind fork");
    finishTyping();

    await results(page).first().getByText("Time, rewind and fork").waitFor();
    assert.equal(downloads, 1);
  }));

test("a search that could not be loaded says so, and tries again", () =>
  visit(COMPUTER, async ({ page, faults, problems, url, press }) => {
    faults.set("manual-sections.json", (response) => response.writeHead(503).end());
    await page.goto(`${url}docs.html`);
    await press("Control+k");
    await page.getByText("could not be loaded").waitFor();
    faults.clear();
    await page.keyboard.type("helm");
    await results(page).first().waitFor();
    assert.match(problems.pop(), /503/);
  }));

test("the colours are the system's until one chooses, and the choice is the app's too", () =>
  visit(COMPUTER, async ({ page, url }) => {
    await page.goto(`${url}docs.html`);
    await page.getByRole("button", { name: "Dark colours", pressed: true }).click();
    await page.getByRole("link", { name: /^Next/ }).click();
    await page.waitForURL(/install/);
    assert.equal(await isDark(page), false);
    assert.equal(await page.evaluate(() => localStorage.getItem("podlab:theme")), "light");
  }));

test("on a phone the sidebar is a menu, and no page is wider than the screen", () =>
  visit(PHONE, async ({ page, url }) => {
    const menu = page.getByRole("navigation", { name: "Manual" });
    await page.goto(`${url}docs.html`);
    assert.ok(await menu.isHidden());
    await page.getByRole("button", { name: "Menu" }).tap();
    await menu.getByText("Reference", { exact: true }).tap();
    await menu.getByRole("link", { name: "Keys", exact: true }).tap();
    await page.waitForURL(/docs-reference-keys/);

    await page.setViewportSize({ width: 320, height: 640 });
    for (const file of new Set(sections.map(({ file }) => file))) {
      await page.goto(url + file);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320, file);
    }
  }));

for (const [device, options, colorScheme] of [["computer", COMPUTER, "light"], ["phone", PHONE, "dark"]]) {
  test(`axe finds nothing on a ${device} in ${colorScheme} colours`, () =>
    visit({ ...options, colorScheme }, async ({ page, url, picture }) => {
      for (const file of ["docs.html", "docs-guides-authoring.html", FIRST_HOUR]) {
        await page.goto(url + file);
        assert.equal(await isDark(page), colorScheme === "dark");
        await picture(`${path.basename(file, ".html")}-${device}`);
        await assertAccessible(page);
      }
      await search(page, "fork");
      await assertAccessible(page);
    }));
}

test("after one page, all pages, pictures and the search work offline", () =>
  visit({}, async ({ context, page, faults, url, stopServer }) => {
    // As on a host that redirects NAME.html to NAME.
    faults.set("docs-readme.html", (response) => response.writeHead(308, { Location: "docs-readme" }).end());
    faults.set("docs-readme", (response) => response.writeHead(200, { "Content-Type": "text/html" }).end(files.get("docs-readme.html")));
    await page.goto(`${url}docs.html`);
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
    stopServer();

    await page.goto(`${url}docs-readme.html`);
    assert.ok(await page.locator("article img").first().evaluate((image) => image.naturalWidth > 0));
    await page.goto(url + SCENARIOS);
    await search(page, "kubeadm join");
  }));

test("the manual of a class is not kept", () =>
  visit({}, async ({ page, faults, url }) => {
    faults.set("class-mode.js", (response) => response.writeHead(200, { "Content-Type": "text/javascript" }).end("export default true;"));
    await page.goto(`${url}docs.html`);
    await search(page, "class");
    assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
  }));
