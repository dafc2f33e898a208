//! The fast path of a scheduling cycle: uses cached verdicts and scores instead of running all
//! plugins for all nodes.

use std::ops::Range;
use std::sync::Arc;

use podlab_engine::Stream;

use super::equivalence_class::{EquivalenceClass, FEASIBLE};
use super::search::feasible_nodes_to_find;
use super::{Algorithm, Placement, Unplaced, placement, score};
use crate::counts::{BulkContext, Mask};
use crate::framework::profile::PreFilterResult;
use crate::framework::{
    CycleState, Diagnosis, FitError, NodeOutcome, Pattern, PluginSet, Profile, Rejection,
};
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

/// In larger clusters, outcomes of single nodes are kept only for unschedulable Pods.
const MAX_NODES_WITH_OUTCOMES: usize = 1_000;

/// The results of plugins that depend on more than one node.
struct NonLocalAnswers {
    masks: Vec<PluginMask>,
    /// Filter plugins that must be run for each node.
    per_node: PluginSet,
    state: CycleState,
}

struct PluginMask {
    /// The index of the plugin in the profile.
    plugin: usize,
    mask: Mask,
    /// The code of the first answer of the mask.
    first_code: usize,
}

/// One search for feasible nodes.
struct Search {
    feasible: Vec<usize>,
    /// The code of each node. Only those of examined nodes are valid. `None` if the equivalence
    /// class alone decided.
    codes: Option<Vec<u16>>,
    examined: usize,
    start: usize,
    /// Rejections by the plugins that were run for each node.
    answers: Vec<(usize, Rejection)>,
}

impl Algorithm {
    /// Schedules a Pod with the help of the cache. `None` if the Pod needs the slow path.
    pub(super) fn schedule_fast(
        &mut self,
        profile: &Profile,
        pod: &Arc<PodInfo>,
        snapshot: &Snapshot,
        random: &mut Stream,
    ) -> Option<Result<Placement, Unplaced>> {
        // A nominated Pod tries its node first, which the class knows nothing of.
        let is_nominated =
            !pod.nominated_node().is_empty() || snapshot.nomination_of(&pod.uid).is_some();
        if pod.demand.number == 0 || is_nominated {
            return None;
        }

        let (number, mut class, mut plugin_cache) = self.cache.take(profile, pod, snapshot);
        let mut topologies = std::mem::take(&mut self.cache.topologies);
        let mut context =
            BulkContext { pod, snapshot, topologies: &mut topologies, cache: &mut plugin_cache };
        let outcome = self.schedule_in_class(profile, &mut class, &mut context, pod, random);

        if let Some(Err(Unplaced::Unfit(_, state))) = &outcome
            && !state.is_partial
        {
            self.cache.current = Some(number);
        }

        self.cache.topologies = topologies;
        self.cache.put(pod, number, class, plugin_cache);
        outcome
    }

    fn schedule_in_class(
        &mut self,
        profile: &Profile,
        class: &mut EquivalenceClass,
        context: &mut BulkContext<'_>,
        pod: &Arc<PodInfo>,
        random: &mut Stream,
    ) -> Option<Result<Placement, Unplaced>> {
        if class.needs_slow_path {
            return None;
        }

        let snapshot = context.snapshot;
        class.update(profile, snapshot);
        let mut non_local = non_local(profile, class, context)?;
        let search = self.search_nodes(profile, class, &mut non_local, context);
        let diagnosis = diagnosis(class, &non_local, &search, snapshot.len());

        let feasible = search.feasible;
        Some(match feasible[..] {
            [] => {
                let error = FitError { nodes: snapshot.len(), diagnosis };
                let mut state = non_local.state;
                state.is_partial = !non_local.masks.is_empty() || !non_local.per_node.is_empty();
                Err(Unplaced::Unfit(Box::new(error), state))
            }
            [only] => Ok(placement(snapshot, only, diagnosis, feasible)),
            _ => {
                let totals = self.buffers.totals(
                    profile,
                    class,
                    &mut non_local.state,
                    context,
                    pod,
                    &feasible,
                );
                let winner = score::best(&feasible, &totals, random);
                Ok(Placement { totals, ..placement(snapshot, winner, diagnosis, feasible) })
            }
        })
    }

