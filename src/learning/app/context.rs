//! The state of the app by shared reference, from which every face works out what to show.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::{Kind, Object};
use podlab_scenario::course::Course;
use podlab_scenario::markdown::Document;
use podlab_scenario::{Language, Text};
use podlab_session::hall::Hall;
use podlab_session::{Cluster, Session};

use crate::class::ClassLink;
use crate::locale::Locale;
use crate::screen_name::{Focus, ScreenName, Sight};
use crate::state::active_session::ActiveSession;
use crate::state::lesson_list::LessonList;
use crate::state::preferences::Preferences;
use crate::state::terminals::{self, Terminals};
use crate::symbols::Symbols;

/// What may be read while something is shown or an action is handled.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub symbols: Symbols,
    pub locale: &'a Locale,
    /// The scenarios to choose from, and the progress of the learner.
    pub lesson_list: &'a LessonList,
    /// The session being played, if any.
    pub active: Option<&'a ActiveSession>,
    pub class: Option<&'a ClassLink>,
    /// The screen that has the keys.
    pub front: ScreenName,
    pub sight: Sight,
    /// The rows of a page in a list.
    pub rows: usize,
    pub medium: Medium,
}

/// What a view is made for. The front end that asks for it says so; no command depends on it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Medium {
    #[default]
    Terminal,
    Page,
    /// The plain mode, and paper.
    Lines,
}

impl<'a> Context<'a> {
    #[must_use]
    pub fn course(&self) -> &'static Course {
        self.lesson_list.review.course()
    }

    #[must_use]
    pub fn session(&self) -> Option<&'a Session> {
        self.active.map(|active| &active.session)
    }

    /// The cluster at the viewed instant.
    #[must_use]
    pub fn cluster(&self) -> Option<&'a Cluster> {
        self.active.map(|active| active.session.cluster())
    }

    #[must_use]
    pub fn hall(&self) -> Option<&'a Hall> {
        self.cluster()?.hall()
    }

    /// The objects of a kind, by namespace and name.
    #[must_use]
    pub fn objects(&self, kind: Kind) -> &'a [Object] {
        self.active
            .map_or(&[], |active| active.object_cache.objects(kind, active.session.cluster()))
    }

    /// The viewed instant, on the clock of the cluster: the present, or an instant of the past.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.active.map_or(SimTime::ZERO, |active| active.session.cluster().now())
    }

    #[must_use]
    pub fn language(&self) -> Language {
        self.locale.language()
    }

    #[must_use]
    pub fn text(&self, id: &str) -> String {
        self.locale.text(id)
    }

    /// An author's text, which may be written in any language.
    pub fn read<'t>(&self, text: &'t Text) -> &'t str {
        self.locale.read(text)
    }

    /// The tree of a text in Markdown. An open session remembers it.
    pub fn document(&self, markdown: &str) -> Arc<Document> {
        let parse = || Arc::new(Document::parse(markdown));
        self.active.map_or_else(parse, |active| active.view.documents.trees.get(markdown, parse))
    }

    pub fn preferences(&self) -> Preferences {
        self.active.map(|active| active.view.preferences).unwrap_or_default()
    }

    /// Whether the session has no steps: it is the lab, a sandbox or a scenario.
    pub fn is_sandbox(&self) -> bool {
        self.session().is_some_and(|session| session.lesson().is_sandbox())
    }

    pub fn shows_reference(&self) -> bool {
        self.sight.aside == Some(ScreenName::Reference)
    }

    pub fn shows_challenge(&self) -> bool {
        self.sight.aside == Some(ScreenName::Challenge)
    }

    /// Whether a view needs more room than the step has left to the picture.
    pub fn shows_table(&self) -> bool {
        self.sight.view.is_some_and(|view| !view.is_beside_story())
    }

    /// Whether the keys go to a program like vim in the shell's pane.
    pub fn is_in_program(&self) -> bool {
        self.front == ScreenName::Prompt
            && self.active.is_some_and(ActiveSession::has_full_screen_program)
    }

    /// Whether that program has the place of the picture too.
    pub fn is_beside_program(&self) -> bool {
        let terminal = self.active.and_then(ActiveSession::terminal);
        self.sight.focus == Focus::Shell && terminal.is_some_and(terminals::needs_rows)
    }

    /// The text `id` with its variables filled in.
    pub fn sentence(&self, id: &str, variables: &[(&'static str, &str)]) -> String {
        self.locale.sentence(id, variables)
    }

    /// An instant of the cluster as time since the learner's arrival: `1:23.456`; with `-` before
    /// it.
    #[must_use]
    pub fn clock(&self, at: SimTime) -> String {
        clock(at, self.session().map_or(SimTime::ZERO, Session::cluster_arrived_at))
    }

    /// The same for an instant of the session, whose clock is not that of a task's host.
    pub fn session_clock(&self, at: SimTime) -> String {
        clock(at, self.session().map_or(SimTime::ZERO, Session::arrived_at))
    }
}

/// `1:23.456` from `zero` on, `-0:12.000` before it.
#[must_use]
pub(crate) fn clock(at: SimTime, zero: SimTime) -> String {
    let (symbol, span) = if at < zero { ("-", zero.since(at)) } else { ("", at.since(zero)) };
    let seconds = span.as_secs();
    let millis = span.as_millis() % 1_000;
    let hours = seconds / 3_600;
    let minutes = seconds / 60 % 60;
    let seconds = seconds % 60;
    if hours > 0 {
        format!("{symbol}{hours}:{minutes:02}:{seconds:02}.{millis:03}")
    } else {
        format!("{symbol}{minutes}:{seconds:02}.{millis:03}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_counts_from_the_arrival() {
        let arrival = SimTime::from_secs(55);
        assert_eq!(clock(SimTime::from_secs(138), arrival), "1:23.000");
        assert_eq!(clock(SimTime::from_secs(43), arrival), "-0:12.000");
    }
}
