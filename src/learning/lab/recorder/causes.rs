//! The facts in the trace: what people did, and why Pods and containers ended.

use std::sync::Arc;

use podlab_cluster::workstation::RunElsewhere;
use podlab_cluster::{Cluster, Fault};
use podlab_engine::{Cause, CauseId, SimTime};
use podlab_explain::diagnosis::unexpanded_variable;
use podlab_explain::pod_termination::split_pod_path;
use podlab_explain::{Actor, CauseDetail, CauseVerb};
use podlab_kubelet::probe::ProbeKind;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_scenario::failure::{hook_lacks_shell, workload_of};
use podlab_scenario::script::Effect;

use super::machines::Machines;
use super::pods::{Known, Pods, has_claim, is_meant_to_last};
use super::stops::Stops;
use crate::recording::{Fact, Machine, Recording, shortened};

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

/// Whether a command on the workstation has made this write.
pub(crate) fn is_by_command(cluster: &Cluster, write: CauseId) -> bool {
    let trace = cluster.trace();
    let Some(parent) = trace.get(write).map(|cause| cause.parent) else { return false };
    trace.get(parent).is_some_and(|cause| CauseVerb::Run.is_of(cause))
        && trace.detail::<RunElsewhere>(parent).is_none()
}

/// Reads the causes that are about Pods.
pub(super) struct Reader<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) machines: &'a Machines,
    pub(super) pods: &'a Pods,
    pub(super) stops: &'a mut Stops,
    pub(super) recording: &'a mut Recording,
}

