// The worker that runs the module, so that the page never waits for the simulation.

import isClass from "site:class-mode.js";
import { call } from "./module.js";
import { loadForClass, loadModule } from "./module-download.ts";
import type { WorkerMessage } from "./simulation.ts";

const tell = (message: WorkerMessage) => postMessage(message);

(isClass ? loadForClass : loadModule)((percent) => tell({ percent })).then(
  (instance) => {
    self.onmessage = ({ data }) => tell(call(instance, data));
    tell({ isReady: true });
  },
  (error) => tell({ crash: "notLoaded", detail: error.message }),
);
