// Downloads and unpacks the module.

import file from "site:module-file.js";
import loadBrotli, { BrotliDecStream, BrotliStreamResultCode } from "brotli-dec-wasm/web";
import { loadDownloads, storeDownloads } from "./download-store.ts";

const DECODER = "brotli.wasm";
const CHUNK_BYTES = 1 << 20;

type OnProgress = (percent: number) => void;

/** Unpacks brotli. Chromium's DecompressionStream knows only gzip, which is half as large again. */
function decompression(onProgress: OnProgress) {
  const decoder = new BrotliDecStream();
  let received = 0;
  return new TransformStream<Uint8Array, Uint8Array>({
    transform(packed, controller) {
      received += packed.length;
      onProgress((100 * received) / file.bytes);
      for (let rest = packed, hasMore = true; hasMore;) {
        const result = decoder.dec(rest, CHUNK_BYTES);
        controller.enqueue(result.buf);
        rest = rest.subarray(result.input_offset);
        hasMore = result.code === BrotliStreamResultCode.NeedsMoreOutput;
        result.free();
      }
    },
  });
}

async function download(name: string) {
  // The page's own files come first.
  const response = await fetch(name, { priority: "low" });
  if (!response.ok) throw new Error(`${name}: ${response.status} ${response.statusText}`);
  return response;
}

/** The module is compiled while it arrives. */
async function instantiate(decoder: Response, packed: Response, onProgress: OnProgress) {
  await loadBrotli({ module_or_path: decoder.arrayBuffer() });
  const unpacked = packed.body?.pipeThrough(decompression(onProgress));
  const response = new Response(unpacked, { headers: { "Content-Type": "application/wasm" } });
  return (await WebAssembly.instantiateStreaming(response)).instance;
}

export async function loadModule(onProgress: OnProgress) {
  const [decoder, packed] = await Promise.all([download(DECODER), download(file.name)]);
  const copy = packed.clone();
  const instance = await instantiate(decoder, packed, onProgress);
  // Without it the service worker downloads the module itself.
  await leaveForServiceWorker(copy).catch(console.warn);
  return instance;
}

/** The HTTP cache of a private window is too small for the module. The service worker deletes this cache once it has its own. */
async function leaveForServiceWorker(module: Response) {
  if (!("caches" in self) || (await caches.match(file.name))) return;
  const name = `podlab ${new URL(".", location.href)} download`;
  await caches.delete(name);
  await (await caches.open(name)).put(file.name, module);
}

/** The page of a class has no service worker to keep its files. */
export async function loadForClass(onProgress: OnProgress) {
  const [storedDecoder, storedModule] = (await loadDownloads(file.name)) ?? [];
  // A damaged copy is replaced.
  const fromStore =
    storedModule && (await instantiate(new Response(storedDecoder), new Response(storedModule), onProgress).catch(console.warn));
  if (fromStore) return fromStore;

  const responses = await Promise.all([download(DECODER), download(file.name)]);
  const copies = Promise.all(responses.map((response) => response.clone().arrayBuffer()));
  const [instance, contents] = await Promise.all([instantiate(...responses, onProgress), copies]);
  await storeDownloads(file.name, contents);
  return instance;
}
