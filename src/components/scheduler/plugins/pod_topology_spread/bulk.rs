//! Evaluates all nodes at once, with counts that are kept between cycles.

use podlab_model::Meta;

use super::scoring::{held_on, normalize, part};
use super::weight::normalizing_weight;
use super::{HOSTNAME, PodTopologySpread, REASON, REASON_LABEL, has_all_labels, includes};
use crate::counts::{BulkContext, Counter, Domains, Entries, Mask, Tallies, Tally, Weights};
use crate::demand::Constraint;
use crate::framework::{Bulk, Rejection};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// [`score_by_host`] needs fewer zones than this, and fewer Pods on each host.
const CASES_MAX: usize = 16;

/// The counts for `DoNotSchedule`.
#[derive(Default)]
struct HardCounts(Counts);

/// The counts for `ScheduleAnyway`.
#[derive(Default)]
struct SoftCounts(Counts, Buffers);

/// Vectors that are reused for the next cycle. They have one entry per node, and new allocations
/// would be slow.
#[derive(Default)]
struct Buffers {
    ignored: Vec<bool>,
    seen: Vec<bool>,
    scores: Vec<f64>,
    raw: Vec<i64>,
}

/// The matching Pods in each domain, for the hard or the soft constraints of one kind of Pod.
#[derive(Default)]
struct Counts {
    constraints: Vec<Constraint>,
    tallies: Tallies,
    present: Vec<Vec<bool>>,
    /// The epochs of workloads, topology and taints for `constraints` and `present`.
    epochs: Option<[u64; 3]>,
}

/// Counts Pods for the constraints of one Pod.
struct Spread<'a> {
    pod: &'a PodInfo,
    constraints: &'a [Constraint],
    /// Whether a node counts only if it has the labels of all constraints.
    requires_all: bool,
    /// Whether the hostname domain of ineligible nodes counts, too.
    counts_hosts_everywhere: bool,
}

impl Counter for Spread<'_> {
    fn weights_of(&self, other: &PodInfo, _: &mut Entries) -> Weights {
        let constraints = self.constraints.iter().enumerate();
        let selected = constraints.filter(|(_, one)| one.selects(self.pod.namespace(), &other.pod));
        selected.map(|(entry, _)| (entry, 1)).collect()
    }

    fn is_excluded(&self, other: &PodInfo) -> bool {
        other.pod.metadata.is_terminating()
    }

    fn is_eligible(&self, entry: usize, node: &NodeInfo) -> bool {
        let constraint = &self.constraints[entry];
        if self.counts_hosts_everywhere && constraint.key == HOSTNAME {
            return true;
        }
        (!self.requires_all || has_all_labels(self.constraints, node))
            && includes(constraint, self.pod, node)
    }

    fn reads_taints(&self) -> bool {
        self.constraints.iter().any(|constraint| constraint.honors_taints)
    }
}

impl Counts {
    /// Applies all changes. Returns `false` if there are no constraints.
    fn update(
        &mut self,
        plugin: &PodTopologySpread,
        is_hard: bool,
        context: &mut BulkContext<'_>,
    ) -> bool {
        let snapshot = context.snapshot;
        let epochs =
            Some([snapshot.workloads.epoch, snapshot.topology_epoch(), snapshot.taint_epoch()]);
        let is_stale = self.epochs != epochs;
        if is_stale {
            self.set_constraints(plugin.constraints(context.pod, is_hard, context.snapshot));
        }

        if self.constraints.is_empty() {
            self.epochs = epochs;
            return false;
        }

        let requires_all = is_hard || plugin.requires_all_labels(context.pod);
        let counter = Spread {
            pod: context.pod,
            constraints: &self.constraints,
            requires_all,
            counts_hosts_everywhere: !is_hard,
        };
        self.tallies.update(context.snapshot, context.topologies, &counter);

        if is_stale {
            self.epochs = epochs;
            self.present = self.tallies.all().iter().map(Tally::present).collect();
        }
        true
    }

    /// Keeps the counts if the constraints are the same.
    fn set_constraints(&mut self, constraints: Vec<Constraint>) {
        let is_same = self.constraints.len() == constraints.len()
            && self
                .constraints
                .iter()
                .zip(&constraints)
                .all(|(a, b)| a.key == b.key && a.selector == b.selector);
        if !is_same {
            self.tallies = Tallies::new(Entries::of(constraints.iter().map(|one| one.key.clone())));
            self.constraints = constraints;
        }
    }
}

