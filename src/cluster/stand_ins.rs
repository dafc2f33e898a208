//! Tells the stand-ins of all nodes what an experiment assumes of them.

use std::sync::Arc;

use podlab_machine::runtime::stand_in::{self, Conduct};

use crate::state::Cluster;

pub fn assume(cluster: &mut Cluster, conducts: Vec<Conduct>) {
    let conducts = Arc::from(conducts);
    for index in cluster.nodes.indices() {
        stand_in::assume(&mut cluster.nodes[index].machine, &conducts);
    }
}

/// `None` until something has been assumed.
#[must_use]
pub fn assumed(cluster: &Cluster) -> Option<&[Conduct]> {
    stand_in::assumed(&cluster.nodes.iter().next()?.machine)
}
