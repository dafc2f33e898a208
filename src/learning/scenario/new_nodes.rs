//! The machines that a timeline adds with `addNodes`, and those that a user can add to a sandbox.

use podlab_cluster::{Cluster, ClusterSpec, NodePool, Setup};
use podlab_engine::{SortedMap, SortedSet};

use crate::Scenario;
use crate::format::{NewNodes, ScenarioSpec};
use crate::load_failure::Flaw;

/// podlab's own limit for one timeline.
const NODES_MAX: u64 = 100;
/// How many nodes a user can add by hand.
const SPARES: usize = 9;

/// The name of the node that a user adds next. `Fault::NodeUp` makes it join the cluster.
#[must_use]
pub fn next_spare(scenario: &Scenario, cluster: &Cluster) -> Option<String> {
    let mut names = spares(scenario).into_iter().map(|pool| pool.name);
    names.find(|name| cluster.node(name).is_none())
}

/// Their names follow those of the timeline's nodes, as if each were one more `addNodes: 1`.
pub(crate) fn spares(scenario: &Scenario) -> Vec<NodePool> {
    let cluster = &scenario.spec().cluster;
    if !scenario.is_free_play() || !can_grow(cluster) {
        return Vec::new();
    }

    let mut taken = SortedSet::from_iter(all(scenario.spec()).into_iter().map(|pool| pool.name));
    taken.extend(cluster.control_plane_names().chain(cluster.worker_names()));
    machines_like(&pool_of(&NewNodes::Count(1), cluster), SPARES, &mut taken)
}

/// Each as a pool of one.
pub(crate) fn all(spec: &ScenarioSpec) -> Vec<NodePool> {
    by_entry(spec).into_values().flatten().collect()
}

/// Those of all the repeats of each entry. Their names go on where the numbers of their pool end.
pub(crate) fn by_entry(spec: &ScenarioSpec) -> SortedMap<usize, Vec<NodePool>> {
    let (mut machines, mut taken) = (SortedMap::new(), SortedSet::new());
    for (index, entry) in spec.timeline.iter().enumerate() {
        let Some(wanted) = &entry.add_nodes else { continue };
        taken.extend(spec.cluster.control_plane_names().chain(spec.cluster.worker_names()));

        let pool = pool_of(wanted, &spec.cluster);
        let count = (pool.count * entry.times.unwrap_or(1)) as usize;
        machines.insert(index, machines_like(&pool, count, &mut taken));
    }
    machines
}

fn machines_like(pool: &NodePool, count: usize, taken: &mut SortedSet<String>) -> Vec<NodePool> {
    let stem = pool.name.trim_end_matches(|it: char| it.is_ascii_digit() || it == '-');
    let names = pool.names().chain((1..).map(|number| format!("{stem}-{number}")));
    let free = names.filter(|name| taken.insert(name.clone())).take(count);
    free.map(|name| NodePool { name, count: 1, keeps_name: true, ..pool.clone() }).collect()
}

fn can_grow(cluster: &ClusterSpec) -> bool {
    cluster.profile.is_none() && cluster.hall.is_none() && !cluster.is_bare()
}

fn pool_of(wanted: &NewNodes, cluster: &ClusterSpec) -> NodePool {
    match wanted {
        NewNodes::Count(count) => {
            let first = cluster.nodes.first().cloned().unwrap_or_default();
            NodePool { count: *count, setup: Setup::Joined, ..first }
        }
        NewNodes::Pool(pool) => NodePool::clone(pool),
    }
}

pub(crate) fn flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    let mut total = 0;
    spec.timeline.iter().enumerate().find_map(|(index, entry)| {
        let (cluster, pool) = (&spec.cluster, pool_of(entry.add_nodes.as_ref()?, &spec.cluster));
        total += u64::from(pool.count) * u64::from(entry.times.unwrap_or(1));

        let message = if !can_grow(cluster) {
            "adding nodes to a hall, a profile or bare machines is not modelled".to_owned()
        } else if pool.count == 0 || total > NODES_MAX {
            format!("a timeline adds from 1 to {NODES_MAX} nodes")
        } else if pool.setup != Setup::Joined {
            "these nodes join by themselves, so they take no `setup`".to_owned()
        } else {
            ClusterSpec { nodes: vec![pool], ..ClusterSpec::default() }.check().err()?.to_string()
        };
        let hint =
            "for example: addNodes: 1, or addNodes: {name: large, allocatable: {cpu: \"8\"}}"
                .to_owned();
        Some(Flaw {
            pointer: format!("/spec/timeline/{index}/addNodes"),
            message,
            hint: Some(hint),
        })
    })
}
