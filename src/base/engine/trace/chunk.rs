//! A run of consecutive causes. Whole chunks are shared between a world and its checkpoints.

use std::any::Any;
use std::sync::Arc;

use super::Cause;

pub(super) const CHUNK_LEN: usize = 1024;
/// A detail is stored only once if it equals one of this many before it.
const RECENT_DETAILS: usize = 8;

/// Up to [`CHUNK_LEN`] causes in a row, less those that were forgotten.
#[derive(Clone, Debug, Default)]
pub(super) struct Chunk {
    causes: Vec<Cause>,
    /// For each cause, the index of its detail in `details`.
    detail_indices: Vec<Option<u16>>,
    pub(super) details: Vec<Arc<dyn Any + Send + Sync>>,
    /// For each cause, its offset in the whole chunk; `None` while none was forgotten.
    offsets: Option<Box<[u16]>>,
}

impl Chunk {
    pub(super) fn with_room() -> Self {
        Self {
            causes: Vec::with_capacity(CHUNK_LEN),
            detail_indices: Vec::with_capacity(CHUNK_LEN),
            ..Self::default()
        }
    }

    pub(super) fn causes(&self) -> &[Cause] {
        &self.causes
    }

    pub(super) fn push(&mut self, cause: Cause, detail_index: Option<u16>) {
        assert!(self.offsets.is_none(), "the last chunk is never thinned");
        self.causes.push(cause);
        self.detail_indices.push(detail_index);
    }

    /// The index of `detail`. Most of a long trace is the same few periodic actions, so they share
    /// their details.
    pub(super) fn intern<D: Any + PartialEq + Send + Sync>(&mut self, detail: D) -> u16 {
        let mut recent = (0..self.details.len()).rev().take(RECENT_DETAILS);
        let known = recent.find(|index| self.details[*index].downcast_ref() == Some(&detail));
        let index = known.unwrap_or_else(|| {
            self.details.push(Arc::new(detail));
            self.details.len() - 1
        });
        u16::try_from(index).expect("a chunk has no more details than causes")
    }

    pub(super) fn get(&self, offset: usize) -> Option<&Cause> {
        self.causes.get(self.position_of(offset)?)
    }

    pub(super) fn detail(&self, offset: usize) -> Option<&(dyn Any + Send + Sync)> {
        let index = (*self.detail_indices.get(self.position_of(offset)?)?)?;
        Some(&*self.details[usize::from(index)])
    }

    /// The causes from `offset` on, each with its offset.
    pub(super) fn iter_from(
        &self,
        offset: usize,
    ) -> impl DoubleEndedIterator<Item = (usize, &Cause)> {
        let first = match &self.offsets {
            Some(offsets) => offsets.partition_point(|kept| usize::from(*kept) < offset),
            None => offset,
        };
        (first..self.causes.len())
            .map(|position| (self.offset_of(position), &self.causes[position]))
    }

    /// A copy of this whole chunk with only the causes at `offsets`, which ascend.
    pub(super) fn only(&self, offsets: Box<[u16]>) -> Self {
        assert!(self.offsets.is_none(), "a chunk is thinned once");
        let kept = || offsets.iter().map(|offset| usize::from(*offset));

        Self {
            causes: kept().map(|offset| self.causes[offset].clone()).collect(),
            detail_indices: kept().map(|offset| self.detail_indices[offset]).collect(),
            details: if offsets.is_empty() { Vec::new() } else { self.details.clone() },
            offsets: Some(offsets),
        }
    }

    fn position_of(&self, offset: usize) -> Option<usize> {
        let Some(offsets) = &self.offsets else { return Some(offset) };
        offsets.binary_search(&u16::try_from(offset).ok()?).ok()
    }

    fn offset_of(&self, position: usize) -> usize {
        self.offsets.as_ref().map_or(position, |offsets| usize::from(offsets[position]))
    }
}
