//! The causal trace: each recorded action points to the one that caused it. The `why` command
//! follows these parent links.
//!
//! The text of a cause is for people. What a program needs to know about a cause is its *detail*: a
//! value of any type, which the trace keeps beside it.

use std::any::Any;
use std::sync::Arc;

use super::time::SimTime;

/// Records per chunk; whole chunks are shared between a world and its checkpoints.
const CHUNK_LEN: usize = 1024;
/// A detail is stored only once if it equals one of this many before it.
const RECENT_DETAILS: usize = 8;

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
}

/// Up to [`CHUNK_LEN`] causes in a row.
#[derive(Clone, Debug)]
struct Chunk {
    causes: Vec<Cause>,
    /// For each cause, the index of its detail in `details`.
    detail_indices: Vec<Option<u16>>,
    details: Vec<Arc<dyn Any + Send + Sync>>,
}

impl Chunk {
    fn new() -> Self {
        Self {
            causes: Vec::with_capacity(CHUNK_LEN),
            detail_indices: Vec::with_capacity(CHUNK_LEN),
            details: Vec::new(),
        }
    }

    fn push(&mut self, cause: Cause, detail_index: Option<u16>) {
        self.causes.push(cause);
        self.detail_indices.push(detail_index);
    }

    /// The index of `detail`. Most of a long trace is the same few periodic actions, so they share
    /// their details.
    fn intern<D: Any + PartialEq + Send + Sync>(&mut self, detail: D) -> u16 {
        let mut recent = (0..self.details.len()).rev().take(RECENT_DETAILS);
        let known = recent.find(|index| self.details[*index].downcast_ref() == Some(&detail));
        let index = known.unwrap_or_else(|| {
            self.details.push(Arc::new(detail));
            self.details.len() - 1
        });
        u16::try_from(index).expect("a chunk has no more details than causes")
    }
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
        Self { chunks: Vec::new(), recording }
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
        if self.chunks.last().is_none_or(|chunk| chunk.causes.len() == CHUNK_LEN) {
            self.chunks.push(Arc::new(Chunk::new()));
        }
        Arc::make_mut(self.chunks.last_mut().expect("there is a chunk"))
    }

    fn last_id(&self) -> CauseId {
        // IDs count from 1, because 0 is `CauseId::NONE`.
        CauseId(u32::try_from(self.len()).unwrap_or(u32::MAX))
    }

    #[must_use]
    pub fn get(&self, id: CauseId) -> Option<&Cause> {
        let (chunk, offset) = self.locate(id)?;
        chunk.causes.get(offset)
    }

    /// The detail of a cause, if it was recorded with one of this type.
    #[must_use]
    pub fn detail<D: Any>(&self, id: CauseId) -> Option<&D> {
        let (chunk, offset) = self.locate(id)?;
        let index = (*chunk.detail_indices.get(offset)?)?;
        chunk.details[usize::from(index)].downcast_ref()
    }

    /// The chunk of a cause, and its place there.
    fn locate(&self, id: CauseId) -> Option<(&Chunk, usize)> {
        let index = (id.0 as usize).checked_sub(1)?;
        Some((self.chunks.get(index / CHUNK_LEN)?, index % CHUNK_LEN))
    }

    #[must_use]
    pub fn len(&self) -> usize {
        let Some((last, full)) = self.chunks.split_last() else { return 0 };
        full.len() * CHUNK_LEN + last.causes.len()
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
        (count..self.len()).filter_map(|index| {
            let id = CauseId(u32::try_from(index).unwrap_or(u32::MAX) + 1);
            self.get(id).map(|cause| (id, cause))
        })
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

    #[test]
    fn a_checkpoint_keeps_its_own_past() {
        let mut trace = Trace::default();
        let first = trace.record(cause(CauseId::NONE, "a"));
        let checkpoint = trace.clone();
        trace.record(cause(first, "b"));
        assert_eq!((checkpoint.len(), trace.len()), (1, 2));
    }
}
