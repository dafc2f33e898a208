//! The order in which a ReplicaSet deletes its Pods.
//!
//! Models `pkg/controller/controller_utils.go`, `ActivePodsWithRanks`.

use std::cmp::{Ordering, Reverse};
use std::sync::Arc;

use podlab_engine::{FastMap, SimTime, Sort};
use podlab_model::resources::is_sidecar;
use podlab_model::{Meta, Pod, PodPhase, time};

/// Pods with a lower cost are deleted first. Source: `core/v1/annotation_key_constants.go`.
const DELETION_COST: &str = "controller.kubernetes.io/pod-deletion-cost";

/// At most this many Pods are named in the trace.
const NAMED_MAX: usize = 3;
/// Up to this length, an insertion sort is used.
const INSERTION_SORT_MAX: usize = 20;

/// Why one Pod is deleted before another, in the order of comparison. The trace shows the names of
/// the variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DeletionCriterion {
    NoNode,
    NotRunning,
    NotReady,
    /// Its `pod-deletion-cost` is lower.
    DeletionCost,
    /// More Pods of the same owner are on its node.
    SameNode,
    ReadyLater,
    Restarts,
    Younger,
    /// Both are of about the same age, so their UIDs decide.
    Chance,
}

/// The result of comparing two Pods.
#[derive(Clone, Copy)]
struct Comparison {
    /// `Less` when the first Pod is deleted before the second.
    order: Ordering,
    criterion: DeletionCriterion,
}

/// Pods in the order of deletion.
#[derive(Debug)]
pub(crate) struct Ranking<'a> {
    ranks: Vec<Rank<'a>>,
    count: usize,
    now: SimTime,
}

/// What decides the place of a Pod. It is read once, because a sort compares each Pod many times.
#[derive(Debug)]
struct Rank<'a> {
    pod: &'a Arc<Pod>,
    has_node: bool,
    phase: u8,
    is_ready: bool,
    cost: i32,
    /// Pods of the same owner on its node.
    neighbours: usize,
    ready_since: Option<SimTime>,
    /// Of its containers, and of its sidecars.
    restarts: [i32; 2],
    created_at: SimTime,
}

impl<'a> Ranking<'a> {
    /// For the deletion of `count` Pods. `related` are the Pods of all ReplicaSets with the same
    /// owner; they show which nodes have several. If all Pods go, they keep their order.
    #[must_use]
    pub(crate) fn new(
        pods: &'a [Arc<Pod>],
        related: &[Arc<Pod>],
        count: usize,
        now: SimTime,
    ) -> Self {
        let mut pods_per_node: FastMap<&str, usize> = FastMap::default();
        for pod in related.iter().filter(|pod| pod.is_active()) {
            *pods_per_node.entry(pod.node_name()).or_default() += 1;
        }

        let mut ranks: Vec<_> = pods.iter().map(|pod| Rank::of(pod, &pods_per_node)).collect();
        if count < ranks.len() {
            sort(&mut ranks, &|one, two| compare(one, two, now).order.is_lt());
        }
        Self { ranks, count: count.min(pods.len()), now }
    }

    #[must_use]
    pub(crate) fn victims(&self) -> Vec<Arc<Pod>> {
        self.ranks[..self.count].iter().map(|rank| Arc::clone(rank.pod)).collect()
    }

    /// The victims, each with the criterion that puts it before the first Pod that stays:
    /// `web-x (NotReady)`.
    #[must_use]
    pub(crate) fn describe(&self) -> String {
        let (going, staying) = self.ranks.split_at(self.count);
        let mut named = Vec::new();
        for rank in going.iter().take(NAMED_MAX) {
            let name = rank.pod.metadata.name();
            named.push(match staying.first() {
                Some(stays) => format!("{name} ({:?})", compare(rank, stays, self.now).criterion),
                None => name.to_owned(),
            });
        }

        let named = named.join(", ");
        match going.len().saturating_sub(NAMED_MAX) {
            0 => named,
            rest => format!("{named} and {rest} more"),
        }
    }
}

