// Runs lessons in the module for tests/it/program/browser.rs: a request per line in, a reply per line out.

import readline from "node:readline";
import { call } from "../page/simulation/module.js";
import { instantiateModule } from "./site-module.mjs";

const instance = await instantiateModule();
for await (const line of readline.createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(call(instance, JSON.parse(line))));
}
