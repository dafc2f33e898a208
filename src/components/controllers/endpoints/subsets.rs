//! The subsets of an Endpoints object: addresses with the same ports, in the canonical order.
//!
//! Models `pkg/api/v1/endpoints/util.go`, `RepackSubsets`, and `truncateEndpoints`.

use std::sync::Arc;

use podlab_engine::{Sort, SortedMap};
use podlab_model::core::{EndpointAddress, EndpointPort, EndpointSubset, ObjectReference, Service};
use podlab_model::{Meta, Pod, go_dump};

use crate::endpointslice::endpoint;

/// The most addresses in one object. Source: `maxCapacity`.
pub(crate) const CAPACITY: usize = 1000;

/// Two Pods can have the same IP address, as on the host network.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct AddressKey {
    ip: String,
    pod_uid: String,
}

/// An address of a subset.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Member {
    /// Its place among all addresses.
    index: usize,
    is_ready: bool,
}

/// Addresses with their ports, from which subsets are built.
#[derive(Clone, Debug, Default)]
pub struct Addresses {
    entries: SortedMap<AddressKey, Arc<Entry>>,
    /// Every port seen so far, with its hash.
    ports: Vec<(EndpointPort, u128)>,
}

#[derive(Clone, Debug)]
struct Entry {
    address: EndpointAddress,
    /// By the hash of the port; `None` for an address without ports.
    is_ready: SortedMap<Option<u128>, bool>,
}

impl Addresses {
    pub(crate) fn add_pod(&mut self, service: &Service, pod: &Pod) {
        let publishes = endpoint::publishes_not_ready(service);
        // Unlike a slice, this API cannot mark an address as terminating, so it is left out.
        if !endpoint::is_eligible(pod) || (!publishes && pod.metadata.is_terminating()) {
            return;
        }

        let spec = service.spec.as_ref();
        let is_headless = spec.and_then(|spec| spec.cluster_ip.as_deref()) == Some("None");
        let has_ports =
            spec.and_then(|spec| spec.ports.as_ref()).is_some_and(|ports| !ports.is_empty());
        let ports = endpoint::ports(service, pod).into_iter().map(|port| EndpointPort {
            name: port.name.filter(|name| !name.is_empty()),
            port: port.port.unwrap_or(0),
            protocol: port.protocol,
            app_protocol: port.app_protocol,
        });
        let ports: Vec<_> = ports.collect();

        // A headless Service may have no ports: DNS needs only the addresses.
        if !ports.is_empty() || (is_headless && !has_ports) {
            let hashes = self.hashes(&ports);
            self.add(address(pod, service), &hashes, publishes || pod.is_ready());
        }
    }

    pub(crate) fn remove_pod(&mut self, pod: &Pod) {
        let key = AddressKey { ip: pod.ip().to_owned(), pod_uid: pod.metadata.uid().to_owned() };
        self.entries.remove(&key);
    }

    /// The canonical subsets, cut to [`CAPACITY`], and whether addresses were left out.
    #[must_use]
    pub(crate) fn truncated(&self) -> (Vec<EndpointSubset>, bool) {
        truncated(self.subsets(CAPACITY + 1))
    }

    fn hashes(&mut self, ports: &[EndpointPort]) -> Vec<Option<u128>> {
        if ports.is_empty() {
            return vec![None];
        }
        ports.iter().map(|port| Some(self.hash(port))).collect()
    }

    /// Hashing a port is slow, and all Pods have the same few.
    fn hash(&mut self, port: &EndpointPort) -> u128 {
        if let Some((_, hash)) = self.ports.iter().find(|(seen, _)| seen == port) {
            return *hash;
        }

        let hash = hash_of_port(port);
        self.ports.push((port.clone(), hash));
        hash
    }

    fn add(&mut self, address: EndpointAddress, ports: &[Option<u128>], is_ready: bool) {
        let pod_uid =
            address.target_ref.as_ref().and_then(|target| target.uid.clone()).unwrap_or_default();
        let entry = self.entries.entry(AddressKey { ip: address.ip.clone(), pod_uid });
        let entry = Arc::make_mut(
            entry.or_insert_with(|| Arc::new(Entry { address, is_ready: SortedMap::new() })),
        );
        for port in ports {
            // An address that is not ready in one subset is not ready at all.
            *entry.is_ready.entry(*port).or_insert(true) &= is_ready;
        }
    }

    /// The lists of a single subset end at `limit`. Several subsets are complete, since their order
    /// depends on it.
    fn subsets(&self, limit: usize) -> Vec<EndpointSubset> {
        let entries: Vec<_> = self.entries.values().collect();
        let mut by_port: SortedMap<Option<u128>, Vec<Member>> = SortedMap::new();
        for (index, entry) in entries.iter().enumerate() {
            for (port, is_ready) in &entry.is_ready {
                by_port.entry(*port).or_default().push(Member { index, is_ready: *is_ready });
            }
        }

        // Ports that have the same addresses share a subset.
        let mut by_members: SortedMap<Vec<Member>, Vec<EndpointPort>> = SortedMap::new();
        for (hash, members) in by_port {
            let port = self.ports.iter().find(|(_, other)| Some(*other) == hash);
            by_members.entry(members).or_default().extend(port.map(|(port, _)| port.clone()));
        }

        let limit = if by_members.len() == 1 { limit } else { entries.len() };
        let mut packed = Vec::new();
        for (members, ports) in by_members {
            packed.push(EndpointSubset {
                addresses: addresses_of(&members, true, limit, &entries),
                not_ready_addresses: addresses_of(&members, false, limit, &entries),
                ports: Some(ports).filter(|ports| !ports.is_empty()),
            });
        }
        packed.stable_sort_by_key(hash_of_subset);
        packed
    }
}

