//! The extension points of the scheduling framework. A plugin implements some of these traits and
//! returns itself from the matching methods of [`Plugin`].

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::sync::Arc;

use podlab_model::{Object, ObjectKey};

use super::cycle_state::CycleState;
use super::diagnosis::Diagnosis;
use super::event::{ClusterEvent, Hint};
use super::profile::Profile;
use super::status::Rejection;
use crate::counts::{BulkContext, Mask};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::preemption::{Candidate, DryRuns};
use crate::snapshot::Snapshot;

/// A plugin, with its extension points.
pub trait Plugin: Debug + Send + Sync {
    /// As in the configuration and in messages.
    fn name(&self) -> &'static str;
    fn as_pre_enqueue(&self) -> Option<&dyn PreEnqueue> {
        None
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        None
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        None
    }
    fn as_post_filter(&self) -> Option<&dyn PostFilter> {
        None
    }
    fn as_score(&self) -> Option<&dyn Score> {
        None
    }
    fn as_reserve(&self) -> Option<&dyn Reserve> {
        None
    }
    fn as_pre_bind(&self) -> Option<&dyn PreBind> {
        None
    }
    /// The fast alternative to PreFilter, Filter and Score.
    fn as_bulk(&self) -> Option<&dyn Bulk> {
        None
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        None
    }
}

/// Keeps Pods out of the active queue.
pub trait PreEnqueue {
    /// # Errors
    /// Why the Pod must wait. There is no event about it.
    fn pre_enqueue(&self, pod: &PodInfo) -> Result<(), Rejection>;
}

/// Runs once per cycle.
pub trait PreFilter {
    /// Prepares the state for the Filter of this plugin.
    fn pre_filter(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
    ) -> PreFilterOutcome;
    /// Preemption or a nominated Pod adds a Pod to a node.
    fn add_pod(&self, state: &mut CycleState, pod: &PodInfo, added: &PodInfo, node: &NodeInfo) {
        let _ = (state, pod, added, node);
    }
    /// Preemption removes a Pod from a node.
    fn remove_pod(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        removed: &PodInfo,
        node: &NodeInfo,
    ) {
        let _ = (state, pod, removed, node);
    }
}

#[derive(Clone, Debug)]
pub enum PreFilterOutcome {
    /// The Filter of this plugin does not apply to this Pod.
    Skip,
    Run,
    /// Only these nodes are possible.
    Nodes(BTreeSet<Arc<str>>),
    /// The Pod is unschedulable.
    Reject(Rejection),
}

/// Runs for each node.
pub trait Filter {
    /// # Errors
    /// Why the node is not feasible.
    fn filter(&self, state: &CycleState, pod: &PodInfo, node: &NodeInfo) -> Result<(), Rejection>;
    /// Whether the result depends only on this node and on certain fields of the Pod: requests,
    /// host ports, tolerations, node selector, node affinity, node name, priority and containers.
    /// Then it is valid for all Pods of an equivalence class until the node changes.
    fn is_local(&self) -> bool {
        false
    }
}

/// Runs if no node is feasible.
pub trait PostFilter {
    fn post_filter(&self, context: &PostFilterContext<'_>) -> PostFilterOutcome;
}

/// What a [`PostFilter`] plugin can use.
pub struct PostFilterContext<'a> {
    pub profile: &'a Profile,
    /// The state after the PreFilter plugins.
    pub state: &'a CycleState,
    pub pod: &'a Arc<PodInfo>,
    pub snapshot: &'a Snapshot,
    pub diagnosis: &'a Diagnosis,
    /// Where a search of the nodes begins.
    pub offset: usize,
    /// Preemption results for Pods like this one.
    pub dry_runs: Option<&'a RefCell<DryRuns>>,
}

impl PostFilterContext<'_> {
    /// The state of all PreFilter plugins, including those that the fast path did not run.
    #[must_use]
    pub(crate) fn complete_state(&self) -> CycleState {
        let mut state = self.state.clone();
        if state.is_partial {
            state = CycleState::default();
            self.profile.pre_filter(&mut state, self.pod, self.snapshot);
        }
        state
    }
}

#[derive(Clone, Debug)]
pub enum PostFilterOutcome {
    /// Preemption is possible.
    Room(Candidate),
    Unschedulable(PostFilterFailure),
    /// The plugin failed. No other plugin is run.
    Error(String),
}

/// No PostFilter plugin could help.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PostFilterFailure {
    /// Part of the message.
    pub text: String,
    /// Whether the Pod keeps its nominated node.
    pub is_nomination_kept: bool,
}

/// Compares the feasible nodes.
pub trait Score {
    /// Whether there is anything to score for this Pod. `feasible` contains indexes of nodes.
    fn pre_score(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
        feasible: &[usize],
    ) -> bool {
        let _ = (state, pod, snapshot, feasible);
        true
    }
    /// Before normalization.
    fn score(&self, state: &CycleState, pod: &PodInfo, node: &NodeInfo) -> i64;
    /// As [`Filter::is_local`].
    fn is_local(&self) -> bool {
        false
    }
    /// Changes the scores of the feasible nodes to the range from 0 to 100.
    fn normalize(&self, state: &CycleState, scores: &mut [i64]) {
        let _ = (state, scores);
    }
    /// Whether [`normalize`](Self::normalize) does nothing.
    fn is_absolute(&self) -> bool {
        false
    }
}

/// Evaluates all nodes at once with the help of counts that are kept between cycles. The results
/// must be those of PreFilter, Filter and Score.
pub trait Bulk {
    /// The results of Filter. The first mask that rejects a node counts.
    fn masks(&self, context: &mut BulkContext<'_>) -> Vec<Mask> {
        let _ = context;
        Vec::new()
    }
    /// Adds `weight` times the normalized score to the total of each feasible node.
    fn score(
        &self,
        context: &mut BulkContext<'_>,
        feasible: &[usize],
        weight: i64,
        totals: &mut [i64],
    ) {
        let _ = (context, feasible, weight, totals);
    }
}

/// Reserves resources on the chosen node.
pub trait Reserve {
    fn reserve(
        &self,
        pod: &PodInfo,
        node: &NodeInfo,
        volumes: &mut crate::volumes::Volumes,
    ) -> VolumeReservation;
    fn unreserve(&self, reservation: &VolumeReservation, volumes: &mut crate::volumes::Volumes);
}

/// Volumes that must be bound before the Pod.
#[derive(Clone, Debug, Default)]
pub struct VolumeReservation {
    /// Volumes and claims to update.
    pub updates: Vec<Object>,
    /// The reserved volumes.
    pub assumed: Vec<Arc<str>>,
    /// Claims that must be bound first.
    pub awaited: Vec<ObjectKey>,
}

/// Waits for something before the Pod is bound.
pub trait PreBind {
    fn is_done(&self, reservation: &VolumeReservation, volumes: &crate::volumes::Volumes) -> bool;
}

/// Knows which events may make a Pod schedulable.
pub trait Enqueue {
    /// Whether `event` may help `pod`, which this plugin has rejected.
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint;
}
