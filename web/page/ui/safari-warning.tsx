// Safari's limit on storage. The learner is at work when it appears, so it takes a row of its own and covers nothing.

import { warnsOfSafari } from "../state.ts";
import { text } from "../texts.ts";
import { focusShell } from "./action.tsx";
import { Icon } from "./icon.tsx";

function close() {
  warnsOfSafari.value = false;
  focusShell();
}

export function SafariWarning() {
  if (!warnsOfSafari.value) return null;
  return (
    <div class="storage-warning" role="alert">
      <Icon name="warning" />
      <p>{text("safariForgets")}</p>
      <button type="button" class="button" onClick={close}>
        {text("close")}
      </button>
    </div>
  );
}
