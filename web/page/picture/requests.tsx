// The requests that move along the wires, as dashes of their paths.

import { useEffect, useRef } from "preact/hooks";
import type { Route } from "./wires.ts";

/** As in the animation `flow` of styles/picture.css. */
const FLOW = { pixels: 44, millis: 900 };
const STEPS = 8;

let isSlow: boolean | undefined;

/** Whether the browser draws without a GPU. Sixty frames a second would then take half of a core. */
function drawsSlowly() {
  if (isSlow !== undefined) return isSlow;
  const graphics = document.createElement("canvas").getContext("webgl");
  const name = graphics?.getExtension("WEBGL_debug_renderer_info")?.UNMASKED_RENDERER_WEBGL;
  isSlow = !graphics || (name !== undefined && /swiftshader|llvmpipe|software|basic render/i.test(graphics.getParameter(name)));
  graphics?.getExtension("WEBGL_lose_context")?.loseContext();
  return isSlow;
}

export function Requests({ routes, width, height }: { routes: Route[]; width: number; height: number }) {
  const element = useRef<SVGSVGElement>(null);

  // The style sheet still says whether they move. Without a GPU, a timer moves them in a few steps instead.
  useEffect(() => {
    const layer = element.current;
    if (!layer || !drawsSlowly()) return;
    layer.classList.add("stepped");
    let step = 0;
    const timer = setInterval(() => {
      if (document.hidden || getComputedStyle(layer).animationPlayState === "paused") return;
      step = (step + 1) % STEPS;
      layer.style.strokeDashoffset = String((-FLOW.pixels * step) / STEPS);
    }, FLOW.millis / STEPS);
    return () => clearInterval(timer);
  }, []);

  return (
    <svg ref={element} width={width} height={height} class="requests" aria-hidden="true">
      {routes.map(({ key, wire, flowPath }) => (
        <path key={key} class={wire.flow} d={flowPath} />
      ))}
    </svg>
  );
}
