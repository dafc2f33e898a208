//! The keys that do the same on every page of home.

use podlab_app::action::Action;
use podlab_scenario::catalog;

use crate::screen::filter::Filter;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;

pub(super) fn command(action: &Action, context: &ScreenContext<'_>) -> Option<UiCommand> {
    let list = context.lesson_list;
    let command = match action {
        Action::Review => list
            .next_card()
            .map(UiCommand::Resume)
            .ok_or_else(|| context.text("home-review-nothing")),
        Action::OpenLab => list.find(catalog::LAB).map(UiCommand::Play),
        Action::Sandbox => list.find("sandbox").map(UiCommand::Play),
        Action::NewSandbox => list.find("sandbox").map(UiCommand::Begin),
        _ => return None,
    };
    Some(command.unwrap_or_else(UiCommand::ShowMessage))
}

/// Opens the search line with these words in it.
pub(super) fn search(words: &str) -> UiCommand {
    UiCommand::Open(Box::new(Filter::new(words)))
}
