//! Puts images onto nodes beforehand, so that it no longer matters where a Pod is scheduled.

use crate::state::Cluster;

/// Gives an image to every node that has power and lacks it, as if it had been pulled earlier.
/// Returns whether there was such a node. An image that no registry has stays where it is.
pub fn cache_image(cluster: &mut Cluster, image: &str) -> bool {
    let mut has_changed = false;
    for index in cluster.nodes.indices() {
        let node = &cluster.nodes[index];
        if cluster.is_on(&node.name) && matches!(node.machine.image_status(image), Ok(None)) {
            has_changed |= cluster.nodes[index].machine.preload_image(image).is_ok();
        }
    }
    has_changed
}
