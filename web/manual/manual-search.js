// Searches the headings and the text of the manual, in the browser.

import { create } from "./dom.js";

const RESULTS_MAX = 30;
const EXCERPT_CHARS = 170;
/** How much of an excerpt comes before the match. */
const LEAD_CHARS = 40;

/** @typedef {{file: string, page: string, id: string, heading: string, text: string}} Section the first of a page has no heading */

/** @type {Promise<Section[]> | undefined} */
let download;

/** All callers share one download: a second one would finish later, redraw the results and remove the focus from them. */
function loadSections() {
  download ??= fetch("manual-sections.json")
    .then((response) => response.json())
    .catch((error) => {
      download = undefined;
      throw error;
    });
  return download;
}

/** Matches any of the texts, wherever it begins a word, so that a result is there before the word is finished. */
function pattern(...texts) {
  const literals = texts.map((text) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(/^\w/, "\\b$&"));
  return new RegExp(`(${literals.join("|")})`, "gi");
}

/** A title counts for more than the text, and a short one for more than a long one. Repeats in the text count less and less. */
function score({ page, heading, text }, term) {
  const count = (place) => place.match(term)?.length ?? 0;
  const title = heading || page;
  const inTitle = count(title) ? (heading ? 5 : 7) + 20 / title.length : 0;
  return inTitle + (count(page) ? 1 : 0) + Math.log2(1 + count(text));
}

/** @returns {Section[]} those with all the words, the best first */
function find(sections, words) {
  const terms = words.map((word) => pattern(word));
  const phrase = pattern(words.join(" "));
  // The changelog names everything and explains little.
  const total = (section) => terms.reduce((sum, term) => sum + score(section, term), 2 * score(section, phrase)) / (section.page === "Changelog" ? 4 : 1);
  return sections
    .filter((section) => terms.every((term) => score(section, term) > 0))
    .map((section) => ({ section, total: total(section) }))
    .sort((one, other) => other.total - one.total)
    .map(({ section }) => section);
}

function excerpt(text, words) {
  const match = [pattern(words.join(" ")), pattern(...words)].map((term) => text.search(term)).find((index) => index >= 0) ?? 0;
  const start = match > LEAD_CHARS ? text.lastIndexOf(" ", match - LEAD_CHARS) + 1 : 0;
  const end = text.indexOf(" ", start + EXCERPT_CHARS);
  return (start > 0 ? "… " : "") + (end < 0 ? text.slice(start) : `${text.slice(start, end)}\u00a0…`);
}

function result({ file, page, id, heading, text }, words) {
  const marked = (text) => text.split(pattern(...words)).map((piece, index) => (index % 2 ? create("mark", {}, piece) : piece));
  const title = create("b", {}, ...marked(heading ? `${page} › ${heading}` : page));
  return create("li", {}, create("a", { href: `${file}#${id}` }, title, " ", create("span", {}, ...marked(excerpt(text, words)))));
}

function summary(count) {
  if (count > RESULTS_MAX) return `The best ${RESULTS_MAX} of ${count} results`;
  return ["No section has all of these words.", "1 result"][count] ?? `${count} results`;
}

/**
 * @param {HTMLDialogElement} dialog
 * @param {HTMLButtonElement} opener
 */
export function setUpSearch(dialog, opener) {
  const [input, closer, status, list] = ["input", "button", "[role=status]", "ol"].map((selector) => dialog.querySelector(selector));

  async function update() {
    const sections = await loadSections().catch(console.warn);
    if (!sections) {
      status.textContent = "The search could not be loaded. Check the connection and type again.";
      return;
    }
    const words = input.value.match(/\S+/g);
    const found = words ? find(sections, words) : [];
    status.textContent = words ? summary(found.length) : "Type a word, a command or a flag.";
    list.replaceChildren(...found.slice(0, RESULTS_MAX).map((section) => result(section, words)));
    list.scrollTop = 0;
  }

  function open() {
    if (!dialog.open) dialog.showModal();
    input.select();
    update();
  }

  opener.onclick = open;
  closer.onclick = () => dialog.close();
  input.oninput = update;
  // The dialog itself is the target of a click beside it. A result on the same page would leave it open.
  dialog.onclick = ({ target }) => {
    if (target === dialog || target.closest("a")) dialog.close();
  };
  dialog.onkeydown = (event) => {
    if (event.isComposing) return;
    const stops = [input, ...list.querySelectorAll("a")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) stops[stops.indexOf(event.target) + step]?.focus();
    else if (event.key === "Enter" && event.target === input) stops[1]?.click();
    else return;
    event.preventDefault();
  };
  addEventListener("keydown", (event) => {
    if (event.key !== "k" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    open();
  });
}
