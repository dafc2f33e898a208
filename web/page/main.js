// Connects the simulation with the two views, the address, the storage and the menu.

import isClass from "./class-mode.js";
import * as classroom from "./class.js";
import { download, onFile, onFolder, readText } from "./files.js";
import { readFolder } from "./folder.js";
import { fromLink, LINK_PREFIX, toLink } from "./link.js";
import { Simulation } from "./simulation.js";
import { load, loadAll, onStoredByOtherTab, setAside, store } from "./storage.js";
import { browserLanguage, text, translatePage } from "./texts.js";

/** How far a lesson is rewound after the first, second and third crash in a row. After the fourth it is closed. */
const REWIND_SECONDS = [null, 1, 60];
/** The start of the key under which a lesson's attempt is kept when another takes its place. */
const REPLACED_PREFIX = "replaced-attempt:";
/** Crashes that are further apart are not in a row. */
const CRASH_INTERVAL_MILLIS = 120_000;

const $ = (selector) => document.querySelector(selector);
const send = (request) => simulation.send(request);
const attemptKey = (lesson) => `attempt:${lesson}`;
const prefersLight = matchMedia("(prefers-color-scheme: light)");
const prefersStillness = matchMedia("(prefers-reduced-motion: reduce)");

/** The lessons of the site's publisher. They are fetched while the module is. */
const ownLessons = isClass ? Promise.resolve([]) : loadLessons();

let simulation;
const views = {};
const isPhone = matchMedia("(max-width: 700px), (pointer: coarse)").matches;
let viewName = load("view") ?? (isPhone ? "text" : "terminal");
/** The last response. */
let state;
/** The type of the request by which the page, and not the learner at home, is opening a lesson. */
let opening = null;
/** The lesson to go on with after a crash. */
let recoverable = null;
let crashes = { count: 0, at: 0 };
let hasWarnedOfStorage = false;

function notify(...lines) {
  // start.js has named the cause of whatever fails now.
  if (document.documentElement.classList.contains("failed")) return;
  $("#notice").hidden = false;
  $("#notice p").textContent = lines.filter(Boolean).join("\n");
}

/** @param {number | null} percent null hides the bar */
function showProgress(percent) {
  $("#loading").hidden = percent === null;
  if (percent !== null) $("progress").value = percent;
}

function keep(key, value) {
  if (store(key, value) || hasWarnedOfStorage) return;
  hasWarnedOfStorage = true;
  notify(text("notStored"));
}

/** Once, when there is something to lose. All browsers on iOS are WebKit; an installed page keeps its storage. */
function warnOfSafari() {
  const isWebKit = navigator.vendor === "Apple Computer, Inc.";
  if (!isWebKit || isClass || matchMedia("(display-mode: standalone)").matches || load("safari-warning")) return;
  store("safari-warning", "shown");
  notify(text("safariForgets"));
}

function onResponse(response) {
  const previous = state;
  state = response;
  const { lesson, replayPercent } = response;
  if (response.language !== document.documentElement.lang) translatePage(response.language);
  if (response.error) notify(response.error);
  if (response.progress) keep("progress", response.progress);
  if (response.progress && lesson !== null) warnOfSafari();
  showProgress(replayPercent);
  views[viewName]?.show(response);
  $("#export-attempt").disabled = $("#link").disabled = lesson === null;
  if (["title", "language", "isFinished", "nextLesson", "isViewing"].some((field) => response[field] !== previous[field])) showLesson();

  for (const [name, attempt] of Object.entries(response.replacedAttempts)) store(REPLACED_PREFIX + name, attempt);
  for (const [name, attempt] of Object.entries(response.attempts)) keepAttempt(name, attempt);
  if (response.seat) keep(classroom.SEAT_KEY, response.seat);
  // A module that has crashed meanwhile drops the reply.
  const caller = simulation;
  for (const call of response.calls) classroom.perform(call).then((reply) => caller.send(reply));
  if (!isClass && !response.isViewing && (lesson !== previous.lesson || previous.isViewing)) {
    store("lesson", lesson);
    if (lesson !== null) store("last-lesson", lesson);
    recoverable = lesson;
    showAddress();
  }
}

