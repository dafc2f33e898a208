// Connects the simulation with what the page shows, with the address and with the storage.

import isClass from "site:class-mode.js";
import type { Command, LessonFile, Request, Response } from "./protocol.ts";
import { type CrashKind, Simulation } from "./simulation/simulation.ts";
import * as classroom from "./site/class.ts";
import { publishedCover } from "./site/cover.ts";
import { downloadBytes, fetchForSimulation } from "./site/files.ts";
import { fromLink, LINK_PREFIX } from "./site/link.ts";
import { stopRecording } from "./site/recording.ts";
import { keep, load, loadAll, onStoredByOtherTab, setAside, store } from "./site/storage.ts";
import {
  apply,
  hasUnsavedText,
  isSilent,
  lesson,
  lessonLanguage,
  messageOf,
  notice,
  notify,
  parts,
  replace,
  view,
  waiting,
  warnsOfSafari,
} from "./state.ts";
import { language, text } from "./texts.ts";

/** How far a lesson is rewound after the first, second and third crash in a row. After the fourth it is closed. */
const REWIND_SECONDS = [null, 1, 60];
/** The start of the key under which a lesson's attempt is kept when another takes its place. */
const REPLACED_PREFIX = "replaced-attempt:";
/** Crashes that are further apart are not in a row. */
const CRASH_INTERVAL_MILLIS = 120_000;

/** The only attempts that the page of a class stores are the teacher's demonstrations. */
const attemptKey = (name: string) => (isClass ? classroom.DEMONSTRATION_PREFIX : "attempt:") + name;
const prefersStillness = matchMedia("(prefers-reduced-motion: reduce)");
const isPhone = matchMedia("(max-width: 700px), (pointer: coarse)").matches;

/** The lessons of the site's publisher. They are fetched while the module is. */
const ownLessons = loadLessons();

let simulation: Simulation;
/** Settled once the module has been told all that the page knows, and shows its first screen. */
let started: Promise<unknown>;
/** The last response. */
let last: Response | null = null;
/** The type of the request by which the page, and not the learner at home, is opening a lesson. */
let opening: Request["type"] | null = null;
/** The lesson to go on with after a crash. */
let recoverable: string | null = null;
let crashes = { count: 0, at: 0 };
/** What was said of the last crash. It goes when the learner moves on. */
let crashNotice: typeof notice.value = null;
/** Home does not need the module, so its download is shown only once somebody waits for it. */
const download = { percent: 0, isAwaited: false };
/** The terminal view, while it is shown. */
let terminal: { show(response: Response): void; connect(): Promise<unknown> } | null = null;
/** The room that the page has last measured. A new module has to be told again. */
let lastResize: Command | null = null;

/** Sends a request at once, even while the module is being started. */
export const send = (request: Request) => simulation.send(request);

/** For a learner who is faster than the download, which is shown meanwhile. */
export function whenStarted() {
  awaitDownload();
  return started;
}

export async function ask(request: Request) {
  await whenStarted();
  return send(request);
}

export function perform(command: Command) {
  if (command.do === "resize") lastResize = command;
  return ask({ type: "command", command });
}

function awaitDownload() {
  download.isAwaited = true;
  if (!last) waiting.value = { percent: download.percent, isForDownload: true };
}

function onDownload(percent: number) {
  download.percent = percent;
  if (download.isAwaited) awaitDownload();
}

function onSlow() {
  waiting.value ??= { isForDownload: false };
}

function onSilent() {
  isSilent.value = true;
}

export function keepWaiting() {
  isSilent.value = false;
  simulation.keepWaiting();
}

export const stopSimulation = () => simulation.stop();

/** If the storage is full, the attempts that were replaced make room for the one that is being played. */
function keepAttempt(name: string, attempt: string) {
  if (isClass) store(classroom.LAST_DEMONSTRATION_KEY, name);
  if (store(attemptKey(name), attempt)) return;
  for (const replaced of Object.keys(loadAll(REPLACED_PREFIX))) {
    store(REPLACED_PREFIX + replaced, null);
    if (store(attemptKey(name), attempt)) return;
  }
  keep(attemptKey(name), attempt);
}

