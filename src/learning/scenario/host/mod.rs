//! Exams in which each task has a host and a cluster of its own.
//!
//! The exam's own cluster is then nothing but the base host. A task's host is a scenario with one
//! step. It starts at the first login, and rests some minutes after the learner has left it.
//!
//! **Invariants.** Each host has its own clock, so it begins the same whenever it is entered. Hosts
//! start and rest only when the lesson is evaluated or gets an input, so a replay repeats that.
//!
//! Reading order: this file, `running`, `visit`.

mod running;
#[cfg(test)]
mod tests;
mod visit;

pub use running::RunningHost;
pub(crate) use visit::Hosts;

use crate::assessment::AssessmentKind;
pub use crate::format::Host;
use crate::format::{ScenarioSpec, Step};
use crate::lint::is_valid_name;

/// The fields of a scenario that a host has for itself.
pub(crate) const OWN_FIELDS: [&str; 5] = ["cluster", "manifests", "files", "load", "timeline"];

/// A field that does not go with the hosts of a scenario.
pub(crate) struct Misfit {
    pub(crate) pointer: String,
    pub(crate) message: String,
}

impl Step {
    #[must_use]
    pub fn host(&self) -> Option<&Host> {
        self.task.as_ref()?.host.as_deref()
    }
}

impl Host {
    /// Makes an exam the scenario of this host, which belongs to `step`.
    pub(crate) fn narrow(&self, spec: &mut ScenarioSpec, step: usize) {
        spec.steps = vec![spec.steps.swap_remove(step)];
        if let Some(cluster) = &self.cluster {
            spec.cluster = cluster.clone();
        }
        spec.manifests.clone_from(&self.manifests);
        spec.files.clone_from(&self.files);
        spec.load.clone_from(&self.load);
        spec.timeline.clone_from(&self.timeline);
    }
}

/// Where the exam's file has the value that the scenario of a step's host has at `pointer`.
pub(crate) fn pointer_in_exam(pointer: &str, step: usize, host: &Host) -> String {
    if let Some(rest) = pointer.strip_prefix("/spec/steps/0") {
        return format!("/spec/steps/{step}{rest}");
    }

    let rest = pointer.strip_prefix("/spec/").unwrap_or_default();
    let field = rest.split('/').next().unwrap_or_default();
    let is_inherited = field == "cluster" && host.cluster.is_none();
    if OWN_FIELDS.contains(&field) && !is_inherited {
        format!("/spec/steps/{step}/task/host/{rest}")
    } else {
        pointer.to_owned()
    }
}

/// The host to which an entry of a script logs in, if that is all it does.
pub(crate) fn login_in(entry: &str) -> Option<&str> {
    entry.trim().strip_prefix("ssh ").map(str::trim).filter(|host| is_valid_name(host))
}

/// The first thing that keeps the hosts of a scenario from working.
pub(crate) fn misfit(spec: &ScenarioSpec) -> Option<Misfit> {
    let first = spec.steps.iter().position(|step| step.host().is_some())?;
    let at = |pointer: String, message: &str| Some(Misfit { pointer, message: message.to_owned() });

    if spec.assessment.is_none_or(|rules| rules.kind != AssessmentKind::Exam) {
        return at(format!("/spec/steps/{first}/task/host"), "only a task of an exam has a host");
    }

    let lengths = [
        ("manifests", spec.manifests.len()),
        ("load", spec.load.len()),
        ("timeline", spec.timeline.len()),
    ];
    if let Some((field, _)) = lengths.into_iter().find(|(_, length)| *length > 0) {
        let message = format!("the base host has no cluster; move `{field}` to a task's `host`");
        return at(format!("/spec/{field}"), &message);
    }

    let mut names = Vec::new();
    for (index, step) in spec.steps.iter().enumerate() {
        let pointer = format!("/spec/steps/{index}/task/host");
        match (step.host(), &step.goal) {
            (None, None) => {}
            (None, Some(_)) => return at(pointer, "if one task has a `host`, each goal needs one"),
            (Some(_), None) => return at(pointer, "a step without a goal has no host"),
            (Some(host), _) if !is_valid_name(&host.name) => {
                return at(
                    pointer + "/name",
                    "a host's name has lower case letters, digits and '-'",
                );
            }
            (Some(host), _) if names.contains(&&host.name) => {
                return at(pointer + "/name", "another task has a host of this name");
            }
            (Some(host), _) => names.push(&host.name),
        }
    }
    None
}
