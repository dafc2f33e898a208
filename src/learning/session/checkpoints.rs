//! Copies of the whole session from time to time, so that a rewind replays seconds and not the
//! whole run.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Kind;
use podlab_scenario::Lesson;

/// The time between two checkpoints: at first, and in a long session with a small cluster.
const INTERVAL: SimDuration = SimDuration::from_secs(5);
const INTERVAL_MAX: SimDuration = SimDuration::from_secs(20);
const ACTION_GAP_MIN: SimDuration = SimDuration::from_millis(500);

/// Each takes one to four megabytes in the lab.
const COUNT_MAX: usize = 16;
/// The Pods in all checkpoints together, at some 10 KB each. A large cluster has fewer checkpoints,
/// further apart.
const OBJECTS_MAX: usize = 20_000;
/// A node counts as so many Pods, because a checkpoint keeps the revisions of its Lease and status
/// that etcd had then.
const NODE_WEIGHT: usize = 5;
/// A larger cluster takes longer to copy, so it gets an interval for each so many objects.
const OBJECTS_PER_INTERVAL: usize = 200;
const INTERVALS_MAX: usize = 48;

const BYTES_PER_OBJECT: u64 = 10 << 10;
/// The checkpoint of the arrival, and a recent one.
const COUNT_MIN: usize = 2;

#[derive(Clone)]
pub(crate) struct Checkpoints {
    all: Vec<Arc<Checkpoint>>,
    interval: SimDuration,
}

/// The state of a session at an instant.
pub(crate) struct Checkpoint {
    pub at: SimTime,
    pub cluster: Cluster,
    pub lesson: Lesson,
    /// The number of journal entries before it.
    pub journal_len: usize,
}

impl Default for Checkpoints {
    fn default() -> Self {
        Self { all: Vec::new(), interval: INTERVAL }
    }
}

impl Checkpoints {
    #[must_use]
    pub(crate) fn is_due(&self, now: SimTime) -> bool {
        self.all.last().is_none_or(|last| now.since(last.at) >= self.interval)
    }

    /// An undo goes back to just before an action, so a small cluster gets one there too.
    #[must_use]
    pub(crate) fn is_due_before_action(&self, now: SimTime) -> bool {
        self.interval <= INTERVAL_MAX
            && self.all.last().is_none_or(|last| now.since(last.at) >= ACTION_GAP_MIN)
    }

    /// Makes no more checkpoints and keeps only the first. A rewind then replays the whole run, and
    /// memory of compacted revisions of etcd is freed.
    pub(crate) fn disable(&mut self) {
        self.all.truncate(1);
        self.interval = SimDuration::from_micros(u64::MAX);
    }

    pub(crate) fn push(&mut self, checkpoint: Checkpoint) {
        let cluster = &checkpoint.cluster;
        // Files and logs that keep changing are in every checkpoint anew.
        let data = (cluster.held_bytes() / BYTES_PER_OBJECT) as usize;
        let objects = (NODE_WEIGHT * cluster.nodes().len() + cluster.count_of(Kind::Pod)).max(data);
        // Fewer checkpoints lie further apart, so that they cover as much time.
        let count_max = (OBJECTS_MAX / objects.max(1)).clamp(COUNT_MIN, COUNT_MAX);
        self.interval = self
            .interval
            .max(INTERVAL * (objects / OBJECTS_PER_INTERVAL).min(INTERVALS_MAX) as u64);

        let spacing = checkpoint.at.since(self.all.first().map_or(checkpoint.at, |first| first.at))
            / (4 * COUNT_MAX) as u64;
        self.interval = self.interval.max(spacing.min(INTERVAL_MAX));
        self.all.push(Arc::new(checkpoint));

        while self.all.len() > count_max {
            self.drop_one();
        }
    }

    /// Drops the one that will be missed least. Gaps grow with the square root of their age, so an undo
    /// stays quick. The first and the last always stay.
    fn drop_one(&mut self) {
        let now = self.all.last().expect("one has been added").at;
        let losses = self.all.array_windows().map(|[before, own, after]| {
            let (gap, age) = (after.at.since(before.at), now.since(own.at));
            u128::from(gap.as_micros()).pow(2) / u128::from(age.as_micros().max(1))
        });
        let (_, index) = losses.zip(1..).min().expect("there are more than two");
        self.all.remove(index);
    }

    /// The last checkpoint that is not later than `at`, which must not be before the learner's
    /// arrival.
    #[must_use]
    pub(crate) fn latest_until(&self, at: SimTime) -> &Checkpoint {
        let found = self.all.iter().rev().find(|checkpoint| checkpoint.at <= at);
        found.expect("the checkpoint of the arrival is never dropped")
    }

    pub(super) fn truncate_journal(&mut self, entries: usize) {
        self.all.retain(|checkpoint| checkpoint.journal_len <= entries);
    }

    pub(crate) fn truncate_after(&mut self, at: SimTime) {
        self.all.retain(|checkpoint| checkpoint.at <= at);
    }
}
