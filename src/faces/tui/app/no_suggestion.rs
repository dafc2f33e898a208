//! The key right at a prompt that suggests nothing. Whoever has got used to right and enter is told
//! so, and does not leave the step by that enter.

use podlab_app::guidance::suggestion;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;

use super::ui::Ui;

/// Returns whether it has answered the key.
pub(super) fn take_key(ui: &mut Ui, key: &KeyEvent) -> bool {
    let Some(active) = &mut ui.active else { return false };
    let follows_right = std::mem::take(&mut active.view_mut().shell.has_asked_in_vain);
    let is_right = key.code == KeyCode::Right;
    let is_habit = is_right || follows_right && key.code == KeyCode::Enter;
    let reason = is_habit.then(|| suggestion::why_none(&ui.context(ScreenName::Prompt)));
    let Some(reason) = reason.flatten() else { return false };

    ui.notifier.show(reason, Meaning::Accent);
    if let Some(active) = &mut ui.active {
        active.view_mut().shell.has_asked_in_vain = is_right;
    }
    true
}
