//! The conditions of a Pod that the kubelet sets.
//!
//! Models `pkg/kubelet/status/generate.go`.

use podlab_machine::Machine;
use podlab_model::core::{PodCondition, PodStatus};
use podlab_model::{PodPhase, time};

use super::container_slot::Role;
use super::pod_worker::{PodWorker, Stage};
use super::resize;
use super::shared::Scope;

const DISRUPTION_TARGET: &str = "DisruptionTarget";

/// Status, reason and message of a condition.
pub type ConditionValue = (bool, &'static str, String);

/// All conditions of a Pod, in the order in which the kubelet writes them.
#[must_use]
pub fn pod_conditions(worker: &PodWorker, status: &PodStatus, scope: &Scope<'_, '_>) -> Vec<PodCondition> {
    let phase = status.phase.as_deref().and_then(PodPhase::parse);
    let has_sandbox = worker.sandbox.is_some() && worker.stage != Stage::Terminated;
    let containers = containers_ready(worker, phase, scope.machine);
    let ready = ready(worker, &containers);
    let mut wanted: Vec<(&str, ConditionValue)> = vec![
        ("PodReadyToStartContainers", (has_sandbox, "", String::new())),
        ("Initialized", initialized(worker, phase, scope.machine)),
        ("Ready", ready),
        ("ContainersReady", containers),
        ("PodScheduled", (true, "", String::new())),
    ];
    let resizing = worker.resize.conditions();
    resizing.into_iter().rev().for_each(|condition| wanted.insert(0, condition));
    wanted.extend(worker.restart_all_condition(phase, scope.machine));
    if let Some(termination) = worker.termination.as_ref().filter(|termination| termination.is_disruption) {
        wanted.insert(0, (DISRUPTION_TARGET, (true, "TerminationByKubelet", termination.message.to_string())));
    }
    let foreign = worker.pod.status.conditions.iter().flatten();
    let is_own = |type_: &str| wanted.iter().any(|(own, _)| *own == type_) || resize::CONDITIONS.contains(&type_);
    let foreign = foreign.filter(|condition| !is_own(&condition.type_)).cloned();
    let foreign: Vec<_> = foreign.collect();
    let own = wanted.into_iter().map(|(type_, value)| condition(worker, type_, value, scope));
    foreign.into_iter().chain(own).collect()
}

fn condition(worker: &PodWorker, type_: &str, value: ConditionValue, scope: &Scope<'_, '_>) -> PodCondition {
    let (is_true, reason, message) = value;
    let status = if is_true { "True" } else { "False" };
    let has_type = |condition: &&PodCondition| condition.type_ == type_;
    let before = worker.report.status.conditions.iter().flatten().find(has_type);
    let before = before.or_else(|| worker.pod.status.conditions.iter().flatten().find(has_type));
    let since = before.filter(|before| before.status == status).and_then(|before| before.last_transition_time.clone());
    PodCondition {
        type_: type_.to_owned(),
        status: status.to_owned(),
        reason: Some(reason.to_owned()).filter(|reason| !reason.is_empty()),
        message: Some(message).filter(|message| !message.is_empty()),
        last_probe_time: None,
        last_transition_time: since.or_else(|| Some(time::time(scope.ctx.now))),
        observed_generation: worker.pod.metadata.generation,
    }
}

fn initialized(worker: &PodWorker, phase: Option<PodPhase>, machine: &Machine) -> ConditionValue {
    if phase == Some(PodPhase::Succeeded) {
        return (true, "PodCompleted", String::new());
    }
    let has_begun = worker.slots.iter().any(|slot| slot.role == Role::App && slot.current.is_some());
    let is_missing = |slot: &&super::container_slot::ContainerSlot| match slot.role {
        Role::Init => !slot.is_done && slot.exit_code(machine) != Some(0),
        Role::Sidecar => !slot.is_started,
        Role::App | Role::Ephemeral => false,
    };
    let missing: Vec<_> =
        worker.slots.iter().filter(is_missing).map(|slot| slot.spec(&worker.pod).name.as_str()).collect();
    if missing.is_empty() || has_begun {
        return (true, "", String::new());
    }
    (false, "ContainersNotInitialized", format!("containers with incomplete status: [{}]", missing.join(" ")))
}

fn containers_ready(worker: &PodWorker, phase: Option<PodPhase>, machine: &Machine) -> ConditionValue {
    match phase {
        Some(PodPhase::Succeeded) => return (false, "PodCompleted", String::new()),
        Some(PodPhase::Failed) => return (false, "PodFailed", String::new()),
        _ => {}
    }
    let counts = |slot: &&super::container_slot::ContainerSlot| !matches!(slot.role, Role::Init | Role::Ephemeral);
    let is_ready =
        |slot: &super::container_slot::ContainerSlot| slot.is_running(machine) && slot.is_started && slot.is_ready;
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
    (false, "ContainersNotReady", ["containers with unready status: [", &unready.join(" "), "]"].concat())
}

/// `Ready` needs `ContainersReady` and every readiness gate.
fn ready(worker: &PodWorker, containers: &ConditionValue) -> ConditionValue {
    if !containers.0 {
        return containers.clone();
    }
    let mut problems = Vec::new();
    for gate in worker.pod.spec.readiness_gates.as_deref().unwrap_or_default() {
        let type_ = &gate.condition_type;
        match worker.pod.condition(type_) {
            None => problems.push(format!("corresponding condition of pod readiness gate \"{type_}\" does not exist.")),
            Some(condition) if condition.status != "True" => problems.push(format!(
                "the status of pod readiness gate \"{type_}\" is not \"True\", but {}",
                condition.status
            )),
            Some(_) => {}
        }
    }
    if problems.is_empty() { (true, "", String::new()) } else { (false, "ReadinessGatesNotReady", problems.join(", ")) }
}