    fn search_nodes(
        &mut self,
        profile: &Profile,
        class: &EquivalenceClass,
        non_local: &mut NonLocalAnswers,
        context: &BulkContext<'_>,
    ) -> Search {
        let nodes = context.snapshot.len();
        let wanted = feasible_nodes_to_find(profile.percentage_of_nodes_to_score, nodes);
        let start = self.next_start % nodes;
        let mut feasible = std::mem::take(&mut self.buffers.feasible);
        feasible.reserve(wanted);
        let mut search = Search { feasible, codes: None, examined: 0, start, answers: Vec::new() };

        if non_local.masks.is_empty() && non_local.per_node.is_empty() {
            let (before, after) = class.verdicts.split_at(start);
            search.collect(after, start, wanted);
            search.collect(before, 0, wanted);
        } else {
            let node_indexes = (start..nodes).chain(0..start);

            // The cached verdicts stay those of the local plugins; the others are added to a copy.
            let mut codes = class.verdicts.clone();
            for node_index in node_indexes {
                search.examined += 1;
                if codes[node_index] == FEASIBLE {
                    codes[node_index] = non_local.rejection_code(
                        profile,
                        class,
                        context,
                        node_index,
                        &mut search.answers,
                    );
                }
                if codes[node_index] == FEASIBLE {
                    search.feasible.push(node_index);
                    if search.feasible.len() == wanted {
                        break;
                    }
                }
            }
            search.codes = Some(codes);
        }

        self.next_start = (self.next_start + search.examined) % nodes;
        search
    }
}

impl Search {
    /// Examines nodes from index `first` on, until enough are feasible.
    fn collect(&mut self, verdicts: &[u16], first: usize, wanted: usize) {
        let mut rest = verdicts;
        while self.feasible.len() < wanted {
            let Some(next) = rest.iter().position(|verdict| *verdict == FEASIBLE) else {
                self.examined += rest.len();
                return;
            };
            let start = first + verdicts.len() - rest.len() + next;
            let length =
                feasible_run(&rest[next..rest.len().min(next + wanted - self.feasible.len())]);
            self.feasible.extend(start..start + length);
            self.examined += next + length;
            rest = &rest[next + length..];
        }
    }

    /// The examined nodes.
    fn ranges(&self, nodes: usize) -> [Range<usize>; 2] {
        let end = self.start + self.examined;
        [self.start..end.min(nodes), 0..end.saturating_sub(nodes)]
    }
}

/// How many of the first nodes are feasible.
fn feasible_run(verdicts: &[u16]) -> usize {
    // Sixteen verdicts are compared at once: in a large cluster most nodes are feasible.
    let start =
        16 * verdicts.as_chunks().0.iter().take_while(|chunk| **chunk == [FEASIBLE; 16]).count();
    start + verdicts[start..].iter().take_while(|verdict| **verdict == FEASIBLE).count()
}

impl NonLocalAnswers {
    /// The code of a node after all non-local plugins. Plugins that run for each node come before
    /// masks.
    fn rejection_code(
        &self,
        profile: &Profile,
        class: &EquivalenceClass,
        context: &BulkContext<'_>,
        node_index: usize,
        answers: &mut Vec<(usize, Rejection)>,
    ) -> u16 {
        if !self.per_node.is_empty() {
            let masked: usize = self.masks.iter().map(|masked| masked.mask.answers.len()).sum();
            let node = context.snapshot.at(node_index);
            if let Err(answer) =
                profile.filter_except(self.per_node.complement(), &self.state, context.pod, node)
            {
                let number =
                    answers.iter().position(|known| *known == answer).unwrap_or_else(|| {
                        answers.push(answer);
                        answers.len() - 1
                    });
                return u16::try_from(class.patterns.len() + masked + number)
                    .unwrap_or(FEASIBLE - 1);
            }
        }

        for PluginMask { mask, first_code, .. } in &self.masks {
            let verdict = usize::from(mask.at(node_index));
            if verdict != 0 {
                return u16::try_from(first_code + verdict - 1).unwrap_or(FEASIBLE - 1);
            }
        }
        FEASIBLE
    }
}

