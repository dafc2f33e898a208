//! The scripts that carry out a plan on the workstation, and how far one has come.

use podlab_cluster::kubectl::SCRIPTED_INVOCATIONS;
use podlab_cluster::workstation::{AS_ADMINISTRATOR, ScriptInput};
use podlab_cluster::{Cluster, Input};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta};
use serde_json::json;

use super::plan::Plan;
use super::repeat::Repeat;
use super::spec::{Change, Edit, Target};

/// The names under which the scripts run. Stored attempts have them, so they must never change.
const BREAK: &str = "podlab-break";
const UNDO: &str = "podlab-undo";
const UNDO_ALL: &str = "podlab-undo-all";
const RESTORE: &str = "podlab-restore";
const PROTECT: &str = "podlab-protect";
const COMMAND: &str = "podlab-command";

/// A script prints these lines between its parts.
const BEGINS: &str = "podlab: the failure begins\n";
const CHECKS: &str = "podlab: the check begins\n";

/// What a script is for. Its arguments say so, which lets the reader of a journal find it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Purpose {
    Break {
        failure: String,
        site: Option<String>,
        repeat: Option<Repeat>,
    },
    Undo {
        failure: String,
        site: Option<String>,
    },
    /// Repairs this failure on every object that has it.
    UndoAll {
        failure: String,
    },
    /// Repairs something that no named failure caused.
    Restore,
    Protect,
    /// An action that is not a failure, such as scaling a workload.
    Command,
}

/// To whom *why* and the grades attribute a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Starter {
    Learner,
    Scenario,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    purpose: Purpose,
    lines: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    Preparing,
    Running,
    Done,
    /// The failure's `check` has failed, with this error.
    CheckFailed(String),
    /// Another command has failed, with this error.
    Refused(String),
}

impl Starter {
    /// Nothing else gives these to a script.
    fn numbers(self) -> std::ops::Range<u64> {
        let first = match self {
            Self::Learner => SCRIPTED_INVOCATIONS / 2,
            Self::Scenario => SCRIPTED_INVOCATIONS * 16,
        };
        first..first + u64::from(u32::MAX)
    }
}

impl Purpose {
    #[must_use]
    pub fn of(input: &Input) -> Option<Self> {
        let Input::Script(script) = input else { return None };
        let argument = |index| script.arguments.get(index).filter(|it: &&String| !it.is_empty());
        let (failure, site) = (argument(1).cloned(), argument(2).cloned());
        match script.arguments.first()?.as_str() {
            BREAK => {
                let repeat = argument(3).map(|it| serde_json::from_str(it)).transpose().ok()?;
                Some(Self::Break { failure: failure?, site, repeat })
            }
            UNDO => Some(Self::Undo { failure: failure?, site }),
            UNDO_ALL => Some(Self::UndoAll { failure: failure? }),
            RESTORE => Some(Self::Restore),
            PROTECT => Some(Self::Protect),
            COMMAND => Some(Self::Command),
            _ => None,
        }
    }

    #[must_use]
    pub fn to_undo(plan: &Plan) -> Self {
        Self::Undo { failure: plan.failure.name.clone(), site: plan.site_name() }
    }

    /// The command that causes the same failure. A repair has none.
    #[must_use]
    pub fn command(&self) -> Option<String> {
        match self {
            Self::Break { failure, site: Some(site), .. } => {
                Some(format!("fault {failure} {site}"))
            }
            Self::Break { failure, site: None, .. } => Some(format!("fault {failure}")),
            _ => None,
        }
    }

    fn into_arguments(self) -> Vec<String> {
        match self {
            Self::Break { failure, site, repeat: Some(repeat) } => {
                vec![BREAK.into(), failure, site.unwrap_or_default(), json!(repeat).to_string()]
            }
            Self::Break { failure, site, repeat: None } => {
                [BREAK.into(), failure].into_iter().chain(site).collect()
            }
            Self::Undo { failure, site } => {
                [UNDO.into(), failure].into_iter().chain(site).collect()
            }
            Self::UndoAll { failure } => vec![UNDO_ALL.into(), failure],
            Self::Restore => vec![RESTORE.into()],
            Self::Protect => vec![PROTECT.into()],
            Self::Command => vec![COMMAND.into()],
        }
    }
}

