//! The start screen of an exam. No session exists behind it, so no clock runs and no task is seen.

use std::sync::Arc;

use podlab_scenario::Scenario;

use crate::command::dialog::{Confirm, Offer};
use crate::command::{Command, Departure};
use crate::guidance::assessment;
use crate::model::App;
use crate::screen_name::ScreenName;
use crate::shared::Shared;

/// Shows the start screen if playing this scenario would begin an exam. Returns whether it has.
pub fn show_if_new(app: &mut App, scenario: &Arc<Scenario>) -> bool {
    is_new(app, scenario) && show(app, scenario)
}

/// Shows the start screen in place of a departure that would begin an exam. Returns whether it has.
pub(crate) fn intercepts(app: &mut App, departure: &Departure) -> bool {
    // In a class the teacher starts the clock.
    if app.class.is_some() {
        return false;
    }
    match departure {
        Departure::Play(scenario) => is_new(app, scenario) && show(app, scenario),
        // Within a session, starting over has asked already.
        Departure::Begin(scenario) => app.active.is_none() && show(app, scenario),
        _ => false,
    }
}

fn is_new(app: &App, scenario: &Scenario) -> bool {
    app.lesson_list.unfinished(scenario.name()).is_none()
}

fn show(app: &mut App, scenario: &Arc<Scenario>) -> bool {
    let context = app.context();
    let Some(rules) = assessment::exam_rules(&context, scenario) else { return false };

    let title = context.read(&scenario.spec().title).to_owned();
    let offer = Offer { title, accept: "exam-start", decline: "exam-start-later" };
    let start = Command::StartExam(Shared(Arc::clone(scenario)));
    app.workspace.remove(ScreenName::Confirm);
    app.workspace.push(Confirm::offering(offer, rules, start));
    true
}
