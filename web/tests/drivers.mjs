// Debian's Firefox and WebKitGTK, which Playwright cannot drive. Each starts with a new profile, and takes the same few
// WebDriver commands: `open(url)`, `evaluate(function, ...values)`, `perform(actions)` and `screenshot()`. It ends with the test.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import net from "node:net";
import os from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const WINDOW = { width: 1280, height: 800 };
const PATIENCE_MILLIS = 120_000;

/** Repeats `attempt` until it returns something. */
export async function eventually(what, attempt) {
  const deadline = Date.now() + PATIENCE_MILLIS;
  while (Date.now() < deadline) {
    const result = await attempt();
    if (result) return result;
    await sleep(200);
  }
  assert.fail(`timed out waiting for ${what}`);
}

function find(...names) {
  const candidates = names.flatMap((name) => process.env.PATH.split(path.delimiter).map((folder) => path.join(folder, name)));
  return candidates.find(fs.existsSync) ?? assert.fail(`${names[0]} is not in PATH; see docs/contributing/web-page.md`);
}

/** A home folder for the programs that it starts. `close` ends them, and deletes it. */
function sandbox() {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), "podlab-browser-"));
  const children = [];
  const start = (program, args, variables = {}) => {
    const env = { PATH: process.env.PATH, HOME: home, LANG: "en_US.UTF-8", ...variables };
    children.push(spawn(program, args, { env, stdio: ["ignore", "pipe", "ignore"] }));
    return children.at(-1);
  };
  const close = async () => {
    for (const child of children.reverse()) {
      if (child.kill()) await once(child, "exit");
    }
    fs.rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  return { home, start, close };
}

const script = (code, args) => ({ script: `return (${code})(...arguments)`, args });

/** Marionette sends `LENGTH:JSON` over TCP. Returns a function that sends a command and waits for its result. */
async function connectToMarionette(port) {
  const chunks = net.connect(port, "127.0.0.1");
  const incoming = chunks[Symbol.asyncIterator]();
  let received = Buffer.alloc(0);
  const read = async () => {
    for (;;) {
      const start = received.indexOf(":") + 1;
      const end = start + Number.parseInt(received.subarray(0, start), 10);
      if (end <= received.length) {
        const message = JSON.parse(received.subarray(start, end));
        received = received.subarray(end);
        return message;
      }
      const { value } = await incoming.next();
      received = Buffer.concat([received, value ?? assert.fail("Firefox has closed the connection")]);
    }
  };

  await read();
  return async (name, parameters = {}) => {
    const command = JSON.stringify([0, 1, `WebDriver:${name}`, parameters]);
    chunks.write(`${Buffer.byteLength(command)}:${command}`);
    const [, , error, result] = await read();
    assert.equal(error, null);
    return result?.value;
  };
}

export async function firefox(test) {
  const { home, start, close } = sandbox();
  test.after(close);
  fs.writeFileSync(path.join(home, "user.js"), 'user_pref("marionette.port", 0);\n');
  start(find("firefox-esr", "firefox"), ["--headless", "--marionette", "--profile", home]).stdout.resume();
  const portFile = path.join(home, "MarionetteActivePort");
  const port = await eventually("Firefox", () => fs.existsSync(portFile) && Number(fs.readFileSync(portFile, "utf8")));

  const send = await connectToMarionette(port);
  await send("NewSession");
  await send("SetWindowRect", WINDOW);
  return {
    open: (url) => send("Navigate", { url }),
    evaluate: (code, ...args) => send("ExecuteScript", script(code, args)),
    perform: (actions) => send("PerformActions", { actions }),
    screenshot: () => send("TakeScreenshot", { full: false }),
  };
}

async function freePort() {
  const server = net.createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

export async function webKit(test) {
  const { home, start, close } = sandbox();
  const port = await freePort();
  let session = "";
  const send = async (method, name, body) => {
    const response = await fetch(`http://127.0.0.1:${port}${session}${name}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    assert.ok(response.ok, JSON.stringify(value));
    return value;
  };
  // The browser would outlive its driver.
  test.after(() => Promise.resolve(session && send("DELETE", "")).finally(close));

  // WebKit paints animations without a GPU here, which starves the simulation on a busy machine.
  fs.mkdirSync(path.join(home, ".config/gtk-3.0"), { recursive: true });
  fs.writeFileSync(path.join(home, ".config/gtk-3.0/settings.ini"), "[Settings]\ngtk-enable-animations=false\n");

  const screen = start(find("Xvfb"), ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", `${WINDOW.width}x${WINDOW.height}x24`]);
  const [display] = await once(screen.stdout, "data");
  const variables = { DISPLAY: `:${String(display).trim()}`, WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  start(find("WebKitWebDriver"), [`--port=${port}`], variables).stdout.resume();
  await eventually("WebKitWebDriver", () => send("GET", "/status").catch(() => null));

  const { sessionId } = await send("POST", "/session", { capabilities: {} });
  session = `/session/${sessionId}`;
  await send("POST", "/window/rect", WINDOW);
  return {
    open: (url) => send("POST", "/url", { url }),
    evaluate: (code, ...args) => send("POST", "/execute/sync", script(code, args)),
    perform: (actions) => send("POST", "/actions", { actions }),
    screenshot: () => send("GET", "/screenshot"),
  };
}