impl Script {
    #[must_use]
    pub fn new(purpose: Purpose, lines: Vec<String>) -> Self {
        Self { purpose, lines }
    }

    /// The commands of a script in a journal, without the lines that only mark its parts.
    #[must_use]
    pub fn commands_in(script: &ScriptInput) -> Vec<String> {
        let is_mark = |line: &str| {
            let printed = line.strip_prefix("echo ");
            [BEGINS, CHECKS].iter().any(|mark| printed == Some(mark.trim_end()))
        };
        let lines = script.text.lines().skip(1);
        lines.filter(|line| !line.is_empty() && !is_mark(line)).map(str::to_owned).collect()
    }

    /// What the commands of a script have printed so far.
    #[must_use]
    pub fn output(cluster: &Cluster, number: u64) -> Vec<String> {
        let printed =
            cluster.workstation().script(number).map_or(&[][..], |script| script.output());
        let printed = String::from_utf8_lossy(printed).replace(BEGINS, "").replace(CHECKS, "");
        printed.lines().map(str::to_owned).collect()
    }

    /// Prepares the failure and causes it.
    #[must_use]
    pub fn to_break(plan: &Plan) -> Self {
        let mut script = Self::to_strike(plan);
        if !plan.failure.prepare.is_empty() {
            script.lines.splice(0..0, Self::to_protect(plan, &plan.failure.prepare).lines);
        }
        script
    }

    /// Causes a failure that has been prepared.
    #[must_use]
    pub(crate) fn to_strike(plan: &Plan) -> Self {
        let mut lines = vec![format!("echo {BEGINS}")];
        lines.extend(plan.commands(&plan.failure.run));
        if let Some(check) = &plan.failure.check {
            lines.push(format!("echo {CHECKS}"));
            lines.extend(plan.commands(&[Change::Command(check.clone())]));
        }

        let purpose = Purpose::Break {
            failure: plan.failure.name.clone(),
            site: plan.site_name(),
            repeat: plan.repeat.clone(),
        };
        Self { purpose, lines }
    }

    /// Repairs the failure with these commands.
    #[must_use]
    pub fn to_undo(plan: &Plan, lines: Vec<String>) -> Self {
        Self { purpose: Purpose::to_undo(plan), lines }
    }

    /// Makes changes, and waits until they are rolled out.
    #[must_use]
    pub fn to_protect(plan: &Plan, changes: &[Change]) -> Self {
        Self {
            purpose: Purpose::Protect,
            lines: [plan.commands(changes), plan.settling()].concat(),
        }
    }

    /// Like [`Self::to_protect`], in one rollout that replaces every Pod whatever the changes are.
    /// Copies that are prepared like this differ in nothing but those changes.
    #[must_use]
    pub fn to_roll_out(plan: &Plan, changes: &[Change]) -> Self {
        let edit = |spec| Change::Edit(Edit::Spec(spec));
        let mark = json!({"template": {"metadata": {"annotations": {"podlab.dev/copy": "true"}}}});
        let mut all = [changes, &[edit(mark)]].concat();

        // A command may wait for the rollout, and only a Deployment can be paused.
        let is_deployment = plan.site.workload().is_ok_and(|it| it.kind() == Kind::Deployment);
        if let Some(replicas) =
            plan.site.replicas().filter(|_| is_deployment && plan.site.claim().is_ok())
        {
            // A new Pod may wait for ever for the disk of the old one, so that goes first.
            all.insert(0, edit(json!({"replicas": 0})));
            all.push(edit(json!({"replicas": replicas})));
        } else if is_deployment && changes.iter().all(|it| matches!(it, Change::Edit(_))) {
            all.insert(0, edit(json!({"paused": true})));
            all.push(edit(json!({"paused": false})));
        }
        Self::to_protect(plan, &all)
    }

