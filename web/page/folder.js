// Reads a folder that the user has dropped on the page or chosen.

import { text } from "./texts.js";

const FILES_MAX = 20_000;
const BYTES_MAX = 30_000_000;
/** They are large, and no lesson is in them. */
const SKIPPED = [".git", "node_modules"];

/** @typedef {{name: string, files: AsyncIterable<[string, File]> | Iterable<[string, File]>}} Folder files by their paths in it */

/** @param {FileSystemDirectoryEntry} folder */
async function* walk(folder, prefix = "") {
  const reader = folder.createReader();
  // Each call gives a hundred entries at most.
  const more = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  for (let entries = await more(); entries.length > 0; entries = await more()) {
    for (const entry of entries.filter(({ name }) => !SKIPPED.includes(name))) {
      if (entry.isDirectory) yield* walk(entry, `${prefix}${entry.name}/`);
      else yield [prefix + entry.name, await new Promise((resolve, reject) => entry.file(resolve, reject))];
    }
  }
}

/**
 * @param {FileSystemDirectoryEntry} entry
 * @returns {Folder}
 */
export const droppedFolder = (entry) => ({ name: entry.name, files: walk(entry) });

/**
 * @param {File[]} chosen the files of an input for folders; at least one
 * @returns {Folder}
 */
export function chosenFolder(chosen) {
  const parts = (file) => file.webkitRelativePath.split("/");
  const kept = chosen.filter((file) => !parts(file).slice(1).some((part) => SKIPPED.includes(part)));
  return { name: parts(chosen[0])[0], files: kept.map((file) => [parts(file).slice(1).join("/"), file]) };
}

/** @returns {Promise<string>} */
function base64(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    // The address of an empty file may have no comma.
    reader.onload = () => resolve(file.size === 0 ? "" : reader.result.slice(reader.result.lastIndexOf(",") + 1));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
}

/**
 * @param {Folder} folder
 * @returns {Promise<Record<string, string>>} the contents in base64, by path; rejected with a message for the user
 */
export async function readFolder({ name, files }) {
  const found = [];
  let bytes = 0;
  for await (const [path, file] of files) {
    bytes += file.size;
    if (found.push([path, file]) > FILES_MAX || bytes > BYTES_MAX) throw new Error(`${name}: ${text("folderTooLarge")}`);
  }
  return Object.fromEntries(await Promise.all(found.map(async ([path, file]) => [path, await base64(file)])));
}
