#!/usr/bin/env node
// Makes docs/pictures/page.png from the site that PODLAB_SITE names. It needs Chromium, and `npm ci` in this folder.

import { fileURLToPath } from "node:url";
import { visit } from "./tests/harness.mjs";

const PICTURE = fileURLToPath(new URL("../docs/pictures/page.png", import.meta.url));

await visit({ viewport: { width: 1280, height: 760 }, colorScheme: "light", serviceWorkers: "block" }, async ({ page, url, sees }) => {
  await page.goto(`${url}#lab`);
  await sees("Everything is healthy");
  await page.locator(".card.as-pod[data-key*=web]").first().click();
  await page.locator(".card-menu").getByRole("button", { name: "SIGTERM" }).click();
  await sees("try a 10s preStop sleep");
  await sees("finished");
  await page.mouse.move(0, 0);
  await page.screenshot({ path: PICTURE, caret: "initial" });
});
