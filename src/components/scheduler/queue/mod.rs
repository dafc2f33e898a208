//! The scheduling queue. It has several parts: Pods that can be scheduled, Pods in back-off, and
//! unschedulable Pods that wait for an event.
//!
//! Models `pkg/scheduler/backend/queue/{scheduling_queue,active_queue,backoff_queue}.go`.
//!
//! Reading order: [`queued_pod`], this file.

mod backoff;
mod queued_pod;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use podlab_engine::sorted::Entry;
use podlab_engine::{CauseId, FastMap, SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::Meta;

use super::framework::{ClusterEvent, PluginSet, Profiles};
use super::plugins::priority_sort::{Rank, rank};
use super::pod_info::PodInfo;

pub use backoff::Backoff;
pub use queued_pod::{QueuedPod, Subqueue};

use backoff::align_to_second;

/// After this time an unschedulable Pod is tried again in any case. Source: `scheduling_queue.go`,
/// `DefaultPodMaxInUnschedulablePodsDuration`.
const MAX_UNSCHEDULABLE_TIME: SimDuration = SimDuration::from_secs(5 * 60);
/// Source: `scheduling_queue.go`, `Run`.
pub(crate) const UNSCHEDULABLE_FLUSH_PERIOD: SimDuration = SimDuration::from_secs(30);
/// An empty queue keeps memory for this many Pods.
const CAPACITY_KEPT: usize = 64;

/// Orders the queue: the rank, a sequence number that breaks ties, and the UID.
type Key = (Rank, u64, Arc<str>);
type BackoffKey = (SimTime, Key);
/// Pods with the same demand and the same rejecting plugins: an event helps all of them or none.
/// Pods with number 0 differ.
type Group = (u32, PluginSet);

/// Each Pod is in `pods`, and in the one set that its subqueue names.
#[derive(Clone, Debug, Default)]
pub struct SchedulingQueue {
    /// By UID.
    pods: FastMap<Arc<str>, QueuedPod>,
    active: SortedSet<Key>,
    backoff: SortedSet<BackoffKey>,
    unschedulable: SortedMap<Group, SortedSet<Arc<str>>>,
    /// Pods that a PreEnqueue plugin holds back, as for `schedulingGates`.
    gated: SortedSet<Arc<str>>,
    sequence: u64,
    backoff_config: Backoff,
}

impl SchedulingQueue {
    #[must_use]
    pub fn new(backoff_config: Backoff) -> Self {
        Self { backoff_config, ..Self::default() }
    }

    pub(crate) fn add(
        &mut self,
        info: Arc<PodInfo>,
        cause: CauseId,
        profiles: &Profiles,
        now: SimTime,
    ) {
        self.remove(&info.uid);
        self.sequence += 1;
        let pod = QueuedPod::new(info, cause, now, self.sequence);
        self.enqueue(pod, profiles, now);
    }

    /// The Pod is tried again if the change may help.
    pub(crate) fn update(
        &mut self,
        info: Arc<PodInfo>,
        cause: CauseId,
        profiles: &Profiles,
        now: SimTime,
    ) {
        // The sets are ordered by fields of the Pod, so it is taken out before it changes.
        let Some(mut pod) = self.remove(&info.uid) else {
            self.add(info, cause, profiles, now);
            return;
        };

        let event = ClusterEvent::UnscheduledPodUpdated(Arc::clone(&pod.info), Arc::clone(&info));
        let old = std::mem::replace(&mut pod.info, info);
        let may_help = match pod.subqueue {
            // PreEnqueue runs again, and gates the Pod again if a gate is left.
            Subqueue::Gated => true,
            Subqueue::Unschedulable => {
                is_changed(&old, &pod.info) && may_help(profiles, &event, &pod)
            }
            _ => false,
        };

        if may_help {
            pod.cause = cause;
            self.enqueue(pod, profiles, now);
        } else {
            self.insert(pod);
        }
    }

    /// The Pod was deleted or bound.
    pub(crate) fn remove(&mut self, uid: &str) -> Option<QueuedPod> {
        let pod = self.pods.swap_remove(uid)?;
        if self.pods.is_empty() {
            self.pods.shrink_to(CAPACITY_KEPT);
        }

        match pod.subqueue {
            Subqueue::Active => self.active.remove(&pod.key()),
            Subqueue::Backoff | Subqueue::ErrorBackoff => {
                self.backoff.remove(&(pod.backoff_until, pod.key()))
            }
            Subqueue::Gated => self.gated.remove(uid),
            Subqueue::Unschedulable => match self.unschedulable.entry(pod.group()) {
                Entry::Vacant(_) => false,
                Entry::Occupied(mut group) => {
                    let was_there = group.get_mut().remove(uid);
                    if group.get().is_empty() {
                        group.remove();
                    }
                    was_there
                }
            },
        };
        Some(pod)
    }

    /// If no Pod is active, takes the first unschedulable Pod from the back-off queue early. Pods
    /// with an error wait until their back-off ends. Source: feature SchedulerPopFromBackoffQ.
    pub(crate) fn pop(&mut self) -> Option<QueuedPod> {
        let uid = self.next()?;
        let mut pod = self.remove(&uid)?;
        pod.attempts += 1;
        Some(pod)
    }

    /// Whether [`pop`](Self::pop) would return a Pod.
    #[must_use]
    pub(crate) fn is_ready(&self) -> bool {
        !self.active.is_empty() || self.next().is_some()
    }

    /// Puts a Pod back after an unsuccessful attempt. If no plugin rejected it, no event can help,
    /// so it is tried again after its back-off.
    pub(crate) fn add_unschedulable(
        &mut self,
        mut pod: QueuedPod,
        rejected_by: PluginSet,
        now: SimTime,
    ) {
        pod.queued_at = now;
        pod.rejected_by = rejected_by;
        // Errors and rejections each have their own count for the back-off.
        if rejected_by.is_empty() {
            pod.error_count += 1;
            pod.backoff_until = align_to_second(now + self.backoff_config.after(pod.error_count));
            pod.subqueue = Subqueue::ErrorBackoff;
        } else {
            pod.error_count = 0;
            pod.unschedulable_count += 1;
            pod.backoff_until =
                align_to_second(now + self.backoff_config.after(pod.unschedulable_count));
            pod.subqueue = Subqueue::Unschedulable;
        }
        self.insert(pod);
    }

    /// Moves the Pods that `event` may help out of the unschedulable queue.
    pub(crate) fn on_event(
        &mut self,
        event: &ClusterEvent,
        cause: CauseId,
        profiles: &Profiles,
        now: SimTime,
    ) {
        let may_be_schedulable =
            |uid: &&Arc<str>| self.pods.get(*uid).is_some_and(|pod| may_help(profiles, event, pod));
        let mut woken: Vec<Arc<str>> = Vec::new();
        for ((number, _), uids) in &self.unschedulable {
            // Pods with the same demand get the same hint, so one of them is asked for all.
            if *number == 0 {
                woken.extend(uids.iter().filter(may_be_schedulable).cloned());
            } else if uids.first().as_ref().is_some_and(may_be_schedulable) {
                woken.extend(uids.iter().cloned());
            }
        }

        for uid in woken {
            self.requeue(&uid, cause, profiles, now);
        }
    }

    /// Moves Pods whose back-off has ended to the active queue.
    pub(crate) fn flush_backoff(&mut self, profiles: &Profiles, now: SimTime) {
        while let Some((until, (_, _, uid))) = self.backoff.first().cloned() {
            if until > align_to_second(now) {
                return;
            }
            if let Some(pod) = self.remove(&uid) {
                self.enqueue(pod, profiles, now);
            }
        }
    }

    /// Moves Pods that have been unschedulable for too long to the active queue.
    pub(crate) fn flush_unschedulable(&mut self, profiles: &Profiles, now: SimTime) {
        let mut over = Vec::new();
        for uid in self.unschedulable.values().flatten() {
            if self.pods.get(uid).is_some_and(|pod| pod.has_waited_too_long(now)) {
                over.push(Arc::clone(uid));
            }
        }

        for uid in over {
            self.requeue(&uid, CauseId::NONE, profiles, now);
        }
    }

    /// When [`flush_backoff`](Self::flush_backoff) has to be called next.
    #[must_use]
    pub(crate) fn next_flush(&self) -> Option<SimTime> {
        self.backoff.first().map(|(until, _)| *until)
    }

    #[must_use]
    pub(crate) fn has_unschedulable(&self) -> bool {
        !self.unschedulable.is_empty()
    }

    #[must_use]
    pub fn get(&self, uid: &str) -> Option<&QueuedPod> {
        self.pods.get(uid)
    }

    pub fn iter(&self) -> impl Iterator<Item = &QueuedPod> {
        self.pods.values()
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.pods.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pods.is_empty()
    }

    /// The UID of the Pod that `pop` takes.
    fn next(&self) -> Option<Arc<str>> {
        if let Some((_, _, uid)) = self.active.first() {
            return Some(Arc::clone(uid));
        }
        let waiting = self.backoff.iter().filter_map(|(_, (_, _, uid))| self.pods.get(uid));
        let mut unschedulable = waiting.filter(|pod| pod.subqueue == Subqueue::Backoff);
        unschedulable.next().map(|pod| Arc::clone(&pod.info.uid))
    }

    fn requeue(&mut self, uid: &str, cause: CauseId, profiles: &Profiles, now: SimTime) {
        if let Some(mut pod) = self.remove(uid) {
            pod.cause = cause;
            self.enqueue(pod, profiles, now);
        }
    }

    /// Adds a Pod to the active queue, or to another one because of its back-off or its gates.
    fn enqueue(&mut self, mut pod: QueuedPod, profiles: &Profiles, now: SimTime) {
        pod.subqueue =
            match profiles.of(&pod.info).map_or(Ok(()), |profile| profile.pre_enqueue(&pod.info)) {
                Err((plugin, _)) => {
                    pod.rejected_by.insert(plugin);
                    Subqueue::Gated
                }
                Ok(()) if pod.backoff_until > align_to_second(now) => Subqueue::Backoff,
                Ok(()) => Subqueue::Active,
            };
        self.insert(pod);
    }

    /// Puts a Pod into the set that its subqueue names.
    fn insert(&mut self, pod: QueuedPod) {
        match pod.subqueue {
            Subqueue::Active => self.active.insert(pod.key()),
            Subqueue::Backoff | Subqueue::ErrorBackoff => {
                self.backoff.insert((pod.backoff_until, pod.key()))
            }
            Subqueue::Gated => self.gated.insert(Arc::clone(&pod.info.uid)),
            Subqueue::Unschedulable => {
                self.unschedulable.entry(pod.group()).or_default().insert(Arc::clone(&pod.info.uid))
            }
        };
        self.pods.insert(Arc::clone(&pod.info.uid), pod);
    }
}

impl QueuedPod {
    fn has_waited_too_long(&self, now: SimTime) -> bool {
        self.subqueue == Subqueue::Unschedulable
            && now.since(self.queued_at) > MAX_UNSCHEDULABLE_TIME
    }

    fn group(&self) -> Group {
        // Pods with volumes are asked one by one.
        let number = if self.info.demand.has_volumes { 0 } else { self.info.demand.number };
        (number, self.rejected_by)
    }

    fn key(&self) -> Key {
        (rank(&self.info, self.queued_at), self.sequence, Arc::clone(&self.info.uid))
    }
}

fn may_help(profiles: &Profiles, event: &ClusterEvent, pod: &QueuedPod) -> bool {
    profiles
        .of(&pod.info)
        .is_some_and(|profile| profile.may_help(event, &pod.info, pod.rejected_by))
}

/// Status changes are ignored.
fn is_changed(old: &PodInfo, new: &PodInfo) -> bool {
    old.pod.spec != new.pod.spec || !old.pod.metadata.has_same_labels(&new.pod.metadata)
}
