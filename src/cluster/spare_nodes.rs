//! Machines that are no part of the cluster until `NodeUp` switches them on. They then join it.

use std::sync::Arc;

use podlab_engine::SimDuration;

use crate::boot::write_host_files;
use crate::signal::Signal;
use crate::{Cluster, NodePool, stand_ins};

/// Each pool has one machine, and is valid beside those of the cluster.
pub fn provide(cluster: &mut Cluster, pools: Vec<NodePool>) {
    cluster.nodes.spares = Arc::new(pools);
}

pub(crate) fn find<'c>(cluster: &'c Cluster, name: &str) -> Option<&'c NodePool> {
    let mut unused =
        cluster.nodes.spares.iter().filter(|it| cluster.nodes.find(&it.name).is_none());
    unused.find(|it| it.name == name)
}

pub(crate) fn start(cluster: &mut Cluster, pool: &NodePool) {
    let catalogue = cluster
        .nodes
        .first()
        .map_or(cluster.workstation().machine(), |it| &it.machine)
        .catalogue()
        .clone();
    let registries = cluster.nodes.first().map(|it| it.machine.registries().clone());
    let number = cluster.spec.worker_count().try_into().expect("there are at most 5,000");
    let index = cluster.nodes.next_index();

    Arc::make_mut(&mut cluster.spec).nodes.push(pool.clone());
    cluster.networking.fabric.place(pool);
    cluster.add_node(&pool.name, cluster.spec.worker_address(number), pool, &[], &catalogue);

    // What holds for all machines is kept by each.
    let machine = &mut cluster.nodes[index].machine;
    write_host_files(&cluster.spec, machine).expect("the other machines have taken them");
    machine.registries_mut().extend(registries.into_iter().flatten());
    if let Some(conducts) = stand_ins::assumed(cluster).map(<[_]>::to_vec) {
        stand_ins::assume(cluster, conducts);
    }

    let actor = cluster.nodes[index].actor;
    cluster.schedule_after(SimDuration::ZERO, Signal::Start { actor, incarnation: 0 });
}
