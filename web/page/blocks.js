// Turns the blocks of the plain mode (`PageBlock` in src/faces/tui/plain/page.rs) into elements.

import { create } from "./dom.js";
import { text } from "./texts.js";

const OUTPUT_PIECES_MAX = 200;

/**
 * Adds a block at the end of the log. Output and lists go on in the element before.
 * @param {HTMLElement} log
 * @param {{kind: string, content: any}} block
 */
export function append(log, { kind, content }) {
  const last = log.lastElementChild;
  const list = (tag, className, properties) => {
    if (last?.matches(`${tag}.${className}`)) return last;
    return log.appendChild(create(tag, { className, ...properties }));
  };

  switch (kind) {
    case "heading":
      return log.append(create("h2", {}, content));
    case "paragraph":
      return log.append(create("p", {}, ...content.map(piece)));
    case "item": {
      const { number, pieces } = content;
      return (number === null ? list("ul", "items") : list("ol", "items", { start: number })).append(create("li", {}, ...pieces.map(piece)));
    }
    case "lesson":
      return list("ul", "lessons").append(lesson(content));
    case "choice":
      if (/^\d+$/.test(content.line)) return list("ul", "options").append(create("li", {}, choice(content)));
      return log.append(choice(content));
    case "verdict":
      return verdict(log, content);
    case "echo":
      return log.append(create("p", { className: "echo" }, `$ ${content}`));
    case "output":
      if (last?.matches(".output") && last.childNodes.length < OUTPUT_PIECES_MAX) return last.append(content);
      return log.append(create("pre", { className: kind }, content));
    default:
      return log.append(create("pre", { className: kind }, content));
  }
}

function piece({ text, code, command, key }) {
  if (key) return create("button", { value: key.line, className: "key" }, key.label);
  if (command) return create("button", { value: command, className: "command" }, command);
  return code === undefined ? text : create("code", {}, code);
}

function choice({ line, label }) {
  return create("button", { value: line, className: label ? "choice" : "command" }, label || line);
}

function lesson({ name, title, summary, minutes, isSolved, searched }) {
  const facts = create("small", { className: isSolved ? "good" : "" }, isSolved ? `✔ ${text("solved")}` : `${minutes} min`);
  const item = create("li", {}, create("button", { value: name }, create("b", {}, title), facts, create("span", {}, summary)));
  item.dataset.searched = searched;
  return item;
}

/** The options once more, with the chosen and the right one marked, in place of their buttons. */
function verdict(log, { text: words, options }) {
  const items = options.map(({ label, isChosen, isRight }) => {
    const mark = isRight ? "✔" : isChosen ? "✘" : "·";
    const item = create("li", { className: isRight ? "good" : isChosen ? "bad" : "gone" }, `${mark} ${label}`);
    if (isChosen) item.append(create("small", {}, text("yourAnswer")));
    item.ariaCurrent = isChosen;
    return item;
  });

  log.querySelector(".options")?.remove();
  log.append(create("ul", { className: "answers" }, ...items), create("p", {}, words.replaceAll("`", "")));
}
