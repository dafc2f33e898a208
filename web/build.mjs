#!/usr/bin/env node
// Builds the browser version into a folder of static files.

import { spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import zlib from "node:zlib";
import { hash, serviceWorker } from "./offline.mjs";
import { recordHome } from "./record-home.mjs";

const USAGE = `Usage: node web/build.mjs [--quick] [--debug] [--url=ADDRESS] [FOLDER]

Builds the site into FOLDER (default: target/site).
  --quick         compress in seconds instead of a minute; the download is a quarter larger
  --debug         do not optimise the module; it compiles in less than half the time, and is too large to publish
  --url=ADDRESS   where the site will be; some chats show the picture of a link only if they are told`;
const TARGET = "wasm32-unknown-unknown";
// The limits on nesting in scripts and expressions need more than the default of 1 MiB.
const STACK_BYTES = 4 << 20;
// A scenario that needs more ends with a message before the browser kills the tab.
const MEMORY_BYTES = 1 << 30;
const BROTLI_DECODER = "brotli-dec-wasm/pkg/brotli_dec_wasm_bg.wasm";
const LINK_PREVIEW = "link-preview.png";
const LICENSE_FILES = [
  "preact/LICENSE",
  "@preact/signals/LICENSE",
  "@preact/signals-core/LICENSE",
  "@fontsource-variable/inter/LICENSE",
  "@fontsource-variable/jetbrains-mono/LICENSE",
  "@xterm/xterm/LICENSE",
  "@xterm/addon-fit/LICENSE",
  "@xterm/addon-unicode11/LICENSE",
  "brotli-dec-wasm/LICENSE-MIT.txt",
  ...["commands", "lang-yaml", "language", "lint", "state", "view"].map((name) => `@codemirror/${name}/LICENSE`),
  ...["common", "highlight", "lr", "yaml"].map((name) => `@lezer/${name}/LICENSE`),
  ...["@marijn/find-cluster-break", "crelt", "style-mod", "w3c-keyname"].map((name) => `${name}/LICENSE`),
];

const here = import.meta.dirname;
const read = (...names) => fs.readFileSync(path.join(here, ...names));

function fail(message) {
  console.error(`error: ${message}`);
  process.exit(2);
}

/** @returns {string} the standard output */
function run(command, ...args) {
  // On Windows npm is a batch file.
  const shell = command === "npm" && process.platform === "win32";
  const options = { cwd: here, shell, encoding: "utf8", maxBuffer: Infinity, stdio: ["ignore", "pipe", "inherit"] };
  const result = spawnSync(command, args, options);
  if (result.status !== 0) fail(result.error ? `${command} is not installed` : `${command} ${args[0]} failed`);
  return result.stdout.trim();
}

function compileModule(targetFolder, { debug: isDebug }) {
  if (!fs.existsSync(run("rustc", "--print", "target-libdir", "--target", TARGET))) {
    fail(`Rust's standard library for WebAssembly is missing. Install it:
  rustup target add ${TARGET}`);
  }

  const profile = isDebug ? "web-debug" : "web";
  const cargo = ["rustc", "--locked", "--package=podlab-web", `--profile=${profile}`, `--target=${TARGET}`, "--crate-type=cdylib"];
  if (isDebug) cargo.push("--config=../.cargo/inline.toml");
  const linker = [`-zstack-size=${STACK_BYTES}`, `--max-memory=${MEMORY_BYTES}`];
  // Otherwise each address and each number of a function is padded to five bytes.
  if (!isDebug) linker.push("--compress-relocations");
  run("cargo", ...cargo, "--", ...linker.map((argument) => `-Clink-arg=${argument}`));
  return fs.readFileSync(path.join(targetFolder, TARGET, profile, "podlab_web.wasm"));
}

function licenses() {
  const python = process.platform === "win32" ? "python" : "python3";
  return [
    read("../LICENSE-MIT"),
    run(python, "../packaging/third-party-licenses", TARGET, "podlab-web"),
    ...LICENSE_FILES.map((file) => `${path.dirname(file)}\n\n${read("node_modules", file)}`),
  ].join(`\n${"=".repeat(80)}\n`);
}

/** @returns {Map<string, Buffer | string>} the contents of the site, by file name */
async function siteFiles(module, version, { quick: isQuick, url }) {
  // These imports need what npm has just installed.
  const [{ bundle }, { documentation }] = await Promise.all([import("./bundle.mjs"), import("./docs.mjs")]);
  const unchanged = fs.readdirSync(path.join(here, "static")).map((name) => [name, read("static", name)]);
  const files = new Map([...unchanged, ...(await bundle(version)), ...recordHome(module)]);
  files.set("brotli.wasm", read("node_modules", BROTLI_DECODER));
  files.set("licenses.txt", licenses());
  if (url) {
    const picture = new URL(LINK_PREVIEW, url.replace(/\/?$/, "/")).href;
    files.set("index.html", String(files.get("index.html")).replace(`content="${LINK_PREVIEW}"`, () => `content="${picture}"`));
  }

  // The page unpacks the module itself, since plain file servers do not compress. A name with .br would make some of them
  // send a Content-Encoding.
  const { BROTLI_PARAM_QUALITY, BROTLI_PARAM_LGWIN } = zlib.constants;
  const packed = zlib.brotliCompressSync(module, { params: { [BROTLI_PARAM_QUALITY]: isQuick ? 5 : 11, [BROTLI_PARAM_LGWIN]: 24 } });
  const name = `podlab-${hash(packed)}.bin`;
  files.set(name, packed);
  files.set("module-file.js", `export default ${JSON.stringify({ name, bytes: packed.length })};\n`);

  files.set("service-worker.js", serviceWorker(files));

  // These come last, since the app's worker does not keep them.
  const preview = [LINK_PREVIEW, read("../assets", LINK_PREVIEW)];
  return new Map([...files, ...documentation(path.join(here, "..")), preview, ["podlab-version.txt", version]]);
}

const { values, positionals } = parseArgs({ strict: false });
if (positionals.length > 1 || Object.keys(values).some((option) => !["quick", "debug", "url"].includes(option))) {
  console.log(USAGE);
  process.exit(values.help || values.h ? 0 : 2);
}
if ("url" in values && !(/^https?:/.test(values.url) && URL.canParse(values.url))) fail("write the address like --url=https://example.org/podlab/");
const workspace = JSON.parse(run("cargo", "metadata", "--no-deps", "--format-version=1"));
const targetFolder = workspace.target_directory;
const { version } = workspace.packages.find(({ name }) => name === "podlab-web");
const folder = path.resolve(positionals[0] ?? path.join(targetFolder, "site"));
const present = fs.existsSync(folder) ? fs.readdirSync(folder) : [];
if (present.includes("index.html") && !present.includes("module-file.js")) fail(`${folder} holds another site; name an empty folder`);

// npm refuses an outdated Node.js, so it runs before the long compilation.
run("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
const module = compileModule(targetFolder, values);
const files = await siteFiles(module, version, values);
fs.mkdirSync(folder, { recursive: true });
for (const old of present.filter((name) => /^podlab-[0-9a-f]{16}\.bin$|-[0-9A-Z]{8}\.js$/.test(name))) fs.rmSync(path.join(folder, old));
for (const [name, contents] of files) fs.writeFileSync(path.join(folder, name), contents);
console.log(folder);