    /// A rollout may have moved the workload away from the node that the failure hits, and another node
    /// has other neighbours. This moves one Pod back. `None` if that is not necessary.
    #[must_use]
    pub fn to_return_to_node(plan: &Plan, cluster: &Cluster) -> Option<Self> {
        let node = plan.site.node().ok().filter(|_| plan.failure.target == Target::Node)?;
        let moved = plan.site.again(cluster).filter(|site| site.node() != Ok(node))?;

        let mut others = cluster.all::<Node>();
        others.retain(|other| other.metadata.name() != node && !other.is_unschedulable());
        let others = Vec::from_iter(others.iter().map(|other| other.metadata.name())).join(" ");
        let commands = [
            format!("kubectl cordon {others}"),
            format!("kubectl delete pod {}", moved.pod().ok()?.metadata.name()),
            "sleep 3".to_owned(),
            format!("kubectl uncordon {others}"),
        ];
        Some(Self::to_protect(plan, &commands.map(Change::Command)))
    }

    /// Makes changes that may or may not repair the failure.
    #[must_use]
    pub fn to_cure(plan: &Plan, changes: &[Change]) -> Self {
        Self { purpose: Purpose::Protect, lines: plan.commands(changes) }
    }

    /// Whether the script with this number is one of the lab's.
    #[must_use]
    pub(crate) fn has_number(number: u64) -> bool {
        [Starter::Learner, Starter::Scenario].iter().any(|it| it.numbers().contains(&number))
    }

    /// The number that the next script gets in this cluster.
    #[must_use]
    pub fn next_number(cluster: &Cluster, starter: Starter) -> u64 {
        starter
            .numbers()
            .find(|it| cluster.workstation().script(*it).is_none())
            .expect("numbers do not end")
    }

    /// The number of the script for an entry of the timeline; its repair has the next one. Several
    /// entries may start at one instant, so they cannot ask the cluster which number is free.
    pub(crate) fn number_in_timeline(entry: usize) -> u64 {
        Starter::Scenario.numbers().end - 2 * (entry as u64 + 1)
    }

    #[must_use]
    pub fn into_input(self, cluster: &Cluster, starter: Starter) -> Input {
        self.with_number(Self::next_number(cluster, starter))
    }

    pub(super) fn with_number(self, number: u64) -> Input {
        Input::Script(ScriptInput {
            number,
            text: format!("{AS_ADMINISTRATOR}; set -e\n{}", self.lines.join("\n")),
            arguments: self.purpose.into_arguments(),
            ..ScriptInput::default()
        })
    }
}

impl Progress {
    #[must_use]
    pub fn of(cluster: &Cluster, script: u64) -> Self {
        let Some(script) = cluster.workstation().script(script) else { return Self::Preparing };
        let output = String::from_utf8_lossy(script.output());

        match (script.exit_code(), output.split_once(CHECKS)) {
            (None, _) if output.contains(BEGINS) => Self::Running,
            (None, _) => Self::Preparing,
            (Some(0), _) => Self::Done,
            (Some(code), Some((_, of_check))) => Self::CheckFailed(error_in(of_check, code)),
            (Some(code), None) => Self::Refused(error_in(&output.replace(BEGINS, ""), code)),
        }
    }
}

/// The first line that calls itself an error, or else the last in the form `program: message`.
fn error_in(output: &str, code: i32) -> String {
    let error = output.lines().find(|line| line.to_lowercase().starts_with("error"));
    let error = error.or_else(|| output.lines().rfind(|line| line.contains(": ")));
    let error = error.or(output.lines().last());
    error.map_or_else(|| format!("exit code {code}"), str::to_owned)
}
