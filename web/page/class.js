// The page in a class: the form to join it, and the module's requests to its server.

import { load, setAside, store } from "./storage.js";
import { text } from "./texts.js";

// As `Transport` in src/learning/classroom/connection.rs asks.
const CALL_INTERVAL_MILLIS = 100;
const RETRY_MILLIS = 1000;
const RETRY_DELAY_MIN_MILLIS = 300;
const TIMEOUT_MILLIS = 30_000;
const TEACH_PREFIX = "#teach=";

/** Several classes may share an origin. */
export const SEAT_KEY = `seat:${location.pathname}`;
const TEACHER_KEY = `podlab:teacher:${location.pathname}`;
/** The id of a text that says why the form is shown again. */
const REFUSAL_KEY = `podlab:refusal:${location.pathname}`;
const nextStart = { poll: 0, action: 0 };
const randomNumbers = (count) => crypto.getRandomValues(new Uint32Array(count));

/** @returns {Promise<{status: number, body: string}>} status 0 if no answer came */
async function post(path, secret, body) {
  try {
    const headers = { Authorization: `Bearer ${secret}`, "Content-Type": "application/json" };
    const response = await fetch(path, { method: "POST", headers, body, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    return { status: response.status, body: await response.text() };
  } catch {
    return { status: 0, body: "" };
  }
}

/**
 * @param {{channel: "poll" | "action", path: string, secret: string, body: string}} call
 * @returns {Promise<object>} the request that gives the module the reply
 */
export async function perform({ channel, path, secret, body }) {
  const wait = nextStart[channel] - performance.now();
  if (wait > 0) await new Promise((resolve) => setTimeout(resolve, wait));
  nextStart[channel] = performance.now() + CALL_INTERVAL_MILLIS;
  const reply = await post(path, secret, body);
  if (reply.status !== 200) nextStart[channel] = Math.max(nextStart[channel] + RETRY_MILLIS, performance.now() + RETRY_DELAY_MIN_MILLIS);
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
  if (load(SEAT_KEY)) store(SEAT_KEY, JSON.stringify({ ...JSON.parse(load(SEAT_KEY)), attempt: null }));
}

/** Forgets the seat on this device and shows the form again. */
export function leave() {
  // Both channels may be refused, and the second must not set aside a seat of the teacher's browser.
  const wasTeacher = isTeacher();
  addEventListener("pagehide", () => (wasTeacher ? sessionStorage.removeItem(TEACHER_KEY) : load(SEAT_KEY) && setAside(SEAT_KEY)));
  location.reload();
}

/** @returns {Promise<object>} the request that makes the module a seat or the teacher's app */
export async function enter() {
  const [client] = randomNumbers(1);
  if (location.hash.startsWith(TEACH_PREFIX)) {
    // The address bar may be on the projector.
    sessionStorage.setItem(TEACHER_KEY, location.hash.slice(TEACH_PREFIX.length));
    history.replaceState(null, "", location.pathname);
  }
  const secret = sessionStorage.getItem(TEACHER_KEY);
  if (secret) return { type: "teach", secret, client };
  if (!load(SEAT_KEY)) store(SEAT_KEY, JSON.stringify({ version: 1, secret: await join(location.hash.slice(1)) }));
  return { type: "join", seat: load(SEAT_KEY), client };
}

/** @returns {Promise<string>} the secret of the seat */
function join(linkedCode) {
  const form = document.querySelector("#join");
  const { code, person } = form.elements;
  const nonce = randomNumbers(6).join("-");
  const refusal = sessionStorage.getItem(REFUSAL_KEY);
  sessionStorage.removeItem(REFUSAL_KEY);
  if (refusal) form.querySelector("[role=alert]").textContent = text(refusal);
  form.hidden = false;
  code.value = linkedCode;
  (linkedCode ? person : code).focus();
  return new Promise((resolve) => {
    form.onsubmit = async (event) => {
      event.preventDefault();
      const { status, body } = await post("api/join", "", JSON.stringify({ code: code.value, name: person.value, nonce }));
      form.hidden = status === 200;
      if (form.hidden) return resolve(JSON.parse(body).secret);
      const known = status === 403 ? "wrongCode" : status === 0 || status >= 500 ? "noClass" : null;
      form.querySelector("[role=alert]").textContent = known ? text(known) : body;
    };
  });
}
