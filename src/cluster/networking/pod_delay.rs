//! The delay of the failure `slow`, for which a real cluster needs `tc` or a chaos tool.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_model::Meta;

use crate::nodes::node::ClusterNode;

const ANNOTATION: &str = "podlab.dev/delay";
const DELAY_MAX: SimDuration = SimDuration::from_secs(60);

/// How much later a request reaches the Pod with this address.
pub(super) fn at(node: &ClusterNode, address: IpAddr) -> Option<SimDuration> {
    let mut own =
        node.kubelet.workers().filter(|it| it.last_ip == Some(address) && it.sandbox.is_some());
    let delay = own.find_map(|it| it.pod.metadata.annotation(ANNOTATION))?;
    Some(SimDuration::parse(delay)?.min(DELAY_MAX))
}
