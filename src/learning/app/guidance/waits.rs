//! Timeouts that the cluster is waiting out. Without a countdown they look as if nothing worked.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::coordination::Lease;
use podlab_model::{Kind, Meta, Resource, time};
use podlab_session::{ComponentName, ComponentState};

use crate::context::Context;

/// A candidate looks at the lease at least this often. Source: client-go's `leaderelection.go`, 2 s
/// with a jitter of 1.2.
const RETRY_MAX: SimDuration = SimDuration::from_millis(4_400);

fn seconds_until(context: &Context<'_>, end: SimTime) -> u64 {
    end.max(context.now()).since(context.now()).as_millis().div_ceil(1_000)
}

/// A component that runs but has no leader, and in how many seconds at most it takes the old
/// leader's lease.
#[must_use]
pub fn lease(context: &Context<'_>, states: &[ComponentState]) -> Option<(ComponentName, u64)> {
    // Without an API that can write, nobody gets the lease, however long they wait.
    let has_server =
        states.iter().any(|state| state.component == ComponentName::KubeApiserver && state.is_up);
    if !has_server || !context.cluster()?.etcd_summary().has_quorum() {
        return None;
    }

    [ComponentName::KubeControllerManager, ComponentName::KubeScheduler]
        .into_iter()
        .find_map(|component| Some((component, seconds_to_takeover(context, states, component)?)))
}

/// `None` if the component has a leader, does not run, or should have taken the lease by now.
fn seconds_to_takeover(
    context: &Context<'_>,
    states: &[ComponentState],
    component: ComponentName,
) -> Option<u64> {
    let running = states.iter().filter(|state| state.component == component && state.is_up);
    if running.clone().any(|state| state.is_leader) {
        return None;
    }

    let last_start = running.map(|state| state.since).max()?;
    let mut leases = context.objects(Kind::Lease).iter().filter_map(Lease::of);
    let spec = leases.find(|lease| lease.metadata.name() == component.as_str())?.spec.as_ref()?;

    // A candidate does not trust the clock of another machine: it counts from when it first saw the
    // last renewal. It may have seen it only when the last machine gave etcd its majority.
    let seen = last_start.max(time::sim_time(spec.renew_time.as_ref()?.0));
    let duration = SimDuration::from_secs(u64::try_from(spec.lease_duration_seconds?).ok()?);
    let seconds = seconds_until(context, seen + duration + RETRY_MAX);
    (seconds > 0).then_some(seconds)
}

/// The seconds that are left of the grace period of the Pods that `kubectl delete` has reported in
/// `output`.
#[must_use]
pub fn grace_period(context: &Context<'_>, output: &str) -> Option<u64> {
    let ends = context.objects(Kind::Pod).iter().filter_map(|pod| {
        let end = time::sim_time(pod.common().deletion_timestamp.as_ref()?.0);
        output.contains(&format!("pod \"{}\" deleted", pod.name())).then_some(end)
    });
    ends.max().map(|end| seconds_until(context, end)).filter(|seconds| *seconds > 0)
}
