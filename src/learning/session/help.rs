//! Asking *why* about a task counts as help, like a hint.

use podlab_scenario::teaching;

use super::note::Note;
use super::session::Session;

/// Journals that the learner has read an answer of *why*, if that counts in the present step.
pub fn note_why(session: &mut Session) {
    if teaching::counts_why(session.lesson()) {
        session.submit(Note::Why.to_input());
    }
}
