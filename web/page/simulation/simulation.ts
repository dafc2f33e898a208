// The page's end of the worker: sends requests, lets time pass, and notices when the module has crashed or is silent.

import type { Request, Response } from "../protocol.ts";

/** As in the terminal: thirty ticks a second, and a slow machine falls behind instead of ignoring keys. */
const TICK_MILLIS = 33;
/** While the cluster is only watched. What moves in the picture is animated by the browser. */
const CALM_TICK_MILLIS = 250;
/** A program on a node echoes a key only after some simulated time, so ticks stay frequent for this long. */
const BUSY_MILLIS = 1000;
/** A request that takes longer, such as the opening of a hall, is shown as loading. */
const SLOW_MILLIS = 700;
const SILENT_SECONDS_MAX = 20;

export type CrashKind = "notLoaded" | "panic" | "memory" | "timeout";
export type WorkerMessage =
  { percent: number } | { isReady: true } | { response: Response } | { crash: CrashKind; detail: string };

interface Listener {
  onDownload(percent: number): void;
  onDownloaded(): void;
  onSlow(): void;
  /** The module may hang, or the machine may only be busy. The next response ends the silence. */
  onSilent(): void;
  onResponse(request: Request, response: Response): void;
  onCrash(kind: CrashKind, detail: string): void;
}

export class Simulation {
  #worker = new Worker("worker.js", { type: "module" });
  #listener: Listener;
  #isReady = false;
  /** Requests in order; once the module is ready, the first one is with the worker. */
  #queue: { request: Request; resolve(response: Response): void }[] = [];
  #silentSeconds = 0;
  #watchdog: number;
  #tickTimer: number | undefined;
  #slowTimer: number | undefined;
  #lastTick = 0;
  #lastInput = 0;

  constructor(listener: Listener) {
    this.#listener = listener;
    this.#worker.onmessage = ({ data }) => this.#receive(data);
    this.#worker.onerror = (event) => this.#crash(this.#isReady ? "panic" : "notLoaded", event.message ?? "");
    // Counts seconds instead of reading the clock, which goes on while a laptop sleeps.
    this.#watchdog = setInterval(() => {
      const isWorking = this.#isReady && this.#queue.length > 0;
      if (isWorking && ++this.#silentSeconds % SILENT_SECONDS_MAX === 0) listener.onSilent();
    }, 1000);
  }

  /** After a crash the result is never settled. */
  send(request: Request) {
    if (["keys", "paste", "command", "click", "mouse"].includes(request.type)) this.#lastInput = performance.now();
    return new Promise<Response>((resolve) => {
      if (this.#queue.push({ request, resolve }) === 1) this.#postFirst();
    });
  }

  /** Gives up on a module that is silent. */
  stop() {
    this.#crash("timeout", "");
  }

  /** The next silence is counted from now. */
  keepWaiting() {
    this.#silentSeconds = 0;
  }

  #postFirst() {
    this.#silentSeconds = 0;
    const [first] = this.#queue;
    clearTimeout(this.#slowTimer);
    if (!this.#isReady || !first) return;

    this.#worker.postMessage(first.request);
    if (["open", "resume", "command"].includes(first.request.type))
      this.#slowTimer = setTimeout(this.#listener.onSlow, SLOW_MILLIS);
  }

  #receive(message: WorkerMessage) {
    if ("crash" in message) return this.#crash(message.crash, message.detail);
    if ("percent" in message) return this.#listener.onDownload(message.percent);
    if ("isReady" in message) {
      this.#isReady = true;
      this.#postFirst();
      return this.#listener.onDownloaded();
    }

    const answered = this.#queue.shift();
    if (!answered) return;
    this.#postFirst();
    this.#scheduleTick(message.response);
    this.#listener.onResponse(answered.request, message.response);
    answered.resolve(message.response);
  }

  /** The cluster of a hidden tab stands still. The request that says it is visible again lets time go on. */
  #scheduleTick({ isRunning, isLoading, isCalm }: Response) {
    clearTimeout(this.#tickTimer);
    const isPending = this.#queue.some(({ request }) => request.type === "tick");
    if (!isRunning || isPending || (document.hidden && !isLoading)) return;

    const interval = isCalm && performance.now() - this.#lastInput > BUSY_MILLIS ? CALM_TICK_MILLIS : TICK_MILLIS;
    const tick = () => {
      const millis = performance.now() - this.#lastTick;
      this.#lastTick += millis;
      this.send({ type: "tick", micros: Math.round(1000 * Math.min(millis, interval + 2 * TICK_MILLIS)) });
    };
    if (isLoading) tick();
    else this.#tickTimer = setTimeout(tick, this.#lastTick + interval - performance.now());
  }

  #crash(kind: CrashKind, detail: string) {
    this.#worker.terminate();
    clearInterval(this.#watchdog);
    clearTimeout(this.#slowTimer);
    clearTimeout(this.#tickTimer);
    this.#listener.onCrash(kind, detail);
  }
}
