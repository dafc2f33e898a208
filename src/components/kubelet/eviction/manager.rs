//! The eviction manager: checks the thresholds every ten seconds and chooses the Pods to evict.
//!
//! Models `synchronize` in `pkg/kubelet/eviction/eviction_manager.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap};
use podlab_machine::Machine;
use podlab_model::Quantity;

use super::threshold::{Observation, Resource, Signal, Threshold};
use super::{REASON, local_storage, message, ranking};
use crate::config::KubeletConfig;
use crate::image::gc;
use crate::pod::grace;
use crate::pod::worker::{PodWorker, Stage, Termination, Workers};
use crate::shared::{PodNumber, Scope};

/// The grace period, in seconds, at a hard threshold. Source:
/// `immediateEvictionGracePeriodSeconds`.
const HARD_GRACE: u64 = 1;
/// How long the next eviction waits for the last victim to end. Source: `podCleanupTimeout`.
const CLEANUP: SimDuration = SimDuration::from_secs(30);

/// The pressure conditions of the node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pressure {
    pub memory: bool,
    pub disk: bool,
    pub pids: bool,
}

/// Watches the resources of the node, and remembers for how long they have been scarce.
#[derive(Clone, Debug, Default)]
pub(crate) struct EvictionManager {
    /// Since when a threshold has been met, by its index in the settings.
    met_since: SortedMap<usize, SimTime>,
    /// Those that had outlasted their grace period at the last check.
    overdue: Vec<usize>,
    /// When each kind of pressure was last seen.
    seen_at: SortedMap<Resource, SimTime>,
    /// The Pod that was evicted last, and when.
    victim: Option<(PodNumber, SimTime)>,
}

type MetThreshold = (Threshold, Observation);

impl EvictionManager {
    /// Updates the pressure conditions, and returns the Pods to evict.
    pub(crate) fn synchronize(
        &mut self,
        workers: &mut Workers,
        scope: &mut Scope<'_, '_>,
    ) -> Vec<(PodNumber, Termination)> {
        let now = scope.now();
        let mut met = self.thresholds_met(scope.machine, &scope.shared.config, now);
        self.update_pressure(scope);

        // Limits of local storage apply whether or not the node is under pressure.
        let over_limit =
            workers.values().filter_map(|worker| local_storage::over_limit(worker, scope.machine));
        let over_limit: Vec<_> = over_limit.collect();
        if !over_limit.is_empty() {
            return over_limit;
        }

        if met.is_empty() || self.waits_for_victim(workers, now) {
            return Vec::new();
        }

        // Memory comes before all other resources.
        met.stable_sort_by_key(|(threshold, _)| threshold.signal.resource() != Resource::Memory);
        let (threshold, _) = met[0];
        let resource = threshold.signal.resource();
        let text = format!("Attempting to reclaim {}", resource.as_str());
        scope.node_event(EventType::Warning, "EvictionThresholdMet", text);

        // On the disk, images and dead containers go before any Pod does.
        if matches!(resource, Resource::EphemeralStorage | Resource::Inodes)
            && reclaim(workers, scope)
        {
            return Vec::new();
        }

        // One Pod at a time: its end may be enough.
        let candidates = workers.values().filter(|worker| ranking::is_evictable(worker));
        let victim = candidates.max_by_key(|worker| {
            (ranking::goes_first(worker, resource), ranking::rank(worker, resource, scope.machine))
        });
        let Some(victim) = victim else { return Vec::new() };
        self.victim = Some((victim.number, now));

        // A hard threshold leaves no time. A soft one leaves at most `evictionMaxPodGracePeriod`.
        let grace = if is_hard(&threshold) {
            HARD_GRACE
        } else {
            scope.shared.config.settings.soft_grace.min(grace::of_spec(&victim.pod))
        };
        let message = message::eviction_message(victim, resource, &met, scope.machine);
        vec![(victim.number, termination(&message, grace, true))]
    }

