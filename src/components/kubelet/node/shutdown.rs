//! Graceful node shutdown: the kubelet delays the shutdown until its Pods have ended, those of high
//! priority last.
//!
//! Models `pkg/kubelet/nodeshutdown/nodeshutdown_manager_linux.go`. If the configuration has no
//! grace periods, the machine does not wait for its Pods.

use podlab_client::{EventType, Timer};
use podlab_engine::{SimDuration, SimTime};

use crate::configuration::ShutdownGroup;
use crate::pod::grace;
use crate::pod::worker::{PodWorker, Stage, Termination, Workers};
use crate::shared::{PodNumber, Scope, purpose};

/// How often the kubelet checks whether a group has ended.
const CHECK_PERIOD: SimDuration = SimDuration::from_secs(1);

/// A shutdown in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeShutdown {
    /// The groups that are still to be stopped, the next one last.
    groups: Vec<Group>,
    /// The Pods that are being stopped.
    stopping: Vec<PodNumber>,
    /// Until when to wait for them.
    deadline: SimTime,
    /// All Pods have ended.
    pub is_done: bool,
}

/// The Pods that share a grace period.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Group {
    settings: ShutdownGroup,
    pods: Vec<PodNumber>,
}

pub type Terminations = Vec<(PodNumber, Termination)>;

impl NodeShutdown {
    /// `None` if the kubelet does not delay the shutdown.
    pub fn begin(workers: &Workers, scope: &mut Scope<'_, '_>) -> Option<Self> {
        let settings = scope.shared.config.settings.shutdown.clone();
        if settings.is_empty() {
            return None;
        }

        scope.node_event(EventType::Normal, "Shutdown", "Shutdown manager detected shutdown event");
        scope.shared.is_shutting_down = true;

        let mut groups: Vec<_> =
            settings.into_iter().map(|settings| Group { settings, pods: Vec::new() }).collect();
        for worker in workers.values().filter(|worker| worker.stage == Stage::Sync) {
            // Pods below the lowest group belong to it. Source: `groupByPriority`.
            let place = groups
                .iter()
                .rposition(|group| group.settings.priority <= worker.pod.priority())
                .unwrap_or(0);
            groups[place].pods.push(worker.number);
        }

        groups.retain(|group| !group.pods.is_empty());
        groups.reverse();

        scope.ctx.timer(SimDuration::ZERO, Timer::new(purpose::SHUTDOWN, 0));
        Some(Self { groups, stopping: Vec::new(), deadline: scope.now(), is_done: false })
    }

    /// Stops the next group as soon as the current one has ended or its time is over.
    pub fn check(&mut self, workers: &Workers, scope: &mut Scope<'_, '_>) -> Terminations {
        let now = scope.now();
        scope.ctx.timer(CHECK_PERIOD, Timer::new(purpose::SHUTDOWN, 0));

        let mut stopping = self.stopping.iter().filter_map(|number| workers.get(number));
        if stopping.any(|worker| worker.stage != Stage::Terminated) && now < self.deadline {
            return Vec::new();
        }

        let Some(Group { settings, pods }) = self.groups.pop() else {
            self.is_done = true;
            return Vec::new();
        };

        let grace = settings.shutdown_grace_period_seconds;
        let node = scope.node_name();
        let text = format!(
            "{} Pods of priority {} or more have {grace}s to end",
            pods.len(),
            settings.priority
        );
        scope.ctx.record("shut down", format!("nodes/{node}"), text);

        let remaining = pods.iter().filter_map(|number| workers.get(number));
        let terminations =
            remaining.map(|worker| (worker.number, termination(worker, grace))).collect();
        self.stopping = pods;
        self.deadline = now + SimDuration::from_secs(grace);
        terminations
    }
}

fn termination(worker: &PodWorker, grace: u64) -> Termination {
    Termination {
        reason: "Terminated".into(),
        message: "Pod was terminated in response to imminent node shutdown.".into(),
        grace: Some(grace.min(grace::of_spec(&worker.pod))),
        is_disruption: true,
        is_rejection: false,
    }
}
