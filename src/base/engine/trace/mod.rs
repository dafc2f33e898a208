//! The causal trace: each recorded action points to the one that caused it. The `why` command
//! follows these parent links.
//!
//! The text of a cause is for people. What a program needs to know about a cause is its *detail*: a
//! value of any type, which the trace keeps beside it.
//!
//! Most of a long trace is heartbeats. [`Trace::thin`] forgets the old ones that led to nothing.
//! Every other cause keeps its number.

mod checksum;
mod chunk;

use std::any::Any;
use std::ops::Range;
use std::sync::Arc;

use super::fast_map::FastSet;
use super::time::SimTime;
pub use checksum::Checksum;
use chunk::{CHUNK_LEN, Chunk};

/// Identifies a [`Cause`] in the trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CauseId(u32);

impl CauseId {
    /// No cause other than the passage of time.
    pub const NONE: Self = Self(0);

    /// Whether this is not [`CauseId::NONE`].
    #[must_use]
    pub fn is_some(self) -> bool {
        self.0 != 0
    }

    /// The number shown to users.
    #[must_use]
    pub fn number(self) -> u32 {
        self.0
    }

    /// IDs count from 1, because 0 is [`CauseId::NONE`].
    fn at(chunk: usize, offset: usize) -> Self {
        Self(u32::try_from(chunk * CHUNK_LEN + offset + 1).unwrap_or(u32::MAX))
    }
}

/// One recorded action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub parent: CauseId,
    pub at: SimTime,
    /// `kube-scheduler`, `kubelet node-1`, `kubectl`, `fault`.
    pub actor: Arc<str>,
    /// `create`, `bind`, `signal`, `exit`.
    pub verb: &'static str,
    /// `pods/default/web-1`; empty if there is no object.
    pub object: Arc<str>,
    /// For people to read; may be empty. Programs read [`Trace::detail`] instead.
    pub text: Arc<str>,
}

/// The graph of causes of one world.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    chunks: Vec<Arc<Chunk>>,
    recording: Recording,
    /// Of the chunks that were thinned, as they were before.
    thinned: Checksum,
    forgotten: usize,
}

/// Whether the trace stores causes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Recording {
    #[default]
    On,
    /// For worlds with hundreds of thousands of Pods.
    Off,
}

impl Trace {
    #[must_use]
    pub fn new(recording: Recording) -> Self {
        Self { recording, ..Self::default() }
    }

    /// Returns the previous setting.
    pub fn set_recording(&mut self, recording: Recording) -> Recording {
        std::mem::replace(&mut self.recording, recording)
    }

    /// Check this before building an expensive description.
    #[must_use]
    pub fn is_recording(&self) -> bool {
        self.recording == Recording::On
    }

    /// Stores a cause and returns its ID; returns the parent's ID if recording is off.
    pub fn record(&mut self, cause: Cause) -> CauseId {
        if self.recording == Recording::Off {
            return cause.parent;
        }

        self.open_chunk().push(cause, None);
        self.last_id()
    }

    /// Like [`Trace::record`], with a detail that [`Trace::detail`] returns.
    pub fn record_with<D>(&mut self, cause: Cause, detail: D) -> CauseId
    where
        D: Any + PartialEq + Send + Sync,
    {
        if self.recording == Recording::Off {
            return cause.parent;
        }

        let chunk = self.open_chunk();
        let index = chunk.intern(detail);
        chunk.push(cause, Some(index));
        self.last_id()
    }

    /// The chunk that has room for the next cause. It is copied first if a checkpoint shares it.
    fn open_chunk(&mut self) -> &mut Chunk {
        if self.chunks.last().is_none_or(|chunk| chunk.causes().len() == CHUNK_LEN) {
            self.chunks.push(Arc::new(Chunk::with_room()));
        }
        Arc::make_mut(self.chunks.last_mut().expect("there is a chunk"))
    }

    fn last_id(&self) -> CauseId {
        CauseId(u32::try_from(self.len()).unwrap_or(u32::MAX))
    }

    /// `None` also for a cause that was forgotten.
    #[must_use]
    pub fn get(&self, id: CauseId) -> Option<&Cause> {
        let (chunk, offset) = self.locate(id)?;
        chunk.get(offset)
    }

