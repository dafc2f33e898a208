//! What the text of `podlab run` shows besides Events: faults, signals and the exits of containers.

use std::sync::Arc;

use podlab_app::symbols::Meaning;
use podlab_cluster::{Cluster, Fault};
use podlab_engine::{SimTime, SortedMap};
use podlab_explain::pod_termination::split_pod_path;
use podlab_explain::{Actor, CauseDetail};
use podlab_machine::SignalSender;
use podlab_model::ObjectKey;

#[derive(Clone)]
pub(super) struct Happening {
    pub(super) at: SimTime,
    pub(super) meaning: Meaning,
    pub(super) text: String,
}

/// Reads those of one cluster as they come.
#[derive(Default)]
pub(super) struct Unseen {
    causes_read: usize,
    read_until: SimTime,
    /// The Pods in which the kubelet has begun to stop a container, with their nodes.
    stopping: SortedMap<ObjectKey, Arc<str>>,
}

impl Unseen {
    /// The lines for what has happened since the last call, without their times.
    pub(super) fn take(&mut self, cluster: &Cluster) -> Vec<Happening> {
        let trace = cluster.trace();
        let mut lines = Vec::new();
        for (id, cause) in trace.iter_from(std::mem::replace(&mut self.causes_read, trace.len())) {
            let pod = || ObjectKey::from_path(split_pod_path(&cause.object)?.0);
            let (meaning, text) =
                match (trace.detail::<CauseDetail>(id), Actor::named(&cause.actor)) {
                    (_, Actor::Fault) if let Some(fault) = trace.detail::<Fault>(id) => {
                        let text = format!(
                            "Fault    {}  {}  {}",
                            fault.name(),
                            fault.target(),
                            cause.text
                        );
                        (Meaning::Bad, text)
                    }
                    (Some(CauseDetail::ContainerExited { code, reason }), _)
                        if let Some(pod) = pod() =>
                    {
                        let text = format!(
                            "Exit     {reason}  {pod}  A container has exited with code {code}"
                        );
                        (if *code == 0 { Meaning::Text } else { Meaning::Bad }, text)
                    }
                    (Some(CauseDetail::ContainerStopping { .. }), Actor::Kubelet { node }) => {
                        self.stopping.extend(pod().map(|pod| (pod, node.into())));
                        continue;
                    }
                    _ => continue,
                };
            lines.push(Happening { at: cause.at, meaning, text });
        }

        // A signal comes before the exit that it causes in the same instant.
        [self.signals(cluster), lines].concat()
    }

    fn signals(&mut self, cluster: &Cluster) -> Vec<Happening> {
        let since = std::mem::replace(&mut self.read_until, cluster.now());
        let mut lines = Vec::new();
        self.stopping.retain(|pod, node| {
            let Some(node) = cluster.node(node) else { return false };
            let containers = node.machine.termination_records(&pod.namespace, &pod.name);

            let signals = containers.iter().flat_map(|container| &container.signal_records);
            let new = signals.filter(|it| it.at > since && it.sender == SignalSender::Runtime);
            lines.extend(new.map(|it| Happening {
                at: it.at,
                meaning: Meaning::Warning,
                text: format!("Signal   {}  {pod}  {}", it.signal, it.describe()),
            }));
            containers.iter().any(|container| container.exit.is_none())
        });
        lines
    }
}
