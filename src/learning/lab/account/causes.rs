//! The facts in the trace: what people did, and why Pods and containers ended.

use std::sync::Arc;

use podlab_cluster::workstation::RunElsewhere;
use podlab_cluster::{Cluster, Fault};
use podlab_engine::{Cause, CauseId, SimTime};
use podlab_explain::pod_termination::split_pod_path;
use podlab_explain::{Actor, CauseDetail, CauseVerb};
use podlab_kubelet::probe::ProbeKind;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_scenario::failure::{hook_lacks_shell, workload_of};
use podlab_scenario::script::Effect;

use super::chronicle::Chronicle;
use super::fact::Fact;
use super::objects::{Objects, is_meant_to_last};
use super::shortened;
use super::stops::{Stopping, Stops};

/// A fault, or a command that may change something.
pub(crate) struct Action {
    pub(crate) at: SimTime,
    pub(crate) fact: Fact,
}

/// Those in the trace after its first `seen` causes.
pub(crate) fn actions(cluster: &Cluster, seen: usize) -> impl Iterator<Item = Action> {
    let trace = cluster.trace();
    trace.iter_from(seen).filter_map(|(id, cause)| {
        let fact = if Actor::named(&cause.actor) == Actor::Fault {
            let fault = trace.detail::<Fault>(id)?;
            Fact::Fault { fault: fault.name(), target: fault.target() }
        } else {
            // A Pod that calls kubectl every minute is part of the application.
            let is_typed =
                CauseVerb::Run.is_of(cause) && trace.detail::<RunElsewhere>(id).is_none();
            let line = is_typed.then(|| format!("{} {}", cause.actor, cause.text))?;
            let command = (Effect::of(&line) == Effect::Change).then(|| shortened(&line))?;
            match trace.detail::<CauseDetail>(id) {
                Some(_) => Fact::ScenarioCommand { command },
                None => Fact::Command { command },
            }
        };
        Some(Action { at: cause.at, fact })
    })
}

/// Reads the causes that are about Pods.
pub(super) struct Reader<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) objects: &'a Objects,
    pub(super) stops: &'a mut Stops,
    pub(super) chronicle: &'a mut Chronicle,
}

impl Reader<'_> {
    pub(super) fn read(&mut self, id: CauseId, cause: &Cause) {
        if let Some(fault) = self.cluster.trace().detail::<Fault>(id) {
            self.read_fault(fault, cause.at);
        }

        let Some((path, container)) = split_pod_path(&cause.object) else { return };
        let Some(key) = ObjectKey::from_path(path) else { return };
        let Some(pod) = self.objects.pod(&key) else { return };
        if let Some(fact) = self.fact(id, cause, &key, pod) {
            let sequel = self.sequel(&fact, pod, container);
            for fact in [fact].into_iter().chain(sequel) {
                self.chronicle.tell_of(pod, cause.at, fact);
            }
        }

        let workload = workload_of(pod);
        if let Some(CauseDetail::ContainerStopping { grace_seconds, .. }) =
            self.cluster.trace().detail(id)
            && self.chronicle.follows(&workload)
        {
            self.stops.open.push(Stopping {
                workload: workload.name,
                pod: key,
                container: container.into(),
                has_siblings: pod.spec.containers.len() > 1,
                node: pod.node_name().into(),
                since: cause.at,
                grace_seconds: *grace_seconds,
                is_foreign: false,
            });
        }
    }

    /// The API learns nothing of what these faults do to Pods, so no write will tell of it.
    fn read_fault(&mut self, fault: &Fault, at: SimTime) {
        for pod in self.objects.pods() {
            let name = workload_of(pod).name;
            match fault {
                Fault::NodeDown { node } if pod.node_name() == node && pod.is_active() => {
                    self.chronicle.tell_of(pod, at, Fact::StoppedUnnoticed { name });
                    if pod.metadata.label("k8s-app") == Some("kube-dns") {
                        self.chronicle.tell(at, Fact::NameServerStopped {});
                    }
                }
                Fault::Partition { .. }
                    if pod.is_ready() && self.cluster.is_partitioned(pod.node_name()) =>
                {
                    self.chronicle.tell_of(pod, at, Fact::RunsCutOff { name });
                }
                _ => {}
            }
        }
    }

    /// What the manifest adds to a fact.
    fn sequel(&self, fact: &Fact, pod: &Pod, container: &str) -> Option<Fact> {
        match fact {
            Fact::TolerationOver { .. } => {
                let node = pod.node_name();
                let is_on = self.cluster.is_on(node);
                match workload_of(pod).kind {
                    _ if is_on && !self.cluster.is_partitioned(node) => None,
                    Kind::StatefulSet => Some(Fact::StaysTerminating {}),
                    _ => is_on.then(|| Fact::StillRuns { node: node.into() }),
                }
            }
            Fact::HookFailed {} => {
                let container = pod.spec.containers.iter().find(|it| it.name == container)?;
                hook_lacks_shell(self.cluster, pod, container).then_some(Fact::HookLacksShell {})
            }
            _ => None,
        }
    }

    fn fact(&self, id: CauseId, cause: &Cause, key: &ObjectKey, pod: &Pod) -> Option<Fact> {
        let name = workload_of(pod).name;
        let trace = self.cluster.trace();
        if let Some(probe) = trace.detail::<ProbeKind>(id) {
            return Some(Fact::ProbeFailed { name, probe: probe.as_str().to_lowercase() });
        }

        Some(match trace.detail::<CauseDetail>(id)? {
            CauseDetail::Evicted => Fact::Evicted { name },
            CauseDetail::Deleted => {
                let reason = pod.condition("DisruptionTarget")?.reason.as_deref();
                let is_first = !matches!(Actor::named(&cause.actor), Actor::Kubelet { .. });
                match self.objects.toleration_of(pod).filter(|it| it.until <= cause.at) {
                    _ if reason != Some("DeletionByTaintManager") || !is_first => return None,
                    Some(toleration) => Fact::TolerationOver { name, seconds: toleration.seconds },
                    None => Fact::TaintEvicts { name },
                }
            }
            CauseDetail::PodEnded { reason, message } => {
                let message = shortened(message.split_inclusive(". ").next()?);
                Fact::EndedByKubelet { name, reason: Arc::clone(reason), message }
            }
            CauseDetail::PreStopStarted => Fact::PreStop { name },
            CauseDetail::PreStopFailed => Fact::HookFailed {},
            CauseDetail::PreStopCutShort { grace_seconds } => {
                Fact::HookCutShort { seconds: *grace_seconds }
            }
            CauseDetail::ContainerExited { code, reason: "OOMKilled" } => {
                Fact::OutOfMemory { name, code: *code }
            }
            CauseDetail::ContainerExited { code, .. } => {
                // An init container and the container of a Job are meant to end.
                let is_done =
                    *code == 0 && (!is_meant_to_last(pod) || pod.spec.init_containers.is_some());
                let was_stopped =
                    pod.metadata.is_terminating() || self.stops.has_stopped(key, cause.at);
                (!is_done && !was_stopped).then_some(Fact::Crashed { name, code: *code })?
            }
            _ => return None,
        })
    }
}
