//! The Pods that have just appeared, restarted or gone, so that the screens can mark them.
//!
//! The marks fade with wall time, so they can be seen at any speed. They stay while time is paused.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::SortedMap;
use podlab_model::{Kind, Meta, Pod, Resource};
use podlab_printers::PodSummary;
use podlab_session::Session;
use podlab_session::access::Credentials;

use super::object_cache::ObjectCache;

/// How long a mark stays.
const MARK_MICROS: u64 = 3_000_000;
/// Among more Pods a single change means nothing, and comparing them would slow every frame.
const PODS_MAX: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Change {
    New,
    /// New, in place of a Pod that has just left another node.
    Moved,
    Restarted,
    /// A container has ended with an error, or the Pod has failed.
    Died,
    Stopping,
    Gone,
}

pub struct Mark {
    /// As it was when it changed.
    pub pod: Arc<Pod>,
    pub change: Change,
    /// For a move: the node of the Pod that it replaces.
    pub from: Option<Arc<str>>,
    /// Whether a new Pod is already marked as its replacement.
    is_replaced: bool,
    micros_left: u64,
}

type ByUid<T> = SortedMap<Arc<str>, T>;

#[derive(Default)]
pub struct PodChanges {
    seen: Seen,
    marks: ByUid<Mark>,
}

#[derive(Default)]
enum Seen {
    #[default]
    Nothing,
    TooMany,
    /// Another user sees other Pods, which is no change.
    Pods(ByUid<Arc<Pod>>, Credentials),
}

impl PodChanges {
    /// Compares the Pods with those of the last call. The cache has just been refreshed.
    pub(crate) fn refresh(&mut self, session: &Session, cache: &ObjectCache) {
        let cluster = session.cluster();
        let is_needed = match self.seen {
            Seen::Nothing => cluster.hall().is_none(),
            // Only when a screen has listed them anyway.
            Seen::TooMany => cache.has(Kind::Pod),
            // The cache drops the list when a Pod changes.
            Seen::Pods(..) => !cache.has(Kind::Pod),
        };
        if !is_needed {
            return;
        }

        let objects = cache.objects(Kind::Pod, cluster);
        if objects.len() > PODS_MAX {
            *self = Self { seen: Seen::TooMany, marks: ByUid::new() };
            return;
        }

        // In the past, the marks show what one step of the time bar has changed.
        if session.is_in_the_past() {
            self.marks.clear();
        }

        let pods = objects.iter().filter_map(Pod::of);
        let pods: ByUid<_> = pods.map(|pod| (pod.metadata.shared_uid(), Arc::clone(pod))).collect();
        let credentials = cluster.kubeconfig().credentials();
        match std::mem::take(&mut self.seen) {
            Seen::Pods(before, user) if user == credentials => self.compare(&before, &pods),
            _ => self.marks.clear(),
        }
        self.seen = Seen::Pods(pods, credentials);
    }

    fn compare(&mut self, before: &ByUid<Arc<Pod>>, now: &ByUid<Arc<Pod>>) {
        // Ends come first, since a new Pod looks among them for the one that it replaces.
        for (uid, old) in before.iter() {
            match now.get(uid) {
                None => self.mark(old, Change::Gone, None),
                Some(new) if !Arc::ptr_eq(old, new) => {
                    if let Some(change) = change_between(old, new) {
                        self.mark(new, change, None);
                    }
                }
                Some(_) => {}
            }
        }

        for (uid, new) in now.iter() {
            if before.get(uid).is_none_or(|old| old.node() != new.node()) {
                let from = self.claim_predecessor(new);
                self.mark(new, if from.is_some() { Change::Moved } else { Change::New }, from);
            }
        }
    }

    fn mark(&mut self, pod: &Arc<Pod>, change: Change, from: Option<Arc<str>>) {
        let uid = pod.metadata.shared_uid();
        let is_replaced = self.marks.get(&uid).is_some_and(|mark| mark.is_replaced);
        let pod = Arc::clone(pod);
        self.marks.insert(uid, Mark { pod, change, from, is_replaced, micros_left: MARK_MICROS });
    }

    /// The node of a Pod of the same controller that has just left it.
    fn claim_predecessor(&mut self, pod: &Pod) -> Option<Arc<str>> {
        let node = pod.node()?;
        // The Pods of a DaemonSet never take each other's place.
        let controller = pod.metadata.controller().filter(|it| it.kind != "DaemonSet")?;

        let mark = self.marks.values_mut().find(|mark| {
            matches!(mark.change, Change::Stopping | Change::Gone)
                && !mark.is_replaced
                && mark.pod.node().is_some_and(|other| other != node)
                && mark.pod.metadata.controller().is_some_and(|it| it.uid == controller.uid)
        })?;
        mark.is_replaced = true;
        mark.pod.node().cloned()
    }

    pub(crate) fn fade(&mut self, wall_micros: u64) {
        for mark in self.marks.values_mut() {
            mark.micros_left = mark.micros_left.saturating_sub(wall_micros);
        }
        self.marks.retain(|_, mark| mark.micros_left > 0);
    }

    pub fn of(&self, pod: &Pod) -> Option<&Mark> {
        self.marks.get(pod.metadata.uid())
    }

    pub fn all(&self) -> impl Iterator<Item = &Mark> {
        self.marks.values()
    }

    /// The Pod that has changed last, of those that are still there.
    pub fn latest(&self) -> Option<&Arc<Pod>> {
        let present = self.all().filter(|mark| mark.change != Change::Gone);
        present.max_by_key(|mark| mark.micros_left).map(|mark| &mark.pod)
    }
}

fn change_between(old: &Pod, new: &Pod) -> Option<Change> {
    if new.metadata.is_terminating() {
        (!old.metadata.is_terminating()).then_some(Change::Stopping)
    } else if has_died(new) && !has_died(old) {
        Some(Change::Died)
    } else {
        (PodSummary::of(new).restarts > PodSummary::of(old).restarts).then_some(Change::Restarted)
    }
}

fn has_died(pod: &Pod) -> bool {
    let states = pod.container_statuses().iter().filter_map(|status| status.state.as_ref());
    let mut ends = states.filter_map(|state| state.terminated.as_ref());
    pod.phase() == "Failed" || ends.any(|end| end.exit_code != 0)
}
