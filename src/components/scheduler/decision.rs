//! Keeps the recent decisions of the scheduler, to explain them to the user: which plugin rejected
//! which node, and the scores. The scheduler itself does not use them.
//!
//! To save memory, only a limited number of Pods is kept, and the details only in small clusters.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{FastMap, SimTime, Sort, SortedMap};

use super::cycle::{Placement, PluginScores};
use super::framework::{Code, Diagnosis, NodeOutcome, Profile, Profiles, Reason};
use super::preemption::AlternativeNode;
use super::snapshot::Snapshot;

/// In larger clusters only counts are kept.
const MAX_NODES_IN_MATRIX: usize = 1_000;
/// In larger clusters scores are not kept.
const MAX_NODES_WITH_SCORES: usize = 100;
/// The number of Pods whose attempts are kept.
const MAX_PODS: usize = 1_000;
/// The number of attempts that are kept per Pod.
const MAX_ATTEMPTS: usize = 4;

/// The recent attempts to schedule a Pod.
#[derive(Clone, Debug, Default)]
pub struct Decision {
    attempts: VecDeque<Arc<Attempt>>,
}

/// One attempt to schedule a Pod.
#[derive(Clone, Debug)]
pub struct Attempt {
    pub at: SimTime,
    /// Starts at 1.
    pub number: u32,
    pub outcome: AttemptOutcome,
    pub nodes: usize,
    pub feasible: usize,
    /// The number of examined nodes. The search ends when enough are feasible.
    pub examined: usize,
    /// The reasons why nodes were rejected, with counts.
    pub answers: Vec<FilterRejection>,
    /// Set if a PreFilter plugin rejected the Pod.
    pub pre_filter: Option<FilterRejection>,
    /// The names of the Filter plugins, in order.
    pub plugins: Arc<[&'static str]>,
    pub scores: Option<Scores>,
    matrix: Option<Matrix>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AttemptOutcome {
    Assigned {
        node: Arc<str>,
    },
    /// No node is feasible.
    Unschedulable {
        message: Arc<str>,
    },
    /// No node is feasible, but other Pods are being evicted.
    Preempting {
        message: Arc<str>,
        /// The victims and their node.
        room: Arc<PreemptionInfo>,
    },
    /// The binding failed.
    Failed {
        message: Arc<str>,
    },
}

/// How a Pod preempts others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreemptionInfo {
    pub node: Arc<str>,
    /// The priority of the preempting Pod.
    pub priority: i32,
    /// As `namespace/name`, each with its priority.
    pub victims: Vec<(String, i32)>,
    /// The other nodes where preemption was possible, best first.
    pub rivals: Vec<AlternativeNode>,
}

/// Why a Filter plugin rejected some nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterRejection {
    /// `None` for the framework itself.
    pub plugin: Option<&'static str>,
    /// Whether preemption could help.
    pub code: Code,
    pub reasons: Vec<Reason>,
    /// The number of nodes.
    pub count: usize,
}

/// The scores of the feasible nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scores {
    pub nodes: Vec<Arc<str>>,
    pub plugins: Vec<PluginScores>,
    /// The weighted totals.
    pub totals: Vec<i64>,
}

#[derive(Clone, Debug)]
struct Matrix {
    nodes: Arc<[Arc<str>]>,
    seen: Vec<NodeOutcome>,
}

/// The result of one plugin for one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict<'a> {
    Passed,
    Rejected(&'a FilterRejection),
    /// An earlier plugin had rejected the node, or the search had ended.
    NotAsked,
}

impl Decision {
    /// Oldest first.
    pub fn attempts(&self) -> impl DoubleEndedIterator<Item = &Attempt> {
        self.attempts.iter().map(|attempt| &**attempt)
    }

    #[must_use]
    pub fn last(&self) -> Option<&Attempt> {
        self.attempts.back().map(|attempt| &**attempt)
    }
}

impl Attempt {
    /// In search order. Empty in large clusters.
    #[must_use]
    pub fn node_names(&self) -> &[Arc<str>] {
        self.matrix.as_ref().map_or(&[], |matrix| &matrix.nodes)
    }

    /// The result of a plugin for the node with this index.
    #[must_use]
    pub fn verdict(&self, plugin: &str, node: usize) -> Verdict<'_> {
        let seen = self
            .matrix
            .as_ref()
            .and_then(|matrix| matrix.seen.get(node))
            .copied()
            .unwrap_or_default();

        match seen {
            NodeOutcome::NotExamined => Verdict::NotAsked,
            NodeOutcome::Feasible => Verdict::Passed,
            NodeOutcome::Rejected(number) => {
                let Some(answer) = self.answers.get(usize::from(number)) else {
                    return Verdict::NotAsked;
                };

                // Plugins run in order until one rejects the node, so the earlier ones have passed
                // it.
                match answer
                    .plugin
                    .map(|name| self.position_of(name).cmp(&self.position_of(plugin)))
                {
                    Some(std::cmp::Ordering::Equal) => Verdict::Rejected(answer),
                    Some(std::cmp::Ordering::Greater) => Verdict::Passed,
                    _ => Verdict::NotAsked,
                }
            }
        }
    }

    fn position_of(&self, plugin: &str) -> Option<usize> {
        self.plugins.iter().position(|name| *name == plugin)
    }

    /// Why the node with this index was rejected.
    #[must_use]
    pub fn rejection(&self, node: usize) -> Option<&FilterRejection> {
        match self.matrix.as_ref()?.seen.get(node)? {
            NodeOutcome::Rejected(number) => self.answers.get(usize::from(*number)),
            _ => None,
        }
    }
}

