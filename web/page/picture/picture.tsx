// The picture of a cluster as SVG. A card keeps its element while it moves, so the browser can animate it.

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { text } from "../texts.ts";
import { useSize } from "../ui/use-size.ts";
import { CardShape, Words } from "./card.tsx";
import { type Box, type Card, type Figure, type Phrase, plain } from "./figure.ts";
import { isPointedOut, isTroubled } from "./folding.ts";
import { type Layout, layOut, type PlacedCard } from "./layout.ts";
import { fontsLoaded } from "./measure.ts";
import { Requests } from "./requests.tsx";
import { type Route, routeWires } from "./wires.ts";

/** After the picture has needed less room for so long, it spreads out again. */
const HOLD_MILLIS = 6000;

interface Props {
  figure: Figure;
  /** Without it, nothing can be clicked. */
  onChoose?(card: Card): void;
  /** What lies over the picture, given where the card with a key is. */
  overlay?(boxOf: (key: string) => Box | undefined, bounds: Box): ComponentChildren;
}

export function Picture({ figure, onChoose, overlay }: Props) {
  const [element, { width, height }] = useSize<HTMLDivElement>();
  const held = useRef({ rank: 0, width, height, until: 0 });
  const [released, release] = useState(0);
  const fonts = fontsLoaded.value;

  const drawing = useMemo(() => {
    if (width === 0) return null;
    const needed = layOut(figure, width, height);
    const before = held.current;
    const isHeld =
      needed.rank >= 0 &&
      before.rank > needed.rank &&
      before.until > Math.max(released, Date.now()) &&
      before.width === width &&
      before.height === height;
    if (!isHeld) held.current = { rank: needed.rank, width, height, until: Date.now() + HOLD_MILLIS };

    const layout = isHeld ? layOut(figure, width, height, before.rank) : needed;
    return { layout, routes: routeWires(figure.wires, layout), heldUntil: isHeld ? before.until : null };
  }, [figure, width, height, fonts, released]);

  // A cluster that has come to rest sends no new figure.
  useLayoutEffect(() => {
    const until = drawing?.heldUntil;
    const timer = until ? setTimeout(() => release(until), until - Date.now()) : undefined;
    return () => clearTimeout(timer);
  }, [drawing?.heldUntil]);

  const boxOf = (key?: string) => {
    const placed = drawing?.layout.cards.find(({ card }) => card.key === key);
    const scale = drawing?.layout.scale ?? 1;
    return placed && { x: placed.x * scale, y: placed.y * scale, width: placed.width * scale, height: placed.height * scale };
  };
  const scrolls = drawing && (drawing.layout.rank < 0 || drawing.layout.width * drawing.layout.scale > width + 1);

  // A picture that is too large even when folded goes to what is wrong, or else to its subject.
  const cards = drawing?.layout.cards.map(({ card }) => card) ?? [];
  const urgent = (cards.find((card) => card.isChosen) ?? cards.find(isTroubled) ?? cards.find(isPointedOut))?.key;
  useLayoutEffect(() => {
    const box = boxOf(urgent);
    if (box && scrolls) element.current?.scrollTo({ top: box.y + box.height / 2 - height / 2 });
  }, [urgent, scrolls, height]);

  return (
    <div class={scrolls ? "picture scrolls" : "picture"} ref={element} tabIndex={scrolls && !onChoose ? 0 : undefined}>
      {drawing && <Drawing {...drawing} onChoose={onChoose} />}
      {drawing && overlay?.(boxOf, { x: 0, y: element.current?.scrollTop ?? 0, width, height })}
      <div class="unseen">
        {figure.reading.map((sentences) => (
          <p>{sentences}</p>
        ))}
      </div>
    </div>
  );
}

/** The sentence below the picture. */
export function News({ news }: { news: Phrase }) {
  return (
    <p class="news">
      <Pieces phrase={news} />
    </p>
  );
}

/** The longest wording of a phrase, in its inks. */
export function Pieces({ phrase }: { phrase: Phrase }) {
  return (
    <>
      {phrase[0]?.map(([words, ink]) => (
        <span class={`ink-${ink}`}>{words}</span>
      ))}
    </>
  );
}

