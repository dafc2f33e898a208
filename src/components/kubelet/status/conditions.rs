//! The conditions of a Pod that the kubelet sets.
//!
//! Models `pkg/kubelet/status/generate.go`.

use std::sync::Arc;

use podlab_machine::Machine;
use podlab_model::metav1::Time;
use podlab_model::pod_status::{CompactCondition, Extras, Reason, STANDARD_CONDITIONS};
use podlab_model::{Meta, PodPhase, time};

use crate::container::slot::{ContainerSlot, Role};
use crate::pod::restart_policy;
use crate::pod::worker::{PodWorker, Stage};
use crate::resources::{preemption, resize};
use crate::shared::Scope;

const DISRUPTION_TARGET: &str = "DisruptionTarget";
const ALL_RESTARTING: &str = "AllContainersRestarting";

/// Status, reason and message of a condition.
pub(crate) type ConditionValue = (bool, &'static str, String);

/// The standard conditions of a Pod. All others go into `extras`.
pub(crate) fn pod_conditions(
    worker: &PodWorker,
    phase: PodPhase,
    extras: &mut Extras,
    scope: &Scope<'_, '_>,
) -> [CompactCondition; 5] {
    // `first` goes before the standard conditions in the status, and `last` after them.
    // `DisruptionTarget` comes with the final phase. Source: `mergePodStatus`.
    let disruption =
        worker.termination.as_ref().filter(|ending| ending.is_disruption && worker.has_stopped());
    let disruption = disruption.map(|ending| {
        let message = match &*ending.reason {
            preemption::REASON => preemption::CONDITION_MESSAGE,
            _ => &*ending.message,
        };
        (DISRUPTION_TARGET, (true, "TerminationByKubelet", message.to_owned()))
    });
    let resizing = if worker.has_stopped() { Vec::new() } else { worker.resize.conditions() };
    let first: Vec<_> = disruption.into_iter().chain(resizing).collect();
    let last = all_restarting(worker, phase, scope.machine);

    // Conditions that others have set, such as those of readiness gates, are passed on.
    for other in worker.pod.status.other_conditions() {
        let type_ = other.type_.as_str();
        let is_own = STANDARD_CONDITIONS.contains(&type_)
            || resize::CONDITIONS.contains(&type_)
            || first.iter().chain(&last).any(|(own, _)| *own == type_);
        if !is_own {
            extras.first_conditions.push(other.clone());
        }
    }

    let expanded = |(type_, value)| {
        let generation =
            worker.resize.generation_of(type_).or(worker.pod.metadata.common().generation);
        condition(worker, type_, value, scope).expand(type_, generation)
    };
    extras.first_conditions.extend(first.into_iter().map(expanded));
    extras.last_condition = last.map(expanded);

    let has_sandbox = worker.sandbox.is_some() && worker.stage != Stage::Terminated;
    let containers =
        condition(worker, "ContainersReady", containers_ready(worker, phase, scope.machine), scope);
    // `Ready` needs `ContainersReady` and every readiness gate.
    let ready = if containers.is_true {
        condition(worker, "Ready", gates_ready(worker), scope)
    } else {
        // It repeats the reason of `ContainersReady`, with a transition time of its own.
        CompactCondition { since: since(worker, "Ready", false, scope), ..containers.clone() }
    };

    [
        condition(worker, "PodReadyToStartContainers", (has_sandbox, "", String::new()), scope),
        condition(worker, "Initialized", initialized(worker, phase, scope.machine), scope),
        ready,
        containers,
        // A Pod that has reached a kubelet is scheduled, even if no scheduler has seen it.
        condition(worker, "PodScheduled", (true, "", String::new()), scope),
    ]
}

fn condition(
    worker: &PodWorker,
    type_: &str,
    value: ConditionValue,
    scope: &Scope<'_, '_>,
) -> CompactCondition {
    let (is_true, reason, message) = value;
    let reason = (!reason.is_empty()).then(|| Arc::new(Reason { reason, message }));
    CompactCondition { is_true, since: since(worker, type_, is_true, scope), reason }
}

/// `lastTransitionTime`.
fn since(worker: &PodWorker, type_: &str, is_true: bool, scope: &Scope<'_, '_>) -> Time {
    // The kubelet's own last status is newer than the one in the API, but a restart loses it.
    let before = worker
        .report
        .status
        .condition_state(type_)
        .or_else(|| worker.pod.status.condition_state(type_));
    let unchanged = before.filter(|before| before.status == if is_true { "True" } else { "False" });
    unchanged.and_then(|before| before.since.cloned()).unwrap_or_else(|| time::time(scope.ctx.now))
}

fn initialized(worker: &PodWorker, phase: PodPhase, machine: &Machine) -> ConditionValue {
    if phase == PodPhase::Succeeded {
        return (true, "PodCompleted", String::new());
    }

    let has_begun =
        worker.slots.iter().any(|slot| slot.role == Role::App && slot.current.is_some());
    let missing = container_names(worker, |slot| match slot.role {
        Role::Init => !slot.is_done && slot.exit_code(machine) != Some(0),
        Role::Sidecar => !slot.is_started,
        Role::App | Role::Ephemeral => false,
    });

    // A Pod stays initialized, even while a sidecar restarts or init containers run again.
    if missing.is_empty() || has_begun || worker.report.status.holds("Initialized") {
        return (true, "", String::new());
    }
    (
        false,
        "ContainersNotInitialized",
        format!("containers with incomplete status: [{}]", missing.join(" ")),
    )
}

fn containers_ready(worker: &PodWorker, phase: PodPhase, machine: &Machine) -> ConditionValue {
    match phase {
        PodPhase::Succeeded => return (false, "PodCompleted", String::new()),
        PodPhase::Failed => return (false, "PodFailed", String::new()),
        _ => {}
    }

    // Sidecars count like app containers; other init containers have ended by then.
    let unready = container_names(worker, |slot| {
        let is_ready = slot.is_running(machine) && slot.is_started && slot.is_ready;
        matches!(slot.role, Role::App | Role::Sidecar) && !is_ready
    });

    if unready.is_empty() {
        return (true, "", String::new());
    }
    (
        false,
        "ContainersNotReady",
        ["containers with unready status: [", &unready.join(" "), "]"].concat(),
    )
}

fn container_names(worker: &PodWorker, is_listed: impl Fn(&ContainerSlot) -> bool) -> Vec<&str> {
    let listed = worker.slots.iter().filter(|slot| is_listed(slot));
    listed.map(|slot| slot.spec(&worker.pod).name.as_str()).collect()
}

/// A readiness gate is open when somebody has set its condition to `True`.
fn gates_ready(worker: &PodWorker) -> ConditionValue {
    let mut problems = Vec::new();
    for gate in worker.pod.spec.readiness_gates.as_deref().unwrap_or_default() {
        let type_ = &gate.condition_type;
        match worker.pod.condition(type_) {
            None => problems.push(format!(
                "corresponding condition of pod readiness gate \"{type_}\" does not exist."
            )),
            Some(condition) if condition.status != "True" => problems.push(format!(
                "the status of pod readiness gate \"{type_}\" is not \"True\", but {}",
                condition.status
            )),
            Some(_) => {}
        }
    }

    if problems.is_empty() {
        (true, "", String::new())
    } else {
        (false, "ReadinessGatesNotReady", problems.join(", "))
    }
}

/// `None` for Pods without a rule with the action `RestartAllContainers`.
fn all_restarting(
    worker: &PodWorker,
    phase: PodPhase,
    machine: &Machine,
) -> Option<(&'static str, ConditionValue)> {
    let inits = worker.pod.spec.init_containers.iter().flatten();
    if !inits.chain(&worker.pod.spec.containers).any(restart_policy::may_restart_all) {
        return None;
    }

    let is_restarting =
        worker.actions(machine).must_restart_all() || worker.slots.iter().any(|slot| slot.is_reset);
    let (is_true, reason, message) = match phase {
        PodPhase::Succeeded => (false, "PodCompleted", ""),
        PodPhase::Failed => (false, "PodFailed", ""),
        _ if is_restarting => {
            (true, "RestartAllContainersStarted", "container exited with restart policy rule")
        }
        _ => (false, "", ""),
    };
    Some((ALL_RESTARTING, (is_true, reason, message.to_owned())))
}