/** Once, when there is something to lose. All browsers on iOS are WebKit; an installed page keeps its storage. */
function warnOfSafari() {
  const isWebKit = navigator.vendor === "Apple Computer, Inc.";
  if (!isWebKit || isClass || matchMedia("(display-mode: standalone)").matches || load("safari-warning")) return;
  store("safari-warning", "shown");
  warnsOfSafari.value = true;
}

function onResponse(request: Request, response: Response) {
  const previous = last;
  last = response;
  isSilent.value = false;
  show(request, response);

  if (response.progress) keep("progress", response.progress);
  if (response.progress && response.lesson !== null) warnOfSafari();
  for (const [name, attempt] of Object.entries(response.replacedAttempts)) store(REPLACED_PREFIX + name, attempt);
  for (const [name, attempt] of Object.entries(response.attempts)) keepAttempt(name, attempt);
  if (response.seat) keep(classroom.SEAT_KEY, response.seat);

  // A module that has crashed meanwhile drops the reply.
  const caller = simulation;
  for (const call of response.calls) classroom.perform(call).then((reply) => caller.send(reply));
  if (response.download) fetchForSimulation(response.download).then((reply) => caller.send(reply));
  for (const [path, contents] of Object.entries(response.saved)) downloadBytes(path, contents);

  const hasMoved = response.lesson !== (previous?.lesson ?? null) || previous?.isViewing;
  if (!isClass && hasMoved && notice.value === crashNotice && response.lesson !== recoverable) notice.value = null;
  if (!isClass && !response.isViewing && hasMoved) {
    store("lesson", response.lesson);
    if (response.lesson !== null) store("last-lesson", response.lesson);
    recoverable = response.lesson;
    showAddress();
  }
}

function show(request: Request, response: Response) {
  const { lesson: name, title, isFinished, isViewing, replayPercent, changes } = response;
  language.value = response.language;
  lessonLanguage.value = response.lessonLanguage ?? undefined;
  if (response.error) notify(response.error);
  waiting.value =
    replayPercent === null ? null : { percent: replayPercent, isForDownload: false, offersFreshStart: response.offersFreshStart };

  const course = changes.catalogue?.cover ?? parts.catalogue.value?.cover ?? publishedCover;
  const tabTitle = title === null ? (course?.title ?? text("title")) : `${title} · ${course?.title ?? "podlab"}`;
  if (document.title !== tabTitle) document.title = tabTitle;
  const now = name === null ? null : { name, isFinished, isViewing };
  if (JSON.stringify(now) !== JSON.stringify(lesson.value)) lesson.value = now;

  terminal?.show(response);
  // The recording plays on until the live cluster has its first picture.
  if (changes.showcase || name !== null) stopRecording();
  if (request.type === "pageView") replace(changes);
  else apply(changes);
}

/** In the history a lesson always comes right after home, so that Back leads there. */
function showAddress() {
  const home = location.pathname + location.search;
  const followsHome = history.state?.followsHome;
  const name = last?.lesson ?? null;
  if (name === null) return followsHome ? history.pushState(null, "", home) : history.replaceState(null, "", home);

  const address = `${home}#${encodeURIComponent(name)}`;
  if (followsHome) return history.replaceState(history.state, "", address);
  history.replaceState(null, "", home);
  history.pushState({ followsHome: true }, "", address);
}

export function goHome() {
  if (hasUnsavedWork() && !confirm(text("leaveUnsaved"))) return showAddress();
  ask({ type: "home" });
}

async function onAddressChanged() {
  if (!location.hash) return goHome();
  await whenStarted();
  // The start may have followed this very address meanwhile.
  if (last?.isViewing || location.hash !== `#${encodeURIComponent(last?.lesson ?? "")}`) followAddress();
}

