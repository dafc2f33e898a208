//! A set of completion indexes of an Indexed Job, written as `1,3-5,7`.
//!
//! Models `pkg/controller/job/indexed_job_utils.go`.

use std::fmt;
use std::sync::Arc;

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::batch::Job;
use podlab_model::{Meta, Pod};

/// The label and annotation with the completion index. Source:
/// `batch.JobCompletionIndexAnnotation`.
pub const INDEX: &str = "batch.kubernetes.io/job-completion-index";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Indexes(
    /// The first and the last index of each range. No two ranges touch.
    SortedMap<i32, i32>,
);

impl Indexes {
    /// Parses `1,3-5,7`; invalid parts are ignored.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut indexes = Self::default();
        for part in text.split(',') {
            let (first, last) = part.split_once('-').unwrap_or((part, part));
            if let (Ok(first), Ok(last)) = (first.parse(), last.parse())
                && first <= last
            {
                indexes.insert_range(first, last);
            }
        }
        indexes
    }

    /// Removes the indexes from `end` on.
    #[must_use]
    pub(crate) fn below(mut self, end: i32) -> Self {
        self.0.retain(|first, _| *first < end);
        if let Some(last) = self.0.values_mut().last() {
            *last = (*last).min(end - 1);
        }
        self
    }

    pub(crate) fn insert(&mut self, index: i32) {
        self.insert_range(index, index);
    }

    pub(super) fn union(&self, other: &Self) -> Self {
        let mut all = self.clone();
        for (first, last) in &other.0 {
            all.insert_range(*first, *last);
        }
        all
    }

    /// Merges the range with those that it overlaps or touches.
    fn insert_range(&mut self, mut first: i32, mut last: i32) {
        while let Some((&start, &end)) = self.0.range(..=last.saturating_add(1)).next_back()
            && end >= first.saturating_sub(1)
        {
            self.0.remove(&start);
            first = first.min(start);
            last = last.max(end);
        }
        self.0.insert(first, last);
    }

    #[must_use]
    pub fn len(&self) -> i32 {
        self.0.iter().map(|(first, last)| range_len(*first, *last)).fold(0, i32::saturating_add)
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub(crate) fn intersection_len(&self, other: &Self) -> i32 {
        let mut count = 0_i32;
        for (&first, &last) in &self.0 {
            for (&start, &end) in other.0.range(..=last).rev().take_while(|(_, end)| **end >= first)
            {
                count = count.saturating_add(range_len(first.max(start), last.min(end)));
            }
        }
        count
    }

    #[must_use]
    pub fn contains(&self, index: i32) -> bool {
        self.last_of_range_with(index).is_some()
    }

    fn last_of_range_with(&self, index: i32) -> Option<i32> {
        let (_, last) = self.0.range(..=index).next_back()?;
        (*last >= index).then_some(*last)
    }

    /// The first `count` indexes below `completions` that are not completed and have no active Pod.
    #[must_use]
    pub(crate) fn missing(&self, completions: i32, active: &[Arc<Pod>], count: usize) -> Vec<i32> {
        let busy: SortedSet<i32> = active.iter().filter_map(|pod| of_pod(pod)).collect();

        let mut missing = Vec::new();
        let mut index = 0;
        while index < completions && missing.len() < count {
            match self.last_of_range_with(index) {
                Some(last) => index = last,
                None if busy.contains(&index) => {}
                None => missing.push(index),
            }
            index = index.saturating_add(1);
        }
        missing
    }
}

fn range_len(first: i32, last: i32) -> i32 {
    last.saturating_sub(first).saturating_add(1)
}

impl fmt::Display for Indexes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, (first, last)) in self.0.iter().enumerate() {
            if position > 0 {
                f.write_str(",")?;
            }
            match last - first {
                0 => write!(f, "{first}")?,
                // Two consecutive indexes are not written as a range. Source:
                // `(orderedIntervals).String`.
                1 => write!(f, "{first},{last}")?,
                _ => write!(f, "{first}-{last}")?,
            }
        }
        Ok(())
    }
}

#[must_use]
pub(crate) fn is_indexed(job: &Job) -> bool {
    job.spec.as_ref().and_then(|spec| spec.completion_mode.as_deref()) == Some("Indexed")
}

#[must_use]
pub(crate) fn of_pod(pod: &Pod) -> Option<i32> {
    pod.metadata.annotation(INDEX)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indexes_are_written_as_ranges() {
        for text in ["", "3", "0,1", "1,3-5,7"] {
            assert_eq!(Indexes::parse(text).to_string(), text);
        }
        assert_eq!(Indexes::parse("0,2-3").missing(6, &[], 2), [1, 4]);
    }
}
