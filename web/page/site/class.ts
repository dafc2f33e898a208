// The page in a class: the form to join it, and the module's requests to its server.

import { signal } from "@preact/signals";
import type { Call, Request } from "../protocol.ts";
import { type TextId, text } from "../texts.ts";
import { keep, load, loadAll, setAside, store } from "./storage.ts";

// As `Transport` in src/learning/classroom/connection.rs asks.
const CALL_INTERVAL_MILLIS = 100;
const RETRY_MILLIS = 1000;
const RETRY_DELAY_MIN_MILLIS = 300;
const TIMEOUT_MILLIS = 30_000;
const TEACH_PREFIX = "#teach=";
const SEAT_PREFIX = "#seat=";

/** Several classes may share an origin. */
export const SEAT_KEY = `seat:${location.pathname}`;
/** The module begins the rest of a demonstration's key with the code of its class. */
export const DEMONSTRATION_PREFIX = "demonstration:";
export const LAST_DEMONSTRATION_KEY = `last-demonstration:${location.pathname}`;
const TEACHER_KEY = `podlab:teacher:${location.pathname}`;
/** The id of a text that says why the form is shown again. */
const REFUSAL_KEY = `podlab:refusal:${location.pathname}`;
/** The texts for the statuses of a refused join. With any other, the server's own text is shown. */
const JOIN_REFUSALS: Record<number, TextId> = { 403: "wrongCode", 410: "classEnded", 422: "nameOnRoster" };
const nextStart = { poll: 0, action: 0 };
const randomNumbers = (count: number) => crypto.getRandomValues(new Uint32Array(count));

/** The form to join the class, while it is shown. */
export const joinForm = signal<{ code: string; refusal: string; submit(code: string, name: string): void } | null>(null);

/** The status is 0 if no answer came. */
async function post(path: string, secret: string, body: string) {
  try {
    const headers = { Authorization: `Bearer ${secret}`, "Content-Type": "application/json" };
    const response = await fetch(path, { method: "POST", headers, body, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    return { status: response.status, body: await response.text() };
  } catch {
    return { status: 0, body: "" };
  }
}

const askToJoin = (code: string, name: string, nonce: string) =>
  post("api/join", "", JSON.stringify({ code, name, nonce, podlab: PODLAB_VERSION }));

/** Returns the request that gives the module the reply. */
export async function perform({ channel, path, secret, body }: Call): Promise<Request> {
  const wait = nextStart[channel] - performance.now();
  if (wait > 0) await new Promise((resolve) => setTimeout(resolve, wait));
  nextStart[channel] = performance.now() + CALL_INTERVAL_MILLIS;
  const reply = await post(path, secret, body);
  if (reply.status !== 200)
    nextStart[channel] = Math.max(nextStart[channel] + RETRY_MILLIS, performance.now() + RETRY_DELAY_MIN_MILLIS);
  // The secret is mistyped or of last week's class, or the seat was removed. One that the database has lost is taken back
  // without a refusal.
  if (reply.status === 401) {
    sessionStorage.setItem(REFUSAL_KEY, isTeacher() ? "wrongSecret" : "unknownSeat");
    return new Promise(leave);
  }
  return { type: "reply", channel, ...reply };
}

export const isTeacher = () => sessionStorage.getItem(TEACHER_KEY) !== null;

export function forgetInputs() {
  const seat = load(SEAT_KEY);
  if (seat) store(SEAT_KEY, JSON.stringify({ ...JSON.parse(seat), attempt: null }));
}

/** Forgets the seat on this device and shows the form again. */
export function leave() {
  // Both channels may be refused, and the second must not set aside a seat of the teacher's browser.
  const wasTeacher = isTeacher();
  addEventListener("pagehide", () =>
    wasTeacher ? sessionStorage.removeItem(TEACHER_KEY) : load(SEAT_KEY) && setAside(SEAT_KEY),
  );
  location.reload();
}

/** Returns the request that makes the module a seat or the teacher's app. */
export async function enter(): Promise<Request> {
  const [client = 0] = randomNumbers(1);
  if (location.hash.startsWith(TEACH_PREFIX)) {
    // The address bar may be on the projector.
    sessionStorage.setItem(TEACHER_KEY, location.hash.slice(TEACH_PREFIX.length));
    history.replaceState(null, "", location.pathname);
  }
  if (location.hash.startsWith(SEAT_PREFIX)) await followLink(location.hash.slice(SEAT_PREFIX.length));
  const secret = sessionStorage.getItem(TEACHER_KEY);
  if (secret)
    return { type: "teach", secret, client, demonstrations: loadAll(DEMONSTRATION_PREFIX), last: load(LAST_DEMONSTRATION_KEY) };
  const seat = load(SEAT_KEY) ?? JSON.stringify({ version: 1, secret: await join(location.hash.slice(1)) });
  keep(SEAT_KEY, seat);
  return { type: "join", seat, client };
}

/** Makes the seat of a person's own link that of this browser, where somebody else may have sat before. */
async function followLink(code: string) {
  const { status, body } = await askToJoin(code, "", "");
  // With 400 the link may be right: the page has another version than the server, which says so.
  const serversText = status === 400 ? body : "";
  const refusal = status === 410 ? "classEnded" : "unknownLink";
  if (status !== 200 && !serversText) sessionStorage.setItem(REFUSAL_KEY, status === 0 || status >= 500 ? "noClass" : refusal);
  const secret: string = status === 200 ? JSON.parse(body).secret : await join(code, serversText);

  // The link is a key to the seat, and a neighbour can read the address bar.
  history.replaceState(null, "", location.pathname);
  sessionStorage.removeItem(TEACHER_KEY);

  const seat = load(SEAT_KEY);
  if (seat?.includes(`"secret":"${secret}"`)) return;
  if (seat) setAside(SEAT_KEY);
  store(SEAT_KEY, JSON.stringify({ version: 1, secret }));
}

/** Shows the form, and returns the secret of the seat. */
function join(code: string, serversText = "") {
  const nonce = randomNumbers(6).join("-");
  const refusal = sessionStorage.getItem(REFUSAL_KEY) as TextId | null;
  sessionStorage.removeItem(REFUSAL_KEY);

  return new Promise<string>((resolve) => {
    const submit = async (code: string, name: string) => {
      const { status, body } = await askToJoin(code, name, nonce);
      const known = status === 0 || status >= 500 ? "noClass" : JOIN_REFUSALS[status];
      joinForm.value = status === 200 ? null : { code, refusal: known ? text(known) : body, submit };
      if (status === 200) resolve(JSON.parse(body).secret);
    };
    joinForm.value = { code, refusal: refusal ? text(refusal) : serversText, submit };
  });
}
