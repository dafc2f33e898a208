// Below the picture of a sandbox or an experiment: the headline, Kubernetes' own message and the chart.

import type { Outcome } from "../protocol.ts";
import { Action, MEANING_ICONS } from "./action.tsx";
import { Icon } from "./icon.tsx";
import { Chart } from "./lanes.tsx";

export function OutcomeView({ headline, message, hint, chart, buttons }: Outcome) {
  return (
    <div class="outcome">
      <div class={`headline ${headline.meaning}`}>
        <Icon name={MEANING_ICONS[headline.meaning] ?? "circle"} />
        <div>
          <b>{headline.text}</b>
          <p title={message ?? undefined}>{message}</p>
        </div>
        {buttons.map((button) => (
          <Action key={JSON.stringify(button.command)} button={button} />
        ))}
      </div>
      {chart && <Chart chart={chart} />}
      {hint && <p class={`hint ${hint.meaning}`}>{hint.text}</p>}
    </div>
  );
}
