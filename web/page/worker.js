// The worker that runs the module, so that the page never waits for the simulation.
//
// It begins with the first part of the module, which can show the home screen. The module's state depends on its requests alone, so
// the whole module takes over by being sent the same ones.

import isClass from "./class-mode.js";
import { addSecondPart, downloadFirstPart, instantiate, loadForClass } from "./module-download.js";
import { call } from "./module.js";

const showProgress = (percent) => postMessage({ percent });
const fail = (error) => postMessage({ crash: "notLoaded", detail: error.message });

function serveWhole(instance) {
  onmessage = ({ data }) => postMessage(call(instance, data));
  postMessage({ isWhole: true });
}

async function serveInParts() {
  const first = await downloadFirstPart(showProgress);
  const home = await instantiate(first);
  const answered = [];
  /** The request that the first part could not answer. The page sends no other meanwhile. */
  let waiting = null;
  let percent = 0;

  const onProgress = (now) => {
    percent = now;
    if (waiting) showProgress(percent);
  };
  const takeOver = async () => {
    const whole = await addSecondPart(first, onProgress);
    for (const request of answered) call(whole, request);
    serveWhole(whole);
    if (waiting) postMessage(call(whole, waiting));
  };
  const inBackground = takeOver();
  inBackground.catch(console.warn);

  onmessage = ({ data: request }) => {
    const answer = call(home, request);
    if (answer.response) {
      answered.push(request);
      return postMessage(answer);
    }

    // A stub traps like a panic. If it was a real one, the whole module will say so.
    waiting = request;
    showProgress(percent);
    // A connection that broke in the background may be back by now.
    inBackground.catch(takeOver).catch(fail);
  };
}

(isClass ? loadForClass(showProgress).then(serveWhole) : serveInParts()).then(() => postMessage({ isReady: true }), fail);
