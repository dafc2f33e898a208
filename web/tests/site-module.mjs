// The module of the site that PODLAB_SITE names, for Node.

import fs from "node:fs";
import path from "node:path";
import zlib from "node:zlib";
import { join } from "../page/module-parts.js";

export const readFromSite = (name) => fs.readFileSync(path.join(process.env.PODLAB_SITE, name));

/** @type {Record<"first" | "second", {name: string, bytes: number}>} */
export const PARTS = (await import(`data:text/javascript,${encodeURIComponent(readFromSite("module-file.js"))}`)).default;

export async function instantiateModule() {
  const [first, second] = [PARTS.first, PARTS.second].map(({ name }) => zlib.brotliDecompressSync(readFromSite(name)));
  return (await WebAssembly.instantiate(join(first, second))).instance;
}
