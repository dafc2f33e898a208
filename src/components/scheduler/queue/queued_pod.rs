//! A Pod in the scheduling queue, with its attempts and the plugins that rejected it.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};

use crate::framework::PluginSet;
use crate::pod_info::PodInfo;

/// The part of the queue that a Pod is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subqueue {
    /// It can be scheduled.
    Active,
    /// An event may have helped, and it waits for its back-off.
    Backoff,
    /// It waits for its back-off after an error.
    ErrorBackoff,
    /// It waits for an event.
    Unschedulable,
    /// It has scheduling gates.
    Gated,
}

#[derive(Clone, Debug)]
pub struct QueuedPod {
    pub info: Arc<PodInfo>,
    /// The cause of the next attempt, for the trace.
    pub cause: CauseId,
    pub attempts: u32,
    /// When it was added, or when the last attempt failed.
    pub queued_at: SimTime,
    /// The end of its back-off.
    pub backoff_until: SimTime,
    /// The plugins that rejected it last.
    pub rejected_by: PluginSet,
    pub subqueue: Subqueue,
    pub(super) unschedulable_count: u32,
    pub(super) error_count: u32,
    pub(super) sequence: u64,
}

impl QueuedPod {
    pub(super) fn new(info: Arc<PodInfo>, cause: CauseId, now: SimTime, sequence: u64) -> Self {
        Self {
            info,
            cause,
            attempts: 0,
            queued_at: now,
            backoff_until: SimTime::ZERO,
            rejected_by: PluginSet::default(),
            subqueue: Subqueue::Active,
            unschedulable_count: 0,
            error_count: 0,
            sequence,
        }
    }
}