/** Three layers, so that moving requests do not make the browser paint the words again. */
function Drawing({ layout, routes, onChoose }: { layout: Layout; routes: Route[]; onChoose: Props["onChoose"] }) {
  const { scale } = layout;
  const size = { width: layout.width, height: Math.floor(layout.height) };
  const cards = layout.cards.filter(({ card }) => card.shape !== "hole");
  // A card that changed its place among its siblings would lose its animation.
  cards.sort((one, other) => (one.card.key < other.card.key ? -1 : 1));
  const buttons = onChoose ? layout.cards.filter(({ card }) => card.isButton) : [];
  const stop = buttons.find(({ card }) => card.isChosen) ?? buttons[0];
  const flowing = routes.filter(({ wire }) => wire.flow === "answered" || wire.flow === "lost");

  return (
    <div class="layers" style={{ width: `${size.width * scale}px`, height: `${size.height * scale}px`, "--scale": scale }}>
      <svg {...size} aria-hidden="true">
        {layout.grounds.map(({ key, kind, ...box }) => (
          <rect key={key} class={`ground ${kind}`} {...box} rx={kind === "rule" ? 0 : 13} />
        ))}
        {routes.map(({ key, wire, path }) => (
          <path key={key} class={`wire ${wire.flow}`} d={path} />
        ))}
      </svg>
      {flowing.length > 0 && <Requests routes={flowing} {...size} />}
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset */}
      <svg {...size} role="group" aria-label={text("picture")} onKeyDown={(event) => moveFocus(event, buttons)}>
        {cards.map((placed) => (
          <CardGroup key={placed.card.key} placed={placed} isStop={placed === stop} onChoose={onChoose} />
        ))}
        {routes.map((route) => (
          <WireWords key={route.key} route={route} />
        ))}
      </svg>
    </div>
  );
}

function CardGroup({ placed, isStop, onChoose }: { placed: PlacedCard; isStop: boolean; onChoose: Props["onChoose"] }) {
  const { card, x, y } = placed;
  const look = {
    class: `card as-${card.shape} ink-${card.ink} ${card.isChosen ? "chosen" : ""} ${card.isTarget ? "target" : ""}`,
    style: { transform: `translate(${x}px, ${y}px)` },
  };
  if (!onChoose || !card.isButton) {
    return (
      <g {...look} aria-hidden="true">
        <CardShape placed={placed} />
      </g>
    );
  }

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    onChoose(card);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      {...look}
      role="button"
      tabindex={isStop ? 0 : -1}
      aria-description={plain(card.name[0])}
      data-key={card.key}
      onClick={() => onChoose(card)}
      onKeyDown={onKeyDown}
    >
      {card.shape === "pod" && <g aria-label={`Pod ${placed.dot ? plain(card.name[0]) : ""}`} />}
      <CardShape placed={placed} />
    </g>
  );
}

function WireWords({ route: { wire, cut, label } }: { route: Route }) {
  return (
    <g class="wire-words" aria-hidden="true">
      {label && <Words {...label} font="code" />}
      {cut && (
        <g class={`cut ${wire.flow}`} transform={`translate(${cut.x} ${cut.y}) scale(${cut.isSmall ? 0.7 : 1})`}>
          <circle r={9.5} />
          <path d={wire.flow === "faint" ? "M-2.7-2a2.7 2.7 0 1 1 3.7 2.4q-1 .4-1 1.4M0 4.5v.1" : "M-3.5-3.5l7 7m0-7l-7 7"} />
        </g>
      )}
      {cut?.lines.map((words, index) => (
        <Words words={words} x={cut.x + 15} y={cut.y + (cut.lines.length > 1 ? 13 * index - 2 : 4)} font="small" />
      ))}
    </g>
  );
}

/** The picture is one stop of the tab key, and the arrows move to the nearest card in their direction. */
function moveFocus(event: KeyboardEvent, buttons: PlacedCard[]) {
  const direction = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key];
  const target = event.target as SVGElement;
  const from = buttons.find(({ card }) => card.key === target.dataset.key);
  if (!direction || !from) return;
  event.preventDefault();

  const [dx = 0, dy = 0] = direction;
  const ahead = (to: Box) => dx * (to.x - from.x) + dy * (to.y - from.y);
  const distance = (to: Box) => ahead(to) + 3 * Math.abs(dy * (to.x - from.x) + dx * (to.y - from.y));
  const [next] = buttons.filter((to) => ahead(to) > 16).sort((one, other) => distance(one) - distance(other));
  if (next) target.parentElement?.querySelector<SVGElement>(`[data-key="${CSS.escape(next.card.key)}"]`)?.focus();
}