impl<'a> Rank<'a> {
    fn of(pod: &'a Arc<Pod>, pods_per_node: &FastMap<&str, usize>) -> Self {
        Self {
            pod,
            has_node: !pod.node_name().is_empty(),
            phase: phase_order(pod),
            is_ready: pod.is_ready(),
            cost: deletion_cost(pod),
            neighbours: pods_per_node.get(pod.node_name()).copied().unwrap_or(0),
            ready_since: ready_since(pod),
            restarts: [false, true].map(|sidecars| restarts(pod, sidecars)),
            created_at: pod.metadata.created_at(),
        }
    }
}

/// See [`Ranking::new`].
#[must_use]
#[cfg(test)]
pub(crate) fn pods_to_delete(
    pods: &[Arc<Pod>],
    related: &[Arc<Pod>],
    count: usize,
    now: SimTime,
) -> Vec<Arc<Pod>> {
    Ranking::new(pods, related, count, now).victims()
}

/// All Pods in the order of deletion, each with the criterion that puts it before the next one.
#[must_use]
pub fn order(
    pods: &[Arc<Pod>],
    related: &[Arc<Pod>],
    now: SimTime,
) -> Vec<(Arc<Pod>, Option<DeletionCriterion>)> {
    let ranks = Ranking::new(pods, related, 0, now).ranks;
    let mut order = Vec::new();
    for (index, rank) in ranks.iter().enumerate() {
        let criterion = ranks.get(index + 1).map(|next| compare(rank, next, now).criterion);
        order.push((Arc::clone(rank.pod), criterion));
    }
    order
}

/// The order in which a Job deletes its Pods: it ignores costs and nodes, and compares times
/// exactly. Source: `ActivePods`.
pub(crate) fn sort_youngest_first(pods: &mut [Arc<Pod>]) {
    pods.stable_sort_by_key(|pod| {
        let rank = Rank::of(pod, &FastMap::default());
        let ready_since = rank.ready_since.filter(|_| rank.is_ready).map(Reverse);
        let progress = (rank.has_node, rank.phase, rank.is_ready);
        (progress, ready_since, Reverse(rank.restarts), Reverse(rank.created_at))
    });
}

/// A stable merge sort. Upstream's comparison is not transitive: equal times pass on to the next
/// criterion, but similar ones go by UID. Go's sort accepts that, and `slice::sort_by` may panic.
fn sort<T>(pods: &mut Vec<T>, is_before: &impl Fn(&T, &T) -> bool) {
    if pods.len() <= INSERTION_SORT_MAX {
        for end in 1..pods.len() {
            let passed =
                pods[..end].iter().rev().take_while(|other| is_before(&pods[end], other)).count();
            pods[end - passed..=end].rotate_right(1);
        }
        return;
    }

    let mut upper = pods.split_off(pods.len() / 2);
    sort(pods, is_before);
    sort(&mut upper, is_before);

    let mut upper = upper.into_iter().peekable();
    for pod in std::mem::take(pods) {
        pods.extend(std::iter::from_fn(|| upper.next_if(|other| is_before(other, &pod))));
        pods.push(pod);
    }
    pods.extend(upper);
}

