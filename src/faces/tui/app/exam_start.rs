//! The start screen of an exam. No session exists behind it, so no clock runs and no task is seen.

use std::sync::Arc;

use podlab_app::guidance::assessment;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_scenario::Scenario;

use super::App;
use super::leaving::Departure;
use super::ui::Ui;
use crate::screen::confirm::{Confirm, Offer};
use crate::screen::ui_command::UiCommand;

/// Shows the start screen if playing this scenario would begin an exam. Returns whether it has.
pub fn show_if_new(app: &mut App, scenario: &Arc<Scenario>) -> bool {
    is_new(&app.ui, scenario) && show(&mut app.ui, scenario)
}

/// Shows the start screen in place of a departure that would begin an exam. Returns whether it has.
pub(super) fn intercepts(ui: &mut Ui, departure: &Departure) -> bool {
    // Scripts know no such screen, and in a class the teacher starts the clock.
    if ui.preferences.keyboard == Keyboard::Script || ui.is_plain || ui.class.is_some() {
        return false;
    }
    match departure {
        Departure::Play(scenario) => is_new(ui, scenario) && show(ui, scenario),
        // Within a session, starting over has asked already.
        Departure::Begin(scenario) => ui.active.is_none() && show(ui, scenario),
        _ => false,
    }
}

fn is_new(ui: &Ui, scenario: &Scenario) -> bool {
    ui.lesson_list.unfinished(scenario.name()).is_none()
}

fn show(ui: &mut Ui, scenario: &Arc<Scenario>) -> bool {
    let context = ui.context(ScreenName::Confirm);
    let Some(rules) = assessment::exam_rules(&context, scenario) else { return false };

    let title = context.read(&scenario.spec().title).to_owned();
    let offer = Offer { title, accept: "exam-start", decline: "exam-start-later" };
    let start = UiCommand::StartExam(Arc::clone(scenario));
    ui.stack.remove(ScreenName::Confirm);
    ui.stack.push(Box::new(Confirm::offering(offer, rules, start)));
    true
}
