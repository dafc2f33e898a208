//! Lets the shell grow for a long output, and gives the room back.

use podlab_app::screen_name::ScreenName;
use podlab_app::state::long_output::Sight;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::target::Body;

use super::ui::Ui;
use crate::screen::prompt;

pub(super) fn settle(ui: &mut Ui) {
    // A script has been written for panes that stay where they are.
    if ui.preferences.keyboard == Keyboard::Script || ui.is_plain {
        return;
    }
    let Some(active) = &mut ui.active else { return };
    let mut long_output = std::mem::take(&mut active.view_mut().long_output);

    let screens = ui.stack.screens().iter().map(|screen| screen.name());
    let lesson = active.session.lesson();
    let sight = Sight {
        screens: screens
            .filter(|it| {
                !matches!(it, ScreenName::Prompt | ScreenName::Filter | ScreenName::Consent)
            })
            .collect(),
        step: if lesson.assessment().is_some() { active.task } else { lesson.shown() },
        hints_left: lesson.hints_left(),
        tab: active.tab(),
        is_in_the_past: active.session.is_in_the_past(),
        has_full_screen_program: active.has_full_screen_program(),
        is_dashboard: podlab_app::dashboard::is_shown(active),
    };
    if let Some(lines) = long_output.follow(sight, active.terminal()) {
        let context = ui.context_in(ui.area, ScreenName::Prompt);
        long_output.borrow(lines.start, prompt::rows_for(&context, ui.layout().shell, lines));
    }
    ui.in_session(|active| active.view_mut().long_output = long_output);
}

/// The shell takes all the room that it can get, to be searched.
pub(super) fn take_all_room(ui: &mut Ui) {
    ui.in_session(|active| active.view_mut().long_output.borrow(0, u16::MAX));
}

/// Returns how much of the story and the picture could be seen until now.
pub(crate) fn give_room_back(ui: &mut Ui) -> Body {
    let body = ui.layout().kept;
    ui.in_session(|active| active.view_mut().long_output.loan = None);

    // A new pane has neither been scrolled nor searched.
    if body != Body::Whole && ui.stack.front().name() == ScreenName::Prompt {
        ui.stack.pop();
        super::shell::open(ui);
    }
    body
}
