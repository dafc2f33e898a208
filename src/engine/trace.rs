//! The causal trace: each recorded action points to the one that caused it. The `why` command
//! follows these parent links.

use std::sync::Arc;

use super::time::SimTime;

/// Records per chunk; whole chunks are shared between a world and its checkpoints.
const CHUNK_LEN: usize = 1024;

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
    /// Free-form detail; may be empty.
    pub text: Arc<str>,
}

/// The graph of causes of one world.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    chunks: Vec<Arc<Vec<Cause>>>,
    recording: Recording,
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

        match self.chunks.last_mut() {
            Some(chunk) if chunk.len() < CHUNK_LEN => Arc::make_mut(chunk).push(cause),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK_LEN);
                chunk.push(cause);
                self.chunks.push(Arc::new(chunk));
            }
        }

        // IDs count from 1, because 0 is `CauseId::NONE`.
        CauseId(u32::try_from(self.len()).unwrap_or(u32::MAX))
    }

    #[must_use]
    pub fn get(&self, id: CauseId) -> Option<&Cause> {
        let index = (id.0 as usize).checked_sub(1)?;
        self.chunks.get(index / CHUNK_LEN)?.get(index % CHUNK_LEN)
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * CHUNK_LEN + last.len())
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
    fn a_checkpoint_keeps_its_own_past() {
        let mut trace = Trace::default();
        let first = trace.record(cause(CauseId::NONE, "a"));
        let checkpoint = trace.clone();
        trace.record(cause(first, "b"));
        assert_eq!((checkpoint.len(), trace.len()), (1, 2));
    }
}
