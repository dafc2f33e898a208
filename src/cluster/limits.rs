//! Notices when a cluster meets one of podlab's own limits.
//!
//! API servers and machines refuse what is too much, and the cluster goes on. So no caller has to
//! stop it: a face only tells the user, and may pause.

use std::fmt;
use std::sync::Arc;

use podlab_apiserver::server::CauseDetail;
use podlab_engine::trace::Recording;
use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::{Ledger, Machine};
use podlab_model::limits::{Limit, PODS_PER_NODE};

use crate::spec::NodePool;
use crate::state::Cluster;
use crate::timeline::Timeline;

/// How often what can shrink or grow unnoticed is measured.
const REVIEW_PERIOD: SimDuration = SimDuration::from_secs(10);
/// Heartbeats stay in the trace for so long: longer than etcd keeps the revisions that name them.
const HEARTBEAT_RETENTION: SimDuration = SimDuration::from_secs(11 * 60);
/// How often older ones are forgotten.
const THINNING_PERIOD: SimDuration = SimDuration::from_secs(5 * 60);
/// Causes are numbered with 32 bits. This leaves room for those until the next review.
const CAUSE_NUMBERS_MAX: usize = 4_000_000_000;
/// A limit is news again after so long without a refusal: longer than the back-off of controllers.
const QUIET_TIME: SimDuration = SimDuration::from_secs(20 * 60);

/// One of podlab's own limits was met. It prints as a sentence for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExceededLimit {
    pub limit: Limit,
    pub at: SimTime,
    nodes: u64,
}

impl ExceededLimit {
    /// The value of the limit in this cluster.
    #[must_use]
    pub fn max(&self) -> u64 {
        self.limit.for_nodes(self.nodes)
    }
}

impl fmt::Display for ExceededLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.limit.message(self.nodes))
    }
}

#[derive(Clone, Default)]
pub(crate) struct Limits {
    /// A node for many Pods counts as several.
    nodes: u64,
    ledger: Ledger,
    exceeded: Vec<ExceededLimit>,
    /// When each limit was last met, by its position in [`Limit::ALL`].
    last_met: [Option<SimTime>; Limit::ALL.len()],
    reviewed_at: SimTime,
    /// The heartbeats before this instant are forgotten.
    thinned_until: SimTime,
}

impl Limits {
    /// Raises the limits for a new node of this pool. Returns how many nodes they now allow for.
    pub(crate) fn add_node(&mut self, pool: &NodePool) -> u64 {
        let pods = pool.allocatable.get("pods").and_then(|pods| pods.parse::<u64>().ok());
        let counts_as = pods.map_or(1, |pods| pods.div_ceil(PODS_PER_NODE).max(1));
        self.nodes = self.nodes.saturating_add(counts_as);
        self.ledger.set_nodes(self.nodes);
        self.nodes
    }

    /// Notes that something was refused, and tells the trace if that is news.
    pub(crate) fn note_exceeded(&mut self, limit: Limit, timeline: &mut Timeline<'_>) {
        let now = timeline.now();
        let before = self.last_met[limit as usize].replace(now);
        if before.is_none_or(|before| now.since(before) > QUIET_TIME) {
            let exceeded = ExceededLimit { limit, at: now, nodes: self.nodes };
            self.exceeded.push(exceeded);
            timeline.record(CauseId::NONE, "podlab", "note", "", &exceeded.to_string());
        }
    }

    pub(crate) fn is_measurement_due(&self, machine: &Machine) -> bool {
        self.ledger.is_due(machine)
    }

    pub(crate) fn measure(&mut self, machine: &mut Machine, timeline: &mut Timeline<'_>) {
        for limit in self.ledger.measure(machine, timeline.now()) {
            self.note_exceeded(limit, timeline);
        }
    }

    pub(crate) fn large_machines(&self) -> Vec<Arc<str>> {
        self.ledger.large_machines()
    }

    /// Forgets old heartbeats, and stops recording causes once there are too many others.
    fn bound_trace(&mut self, timeline: &mut Timeline<'_>) {
        if timeline.now().since(self.thinned_until) >= HEARTBEAT_RETENTION + THINNING_PERIOD {
            self.thinned_until += THINNING_PERIOD;
            timeline.trace().thin(self.thinned_until, |detail| {
                detail.downcast_ref().is_some_and(CauseDetail::is_heartbeat)
            });
        }

        let trace = timeline.trace();
        let is_full = trace.kept_len() as u64 >= Limit::Causes.for_nodes(self.nodes)
            || trace.len() >= CAUSE_NUMBERS_MAX;
        if trace.is_recording() && is_full {
            // The note is the last entry, so it comes before the switch.
            self.note_exceeded(Limit::Causes, timeline);
            timeline.trace().set_recording(Recording::Off);
        }
    }
}

impl Cluster {
    /// The last of podlab's own limits that this run has met, if any. It stays when the cluster has
    /// shrunk again.
    #[must_use]
    pub fn exceeded_limit(&self) -> Option<ExceededLimit> {
        self.limits.exceeded.last().copied()
    }

    /// Every time that this run has met one of podlab's own limits anew, oldest first.
    #[must_use]
    pub fn exceeded_limits(&self) -> &[ExceededLimit] {
        &self.limits.exceeded
    }

    /// About how much of the host's memory is in files, logs, processes, large objects and the
    /// output of commands.
    #[must_use]
    pub fn held_bytes(&self) -> u64 {
        let objects = self.store().map_or(0, |store| store.backend().held_bytes());
        self.limits.ledger.held_bytes() + objects + self.workstation.invocation_bytes()
    }

    /// To be called every few seconds.
    pub(crate) fn review_limits(&mut self) {
        if self.now.since(self.limits.reviewed_at) < REVIEW_PERIOD {
            return;
        }
        self.limits.reviewed_at = self.now;

        self.machines().measure_large();
        self.limits.ledger.set_detached_bytes(self.disks().detached_bytes());
        self.limits.bound_trace(&mut Timeline::new(self.now, &mut self.agenda, &mut self.trace));
    }
}
