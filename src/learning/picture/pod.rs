//! A Pod: its mark, its containers, and what keeps it from being ready.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::SimTime;
use podlab_machine::kernel::Sandbox;
use podlab_model::core::{Container, ContainerStatus};
use podlab_model::resources::{is_sidecar, pod_limits, pod_requests};
use podlab_model::{Kind, Meta, Pod, PodPhase, Resources, time, well_known};
use podlab_printers::PodSummary;

use crate::client::Traffic;
use crate::mark::{Id, Mark};
use crate::placement::{self, Refusal};
use crate::source::Source;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PodCard {
    pub id: Id,
    /// The end of a generated name, which tells it from its siblings.
    pub suffix: Option<String>,
    /// `None` until it is scheduled.
    pub node: Option<Arc<str>>,
    pub lane: Option<usize>,
    /// Its index among the [sets](crate::workload::Workload::sets) of its workload.
    pub set: Option<usize>,
    /// Its place among the Pods of the same lane and set. See [`Slots`](crate::Slots).
    pub slot: usize,
    /// When the scheduler chose its node.
    pub placed_at: Option<SimTime>,
    pub mark: Mark,
    /// The STATUS column of kubectl; or the reason of a Pod that was made to fail, such as `Evicted`.
    pub status: String,
    /// Whether it will never run again.
    pub has_ended: bool,
    /// When it got this mark, as far as its object or its node tells.
    pub since: SimTime,
    pub hindrance: Option<Hindrance>,
    pub restarts: i32,
    pub ip: Option<String>,
    /// The ports on which its processes listen.
    pub listens: Vec<u16>,
    /// In thousandths of a core.
    pub cpu_request: i64,
    /// In bytes.
    pub memory_request: i64,
    /// In bytes; 0 without one.
    pub memory_limit: i64,
    /// The init containers first.
    pub containers: Vec<ContainerLine>,
    pub traffic: Traffic,
    pub grace: Option<Grace>,
    /// Without a node: why each lane did not take it.
    pub refusals: Vec<Refusal>,
}