impl Bulk for PodTopologySpread {
    fn masks(&self, context: &mut BulkContext<'_>) -> Vec<Mask> {
        // The built-in default constraints are all soft.
        if context.pod.demand.spread.is_empty() && self.defaults == super::Defaults::System {
            return Vec::new();
        }

        // The counts are taken out of the cache meanwhile, because `update` needs the whole
        // context.
        let mut counts = std::mem::take(&mut context.cache.of::<HardCounts>().0);
        let mut masks = Vec::new();
        if counts.update(self, true, context) {
            let all = counts.constraints.iter().zip(counts.tallies.all()).zip(&counts.present);
            masks
                .extend(all.map(|((constraint, tally), present)| mask(constraint, tally, present)));
        }

        context.cache.of::<HardCounts>().0 = counts;
        masks
    }

    fn score(
        &self,
        context: &mut BulkContext<'_>,
        feasible: &[usize],
        weight: i64,
        totals: &mut [i64],
    ) {
        let SoftCounts(mut counts, mut buffers) = std::mem::take(context.cache.of::<SoftCounts>());
        if counts.update(self, false, context) {
            let requires_all = self.requires_all_labels(context.pod);
            if !score_by_host(&counts, requires_all, feasible, weight, totals) {
                buffers.score(&counts, requires_all, context, feasible);
                for (total, score) in totals.iter_mut().zip(&buffers.raw) {
                    *total += weight * score;
                }
            }
        }
        *context.cache.of::<SoftCounts>() = SoftCounts(counts, buffers);
    }
}

/// The usual case: one constraint for hosts, all of which hold few of the Pods, and a second for a
/// few zones. Then nodes differ in few ways, and each is scored once. Returns `false`, and adds
/// nothing, in any other case.
fn score_by_host(
    counts: &Counts,
    requires_all: bool,
    feasible: &[usize],
    weight: i64,
    totals: &mut [i64],
) -> bool {
    let ([by_host, by_zone], [hosts, zones]) = (&counts.constraints[..], counts.tallies.all())
    else {
        return false;
    };
    let is_usual =
        by_host.key == HOSTNAME && by_zone.key != HOSTNAME && zones.domains.len < CASES_MAX;
    if requires_all || !is_usual || hosts.domains.len != hosts.domains.by_node.len() {
        return false;
    }

    // Every node is a domain of its own, and they are numbered in search order.
    let case_of = |node_index: usize| {
        (zones.domains.by_node[node_index] as usize, hosts.counts[node_index] as usize)
    };

    // For each zone, one bit for each number of Pods that one of its feasible nodes holds.
    let mut held_by_zone = [0_u32; CASES_MAX];
    for (zone, held) in feasible.iter().map(|node_index| case_of(*node_index)) {
        if held >= CASES_MAX {
            return false;
        }
        held_by_zone[zone] |= 1 << held;
    }

    let present = || (0..=zones.domains.len).filter(|zone| held_by_zone[*zone] != 0);
    let cases = || {
        let all = present().flat_map(|zone| (0..CASES_MAX).map(move |held| (zone, held)));
        all.filter(|(zone, held)| held_by_zone[*zone] & 1 << held != 0)
    };
    let weights = [feasible.len(), present().count()].map(normalizing_weight);
    let raw = |(zone, held): (usize, usize)| {
        // A node without the zone label has the last number, and no part for its zone.
        let of_zone = (zone < zones.domains.len)
            .then(|| part(zones.counts[zone].into(), by_zone, weights[1]));
        rounded(part(held as i64, by_host, weights[0]) + of_zone.unwrap_or(0.0))
    };

    // Normalizing needs only the lowest and the highest score, so each case is enough once.
    let mut scores: Vec<i64> = cases().map(raw).collect();
    normalize(&mut scores, |_| false);

    let mut table = [[0_i32; CASES_MAX]; CASES_MAX];
    for ((zone, held), score) in cases().zip(scores) {
        table[zone][held] = score as i32;
    }
    for (total, (zone, held)) in
        totals.iter_mut().zip(feasible.iter().map(|node_index| case_of(*node_index)))
    {
        *total += weight * i64::from(table[zone][held]);
    }
    true
}

