//! What makes a class a course: its roster, its weights, and how its exams are held.
//!
//! Version 3 of the log adds all of this. A class that has none of it works as in earlier versions.

use serde::{Deserialize, Serialize};

use podlab_engine::SortedSet;

use super::class::Class;
use super::course::ClassCourse;
use super::papers::Papers;
use super::roster::Roster;
use super::schedule::Term;
use super::sitting::CommonSitting;
use super::weights::Weights;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Arrangements {
    pub roster: Roster,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub course: Option<ClassCourse>,
    /// Without them, the points of all lessons are added up.
    pub weights: Option<Weights>,
    /// Whether an exam that begins now runs by the server's clock.
    pub has_deadlines: bool,
    pub(super) papers: Vec<Papers>,
    /// The exam that was last sent to everybody, until another lesson is.
    pub(super) common_sitting: Option<CommonSitting>,
    /// The names of the lessons that were sent to everybody.
    pub sent_to_all: SortedSet<String>,
    /// The names of the lessons that have left the programme. Their texts and attempts are kept.
    #[serde(skip_serializing_if = "SortedSet::is_empty")]
    pub(super) taken_out: SortedSet<String>,
    /// Classes up to version 3 of the log do not have it.
    pub term: Option<Term>,
}

impl Arrangements {
    #[must_use]
    pub fn of(class: &Class) -> &Self {
        &class.arrangements
    }
}