    /// The detail of a cause, if it was recorded with one of this type.
    #[must_use]
    pub fn detail<D: Any>(&self, id: CauseId) -> Option<&D> {
        let (chunk, offset) = self.locate(id)?;
        chunk.detail(offset)?.downcast_ref()
    }

    /// The chunk of a cause, and its place there.
    fn locate(&self, id: CauseId) -> Option<(&Chunk, usize)> {
        let index = (id.0 as usize).checked_sub(1)?;
        Some((self.chunks.get(index / CHUNK_LEN)?, index % CHUNK_LEN))
    }

    /// How many causes were recorded, including the forgotten ones.
    #[must_use]
    pub fn len(&self) -> usize {
        let Some((last, full)) = self.chunks.split_last() else { return 0 };
        full.len() * CHUNK_LEN + last.causes().len()
    }

    /// How many causes are still stored.
    #[must_use]
    pub fn kept_len(&self) -> usize {
        self.len() - self.forgotten
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    /// Oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (CauseId, &Cause)> {
        self.iter_from(0)
    }

    /// Like [`Trace::iter`], without the first `count` causes.
    pub fn iter_from(&self, count: usize) -> impl DoubleEndedIterator<Item = (CauseId, &Cause)> {
        let numbers = count / CHUNK_LEN..self.chunks.len();
        numbers.flat_map(move |number| {
            let causes = self.chunks[number].iter_from(count.saturating_sub(number * CHUNK_LEN));
            causes.map(move |(offset, cause)| (CauseId::at(number, offset), cause))
        })
    }

    /// Forgets heartbeats from before `before`. One stays if it is the last of its object, or the
    /// parent of a cause that stays. `is_heartbeat` tells them by their detail.
    pub fn thin(&mut self, before: SimTime, is_heartbeat: fn(&dyn Any) -> bool) {
        let first = self.thinned.causes() / CHUNK_LEN;
        let closed = &self.chunks[first..self.chunks.len().saturating_sub(1)];
        let end = first + closed.partition_point(|old| old.causes()[CHUNK_LEN - 1].at < before);
        if first == end {
            return;
        }

        for cause in self.chunks[first..end].iter().flat_map(|chunk| chunk.causes()) {
            self.thinned.add(cause);
        }

        let kept = self.offsets_to_keep(first..end, is_heartbeat);
        for (chunk, offsets) in self.chunks[first..end].iter_mut().zip(kept) {
            self.forgotten += CHUNK_LEN - offsets.len();
            *chunk = Arc::new(chunk.only(offsets));
        }
    }

    /// What stays of each of these whole chunks.
    fn offsets_to_keep(
        &self,
        numbers: Range<usize>,
        is_heartbeat: fn(&dyn Any) -> bool,
    ) -> Vec<Box<[u16]>> {
        let mut parents = FastSet::default();
        let mut beating: FastSet<&str> = FastSet::default();
        let mut kept = Vec::new();

        // Backwards, because whether a cause stays depends on those after it.
        for (number, chunk) in self.chunks.iter().enumerate().skip(numbers.start).rev() {
            let mut offsets = Vec::new();
            for (offset, cause) in chunk.iter_from(0).rev() {
                let is_superseded = chunk.detail(offset).is_some_and(|detail| is_heartbeat(detail))
                    && !beating.insert(&cause.object);
                let is_parent = || parents.contains(&CauseId::at(number, offset));
                if is_superseded && numbers.contains(&number) && !is_parent() {
                    continue;
                }

                parents.insert(cause.parent);
                offsets.push(u16::try_from(offset).expect("a chunk is short"));
            }

            if numbers.contains(&number) {
                kept.push(offsets.into_iter().rev().collect());
            }
        }

        kept.reverse();
        kept
    }

