// Runs lessons in the module for tests/it/browser.rs: a request per line in, a reply per line out.

import fs from "node:fs";
import path from "node:path";
import readline from "node:readline";
import zlib from "node:zlib";
import { call } from "../page/module.js";

const site = process.env.PODLAB_SITE;
const packed = fs.readFileSync(path.join(site, fs.readdirSync(site).find((name) => name.endsWith(".bin"))));
const { instance } = await WebAssembly.instantiate(zlib.brotliDecompressSync(packed));
for await (const line of readline.createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(call(instance, JSON.parse(line))));
}
