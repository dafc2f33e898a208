//! An exam as a class takes it. The seat plays it without its goals, and the server replays the
//! same inputs with them.
//!
//! **Invariant.** Both have the same history, because the goals of such an exam are only observed.
//! It does not end when all of them are reached, a host does not rest sooner, and no word of the
//! shell depends on them.

use crate::scenario::Scenario;

/// The label that marks such an exam.
pub const LABEL: &str = "podlab.dev/answers";
/// Its value while the text has placeholders for the goals and answers.
pub const WITHHELD: &str = "withheld";
/// Its value when the text has them.
pub const INCLUDED: &str = "included";

#[must_use]
pub fn is_class_exam(scenario: &Scenario) -> bool {
    scenario.label(LABEL).is_some()
}

/// Whether nothing can be scored by this text.
#[must_use]
pub fn lacks_answers(scenario: &Scenario) -> bool {
    scenario.label(LABEL) == Some(WITHHELD)
}

/// The whole exam, to replay what a seat has done in it. Its text stays as it is.
#[must_use]
pub fn as_class_exam(scenario: &Scenario) -> Scenario {
    scenario.with_label(LABEL, INCLUDED)
}
