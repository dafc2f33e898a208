// Draws one card of the picture.

import { Glyph } from "../ui/icon.tsx";
import { DOT, MARK_PITCH, type SetLine } from "./card-layout.ts";
import { type Mark, plain, type Wording } from "./figure.ts";
import type { PlacedCard } from "./layout.ts";
import { type Font, whole, widthOf } from "./measure.ts";
import { portBoxes } from "./wires.ts";

/** The marks of the terminal's picture. Each has a shape of its own, so that colour never stands alone. */
const MARKS: Record<Mark, { fill?: string; line?: string }> = {
  ready: { fill: "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0" },
  done: { line: "M-4 0l3 3 5-6" },
  starting: { fill: "M0-4.3a4.3 4.3 0 0 0 0 8.6", line: "M-4.3 0a4.3 4.3 0 1 0 8.6 0a4.3 4.3 0 1 0-8.6 0" },
  waiting: { line: "M-4.3 0a4.3 4.3 0 1 0 8.6 0a4.3 4.3 0 1 0-8.6 0" },
  missing: { line: "M-4.3 0a4.3 4.3 0 1 0 8.6 0a4.3 4.3 0 1 0-8.6 0" },
  terminating: { fill: "M-5-4h10L0 5z" },
  broken: { line: "M-3.5-3.5l7 7m0-7l-7 7" },
  unknown: { line: "M-2.7-2a2.7 2.7 0 1 1 3.7 2.4q-1 .4-1 1.4M0 4.5v.1" },
  veiled: { line: "M-4 0h.1M0 0h.1M4 0h.1" },
};

function MarkSign({ mark, x, y }: { mark: Mark; x: number; y: number }) {
  const { fill, line } = MARKS[mark];
  return (
    <g class={`mark ${mark}`} transform={`translate(${x} ${y})`}>
      {fill && <path class="filled" d={fill} />}
      {line && <path d={line} />}
    </g>
  );
}

type WordsProps = { words: Wording; x: number; y: number; font: Font; scale?: number; isAtEnd?: boolean };

export function Words({ words, x, y, font, scale = 1, isAtEnd }: WordsProps) {
  const transform = scale < 1 ? `scale(${scale})` : undefined;
  return (
    <text class={font} x={x / scale} y={y / scale} transform={transform} text-anchor={isAtEnd ? "end" : undefined}>
      {words.map(([piece, ink]) => (
        <tspan class={`ink-${ink}`}>{piece}</tspan>
      ))}
    </text>
  );
}

function Meter({ x, y, width, height, shares }: NonNullable<SetLine["meter"]>) {
  const hasLabels = height > 10;
  let filled = 0;
  return (
    <g>
      <rect class="track" x={x} y={y} width={width} height={height} rx={hasLabels ? 5 : 2.5} />
      {shares.map(({ thousandths, ink, label = "" }) => {
        const [from, length] = [x + filled, (width * thousandths) / 1000];
        filled += length;
        const words = whole([[[label, "plain"]]], length - 10, "small");
        return (
          <>
            <rect
              class={`share ink-${ink} ${hasLabels ? "light" : ""}`}
              x={from}
              y={y}
              width={Math.max(0, length - (hasLabels ? 2 : 0))}
              height={height}
              rx={hasLabels ? 5 : 2.5}
            />
            {words && <Words words={words} x={from + 6} y={y + 14} font="small" />}
          </>
        );
      })}
    </g>
  );
}

function CardLine({ line, end }: { line: SetLine; end: number }) {
  const { y, font, marks, words, chip, meter } = line;
  const x = line.x + marks.length * MARK_PITCH;
  const chipX = x + (words.length > 0 ? widthOf(plain(words), font) + 4 : 0);
  return (
    <>
      {marks.map((mark, index) => (
        <MarkSign mark={mark} x={line.x + 5 + index * MARK_PITCH} y={y - 4.2} />
      ))}
      <Words words={words} x={x} y={chip ? y - 2 : y} font={font} scale={line.scale} />
      {chip && <rect class="chip" x={chipX} y={y - 15.5} width={widthOf(plain(chip), "code") + 12} height={19} rx={6} />}
      {chip && <Words words={chip} x={chipX + 6} y={y - 2} font="code" />}
      {line.end && <Words words={line.end} x={end} y={y} font="small" isAtEnd />}
      {meter && <Meter {...meter} />}
    </>
  );
}

export function CardShape({ placed }: { placed: PlacedCard }) {
  const { card, width, height, margin, icon, lines, dot } = placed;
  const radius = Math.min(height / 3, card.shape === "label" ? 8 : 11);
  return (
    <>
      <rect class="ring" x={-3} y={-3} width={width + 6} height={height + 6} rx={radius + 3} />
      <rect class={`body ${card.isDashed ? "dashed" : ""}`} width={width} height={height} rx={radius} />
      {dot && <MarkSign mark={dot} x={DOT / 2} y={DOT / 2} />}
      {icon?.hasTile && <rect class="tile" x={icon.x - 1} y={icon.y - 16} width={32} height={32} rx={9} />}
      {icon && card.icon && (
        <g class="glyph" transform={`translate(${icon.x + (icon.hasTile ? 5 : 0)} ${icon.y - 10})`}>
          <Glyph name={card.icon} />
        </g>
      )}
      {lines.map((line) => (
        <CardLine line={line} end={width - margin} />
      ))}
      {card.isTarget && (
        <g class="aim" transform={`translate(${width + 2} 0) scale(0.7)`}>
          <circle r={13} />
          <g class="glyph" transform="translate(-10 -10)">
            <Glyph name="bolt" />
          </g>
        </g>
      )}
      {!dot &&
        portBoxes(placed).map(({ text, ink, x, width }) => (
          <g class={`port ink-${ink}`}>
            <rect x={x} y={-10} width={width} height={20} rx={10} />
            <text class="code" x={x + 7} y={4}>
              {text}
            </text>
          </g>
        ))}
    </>
  );
}
