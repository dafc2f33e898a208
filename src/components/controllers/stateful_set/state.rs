//! The Pods of a StatefulSet by ordinal, and the next steps: create, scale down, replace old
//! revisions.
//!
//! Models `pkg/controller/statefulset/stateful_set_control.go`, `updateStatefulSet`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_model::apps::StatefulSet;
use podlab_model::core::PodTemplateSpec;
use podlab_model::{Meta, Pod, PodPhase};

use super::identity;
use crate::controller_history::{self, History};
use crate::deployment::bounds::scaled;
use crate::replicaset::status::until_available;

/// The most Pods that one sync plans to create, so that a plan does not grow with `replicas`. Their
/// events start the next sync.
const CREATIONS_MAX: usize = 500;

/// The Pods and revisions of a StatefulSet at one instant.
#[derive(Clone, Debug)]
pub struct StatefulSetState {
    set: Arc<StatefulSet>,
    now: SimTime,
    pub pods: BTreeMap<i32, Arc<Pod>>,
    /// The revision before the update.
    pub current: String,
    /// The revision of the current template.
    pub update: String,
    current_template: PodTemplateSpec,
}

#[derive(Clone, Debug)]
pub enum Step {
    Create(i32),
    Delete(Arc<Pod>),
}

impl StatefulSetState {
    /// `update` is the name of the revision of the current template.
    #[must_use]
    pub fn new(
        set: &Arc<StatefulSet>,
        history: &History,
        update: &str,
        pods: impl Iterator<Item = Arc<Pod>>,
        now: SimTime,
    ) -> Self {
        let mut by_ordinal = BTreeMap::new();
        by_ordinal.extend(pods.filter_map(|pod| Some((identity::ordinal(set, &pod)?, pod))));

        // Only the status remembers which revision was current before the update began.
        let named = set
            .status
            .as_ref()
            .and_then(|status| status.current_revision.as_deref())
            .unwrap_or_default();
        let revision = history.named(named);
        let current_template = revision
            .and_then(|revision| controller_history::template(revision))
            .unwrap_or_else(|| template_of(set));
        let current = revision.map_or(update, |revision| revision.metadata.name()).to_owned();

        Self {
            set: Arc::clone(set),
            now,
            pods: by_ordinal,
            current,
            update: update.to_owned(),
            current_template,
        }
    }

    pub(super) fn start(&self) -> i32 {
        let ordinals = self.set.spec.as_ref().and_then(|spec| spec.ordinals.as_ref());
        ordinals.and_then(|ordinals| ordinals.start).unwrap_or(0)
    }

    /// The ordinals of the set, from `first` on. They end at `i32::MAX`: Go does not recognise a
    /// Pod with a higher one as a member.
    fn ordinals_from(&self, first: i64) -> impl DoubleEndedIterator<Item = i32> + use<> {
        let end = self.end().min(i64::from(i32::MAX) + 1);
        (first..end).map(|ordinal| i32::try_from(ordinal).expect("the range ends in time"))
    }

    fn ordinals(&self) -> impl DoubleEndedIterator<Item = i32> + use<> {
        self.ordinals_from(self.start().into())
    }