/// What the status of a Pod does not say.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Hindrance {
    /// Its kubelet does not report, so its status may be stale.
    Unconfirmed,
    LacksDisk,
    /// A ConfigMap or a Secret that it needs does not exist.
    LacksConfig,
    /// A container runs, and this probe has not succeeded.
    Probe(Probe),
    /// This probe has failed since a container was last started.
    Fails(Probe),
    FailedMount,
    /// With the limit of the container in bytes, if it has one.
    OutOfMemory(Option<i64>),
    /// The scheduler has deleted it, to make room for a Pod with a higher priority.
    Preempted,
    /// A container last ended with this code.
    Exited(i32),
    /// It is deleted, and a finalizer keeps its object.
    Finalizer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Probe {
    Startup,
    Readiness,
    Liveness,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ContainerLine {
    pub name: String,
    pub image: String,
    pub role: ContainerRole,
    pub mark: Mark,
    pub probes: Vec<Probe>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum ContainerRole {
    Init,
    Sidecar,
    App,
}

/// The time that a deleted Pod has to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Grace {
    pub from: SimTime,
    pub until: SimTime,
}

impl PodCard {
    pub(crate) fn of(source: &Source<'_>, pod: &Pod) -> Self {
        let meta = &pod.metadata;
        let summary = PodSummary::of(pod);
        let (lane, mark) = place(source, pod);
        let requests = pod_requests(&pod.spec);
        let grace = grace_of(pod);

        let prefix = meta.common().generate_name.as_deref();
        let is_numbered = meta.label(well_known::STATEFUL_SET_POD_NAME_LABEL).is_some();
        let suffix = prefix.filter(|_| !is_numbered).and_then(|it| meta.name().strip_prefix(it));

        let ready = pod.condition("Ready").and_then(|it| it.last_transition_time.as_ref());
        let since = grace.map(|grace| grace.from).or(ready.map(|at| time::sim_time(at.0)));
        let sandbox = sandbox_of(source, pod);
        let listeners = sandbox.map(|sandbox| sandbox.listeners.keys());

        Self {
            id: Id::new(Kind::Pod, meta.namespace(), meta.name()),
            suffix: suffix.map(str::to_owned),
            node: pod.node().filter(|node| !node.is_empty()).cloned(),
            lane,
            set: None,
            slot: 0,
            placed_at: placed_at(source, pod),
            mark,
            status: forced_end(pod).map_or(summary.status, str::to_owned),
            has_ended: pod.is_terminal(),
            since: since.or_else(|| ended_at(source, pod)).unwrap_or(meta.created_at()),
            hindrance: hindrance(pod, mark),
            restarts: summary.restarts,
            ip: Some(pod.ip()).filter(|ip| !ip.is_empty() && !pod.is_terminal()).map(str::to_owned),
            listens: listeners.into_iter().flatten().copied().collect(),
            cpu_request: requests.milli_cpu,
            memory_request: requests.memory,
            memory_limit: pod_limits(&pod.spec).memory,
            containers: containers(pod, sandbox),
            traffic: source.flows.arrived_at(pod).into(),
            grace: grace.filter(|_| !pod.is_terminal()),
            refusals: placement::refusals(source, pod),
        }
    }
}

/// The lane and the mark of a Pod.
pub(crate) fn place(source: &Source<'_>, pod: &Pod) -> (Option<usize>, Mark) {
    let place = source.seating.place(pod.node_name());
    (place.lane, place.mark(own_mark(pod), pod.is_terminal()))
}

/// The mark that follows from the object alone.
pub(crate) fn own_mark(pod: &Pod) -> Mark {
    if pod.metadata.is_terminating() {
        Mark::Terminating
    } else if pod.is_ready() {
        Mark::Ready
    } else if pod.has_phase(PodPhase::Succeeded) {
        Mark::Done
    } else if pod.has_phase(PodPhase::Failed) {
        Mark::Broken
    } else if pod.node_name().is_empty() {
        Mark::Waiting
    } else if containers(pod, None).iter().any(|container| container.mark == Mark::Broken) {
        Mark::Broken
    } else {
        Mark::Starting
    }
}

/// Whether it mirrors a part of the control plane, which has a place of its own in the picture.
pub(crate) fn is_control_plane(pod: &Pod) -> bool {
    pod.metadata.annotation(well_known::MIRROR_POD_ANNOTATION).is_some()
        && pod.metadata.label("tier") == Some("control-plane")
}

pub(crate) fn sandbox_of<'a>(source: &Source<'a>, pod: &Pod) -> Option<&'a Sandbox> {
    let node = source.cluster.node(pod.node_name()).filter(|node| node.is_on)?;
    let mut sandboxes = node.machine.sandboxes();
    sandboxes.find(|sandbox| sandbox.is_ready && *sandbox.config.uid == *pod.metadata.uid())
}

/// A Pod that has named its node itself has the same condition, but no decision.
fn placed_at(source: &Source<'_>, pod: &Pod) -> Option<SimTime> {
    let condition = pod.condition("PodScheduled").filter(|it| it.status == "True")?;
    source.cluster.decision(pod.metadata.namespace(), pod.metadata.name())?;
    Some(time::sim_time(condition.last_transition_time.as_ref()?.0))
}

/// A Pod that a restarted kubelet has refused has no conditions, so only its node knows when it ended.
fn ended_at(source: &Source<'_>, pod: &Pod) -> Option<SimTime> {
    let node = source.cluster.node(pod.node_name()).filter(|_| pod.is_terminal())?;
    let sandboxes = node.machine.sandboxes_of(pod.metadata.uid());
    let containers = sandboxes.flat_map(|sandbox| sandbox.containers.values());
    containers.filter_map(|container| Some(container.exit.as_ref()?.at)).max()
}

fn grace_of(pod: &Pod) -> Option<Grace> {
    let meta = pod.metadata.common();
    let until = time::sim_time(meta.deletion_timestamp.as_ref()?.0);
    let seconds = meta.deletion_grace_period_seconds.unwrap_or(0).unsigned_abs();
    Some(Grace { from: SimTime::from_secs(until.as_secs().saturating_sub(seconds)), until })
}

fn statuses(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    pod.status.expanded().init_container_statuses.iter().flatten().chain(pod.container_statuses())
}

/// How the containers of such a Pod have exited says nothing about why.
fn forced_end(pod: &Pod) -> Option<&str> {
    pod.has_phase(PodPhase::Failed).then(|| pod.status.expanded().reason.as_deref())?
}

