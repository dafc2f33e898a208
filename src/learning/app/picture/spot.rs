//! What a part of the picture stands for when it is clicked.

use crate::topology_item::TopologyItem;

/// What a click on an area means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Spot {
    Item(TopologyItem),
    /// A client, which is no object of the cluster.
    Client,
}
