//! Opens and closes the pane of the reference.

use podlab_scenario::glossary::Entry;

use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use crate::screen::reference::ReferenceScreen;
use crate::screen::{Cover, ScreenName};

/// Shows an entry, or the index for `None`, in place of any that is open.
pub(crate) fn open(ui: &mut Ui, entry: Option<&'static Entry>) {
    if ui.active.is_some() {
        ui.stack.remove(ScreenName::Why);
        ui.stack.push(Box::new(ReferenceScreen::new(entry)));
        settle(ui);
    }
}

/// The key also closes it, since enter belongs to an editor that is open.
pub(super) fn toggle(ui: &mut Ui) {
    if is_open(ui) { ui.stack.remove(ScreenName::Why) } else { open(ui, None) }
}

pub(super) fn is_open(ui: &Ui) -> bool {
    let depth = ui.stack.story_depth();
    depth != LESSON_DEPTH
        && ui.stack.screens()[depth].cover(&ui.context(ScreenName::Why)) == Cover::Beside
}

/// Tells the layout, which gives a manifest the columns that it needs.
pub(super) fn settle(ui: &mut Ui) {
    let is_open = is_open(ui);
    if let Some(active) = &mut ui.active {
        active.shows_reference = is_open;
    }
}
