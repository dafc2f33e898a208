//! What the workstation can resolve and reach, and what it tells the learner of the rest.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord, RecordType};

use crate::internet;
use crate::networking::connection_path::Router;

/// The stub of systemd-resolved, as on Ubuntu.
pub(super) const RESOLVER: IpAddr = IpAddr::V4(Ipv4Addr::new(127, 0, 0, 53));

/// The local resolver knows the cluster's machines, and the few servers of the internet.
pub(super) fn resolve(
    name: &str,
    record: RecordType,
    router: Router<'_>,
    is_on_internet: bool,
) -> DnsOutcome {
    let machine = router.address_of(&name.to_ascii_lowercase());
    let Some(address) = machine.or(is_on_internet.then_some(internet::ADDRESS)) else {
        return DnsOutcome::NoSuchName(Vec::new());
    };

    let found = DnsRecord { name: name.to_owned(), data: DnsData::Address(address) };
    DnsOutcome::Records(if record == RecordType::A { vec![found] } else { Vec::new() })
}

/// Why a name has no address here, and what would work.
pub(super) fn explain_unknown_name(name: &str, is_service: bool) -> String {
    if is_service {
        return format!(
            "podlab: {name} is a name in the cluster's DNS, which only Pods use. Ask from a Pod \
             (kubectl run tmp --rm -i --restart=Never --image=busybox -- wget -qO- {name}), or use \
             kubectl port-forward."
        );
    }
    format!(
        "podlab: the workstation has no internet. It knows the cluster's machines, and the names \
         in /etc/hosts; {name} is not among them."
    )
}

/// Why nothing will answer at an address, and what would work; `None` if it can be reached.
pub(super) fn explain_unreachable(to: SocketAddr, router: Router<'_>) -> Option<String> {
    let ip = to.ip();
    if router.entry_node(ip).is_some() {
        return None;
    }

    let services = &router.networking.services;
    let (owner, target) = if let Some((namespace, name)) = services.table().by_ip(ip) {
        (format!("the Service {name}"), format!("-n {namespace} svc/{name}"))
    } else if services.node_by_pod_ip(ip).is_some() {
        ("a Pod".to_owned(), "pod/NAME".to_owned())
    } else {
        return Some(format!(
            "podlab: {ip} will not answer: the workstation has no internet, and reaches only the \
             cluster's machines and load balancers."
        ));
    };

    // An echo request has no port.
    let port = if to.port() == 0 { 80 } else { to.port() };
    Some(format!(
        "podlab: {ip} will not answer: it is the address of {owner}, which has no route from \
         outside the cluster. Use kubectl port-forward {target} 8080:{port}, a NodePort, or ask \
         from a Pod or a node."
    ))
}
