// Below the picture: what is wrong now, or else the result of the latest action, and the chart.

import { perform } from "../app.ts";
import type { Outcome, ProblemRow } from "../protocol.ts";
import { Action, MEANING_ICONS } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { Chart } from "./lanes.tsx";

export function OutcomeView({ title, verdict, problems, result, hint, chart, buttons }: Outcome) {
  return (
    <div class="outcome">
      {title && (
        <div class="now">
          <b>{title}</b>
          <span class={`verdict ${verdict?.meaning ?? ""}`} title={verdict?.text}>
            {verdict?.meaning === "good" && <Icon name="check" />}
            {verdict?.text}
          </span>
          {buttons.map((button) => (
            <Action key={JSON.stringify(button.command)} button={button} />
          ))}
        </div>
      )}
      {problems.map((problem) => (
        <Problem {...problem} />
      ))}
      {result && (
        <p class="result" title={result}>
          {result}
        </p>
      )}
      {hint && (
        <p class={`hint ${hint.meaning}`} title={hint.text}>
          {hint.text}
        </p>
      )}
      {chart && <Chart chart={chart} />}
    </div>
  );
}

function Problem({ sentence: { text, meaning }, isHighlighted, lines, card, quotation }: ProblemRow) {
  const choose = card !== null && !isHighlighted ? () => perform({ do: "choose", key: card }) : undefined;
  return (
    // biome-ignore lint/a11y: the object's card in the picture does the same
    <div class={`problem ${meaning} ${isHighlighted ? "highlighted" : ""} ${choose ? "choosable" : ""}`} onClick={choose}>
      <Icon name={MEANING_ICONS[meaning] ?? "circle"} />
      <p style={{ "--lines": lines }} title={text}>
        {text}
      </p>
      {quotation && <samp title={quotation}>{quotation}</samp>}
    </div>
  );
}
