//! Whether each database still has its marker, whenever another process has taken over.

use std::sync::Arc;

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::{SimTime, SortedMap, SortedSet};
use podlab_model::{Meta, ObjectKey, Pod};
use podlab_scenario::assumptions::markers;
use podlab_scenario::failure::host_data_folder;

use super::pods::Pods;
use crate::recording::{Fact, LaneId, Phase, Recording};

#[derive(Clone, Default)]
pub(super) struct Data {
    /// Who last had the marker of each workload.
    keepers: SortedMap<ObjectKey, Keeper>,
}

#[derive(Clone)]
struct Keeper {
    lane: LaneId,
    pod: Arc<Pod>,
    since: SimTime,
}

impl Keeper {
    fn of(pod: &Arc<Pod>, pods: &Pods, recording: &mut Recording) -> Self {
        let lane = pods.lane_of(pod, recording);
        Self { lane, pod: Arc::clone(pod), since: recording[lane].last().from }
    }

    fn is(&self, pod: &Pod) -> bool {
        self.pod.metadata.uid() == pod.metadata.uid() && restarts_of(&self.pod) == restarts_of(pod)
    }

    /// The loss is dated to its end, and so belongs to whatever has caused that.
    fn note_loss(&self, successor: &Pod, recording: &mut Recording) {
        let lane = &recording[self.lane];
        let mut later = lane.spans.iter().filter(|it| it.from >= self.since);
        let end = later.find(|span| {
            span.state.pod().is_none_or(|it| {
                it.is_deleted
                    || matches!(it.phase, Phase::Off | Phase::Succeeded | Phase::Failed)
                    || it.restarts > restarts_of(&self.pod)
            })
        });
        let at = end.unwrap_or(lane.last()).from;
        recording.say(at, self.lane, Fact::MarkerLost {});

        let node = self.pod.node_name();
        if let Some(path) = host_data_folder(&self.pod).filter(|_| successor.node_name() != node) {
            let fact = Fact::DataLeftOnNode { path: path.to_owned(), node: node.into() };
            recording.say(at, self.lane, fact);
        }
    }
}

fn restarts_of(pod: &Pod) -> i32 {
    pod.container_statuses().iter().map(|it| it.restart_count).sum()
}

impl Data {
    pub(super) fn new(cluster: &Cluster, pods: &Pods, recording: &mut Recording) -> Self {
        let mut data = Self::default();
        if stand_ins::assumed(cluster).is_none() {
            return data;
        }

        let workloads = SortedSet::from_iter(
            recording.lanes().filter_map(|(id, _)| recording.workload_of(id).cloned()),
        );
        for key in workloads {
            let first = pods.of(&key).next().cloned();
            if let Some(pod) = first.filter(|it| markers::is_in(cluster, it) == Some(true)) {
                data.keepers.insert(key, Keeper::of(&pod, pods, recording));
            }
        }
        data
    }

    pub(super) fn verify(&mut self, cluster: &Cluster, pods: &Pods, recording: &mut Recording) {
        self.keepers.retain(|workload, keeper| {
            let holder = pods.of(workload).find(|pod| keeper.is(pod) && pod.is_ready());
            let is_gone = holder.is_some_and(|pod| markers::is_in(cluster, pod) == Some(false));
            if is_gone {
                recording.say(cluster.now(), keeper.lane, Fact::MarkerLost {});
            }
            !is_gone
        });
    }

    pub(super) fn observe(&mut self, cluster: &Cluster, pods: &Pods, recording: &mut Recording) {
        self.keepers.retain(|workload, keeper| {
            let staying = Vec::from_iter(
                pods.of(workload).filter(|it| it.is_active() && !it.metadata.is_terminating()),
            );
            if staying.iter().any(|it| !it.is_ready() || keeper.is(it)) {
                return true;
            }

            let answers: Option<Vec<bool>> =
                staying.iter().map(|it| markers::is_in(cluster, it)).collect();
            let Some(answers) = answers.filter(|it| !it.is_empty()) else { return true };
            let Some(holder) = answers.iter().position(|has_it| *has_it) else {
                keeper.note_loss(staying[0], recording);
                return false;
            };

            // What the manifest has suggested has not come true.
            recording
                .lines
                .retain(|it| it.lane != keeper.lane || !matches!(it.fact, Fact::DataInPod { .. }));
            *keeper = Keeper::of(staying[holder], pods, recording);
            recording.say(recording[keeper.lane].last().from, keeper.lane, Fact::MarkerKept {});
            true
        });
    }
}
