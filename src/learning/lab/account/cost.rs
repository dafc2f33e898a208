//! What a failure costs, and the counting of the times in that.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::ObjectKey;

use super::control::Control;
use super::sources::Sources;
use super::stops::Stop;

/// What a failure has cost so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub watched: SimDuration,
    pub requests_sent: u64,
    pub requests_lost: u64,
    /// Whether requests have reached what was broken, so that their count says something.
    pub has_measured_requests: bool,
    /// Whether `requests_lost` includes some that were being lost before the failure too.
    pub was_losing: bool,
    /// Whether the failure still costs requests.
    pub is_losing: bool,
    pub anyway: Anyway,
    pub recovered_after: Option<SimDuration>,
    /// Whether it might still have recovered when podlab stopped waiting.
    pub is_open: bool,
    /// How long the workload had no Pod that was ready.
    pub outage: SimDuration,
    /// How long kubectl could change nothing.
    pub read_only: SimDuration,
    /// The slowest stop of one of the workload's containers.
    pub stop: Option<Stop>,
    pub has_check_failed: bool,
    pub has_lost_data: bool,
    /// Whether a hook has failed, or a container has failed after its sibling had left.
    pub has_failed_stop: bool,
    /// Whether somebody has changed something since the failure.
    pub was_treated: bool,
}

/// The harm that was done meanwhile by something else. It is not in the failure's cost, and may hide
/// a part of that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Anyway {
    pub requests_lost: u64,
    pub outage: SimDuration,
    pub read_only: SimDuration,
}

/// For how long things have been down. Time in which the control was down too counts as `anyway`.
#[derive(Clone, Debug, Default)]
pub(super) struct Downtime {
    pub(super) counted_until: SimTime,
    /// The focus had no ready Pod.
    pub(super) outage: SimDuration,
    pub(super) is_out: bool,
    /// A Pod that is being stopped may still serve. It counts only where requests would show if it did not.
    counts_leaving: bool,
    /// kubectl could change nothing.
    pub(super) read_only: SimDuration,
    pub(super) anyway: Anyway,
    /// For a failure of a machine or the cluster: the outage of each workload.
    pub(super) of_workloads: SortedMap<ObjectKey, SimDuration>,
}

impl Downtime {
    pub(super) fn new(at: SimTime, workloads: SortedSet<ObjectKey>, counts_leaving: bool) -> Self {
        let of_workloads = workloads.into_iter().map(|key| (key, SimDuration::ZERO)).collect();
        Self { counted_until: at, of_workloads, counts_leaving, ..Self::default() }
    }

    /// Adds the time since the last call to whatever is down now.
    pub(super) fn count(
        &mut self,
        cluster: &Cluster,
        sources: &Sources,
        control: Option<&Control>,
        focus: Option<&ObjectKey>,
    ) {
        let now = cluster.now();
        let passed = now.since(std::mem::replace(&mut self.counted_until, now));

        let counts_leaving = self.counts_leaving;
        let is_out = |sources: &Sources, cluster| {
            focus.is_some_and(|it| !sources.objects.has_ready_pod(cluster, it, counts_leaving))
        };
        self.is_out = is_out(sources, cluster);
        if self.is_out {
            let is_out_anyway = control.is_some_and(|it| is_out(&it.sources, &it.twin.cluster));
            *(if is_out_anyway { &mut self.anyway.outage } else { &mut self.outage }) += passed;
        }

        if !self.of_workloads.is_empty() {
            let serving = sources.objects.serving(cluster);
            let anyway = control.map(|it| it.sources.objects.serving(&it.twin.cluster));
            for (key, span) in &mut self.of_workloads {
                if !serving.contains(key) && anyway.as_ref().is_none_or(|it| it.contains(key)) {
                    *span += passed;
                }
            }
        }

        if !sources.control_plane.is_writable() {
            let is_so_anyway = control.is_some_and(|it| !it.sources.control_plane.is_writable());
            *(if is_so_anyway { &mut self.anyway.read_only } else { &mut self.read_only }) +=
                passed;
        }
    }
}

/// To the nearest second, as costs are shown and compared.
#[must_use]
pub fn whole_seconds(span: SimDuration) -> u64 {
    (span.as_millis() + 500) / 1_000
}