fn compare(one: &Rank<'_>, two: &Rank<'_>, now: SimTime) -> Comparison {
    // The cheapest loss comes first: a Pod that serves nothing yet, then one that its owner has
    // marked, then one on a crowded node.
    let plain = [
        (DeletionCriterion::NoNode, one.has_node.cmp(&two.has_node)),
        (DeletionCriterion::NotRunning, one.phase.cmp(&two.phase)),
        (DeletionCriterion::NotReady, one.is_ready.cmp(&two.is_ready)),
        (DeletionCriterion::DeletionCost, one.cost.cmp(&two.cost)),
        (DeletionCriterion::SameNode, two.neighbours.cmp(&one.neighbours)),
    ];
    for (criterion, order) in plain {
        if order.is_ne() {
            return Comparison { order, criterion };
        }
    }

    if one.is_ready
        && two.is_ready
        && let Some(comparison) =
            younger_first(one, two, |rank| rank.ready_since, DeletionCriterion::ReadyLater, now)
    {
        return comparison;
    }

    let order = two.restarts.cmp(&one.restarts);
    if order.is_ne() {
        return Comparison { order, criterion: DeletionCriterion::Restarts };
    }

    younger_first(one, two, |rank| Some(rank.created_at), DeletionCriterion::Younger, now)
        .unwrap_or(Comparison { order: Ordering::Equal, criterion: DeletionCriterion::Chance })
}

fn phase_order(pod: &Pod) -> u8 {
    match PodPhase::parse(pod.phase()) {
        Some(PodPhase::Pending) => 0,
        Some(PodPhase::Unknown) => 1,
        _ => 2,
    }
}

fn deletion_cost(pod: &Pod) -> i32 {
    pod.metadata.annotation(DELETION_COST).and_then(|text| text.parse().ok()).unwrap_or(0)
}

fn restarts(pod: &Pod, sidecars: bool) -> i32 {
    if pod.status.has_no_exits() {
        return 0;
    }
    let init = pod.status.expanded().init_container_statuses.as_deref().unwrap_or_default();
    let statuses = if sidecars { init } else { pod.container_statuses() };
    let counts = |name: &str| {
        let mut inits = pod.spec.init_containers.iter().flatten();
        !sidecars || inits.any(|init| init.name == name && is_sidecar(init))
    };
    statuses
        .iter()
        .filter(|status| counts(&status.name))
        .map(|status| status.restart_count)
        .max()
        .unwrap_or(0)
}

fn ready_since(pod: &Pod) -> Option<SimTime> {
    Some(time::sim_time(pod.status.condition_state("Ready")?.since?.0))
}