    /// The thresholds that have been met for their whole grace period.
    fn thresholds_met(
        &mut self,
        machine: &Machine,
        config: &KubeletConfig,
        now: SimTime,
    ) -> Vec<MetThreshold> {
        let mut met = Vec::new();
        let overdue = std::mem::take(&mut self.overdue);
        for (index, threshold) in config.settings.thresholds.iter().enumerate() {
            let seen = observe(threshold, machine, config);
            if !threshold.is_met(seen, overdue.contains(&index)) {
                self.met_since.remove(&index);
                continue;
            }

            let since = *self.met_since.entry(index).or_insert(now);
            // The node's condition does not wait for the grace period; only the eviction does.
            self.seen_at.insert(threshold.signal.resource(), now);
            if threshold.grace.is_none_or(|grace| now.since(since) >= grace) {
                met.push((*threshold, seen));
                self.overdue.push(index);
            }
        }
        met
    }

    /// A pressure condition stays for a while after the pressure is gone, so that Pods do not come
    /// and go.
    fn update_pressure(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let transition_period = scope.shared.config.settings.pressure_transition;
        self.seen_at.retain(|_, at| *at == now || now.since(*at) < transition_period);
        let has_pressure = |resource| self.seen_at.contains_key(&resource);
        scope.shared.pressure = Pressure {
            memory: has_pressure(Resource::Memory),
            disk: has_pressure(Resource::EphemeralStorage) || has_pressure(Resource::Inodes),
            pids: has_pressure(Resource::Pids),
        };
    }

    /// Whether the last victim is still ending, so that what it frees does not show yet.
    fn waits_for_victim(&mut self, workers: &Workers, now: SimTime) -> bool {
        self.victim = self.victim.filter(|(number, since)| {
            let is_there =
                workers.get(number).is_some_and(|worker| worker.stage != Stage::Terminated);
            is_there && now.since(*since) < CLEANUP
        });
        self.victim.is_some()
    }
}

/// A soft threshold with a grace period of 0 counts as hard. Source: `isHardEvictionThreshold`.
fn is_hard(threshold: &Threshold) -> bool {
    threshold.grace.is_none_or(|grace| grace == SimDuration::ZERO)
}

/// The hard threshold for memory also holds for the part of it that is not reserved for the system.
/// Source: `addAllocatableThresholds`.
fn observe(threshold: &Threshold, machine: &Machine, config: &KubeletConfig) -> Observation {
    let of_node = threshold.signal.observe(machine);
    let allocatable = config.allocatable.get("memory");
    if threshold.signal != Signal::MemoryAvailable
        || !is_hard(threshold)
        || allocatable == config.capacity.get("memory")
    {
        return of_node;
    }
    let Some(Ok(allocatable)) = allocatable.map(|text| Quantity::parse(text)) else {
        return of_node;
    };

    let capacity =
        allocatable.value().unsigned_abs().saturating_add(threshold.amount.of(of_node.capacity));
    let available = capacity.saturating_sub(machine.usage().memory_bytes);
    Observation { available: available.min(of_node.available), ..of_node }
}

/// Removes the containers of Pods that have ended, and unused images. Returns whether no threshold
/// is met after that.
fn reclaim(workers: &mut Workers, scope: &mut Scope<'_, '_>) -> bool {
    for worker in workers.values_mut().filter(|worker| worker.stage == Stage::Terminated) {
        Arc::make_mut(worker).remove_containers(scope);
    }
    gc::remove_unused(scope);

    let config = &scope.shared.config;
    let mut thresholds = config.settings.thresholds.iter();
    !thresholds.any(|threshold| threshold.is_met(observe(threshold, scope.machine, config), true))
}

pub(super) fn termination(message: &str, grace: u64, is_disruption: bool) -> Termination {
    let reason = REASON.into();
    let message = message.into();
    Termination { reason, message, grace: Some(grace), is_disruption, is_rejection: false }
}

pub(super) fn over_limit_termination(message: &str) -> Termination {
    termination(message, HARD_GRACE, false)
}

pub(crate) fn evict(worker: &mut PodWorker, termination: Termination, scope: &mut Scope<'_, '_>) {
    let message = Arc::clone(&termination.message);
    scope.pod_event(&worker.pod, EventType::Warning, REASON, message);
    worker.kill_pod(termination, scope);
}
