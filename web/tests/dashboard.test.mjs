// The actions of a clicked object, the headline and the chart. PODLAB_SITE names the site.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, visit } from "./harness.mjs";
import { LAPTOP, measureSight } from "./room.mjs";

const headline = (page, text) => page.locator(".outcome .headline", { hasText: text }).waitFor();
const choose = (page, text) => page.locator(".card[role=button]", { hasText: text }).first().click();
const chooseWebPod = (page) => page.locator(".card.as-pod[data-key*=web]").first().click();
const inMenu = (page, name) => page.locator(".card-menu").getByRole("button", { name });
const besideHeadline = (page, name) => page.locator(".outcome").getByRole("button", { name });

test("two clicks make a Pod Pending, the headline and the chart explain it, and one click repairs it", () =>
  visit(LAPTOP, async ({ page, url, picture }) => {
    await page.goto(`${url}#lab`);
    await headline(page, "Everything is healthy");
    await chooseWebPod(page);
    await inMenu(page, "scale up").waitFor();
    await picture("dashboard-menu");
    await assertAccessible(page);

    await inMenu(page, "make Pending").click();
    await headline(page, /Pending for [3-9]s.*Insufficient cpu/);
    await page.locator(".outcome .lane [data-look=waiting]").first().waitFor();
    await page.locator(".outcome .lane-name", { hasText: "requests" }).waitFor();
    await picture("dashboard-pending");
    const [lane, served] = await Promise.all([".lane", "[data-look=served]"].map((it) => page.locator(`.outcome ${it}`).last().boundingBox()));
    assert.ok(served.width < 0.9 * lane.width, "the future is left blank");
    assert.ok((await page.evaluate(measureSight)).isPictureWhole);
    await assertAccessible(page);

    await besideHeadline(page, "restore CPU request").click();
    await headline(page, "Repaired");
  }));

test("a number runs an action of the open menu, a dimmed one says why not, and undo reverts it", () =>
  visit({ ...LAPTOP, colorScheme: "dark" }, async ({ page, url, sees, press, picture }) => {
    await page.goto(`${url}#lab`);
    await choose(page, "node-3");
    await inMenu(page, "power off").waitFor();
    await press("1");
    await headline(page, "node-3 is off");

    await choose(page, "node-3");
    await page.locator(".card-menu .unavailable", { hasText: "cut network" }).waitFor();
    await picture("dashboard-unavailable");
    await assertAccessible(page);
    await inMenu(page, "cut network").click();
    await sees("node-3 is powered off");

    await besideHeadline(page, "Undo").click();
    await headline(page, "Everything is healthy");
  }));

test("the fix button injects a SIGTERM again, and then no request fails", () =>
  visit(LAPTOP, async ({ page, url, picture }) => {
    await page.goto(`${url}#lab`);
    await chooseWebPod(page);
    await inMenu(page, "delete (SIGTERM)").click();
    await headline(page, /\d+ requests failed/);
    await picture("dashboard-sigterm");

    await besideHeadline(page, "fix and retry").click();
    await headline(page, /ran its preStop hook.*no request failed/);
    await picture("dashboard-fixed");
  }));

test("markup in Kubernetes' message stays text", () =>
  visit(LAPTOP, async ({ page, url, enter }) => {
    await page.goto(`${url}#empty-sandbox`);
    await page.locator(".shell .current").waitFor();
    await enter("kubectl create deployment odd --image=nginx; kubectl set image deployment/odd nginx='<i>x</i>'");
    await headline(page, "<i>x</i>");
    assert.equal(await page.locator(".outcome i").count(), 0);
  }));

test("a lesson has neither the actions nor the headline", () =>
  visit(LAPTOP, async ({ page, url }) => {
    await page.goto(`${url}#pending-cpu`);
    await page.locator(".card.as-pod").first().click();
    await inMenu(page, "Describe").waitFor();
    assert.equal(await page.locator(".outcome, .card-menu .actions").count(), 0);
  }));