/// The status of a deleted Pod is not written until all of its containers have ended, so their
/// exits are read from the `sandbox`.
fn containers(pod: &Pod, sandbox: Option<&Sandbox>) -> Vec<ContainerLine> {
    let init = pod.spec.init_containers.iter().flatten().map(|container| {
        (
            container,
            if is_sidecar(container) { ContainerRole::Sidecar } else { ContainerRole::Init },
        )
    });
    let apps = pod.spec.containers.iter().map(|container| (container, ContainerRole::App));

    let line = |(container, role): (&Container, _)| {
        let status = statuses(pod).find(|status| status.name == container.name);
        let is_deleted = pod.metadata.is_terminating();
        let will_restart = role != ContainerRole::Init && !pod.is_terminal() && !is_deleted;
        let runs = sandbox.filter(|_| is_deleted).into_iter().flat_map(|it| it.containers.values());
        let last = runs.rev().find(|it| *it.config.name == container.name);
        let mark = match last.and_then(|it| it.exit.as_ref()) {
            Some(exit) if exit.code == 0 => Mark::Done,
            Some(_) => Mark::Broken,
            None => status.map_or(Mark::Waiting, |it| container_mark(it, pod, will_restart)),
        };
        ContainerLine {
            name: container.name.clone(),
            image: container.image.clone().unwrap_or_default(),
            role,
            mark,
            probes: probes_of(container),
        }
    };
    init.chain(apps).map(line).collect()
}

fn container_mark(status: &ContainerStatus, pod: &Pod, may_restart: bool) -> Mark {
    let Some(state) = &status.state else { return Mark::Waiting };
    if let Some(ended) = &state.terminated {
        // A server that exits with 0 has failed too: it is about to be started again.
        let restarts = may_restart && pod.spec.restart_policy.as_deref() == Some("Always");
        return if ended.exit_code == 0 && !restarts { Mark::Done } else { Mark::Broken };
    }

    match state.waiting.as_ref().map(|waiting| waiting.reason.as_deref()) {
        None if status.ready => Mark::Ready,
        None | Some(Some("ContainerCreating")) => Mark::Starting,
        Some(None | Some("PodInitializing")) => Mark::Waiting,
        Some(Some(_)) => Mark::Broken,
    }
}

fn probes_of(container: &Container) -> Vec<Probe> {
    let all = [
        (Probe::Startup, &container.startup_probe),
        (Probe::Readiness, &container.readiness_probe),
        (Probe::Liveness, &container.liveness_probe),
    ];
    all.into_iter().filter(|(_, probe)| probe.is_some()).map(|(probe, _)| probe).collect()
}

/// Disks and configuration are added by the workload, which has looked them up.
fn hindrance(pod: &Pod, mark: Mark) -> Option<Hindrance> {
    match mark {
        Mark::Unknown => Some(Hindrance::Unconfirmed),
        Mark::Terminating => {
            let finalizers = pod.metadata.common().finalizers.as_ref();
            let is_held = pod.is_terminal() && finalizers.is_some_and(|all| !all.is_empty());
            let reason = pod.condition("DisruptionTarget").and_then(|it| it.reason.as_deref());
            let is_preempted = reason == Some("PreemptionByScheduler");
            is_held.then_some(Hindrance::Finalizer).or(is_preempted.then_some(Hindrance::Preempted))
        }
        Mark::Broken if forced_end(pod).is_some() => None,
        Mark::Broken => statuses(pod).filter(|status| !status.ready).find_map(|status| {
            let states = [&status.state, &status.last_state];
            let ended = states.into_iter().find_map(|state| state.as_ref()?.terminated.as_ref())?;
            Some(match ended.reason.as_deref() {
                Some("OOMKilled") => Hindrance::OutOfMemory(memory_limit(pod, &status.name)),
                _ => Hindrance::Exited(ended.exit_code),
            })
        }),
        Mark::Starting => pod.container_statuses().iter().find_map(|status| {
            status.state.as_ref()?.running.as_ref().filter(|_| !status.ready)?;
            let container = pod.spec.containers.iter().find(|it| it.name == status.name)?;
            let probe =
                if status.started == Some(true) { Probe::Readiness } else { Probe::Startup };
            probes_of(container).contains(&probe).then_some(Hindrance::Probe(probe))
        }),
        _ => None,
    }
}

fn memory_limit(pod: &Pod, container: &str) -> Option<i64> {
    let container = pod.spec.containers.iter().find(|it| it.name == container)?;
    Some(Resources::of(container.resources.as_ref()?.limits.as_ref()).memory).filter(|it| *it > 0)
}