/// Unlike `round`, this needs no call of a library function.
fn rounded(score: f64) -> i64 {
    (score + 0.5_f64.copysign(score)) as i64
}

/// Allows the domains where another Pod does not exceed `maxSkew`.
fn mask(constraint: &Constraint, tally: &Tally, present: &[bool]) -> Mask {
    let domains = tally.domains.len;
    let counts = &tally.counts[..domains];
    let (number, least) = if tally.is_everywhere() {
        (domains, counts.iter().copied().min())
    } else {
        let held = counts.iter().zip(present).filter(|(_, present)| **present);
        (held.clone().count(), held.map(|(count, _)| *count).min())
    };

    // With fewer domains than `minDomains`, the missing ones count as empty.
    let least = if number < constraint.min_domains { 0 } else { i64::from(least.unwrap_or(0)) };
    // A domain may hold this many Pods before the new one, which counts if it matches the selector.
    let most = constraint.max_skew + least - i64::from(constraint.counts_itself);
    let mut verdicts: Vec<u8> =
        counts.iter().map(|count| u8::from(i64::from(*count) > most)).collect();

    // A node without the label gets the second answer.
    verdicts.push(2);
    let answers = vec![Rejection::unschedulable(REASON), Rejection::unresolvable(REASON_LABEL)];
    Mask { domains: std::sync::Arc::clone(&tally.domains), verdicts, answers }
}

impl Buffers {
    /// Writes the normalized score of each feasible node to `raw`.
    fn score(
        &mut self,
        counts: &Counts,
        requires_all: bool,
        context: &BulkContext<'_>,
        feasible: &[usize],
    ) {
        let hosts = self.find_ignored(counts, requires_all, feasible);
        self.scores.clear();
        self.scores.resize(feasible.len(), 0.0);

        for (constraint, tally) in counts.constraints.iter().zip(counts.tallies.all()) {
            let domains = &tally.domains;
            let size =
                if constraint.key == HOSTNAME { hosts } else { self.distinct(domains, feasible) };
            let one = normalizing_weight(size);
            let scores = self.scores.iter_mut().zip(feasible);
            if constraint.key == HOSTNAME && !domains.is_one_each {
                // Several nodes have the same hostname label, so each is counted separately.
                for (score, node_index) in
                    scores.filter(|(_, node_index)| domains.at(**node_index).is_some())
                {
                    *score += part(
                        held_on(context.snapshot.at(*node_index), constraint, context.pod),
                        constraint,
                        one,
                    );
                }
                continue;
            }
            for (score, node_index) in scores {
                let domain = domains.by_node[*node_index] as usize;
                if domain < domains.len {
                    *score += part(i64::from(tally.counts[domain]), constraint, one);
                }
            }
        }

        self.raw.clear();
        self.raw.extend(self.scores.iter().copied().map(rounded));
        let ignored = &self.ignored;
        normalize(&mut self.raw, |index| ignored.get(index).copied().unwrap_or(false));
    }

    /// Finds the feasible nodes without a required label. Returns the number of the others.
    fn find_ignored(&mut self, counts: &Counts, requires_all: bool, feasible: &[usize]) -> usize {
        let tallies = counts.tallies.all();
        let may_ignore = requires_all
            && tallies
                .iter()
                .any(|tally| tally.domains.by_node.contains(&(tally.domains.len as u32)));

        self.ignored.clear();
        if may_ignore {
            self.ignored.extend(feasible.iter().map(|node_index| {
                tallies.iter().any(|tally| tally.domains.at(*node_index).is_none())
            }));
        }
        feasible.len() - self.ignored.iter().filter(|ignored| **ignored).count()
    }

    /// The number of domains with a feasible node. Nodes without the label are one domain.
    fn distinct(&mut self, domains: &Domains, feasible: &[usize]) -> usize {
        self.seen.clear();
        self.seen.resize(domains.len + 1, false);
        let mut number = 0;
        for (index, node_index) in feasible.iter().enumerate() {
            let domain = domains.by_node[*node_index] as usize;
            if !self.seen[domain] && !self.ignored.get(index).copied().unwrap_or(false) {
                self.seen[domain] = true;
                number += 1;
                if number > domains.len {
                    break;
                }
            }
        }
        number
    }
}
