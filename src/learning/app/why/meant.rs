//! What a learner means who asks *why* and names nothing, and whether asking costs a hint.

use podlab_engine::{SimTime, Sort};
use podlab_explain::diagnosis::{self, Health, Subject};
use podlab_scenario::teaching;
use podlab_session::{Cluster, Session};

use super::Intended;
use crate::context::Context;
use crate::state::terminals::Terminals;

/// An error is still in mind after a look at the file and one at the cluster.
const COMMANDS_IN_MIND: usize = 3;

/// The error of the last command, the worst problem, recent harm, or a slightly older error.
#[must_use]
pub fn meant(context: &Context<'_>) -> Option<Subject> {
    let active = context.active?;
    let cluster = active.session.cluster();
    let commands = active.commands().filter(|it| !it.line.starts_with("why"));
    let mut starts: Vec<SimTime> = commands.map(|it| it.started_at).collect();
    starts.stable_sort();

    let error_among_last = |count: usize| {
        let since = *starts.get(starts.len().saturating_sub(count))?;
        let failure = diagnosis::last_failure(cluster)
            .filter(|_| diagnosis::has_failed_since(cluster, since))?;
        (diagnosis::answer(cluster, &failure).health != Health::Healthy).then_some(failure)
    };
    let intended = Intended::of_context(context);
    // The survey begins with what visitors meet first. An object has a name that the learner knows.
    let worst =
        || intended.survey(cluster).problems.into_iter().min_by_key(|it| it.key().is_none());

    error_among_last(1)
        .or_else(worst)
        .or_else(|| intended.harmed(cluster))
        .or_else(|| error_among_last(COMMANDS_IN_MIND))
}

/// Whether an answer would be the first help that the learner takes in the open task.
#[must_use]
pub fn costs_hint(session: &Session) -> bool {
    let lesson = session.lesson();
    teaching::counts_why(lesson) && teaching::help_taken(&lesson.steps()[lesson.current()]) == 0
}

/// Whether the answer only repeats the note that the shell has shown for nothing.
#[must_use]
pub fn is_free(cluster: &Cluster, subject: &Subject) -> bool {
    *subject == Subject::Refusal
        && !diagnosis::slips_in(&diagnosis::diagnose(cluster, subject)).is_empty()
}
