// Splits the module into what the home screen needs and the rest, by running the home screen. page/module-parts.js has the format.

import assert from "node:assert/strict";
import { call } from "./page/module.js";
import { assemble, encodeNumber, join, parse, Reader, split } from "./page/module-parts.js";

/** Long enough for the cluster on the home screen to begin its story again. */
const TOUR_SECONDS = 60;
const I32_CONST = 0x41;
const I32_STORE8 = 0x3a;

const TERMINAL = { type: "terminalView", columns: 140, rows: 40 };
const MOVING = ["\x1b[B", "\x1b[A", "\x1b[D", "\x1b[C", "\x1b[6~", "\x1b[5~"];
/** One search that is given up, and one of several words that is kept. */
const SEARCHING = [..."/p\x7f\x1b", ..."/pending idle\r"];
const BROWSING = [
  ...[...MOVING, ...SEARCHING].map((data) => ({ type: "keys", data })),
  ...["move", "wheelDown", "wheelUp"].map((action) => ({ type: "mouse", action, column: 5, row: 20 })),
  { type: "terminalView", columns: 80, rows: 24 },
];

/** What the pages of visitors send before a lesson is opened. Anything else waits for the second part. */
const VISITS = [
  [...arrival("en", TERMINAL, TOUR_SECONDS), ...BROWSING],
  [...arrival("zh-TW", TERMINAL, 5), ...BROWSING],
  arrival("en", { type: "textView", device: "other" }, 5),
  arrival("zh-CN", { type: "textView", device: "touch" }, TOUR_SECONDS),
];

function arrival(language, view, seconds) {
  return [
    { type: "start", progress: null, language },
    { type: "clock", seconds: 1_800_000_000 },
    { type: "reduceMotion", isReduced: false },
    { type: "chooseSize", isSmall: false },
    { type: "keepAttempts", attempts: {}, last: null },
    view,
    ...Array(10 * seconds).fill({ type: "tick", micros: 100_000 }),
    { type: "clock", seconds: 1_800_000_060 },
    { type: "focus", hasFocus: true },
  ];
}

/** @returns {{responses: object[], memory: Uint8Array}[]} the result of each visit */
function visitHome(bytes) {
  const module = new WebAssembly.Module(bytes);
  return VISITS.map((requests) => {
    const instance = new WebAssembly.Instance(module);
    const responses = requests.map((request) => {
      const { response, detail } = call(instance, request);
      return response ?? assert.fail(`the module crashed at ${JSON.stringify(request)}: ${detail}`);
    });
    return { responses, memory: new Uint8Array(instance.exports.memory.buffer) };
  });
}

/** Makes a function set the byte at the address of its index. Rust puts the stack first, so that is the stack's unused end. */
function withMark(body, index) {
  const locals = new Reader(body);
  for (let groups = locals.number(); groups > 0; groups--) {
    // A count and a type.
    locals.number();
    locals.number();
  }

  const mark = Uint8Array.of(I32_CONST, 0, I32_CONST, 1, I32_STORE8, 0, ...encodeNumber(index));
  return Buffer.concat([body.subarray(0, locals.offset), mark, body.subarray(locals.offset)]);
}

/** @returns {{first: Uint8Array, second: Uint8Array}} */
export function splitModule(module) {
  const layout = parse(module);
  const marked = visitHome(assemble({ ...layout, bodies: layout.bodies.map(withMark) }));
  const parts = split(module, (index) => marked.some(({ memory }) => memory[index] === 1));

  const responses = (visits) => JSON.stringify(visits.map((visit) => visit.responses));
  assert.ok(responses(visitHome(parts.first)) === responses(marked), "the first part shows another home screen");
  assert.ok(Buffer.from(join(parts.first, parts.second)).equals(assemble(layout)), "the parts do not make the module");
  return parts;
}
