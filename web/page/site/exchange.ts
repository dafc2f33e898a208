// What the learner gives to the page and takes from it: scenarios, folders, attempts, progress and their own files.

import isClass from "site:class-mode.js";
import { ask, openOwn } from "../app.ts";
import { lesson, messageOf, notice, notify } from "../state.ts";
import { text } from "../texts.ts";
import { download, readText } from "./files.ts";
import { droppedFolder, type Folder, readFolder } from "./folder.ts";
import { toLink } from "./link.ts";
import { load } from "./storage.ts";

const tell = (error: unknown) => notify(messageOf(error));

/** While a lesson is open, all files but podlab's own go to its home folder. Otherwise the first is opened. */
export async function openFiles(files: File[]) {
  notice.value = null;
  const [first] = files;
  if (!first) return;
  if (lesson.value === null || (files.length === 1 && (await isPodlabs(first)))) return openFile(first);

  const contents = await readFolder({ name: first.name, files: files.map((file) => [file.name, file]) }).catch(tell);
  if (contents) await ask({ type: "addFiles", files: contents });
}

/** Whether it is a scenario, an attempt or a progress.json. Without its other bytes, the ASCII of any encoding can be searched. */
async function isPodlabs(file: File) {
  const start = (await file.slice(0, 100_000).text()).replace(/[^!#-&(-~]/g, "");
  return /(apiVersion|format):podlab\.dev\/|kind:Scenario/.test(start) || /^progress.*\.json$/.test(file.name);
}

/** Opens a scenario or an attempt, or merges a progress.json. */
async function openFile(file: File) {
  const contents = await readText(file).catch(tell);
  if (contents === undefined) return;

  const request = { file: file.name, text: contents };
  const isAttempt = /^\s*\{[^\n]*"format": ?"podlab.dev\/attempt"/.test(contents);
  if (!isAttempt && file.name.endsWith(".json") && !contents.includes('"apiVersion"')) {
    const { error } = await ask({ type: "mergeProgress", ...request });
    if (!error) notify(text("imported"));
  } else if (!isClass) {
    await openOwn({ type: isAttempt ? "viewAttempt" : "openFile", ...request });
  }
}

/** Opens a lesson with its files, a Killercoda scenario, or a course of either. Any other folder goes to the open lesson. */
export async function openFolder(folder: Folder) {
  if (isClass) return;
  notice.value = null;
  const files = await readFolder(folder).catch(tell);
  if (files) await openOwn({ type: "openFolder", name: folder.name, files });
}

/** Also opens text that is pasted at home, if it has manifests or a scenario. */
export function acceptDrops() {
  addEventListener("paste", (event) => {
    const pasted = event.clipboardData?.getData("text/plain") ?? "";
    if (isClass || lesson.value !== null || !/\bapiVersion\b/.test(pasted)) return;
    event.preventDefault();
    openFile(new File([pasted], "pasted.yaml"));
  });
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    if (!event.dataTransfer?.files[0]) return;
    event.preventDefault();

    const entry = [...event.dataTransfer.items].find(({ kind }) => kind === "file")?.webkitGetAsEntry();
    if (entry?.isDirectory) openFolder(droppedFolder(entry as FileSystemDirectoryEntry));
    else openFiles([...event.dataTransfer.files]);
  });
}

export function exportProgress() {
  download("progress.json", load("progress") ?? "{}");
}

/** An attempt with private data is exported only once the user has agreed to it. */
async function requestAttempt(isForLink: boolean) {
  const response = await ask({ type: "exportAttempt", isForLink, isAgreed: false });
  if (response.exportQuestion === null || !confirm(response.exportQuestion)) return response;
  return ask({ type: "exportAttempt", isForLink, isAgreed: true });
}

export async function exportAttempt() {
  const { lesson, exported } = await requestAttempt(false);
  if (exported !== null) download(`${lesson}.jsonl`, exported);
}

export async function linkToAttempt() {
  const { exported } = await requestAttempt(true);
  const link = exported !== null && (await toLink(exported).catch(tell));
  if (!link) return;
  notice.value = { text: text("linkReady"), link };
  // It can still be copied from the notice.
  navigator.clipboard?.writeText(link).catch(console.warn);
}
