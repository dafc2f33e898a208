//! The virtual servers of kube-proxy's IPVS mode, as `ipvsadm -ln` prints them.
//!
//! **Not modelled.** Connections are not counted, and a removed endpoint does not linger with
//! weight 0.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::SortedMap;

use super::ports::ProgrammedPort;

const HEADER: &str = "IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn
";

#[must_use]
pub fn list(ports: &[ProgrammedPort], node: IpAddr) -> String {
    let mut servers = SortedMap::new();
    for port in ports {
        servers.insert((&port.protocol, port.address), (port, port.is_internal_local));
        let ips = port
            .external_ips
            .iter()
            .chain(&port.load_balancer_ips)
            .map(|ip| (*ip, port.address.port()));
        for address in ips.chain(port.node_port.map(|number| (node, number))) {
            servers.insert(
                (&port.protocol, SocketAddr::from(address)),
                (port, port.is_external_local),
            );
        }
    }

    let mut text = HEADER.to_owned();
    for ((protocol, address), (port, is_local)) in servers {
        let flags = port
            .affinity
            .map(|timeout| format!(" persistent {}", timeout.as_secs()))
            .unwrap_or_default();
        text += &format!("{protocol:<4} {address} rr{flags}\n");
        for endpoint in port.endpoints_for(is_local) {
            text += &format!("  -> {endpoint:<28} Masq    1      0          0\n");
        }
    }
    text
}
