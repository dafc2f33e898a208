// The module of the site that PODLAB_SITE names, for Node.

import fs from "node:fs";
import path from "node:path";
import zlib from "node:zlib";

export const readFromSite = (name) => fs.readFileSync(path.join(process.env.PODLAB_SITE, name));

/** @type {{name: string, bytes: number}} */
export const MODULE = (await import(`data:text/javascript,${encodeURIComponent(readFromSite("module-file.js"))}`)).default;

export async function instantiateModule() {
  return (await WebAssembly.instantiate(zlib.brotliDecompressSync(readFromSite(MODULE.name)))).instance;
}
