// Reads a file as text, and offers a text as a file.

import { text } from "../texts.ts";

// An attempt holds its scenario, and browsers store about 5 MB for a site.
const FILE_BYTES_MAX = 1_000_000;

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
