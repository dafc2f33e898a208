//! One scheduling cycle: finds the best node for a Pod, or the reasons why no node is feasible.
//!
//! Models `pkg/scheduler/schedule_one.go`, `schedulePod`. It does not use the API, so that
//! benchmarks and counterfactuals can call it.
//!
//! There are two paths to the same result. The slow path runs every plugin for every node, as
//! upstream does. The fast path caches results for similar Pods and evaluates only the nodes that
//! have changed. Tests compare both.
//!
//! Reading order: this file, [`search`], [`score`]; then [`equivalence_class`], [`cycle_cache`],
//! [`fast_path`].

mod cycle_cache;
mod equivalence_class;
mod fast_path;
mod score;
mod search;

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{SimDuration, Stream};

use super::framework::profile::PreFilterResult;
use super::framework::{
    CycleState, Diagnosis, FitError, PostFilterContext, PostFilterOutcome, Profile, Profiles,
};
use super::pod_info::PodInfo;
use super::snapshot::Snapshot;

pub use score::PluginScores;

use cycle_cache::CycleCache;

/// In smaller clusters the scores of all plugins are kept, to show them to the user.
const REMEMBER_FROM_NODES: usize = 31;

/// The duration of a cycle without nodes. Source: `scheduler_scheduling_algorithm_duration_seconds`
/// of a real kube-scheduler with three nodes: 0.23 ms per Pod.
const BASE_DURATION: SimDuration = SimDuration::from_micros(230);
/// The additional duration per feasible node. Source: upstream's `test/integration/scheduler_perf`
/// expects 680 Pods per second for SchedulingBasic with 5,000 nodes, of which 500 must be feasible.
const PER_NODE_NANOS: u64 = 2_500;

/// Chooses nodes for Pods.
#[derive(Clone, Debug)]
pub struct Algorithm {
    pub profiles: Profiles,
    /// The cache is used in clusters with at least this many nodes. It makes the search faster and
    /// does not change its result.
    pub remember_from_nodes: usize,
    cache: CycleCache,
    buffers: fast_path::Buffers,
    next_start: usize,
}

/// A successful cycle.
#[derive(Clone, Debug)]
pub struct Placement {
    pub node: Arc<str>,
    pub diagnosis: Diagnosis,
    /// Indexes of the feasible nodes.
    pub feasible: Vec<usize>,
    /// Empty if only one node is feasible, and in large clusters.
    pub scores: Vec<PluginScores>,
    /// The weighted total score of each feasible node. Empty if there is only one.
    pub totals: Vec<i64>,
}

/// An unsuccessful cycle.
pub enum Unplaced {
    NoNodes,
    /// No node is feasible. With the state for the PostFilter plugins.
    Unfit(Box<FitError>, CycleState),
}

impl Algorithm {
    #[must_use]
    pub fn new(profiles: impl Into<Profiles>) -> Self {
        Self {
            profiles: profiles.into(),
            remember_from_nodes: REMEMBER_FROM_NODES,
            cache: CycleCache::default(),
            buffers: fast_path::Buffers::default(),
            next_start: 0,
        }
    }

    /// The profile of a Pod, or the first one if the Pod uses another scheduler.
    #[must_use]
    pub(crate) fn profile_of(&self, pod: &PodInfo) -> Arc<Profile> {
        Arc::clone(self.profiles.of(pod).unwrap_or(self.profiles.first()))
    }

    /// The simulated duration of a cycle.
    #[must_use]
    pub fn duration(&self, snapshot: &Snapshot) -> SimDuration {
        let nodes = search::feasible_nodes_to_find(
            self.profiles.first().percentage_of_nodes_to_score,
            snapshot.len(),
        );
        BASE_DURATION + SimDuration::from_micros(nodes as u64 * PER_NODE_NANOS / 1_000)
    }

    /// Chooses a node for `pod`. The snapshot must be the one of the last call, or a later state of
    /// it.
    ///
    /// # Errors
    /// Why no node is feasible.
    pub fn schedule_pod(
        &mut self,
        pod: &Arc<PodInfo>,
        snapshot: &Snapshot,
        random: &mut Stream,
    ) -> Result<Placement, Unplaced> {
        if snapshot.is_empty() {
            return Err(Unplaced::NoNodes);
        }

        let profile = self.profile_of(pod);
        self.cache.forget_current();
        if snapshot.len() >= self.remember_from_nodes
            && let Some(outcome) = self.schedule_fast(&profile, pod, snapshot, random)
        {
            return outcome;
        }

        let mut state = CycleState::default();
        let mut diagnosis = Diagnosis::new(snapshot.len());
        let feasible = match profile.pre_filter(&mut state, pod, snapshot) {
            PreFilterResult::Rejected(plugin, rejection) => {
                diagnosis.rejected_by.insert(plugin);
                diagnosis.pre_filter = Some((plugin, rejection));
                Vec::new()
            }
            PreFilterResult::All => {
                self.find_nodes(&profile, &state, pod, snapshot, &mut diagnosis)
            }
            PreFilterResult::Only(nodes, by) => {
                self.find_nodes_among(&nodes, &by, &profile, &state, pod, snapshot, &mut diagnosis)
            }
        };

        // A single feasible node needs no scores.
        match feasible[..] {
            [] => {
                Err(Unplaced::Unfit(Box::new(FitError { nodes: snapshot.len(), diagnosis }), state))
            }
            [only] => Ok(placement(snapshot, only, diagnosis, feasible)),
            _ => {
                Ok(score::choose(&profile, &mut state, pod, snapshot, diagnosis, feasible, random))
            }
        }
    }

    /// Takes the vectors of a placement, to use them in the next cycle.
    pub(crate) fn reuse_buffers(&mut self, placement: &mut Placement) {
        self.buffers
            .reuse(std::mem::take(&mut placement.feasible), std::mem::take(&mut placement.totals));
    }

    /// Runs the PostFilter plugins for an unschedulable Pod. `offset` is where the search for
    /// victims begins.
    #[must_use]
    pub fn post_filter(
        &mut self,
        pod: &Arc<PodInfo>,
        snapshot: &Snapshot,
        error: &FitError,
        state: &CycleState,
        offset: usize,
    ) -> PostFilterOutcome {
        let profile = self.profile_of(pod);

        // The results of earlier dry runs are lent to the plugins, and put back with the new ones.
        let known = self.cache.dry_runs().map(std::mem::take).map(RefCell::new);
        let context = PostFilterContext {
            profile: &profile,
            state,
            pod,
            snapshot,
            diagnosis: &error.diagnosis,
            offset,
            dry_runs: known.as_ref(),
        };

        let outcome = profile.post_filter(&context);
        if let Some(known) = known
            && let Some(stored) = self.cache.dry_runs()
        {
            *stored = known.into_inner();
        }
        outcome
    }
}

fn placement(
    snapshot: &Snapshot,
    node_index: usize,
    diagnosis: Diagnosis,
    feasible: Vec<usize>,
) -> Placement {
    let node = Arc::clone(&snapshot.at(node_index).name);
    Placement { node, diagnosis, feasible, scores: Vec::new(), totals: Vec::new() }
}

#[cfg(test)]
mod tests;
