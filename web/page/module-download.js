// Downloads and unpacks the parts of the module.

import loadBrotli, { BrotliDecStream, BrotliStreamResultCode } from "./brotli.js";
import { loadDownloads, storeDownloads } from "./download-store.js";
import files from "./module-file.js";
import { join } from "./module-parts.js";

const DECODER = "brotli.wasm";
const CHUNK_BYTES = 1 << 20;

/** @typedef {(percent: number) => void} OnProgress */

/** Unpacks brotli. Chromium's DecompressionStream knows only gzip, which is half as large again. */
function decompression(onBytes) {
  const decoder = new BrotliDecStream();
  return new TransformStream({
    transform(chunk, controller) {
      onBytes(chunk.length);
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

/** @param {OnProgress} onProgress */
function byteCounter(total, onProgress) {
  let received = 0;
  return (bytes) => onProgress((100 * (received += bytes)) / total);
}

async function unpack(packed, onBytes) {
  return new Uint8Array(await new Response(packed.body.pipeThrough(decompression(onBytes))).arrayBuffer());
}

async function download(name) {
  const response = await fetch(name);
  if (!response.ok) throw new Error(`${name}: ${response.status} ${response.statusText}`);
  return response;
}

export const instantiate = async (module) => (await WebAssembly.instantiate(module)).instance;

/** @param {OnProgress} onProgress */
export async function downloadFirstPart(onProgress) {
  const [decoder, packed] = await Promise.all([DECODER, files.first.name].map(download));
  await loadBrotli({ module_or_path: decoder.arrayBuffer() });
  return unpack(packed, byteCounter(files.first.bytes, onProgress));
}

/**
 * @param {Uint8Array} first the result of `downloadFirstPart`
 * @param {OnProgress} onProgress
 * @returns {Promise<WebAssembly.Instance>} the whole module
 */
export async function addSecondPart(first, onProgress) {
  const second = await unpack(await download(files.second.name), byteCounter(files.second.bytes, onProgress));
  return instantiate(join(first, second));
}

/**
 * The whole module for the page of a class, which has no home screen, and no service worker to keep its files.
 * @param {OnProgress} onProgress
 */
export async function loadForClass(onProgress) {
  const open = async ([decoder, ...parts]) => {
    await loadBrotli({ module_or_path: decoder.arrayBuffer() });
    const onBytes = byteCounter(files.first.bytes + files.second.bytes, onProgress);
    return instantiate(join(...(await Promise.all(parts.map((part) => unpack(part, onBytes))))));
  };

  const version = files.first.name + files.second.name;
  const stored = await loadDownloads(version);
  // A damaged copy is replaced.
  const fromStore = stored && (await open(stored.map((bytes) => new Response(bytes))).catch(console.warn));
  if (fromStore) return fromStore;

  const responses = await Promise.all([DECODER, files.first.name, files.second.name].map(download));
  const copies = Promise.all(responses.map((response) => response.clone().arrayBuffer()));
  const [instance, contents] = await Promise.all([open(responses), copies]);
  await storeDownloads(version, contents);
  return instance;
}
