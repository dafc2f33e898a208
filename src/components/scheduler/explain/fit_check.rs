//! Checks whether a Pod fits on a node, where both can be changed copies. The PreFilter plugins run
//! once per copy of the Pod.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_model::Pod;

use super::Counterfactual;
use crate::framework::profile::PreFilterResult;
use crate::framework::{CycleState, Profile};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

/// Checks whether a Pod, or a changed copy of it, fits on a node.
pub(super) struct FitCheck<'a> {
    pub profile: &'a Profile,
    pub snapshot: &'a Snapshot,
    pub pod: &'a Arc<PodInfo>,
    pre_filter_state: PreFilterState,
}

/// The results of the PreFilter plugins for a Pod.
pub(super) struct PreFilterState {
    pub state: CycleState,
    only: Option<BTreeSet<Arc<str>>>,
    rejected: Option<String>,
}

impl<'a> FitCheck<'a> {
    pub(super) fn new(profile: &'a Profile, snapshot: &'a Snapshot, pod: &'a Arc<PodInfo>) -> Self {
        let pre_filter_state = run_pre_filters(profile, snapshot, pod);
        Self { profile, snapshot, pod, pre_filter_state }
    }

    /// The results for the unchanged Pod.
    pub(super) fn pre_filter_state(&self) -> &PreFilterState {
        &self.pre_filter_state
    }

    /// Whether the unchanged Pod fits on a node.
    pub(super) fn fits(&self, node: &NodeInfo) -> bool {
        self.fits_changed_pod(self.pod, node)
    }

    /// Whether the Pod fits on a node if another Pod is removed.
    pub(super) fn fits_without(&self, other: &PodInfo, node: &NodeInfo) -> bool {
        let mut state = self.pre_filter_state.state.clone();
        let mut without = node.clone();
        without.remove_pod(&other.uid);
        self.profile.remove_pod(&mut state, self.pod, other, &without);
        self.pre_filter_state.allows(node)
            && self.profile.filter_with_nominated(&state, self.pod, &without, self.snapshot).is_ok()
    }

    /// The nodes on which a changed copy of the Pod fits.
    pub(super) fn nodes_for(&self, pod: &PodInfo) -> Vec<Arc<str>> {
        let pre_filter_state = run_pre_filters(self.profile, self.snapshot, pod);
        let nodes = self.snapshot.nodes().filter(|node| self.passes(&pre_filter_state, pod, node));
        nodes.map(|node| Arc::clone(&node.name)).collect()
    }

    /// Whether a changed copy of the Pod fits on a node.
    pub(super) fn fits_changed_pod(&self, pod: &PodInfo, node: &NodeInfo) -> bool {
        self.passes(&self.pre_filter_state, pod, node)
    }

    fn passes(&self, pre_filter: &PreFilterState, pod: &PodInfo, node: &NodeInfo) -> bool {
        pre_filter.allows(node)
            && self
                .profile
                .filter_with_nominated(&pre_filter.state, pod, node, self.snapshot)
                .is_ok()
    }

    /// Why a PreFilter plugin rejected the Pod.
    pub(super) fn pre_filter_rejection(&self) -> Option<String> {
        self.pre_filter_state.rejected.clone()
    }

    /// A copy of the Pod with a change.
    pub(super) fn changed(&self, change: impl FnOnce(&mut Pod)) -> PodInfo {
        let mut pod = (*self.pod.pod).clone();
        change(&mut pod);
        PodInfo::new(Arc::new(pod))
    }

    pub(super) fn without_claims(&self, reason: String) -> Option<Counterfactual> {
        let nodes = self.nodes_for(&self.changed(|pod| pod.spec_mut().volumes = None));
        (!nodes.is_empty()).then_some(Counterfactual::WithClaimsBound { reason, nodes })
    }
}

impl PreFilterState {
    fn allows(&self, node: &NodeInfo) -> bool {
        self.rejected.is_none() && self.only.as_ref().is_none_or(|only| only.contains(&node.name))
    }
}

fn run_pre_filters(profile: &Profile, snapshot: &Snapshot, pod: &PodInfo) -> PreFilterState {
    let mut state = CycleState::default();
    let (only, rejected) = match profile.pre_filter(&mut state, pod, snapshot) {
        PreFilterResult::All => (None, None),
        PreFilterResult::Only(nodes, _) => (Some(nodes), None),
        PreFilterResult::Rejected(_, rejection) => (None, Some(rejection.message())),
    };
    PreFilterState { state, only, rejected }
}
