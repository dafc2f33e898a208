// The full-screen app in xterm.js.

import { TerminalMouse } from "./terminal-mouse.js";
import { FitAddon } from "./xterm-fit.js";
import { Unicode11Addon } from "./xterm-unicode.js";
import { Terminal } from "./xterm.js";

/** The indexed colours of src/faces/tui/theme.rs, and their names in style.css. */
const PALETTE = {
  253: "ink", 246: "grey", 75: "blue", 114: "green", 180: "yellow", 173: "orange", 203: "red", 183: "violet", 235: "bar", 239: "line",
};
const FONT_PIXELS = 15;
const FONT_PIXELS_MIN = 7;

const variable = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/**
 * xterm.js writes its rules into style elements, which the Content-Security-Policy forbids. While `open` runs, it gets elements
 * that write into constructed style sheets instead.
 */
function withConstructedStyles(open) {
  const create = document.createElement.bind(document);
  document.createElement = (name) => {
    if (name !== "style") return create(name);
    const sheet = new CSSStyleSheet();
    document.adoptedStyleSheets.push(sheet);
    return Object.defineProperty(create("template"), "textContent", { set: (rules) => sheet.replaceSync(rules) });
  };
  open();
  delete document.createElement;
}

// The policy also forbids the style attribute, by which xterm.js colours selected cells. It allows the property.
HTMLSpanElement.prototype.setAttribute = function (name, value) {
  if (name === "style") this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
};

// xterm.js rebuilds every row between two that have changed, such as the prompt and the clock. A row that comes out the same is
// kept, which spares the browser its layout and paint.
HTMLDivElement.prototype.replaceChildren = function (...children) {
  const old = this.childNodes;
  const isRow = this.parentElement?.classList.contains("xterm-rows");
  const isSame = isRow && old.length === children.length && children.every((child, index) => child.isEqualNode(old[index]));
  if (!isSame) Element.prototype.replaceChildren.apply(this, children);
};

export class TerminalView {
  element = document.querySelector("#terminal");
  #terminal = new Terminal({ allowProposedApi: true, scrollback: 0, fontFamily: variable("monospace"), fontSize: FONT_PIXELS });
  #fit = new FitAddon();
  #send;
  #mouse;

  /** @param {(request: object) => Promise<object>} send */
  constructor(send) {
    this.#send = send;
    const terminal = this.#terminal;
    terminal.loadAddon(this.#fit);
    terminal.loadAddon(new Unicode11Addon());
    terminal.unicode.activeVersion = "11";
    this.applyTheme();
    this.element.hidden = false;
    withConstructedStyles(() => terminal.open(this.element));
    terminal.textarea.dataset.label = "terminalLabel";
    // Without wrapping, a frame for the size before a resize cannot scroll the screen.
    terminal.write("\x1b[?7l");

    terminal.onData((data) => send({ type: "keys", data }));
    terminal.attachCustomKeyEventHandler((event) => !this.#isForBrowser(event));
    this.#mouse = new TerminalMouse(this.element, terminal, send);
    this.element.addEventListener("paste", (event) => this.#paste(event), { capture: true });
    new ResizeObserver(() => this.element.hidden || this.connect()).observe(this.element);
  }

  /** Asks the module for frames of the window's size. The font shrinks until the app has its 80×24. */
  connect() {
    for (let pixels = FONT_PIXELS; pixels >= FONT_PIXELS_MIN; pixels--) {
      this.#terminal.options.fontSize = pixels;
      this.#fit.fit();
      if (this.#terminal.cols >= 80 && this.#terminal.rows >= 24) break;
    }
    return this.#send({ type: "terminalView", columns: this.#terminal.cols, rows: this.#terminal.rows });
  }

  /** @param {{ansi: string, hitAreas: object[] | null}} response */
  show({ ansi, hitAreas }) {
    if (hitAreas) this.#mouse.hitAreas = hitAreas;
    if (ansi) this.#terminal.write(ansi);
  }

  focus() {
    this.#terminal.focus();
  }

  applyTheme() {
    const extendedAnsi = [];
    for (const [index, name] of Object.entries(PALETTE)) extendedAnsi[index - 16] = variable(name);
    const [background, foreground] = [variable("background"), variable("ink")];
    const selectionBackground = `${variable("blue")}55`;
    this.#terminal.options.theme = { background, foreground, cursor: foreground, cursorAccent: background, selectionBackground, extendedAnsi };
  }

  /** Copy, paste, zoom, reload, the function keys but those of the shell, and the way out of the terminal. */
  #isForBrowser({ key, ctrlKey, altKey, shiftKey }) {
    const isCopy = key === "c" && this.#terminal.hasSelection();
    const isShortcut = ctrlKey && !altKey && (isCopy || /^[vV0=+-]$/.test(key));
    return isShortcut || /^F(?![234]$)\d+$/.test(key) || (shiftKey && key === "Tab");
  }

  #paste(event) {
    event.stopPropagation();
    event.preventDefault();
    this.#send({ type: "paste", text: event.clipboardData.getData("text/plain") });
  }
}