/** Returns whether the module has accepted the request. */
export async function open(request: Request) {
  opening = request.type;
  const { error } = await send(request);
  opening = null;
  return !error;
}

/** The same for a file of the learner's. */
export async function openOwn(request: Request) {
  await whenStarted();
  waiting.value = { percent: 0, isForDownload: false };
  return open(request);
}

async function resume(name: string, rewindSeconds?: number | null) {
  recoverable = name;
  const isResumed = await open({ type: "resume", attempt: load(attemptKey(name)) ?? "", rewindSeconds });
  if (!isResumed) setAside(attemptKey(name));
  return isResumed;
}

/**
 * `#NAME` goes on with a lesson or begins it; `#NAME@30s` begins it, paused at that instant;
 * `#lab/NAME` causes a failure; `#attempt=…` shows an attempt.
 */
async function followAddress() {
  if (location.hash.startsWith(LINK_PREFIX)) {
    const watch = (attempt: string) => open({ type: "viewAttempt", file: "link", text: attempt });
    return fromLink(location.hash).then(watch, (error) => notify(messageOf(error)));
  }
  // Unlike decodeURIComponent, this accepts a stray percent sign.
  const [address = "", at] = (new URLSearchParams(`link=${location.hash.slice(1)}`).get("link") ?? "").split("@");
  const [linked, failure] = address.startsWith("lab/") ? address.split("/") : [address];
  const name = linked || (!last?.lesson && load("lesson"));
  const goesOn = name && load(attemptKey(name)) && !(at && confirm(text("replace")));
  const isResumed = goesOn && (await resume(name));
  if (!isResumed && linked) await open({ type: "open", name: linked, at });
  if (last?.replayPercent === null) showAddress();
  if (failure) await cause(failure);
}

/** Chooses a failure in the lab's list, as a learner would. */
async function cause(failure: string) {
  while (typeof last?.replayPercent === "number") await new Promise((resolve) => setTimeout(resolve, 100));
  perform({ do: "press", key: "fault" });
  perform({ do: "filter", text: failure });
  perform({ do: "toStory", key: "enter" });
}

async function loadLessons(): Promise<{ lessons: LessonFile[]; course?: string }> {
  if (isClass) return { lessons: [] };
  try {
    return await (await fetch("lessons.json", { cache: "no-cache" })).json();
  } catch (error) {
    notify(text("noLessons"), messageOf(error));
    return { lessons: [] };
  }
}

/** Only now, so that the service worker need not download the module again. Without one the page works, but only online. */
function onDownloaded() {
  // A class has none, since the page must have the version of the server.
  if (isClass) return;
  navigator.serviceWorker?.register("service-worker.js").catch(console.warn);
  const registerManual = () => navigator.serviceWorker.register("manual-worker.js", { scope: "docs" });
  navigator.serviceWorker?.ready.then(registerManual).catch(console.warn);
}

async function startSimulation() {
  last = null;
  opening = null;
  simulation = new Simulation({ onDownload, onDownloaded, onSlow, onSilent, onResponse, onCrash });
  const progress = load("progress");
  const { error } = await send({ type: "start", progress, language: navigator.language });
  if (error) {
    // The response may have replaced it already, with the part that is intact.
    setAside("progress", progress);
    await send({ type: "start", progress: load("progress"), language: navigator.language });
    notify(text("progressSetAside"), error);
  }
  tellTime();
  tellMotion();
  // The hall of 5,000 servers takes hundreds of megabytes.
  const { deviceMemory = 8 } = navigator as { deviceMemory?: number };
  send({ type: "chooseSize", isSmall: isPhone || deviceMemory < 4 });
  if (!isClass) await send({ type: "keepAttempts", attempts: loadAll(attemptKey("")), last: load("last-lesson") });
  const { lessons, course } = await ownLessons;
  if (lessons.length > 0) await send({ type: "addLessons", lessons, course });
}

async function enterClass(request: Request) {
  if (!(await open(request))) classroom.leave();
}