impl Reader<'_> {
    pub(super) fn read(&mut self, id: CauseId, cause: &Cause) {
        let Some((path, container)) = split_pod_path(&cause.object) else { return };
        let Some(known) = ObjectKey::from_path(path).and_then(|key| self.pods.get(&key)) else {
            return;
        };
        let (trace, pod) = (self.cluster.trace(), &known.pod);

        let facts = match trace.detail::<CauseDetail>(id) {
            Some(CauseDetail::Evicted) => vec![Fact::Evicted {}],
            Some(CauseDetail::Deleted) => self.deletion(cause, pod),
            Some(CauseDetail::PodEnded { reason, message }) => {
                let message = shortened(message.split_inclusive(". ").next().unwrap_or(message));
                vec![Fact::EndedByKubelet { reason: Arc::clone(reason), message }]
            }
            Some(CauseDetail::PreStopStarted) => vec![Fact::PreStop {}],
            Some(CauseDetail::PreStopFailed { error }) => self.failed_hook(pod, container, error),
            Some(CauseDetail::PreStopCutShort { grace_seconds }) => {
                vec![Fact::HookCutShort { seconds: *grace_seconds }]
            }
            Some(CauseDetail::ContainerStopping { grace_seconds, .. }) => {
                return self.stops.begin(
                    cause.at,
                    known.lane(self.recording),
                    pod,
                    container,
                    *grace_seconds,
                );
            }
            Some(CauseDetail::ContainerExited { code, reason }) => {
                return self.exit(cause.at, known, container, *code, reason);
            }
            _ => match trace.detail::<ProbeKind>(id) {
                Some(probe) => vec![Fact::ProbeFailed { probe: probe.as_str().to_lowercase() }],
                None => return,
            },
        };

        for fact in facts {
            let lane = known.lane(self.recording);
            self.recording.say(cause.at, lane, fact);
        }
    }

    fn deletion(&self, cause: &Cause, pod: &Pod) -> Vec<Fact> {
        // The kubelet only completes a deletion, and so does whoever forces one later.
        let asked_at =
            pod.condition("DisruptionTarget").and_then(|it| it.last_transition_time.as_ref());
        let is_first = asked_at
            .is_some_and(|it| cause.at.since(podlab_model::time::sim_time(it.0)).as_secs() < 2);
        if !is_first || matches!(Actor::named(&cause.actor), Actor::Kubelet { .. }) {
            return Vec::new();
        }

        match pod.condition("DisruptionTarget").and_then(|it| it.reason.as_deref()) {
            Some("PreemptionByScheduler") => return vec![Fact::Preempted {}],
            Some("DeletionByTaintManager") => {}
            _ => return Vec::new(),
        }
        let Some(toleration) = self.machines.toleration_of(pod).filter(|it| it.until <= cause.at)
        else {
            return vec![Fact::TaintEvicts {}];
        };

        let mut facts = vec![Fact::TolerationOver { seconds: toleration.seconds }];
        match self.machines.silence_of(pod.node_name()) {
            Some(_) if workload_of(pod).kind == Kind::StatefulSet => {
                facts.push(Fact::StaysTerminating {})
            }
            Some(Machine::Off) if has_claim(pod) => facts.push(Fact::KeepsClaim {}),
            None | Some(Machine::Off) => {}
            Some(_) if pod.status.expanded().start_time.is_none() => {}
            Some(_) => facts.push(Fact::StillRuns {}),
        }
        facts
    }

    fn failed_hook(&self, pod: &Pod, container: &str, error: &str) -> Vec<Fact> {
        let error =
            error.lines().next().unwrap_or_default().trim_end_matches([' ', ':', '.']).to_owned();
        // The runtime wraps the error of a command that it cannot start in several of its own.
        let error = error
            .split_once("unable to start container process: ")
            .map_or(error.clone(), |(_, inner)| inner.to_owned());
        let mut facts = vec![Fact::HookFailed { error }];
        let written = pod.spec.containers.iter().find(|it| it.name == container);
        if written.is_some_and(|it| hook_lacks_shell(self.cluster, pod, it)) {
            facts.push(Fact::HookLacksShell {});
        } else if let Some(variable) = written.and_then(unexpanded_variable) {
            facts.push(Fact::HookVariable { variable: variable.to_owned() });
        }
        facts
    }

    /// Tells of an exit that the kubelet has not brought about. It notices one up to a second late,
    /// so the time is the machine's.
    fn exit(
        &mut self,
        noticed_at: SimTime,
        known: &Known,
        container: &str,
        code: i32,
        reason: &str,
    ) {
        let (pod, lane) = (&known.pod, known.lane(self.recording));
        let Some(node) = self.cluster.node(pod.node_name()) else { return };
        let records =
            node.machine.termination_records(pod.metadata.namespace(), pod.metadata.name());
        let own = records.iter().filter(|it| container.is_empty() || *it.container == *container);
        let exits = own.filter_map(|record| Some((record, record.exit.as_ref()?)));
        let exits = exits.filter(|(_, exit)| exit.code == code && exit.at <= noticed_at);
        let Some((record, exit)) = exits.max_by_key(|(_, exit)| exit.at) else { return };

        // An init container and the container of a Job are meant to end.
        let is_lasting = is_meant_to_last(pod)
            && pod.spec.containers.iter().any(|it| *it.name == *record.container);
        let was_stopped = known.state.is_deleted || self.stops.has_stopped(lane, exit.at);
        let fact = match (reason, exit.signal) {
            ("OOMKilled", _) => Fact::OutOfMemory { code },
            // After a loss of power, the kubelet finds that every container has ended.
            ("Unknown", _) => return,
            _ if was_stopped || code == 0 && !is_lasting => return,
            (_, Some(signal)) => Fact::Struck { signal: signal.to_string(), code },
            (_, None) => Fact::Crashed { code },
        };

        let at = exit.at.max(self.recording.from);
        let last_words =
            if matches!(fact, Fact::Crashed { .. }) { record.lines.last() } else { None };
        self.recording.say(at, lane, fact);
        if let Some(last) = last_words
            && known.state.restarts <= 1
        {
            self.recording.say(at, lane, Fact::LastWords { line: shortened(&last.text) });
        }
    }
}
