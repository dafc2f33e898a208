// Reads files of the learner's and of the internet, and offers files to the learner.

import type { Request } from "../protocol.ts";
import { text } from "../texts.ts";

// An attempt holds its scenario, and browsers store about 5 MB for a site.
const FILE_BYTES_MAX = 1_000_000;
const OFFER_MILLIS = 30_000;
// The same limits as in `src/faces/cli/fetch`.
const DOWNLOAD_BYTES_MAX = 16 << 20;
const DOWNLOAD_MILLIS_MAX = 15 * 60_000;
const SILENCE_MILLIS_MAX = 30_000;

/** Rejects with a message for the user. */
export async function readText(file: File) {
  if (file.size > FILE_BYTES_MAX) throw new Error(`${file.name}: ${text("tooLarge")}`);
  let place = "";
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    // Windows PowerShell writes UTF-16 with a byte order mark.
    const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";

    // The browser's error does not say where the text ends.
    const [readable = ""] = new TextDecoder(encoding).decode(bytes).split("\ufffd");
    const lines = readable.split(/\r\n?|\n/);
    place = `:${lines.length}:${[...(lines.at(-1) ?? "")].length + 1}`;

    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error(`${file.name}${place}: ${text("notText")}`);
  }
}

export function download(name: string, json: string) {
  const href = `data:application/octet-stream,${encodeURIComponent(json)}`;
  Object.assign(document.createElement("a"), { href, download: name }).click();
}

/** Offers a file that `save` has taken out of the simulation. */
export function downloadBytes(path: string, contents: string) {
  const bytes = Uint8Array.from(atob(contents), (letter) => letter.charCodeAt(0));
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: path.split("/").at(-1) }).click();
  setTimeout(() => URL.revokeObjectURL(href), OFFER_MILLIS);
}

export function base64(file: Blob) {
  return new Promise<string>((resolve, reject) => {
    const reader = new FileReader();
    // The address of an empty file may have no comma.
    reader.onload = () => resolve(file.size === 0 ? "" : String(reader.result).slice(String(reader.result).lastIndexOf(",") + 1));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
}

/** Gets a file that the learner has allowed. Its site learns neither who asks, nor from which page. */
export async function fetchForSimulation(url: string): Promise<Request> {
  const request = new AbortController();
  const abortAfter = (millis: number) => setTimeout(() => request.abort(), millis);
  const deadline = abortAfter(DOWNLOAD_MILLIS_MAX);
  let silence = abortAfter(SILENCE_MILLIS_MAX);
  try {
    const response = await fetch(url, { credentials: "omit", referrerPolicy: "no-referrer", signal: request.signal });
    const reader = response.body?.getReader();
    const parts: BlobPart[] = [];

    // The module refuses a file that is too large, and needs only its start for that.
    for (let length = 0; reader && length <= DOWNLOAD_BYTES_MAX;) {
      clearTimeout(silence);
      silence = abortAfter(SILENCE_MILLIS_MAX);
      const { value } = await reader.read();
      if (!value) break;
      parts.push(value);
      length += value.length;
    }
    return { type: "downloaded", url, status: response.status, body: await base64(new Blob(parts)) };
  } catch {
    return { type: "downloaded", url, status: 0, body: "" };
  } finally {
    clearTimeout(deadline);
    clearTimeout(silence);
    request.abort();
  }
}
