//! Evaluates all nodes at once, with counts that are kept between cycles.

use std::sync::Arc;

use podlab_engine::SortedSet;

use crate::counts::{BulkContext, Counter, Entries, Mask, Tallies, Tally, Weights};
use crate::demand::Term;
use crate::framework::{Bulk, Rejection};
use crate::namespaces::Namespaces;
use crate::pod_info::PodInfo;

use super::scoring::normalize;
use super::{InterPodAffinity, REASON_AFFINITY, REASON_ANTI_AFFINITY, REASON_EXISTING};

/// Pods that match all affinity terms of the incoming Pod.
#[derive(Default)]
struct AffinityTallies(Tallies);

/// Pods that match an anti-affinity term of the incoming Pod.
#[derive(Default)]
struct AntiAffinityTallies(Tallies);

/// Pods with an anti-affinity term that matches the incoming Pod.
#[derive(Default)]
struct ExistingAntiAffinityTallies(Tallies);

/// The score of each domain.
#[derive(Default)]
struct ScoreTallies(Tallies);

/// The incoming Pod, and the namespaces that terms select from.
#[derive(Clone, Copy)]
struct Incoming<'a> {
    pod: &'a PodInfo,
    namespaces: &'a Namespaces,
}

struct AffinityCounter<'a>(Incoming<'a>);
struct AntiAffinityCounter<'a>(Incoming<'a>);
struct ExistingAntiAffinityCounter<'a>(Incoming<'a>);

struct ScoreCounter<'a> {
    plugin: &'a InterPodAffinity,
    incoming: Incoming<'a>,
}

/// One for the topology key of each term.
fn entries<'a>(terms: impl Iterator<Item = &'a Term>, entries: &mut Entries) -> Weights {
    terms.map(|term| (entries.entry(&term.key), 1)).collect()
}

impl Counter for AffinityCounter<'_> {
    fn weights_of(&self, other: &PodInfo, all: &mut Entries) -> Weights {
        let Incoming { pod, namespaces } = self.0;
        let affinity = &pod.demand.terms.affinity;
        if affinity.iter().all(|term| term.matches(&other.pod, namespaces)) {
            entries(affinity.iter(), all)
        } else {
            Weights::new()
        }
    }
}

impl Counter for AntiAffinityCounter<'_> {
    fn weights_of(&self, other: &PodInfo, all: &mut Entries) -> Weights {
        let Incoming { pod, namespaces } = self.0;
        let terms = pod.demand.terms.anti_affinity.iter();
        entries(terms.filter(|term| term.matches(&other.pod, namespaces)), all)
    }
}

impl Counter for ExistingAntiAffinityCounter<'_> {
    fn weights_of(&self, other: &PodInfo, all: &mut Entries) -> Weights {
        let Incoming { pod, namespaces } = self.0;
        let terms = other.demand.terms.anti_affinity.iter();
        entries(terms.filter(|term| term.matches(&pod.pod, namespaces)), all)
    }
}

impl Counter for ScoreCounter<'_> {
    fn weights_of(&self, other: &PodInfo, all: &mut Entries) -> Weights {
        let Incoming { pod, namespaces } = self.incoming;
        let terms = self.plugin.weighted_terms(pod, other, namespaces);
        terms.into_iter().map(|(term, weight)| (all.entry(&term.key), weight)).collect()
    }
}

impl Bulk for InterPodAffinity {
    fn masks(&self, context: &mut BulkContext<'_>) -> Vec<Mask> {
        let pod = context.pod;
        let snapshot = context.snapshot;
        let terms = &pod.demand.terms;
        let namespaces = &snapshot.namespaces;
        let incoming = Incoming { pod, namespaces };
        let mut masks = Vec::new();

        if !terms.affinity.is_empty() {
            let tallies = &mut context.cache.of::<AffinityTallies>().0;
            if tallies.all().is_empty() {
                // Every key needs a mask, even before a Pod counts for it.
                let keys: SortedSet<_> =
                    terms.affinity.iter().map(|term| term.key.clone()).collect();
                *tallies = Tallies::new(Entries::of(keys));
            }
            tallies.update(snapshot, context.topologies, &AffinityCounter(incoming));

            let is_nowhere = tallies.all().iter().all(|tally| tally.sum == 0);
            let is_first =
                is_nowhere && terms.affinity.iter().all(|term| term.matches(&pod.pod, namespaces));
            masks.extend(tallies.all().iter().map(|tally| affinity_mask(tally, is_first)));
        }

        if !terms.anti_affinity.is_empty() {
            let tallies = &mut context.cache.of::<AntiAffinityTallies>().0;
            tallies.update(snapshot, context.topologies, &AntiAffinityCounter(incoming));
            masks.extend(anti_affinity_masks(tallies, REASON_ANTI_AFFINITY));
        }

        // Anti-affinity is symmetric: a Pod without any terms can be kept away by those of others.
        if snapshot.has_anti_affinity() {
            let tallies = &mut context.cache.of::<ExistingAntiAffinityTallies>().0;
            tallies.update(snapshot, context.topologies, &ExistingAntiAffinityCounter(incoming));
            masks.extend(anti_affinity_masks(tallies, REASON_EXISTING));
        }

        masks
    }

    fn score(
        &self,
        context: &mut BulkContext<'_>,
        feasible: &[usize],
        weight: i64,
        totals: &mut [i64],
    ) {
        if !self.has_preferences(context.pod, context.snapshot) {
            return;
        }

        let incoming = Incoming { pod: context.pod, namespaces: &context.snapshot.namespaces };
        let tallies = &mut context.cache.of::<ScoreTallies>().0;
        tallies.update(
            context.snapshot,
            context.topologies,
            &ScoreCounter { plugin: self, incoming },
        );
        if tallies.all().iter().all(|tally| tally.counts.iter().all(|count| *count == 0)) {
            return;
        }

        let mut raw = vec![0; feasible.len()];
        for tally in tallies.all() {
            for (score, node_index) in raw.iter_mut().zip(feasible) {
                *score += i64::from(tally.counts[tally.domains.by_node[*node_index] as usize]);
            }
        }

        normalize(&mut raw);
        for (total, score) in totals.iter_mut().zip(&raw) {
            *total += weight * score;
        }
    }
}

/// Allows the domains with matching Pods. The first Pod of a group that matches itself may use any
/// domain.
fn affinity_mask(tally: &Tally, is_first: bool) -> Mask {
    let held = &tally.counts[..tally.domains.len];
    let mut verdicts: Vec<u8> =
        held.iter().map(|count| u8::from(!is_first && *count <= 0)).collect();

    // A node without the label is always rejected.
    verdicts.push(1);
    let answers = vec![Rejection::unresolvable(REASON_AFFINITY)];
    Mask { domains: Arc::clone(&tally.domains), verdicts, answers }
}

/// Rejects the domains with matching Pods.
fn anti_affinity_masks(tallies: &Tallies, reason: &'static str) -> impl Iterator<Item = Mask> {
    tallies.all().iter().filter(|tally| tally.sum > 0).map(move |tally| Mask {
        domains: Arc::clone(&tally.domains),
        // The count for nodes without the label is always 0.
        verdicts: tally.counts.iter().map(|count| u8::from(*count > 0)).collect(),
        answers: vec![Rejection::unschedulable(reason)],
    })
}
