// The actions of a clicked object, the status, the history and the chart. PODLAB_SITE names the site.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, visit } from "./harness.mjs";
import { LAPTOP, measureSight } from "./room.mjs";

const status = (page, text) => page.locator(".outcome > :not(.lanes)", { hasText: text }).first().waitFor();
const historyRow = (page, text) => page.locator(".lab-row", { hasText: text }).first();
const choose = (page, text) => page.locator(".card[role=button]", { hasText: text }).first().click();
const chooseWebPod = (page) => page.locator(".card.as-pod[data-key*=web]").first().click();
const inMenu = (page, name) => page.locator(".card-menu").getByRole("button", { name });
const besideStatus = (page, name) => page.locator(".outcome").getByRole("button", { name });

test("two clicks make a Pod Pending, the status and the chart explain it, and one click repairs it", () =>
  visit(LAPTOP, async ({ page, url, picture }) => {
    await page.goto(`${url}#lab`);
    await status(page, "Everything is healthy");
    await chooseWebPod(page);
    await inMenu(page, "scale up").waitFor();
    await picture("dashboard-menu");
    await assertAccessible(page);

    await inMenu(page, "make Pending").click();
    await status(page, /is Pending.*Insufficient cpu/);
    await page.locator(".outcome .lane [data-look=waiting]").first().waitFor();
    await page.locator(".outcome .lane-name", { hasText: "requests" }).waitFor();
    await picture("dashboard-pending");
    const [lane, served] = await Promise.all([".lane", "[data-look=served]"].map((it) => page.locator(`.outcome ${it}`).last().boundingBox()));
    assert.ok(served.width < 0.9 * lane.width, "the future is left blank");
    assert.ok((await page.evaluate(measureSight)).isPictureWhole);
    await assertAccessible(page);

    await besideStatus(page, "restore CPU request").click();
    await historyRow(page, /make Pending.*repaired/).waitFor();
    await status(page, "Everything is healthy");
  }));

test("a number runs an action of the open menu, a dimmed one says why not, and undo reverts it", () =>
  visit({ ...LAPTOP, colorScheme: "dark" }, async ({ page, url, sees, press, picture }) => {
    await page.goto(`${url}#lab`);
    await choose(page, "node-3");
    await inMenu(page, "power off").waitFor();
    await press("1");
    await status(page, "node-3 is off");

    await choose(page, "node-3");
    await page.locator(".card-menu .unavailable", { hasText: "cut network" }).waitFor();
    await picture("dashboard-unavailable");
    await assertAccessible(page);
    await inMenu(page, "cut network").click();
    await sees("node-3 is powered off");

    await besideStatus(page, "Undo").click();
    await status(page, "Everything is healthy");
  }));

test("the fix button injects a SIGTERM again, and then no request fails", () =>
  visit(LAPTOP, async ({ page, url, picture }) => {
    await page.goto(`${url}#lab`);
    await chooseWebPod(page);
    await inMenu(page, "delete (SIGTERM)").click();
    await status(page, /\d+ requests failed/);
    await picture("dashboard-sigterm");

    await besideStatus(page, "try a 10s preStop sleep").click();
    await status(page, /[1-9]\d* → 0 failed.*runs the preStop hook.*All \d+ requests succeeded/);
    await picture("dashboard-fixed");
  }));

test("problems are listed and then counted, a click highlights one, and their pane keeps its size", () =>
  visit(LAPTOP, async ({ page, url, enter, picture }) => {
    await page.goto(`${url}#lab`);
    await status(page, "Everything is healthy");
    const size = () => page.locator(".outcome").evaluate((pane) => [pane.offsetWidth, pane.offsetHeight]);
    const healthy = await size();

    await enter("kubectl set image deploy/worker '*=nope:1'; kubectl cordon node-2; fault NodeDown master-2");
    await status(page, "Now: 3 problems");
    await picture("dashboard-three");
    await page.locator(".outcome .problem", { hasText: "master-2 is off" }).click();
    await page.locator(".outcome .highlighted", { hasText: "master-2 is off" }).waitFor();
    await assertAccessible(page);

    await enter("kubectl set selector service/web app=none");
    await status(page, "Now: 4 problems, 1 not shown");
    await picture("dashboard-four");
    const labels = await page.locator(".outcome .lane-marks b:not(:empty)").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
    assert.ok(labels.length > 0 && labels.every((label, index) => index === 0 || labels[index - 1].right <= label.left));
    assert.equal(await page.locator(".outcome .problem").count(), 3);
    assert.deepEqual(await size(), healthy);
    assert.ok(await page.locator(".outcome").evaluate((pane) => pane.scrollHeight <= pane.clientHeight));
  }));

/** It runs in the page. The words of each card that is wholly in sight, and the scale of the picture. */
async function readPicture() {
  await Promise.allSettled([...document.querySelectorAll(".card")].flatMap((card) => card.getAnimations()).map((it) => it.finished));
  const pane = document.querySelector(".picture").getBoundingClientRect();
  const isInSight = (card) => card.getBoundingClientRect().top >= pane.top && card.getBoundingClientRect().bottom <= pane.bottom;
  const words = (selector) => [...document.querySelectorAll(selector)].map((card) => (isInSight(card) ? card.textContent : ""));
  return { cards: words(".card"), pods: words(".card.as-pod"), scale: document.querySelector(".layers").style.getPropertyValue("--scale") };
}

