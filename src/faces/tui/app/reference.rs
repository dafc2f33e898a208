//! Opens and closes the pane of the reference.

use podlab_app::action::Action;
use podlab_app::guidance::assessment;
use podlab_app::screen_name::ScreenName;
use podlab_scenario::glossary::{Entry, Glossary};

use super::ui::Ui;
use crate::screen::reference::ReferenceScreen;

/// Shows an entry, or the index for `None`, in place of any that is open.
pub(crate) fn open(ui: &mut Ui, entry: Option<&'static Entry>) {
    if ui.active.is_some() {
        ui.stack.return_to_story();
        ui.stack.push(Box::new(ReferenceScreen::new(entry)));
        settle(ui);
    }
}

/// The key also closes it, since enter belongs to an editor that is open.
pub(super) fn toggle(ui: &mut Ui) {
    if is_open(ui) { ui.stack.return_to_story() } else { open(ui, None) }
}

/// Opens the first entry that the words at the prompt have found in the index, if there is one.
pub(super) fn open_found(ui: &mut Ui) -> bool {
    let is_found = is_open(ui) && ui.offer_at(ui.stack.story_depth(), &Action::FindNext);
    if is_found {
        super::shell::clear_line(ui);
    }
    is_found
}

pub(super) fn is_open(ui: &Ui) -> bool {
    let in_story_pane = ui.stack.screens().get(ui.stack.story_depth());
    in_story_pane.is_some_and(|screen| screen.name() == ScreenName::Reference)
}

/// Tells the layout, which gives a manifest the columns that it needs.
pub(super) fn settle(ui: &mut Ui) {
    // When an exam ends, its report takes the place of the reference.
    let is_in_exam = ui.session().and_then(assessment::running).is_some();
    if !is_in_exam && ui.active.as_ref().is_some_and(|it| it.view().has_exam_reference) {
        ui.stack.return_to_story();
    }

    let is_open = is_open(ui);
    if let Some(active) = &mut ui.active {
        active.view_mut().shows_reference = is_open;
        active.view_mut().has_exam_reference = is_open && is_in_exam;
    }
}

/// The entries of the course that is open.
pub(crate) fn glossary(ui: &Ui) -> &'static Glossary {
    ui.lesson_list.course().glossary()
}
