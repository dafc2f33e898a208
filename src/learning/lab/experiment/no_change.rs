//! Tells whether the commands of an entry succeeded without changing anything.

use podlab_cluster::Cluster;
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
/// Helm records every upgrade in a Secret whose name begins with this.
const RELEASE_RECORD: &str = "sh.helm.release.";

/// `first_cause` is the length of the trace before the commands began.
pub(super) fn of(
    commands: &[CommandRun],
    first_cause: usize,
    cluster: &Cluster,
) -> Option<NoChange> {
    let changes =
        Vec::from_iter(commands.iter().filter(|run| Effect::of(&run.line) == Effect::Change));
    let is_api_call = |run: &&CommandRun| {
        run.exit_code == Some(0) && has_word(run, &VERBS) && !has_word(run, &ELSEWHERE)
    };
    if changes.is_empty() || !changes.iter().all(is_api_call) {
        return None;
    }

    let writes =
        cluster.trace().iter_from(first_cause).filter(|(id, _)| is_by_command(cluster, *id));
    let mut names = writes.filter_map(|(_, write)| write.object.rsplit('/').next());
    let is_own = |name: &str| changes.iter().any(|run| may_have_written(run, name));
    if names.any(|name| !name.starts_with(RELEASE_RECORD) && is_own(name)) {
        return None;
    }

    let is_unmatched = changes.iter().any(|run| has_matched_nothing(run));
    Some(if is_unmatched { NoChange::NothingMatched } else { NoChange::AlreadySet })
}

/// Another entry may write at the same time. kubectl names each object that it changes.
fn may_have_written(run: &CommandRun, name: &str) -> bool {
    let is_silent = run.line.contains(['>', '|', '$', '`']) || has_word(run, &["helm"]);
    is_silent || run.output.contains(name) || run.line.contains(name)
}

/// `kubectl set` prints nothing if its selector matches nothing.
fn has_matched_nothing(run: &CommandRun) -> bool {
    let is_selector = |word: &str| SELECTORS.iter().any(|flag| word.starts_with(flag));
    let is_named = has_word(run, &["set"]) && !run.line.split_whitespace().any(is_selector);
    run.output.contains("No resources found") || run.output.trim().is_empty() && !is_named
}

fn has_word(run: &CommandRun, words: &[&str]) -> bool {
    run.line.split_whitespace().any(|word| words.contains(&word))
}
