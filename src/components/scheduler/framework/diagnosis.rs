//! Collects why nodes were rejected, and writes the message of `FailedScheduling`.
//!
//! Models `pkg/scheduler/framework/types.go`, `Diagnosis` and `FitError`.

use std::fmt::Write;

use podlab_engine::{Sort, SortedMap};

use super::profile::PluginSet;
use super::status::{Code, Reason, Rejection};

/// A distinct rejection. Many nodes have the same one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    /// The index of the plugin in the profile. `None` for the framework itself.
    pub plugin: Option<usize>,
    pub rejection: Rejection,
    /// The number of nodes.
    pub count: usize,
}

/// The result for one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeOutcome {
    /// The search ended before this node.
    #[default]
    NotExamined,
    Feasible,
    /// With the index of the pattern.
    Rejected(u16),
}

/// The results for all nodes.
#[derive(Clone, Debug, Default)]
pub struct Diagnosis {
    pub patterns: Vec<Pattern>,
    /// In search order. Empty if only counts are kept.
    pub seen: Vec<NodeOutcome>,
    pub feasible: usize,
    pub rejected: usize,
    /// Set if a PreFilter plugin rejected the Pod.
    pub pre_filter: Option<(usize, Rejection)>,
    /// The plugins that rejected the Pod or a node.
    pub rejected_by: PluginSet,
    /// The message of the PostFilter plugins.
    pub post_filter: String,
}

impl Diagnosis {
    #[must_use]
    pub fn new(nodes: usize) -> Self {
        Self { seen: vec![NodeOutcome::NotExamined; nodes], ..Self::default() }
    }

    pub fn accept(&mut self, index: usize) {
        self.see(index, NodeOutcome::Feasible);
        self.feasible += 1;
    }

    /// Returns the index of the pattern.
    pub(crate) fn reject(
        &mut self,
        index: usize,
        plugin: Option<usize>,
        rejection: Rejection,
    ) -> u16 {
        if let Some(plugin) = plugin {
            self.rejected_by.insert(plugin);
        }
        let known =
            self.patterns.iter().position(|one| one.plugin == plugin && one.rejection == rejection);
        let number = known.unwrap_or_else(|| {
            self.patterns.push(Pattern { plugin, rejection, count: 0 });
            self.patterns.len() - 1
        });
        let number = u16::try_from(number).unwrap_or(u16::MAX);
        self.reject_again(index, number);
        number
    }

    /// Rejects another node for the reasons of a known pattern.
    pub(crate) fn reject_again(&mut self, index: usize, number: u16) {
        self.patterns[usize::from(number)].count += 1;
        self.see(index, NodeOutcome::Rejected(number));
        self.rejected += 1;
    }

    /// Without a list of outcomes only the counts change.
    fn see(&mut self, index: usize, seen: NodeOutcome) {
        if let Some(one) = self.seen.get_mut(index) {
            *one = seen;
        }
    }

    /// Why the node with this index was rejected.
    #[must_use]
    pub fn rejection(&self, index: usize) -> Option<&Pattern> {
        match self.seen.get(index)? {
            NodeOutcome::Rejected(number) => self.patterns.get(usize::from(*number)),
            _ => None,
        }
    }

    /// Indexes of the nodes where preemption could help.
    #[must_use]
    pub(crate) fn resolvable(&self) -> Vec<usize> {
        let helps: Vec<bool> = self
            .patterns
            .iter()
            .map(|pattern| pattern.rejection.code == Code::Unschedulable)
            .collect();
        if self.rejected == self.seen.len() && helps.iter().all(|helps| *helps) {
            return (0..self.seen.len()).collect();
        }

        let mut node_indexes = Vec::new();
        for (node_index, outcome) in self.seen.iter().enumerate() {
            if let NodeOutcome::Rejected(number) = outcome
                && helps[usize::from(*number)]
            {
                node_indexes.push(node_index);
            }
        }
        node_indexes
    }
}

/// No node is feasible.
#[derive(Clone, Debug)]
pub struct FitError {
    pub nodes: usize,
    pub diagnosis: Diagnosis,
}

impl FitError {
    /// The message of the event `FailedScheduling`.
    #[must_use]
    pub(crate) fn message(&self) -> String {
        let mut text = format!("0/{} nodes are available:", self.nodes);
        match &self.diagnosis.pre_filter {
            Some((_, rejection)) => {
                let _ = write!(text, " {}.", rejection.message());
            }
            None => {
                let counted = self.diagnosis.patterns.iter();
                text.push_str(&histogram(
                    counted.map(|pattern| (&pattern.rejection.reasons[..], pattern.count)),
                ));
            }
        }
        if !self.diagnosis.post_filter.is_empty() {
            let _ = write!(text, " {}", self.diagnosis.post_filter);
        }
        text
    }
}

/// ` 1 Insufficient cpu, 2 node(s) were unschedulable.`: each reason with its count, sorted as
/// text.
#[must_use]
pub(crate) fn histogram<'a>(answers: impl Iterator<Item = (&'a [Reason], usize)>) -> String {
    let mut counts: SortedMap<&str, usize> = SortedMap::new();
    for (reasons, count) in answers {
        for reason in reasons {
            *counts.entry(reason).or_default() += count;
        }
    }
    let mut lines: Vec<String> =
        counts.into_iter().map(|(reason, count)| format!("{count} {reason}")).collect();
    lines.stable_sort();
    if lines.is_empty() { String::new() } else { format!(" {}.", lines.join(", ")) }
}
