//! `ping`: an ICMP echo request takes the same path as a connection, without a port.
//!
//! A Service IP does not reply, as on a real cluster: no kube-proxy rule matches ICMP.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::cri::OutgoingResult;

use crate::networking::connection_path::{PathEnd, Sender};
use crate::networking::traffic::Origin;
use crate::state::Cluster;

/// Bytes of an echo request with its headers.
const PACKET_BYTES: u64 = 84;
/// Time until neighbour resolution fails. Source: Linux, three probes a second apart.
const ARP_TIMEOUT: SimDuration = SimDuration::from_secs(3);

impl Cluster {
    pub(crate) fn ping(&mut self, origin: Origin, sender: &Sender, to: IpAddr) {
        let mut random = self.networking.random.clone();
        let path =
            self.router().connection_path("ICMP", sender, SocketAddr::new(to, 0), &mut random);
        self.networking.random = random;

        let (target, is_machine) = match path.end {
            PathEnd::Arrives(node_index, address) => {
                let is_machine = self.nodes[node_index].config.address == address.ip();
                if !is_machine && self.nodes.find_sandbox(node_index, address).is_none() {
                    return self.send_result(origin, OutgoingResult::NoRoute, ARP_TIMEOUT);
                }
                (Arc::clone(&self.nodes[node_index].name), is_machine)
            }
            PathEnd::ApiServer(control_plane) | PathEnd::Etcd(control_plane) => {
                (Arc::clone(&self.control_plane[control_plane].name), true)
            }
            // A control plane node replies even though nothing listens on the port.
            PathEnd::Refused => {
                let Some(control_plane) = self.control_plane.find_by_ip(to) else { return };
                (Arc::clone(&self.control_plane[control_plane].name), true)
            }
            PathEnd::NoRoute(_) => {
                return self.send_result(origin, OutgoingResult::NoRoute, ARP_TIMEOUT);
            }
            _ => return,
        };

        let Some(delay) = self.transit_time(&path.routing_node, &target, PACKET_BYTES) else {
            return;
        };
        // Every machine on the path counts as a router, unless it is the destination.
        let routers = match (*path.routing_node == *target, is_machine) {
            (true, _) => 0,
            (false, true) => 1,
            (false, false) => 2,
        };
        self.send_result(origin, OutgoingResult::Echo { routers }, delay * 2);
    }
}
