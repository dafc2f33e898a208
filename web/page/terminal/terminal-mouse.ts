// The mouse and the finger in the terminal view. The module's table of hit areas says what they can do in each cell.
//
// The terminal's own mouse reporting stays off, so that dragging over text selects it as on any page.

import type { Terminal } from "@xterm/xterm";
import type { Cell, HitArea, MouseAction, Request } from "../protocol.ts";

/** The pixels of the wheel, or of a swipe, for one step. A touchpad sends many small steps. */
const STEP_PIXELS = 30;

const isDrag = (hit?: HitArea) => hit?.gesture.startsWith("drag");
const isSameCell = (one: Cell | null, other: Cell | null) => one?.column === other?.column && one?.row === other?.row;

export class TerminalMouse {
  /** Of the present frame; a later one covers those before it. */
  hitAreas: HitArea[] = [];
  #element;
  #terminal;
  #send;
  #hovered: string | undefined;
  /** While the time bar or a border is held: the last cell. */
  #dragged: Cell | null = null;
  #isDragPending = false;
  /** The cell of the last click, if that has hit something. */
  #clicked: Cell | null = null;
  #wheelPixels = 0;
  #touchY = 0;

  constructor(element: HTMLElement, terminal: Terminal, send: (request: Request) => Promise<unknown>) {
    this.#element = element;
    this.#terminal = terminal;
    this.#send = send;

    element.addEventListener("pointerdown", (event) => this.#press(event));
    element.addEventListener("pointermove", (event) => this.#move(event));
    element.addEventListener("lostpointercapture", () => this.#release());
    element.addEventListener("mousedown", (event) => this.#keepFromSelecting(event), { capture: true });
    element.addEventListener("mouseup", (event) => this.#click(event));
    element.addEventListener("wheel", (event) => this.#wheel(event), { capture: true, passive: true });
  }

  #cell({ clientX, clientY }: MouseEvent): Cell {
    const box = (this.#element.querySelector(".xterm-screen") ?? this.#element).getBoundingClientRect();
    const { cols, rows } = this.#terminal;
    const index = (share: number, count: number) => Math.max(0, Math.min(count - 1, Math.floor(share * count)));
    return { column: index((clientX - box.left) / box.width, cols), row: index((clientY - box.top) / box.height, rows) };
  }

  #hit({ column, row }: Cell) {
    return this.hitAreas.findLast(
      (area) => column >= area.column && column < area.column + area.width && row >= area.row && row < area.row + area.height,
    );
  }

  #tell(action: MouseAction, cell: Cell) {
    return this.#send({ type: "mouse", action, ...cell });
  }

  #press(event: PointerEvent) {
    this.#touchY = event.clientY;
    const cell = this.#cell(event);
    if (event.button !== 0 || !isDrag(this.#hit(cell))) return;

    // Then no mouse events follow, so the terminal selects nothing.
    event.preventDefault();
    this.#element.setPointerCapture(event.pointerId);
    this.#dragged = cell;
    this.#tell("press", cell);
  }

  #move(event: PointerEvent) {
    const cell = this.#cell(event);
    if (this.#dragged) return this.#drag(cell);
    if (event.pointerType === "touch") {
      this.#scroll(this.#touchY - event.clientY, cell);
      this.#touchY = event.clientY;
      return;
    }

    const hit = this.#hit(cell);
    this.#element.dataset.gesture = hit?.gesture ?? "select";
    const hovered = JSON.stringify(hit);
    if (hovered !== this.#hovered && event.buttons === 0) this.#tell("move", cell);
    this.#hovered = hovered;
  }

  /** Looking at the past is a replay. Cells that the mouse has passed meanwhile are skipped. */
  async #drag(cell: Cell) {
    if (isSameCell(cell, this.#dragged)) return;
    this.#dragged = cell;
    if (this.#isDragPending) return;

    this.#isDragPending = true;
    for (let sent: Cell | undefined; this.#dragged && sent !== this.#dragged;) {
      sent = this.#dragged;
      await this.#tell("drag", sent);
    }
    this.#isDragPending = false;
  }

  #release() {
    if (!this.#dragged) return;
    this.#tell("drag", this.#dragged);
    this.#tell("release", this.#dragged);
    this.#dragged = null;
  }

  /** A second click on a command runs it. The terminal would select a word instead. */
  #keepFromSelecting(event: MouseEvent) {
    if (event.detail < 2 || !isSameCell(this.#cell(event), this.#clicked)) return;
    event.stopPropagation();
    event.preventDefault();
  }

  #click(event: MouseEvent) {
    if (event.button !== 0 || this.#terminal.hasSelection()) return;
    const cell = this.#cell(event);
    this.#clicked = this.#hit(cell)?.gesture === "click" ? cell : null;
    this.#send({ type: "click", ...cell });
  }

  #wheel(event: WheelEvent) {
    event.stopPropagation();
    if (!event.ctrlKey) this.#scroll(event.deltaY, this.#cell(event));
  }

  #scroll(pixels: number, cell: Cell) {
    this.#wheelPixels += pixels;
    if (Math.abs(this.#wheelPixels) < STEP_PIXELS) return;
    this.#tell(this.#wheelPixels < 0 ? "wheelUp" : "wheelDown", cell);
    this.#wheelPixels = 0;
  }
}