    /// Like [`Self::partition_end`], it may exceed 32 bits.
    fn end(&self) -> i64 {
        i64::from(self.start())
            + i64::from(self.set.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1))
    }

    fn partition_end(&self) -> i64 {
        let strategy = self.set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref());
        let rolling = strategy.and_then(|strategy| strategy.rolling_update.as_ref());
        i64::from(self.start())
            + i64::from(rolling.and_then(|rolling| rolling.partition).unwrap_or(0))
    }

    #[must_use]
    pub(crate) fn is_on_delete(&self) -> bool {
        let strategy = self.set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref());
        strategy.and_then(|strategy| strategy.type_.as_deref()) == Some("OnDelete")
    }

    pub(super) fn is_ordered(&self) -> bool {
        let policy = self.set.spec.as_ref().and_then(|spec| spec.pod_management_policy.as_deref());
        policy != Some("Parallel")
    }

    /// The time until a Pod has been ready for `minReadySeconds`; `None` when it is not ready.
    #[must_use]
    pub(crate) fn until_available(&self, pod: &Pod) -> Option<SimDuration> {
        let min_ready = self.set.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
        until_available(pod, min_ready, self.now).filter(|_| is_healthy(pod))
    }

    /// The status counts such a Pod as available even while it terminates.
    pub(super) fn has_been_ready_long_enough(&self, pod: &Pod) -> bool {
        let min_ready = self.set.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
        until_available(pod, min_ready, self.now) == Some(SimDuration::ZERO)
    }

    fn is_available(&self, pod: &Pod) -> bool {
        self.until_available(pod) == Some(SimDuration::ZERO)
    }

    #[must_use]
    pub(crate) fn next_check(&self) -> Option<SimDuration> {
        let waits = self.pods.values().filter_map(|pod| self.until_available(pod));
        waits.filter(|wait| *wait > SimDuration::ZERO).min()
    }

    /// Whether an ordinal is outside of the range of the set.
    #[must_use]
    pub(crate) fn is_surplus(&self, ordinal: i32) -> bool {
        ordinal < self.start() || i64::from(ordinal) >= self.end()
    }

    /// Whether a Pod or the set itself uses a revision.
    #[must_use]
    pub(crate) fn uses(&self, revision: &str) -> bool {
        revision == self.current
            || revision == self.update
            || self.pods.values().any(|pod| identity::revision(pod) == revision)
    }

    /// The Pod to create with this ordinal.
    #[must_use]
    pub fn pod(&self, ordinal: i32) -> Pod {
        if !self.is_on_delete() && i64::from(ordinal) < self.old_revision_end() {
            return identity::pod(&self.set, ordinal, &self.current_template, &self.current);
        }
        identity::pod(&self.set, ordinal, &template_of(&self.set), &self.update)
    }

    /// Below this ordinal, even a Pod that is created anew gets the old revision. It is the
    /// partition, or without `rollingUpdate` as far as the update has come. Source:
    /// `newVersionedStatefulSetPod`.
    fn old_revision_end(&self) -> i64 {
        let strategy = self.set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref());
        if strategy.is_some_and(|strategy| strategy.rolling_update.is_some()) {
            return self.partition_end();
        }

        let old = self.set.status.as_ref().and_then(|status| status.current_replicas);
        i64::from(self.start()) + i64::from(old.unwrap_or(0))
    }

    /// The Pods whose labels, volumes and claims this sync looks after. With ordered Pods it stops at
    /// the first one that is not available, and reaches that only if it is pending. Source:
    /// `processReplica`.
    pub(super) fn reached_pods(&self) -> Vec<(i32, Arc<Pod>)> {
        let mut reached = Vec::new();
        let mut next = i64::from(self.start());
        for (ordinal, pod) in self.pods.iter().filter(|(ordinal, _)| !self.is_surplus(**ordinal)) {
            if self.is_ordered() && i64::from(*ordinal) != next {
                return reached;
            }
            next += 1;

            let blocks = self.is_ordered() && !self.is_available(pod);
            if pod.has_phase(PodPhase::Pending) || !(blocks || pod.is_terminal()) {
                reached.push((*ordinal, Arc::clone(pod)));
            }
            if blocks {
                return reached;
            }
        }

        if !self.is_ordered() || next == self.end() {
            let surplus = self.pods.iter().filter(|(ordinal, _)| self.is_surplus(**ordinal));
            reached.extend(surplus.map(|(ordinal, pod)| (*ordinal, Arc::clone(pod))));
        }
        reached
    }

    /// The next steps: one at a time with ordered Pods, all at once with
    /// `podManagementPolicy: Parallel`.
    #[must_use]
    pub(crate) fn steps(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        if self.create_missing(&mut steps) && self.scale_down(&mut steps) && !self.is_on_delete() {
            self.rolling_update(&mut steps);
        }
        steps
    }

    /// Creates missing Pods, lowest ordinal first. Returns whether to continue.
    fn create_missing(&self, steps: &mut Vec<Step>) -> bool {
        for ordinal in self.ordinals() {
            let Some(pod) = self.pods.get(&ordinal) else {
                steps.push(Step::Create(ordinal));
                if self.is_ordered() || steps.len() >= CREATIONS_MAX {
                    return false;
                }
                continue;
            };

            // A Pod that has ended holds the name, so it must go before it can be replaced.
            if pod.is_terminal() && !pod.metadata.is_terminating() {
                steps.push(Step::Delete(Arc::clone(pod)));
                if self.is_ordered() {
                    return false;
                }
                continue;
            }

            // Each Pod waits for all before it. So one that never gets ready also blocks the update
            // that would repair it, until somebody deletes it.
            if self.is_ordered() && !self.is_available(pod) {
                return false;
            }
        }
        true
    }

    /// Deletes surplus Pods, highest ordinal first. Returns whether to continue.
    fn scale_down(&self, steps: &mut Vec<Step>) -> bool {
        let first_unavailable =
            self.pods.iter().find(|(_, pod)| !self.is_available(pod)).map(|(ordinal, _)| *ordinal);
        let surplus = self.pods.iter().rev().filter(|(ordinal, _)| self.is_surplus(**ordinal));

        for (ordinal, pod) in surplus {
            if pod.metadata.is_terminating() {
                if self.is_ordered() {
                    return false;
                }
                continue;
            }

            // An unavailable Pod blocks the scale-down, unless it is the first such one.
            if self.is_ordered() && !self.is_available(pod) && first_unavailable != Some(*ordinal) {
                return false;
            }

            steps.push(Step::Delete(Arc::clone(pod)));
            if self.is_ordered() {
                return false;
            }
        }
        true
    }

    /// `maxUnavailable`, at least 1; `None` if it is not set.
    fn max_unavailable(&self) -> Option<usize> {
        let spec = self.set.spec.as_ref()?;
        let rolling = spec.update_strategy.as_ref()?.rolling_update.as_ref()?;
        let number =
            scaled(Some(rolling.max_unavailable.as_ref()?), spec.replicas.unwrap_or(1), false);
        Some(usize::try_from(number).unwrap_or(0).max(1))
    }

    /// Replaces Pods with an old revision, highest ordinal first.
    fn rolling_update(&self, steps: &mut Vec<Step>) {
        match self.max_unavailable() {
            Some(max_unavailable) => self.update_many(max_unavailable, steps),
            None => self.update_next(steps),
        }
    }

    /// Source: `updateStatefulSetAfterInvariantEstablished`.
    fn update_many(&self, max_unavailable: usize, steps: &mut Vec<Step>) {
        let unavailable = self
            .ordinals()
            .filter(|ordinal| !self.pods.get(ordinal).is_some_and(|pod| self.is_available(pod)))
            .count();
        let allowed = max_unavailable.saturating_sub(unavailable);

        let ordinals = self.ordinals_from(self.partition_end()).rev();
        let pods = ordinals.filter_map(|ordinal| self.pods.get(&ordinal));
        for pod in pods.filter(|pod| self.needs_update(pod)).take(allowed) {
            steps.push(Step::Delete(Arc::clone(pod)));
        }
    }

    fn needs_update(&self, pod: &Pod) -> bool {
        identity::revision(pod) != self.update && !pod.metadata.is_terminating()
    }

    /// Deletes the highest old Pod, once all above it are updated and available.
    fn update_next(&self, steps: &mut Vec<Step>) {
        for ordinal in self.ordinals_from(self.partition_end()).rev() {
            let Some(pod) = self.pods.get(&ordinal) else { return };
            if self.needs_update(pod) {
                steps.push(Step::Delete(Arc::clone(pod)));
                return;
            }
            if !self.is_available(pod) {
                return;
            }
        }
    }
}

fn template_of(set: &StatefulSet) -> PodTemplateSpec {
    set.spec.as_ref().map(|spec| spec.template.clone()).unwrap_or_default()
}

/// Running, ready and not being deleted.
#[must_use]
pub(crate) fn is_healthy(pod: &Pod) -> bool {
    pod.has_phase(PodPhase::Running) && pod.is_ready() && !pod.metadata.is_terminating()
}
