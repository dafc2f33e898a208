// The page's end of the worker: sends requests, lets time pass, and notices when the module has crashed or hangs.

// As in the terminal: thirty frames a second, and a slow machine falls behind instead of ignoring keys.
const FRAME_MILLIS = 33;
const FRAME_MILLIS_MAX = 100;
const SILENT_SECONDS_MAX = 20;

export class Simulation {
  #worker = new Worker("worker.js", { type: "module" });
  #listener;
  #isReady = false;
  /** Whether the first request waits for the second part of the module. */
  #isDownloading = false;
  /** Requests in order; once the module is ready, the first one is with the worker. */
  #queue = [];
  #silentSeconds = 0;
  #watchdog;
  #isTickPending = false;
  #lastTick = 0;

  /**
   * @param {object} listener
   * @param {(percent: number) => void} listener.onDownload only while a request waits for it
   * @param {() => void} listener.onDownloaded the whole module is there
   * @param {(response: object) => void} listener.onResponse
   * @param {(kind: string, detail: string) => void} listener.onCrash
   */
  constructor(listener) {
    this.#listener = listener;
    this.#worker.onmessage = ({ data }) => this.#receive(data);
    this.#worker.onerror = (event) => this.#crash(this.#isReady ? "panic" : "notLoaded", event.message ?? "");
    // Counts seconds instead of reading the clock, which goes on while a laptop sleeps.
    this.#watchdog = setInterval(() => {
      const isWorking = this.#isReady && !this.#isDownloading && this.#queue.length > 0;
      if (isWorking && ++this.#silentSeconds > SILENT_SECONDS_MAX) this.#crash("timeout", "");
    }, 1000);
  }

  /**
   * @param {object} request
   * @returns {Promise<object>} the response; never settled after a crash
   */
  send(request) {
    return new Promise((resolve) => {
      if (this.#queue.push({ request, resolve }) === 1) this.#postFirst();
    });
  }

  #postFirst() {
    this.#silentSeconds = 0;
    if (this.#isReady && this.#queue.length > 0) this.#worker.postMessage(this.#queue[0].request);
  }

  #receive({ percent, isReady, isWhole, crash, detail, response }) {
    if (crash) return this.#crash(crash, detail);
    if (isReady) {
      this.#isReady = true;
      return this.#postFirst();
    }
    if (isWhole) {
      this.#isDownloading = false;
      return this.#listener.onDownloaded();
    }
    if (!response) {
      this.#isDownloading = this.#isReady;
      return this.#listener.onDownload(percent);
    }
    const { request, resolve } = this.#queue.shift();
    this.#postFirst();
    if (request.type === "tick") this.#isTickPending = false;
    if (response.isRunning) this.#scheduleTick(response.isLoading);
    this.#listener.onResponse(response);
    resolve(response);
  }

  /** A hidden tab gets no animation frames, so its cluster stands still. */
  #scheduleTick(isReplaying) {
    if (this.#isTickPending) return;
    this.#isTickPending = true;
    const tick = () => {
      const millis = performance.now() - this.#lastTick;
      if (!isReplaying && millis < FRAME_MILLIS) return requestAnimationFrame(tick);
      this.#lastTick += millis;
      this.send({ type: "tick", micros: Math.round(1000 * Math.min(millis, FRAME_MILLIS_MAX)) });
    };
    tick();
  }

  #crash(kind, detail) {
    this.#worker.terminate();
    clearInterval(this.#watchdog);
    this.#listener.onCrash(kind, detail);
  }
}
