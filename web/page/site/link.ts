// An attempt in the fragment of an address, which browsers send to no server.

import { text } from "../texts.ts";

export const LINK_PREFIX = "#attempt=";
/** Chats and mail programs cut longer ones. */
const LINK_LENGTH_MAX = 8000;

const convert = (data: BlobPart, stream: CompressionStream | DecompressionStream) =>
  new Response(new Blob([data]).stream().pipeThrough(stream));

/** Rejects with a message for the user. */
export async function toLink(attempt: string) {
  // Unlike "deflate-raw" it has a checksum, so a link that was cut is noticed.
  const bytes = new Uint8Array(await convert(attempt, new CompressionStream("deflate")).arrayBuffer());
  if (bytes.length > (LINK_LENGTH_MAX * 3) / 4) throw new Error(text("linkTooLong"));
  const encoded = btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
  return new URL(LINK_PREFIX + encoded, location.href).href;
}

/** Rejects with a message for the user. */
export async function fromLink(hash: string) {
  try {
    const encoded = hash.slice(LINK_PREFIX.length).slice(0, LINK_LENGTH_MAX).replaceAll("-", "+").replaceAll("_", "/");
    return await convert(
      Uint8Array.from(atob(encoded), (sign) => sign.charCodeAt(0)),
      new DecompressionStream("deflate"),
    ).text();
  } catch {
    throw new Error(text("linkDamaged"));
  }
}
