// Turns the TypeScript and the styles in page/ into the scripts, style sheets and fonts of the site.

import path from "node:path";
import { build } from "esbuild";

/** `site:NAME` is a file of the site that is not bundled. page/site-files.d.ts says why. */
const siteFiles = {
  name: "site-files",
  setup: (bundler) => bundler.onResolve({ filter: /^site:/ }, ({ path }) => ({ path: path.replace("site:", "./"), external: true })),
};

const OPTIONS = {
  absWorkingDir: import.meta.dirname,
  bundle: true,
  minify: true,
  format: "esm",
  charset: "utf8",
  target: ["chrome114", "firefox125", "safari17"],
  loader: { ".woff2": "file" },
  assetNames: "[name]",
  chunkNames: "[name]-[hash]",
  plugins: [siteFiles],
  outdir: "site",
  write: false,
};

/** @returns {Promise<[string, Uint8Array][]>} the name and the contents of each file */
export async function bundle(version) {
  const results = await Promise.all([
    build({ ...OPTIONS, entryPoints: { main: "page/main.tsx" }, splitting: true, define: { PODLAB_VERSION: JSON.stringify(version) } }),
    build({ ...OPTIONS, entryPoints: { worker: "page/simulation/worker.ts" } }),
  ]);
  return results.flatMap(({ outputFiles }) => outputFiles.map((file) => [path.basename(file.path), file.contents]));
}