/// The first `limit` addresses of the members with this readiness; `None` if there is none.
fn addresses_of(
    members: &[Member],
    is_ready: bool,
    limit: usize,
    entries: &[&Arc<Entry>],
) -> Option<Vec<EndpointAddress>> {
    // Collected first, so that the large list is allocated once and with its exact size.
    let chosen: Vec<_> =
        members.iter().filter(|member| member.is_ready == is_ready).take(limit).collect();
    if chosen.is_empty() {
        return None;
    }
    Some(chosen.iter().map(|member| entries[member.index].address.clone()).collect())
}

fn address(pod: &Pod, service: &Service) -> EndpointAddress {
    let slice = endpoint::endpoint(pod, None, service);
    EndpointAddress {
        ip: pod.ip().to_owned(),
        node_name: Some(pod.node_name().to_owned()).filter(|node| !node.is_empty()),
        hostname: slice.hostname,
        target_ref: Some(ObjectReference {
            kind: Some("Pod".into()),
            namespace: pod.metadata.common().namespace.clone(),
            name: Some(pod.metadata.name().to_owned()),
            uid: Some(pod.metadata.uid().to_owned()),
            ..ObjectReference::default()
        }),
    }
}

/// The canonical form of a list of subsets: addresses with the same ports are in one subset, and
/// everything is sorted.
#[must_use]
pub(crate) fn repack(subsets: &[EndpointSubset]) -> Vec<EndpointSubset> {
    let mut all = Addresses::default();
    for subset in subsets {
        let ports = all.hashes(subset.ports.as_deref().unwrap_or_default());
        for (addresses, is_ready) in
            [(&subset.addresses, true), (&subset.not_ready_addresses, false)]
        {
            for address in addresses.iter().flatten() {
                all.add(address.clone(), &ports, is_ready);
            }
        }
    }
    all.subsets(all.entries.len())
}

/// Ports and subsets are sorted by these hashes.
fn hash_of_port(port: &EndpointPort) -> u128 {
    let port = serde_json::to_value(port).expect("a port is valid JSON");
    go_dump::fnv128a(go_dump::dump("v1.EndpointPort", &port).as_bytes())
}

fn hash_of_subset(subset: &EndpointSubset) -> u128 {
    let subset = serde_json::to_value(subset).expect("a subset is valid JSON");
    go_dump::fnv128a(go_dump::dump("v1.EndpointSubset", &subset).as_bytes())
}

#[must_use]
pub fn count(subsets: &[EndpointSubset]) -> usize {
    subsets.iter().map(|subset| len(&subset.addresses) + len(&subset.not_ready_addresses)).sum()
}

fn len(addresses: &Option<Vec<EndpointAddress>>) -> usize {
    addresses.as_ref().map_or(0, Vec::len)
}

/// Cuts the list to the allowed size: ready addresses first, in proportion to the size of the
/// subsets. Also returns whether addresses were left out.
#[must_use]
pub(crate) fn truncated(mut subsets: Vec<EndpointSubset>) -> (Vec<EndpointSubset>, bool) {
    let ready: usize = subsets.iter().map(|subset| len(&subset.addresses)).sum();
    let unready = count(&subsets) - ready;
    if ready + unready <= CAPACITY {
        return (subsets, false);
    }

    let cuts_ready = ready > CAPACITY;
    let (room, total) = if cuts_ready { (CAPACITY, ready) } else { (CAPACITY - ready, unready) };
    let mut left = room;
    for subset in &mut subsets {
        let list = if cuts_ready { &mut subset.addresses } else { &mut subset.not_ready_addresses };
        let share = (len(list) * room).div_ceil(total.max(1)).min(left);
        if let Some(list) = list {
            list.truncate(share);
        }
        left -= len(list);
        if cuts_ready {
            subset.not_ready_addresses = None;
        }
    }
    (subsets, true)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn subsets(value: serde_json::Value) -> Vec<EndpointSubset> {
        podlab_model::from_value(value).unwrap_or_default()
    }

    #[test]
    fn addresses_with_the_same_ports_share_a_subset() {
        let loose = subsets(json!([
            {"addresses": [{"ip": "10.0.0.2"}], "ports": [{"port": 80, "protocol": "TCP"}]},
            {"addresses": [{"ip": "10.0.0.1"}], "ports": [{"port": 80, "protocol": "TCP"}]},
            {"notReadyAddresses": [{"ip": "10.0.0.3"}], "ports": [{"port": 80, "protocol": "TCP"}]}]));
        let packed = subsets(json!([{
            "addresses": [{"ip": "10.0.0.1"}, {"ip": "10.0.0.2"}], "notReadyAddresses": [{"ip": "10.0.0.3"}],
            "ports": [{"port": 80, "protocol": "TCP"}]}]));
        assert_eq!(repack(&loose), packed);
        assert_eq!(repack(&packed), packed);
    }

    #[test]
    fn endpoints_are_truncated_at_a_thousand() {
        let many: Vec<_> =
            (0..1200).map(|n| json!({"ip": format!("10.0.{}.{}", n / 200, n % 200)})).collect();
        let (cut, is_cut) = truncated(subsets(json!([{"addresses": many}])));
        assert!(is_cut);
        assert_eq!(count(&cut), CAPACITY);
    }

    #[test]
    fn copying_only_what_fits_gives_the_same_subsets() {
        for ready in [0, 100, 1000, 1001, 1200] {
            let mut all = Addresses::default();
            for number in 0..1200 {
                all.add(
                    EndpointAddress { ip: number.to_string(), ..EndpointAddress::default() },
                    &[None],
                    number < ready,
                );
            }
            assert_eq!(all.truncated(), truncated(all.subsets(1200)));
        }
    }
}
