// Calls the WebAssembly module. web/src/protocol.rs defines requests and responses.

/**
 * After a crash the instance must not be called again.
 * @param {WebAssembly.Instance} instance
 * @param {object} request
 * @returns {{response: object} | {crash: "panic" | "memory", detail: string}}
 */
export function call({ exports }, request) {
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
    const detail = /unreachable/i.test(error.message) ? output() : error.message;
    return { crash: detail ? "panic" : "memory", detail };
  }
  return { response: JSON.parse(output()) };
}