    /// The chain from `id` up to its root cause.
    pub fn chain(&self, id: CauseId) -> impl Iterator<Item = (CauseId, &Cause)> {
        let mut next = id;
        std::iter::from_fn(move || {
            let cause = self.get(next)?;
            let current = next;
            next = cause.parent;
            Some((current, cause))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cause(parent: CauseId, verb: &'static str) -> Cause {
        Cause {
            parent,
            at: SimTime::ZERO,
            actor: "test".into(),
            verb,
            object: "".into(),
            text: "".into(),
        }
    }

    #[test]
    fn the_chain_walks_up_to_the_beginning() {
        let mut trace = Trace::default();
        let apply = trace.record(cause(CauseId::NONE, "apply"));
        let create = trace.record(cause(apply, "create"));
        trace.record(cause(apply, "other"));
        let bind = trace.record(cause(create, "bind"));
        let verbs: Vec<_> = trace.chain(bind).map(|(_, cause)| cause.verb).collect();
        assert_eq!(verbs, ["bind", "create", "apply"]);
    }

    #[test]
    fn a_detail_stays_with_its_cause_across_chunks() {
        let mut trace = Trace::default();
        let mut expected = Vec::new();
        for number in 0..3 * CHUNK_LEN {
            let plain = trace.record(cause(CauseId::NONE, "plain"));
            let detailed = trace.record_with(cause(plain, "detailed"), number / 5);
            expected.extend([(plain, None), (detailed, Some(number / 5))]);
        }

        for (id, detail) in expected {
            assert_eq!(trace.detail::<usize>(id).copied(), detail);
            assert_eq!(trace.detail::<bool>(id), None);
        }
        assert_eq!(trace.detail::<usize>(CauseId::NONE), None);
    }

    #[test]
    fn a_detail_that_recurs_is_stored_once() {
        let mut trace = Trace::default();
        for number in 0..100 {
            trace.record_with(cause(CauseId::NONE, "renew"), number % 2);
        }
        assert_eq!(trace.chunks[0].details.len(), 2);
    }

    #[test]
    fn without_recording_the_parent_gets_no_detail() {
        let mut trace = Trace::default();
        let parent = trace.record(cause(CauseId::NONE, "a"));
        trace.set_recording(Recording::Off);
        assert_eq!(trace.record_with(cause(parent, "b"), true), parent);
        assert_eq!(trace.detail::<bool>(parent), None);
    }

    #[derive(PartialEq)]
    struct Heartbeat;

    /// One heartbeat a second for three chunks. `dead` beats only at first.
    fn heartbeats() -> Trace {
        let mut trace = Trace::default();
        for second in 0..3 * CHUNK_LEN as u64 {
            let object = if second < 3 { "dead" } else { "alive" };
            let at = SimTime::ZERO + crate::SimDuration::from_secs(second);
            let beat = Cause { at, object: object.into(), ..cause(CauseId::NONE, "beat") };
            let beat = trace.record_with(beat, Heartbeat);
            if second == 1500 {
                trace.record_with(Cause { at, ..cause(beat, "effect") }, 7_u8);
            }
        }
        trace
    }

    fn thinned(mut trace: Trace) -> Trace {
        trace.thin(SimTime::ZERO + crate::SimDuration::from_secs(2500), |it| it.is::<Heartbeat>());
        trace
    }

    #[test]
    fn old_heartbeats_stay_only_as_the_last_of_their_object_or_as_a_parent() {
        let trace = thinned(thinned(heartbeats()));

        let first: Vec<_> = trace.iter().take(4).map(|(id, _)| id.number()).collect();
        assert_eq!(first, [3, 1501, 1502, 2049]);
        assert_eq!((trace.len(), trace.kept_len()), (3073, 1028));
        assert_eq!(trace.chain(CauseId(1502)).count(), 2);
        assert_eq!(trace.detail::<u8>(CauseId(1502)), Some(&7));
        assert_eq!(trace.get(CauseId(4)), None);
        assert_eq!(trace.iter_from(1501).next().unwrap().0, CauseId(1502));
    }

    #[test]
    fn the_checksum_covers_what_was_forgotten() {
        let whole = heartbeats();
        let thin = thinned(heartbeats());
        let checksum = |trace, second| {
            Checksum::default().before(trace, SimTime::ZERO + crate::SimDuration::from_secs(second))
        };

        assert!(checksum(&whole, 2047).is_some());
        assert_eq!(checksum(&thin, 2047), checksum(&whole, 2047));
        assert_eq!(checksum(&thin, 3000), checksum(&whole, 3000));
        assert_eq!(checksum(&thin, 2046), None);
    }

    #[test]
    fn a_checkpoint_keeps_its_own_past() {
        let mut trace = Trace::default();
        let first = trace.record(cause(CauseId::NONE, "a"));
        let checkpoint = trace.clone();
        trace.record(cause(first, "b"));
        assert_eq!((checkpoint.len(), trace.len()), (1, 2));
    }
}
