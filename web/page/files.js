// Files that the user gives to the page or takes from it.

import { chosenFolder, droppedFolder } from "./folder.js";
import { text } from "./texts.js";

// An attempt holds its scenario, and browsers store about 5 MB for a site.
const FILE_BYTES_MAX = 1_000_000;

/**
 * @param {File} file
 * @returns {Promise<string>} rejected with a message for the user
 */
export async function readText(file) {
  if (file.size > FILE_BYTES_MAX) throw new Error(`${file.name}: ${text("tooLarge")}`);
  let place = "";
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    // Windows PowerShell writes UTF-16 with a byte order mark.
    const encoding = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]] ?? "utf-8";

    // The browser's error does not say where the text ends.
    const lines = new TextDecoder(encoding).decode(bytes).split("\ufffd")[0].split(/\r\n?|\n/);
    place = `:${lines.length}:${[...lines.at(-1)].length + 1}`;

    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error(`${file.name}${place}: ${text("notText")}`);
  }
}

/**
 * @param {string} name
 * @param {string} json
 */
export function download(name, json) {
  const href = `data:application/octet-stream,${encodeURIComponent(json)}`;
  Object.assign(document.createElement("a"), { href, download: name }).click();
}

/**
 * @param {HTMLInputElement} input
 * @param {(file: File) => void} listener for a file that is chosen with `input` or dropped on the page
 */
export function onFile(input, listener) {
  input.onchange = () => {
    if (input.files[0]) listener(input.files[0]);
    // An author opens the same file again after each change.
    input.value = "";
  };
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    if (event.dataTransfer.files.length === 0) return;
    event.preventDefault();
    if (!droppedEntry(event)?.isDirectory) listener(event.dataTransfer.files[0]);
  });
}

/**
 * @param {HTMLInputElement} input
 * @param {(folder: import("./folder.js").Folder) => void} listener for a folder that is chosen with `input` or dropped on the page
 */
export function onFolder(input, listener) {
  input.onchange = () => {
    if (input.files[0]) listener(chosenFolder([...input.files]));
    input.value = "";
  };
  addEventListener("drop", (event) => {
    if (droppedEntry(event)?.isDirectory) listener(droppedFolder(droppedEntry(event)));
  });
}

/** @param {DragEvent} event */
function droppedEntry({ dataTransfer }) {
  return [...dataTransfer.items].find(({ kind }) => kind === "file")?.webkitGetAsEntry();
}