/** If the storage is full, the attempts that were replaced make room for the one that is being played. */
function keepAttempt(lesson, attempt) {
  if (store(attemptKey(lesson), attempt)) return;
  for (const name of Object.keys(loadAll(REPLACED_PREFIX))) {
    store(REPLACED_PREFIX + name, null);
    if (store(attemptKey(lesson), attempt)) return;
  }
  keep(attemptKey(lesson), attempt);
}

/** The title of the tab, and at the end of a lesson the ways to go on. */
function showLesson() {
  const { title, isFinished, nextLesson, isViewing } = state;
  document.title = title === null ? text("title") : `${title} · podlab`;
  $("#ending").hidden = !isFinished || isViewing;
  $("#ending p").textContent = `✔ ${text("finished")} ${title}`;
  $("#next").hidden = nextLesson === null;
  $("#next").textContent = nextLesson;
}

/** In the history a lesson always comes right after home, so that Back leads there. */
function showAddress() {
  const home = location.pathname + location.search;
  const followsHome = history.state?.followsHome;
  if (state.lesson === null) return followsHome ? history.pushState(null, "", home) : history.replaceState(null, "", home);

  const address = `${home}#${encodeURIComponent(state.lesson)}`;
  if (followsHome) return history.replaceState(history.state, "", address);
  history.replaceState(null, "", home);
  history.pushState({ followsHome: true }, "", address);
}

function onAddressChanged() {
  if (location.hash) return followAddress();
  if (state.hasUnsavedWork && !confirm(text("leaveUnsaved"))) return showAddress();
  send({ type: "home" });
}

/** @returns {Promise<boolean>} whether the module has accepted the request */
async function open(request) {
  opening = request.type;
  const { error } = await send(request);
  opening = null;
  return !error;
}

async function resume(lesson, rewindSeconds) {
  recoverable = lesson;
  const isResumed = await open({ type: "resume", attempt: load(attemptKey(lesson)), rewindSeconds });
  if (!isResumed) setAside(attemptKey(lesson));
  return isResumed;
}

/** `#NAME` goes on with a lesson or begins it; `#NAME@30s` begins it, paused at that instant; `#attempt=…` shows an attempt. */
async function followAddress() {
  if (location.hash.startsWith(LINK_PREFIX)) {
    const view = (attempt) => open({ type: "viewAttempt", file: "link", text: attempt });
    return fromLink(location.hash).then(view, (error) => notify(error.message));
  }
  // Unlike decodeURIComponent, this accepts a stray percent sign.
  const [linked, at] = new URLSearchParams(`link=${location.hash.slice(1)}`).get("link").split("@");
  const name = linked || (state.lesson === null && load("lesson"));
  const goesOn = name && load(attemptKey(name)) && !(at && confirm(text("replace")));
  const isResumed = goesOn && (await resume(name));
  if (!isResumed && linked) await open({ type: "open", name, at });
  if (state.replayPercent === null) showAddress();
}

/** @returns {Promise<{file: string, text: string}[]>} */
async function loadLessons() {
  try {
    return (await (await fetch("lessons.json", { cache: "no-cache" })).json()).lessons;
  } catch (error) {
    notify(text("noLessons"), error.message);
    return [];
  }
}

/** Only now, so that the service worker finds the module in the HTTP cache. Without one the page works, but only online. */
function onDownloaded() {
  // A class has none, since the page must have the version of the server.
  if (isClass) return;
  navigator.serviceWorker?.register("service-worker.js").catch(console.warn);
  navigator.serviceWorker?.ready.then(() => navigator.serviceWorker.register("manual-worker.js", { scope: "docs" })).catch(console.warn);
}

