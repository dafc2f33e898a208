//! `ping`: an ICMP echo request takes the same path as a connection, without a port.
//!
//! A Service IP does not reply, as on a real cluster: no kube-proxy rule matches ICMP.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_machine::cri::OutgoingResult;

use super::connection_path::{PathEnd, Sender};
use super::dispatch::ARP_TIMEOUT;
use super::hop::Origin;
use super::traffic::Traffic;

/// Bytes of an echo request with its headers.
const PACKET_BYTES: u64 = 84;

pub(super) fn send(origin: Origin, sender: &Sender, to: IpAddr, traffic: &mut Traffic<'_>) {
    let path = traffic.find_path("ICMP", sender, SocketAddr::new(to, 0));
    let router = traffic.router();

    let (target, is_machine) = match path.end {
        PathEnd::Arrives(index, address) => {
            let node = &router.nodes[index];
            let is_machine = node.config.address == address.ip();
            if !is_machine && router.nodes.find_sandbox(index, address).is_none() {
                return traffic.send_result(origin, OutgoingResult::NoRoute, ARP_TIMEOUT);
            }
            (Arc::clone(&node.name), is_machine)
        }
        PathEnd::ApiServer(host) | PathEnd::Etcd(host) => {
            (Arc::clone(&router.control_plane[host].name), true)
        }
        // A control plane node replies even though nothing listens on the port.
        PathEnd::Refused => {
            let Some(host) = router.control_plane.find_by_ip(to) else { return };
            (Arc::clone(&router.control_plane[host].name), true)
        }
        PathEnd::NoRoute(_) => {
            return traffic.send_result(origin, OutgoingResult::NoRoute, ARP_TIMEOUT);
        }
        _ => return,
    };

    let Some(delay) = traffic.networking.transit_time(&path.routing_node, &target, PACKET_BYTES)
    else {
        return;
    };
    // Every machine on the path counts as a router, unless it is the destination.
    let routers = match (*path.routing_node == *target, is_machine) {
        (true, _) => 0,
        (false, true) => 1,
        (false, false) => 2,
    };
    traffic.send_result(origin, OutgoingResult::Echo { routers }, delay * 2);
}