/// Namespace and name.
type PodName = (Arc<str>, Arc<str>);

/// The recent decisions of a scheduler.
#[derive(Clone, Debug, Default)]
pub struct Decisions {
    /// Clones share it until it changes.
    by_pod: Arc<FastMap<PodName, Decision>>,
    /// The index of the Pod that is dropped next. A new one takes its place.
    oldest: usize,
    /// The names of the Filter plugins, by profile.
    plugins: SortedMap<Arc<str>, Arc<[&'static str]>>,
}

impl Decisions {
    #[must_use]
    pub fn new(profiles: &Profiles) -> Self {
        let plugins = profiles
            .iter()
            .map(|profile| (Arc::clone(&profile.scheduler_name), filter_names(profile)))
            .collect();
        Self { plugins, ..Self::default() }
    }

    #[must_use]
    pub fn get(&self, namespace: &str, name: &str) -> Option<&Decision> {
        self.by_pod.get::<PodName>(&(namespace.into(), name.into()))
    }

    /// With namespace and name, and in their order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str, &Decision)> {
        let mut all: Vec<_> = self.by_pod.iter().collect();
        all.stable_sort_by_key(|(name, _)| *name);
        all.into_iter().map(|((namespace, name), decision)| (&**namespace, &**name, decision))
    }

    /// Keeps an attempt, and drops the oldest one if necessary.
    pub fn record(&mut self, namespace: &str, name: &str, attempt: Attempt) {
        let by_pod = Arc::make_mut(&mut self.by_pod);
        let attempts = &mut by_pod.entry((namespace.into(), name.into())).or_default().attempts;
        attempts.push_back(Arc::new(attempt));
        if attempts.len() > MAX_ATTEMPTS {
            attempts.pop_front();
        }

        if by_pod.len() > MAX_PODS {
            by_pod.swap_remove_index(self.oldest);
            self.oldest = (self.oldest + 1) % MAX_PODS;
        }
    }

    #[must_use]
    pub fn attempt(
        &self,
        at: SimTime,
        number: u32,
        outcome: AttemptOutcome,
        profile: &Profile,
        snapshot: &Snapshot,
        diagnosis: Diagnosis,
    ) -> Attempt {
        let answers = diagnosis.patterns.into_iter().map(|pattern| FilterRejection {
            plugin: pattern.plugin.map(|plugin| profile.name_of(plugin)),
            code: pattern.rejection.code,
            reasons: pattern.rejection.reasons,
            count: pattern.count,
        });

        Attempt {
            at,
            number,
            outcome,
            nodes: snapshot.len(),
            feasible: diagnosis.feasible,
            examined: diagnosis.feasible + diagnosis.rejected,
            answers: answers.collect(),
            pre_filter: diagnosis.pre_filter.map(|(plugin, rejection)| FilterRejection {
                plugin: Some(profile.name_of(plugin)),
                code: rejection.code,
                reasons: rejection.reasons,
                count: snapshot.len(),
            }),
            plugins: self.plugins.get(&profile.scheduler_name).cloned().unwrap_or_default(),
            scores: None,
            matrix: (snapshot.len() <= MAX_NODES_IN_MATRIX)
                .then(|| Matrix { nodes: Arc::clone(snapshot.names()), seen: diagnosis.seen }),
        }
    }

    /// A successful attempt.
    #[must_use]
    pub(crate) fn placed(
        &self,
        at: SimTime,
        number: u32,
        placement: Placement,
        profile: &Profile,
        snapshot: &Snapshot,
    ) -> Attempt {
        let outcome = AttemptOutcome::Assigned { node: placement.node };
        let scores = (snapshot.len() <= MAX_NODES_WITH_SCORES && !placement.scores.is_empty())
            .then(|| Scores {
                nodes: placement
                    .feasible
                    .iter()
                    .map(|node_index| Arc::clone(&snapshot.at(*node_index).name))
                    .collect(),
                plugins: placement.scores,
                totals: placement.totals,
            });
        Attempt {
            scores,
            ..self.attempt(at, number, outcome, profile, snapshot, placement.diagnosis)
        }
    }
}

/// The plugins of a profile that can reject a node, in order.
fn filter_names(profile: &Profile) -> Arc<[&'static str]> {
    let plugins = profile.plugins().map(|(_, plugin)| plugin);
    let filters =
        plugins.filter(|plugin| plugin.as_filter().is_some() || plugin.as_pre_filter().is_some());
    filters.map(|plugin| plugin.name()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_pods_are_kept() {
        let mut decisions = Decisions::default();
        let outcome = AttemptOutcome::Assigned { node: "node-1".into() };
        let profile = Profile::default_scheduler();
        let snapshot = Snapshot::default();
        let attempt =
            decisions.attempt(SimTime::ZERO, 1, outcome, &profile, &snapshot, Diagnosis::default());
        let names: Vec<_> = (0..2 * MAX_PODS + 7).map(|number| format!("{number:05}")).collect();
        for name in &names {
            decisions.record("default", name, attempt.clone());
        }
        let kept: Vec<_> = decisions.iter().map(|(_, name, _)| name).collect();
        assert_eq!(kept, names[MAX_PODS + 7..]);
    }
}
