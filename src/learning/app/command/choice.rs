//! The small choices that a command can carry.

use podlab_model::Kind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Addition {
    Quota,
    /// With a StatefulSet that mounts it. A disk would tie an existing workload to one node.
    Claim,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SummaryChoice {
    /// Shows the rest of the debrief, or the summary again.
    ReadMore,
    Dashboard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HomeChoice {
    Lab,
    Scenarios,
    Course,
}

impl Addition {
    /// Reads the word after `add`.
    #[must_use]
    pub fn named(word: &str) -> Option<Self> {
        match Kind::from_word(word)? {
            Kind::ResourceQuota => Some(Self::Quota),
            Kind::PersistentVolumeClaim => Some(Self::Claim),
            _ => None,
        }
    }
}