/// Runs the non-local plugins. `None` if the fast path could not keep the order of the plugins.
fn non_local(
    profile: &Profile,
    class: &EquivalenceClass,
    context: &mut BulkContext<'_>,
) -> Option<NonLocalAnswers> {
    let bulk =
        profile.plugins_where(|plugin| plugin.as_bulk().is_some() && plugin.as_filter().is_some());
    let others = profile.plugins_where(|plugin| {
        plugin.as_bulk().is_none() && plugin.as_filter().is_some_and(|point| !point.is_local())
    });

    let mut state = class.state.clone();
    let mut per_node = PluginSet::default();
    // All plugins that must run for each node look only at volumes.
    if context.pod.demand.has_volumes {
        match profile.pre_filter_of(others, &mut state, context.pod, context.snapshot) {
            PreFilterResult::All => per_node = others.intersection(state.skip_filter.complement()),
            PreFilterResult::Only(..) | PreFilterResult::Rejected(..) => return None,
        }
    }

    let mut masks = Vec::new();
    // Rejections are numbered in one range: those of the class first, then those of each mask.
    let mut first_code = class.patterns.len();
    for (index, plugin) in profile.plugins().filter(|(index, _)| bulk.contains(*index)) {
        for mask in plugin.as_bulk().map(|point| point.masks(context)).unwrap_or_default() {
            let answers = mask.answers.len();
            masks.push(PluginMask { plugin: index, mask, first_code });
            first_code += answers;
        }
    }

    // A node is reported with the first plugin that rejects it. This path runs local plugins, then
    // those for each node, then masks, which must be their order in the profile.
    let is_plain = masks.is_empty() && per_node.is_empty();
    let first_mask = masks.first().map(|masked| masked.plugin);
    let first_non_local = first_mask.into_iter().chain(per_node.first()).min();
    let is_ordered =
        runs_before(class.last_local, first_non_local) && runs_before(per_node.last(), first_mask);

    // The counts behind the masks do not include nominated Pods.
    let has_nominations =
        !is_plain && context.snapshot.has_nominated() && context.snapshot.is_outranked(context.pod);
    (is_ordered && !has_nominations).then_some(NonLocalAnswers { masks, per_node, state })
}

/// Whether two plugins are in this order in the profile. True if one of them is absent.
fn runs_before(one: Option<usize>, other: Option<usize>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => one < other,
        _ => true,
    }
}

/// Vectors that are reused for the next cycle. They have one entry per node, and new allocations
/// would be slow.
#[derive(Debug, Default)]
pub(super) struct Buffers {
    feasible: Vec<usize>,
    totals: Vec<i64>,
    raw: Vec<i64>,
}

impl Clone for Buffers {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl Buffers {
    pub(super) fn reuse(&mut self, mut feasible: Vec<usize>, totals: Vec<i64>) {
        feasible.clear();
        self.feasible = feasible;
        self.totals = totals;
    }