const SUBJECTS = ["master-1", "master-2", "master-3", "node-1", "node-2", "node-3", "Service web", "Service db", "PVC data-db-0", "ResourceQuota shop"];
/** The card to click and its action, for each click, and what the picture then shows. */
const MAIN_FAILURES = {
  pending: [[[/^web…/, "make Pending"]], /^web.*Pending/],
  sigterm: [[[/^worker…/, "delete (SIGTERM)"]], /Terminating/],
  service: [[["Service web", "wrong selector"]], /Service web.*all fail/],
  volume: [[["PVC data-db-0", "fill up"]], /disk.*full/],
  masters: [[["master-1", "power off"], ["master-2", "power off"]], /master-3.*no quorum/],
  quota: [[["ResourceQuota shop", "exceed quota"]], /exceeded quota/],
};

test("on a laptop, every object of the lab keeps its name and its size in each of the main failures", () =>
  visit({ ...LAPTOP, reducedMotion: "reduce" }, async ({ page, url, picture }) => {
    const assertAllInSight = async (name) => {
      const { cards, pods, scale } = await page.evaluate(readPicture);
      await picture(`overview-${name}`);
      assert.deepEqual(SUBJECTS.filter((subject) => !cards.some((words) => words.includes(subject))), [], name);
      assert.deepEqual(pods.filter((words) => !/^((web|worker)-\w+-\w{5}|(web|worker)?…\w{5}|db-0)/.test(words)), [], name);
      assert.ok(pods.length >= 4, name);
      assert.equal(scale, "1", name);
    };

    await page.goto(`${url}#lab`);
    await status(page, "Everything is healthy");
    await assertAllInSight("healthy");

    for (const [name, [clicks, symptom]] of Object.entries(MAIN_FAILURES)) {
      for (const [card, action] of clicks) {
        await choose(page, card);
        await inMenu(page, action).click();
      }
      await page.locator(".card", { hasText: symptom }).first().waitFor();
      await assertAllInSight(name);

      for (const _ of clicks) await besideStatus(page, "Undo").click();
      await status(page, "Everything is healthy");
    }
  }));

test("the search finds a failure whatever is selected, and a fix that changes nothing has a bar like the baseline's", () =>
  visit(LAPTOP, async ({ page, url, click, press }) => {
    await page.goto(`${url}#lab`);
    await choose(page, "master-1");
    await click("Break something");
    await page.getByRole("searchbox").fill("quorum");
    await historyRow(page, "etcd loses its quorum").waitFor();
    await press("Escape");

    await choose(page, "Service web");
    await inMenu(page, "wrong selector").click();
    await click("Fixes");
    const length = async (text) => (await page.locator(".lab-bar", { hasText: text }).locator("i").boundingBox()).width;
    assert.ok((await length("replicas on different nodes")) > 0.8 * (await length("baseline")));
  }));

test("markup in Kubernetes' message stays text", () =>
  visit(LAPTOP, async ({ page, url, enter }) => {
    await page.goto(`${url}#empty-sandbox`);
    await page.locator(".shell .current").waitFor();
    await enter("kubectl create deployment odd --image=nginx; kubectl set image deployment/odd nginx='<i>x</i>'");
    await status(page, "<i>x</i>");
    assert.equal(await page.locator(".outcome i").count(), 0);
  }));

test("a lesson does not call the cluster healthy while its DNS has no ready Pod", () =>
  visit(LAPTOP, async ({ page, url }) => {
    await page.goto(`${url}#dns-outage`);
    await page.locator("button.choice").first().click();
    // One of the two old Pods is still ready when the new one appears.
    for (const count of ["0 of 1 ready", "0 of 2 ready"]) await page.locator(".card", { hasText: count }).first().waitFor();
    assert.equal(await page.locator(".outcome .problem.good").count(), 0);
    await status(page, /requests to stock fail/);
  }));

test("the first chapter has no actions, and a later lesson has those of the lab", () =>
  visit(LAPTOP, async ({ page, url }) => {
    await page.goto(`${url}#first-pod`);
    await choose(page, "node-1");
    await inMenu(page, "Describe").waitFor();
    assert.equal(await page.locator(".outcome, .card-menu .actions").count(), 0);

    await page.goto(`${url}#pending-cpu`);
    await choose(page, "node-3");
    await inMenu(page, "power off").click();
    await status(page, "node-3 is off");
  }));

const OWN_MANIFESTS = `apiVersion: apps/v1
kind: Deployment
metadata: {name: blog}
spec:
  selector: {matchLabels: {app: blog}}
  template:
    metadata: {labels: {app: blog}}
    spec: {containers: [{name: blog, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: blog}
spec: {selector: {app: blog}, ports: [{port: 80, targetPort: 8080}]}
`;

test("pasted or dropped manifests open in the lab, with their problem and its line", () =>
  visit(LAPTOP, async ({ page, url, sees, drop, picture }) => {
    const paste = () =>
      page.evaluate((text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
      }, OWN_MANIFESTS);

    for (const [file, open] of [["pasted.yaml", paste], ["blog.yaml", () => drop("blog.yaml", OWN_MANIFESTS)]]) {
      await page.goto("about:blank");
      await page.goto(url);
      await sees("Scenarios");
      await open();
      await status(page, /8080/);
      await status(page, `${file}:13`);
    }
    await picture("own-manifests");
    await assertAccessible(page);
  }));
