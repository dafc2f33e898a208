// Reads a folder that the user has dropped on the page or chosen.

import { text } from "../texts.ts";
import { base64 } from "./files.ts";

const FILES_MAX = 20_000;
const BYTES_MAX = 30_000_000;
/** They are large, and no lesson is in them. */
const SKIPPED = [".git", "node_modules"];

/** Its files come with their paths in it. */
export type Folder = { name: string; files: AsyncIterable<[string, File]> | Iterable<[string, File]> };

async function* walk(folder: FileSystemDirectoryEntry, prefix = ""): AsyncIterable<[string, File]> {
  const reader = folder.createReader();
  // Each call gives a hundred entries at most.
  const more = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  for (let entries = await more(); entries.length > 0; entries = await more()) {
    for (const entry of entries.filter(({ name }) => !SKIPPED.includes(name))) {
      if (entry.isDirectory) yield* walk(entry as FileSystemDirectoryEntry, `${prefix}${entry.name}/`);
      else
        yield [
          prefix + entry.name,
          await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
        ];
    }
  }
}

export const droppedFolder = (entry: FileSystemDirectoryEntry): Folder => ({ name: entry.name, files: walk(entry) });

/** Takes the files of an input for folders. */
export function chosenFolder(chosen: File[]): Folder {
  const parts = (file: File) => file.webkitRelativePath.split("/");
  const kept = chosen.filter(
    (file) =>
      !parts(file)
        .slice(1)
        .some((part) => SKIPPED.includes(part)),
  );
  return { name: chosen.map(parts)[0]?.[0] ?? "", files: kept.map((file) => [parts(file).slice(1).join("/"), file]) };
}

/** The contents in base64, by path. Rejects with a message for the user. */
export async function readFolder({ name, files }: Folder): Promise<Record<string, string>> {
  const found: [string, File][] = [];
  let bytes = 0;
  for await (const [path, file] of files) {
    bytes += file.size;
    if (found.push([path, file]) > FILES_MAX || bytes > BYTES_MAX) throw new Error(`${name}: ${text("folderTooLarge")}`);
  }
  return Object.fromEntries(await Promise.all(found.map(async ([path, file]) => [path, await base64(file)])));
}
