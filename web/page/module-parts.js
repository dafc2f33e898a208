// The module travels in two parts, so that the home screen does not wait for all of it. ../split-module.mjs makes them.
//
// The first part is a valid module in which every function that home does not call is a stub. The second has only a code section,
// with the stubs the other way round. Source of the format: WebAssembly Core Specification, chapter 5.

const HEADER_BYTES = 8;
const CODE_SECTION = 10;
/** No locals, `unreachable`, `end`. */
const STUB = Uint8Array.of(0x00, 0x00, 0x0b);

/** @typedef {{before: Uint8Array, bodies: Uint8Array[], after: Uint8Array}} Layout a module, cut around its functions */

/** Reads the numbers of a module, which are in LEB128. */
export class Reader {
  offset = 0;
  #bytes;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.#bytes = bytes;
  }

  number() {
    for (let value = 0, shift = 0; ; shift += 7) {
      if (this.offset >= this.#bytes.length) throw new Error("the module is cut short");
      const byte = this.#bytes[this.offset++];
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  /** A length, and that many bytes. */
  bytes() {
    const length = this.number();
    this.offset += length;
    return this.#bytes.subarray(this.offset - length, this.offset);
  }
}

/** @returns {number[]} the bytes of a number in LEB128 */
export const encodeNumber = (value) => (value < 0x80 ? [value] : [0x80 | (value & 0x7f), ...encodeNumber(value >>> 7)]);

/** @returns {Layout} */
export function parse(module) {
  const sections = new Reader(module);
  sections.offset = HEADER_BYTES;
  while (module[sections.offset] !== CODE_SECTION) {
    sections.number();
    sections.bytes();
  }

  const before = module.subarray(0, sections.offset++);
  const code = new Reader(sections.bytes());
  const bodies = Array.from({ length: code.number() }, () => code.bytes());
  return { before, bodies, after: module.subarray(sections.offset) };
}

/** @param {Layout} layout */
export function assemble({ before, bodies, after }) {
  const code = [encodeNumber(bodies.length), ...bodies.flatMap((body) => [encodeNumber(body.length), body])];
  const length = (pieces) => pieces.reduce((sum, piece) => sum + piece.length, 0);
  const pieces = [before, [CODE_SECTION], encodeNumber(length(code)), ...code, after];

  const module = new Uint8Array(length(pieces));
  let offset = 0;
  for (const piece of pieces) {
    module.set(piece, offset);
    offset += piece.length;
  }
  return module;
}

/** @param {(index: number) => boolean} isFirst whether a function belongs into the first part */
export function split(module, isFirst) {
  const { before, bodies, after } = parse(module);
  const first = assemble({ before, bodies: bodies.map((body, index) => (isFirst(index) ? body : STUB)), after });
  const others = bodies.map((body, index) => (isFirst(index) ? STUB : body));
  const second = assemble({ before: before.subarray(0, HEADER_BYTES), bodies: others, after: new Uint8Array() });
  return { first, second };
}

/** The reverse of `split`. */
export function join(first, second) {
  const layout = parse(first);
  const others = parse(second).bodies;
  const isStub = (body) => body.length === STUB.length && body.every((byte, index) => byte === STUB[index]);
  return assemble({ ...layout, bodies: layout.bodies.map((body, index) => (isStub(body) ? others[index] : body)) });
}