/// The younger one first. Ages are compared by powers of two; if they are equal, the smaller UID
/// decides.
fn younger_first(
    one: &Rank<'_>,
    two: &Rank<'_>,
    since: impl Fn(&Rank<'_>) -> Option<SimTime>,
    criterion: DeletionCriterion,
    now: SimTime,
) -> Option<Comparison> {
    let first = since(one);
    let second = since(two);
    if first == second {
        return None;
    }
    let (Some(first), Some(second)) = (first, second) else {
        // A missing time counts as the youngest.
        return Some(Comparison { order: first.is_some().cmp(&second.is_some()), criterion });
    };

    // Rounding the ages keeps a scale-down from always undoing the last scale-up, which would leave
    // the Pods unevenly spread.
    match age_bucket(first, now).cmp(&age_bucket(second, now)) {
        Ordering::Equal => {
            let order = one.pod.metadata.uid().cmp(two.pod.metadata.uid());
            Some(Comparison { order, criterion: DeletionCriterion::Chance })
        }
        order => Some(Comparison { order, criterion }),
    }
}

/// The binary logarithm of an age in nanoseconds; `None` for no age at all.
fn age_bucket(since: SimTime, now: SimTime) -> Option<u32> {
    (now.since(since).as_micros() * 1_000).checked_ilog2()
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::core::{ContainerStatus, PodCondition};

    fn pod(name: &str, node: &str, ready_at: Option<u64>) -> Pod {
        let mut pod = Pod::default();
        pod.metadata.make_mut().name = Some(name.into());
        pod.metadata.make_mut().uid = Some(name.into());
        pod.metadata.make_mut().creation_timestamp = Some(time::time(SimTime::ZERO));
        pod.set_node_name(node);
        pod.status_mut().phase = Some("Running".into());
        if let Some(at) = ready_at {
            pod.status_mut().conditions = Some(vec![PodCondition {
                type_: "Ready".into(),
                status: "True".into(),
                last_transition_time: Some(time::time(SimTime::from_secs(at))),
                ..PodCondition::default()
            }]);
        }
        pod
    }

    #[test]
    fn many_pods_of_similar_age_are_sorted_although_their_order_has_cycles() {
        let mut random = podlab_engine::Seed(1).stream("ranking");
        for _ in 0..10 {
            let similar = |index: usize| {
                let mut pod =
                    pod(&random.uuid(), "node-1", (index % 10 != 9).then(|| 10 + random.below(2)));
                pod.metadata.make_mut().creation_timestamp =
                    Some(time::time(SimTime::from_secs(random.below(2))));
                Arc::new(pod)
            };
            let pods: Vec<_> = (0..110).map(similar).collect();
            let going = pods_to_delete(&pods, &pods, 98, SimTime::from_secs(1_000));
            assert_eq!((going.len(), going.iter().position(|pod| pod.is_ready())), (98, Some(11)));
        }
    }

    fn order(pods: Vec<Pod>) -> Vec<String> {
        let pods: Vec<_> = pods.into_iter().map(Arc::new).collect();
        let mut sorted = Vec::new();
        for count in 1..pods.len() {
            let gone = pods_to_delete(&pods, &pods, count, SimTime::from_secs(10_000));
            sorted.push(gone[count - 1].metadata.name().to_owned());
        }
        sorted
    }

    #[test]
    fn unassigned_pending_and_unready_pods_are_deleted_first() {
        let mut pending = pod("pending", "n2", None);
        pending.status_mut().phase = Some("Pending".into());
        let pods = vec![
            pod("ready", "n1", Some(10)),
            pod("unready", "n3", None),
            pending,
            pod("unassigned", "", None),
        ];
        assert_eq!(order(pods), ["unassigned", "pending", "unready"]);
    }

    #[test]
    fn ready_pods_are_ranked_by_cost_colocation_age_and_restarts() {
        let mut cheap = pod("cheap", "n9", Some(10));
        cheap.metadata.make_mut().annotations =
            Some([(DELETION_COST.to_owned(), "-1".to_owned())].into());
        let mut restarted = pod("restarted", "n3", Some(10));
        let status = ContainerStatus { restart_count: 3, ..ContainerStatus::default() };
        restarted.status_mut().container_statuses = Some(vec![status]);
        let pods = vec![
            pod("a", "n1", Some(10)),
            pod("b", "n1", Some(9_990)),
            restarted,
            pod("old", "n4", Some(10)),
            cheap,
        ];
        assert_eq!(order(pods), ["cheap", "b", "a", "restarted"]);
    }

    #[test]
    fn each_pod_has_the_criterion_that_ranked_it() {
        let mut dear = pod("dear", "n4", Some(10));
        dear.metadata.make_mut().annotations =
            Some([(DELETION_COST.to_owned(), "7".to_owned())].into());
        let pods = [
            pod("fresh", "n1", Some(9_990)),
            dear,
            pod("unready", "n3", None),
            pod("old", "n2", Some(10)),
        ];
        let order = super::order(&pods.map(Arc::new), &[], SimTime::from_secs(10_000));
        let describe: Vec<_> =
            order.iter().map(|(pod, criterion)| (pod.metadata.name(), *criterion)).collect();
        let criteria = [
            DeletionCriterion::NotReady,
            DeletionCriterion::ReadyLater,
            DeletionCriterion::DeletionCost,
        ]
        .map(Some);
        assert_eq!(
            describe,
            [
                ("unready", criteria[0]),
                ("fresh", criteria[1]),
                ("old", criteria[2]),
                ("dear", None)
            ]
        );
    }

    #[test]
    fn pods_of_similar_age_are_ordered_by_uid() {
        let pods =
            vec![pod("z", "n1", Some(20)), pod("y", "n2", Some(10)), pod("x", "n3", Some(30))];
        assert_eq!(order(pods), ["x", "y"]);
    }
}
