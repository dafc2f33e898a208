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
use crate::resources::resize;
use crate::shared::Scope;

const DISRUPTION_TARGET: &str = "DisruptionTarget";
const ALL_RESTARTING: &str = "AllContainersRestarting";

/// Status, reason and message of a condition.
pub type ConditionValue = (bool, &'static str, String);

/// The standard conditions of a Pod. All others go into `extras`.
pub fn pod_conditions(
    worker: &PodWorker,
    phase: PodPhase,
    extras: &mut Extras,
    scope: &Scope<'_, '_>,
) -> [CompactCondition; 5] {
    let phase = Some(phase);
    let disruption = worker.termination.as_ref().filter(|termination| termination.is_disruption);
    let disruption = disruption
        .map(|it| (DISRUPTION_TARGET, (true, "TerminationByKubelet", it.message.to_string())));
    let first: Vec<_> = disruption.into_iter().chain(worker.resize.conditions()).collect();
    let last = all_restarting(worker, phase, scope.machine);

    let is_own = |type_: &str| {
        STANDARD_CONDITIONS.contains(&type_)
            || resize::CONDITIONS.contains(&type_)
            || first.iter().chain(&last).any(|(own, _)| *own == type_)
    };

    // Conditions that others have set, such as those of readiness gates, are passed on.
    extras
        .first_conditions
        .extend(worker.pod.status.other_conditions().filter(|it| !is_own(&it.type_)).cloned());

    let expanded = |(type_, value)| {
        condition(worker, type_, value, scope)
            .expand(type_, worker.pod.metadata.common().generation)
    };
    extras.first_conditions.extend(first.into_iter().map(expanded));
    extras.last_condition = last.map(expanded);

    let has_sandbox = worker.sandbox.is_some() && worker.stage != Stage::Terminated;
    let containers =
        condition(worker, "ContainersReady", containers_ready(worker, phase, scope.machine), scope);
    // `Ready` needs `ContainersReady` and every readiness gate.
    let ready = match containers.is_true {
        true => condition(worker, "Ready", gates_ready(worker), scope),
        false => {
            CompactCondition { since: since(worker, "Ready", false, scope), ..containers.clone() }
        }
    };

    [
        condition(worker, "PodReadyToStartContainers", (has_sandbox, "", String::new()), scope),
        condition(worker, "Initialized", initialized(worker, phase, scope.machine), scope),
        ready,
        containers,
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
    let before = worker
        .report
        .status
        .condition_state(type_)
        .or_else(|| worker.pod.status.condition_state(type_));
    let unchanged = before.filter(|before| before.status == if is_true { "True" } else { "False" });
    unchanged.and_then(|before| before.since.cloned()).unwrap_or_else(|| time::time(scope.ctx.now))
}

fn initialized(worker: &PodWorker, phase: Option<PodPhase>, machine: &Machine) -> ConditionValue {
    if phase == Some(PodPhase::Succeeded) {
        return (true, "PodCompleted", String::new());
    }

    let has_begun =
        worker.slots.iter().any(|slot| slot.role == Role::App && slot.current.is_some());
    let is_missing = |slot: &&ContainerSlot| match slot.role {
        Role::Init => !slot.is_done && slot.exit_code(machine) != Some(0),
        Role::Sidecar => !slot.is_started,
        Role::App | Role::Ephemeral => false,
    };
    let missing: Vec<_> = worker
        .slots
        .iter()
        .filter(is_missing)
        .map(|slot| slot.spec(&worker.pod).name.as_str())
        .collect();

    // Once an app container exists the Pod stays initialized, even while a sidecar restarts.
    if missing.is_empty() || has_begun {
        return (true, "", String::new());
    }
    (
        false,
        "ContainersNotInitialized",
        format!("containers with incomplete status: [{}]", missing.join(" ")),
    )
}

fn containers_ready(
    worker: &PodWorker,
    phase: Option<PodPhase>,
    machine: &Machine,
) -> ConditionValue {
    match phase {
        Some(PodPhase::Succeeded) => return (false, "PodCompleted", String::new()),
        Some(PodPhase::Failed) => return (false, "PodFailed", String::new()),
        _ => {}
    }

    let counts = |slot: &&ContainerSlot| !matches!(slot.role, Role::Init | Role::Ephemeral);
    let is_ready =
        |slot: &ContainerSlot| slot.is_running(machine) && slot.is_started && slot.is_ready;
    let unready: Vec<_> = worker
        .slots
        .iter()
        .filter(counts)
        .filter(|slot| !is_ready(slot))
        .map(|slot| slot.spec(&worker.pod).name.as_str())
        .collect();

    if unready.is_empty() {
        return (true, "", String::new());
    }
    (
        false,
        "ContainersNotReady",
        ["containers with unready status: [", &unready.join(" "), "]"].concat(),
    )
}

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
    phase: Option<PodPhase>,
    machine: &Machine,
) -> Option<(&'static str, ConditionValue)> {
    let inits = worker.pod.spec.init_containers.iter().flatten();
    let has_rule = inits.chain(&worker.pod.spec.containers).any(restart_policy::may_restart_all);
    let condition =
        |is_true, reason, message: &str| (ALL_RESTARTING, (is_true, reason, message.to_owned()));
    has_rule.then(|| match phase {
        Some(PodPhase::Succeeded) => condition(false, "PodCompleted", ""),
        Some(PodPhase::Failed) => condition(false, "PodFailed", ""),
        _ if worker.actions(machine).must_restart_all()
            || worker.slots.iter().any(|slot| slot.is_reset) =>
        {
            condition(
                true,
                "RestartAllContainersStarted",
                "container exited with restart policy rule",
            )
        }
        _ => condition(false, "", ""),
    })
}
