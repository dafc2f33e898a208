//! Tells whether the commands of an entry succeeded without changing anything, from their writes in
//! the trace.

use podlab_cluster::Cluster;
use podlab_engine::{Cause, SortedSet};
use podlab_explain::CauseVerb;
use podlab_scenario::script::Effect;

use super::item::CommandRun;
use crate::account::NoChange;
use crate::recorder::is_by_command;

/// The verbs of kubectl and helm whose only effect is a write to the API.
const VERBS: [&str; 14] = [
    "annotate", "apply", "cordon", "delete", "drain", "label", "patch", "replace", "rollout",
    "scale", "set", "taint", "uncordon", "upgrade",
];
/// With these, a line acts somewhere else too.
const ELSEWHERE: [&str; 5] = ["exec", "ssh", "fault", "kubeadm", "apt-get"];
const SELECTORS: [&str; 4] = ["-l", "--selector", "--field-selector", "--all"];
/// With these, the author allows an object to be missing.
const TOLERANCES: [&str; 3] = ["||", "--ignore-not-found", "--prune"];
/// Helm records every upgrade in a Secret whose name begins with this.
const RELEASE_RECORD: &str = "sh.helm.release.";

/// `first_cause` is the length of the trace before the commands began.
pub(super) fn of(
    commands: &[CommandRun],
    first_cause: usize,
    cluster: &Cluster,
) -> Option<NoChange> {
    let is_change = |run: &&CommandRun| Effect::of(&run.line) == Effect::Change;
    let changes = Vec::from_iter(commands.iter().filter(is_change));
    if changes.is_empty() || changes.iter().any(|run| run.exit_code != Some(0)) {
        return None;
    }

    let causes = || cluster.trace().iter_from(first_cause);
    let writes = causes().filter(|(id, _)| is_by_command(cluster, *id));
    let writes = Vec::from_iter(writes.map(|(_, write)| write));

    // One line can call kubectl several times, and another call may well have changed something.
    let writers = SortedSet::from_iter(writes.iter().map(|write| write.parent));
    let mut idle_calls =
        causes().filter(|(id, call)| CauseVerb::Run.is_of(call) && !writers.contains(id));
    if idle_calls.any(|(_, call)| changes.iter().any(|run| has_missed_target(run, call))) {
        return Some(NoChange::NothingMatched);
    }

    let is_api_call =
        |run: &&CommandRun| has_word(&run.line, &VERBS) && !has_word(&run.line, &ELSEWHERE);
    let mut names = writes.iter().filter_map(|write| write.object.rsplit('/').next());
    let has_written = names.any(|name| {
        !name.starts_with(RELEASE_RECORD) && changes.iter().any(|run| may_have_written(run, name))
    });
    (changes.iter().all(is_api_call) && !has_written).then_some(NoChange::AlreadySet)
}

/// Whether a call that has written nothing is one of this command's, and has found no object.
fn has_missed_target(run: &CommandRun, call: &Cause) -> bool {
    let arguments = &*call.text;
    let is_meant_to_write = has_word(arguments, &VERBS)
        && !has_word(arguments, &ELSEWHERE)
        && Effect::of(&format!("kubectl {}", arguments.trim_start_matches("kubectl ")))
            == Effect::Change;
    if !is_meant_to_write || TOLERANCES.iter().any(|word| run.line.contains(word)) {
        return false;
    }

    let mut words = arguments.split_whitespace().map(|word| word.trim_matches(['\'', '"']));
    let is_own = run.line.contains('$') || words.clone().all(|word| run.line.contains(word));
    let has_selector = words.any(|word| SELECTORS.iter().any(|flag| word.starts_with(flag)));

    // kubectl fails for a name that it does not find, but `a; b` and loops lose that exit code.
    is_own && (has_selector || run.output.contains("(NotFound)"))
}

/// Another entry may write at the same time. kubectl names each object that it changes.
fn may_have_written(run: &CommandRun, name: &str) -> bool {
    let is_silent = run.line.contains(['>', '|', '$', '`']) || has_word(&run.line, &["helm"]);
    is_silent || run.output.contains(name) || run.line.contains(name)
}

fn has_word(line: &str, words: &[&str]) -> bool {
    line.split_whitespace().any(|word| words.contains(&word))
}
