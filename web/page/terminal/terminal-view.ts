// The full-screen app in xterm.js.

import { FitAddon } from "@xterm/addon-fit";
import { Unicode11Addon } from "@xterm/addon-unicode11";
import { Terminal } from "@xterm/xterm";
import type { Request, Response } from "../protocol.ts";
import { view } from "../state.ts";
import { text } from "../texts.ts";
import { TerminalMouse } from "./terminal-mouse.ts";

/** The app paints its own dark ground. These are the nearest of xterm's colours to those of src/faces/tui/theme.rs. */
const COLOURS = { background: "#121212", foreground: "#dadada", selectionBackground: "#6cb6ff55" };
/** The page's own font has no lines and boxes, and those of another would not join. */
const FONTS = 'ui-monospace, Menlo, "Cascadia Mono", Consolas, "DejaVu Sans Mono", monospace';
const FONT_PIXELS = 15;
const FONT_PIXELS_MIN = 7;

/**
 * xterm.js writes its rules into style elements, which the Content-Security-Policy forbids. While `open` runs, it gets elements
 * that write into constructed style sheets instead.
 */
function withConstructedStyles(open: () => void) {
  const create = document.createElement.bind(document);
  document.createElement = (name: string) => {
    if (name !== "style") return create(name);
    const sheet = new CSSStyleSheet();
    document.adoptedStyleSheets.push(sheet);
    return Object.defineProperty(create("template"), "textContent", { set: (rules: string) => sheet.replaceSync(rules) });
  };
  open();
  Reflect.deleteProperty(document, "createElement");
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
  const isSame =
    isRow && old.length === children.length && children.every((child, index) => old[index]?.isEqualNode(child as Node));
  if (!isSame) Element.prototype.replaceChildren.apply(this, children);
};

export class TerminalView {
  element = document.querySelector("#terminal") as HTMLElement;
  #terminal = new Terminal({ allowProposedApi: true, scrollback: 0, theme: COLOURS, fontFamily: FONTS, fontSize: FONT_PIXELS });
  #fit = new FitAddon();
  #send;
  #mouse;

  constructor(send: (request: Request) => Promise<Response>) {
    this.#send = send;
    const terminal = this.#terminal;
    terminal.loadAddon(this.#fit);
    terminal.loadAddon(new Unicode11Addon());
    terminal.unicode.activeVersion = "11";
    withConstructedStyles(() => terminal.open(this.element));
    terminal.textarea?.setAttribute("aria-label", text("terminalLabel"));
    // Without wrapping, a frame for the size before a resize cannot scroll the screen.
    terminal.write("\x1b[?7l");

    terminal.onData((data) => send({ type: "keys", data }));
    terminal.attachCustomKeyEventHandler((event) => !this.#isForBrowser(event));
    this.#mouse = new TerminalMouse(this.element, terminal, send);
    this.element.addEventListener("paste", (event) => this.#paste(event), { capture: true });
    new ResizeObserver(() => view.value === "terminal" && this.connect()).observe(this.element);
  }

  /** Asks the module for frames of the window's size. The font shrinks until the app has its 80×24. */
  connect() {
    for (let pixels = FONT_PIXELS; pixels >= FONT_PIXELS_MIN; pixels--) {
      this.#terminal.options.fontSize = pixels;
      this.#fit.fit();
      if (this.#terminal.cols >= 80 && this.#terminal.rows >= 24) break;
    }
    this.#terminal.focus();
    return this.#send({ type: "terminalView", columns: this.#terminal.cols, rows: this.#terminal.rows });
  }

  show({ ansi, hitAreas }: Response) {
    if (hitAreas) this.#mouse.hitAreas = hitAreas;
    if (ansi) this.#terminal.write(ansi);
  }

  /** Copy, paste, zoom, reload, the function keys but those of the shell, and the way out of the terminal. */
  #isForBrowser({ key, ctrlKey, altKey, shiftKey }: KeyboardEvent) {
    const isCopy = key === "c" && this.#terminal.hasSelection();
    const isShortcut = ctrlKey && !altKey && (isCopy || /^[vV0=+-]$/.test(key));
    return isShortcut || /^F(?![234]$)\d+$/.test(key) || (shiftKey && key === "Tab");
  }

  #paste(event: ClipboardEvent) {
    event.stopPropagation();
    event.preventDefault();
    this.#send({ type: "paste", text: event.clipboardData?.getData("text/plain") ?? "" });
  }
}
