//! The dashboard, as a user drives it with keys and clicks.

mod actions;
mod chart;
mod cluster;
mod contrast;
mod history;
mod inspector;
mod judge;
mod keys;
mod long_session;
mod menu;
mod playback;
mod saving;
mod status;
mod subjects;

use std::sync::{Arc, LazyLock};

use podlab_app::dashboard::history::{History, HistoryRow, Impact};
use podlab_app::dashboard::repair;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::Status;
use podlab_app::screen_name::ScreenName;
use podlab_engine::SimDuration;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::{Language, catalog, load};
use podlab_session::Session;

use super::learner::Learner;
use super::{app, plain};
use crate::theme::Theme;

pub(super) static LAB: LazyLock<Session> =
    LazyLock::new(|| Session::open(catalog::lab().unwrap(), 1).unwrap());
static BOOKSHOP: LazyLock<Session> = LazyLock::new(|| {
    Session::open(load("bookshop.yaml", include_str!("bookshop.yaml")).unwrap().into(), 1).unwrap()
});

fn open(session: &Session, size: (u16, u16)) -> Learner {
    open_in(session, size, Language::English, plain())
}

fn open_in(session: &Session, size: (u16, u16), language: Language, theme: Theme) -> Learner {
    let mut app = app(language, theme);
    app.attach(session.clone());
    app.session_mut().unwrap().pace_mut().resume();
    let mut user = Learner::with(app, size);
    user.pass(2);
    user
}

impl Learner {
    fn scene<R>(&self, read: impl FnOnce(&Scene<'_>) -> R) -> R {
        read(&Scene::of(&self.app.ui().context(ScreenName::Lesson)).unwrap())
    }

    fn status(&self) -> Arc<Status> {
        self.scene(Status::of)
    }

    /// Each row of the status with its quotation, and then the result of the latest action.
    fn told(&self) -> String {
        self.scene(|scene| {
            let mut lines = Vec::new();
            for row in &Status::of(scene).rows {
                lines.push(row.text(scene));
                lines.extend(row.quotation.as_ref().map(ToString::to_string));
            }
            let result = |row: &HistoryRow<'_>| match lines.is_empty() {
                true => row.paragraph(scene),
                false => row.line(scene),
            };
            lines.extend(History::of(scene).featured().map(result));
            lines.join("\n")
        })
    }

    #[track_caller]
    fn assert_told(&mut self, facts: &[&str]) {
        let told = self.told();
        assert!(
            facts.iter().all(|fact| told.contains(fact)),
            "{facts:?}\n{told}\n{}",
            self.screen()
        );
    }

    #[track_caller]
    fn assert_healthy(&mut self) {
        assert!(self.status().is_healthy(), "{}", self.screen());
    }

    /// The label of the key `0`.
    fn repair(&self) -> Option<String> {
        self.scene(repair::of).map(|repair| repair.label)
    }

    /// The failed requests of each row of the history.
    fn impacts(&self) -> Vec<Impact> {
        self.scene(|scene| History::of(scene).rows.iter().map(|row| row.impact).collect())
    }

    fn selected(&self) -> ObjectKey {
        self.scene(|scene| scene.selected.clone().unwrap())
    }

    /// Lets simulated time pass, without testing any fix meanwhile.
    pub(super) fn pass(&mut self, seconds: u64) {
        let active = self.app.active.as_mut().unwrap();
        while active.view().lab.is_skipping() {
            active.with_lab(|lab, session| lab.work(session));
        }
        active.with_lab(|lab, session| {
            lab.run_for(session, SimDuration::from_secs(seconds));
            lab.finish_measuring(session);
        });
        self.app.follow_session();
    }

    /// Presses one arrow until an object of this kind is selected, and returns how often.
    fn move_to(&mut self, arrow: &str, kind: Kind, name: &str) -> usize {
        for count in 0..30 {
            let selected = self.selected();
            if selected.kind == kind && selected.name.starts_with(name) {
                return count;
            }
            self.press(arrow);
        }
        panic!("{arrow} does not lead to {kind:?} {name}\n{}", self.screen());
    }

    /// Presses `9`, and waits until the same failure has been injected again and has ended.
    fn apply_fix(&mut self) {
        let failures = |scene: &Scene<'_>| scene.steps().filter_map(|step| step.failure()).count();
        self.press("9");
        for _ in 0..600 {
            self.press("wait:1s");
            if self.scene(failures) == 2 {
                return self.pass(30);
            }
        }
        panic!("the failure is not injected again\n{}", self.screen());
    }

    fn step_count(&self) -> usize {
        self.scene(|scene| scene.steps().count())
    }
}

/// The words of a screen or a sentence, however they are wrapped.
fn words(text: &str) -> String {
    text.split_whitespace().collect()
}
