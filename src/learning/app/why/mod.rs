//! The answer of *why*, the same for the screen, the plain mode and the command line.
//!
//! A [`Question`] is what somebody has typed. An [`Answer`] holds the diagnosis of a subject and
//! the trials of its remedies, and puts them into words as [`Row`]s: what is wrong, where that
//! comes from, what would have to be different, and then the history.

mod answer;
mod cost;
mod harm;
mod history;
mod intended;
pub mod obstacle;
mod question;
mod root;
pub mod row;
mod situation;

pub use answer::Answer;
pub use cost::costs_hint;
pub(crate) use cost::is_free;
pub use intended::{Intended, Survey};
pub use question::command_for;
pub use question::{Question, QuestionError};
pub use root::Origin;
pub use row::{Mark, Row};
pub use situation::{Situation, is_help};

use podlab_engine::SimTime;
use podlab_session::Cluster;

use crate::locale::Locale;

/// A cluster, and who reads about it.
#[derive(Clone, Copy)]
pub struct Reader<'a> {
    pub cluster: &'a Cluster,
    pub locale: &'a Locale,
    /// When the learner arrived; the clock counts from there.
    pub arrived_at: SimTime,
}

impl<'a> Reader<'a> {
    fn clock(&self, at: SimTime) -> String {
        crate::context::clock(at, self.arrived_at)
    }

    /// `None` at home.
    pub fn of(context: &crate::context::Context<'a>) -> Option<Self> {
        let session = context.session()?;
        let arrived_at = session.cluster_arrived_at();
        Some(Self { cluster: session.cluster(), locale: context.locale, arrived_at })
    }
}
