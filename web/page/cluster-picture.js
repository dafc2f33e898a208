// The live picture of the cluster above the story of the text view: an `Overview` of src/faces/tui as boxes to tap.

import { create, showAll } from "./dom.js";
import { text } from "./texts.js";

/** As in the terminal, nothing is told by colour alone. */
const SYMBOLS = { good: "✔", busy: "◔", warning: "▲", bad: "✘", gone: "·" };

const $ = (selector) => document.querySelector(selector);
const symbol = (meaning) => SYMBOLS[meaning] ?? "•";

function setText(element, words) {
  if (element.textContent !== words) element.textContent = words;
}

/** What a tap offers: the id of a label, and the line that it enters. Names of objects need no quotes. */
function podActions({ name, namespace }) {
  const pod = `pod/${name}${namespace === "default" ? "" : ` -n ${namespace}`}`;
  return [["why", `why ${pod}`], ["describe", `kubectl describe ${pod}`], ["logs", `kubectl logs ${pod}`], ["fault", `fault ${name}`]];
}

function nodeActions({ name }) {
  return [["why", `why node/${name}`], ["describe", `kubectl describe node/${name}`], ["fault", `fault ${name}`]];
}

export class ClusterPicture {
  #element = $("#cluster");
  #sheet = $("#sheet");
  #enter;
  #isTour = false;

  /** @param {(line: string) => void} enter */
  constructor(enter) {
    this.#enter = enter;
    const toggle = $("#fold");
    toggle.onclick = () => (toggle.ariaExpanded = toggle.ariaExpanded === "false");
    this.#sheet.onclick = ({ target }) => {
      this.#sheet.close();
      if (target.value) enter(target.value);
    };
  }

  hide() {
    this.#element.hidden = true;
    this.#sheet.close();
  }

  /** @param {object} overview */
  show({ caption, clock, isPaused, controlPlane, nodes, moreNodes, waiting, loads }) {
    this.#element.hidden = false;
    this.#isTour = caption !== null;
    setText($("#caption"), caption ?? "");
    setText($("#clock"), clock);
    $("#pause").value = isPaused ? "resume" : "pause";
    setText($("#pause"), text(isPaused ? "resume" : "pause"));

    showAll($("#control-plane"), controlPlane, {
      key: (node) => node.name,
      make: () => create("button"),
      update: (button, node) => this.#showMachine(button, node, node.meaning === "good" ? "◆" : symbol(node.meaning), [["fault", `fault ${node.name}`]]),
    });
    showAll($("#loads"), loads.slice(0, 2), {
      key: (load) => load.name,
      make: () => create("p"),
      update(line, { name, host, rate, loss }) {
        line.className = loss ? "bad" : "";
        setText(line, loss ? `${name} ✘ ${loss}` : `${name} → ${host} ${rate}/s`);
      },
    });

    const boxes = { key: (node) => node.name, make: makeBox, update: (box, node) => this.#showBox(box, node, node !== waiting) };
    showAll($("#waiting"), waiting ? [waiting] : [], boxes);
    showAll($("#nodes"), nodes, boxes);
    setText($("#more-nodes"), moreNodes > 0 ? `+${moreNodes}` : "");
  }

  #showBox(box, node, isMachine) {
    const [head, pods, more] = box.children;
    const requests = ["lost", "answered"].find((fate) => node.pods.some((pod) => pod.requests === fate));
    box.className = `node ${node.meaning}`;
    box.dataset.requests = requests ?? "none";

    head.disabled = !isMachine;
    this.#showMachine(head, node, symbol(node.meaning), nodeActions(node));
    showAll(pods, node.pods, { key: (pod) => `${pod.namespace}/${pod.name}/${pod.change?.kind === "gone"}`, make: makePod, update: (item, pod) => this.#showPod(item.firstChild, pod) });
    setText(more, node.morePods > 0 ? `+${node.morePods}` : "");
  }

  #showMachine(button, { name, status, meaning }, sign, actions) {
    button.className = meaning;
    setText(button, meaning === "good" ? `${sign} ${name}` : `${sign} ${name} ${status}`);
    button.onclick = () => this.#offer(name, status, actions);
  }

  #showPod(button, pod) {
    const { shortName, name, status, meaning, change, requests, failure } = pod;
    const words = [meaning !== "good" && status, change?.kind !== "gone" && change?.word, failure && `✘ ${failure}`].filter(Boolean);

    button.className = `pod ${meaning}`;
    button.dataset.change = change?.kind ?? "";
    button.dataset.requests = requests;
    button.disabled = change?.kind === "gone";
    button.ariaLabel = [name, status, requests === "lost" && text("losesRequests")].filter(Boolean).join(", ");
    setText(button.firstChild, `${symbol(meaning)} ${shortName}`);
    setText(button.lastChild, words.join(", "));
    button.onclick = () => this.#offer(name, status, podActions(pod));
  }

  #offer(name, status, actions) {
    // The tour's cluster is only there to be watched.
    if (this.#isTour) return this.#enter("sandbox");

    const buttons = actions.map(([label, value]) => create("button", { value }, text(label)));
    this.#sheet.replaceChildren(create("h2", {}, name), create("p", {}, status), ...buttons, create("button", {}, text("close")));
    this.#sheet.ariaLabel = name;
    this.#sheet.showModal();
  }
}

function makeBox() {
  return create("div", {}, create("button"), create("ul"), create("small"));
}

function makePod() {
  return create("li", {}, create("button", {}, create("span"), create("small")));
}
