// The worker that downloads and runs the module, so that the page never waits for the simulation.

import loadBrotli, { BrotliDecStream, BrotliStreamResultCode } from "./brotli.js";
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

async function instantiate() {
  const decoder = fetch("brotli.wasm").then((response) => response.arrayBuffer());
  const [download] = await Promise.all([fetch(file.name), loadBrotli({ module_or_path: decoder })]);
  if (!download.ok) throw new Error(`${file.name}: ${download.status} ${download.statusText}`);
  const module = new Response(download.body.pipeThrough(decompression()), { headers: { "Content-Type": "application/wasm" } });
  return (await WebAssembly.instantiateStreaming(module)).instance;
}

instantiate().then(
  (instance) => {
    onmessage = ({ data }) => postMessage(call(instance, data));
    postMessage({ isReady: true });
  },
  (error) => postMessage({ crash: "notLoaded", detail: error.message }),
);
