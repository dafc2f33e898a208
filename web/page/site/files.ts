// Reads files of the learner's and of the internet, and offers files to the learner.

import type { Request } from "../protocol.ts";
import { text } from "../texts.ts";

// An attempt holds its scenario, and browsers store about 5 MB for a site.
const FILE_BYTES_MAX = 1_000_000;
const DOWNLOAD_MILLIS_MAX = 30_000;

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
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MILLIS_MAX);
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
  try {
    const signal = AbortSignal.timeout(DOWNLOAD_MILLIS_MAX);
    const response = await fetch(url, { credentials: "omit", referrerPolicy: "no-referrer", signal });
    return { type: "downloaded", url, status: response.status, body: await base64(await response.blob()) };
  } catch {
    return { type: "downloaded", url, status: 0, body: "" };
  }
}