    /// The weighted total score of each feasible node.
    fn totals(
        &mut self,
        profile: &Profile,
        class: &EquivalenceClass,
        state: &mut CycleState,
        context: &mut BulkContext<'_>,
        pod: &Arc<PodInfo>,
        feasible: &[usize],
    ) -> Vec<i64> {
        let mut totals = std::mem::take(&mut self.totals);
        totals.clear();
        let everywhere = uniform_score(profile, class, state);
        totals.extend(
            feasible.iter().map(|node_index| class.absolute_scores[*node_index] + everywhere),
        );

        let raw = &mut self.raw;
        for (index, plugin, weight) in profile.scorers() {
            let Some(point) = plugin.as_score() else { continue };
            if let Some(bulk) = plugin.as_bulk() {
                bulk.score(context, feasible, weight, &mut totals);
                continue;
            }

            raw.clear();
            if let Some(known) = class.relative.iter().find(|one| one.plugin == index) {
                if known.is_zero {
                    continue;
                }
                raw.extend(feasible.iter().map(|node_index| known.raw[*node_index]));
            } else if !point.is_local() && point.pre_score(state, pod, context.snapshot, feasible) {
                raw.extend(
                    feasible.iter().map(|node_index| {
                        point.score(state, pod, context.snapshot.at(*node_index))
                    }),
                );
            } else {
                continue;
            }

            point.normalize(state, raw);
            for (total, score) in totals.iter_mut().zip(&*raw) {
                *total += weight * score;
            }
        }
        totals
    }
}

/// What the plugins add whose raw score is 0 for all nodes.
fn uniform_score(profile: &Profile, class: &EquivalenceClass, state: &CycleState) -> i64 {
    let mut total = 0;
    for (index, plugin, weight) in profile.scorers() {
        if class.relative.iter().any(|scores| scores.plugin == index && scores.is_zero) {
            // Normalizing can turn 0 into 100, as it does where no node has a taint.
            let mut score = [0];
            plugin.as_score().expect("it has scored").normalize(state, &mut score);
            total += weight * score[0];
        }
    }
    total
}

/// The diagnosis that the slow path would have given for this search.
fn diagnosis(
    class: &EquivalenceClass,
    non_local: &NonLocalAnswers,
    search: &Search,
    nodes: usize,
) -> Diagnosis {
    let has_node_outcomes = nodes <= MAX_NODES_WITH_OUTCOMES || search.feasible.is_empty();
    let mut diagnosis =
        if has_node_outcomes { Diagnosis::new(nodes) } else { Diagnosis::default() };

    // The common case: no examined node was rejected.
    if search.feasible.len() == search.examined {
        for range in search.ranges(nodes).into_iter().filter(|_| has_node_outcomes) {
            diagnosis.seen[range].fill(NodeOutcome::Feasible);
        }
        return Diagnosis { feasible: search.feasible.len(), ..diagnosis };
    }

    let answers = non_local
        .masks
        .iter()
        .flat_map(|masked| masked.mask.answers.iter().map(|one| (masked.plugin, one)));
    let known = class.patterns.iter().map(|(plugin, rejection)| (*plugin, rejection));
    let per_node = search.answers.iter().map(|(plugin, rejection)| (*plugin, rejection));
    let all: Vec<(usize, &Rejection)> = known.chain(answers).chain(per_node).collect();

    let codes = search.codes.as_ref().unwrap_or(&class.verdicts);
    let mut counts = vec![0; all.len()];
    for (code, length) in search.ranges(nodes).into_iter().flat_map(|range| runs(&codes[range])) {
        match code {
            FEASIBLE => diagnosis.feasible += length,
            code => counts[usize::from(code)] += length,
        }
    }

    // Only rejections that occurred in this search become patterns.
    let mut seen = vec![NodeOutcome::NotExamined; all.len()];
    for (code, ((plugin, rejection), count)) in
        all.into_iter().zip(counts).enumerate().filter(|(_, (_, count))| *count > 0)
    {
        seen[code] =
            NodeOutcome::Rejected(u16::try_from(diagnosis.patterns.len()).unwrap_or(u16::MAX));
        diagnosis.rejected += count;
        diagnosis.rejected_by.insert(plugin);
        diagnosis.patterns.push(Pattern {
            plugin: Some(plugin),
            rejection: rejection.clone(),
            count,
        });
    }

    if has_node_outcomes {
        for range in search.ranges(nodes) {
            let mut rest = &mut diagnosis.seen[range.clone()];
            for (code, length) in runs(&codes[range]) {
                let (run, after) = rest.split_at_mut(length);
                run.fill(if code == FEASIBLE {
                    NodeOutcome::Feasible
                } else {
                    seen[usize::from(code)]
                });
                rest = after;
            }
        }
    }
    diagnosis
}

/// Each run of equal codes with its length. Neighbouring nodes often have the same code, and are
/// then counted at once.
fn runs(codes: &[u16]) -> impl Iterator<Item = (u16, usize)> {
    codes.chunk_by(|one, next| one == next).map(|run| (run[0], run.len()))
}
