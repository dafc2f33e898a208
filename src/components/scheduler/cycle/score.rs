//! Scores the feasible nodes and chooses one with the highest total, at random if there are
//! several.
//!
//! Models `prioritizeNodes` and `selectHost` of `pkg/scheduler/schedule_one.go`.

use podlab_engine::Stream;

use super::{Placement, placement};
use crate::framework::{CycleState, Diagnosis, Profile};
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

/// The scores of one plugin for the feasible nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PluginScores {
    pub plugin: &'static str,
    pub weight: i64,
    /// Before normalization.
    pub raw: Vec<i64>,
    /// From 0 to 100.
    pub normalized: Vec<i64>,
}

/// Scores the feasible nodes and chooses one of the best.
pub(super) fn choose(
    profile: &Profile,
    state: &mut CycleState,
    pod: &PodInfo,
    snapshot: &Snapshot,
    diagnosis: Diagnosis,
    feasible: Vec<usize>,
    random: &mut Stream,
) -> Placement {
    let scores = score(profile, state, pod, snapshot, &feasible);
    let mut totals = vec![0; feasible.len()];
    for one in &scores {
        for (total, score) in totals.iter_mut().zip(&one.normalized) {
            *total += one.weight * score;
        }
    }

    let winner = best(&feasible, &totals, random);
    Placement { scores, totals, ..placement(snapshot, winner, diagnosis, feasible) }
}

/// A random node among those with the highest total.
pub(super) fn best(feasible: &[usize], totals: &[i64], random: &mut Stream) -> usize {
    let mut best = i64::MIN;
    let mut ties = 0;
    for total in totals {
        if *total > best {
            best = *total;
            ties = 0;
        }
        ties += usize::from(*total == best);
    }

    // Always taking the first of equal nodes would send a run of Pods to the same one.
    let pick = if ties > 1 { random.below(ties as u64) as usize } else { 0 };
    let mut winners = feasible.iter().zip(totals).filter(|(_, total)| **total == best);
    winners.nth(pick).map_or(feasible[0], |(node_index, _)| *node_index)
}

fn score(
    profile: &Profile,
    state: &mut CycleState,
    pod: &PodInfo,
    snapshot: &Snapshot,
    feasible: &[usize],
) -> Vec<PluginScores> {
    let mut all = Vec::new();
    for (_, plugin, weight) in profile.scorers() {
        let Some(point) = plugin.as_score() else { continue };
        if !point.pre_score(state, pod, snapshot, feasible) {
            continue;
        }
        let raw: Vec<i64> = feasible
            .iter()
            .map(|node_index| point.score(state, pod, snapshot.at(*node_index)))
            .collect();
        let mut normalized = raw.clone();
        point.normalize(state, &mut normalized);
        all.push(PluginScores { plugin: plugin.name(), weight, raw, normalized });
    }
    all
}
