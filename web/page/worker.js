// The worker that downloads and runs the module, so that the page never waits for the simulation.

import loadBrotli, { BrotliDecStream, BrotliStreamResultCode } from "./brotli.js";
import isClass from "./class-mode.js";
import { loadDownloads, storeDownloads } from "./download-store.js";
import file from "./module-file.js";
import { call } from "./module.js";

const CHUNK_BYTES = 1 << 20;

/** Unpacks brotli and reports progress. Chromium's DecompressionStream knows only gzip, which is half as large again. */
function decompression() {
  const decoder = new BrotliDecStream();
  let received = 0;
  return new TransformStream({
    transform(chunk, controller) {
      received += chunk.length;
      postMessage({ percent: (100 * received) / file.bytes });
      for (let hasMore = true; hasMore; ) {
        const result = decoder.dec(chunk, CHUNK_BYTES);
        controller.enqueue(result.buf);
        chunk = chunk.subarray(result.input_offset);
        hasMore = result.code === BrotliStreamResultCode.NeedsMoreOutput;
        result.free();
      }
    },
  });
}

/** @param {Response[]} responses the decoder and the packed module */
async function unpack([decoder, packed]) {
  await loadBrotli({ module_or_path: decoder.arrayBuffer() });
  const module = new Response(packed.body.pipeThrough(decompression()), { headers: { "Content-Type": "application/wasm" } });
  return (await WebAssembly.instantiateStreaming(module)).instance;
}

async function download(name) {
  const response = await fetch(name);
  if (!response.ok) throw new Error(`${name}: ${response.status} ${response.statusText}`);
  return response;
}

/** Outside a class the service worker keeps the files. */
async function instantiate() {
  const stored = isClass && (await loadDownloads(file.name));
  // A damaged copy is replaced.
  const fromStore = stored && (await unpack(stored.map((bytes) => new Response(bytes))).catch(console.warn));
  if (fromStore) return fromStore;

  const responses = await Promise.all(["brotli.wasm", file.name].map(download));
  const copies = isClass && Promise.all(responses.map((response) => response.clone().arrayBuffer()));
  const [instance, files] = await Promise.all([unpack(responses), copies]);
  if (files) await storeDownloads(file.name, files);
  return instance;
}

instantiate().then(
  (instance) => {
    onmessage = ({ data }) => postMessage(call(instance, data));
    postMessage({ isReady: true });
  },
  (error) => postMessage({ crash: "notLoaded", detail: error.message }),
);
