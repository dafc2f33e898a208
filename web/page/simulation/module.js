// Calls the WebAssembly module. It is JavaScript, since the build and the tests call it in Node.

/** @typedef {{memory: WebAssembly.Memory, reserve(length: number): number, call(): void, output(): number, output_length(): number}} Exports */

/**
 * After a crash the instance must not be called again.
 * @param {WebAssembly.Instance} instance
 * @param {object} request
 * @returns {{response: import("../protocol.ts").Response} | {crash: "panic" | "memory", detail: string}}
 */
export function call(instance, request) {
  const exports = /** @type {Exports} */ (instance.exports);
  const output = () => new TextDecoder().decode(new Uint8Array(exports.memory.buffer, exports.output(), exports.output_length()));
  // Rust's strings cannot hold half of a surrogate pair.
  const json = JSON.stringify(request, (_, value) => (typeof value === "string" ? value.toWellFormed() : value));
  const bytes = new TextEncoder().encode(json);
  try {
    const address = exports.reserve(bytes.length);
    new Uint8Array(exports.memory.buffer, address).set(bytes);
    exports.call();
  } catch (error) {
    // Rust aborts with `unreachable`, after a message unless an allocation failed. Any other trap is a stack overflow.
    const { message } = /** @type {Error} */ (error);
    const detail = /unreachable/i.test(message) ? output() : message;
    return { crash: detail ? "panic" : "memory", detail };
  }
  return { response: JSON.parse(output()) };
}
