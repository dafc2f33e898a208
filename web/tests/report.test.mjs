import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import test from "node:test";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { assertAccessible, findChromium } from "./harness.mjs";

test("a report asks for no other file, and passes axe in light and dark", async (context) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-report-"));
  const browser = await chromium.launch({ executablePath: findChromium() });
  context.after(() => browser.close().then(() => fs.rmSync(folder, { recursive: true })));

  const file = path.join(folder, "report.html");
  for (const command of [["run", "pod-shutdown"], ["break", "sigterm"]]) {
    execFileSync(process.env.PODLAB, [...command, "--report", file]);
    for (const colorScheme of ["light", "dark"]) {
      const page = await browser.newPage({ colorScheme });
      const requests = [];
      page.on("request", (request) => requests.push(request.url()));
      await page.goto(pathToFileURL(file).href);
      await page.getByRole("heading", { name: "Variants" }).waitFor();
      await assertAccessible(page);
      assert.deepEqual(requests, [page.url()]);
    }
  }
});
