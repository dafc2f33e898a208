//! # DefaultPreemption
//! Evicts Pods of lower priority if no node is feasible.
//!
//! Models `pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go`.
//! The search for victims is in [`crate::preemption`].

use crate::framework::{
    Plugin, PostFilter, PostFilterContext, PostFilterFailure, PostFilterOutcome,
};
use crate::preemption;

#[derive(Clone, Copy, Debug)]
pub(crate) struct DefaultPreemption {
    /// The lowest number of tried nodes, in percent of those where preemption could help.
    pub min_candidates_percent: usize,
    /// The lowest number of tried nodes.
    pub min_candidates: usize,
}

impl Default for DefaultPreemption {
    /// Source: `pkg/scheduler/apis/config/v1/defaults.go`, `DefaultPreemptionArgs`.
    fn default() -> Self {
        Self { min_candidates_percent: 10, min_candidates: 100 }
    }
}

impl DefaultPreemption {
    /// How many candidates are enough, of the nodes where preemption could help.
    fn candidates_wanted(&self, nodes: usize) -> usize {
        (nodes * self.min_candidates_percent / 100).max(self.min_candidates).min(nodes)
    }
}

impl Plugin for DefaultPreemption {
    fn name(&self) -> &'static str {
        "DefaultPreemption"
    }
    fn as_post_filter(&self) -> Option<&dyn PostFilter> {
        Some(self)
    }
}

impl PostFilter for DefaultPreemption {
    fn post_filter(&self, context: &PostFilterContext<'_>) -> PostFilterOutcome {
        match preemption::preempt(context, |nodes| self.candidates_wanted(nodes)) {
            Ok(candidate) => PostFilterOutcome::Room(candidate),
            Err(failure) => {
                let text = format!("preemption: {}", failure.text);
                PostFilterOutcome::Unschedulable(PostFilterFailure { text, ..failure })
            }
        }
    }
}
