// Work that is not saved, or that Safari will delete. The learner is at work when it appears, so it takes a row of its own and covers nothing.

import { isNotSaved } from "../site/storage.ts";
import { warnsOfSafari } from "../state.ts";
import { text } from "../texts.ts";
import { focusShell } from "./action.tsx";
import { Icon } from "./icon.tsx";

function close() {
  warnsOfSafari.value = false;
  focusShell();
}

export function StorageWarning() {
  if (!isNotSaved.value && !warnsOfSafari.value) return null;
  return (
    <div class="storage-warning" role="alert">
      <Icon name="warning" />
      <p>{text(isNotSaved.value ? "notStored" : "safariForgets")}</p>
      {!isNotSaved.value && (
        <button type="button" class="button" onClick={close}>
          {text("close")}
        </button>
      )}
    </div>
  );
}
