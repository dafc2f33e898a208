// A plain file server with the site under a sub-path, and Chromium with a new profile for each test.

import assert from "node:assert/strict";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import path from "node:path";
import axe from "axe-core";
import { chromium } from "playwright-core";

const SUB_PATH = "/courses/podlab/";
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml", ".png": "image/png", ".woff2": "font/woff2" };

/** @param {{isWhole?: boolean}} needs `isWhole` skips the headless shell, which is faster but lacks some features */
export function findChromium({ isWhole = false } = {}) {
  const names = [...(isWhole ? [] : ["chromium-headless-shell"]), "chromium", "google-chrome", "chromium-browser"];
  const candidates = names.flatMap((name) => process.env.PATH.split(path.delimiter).map((folder) => path.join(folder, name)));
  return process.env.CHROMIUM ?? candidates.find(fs.existsSync) ?? assert.fail("no Chromium in PATH; set CHROMIUM");
}

/** By the rules of WCAG 2.2 AA, and axe's own advice. */
export async function assertAccessible(page) {
  await page.evaluate(axe.source);
  // To preload, axe would fetch the styles.
  const { violations } = await page.evaluate(() => axe.run({ preload: false, rules: { "target-size": { enabled: true } } }));
  assert.deepEqual(violations.map(({ id, nodes }) => `${page.url()}: ${id}: ${nodes[0].html}`), []);
}

/** The button that leads to the next step of a lesson. Its label alone also occurs in other texts. */
export const nextButton = (page) => page.getByRole("region", { name: "Task" }).getByRole("button", { name: "Next", exact: true });

/** `faults` maps the name of a file to a function that answers in its place. */
export async function serve(site, faults = new Map()) {
  const server = http.createServer(({ url }, response) => {
    const name = url.slice(SUB_PATH.length) || "index.html";
    if (faults.has(name)) return faults.get(name)(response);
    if (!url.startsWith(SUB_PATH) || !fs.readdirSync(site).includes(name)) return response.writeHead(404).end();
    response.writeHead(200, { "Content-Type": TYPES[path.extname(name)] ?? "application/octet-stream" });
    response.end(fs.readFileSync(path.join(site, name)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${server.address().port}${SUB_PATH}`, stopServer: () => server.close().closeAllConnections() };
}

/** Runs `play` with a new visitor. Fails on errors of the page, violations of its policy and requests to other places. */
export async function visit(options, play) {
  // Not Playwright's routes: while it turns interception off, other requests can hang for ever.
  const faults = new Map();
  const { url, stopServer } = await serve(process.env.PODLAB_SITE, faults);
  // Scrollbars take room, as they do on Windows and Linux.
  const defaults = { executablePath: findChromium(), args: ["--disable-gpu"], ignoreDefaultArgs: ["--hide-scrollbars"], locale: "en-US", colorScheme: "dark" };
  const context = await chromium.launchPersistentContext("", { ...defaults, ...options });
  context.setDefaultTimeout(60_000);
  const [page] = context.pages();
  const problems = [];
  page.on("pageerror", (error) => problems.push(error.stack));
  page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
  context.on("request", (request) => request.url().startsWith(url) || problems.push(request.url()));

  const sees = (text, tab = page) => tab.locator("#page > *, .toast, #failure").filter({ hasText: text, visible: true }).first().waitFor();
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const enter = (line) => page.keyboard.type(`${line}\n`);
  const click = (name) => page.getByRole("button", { name }).first().click();
  /** The middle of the first letter of a text in the terminal view. */
  const place = async (text) => {
    const find = (text) => {
      // What is underlined has spaces that do not break.
      const indexIn = (row) => row.textContent.replaceAll("\u00a0", " ").indexOf(text);
      const row = [...document.querySelectorAll(".xterm-rows > div")].find((row) => indexIn(row) >= 0);
      if (!row?.checkVisibility({ visibilityProperty: true })) return null;
      const pieces = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
      let offset = indexIn(row);
      while (pieces.nextNode().length <= offset) offset -= pieces.currentNode.length;

      const letter = new Range();
      letter.setStart(pieces.currentNode, offset);
      letter.setEnd(pieces.currentNode, offset + 1);
      const { x, y, width, height } = letter.getBoundingClientRect();
      return [x + width / 2, y + height / 2];
    };
    return (await page.waitForFunction(find, text)).jsonValue();
  };
  const drop = (name, text) =>
    page.evaluate(([name, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    }, [name, text]);
  const pictures = process.env.PODLAB_PICTURES;
  const picture = (name) => pictures && page.screenshot({ path: path.join(pictures, `${name}.png`), caret: "initial" });
  try {
    await play({ context, page, faults, problems, url, sees, press, enter, click, place, drop, picture, stopServer });
    assert.deepEqual(problems, []);
  } catch (error) {
    console.error(problems, await page.locator("body").innerText().catch(String));
    throw error;
  } finally {
    await context.close();
    stopServer();
  }
}
