//! # DynamicResources
//! Pods with `spec.resourceClaims` wait for their ResourceClaims. podlab does not have this API, so
//! such Pods wait forever, as in a cluster where nobody creates the claims.
//!
//! Models those parts of `pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go`
//! that affect other Pods.

use crate::framework::{
    CycleState, Plugin, PostFilter, PostFilterContext, PostFilterFailure, PostFilterOutcome,
    PreEnqueue, PreFilter, PreFilterOutcome, Rejection,
};
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

#[derive(Clone, Copy, Debug)]
pub struct DynamicResources;

/// Written by PreFilter. Without it, PostFilter fails.
struct Reached;

impl Plugin for DynamicResources {
    fn name(&self) -> &'static str {
        "DynamicResources"
    }
    fn as_pre_enqueue(&self) -> Option<&dyn PreEnqueue> {
        Some(self)
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        Some(self)
    }
    fn as_post_filter(&self) -> Option<&dyn PostFilter> {
        Some(self)
    }
}

impl PreEnqueue for DynamicResources {
    fn pre_enqueue(&self, pod: &PodInfo) -> Result<(), Rejection> {
        let Some(claim) = pod.pod.spec.resource_claims.iter().flatten().next() else {
            return Ok(());
        };
        let reason = match &claim.resource_claim_name {
            Some(name) => format!("resourceclaim.resource.k8s.io \"{name}\" not found"),
            None => format!("pod {:?}: ResourceClaim not created yet", pod.full_name()),
        };
        Err(Rejection::unresolvable(reason))
    }
}

impl PreFilter for DynamicResources {
    fn pre_filter(&self, state: &mut CycleState, _: &PodInfo, _: &Snapshot) -> PreFilterOutcome {
        state.write(Reached);
        PreFilterOutcome::Skip
    }
}

impl PostFilter for DynamicResources {
    /// If an earlier PreFilter plugin rejected the Pod, the state is missing. Upstream then fails
    /// with the error of the cycle state, so that the message of the Pod ends in `not found`.
    fn post_filter(&self, context: &PostFilterContext<'_>) -> PostFilterOutcome {
        match context.state.read::<Reached>() {
            Some(_) => PostFilterOutcome::Unschedulable(PostFilterFailure {
                text: "no new claims to deallocate".to_owned(),
                is_nomination_kept: false,
            }),
            None => PostFilterOutcome::Error("not found".to_owned()),
        }
    }
}