async function startSimulation() {
  state = { lesson: null, replayPercent: null };
  opening = null;
  simulation = new Simulation({ onDownload: showProgress, onDownloaded, onResponse, onCrash });
  const { error } = await send({ type: "start", progress: load("progress"), language: navigator.language });
  if (error) setAside("progress");
  tellTime();
  applyMotion();
  // The hall of 5,000 servers takes hundreds of megabytes.
  send({ type: "chooseSize", isSmall: isPhone || navigator.deviceMemory < 4 });
  if (!isClass) await send({ type: "keepAttempts", attempts: loadAll(attemptKey("")), last: load("last-lesson") });
  const lessons = await ownLessons;
  if (lessons.length > 0) await send({ type: "addLessons", lessons });
}

/** @param {object} request the result of `classroom.enter` */
async function enterClass(request) {
  // The list of seats is a screen.
  if (request.type === "teach") viewName = "terminal";
  if (!(await open(request))) classroom.leave();
}

async function onCrash(kind, detail) {
  // The open lesson is not to blame for a file that was dropped on it, nor the teacher's app for a seat.
  const isTeacher = isClass && classroom.isTeacher();
  const isRepeated = !isTeacher && !["openFile", "openFolder", "viewAttempt"].includes(opening) && Date.now() - crashes.at < CRASH_INTERVAL_MILLIS;
  crashes = { count: isRepeated ? crashes.count + 1 : 0, at: Date.now() };
  const rewindSeconds = REWIND_SECONDS[crashes.count];
  const hasAttempt = recoverable !== null && load(attemptKey(recoverable)) !== null;
  const goesOn = hasAttempt && crashes.count < REWIND_SECONDS.length;
  const hasLoaded = "language" in state && kind !== "notLoaded";
  notify(text(kind), hasLoaded && goesOn && text(isRepeated ? "rewound" : "recovered"), hasLoaded && isTeacher && text("seatFails"), detail);
  if (!hasLoaded || (isClass && crashes.count >= REWIND_SECONDS.length)) return showProgress(null);
  // Going on from an earlier instant replaces the stored attempt with a shorter one. The first rewind has the whole.
  if (!isClass && hasAttempt && crashes.count === 1) keep("crashed-attempt", load(attemptKey(recoverable)));
  await startSimulation();
  // Without the saved inputs a seat gets what the server has, which may be a lesson that the teacher has sent anew.
  if (isClass && isRepeated) classroom.forgetInputs();
  if (isClass) await enterClass(await classroom.enter());
  else if (goesOn) await resume(recoverable, rewindSeconds);
  else if (hasAttempt) setAside(attemptKey(recoverable));
  await showView(viewName);
}

/** A view is loaded when it is first needed: a phone never downloads xterm.js before the lesson is there. */
async function loadView(name) {
  const { TextView, TerminalView } = await (name === "text" ? import("./text-view.js") : import("./terminal-view.js"));
  return (views[name] ??= new (TextView ?? TerminalView)(send));
}

async function showView(name) {
  const view = await loadView(name);
  viewName = name;
  document.body.dataset.view = name;
  for (const other of Object.values(views)) other.element.hidden = other !== view;
  $("#view").dataset.text = name === "text" ? "terminalView" : "textView";
  translatePage();
  view.focus();
  await view.connect();
}

function applyTheme() {
  const chosen = load("theme");
  document.documentElement.classList.toggle("light", chosen ? chosen === "light" : prefersLight.matches);
  views.terminal?.applyTheme();
}

function applyMotion() {
  send({ type: "reduceMotion", isReduced: prefersStillness.matches });
}

