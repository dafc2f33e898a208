//! What a page opens by itself in a sandbox: the menu of the lab, the hall, and a scenario's results.

use podlab_app::App;
use podlab_app::class::ClassLink;
use podlab_app::class::teacher::Teacher;
use podlab_app::command::Command;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::tab::Tab;
use podlab_scenario::catalog;

/// What the page has already reacted to.
#[derive(Default)]
pub(crate) struct Shown {
    session: u64,
    has_ended: bool,
}

impl Shown {
    pub(crate) fn follow(&mut self, app: &mut App) {
        let Some(active) = app.active.as_ref().filter(|it| it.session.lesson().is_sandbox()) else {
            return;
        };

        let lab = &active.view().lab;
        let has_ended = lab
            .programme()
            .is_some_and(|timeline| timeline.is_over() && !timeline.items.is_empty())
            && !lab.playback.is_before_ending(&active.session);
        let is_new = self.session != app.sessions_opened;
        let has_just_ended = !is_new && has_ended && !self.has_ended;
        *self = Self { session: app.sessions_opened, has_ended };

        // Whoever has done more than watch is not interrupted.
        let is_watching = lab.live.last_failure().is_none()
            && lab.draft.mistake.is_none()
            && app.workspace.top().name() == ScreenName::Lesson;
        if is_new && lab.is_skipping() || has_just_ended && is_watching {
            app.update(Command::ShowTab(Tab::Results));
        }
        if !is_new {
            return;
        }

        app.update(Command::Focus(Focus::Shell));
        if app.context().hall().is_some() {
            app.update(Command::ShowTab(Tab::Hall));
        }
        if app.class.as_ref().and_then(ClassLink::teacher).is_some_and(Teacher::is_presenting) {
            greet(app);
        }
    }
}

/// Whoever has chosen the lab, at home or for a presentation, wants to choose a failure.
pub(crate) fn greet(app: &mut App) {
    let Some(active) = app.active.as_ref().filter(|_| app.loading.is_none()) else {
        return;
    };
    let is_lab = active.session.scenario().name() == catalog::LAB;
    if is_lab && active.view().lab.live.last_failure().is_none() {
        app.update(Command::MenuAround(None));
    }
}
