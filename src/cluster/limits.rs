//! Notices when a cluster meets one of podlab's own limits.
//!
//! API servers and machines refuse what is too much, and the cluster goes on. So no caller has to
//! stop it: a face only tells the user, and may pause.

use std::fmt;

use podlab_engine::trace::Recording;
use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::Ledger;
use podlab_model::limits::{Limit, PODS_PER_NODE};

use crate::index::NodeIndex;
use crate::spec::NodePool;
use crate::state::Cluster;

/// How often what can shrink or grow unnoticed is measured.
const REVIEW_PERIOD: SimDuration = SimDuration::from_secs(10);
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
        self.limits.ledger.held_bytes() + objects + self.kubectl.output_bytes()
    }

    /// Raises the limits for a new node of this pool.
    pub(crate) fn raise_limits(&mut self, pool: &NodePool) {
        let pods = pool.allocatable.get("pods").and_then(|pods| pods.parse::<u64>().ok());
        let nodes = self
            .limits
            .nodes
            .saturating_add(pods.map_or(1, |pods| pods.div_ceil(PODS_PER_NODE).max(1)));

        self.limits.nodes = nodes;
        self.limits.ledger.set_nodes(nodes);
        for control_plane in self.control_plane.nodes.iter_mut() {
            control_plane.server.set_limits_for_nodes(nodes);
        }
    }

    pub(crate) fn note_exceeded(&mut self, limit: Limit) {
        let before = self.limits.last_met[limit as usize].replace(self.now);
        if before.is_none_or(|before| self.now.since(before) > QUIET_TIME) {
            let exceeded = ExceededLimit { limit, at: self.now, nodes: self.limits.nodes };
            self.limits.exceeded.push(exceeded);
            self.record(CauseId::NONE, "podlab", "note", "", &exceeded.to_string());
        }
    }

    /// To be called after a machine has run.
    pub(crate) fn measure_if_due(&mut self, index: NodeIndex) {
        if self.limits.ledger.is_due(&self.nodes[index].machine) {
            self.measure(index);
        }
    }

    fn measure(&mut self, index: NodeIndex) {
        for limit in self.limits.ledger.measure(&mut self.nodes[index].machine, self.now) {
            self.note_exceeded(limit);
        }
    }

    /// To be called every few seconds.
    pub(crate) fn review_limits(&mut self) {
        if self.now.since(self.limits.reviewed_at) < REVIEW_PERIOD {
            return;
        }
        self.limits.reviewed_at = self.now;

        for name in self.limits.ledger.large_machines() {
            if let Some(index) = self.nodes.find(&name) {
                self.measure(index);
                self.schedule_machine_wake(index);
            }
        }
        self.limits.ledger.set_detached_bytes(self.storage.volumes.disks.detached_bytes());

        if self.trace.is_recording()
            && self.trace.len() as u64 >= Limit::Causes.for_nodes(self.limits.nodes)
        {
            self.note_exceeded(Limit::Causes);
            self.trace.set_recording(Recording::Off);
        }
    }
}