/** @param {File} file a scenario, an attempt, or a progress.json */
async function openFile(file) {
  $("#notice").hidden = true;
  const contents = await readText(file).catch((error) => notify(error.message));
  if (contents === undefined) return;
  const request = { file: file.name, text: contents };
  const isAttempt = /^\s*\{[^\n]*"format": ?"podlab.dev\/attempt"/.test(contents);
  if (!isAttempt && file.name.endsWith(".json") && !contents.includes('"apiVersion"')) {
    const { error } = await send({ type: "mergeProgress", ...request });
    if (!error) notify(text("imported"));
  } else if (!isClass) {
    showProgress(0);
    await open({ type: isAttempt ? "viewAttempt" : "openFile", ...request });
  }
}

/** @param {import("./folder.js").Folder} folder a lesson with its files, a Killercoda scenario, or a course of either */
async function openFolder(folder) {
  if (isClass) return;
  $("#notice").hidden = true;
  const files = await readFolder(folder).catch((error) => notify(error.message));
  if (!files) return;
  showProgress(0);
  const isOpened = await open({ type: "openFolder", name: folder.name, files });
  // The text view prints the list of lessons only when it begins.
  if (isOpened && state.lesson === null) await showView(viewName);
}

$("#view").onclick = () => {
  store("view", viewName === "text" ? "terminal" : "text");
  showView(load("view"));
};
$("#theme").onclick = () => {
  store("theme", document.documentElement.classList.contains("light") ? "dark" : "light");
  applyTheme();
};
$("#open").onclick = $("#import").onclick = () => $("#file").click();
$("#open-folder").onclick = () => $("#folder").click();
$("#export").onclick = () => download("progress.json", load("progress") ?? "{}");
$("#export-attempt").onclick = async () => {
  const { lesson, exported } = await send({ type: "exportAttempt", isForLink: false });
  download(`${lesson}.jsonl`, exported);
};
$("#next").onclick = () => {
  send({ type: "nextLesson" });
  views[viewName]?.focus();
};
$("#link").onclick = $("#share").onclick = async () => {
  const { exported } = await send({ type: "exportAttempt", isForLink: true });
  const link = await toLink(exported).catch((error) => notify(error.message));
  if (!link) return;
  notify(text("linkReady"), link);
  // It can still be copied from the notice.
  navigator.clipboard?.writeText(link).catch(console.warn);
};
$("#leave").onclick = () => confirm(text("leaveQuestion")) && classroom.leave();
$("#menu").onclick = () => {
  $("#menu").hidePopover();
  views[viewName]?.focus();
};
$("#notice button").onclick = () => {
  $("#notice").hidden = true;
  views[viewName]?.focus();
};
prefersLight.onchange = applyTheme;
prefersStillness.onchange = applyMotion;
document.onvisibilitychange = () => send({ type: "focus", hasFocus: !document.hidden });
onFile($("#file"), openFile);
onFolder($("#folder"), openFolder);

/** The review goes by the calendar, which the simulation cannot read. */
function tellTime() {
  simulation?.send({ type: "clock", seconds: Math.floor(Date.now() / 1000) });
}
setInterval(tellTime, 60_000);

onStoredByOtherTab("progress", (progress) => send({ type: "mergeProgress", file: "progress", text: progress }));
onStoredByOtherTab(attemptKey(""), (attempt, lesson) => send({ type: "attemptStored", lesson, text: attempt }));
addEventListener("hashchange", isClass ? () => location.reload() : onAddressChanged);
addEventListener("beforeunload", (event) => {
  if (state.hasUnsavedWork) event.preventDefault();
});

applyTheme();
translatePage(browserLanguage());
document.documentElement.classList.toggle("class", isClass);
// Not awaited: after a crash in here, `onCrash` takes over.
Promise.all([isClass && classroom.enter(), startSimulation(), loadView(viewName)])
  .then(([request]) => (isClass ? enterClass(request) : followAddress()))
  .then(() => showView(viewName))
  .catch((error) => notify(text("notLoaded"), error.message));
dispatchEvent(new Event("podlab-started"));
