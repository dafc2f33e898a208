//! Whether asking *why* costs a hint.

use podlab_explain::diagnosis::{self, Subject};
use podlab_scenario::teaching;
use podlab_session::{Cluster, Session};

/// Whether an answer would be the first help that the learner takes in the open task.
#[must_use]
pub fn costs_hint(session: &Session) -> bool {
    let lesson = session.lesson();
    teaching::counts_why(lesson) && teaching::help_taken(&lesson.steps()[lesson.current()]) == 0
}

/// Whether the answer only repeats the note that the shell has shown for nothing.
#[must_use]
pub(crate) fn is_free(cluster: &Cluster, subject: &Subject) -> bool {
    *subject == Subject::Refusal && !diagnosis::diagnose(cluster, subject).slips().is_empty()
}
