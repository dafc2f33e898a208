//! A hint that has been shown stays counted. So the `h` of `? h` waits a moment, in case it is the
//! beginning of `? help`, which the footer prints too.

use podlab_app::action::Action;
use podlab_app::key::{KeyCode, KeyEvent};

use super::keyboard::press;
use super::ui::Ui;

/// Longer than the time between two letters of a word, and short enough to pass for an answer.
const HOLD_MICROS: u64 = 350_000;

pub(super) struct HeldHint {
    /// The letters that would make it `help`.
    missing: &'static str,
    micros_left: u64,
}

/// Closes the sheet, so that the next letters go to the shell.
pub(super) fn hold(ui: &mut Ui) {
    press(ui, &Action::Prompt);
    ui.keys.held_hint = Some(HeldHint { missing: "elp", micros_left: HOLD_MICROS });
}

/// To be called before the key acts.
pub(super) fn follow(ui: &mut Ui, key: &KeyEvent) {
    let Some(held) = &ui.keys.held_hint else { return };
    let missing = match key.code {
        KeyCode::Char(letter) => held.missing.strip_prefix(letter),
        _ => None,
    };

    match missing {
        None => _ = give(ui),
        Some("") => ui.keys.held_hint = None,
        Some(missing) => ui.keys.held_hint = Some(HeldHint { missing, micros_left: HOLD_MICROS }),
    }
}

pub(super) fn tick(ui: &mut Ui, wall_micros: u64) {
    let Some(held) = &mut ui.keys.held_hint else { return };
    held.micros_left = held.micros_left.saturating_sub(wall_micros);
    if held.micros_left == 0 {
        give(ui);
    }
}

/// Shows the hint, and returns whether one was held.
pub(crate) fn give(ui: &mut Ui) -> bool {
    let is_held = ui.keys.held_hint.take().is_some();
    if is_held {
        press(ui, &Action::Hint);
        super::keyboard::settle(ui);
        ui.is_dirty = true;
    }
    is_held
}
