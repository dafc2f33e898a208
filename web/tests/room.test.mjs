// How a laptop's page shares its room, and the views that it draws. PODLAB_SITE names the site.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, visit } from "./harness.mjs";
import { LAPTOP, measureSight } from "./room.mjs";

const STILL = { ...LAPTOP, reducedMotion: "reduce" };
const boxOf = (page, selector) => page.locator(selector).boundingBox();

test("edges are dragged and moved by key, long Events wrap, and esc gives their room back", () =>
  visit(STILL, async ({ page, url, sees, press, enter, picture }) => {
    const sizes = async () => {
      await page.evaluate(measureSight);
      return [(await boxOf(page, "#story")).width, (await boxOf(page, ".shell")).height];
    };
    await page.goto(`${url}#pending-cpu`);
    await sees("Predict");
    await page.evaluate(() => document.fonts.ready);
    const [width, height] = await sizes();

    await enter("kubectl get events --field-selector reason=FailedScheduling");
    await sees("nodes are available");
    await picture("events");
    assert.ok(await page.locator(".shell .screen").evaluate((it) => it.scrollWidth <= it.clientWidth));
    await press("Escape");
    await page.locator(".shell .shrink").waitFor({ state: "detached" });
    assert.deepEqual(await sizes(), [width, height]);

    await press("Alt+Shift+ArrowLeft", "Alt+Shift+ArrowUp");
    assert.deepEqual(await sizes(), [width - 40, height + 40]);
    await page.locator(".edge.of-story").hover();
    await page.mouse.down();
    await page.mouse.move(700, 300);
    await page.mouse.up();
    assert.deepEqual(await sizes(), [700, height + 40]);
    await page.locator(".edge.of-story").dblclick();
    assert.deepEqual(await sizes(), [width, height + 40]);
  }));

test("a long output takes the room of the picture until a command changes the cluster", () =>
  visit(STILL, async ({ page, url, sees, enter, picture }) => {
    await page.goto(`${url}#crash-loop`);
    await page.locator(".picture").waitFor();
    await enter("kubectl describe pods");
    await page.locator(".shell.large").waitFor();
    await picture("long-output");
    assert.ok((await boxOf(page, ".shell")).height >= 480);
    assert.ok(await page.locator("#story").isVisible());
    await assertAccessible(page);

    await enter("kubectl create namespace tea");
    await sees("namespace/tea created");
    await page.locator(".picture").waitFor();
    assert.ok((await boxOf(page, ".shell")).height < 360);
  }));

test("an empty picture gives up its room until there is something to draw", () =>
  visit(STILL, async ({ page, url, sees, enter, picture }) => {
    await page.goto(`${url}#own-chart`);
    await sees("no Pods yet");
    await page.evaluate(measureSight);
    await picture("empty");
    const empty = await boxOf(page, ".side");
    assert.ok(empty.height < 200, `${empty.height}`);

    await enter("kubectl run one --image=nginx:1.27");
    await page.getByText("no Pods yet").waitFor({ state: "detached" });
    await page.evaluate(measureSight);
    const drawn = await boxOf(page, ".side");
    assert.ok(drawn.width > empty.width && drawn.height > empty.height);
  }));

test("a quotation in a command stays in one line", () =>
  visit(STILL, async ({ page, url, sees, picture }) => {
    await page.goto(`${url}#volume`);
    await sees("echo cat");
    await page.evaluate(measureSight);
    await picture("quotation");
    const quotation = page.locator("#story .run", { hasText: "'echo cat | tee /tmp/photo /data/photo'" });
    assert.ok((await quotation.boundingBox()).height < 25);
  }));

test("the two pictures of a fork keep their width from frame to frame", () =>
  visit(STILL, async ({ page, url, click, picture }) => {
    await page.goto(`${url}#sandbox@5s`);
    await click("Fork");
    await page.locator(".branches .layers").first().waitFor();
    await page.evaluate(measureSight);

    const widths = await page.evaluate(async () => {
      const seen = new Set();
      for (let frame = 0; frame < 20; frame++) {
        await new Promise(requestAnimationFrame);
        seen.add([...document.querySelectorAll(".branches .layers")].map((it) => it.style.width).join());
      }
      return [...seen];
    });
    await picture("fork");
    assert.equal(widths.length, 1, widths.join(" "));
  }));

test("an exam has a tall shell, and its task stays beside the reference, which is searched", () =>
  visit(STILL, async ({ page, url, click, picture }) => {
    await page.goto(`${url}#exam-ckad-1`);
    await page.getByText("The whole exam").waitFor();
    await picture("exam");
    assert.ok((await boxOf(page, ".shell")).height > 360);

    await click("Reference");
    await page.getByRole("searchbox").fill("readiness");
    await page.locator("#reference h3").getByRole("button", { name: /readiness/i }).first().click();
    await click("Next");
    await page.getByRole("heading", { level: 1, name: /2/ }).waitFor();
    await click("Flag for later");
    await page.getByText("Remove the flag").waitFor();
    await page.locator("#reference").getByText("readinessProbe").first().waitFor();
    await picture("exam-reference");
    await assertAccessible(page);
  }));

test("Messages, the hall and the views that lessons name are drawn without terminal cells", () =>
  visit(STILL, async ({ page, url, sees, click, press, enter, picture }) => {
    await page.addInitScript(() => Object.defineProperty(navigator, "deviceMemory", { value: 2 }));
    await page.goto(`${url}#sandbox`);
    await page.locator(".shell .current").waitFor();
    await enter(":trace");
    await enter("kubectl delete $(kubectl get pods -o name | head -1)");
    await page.locator(".arrow.of-scheduler", { hasText: "bind it to" }).click();
    await page.locator(".arrow[aria-current=true]").waitFor();
    await picture("view-messages");
    await assertAccessible(page);

    for (const view of ["etcd", "ends", "storage", "dns", "alerts", "users", "usage", "network", "flows", "wiring", "releases", "scheduler"]) {
      await press("?");
      await enter(`:${view}`);
      await page.locator(".board").waitFor();
      await picture(`view-${view}`);
      await page.locator(".side").getByRole("button", { name: "Close" }).click();
      await page.locator(".board").waitFor({ state: "detached" });
    }

    await enter("kubectl create quota small --hard=pods=4,services=5; kubectl create deploy more --image=nginx --replicas=3");
    await sees("deployment.apps/more created");
    await press("?");
    await enter(":quota");
    await page.locator(".board .field.bad", { hasText: "exceeded quota: small" }).waitFor();
    await picture("view-quota");
    await assertAccessible(page);

    await page.goto(`${url}#rack-117`);
    await sees("12 running");
    const rack = page.locator(".tiles button").nth(1);
    await rack.click();
    await click("Health");
    await sees("CPU requested by running containers");
    await picture("view-hall");
    await assertAccessible(page);
    await rack.click();
    await page.locator(".board td", { hasText: "CPU" }).first().waitFor();
    await picture("view-rack");
  }));
