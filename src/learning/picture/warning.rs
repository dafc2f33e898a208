//! What only the kubelet's Events say of a Pod: a probe that fails, and a volume that does not mount.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, Pod, time};

use crate::mark::Mark;
use crate::pod::{self, Hindrance, PodCard, Probe};
use crate::source::Source;

/// So many of the latest Events are read, in a cluster with no more than so many Pods.
const EVENTS_MAX: usize = 60;
const PODS_MAX: usize = 200;

pub(crate) fn hindrance(source: &Source<'_>, pod: &Pod, card: &PodCard) -> Option<Hindrance> {
    let has = |probe| card.containers.iter().any(|it| it.probes.contains(&probe));
    let has_failed = |probe, words, since| has(probe) && has_warned(source, pod, words, since);
    let is_unlive = |since| has_failed(Probe::Liveness, "Liveness probe failed", since);

    let probe = match (card.mark, card.hindrance) {
        (Mark::Starting, None) if pod.phase() == "Pending" => {
            let is_stuck = pod::sandbox_of(source, pod).is_none()
                && has_warned(source, pod, "FailedMount", SimTime::ZERO);
            return is_stuck.then_some(Hindrance::FailedMount);
        }
        (Mark::Ready, _) if has(Probe::Liveness) => {
            // It may have passed the probe since an older failure.
            let probes = pod.spec.containers.iter().filter_map(|it| it.liveness_probe.as_ref());
            let period = probes.filter_map(|probe| probe.period_seconds).min()?.unsigned_abs();
            let now = source.cluster.now().as_secs();
            let recently = SimTime::from_secs(now.saturating_sub(u64::from(period) + 1));
            is_unlive(last_start(pod)?.max(recently)).then_some(Probe::Liveness)
        }
        (
            Mark::Starting | Mark::Broken,
            None | Some(Hindrance::Exited(_) | Hindrance::Probe(_)),
        ) => {
            let since = last_start(pod)?;
            let is_unready = || {
                card.mark == Mark::Starting
                    && has_failed(Probe::Readiness, "Readiness probe failed", since)
            };
            is_unlive(since)
                .then_some(Probe::Liveness)
                .or_else(|| is_unready().then_some(Probe::Readiness))
        }
        _ => None,
    };
    probe.map(Hindrance::Fails)
}

/// When a container of the Pod was last started.
fn last_start(pod: &Pod) -> Option<SimTime> {
    let states = pod.container_statuses().iter().flat_map(|it| [&it.state, &it.last_state]);
    let starts = states.flatten().filter_map(|state| {
        let running = state.running.as_ref().and_then(|it| it.started_at.as_ref());
        running.or(state.terminated.as_ref().and_then(|it| it.started_at.as_ref()))
    });
    starts.map(|at| time::sim_time(at.0)).max()
}

/// `words` are the reason of an Event, or the beginning of its message.
fn has_warned(source: &Source<'_>, pod: &Pod, words: &str, since: SimTime) -> bool {
    let events: &[Arc<Event>] = source.events.get_or_init(|| {
        let is_small = (source.list)(Kind::Pod).len() <= PODS_MAX;
        if is_small {
            source.cluster.latest_events().take(EVENTS_MAX).collect()
        } else {
            Vec::new()
        }
    });
    events.iter().any(|event| {
        event.involved_object.uid.as_deref() == Some(pod.metadata.uid())
            && [&event.reason, &event.message].into_iter().flatten().any(|it| it.starts_with(words))
            && event.last_timestamp.as_ref().is_some_and(|at| time::sim_time(at.0) > since)
    })
}