async function onCrash(kind: CrashKind, detail: string) {
  isSilent.value = false;

  // The open lesson is not to blame for a file that was dropped on it, nor the teacher's app for a seat.
  const isTeacher = isClass && classroom.isTeacher();
  const isOfFile = opening === "openFile" || opening === "openFolder" || opening === "viewAttempt";
  const isRepeated = !isTeacher && !isOfFile && Date.now() - crashes.at < CRASH_INTERVAL_MILLIS;
  crashes = { count: isRepeated ? crashes.count + 1 : 0, at: Date.now() };

  const name = recoverable;
  const attempt = name === null ? null : load(attemptKey(name));
  const goesOn = attempt !== null && crashes.count < REWIND_SECONDS.length;
  const hasLoaded = last !== null && kind !== "notLoaded";
  const outcome = hasLoaded && goesOn && text(isRepeated ? "rewound" : "recovered");
  notify(text(kind), outcome, hasLoaded && isTeacher && text("seatFails"), detail);
  if (!hasLoaded || (isClass && crashes.count >= REWIND_SECONDS.length)) {
    download.isAwaited = false;
    waiting.value = null;
    return;
  }

  // Going on from an earlier instant replaces the stored attempt with a shorter one. The first rewind has the whole.
  if (!isClass && attempt !== null && crashes.count === 1) store("crashed-attempt", attempt);
  crashNotice = notice.value;
  const restart = async () => {
    await startSimulation();
    // Without the saved inputs a seat gets what the server has, which may be a lesson that the teacher has sent anew.
    if (isClass && isRepeated) classroom.forgetInputs();
    if (isClass) await enterClass(await classroom.enter());
    else if (name !== null && goesOn) await resume(name, REWIND_SECONDS[crashes.count]);
    else if (name !== null && attempt !== null) setAside(attemptKey(name));
    await connectView();
  };
  started = restart();
}

/** xterm.js is loaded only for those who choose the terminal view. */
async function connectView() {
  if (view.value === "terminal") {
    const { TerminalView } = await import("./terminal/terminal-view.ts");
    terminal ??= new TerminalView(send);
    return terminal.connect();
  }
  const connected = send({ type: "pageView" });
  return lastResize ? send({ type: "command", command: lastResize }) : connected;
}

export async function chooseView(chosen: typeof view.value) {
  store("view", chosen);
  await whenStarted();
  view.value = chosen;
  await connectView();
}

function tellMotion() {
  send({ type: "reduceMotion", isReduced: prefersStillness.matches });
}

/** The review goes by the calendar, which the simulation cannot read. */
function tellTime() {
  send({ type: "clock", seconds: Math.floor(Date.now() / 1000) });
}

/** Returns whether the page begins at home. */
export function start() {
  // Earlier releases stored "text" for what the page has replaced.
  view.value = load("view") === "terminal" ? "terminal" : "page";
  const beginsAtHome = !isClass && !location.hash && !load("lesson") && view.value === "page";
  // Only the module can list the lessons of a published course.
  if (!beginsAtHome || publishedCover) awaitDownload();

  // After a crash in here, `onCrash` takes over.
  started = Promise.all([isClass && classroom.enter(), startSimulation()])
    .then(([request]): Promise<unknown> => (request ? enterClass(request) : followAddress()))
    .then(connectView);
  started.catch((error) => notify(text("notLoaded"), messageOf(error)));

  setInterval(tellTime, 60_000);
  prefersStillness.onchange = tellMotion;
  document.onvisibilitychange = () => send({ type: "focus", hasFocus: !document.hidden });
  onStoredByOtherTab("progress", (progress) => send({ type: "mergeProgress", file: "progress", text: progress }));
  onStoredByOtherTab(attemptKey(""), (attempt, name) => send({ type: "attemptStored", lesson: name, text: attempt }));
  addEventListener("hashchange", isClass ? () => location.reload() : onAddressChanged);
  return beginsAtHome;
}

export const hasUnsavedWork = () => hasUnsavedText.value || (last?.hasUnsavedWork ?? false);
