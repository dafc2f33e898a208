//! Allocation of cluster IPs and node ports. Each is an etcd key held by one Service and written in
//! the transaction that stores the Service. (Upstream allocates them one by one in separate objects
//! and bitmaps, and rolls back on failure.)
//!
//! Source: `pkg/registry/core/service/ipallocator`, `portallocator`,
//! `pkg/registry/core/service/storage/alloc.go`.

use std::net::Ipv4Addr;

use podlab_engine::{CauseId, SimTime, SortedMap, SortedSet, Stream};
use podlab_etcd::{Compare, Condition, Key, KeyRange, Op, Revision, Store, Txn};
use podlab_model::core::{Service, ServiceSpec};
use podlab_model::{Kind, Meta, Object};

use super::field_errors::Errors;
use super::port_range::PortRange;
use super::registry::ServiceSpecExt;
use super::service_addresses;
use super::status::Status;
use super::storage_key;
use super::stored::{Record, Stored};

/// `--service-cluster-ip-range=10.96.0.0/12`.
pub(super) const NETWORK: Ipv4Addr = Ipv4Addr::new(10, 96, 0, 0);
pub(super) const PREFIX_LENGTH: u32 = 12;
const ADDRESS_COUNT: u64 = 1 << (32 - PREFIX_LENGTH);
/// The lower addresses are reserved for static assignment: min(max(16, size/16), 256).
const STATIC_BAND: u64 = 256;
/// How often a random choice is tried before the range is searched from its start.
const RANDOM_ATTEMPTS: usize = 64;

/// The keys that one write of a Service allocates and releases.
#[derive(Clone, Debug, Default)]
pub(super) struct AllocationChanges {
    allocated: Vec<Key>,
    /// Written under their keys, in place of a bare allocation record.
    objects: SortedMap<Key, Object>,
    released: Vec<Key>,
}

impl AllocationChanges {
    /// For the deletion of a Service: all that it holds.
    pub(super) fn released_by(service: &Service) -> Self {
        Self { released: allocated_keys(service).into_iter().collect(), ..Self::default() }
    }

    /// Adds them to the transaction that writes `holder`. No newly allocated key may exist yet.
    pub(super) fn add_to(&self, txn: &mut Txn<Stored>, holder: &Stored) {
        if self.allocated.is_empty() && self.released.is_empty() {
            return;
        }

        // If another Service takes a key first, the whole transaction fails.
        let absent = Condition::ModRevision(Revision::NONE);
        txn.compare.extend(
            self.allocated.iter().map(|key| Compare { key: key.clone(), condition: absent }),
        );
        txn.success.extend(self.ops(holder.cause()));
    }

    pub(super) fn ops(&self, cause: CauseId) -> impl Iterator<Item = Op<Stored>> {
        let puts = self.allocated.iter().map(move |key| {
            let record = match self.objects.get(key) {
                Some(object) => Record::Object(object.clone()),
                None => Record::Allocation,
            };
            Op::Put { key: key.clone(), value: Stored::new(record, cause), lease: None }
        });
        let deletes = self.released.iter().map(|key| Op::Delete(KeyRange::Key(key.clone())));
        puts.chain(deletes)
    }
}

/// Fills in a missing cluster IP and node ports, and computes the changes relative to `old`.
///
/// # Errors
/// 422 if a requested address or port is taken or out of range, 500 if no port is left.
pub(super) fn allocate(
    service: &mut Service,
    old: Option<&Service>,
    range: PortRange,
    store: &Store<Stored>,
    random: &mut Stream,
    now: SimTime,
) -> Result<AllocationChanges, Box<Status>> {
    let before = old.map(allocated_keys).unwrap_or_default();
    let mut errors = Errors::default();
    let name = service.metadata.name().to_owned();
    if let Some(spec) = &mut service.spec {
        check_families(spec, &mut errors);
        if !errors.is_empty() {
            return Err(Box::new(errors.into_status(Kind::Service, &name)));
        }
        allocate_cluster_ip(spec, &before, store, random, &mut errors);
        NodePorts { range, held: &before, store }.allocate(spec, random, &mut errors)?;
    }
    if !errors.is_empty() {
        return Err(Box::new(errors.into_status(Kind::Service, &name)));
    }

    let after = allocated_keys(service);
    let mut allocated: SortedSet<Key> = after.difference(&before).cloned().collect();

    // A new cluster IP brings its API objects, which are written in the same transaction.
    let address = service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref());
    let new_address =
        address.filter(|address| allocated.contains(&storage_key::cluster_ip(address)));
    let objects: SortedMap<Key, Object> = new_address
        .into_iter()
        .flat_map(|address| service_addresses::objects(service, address, now))
        .map(|object| (storage_key::for_object(object.kind(), "", object.name()), object))
        .filter(|(key, _)| store.get(key).is_none())
        .collect();
    allocated.extend(objects.keys().cloned());

    Ok(AllocationChanges {
        allocated: allocated.into_iter().collect(),
        objects,
        released: before.difference(&after).cloned().collect(),
    })
}

/// The etcd keys of the address and the ports that a Service holds.
fn allocated_keys(service: &Service) -> SortedSet<Key> {
    let Some(spec) = &service.spec else { return SortedSet::new() };
    let mut keys = SortedSet::new();
    if let Some(address) = spec.cluster_ip.as_deref()
        && !matches!(address, "" | "None")
    {
        keys.insert(storage_key::cluster_ip(address));
    }

    let node_ports = spec.ports.iter().flatten().filter_map(|port| port.node_port);
    for port in node_ports.chain(spec.health_check_node_port) {
        if port != 0 {
            keys.insert(storage_key::node_port(port));
        }
    }
    keys
}

/// The cluster is single-stack IPv4. Source: `alloc.go`, `initIPFamilyFields`.
fn check_families(spec: &ServiceSpec, errors: &mut Errors) {
    // A headless Service without a selector gets no address, so it may name any family.
    let is_headless_without_selector = spec.cluster_ip.as_deref() == Some("None")
        && spec.selector.as_ref().is_none_or(|selector| selector.is_empty());
    if is_headless_without_selector {
        return;
    }

    if let Some(policy) =
        spec.ip_family_policy.as_deref().filter(|policy| *policy == "RequireDualStack")
    {
        errors.invalid(
            "spec.ipFamilyPolicy",
            policy,
            "this cluster is not configured for dual-stack services",
        );
    }

    for (index, family) in
        spec.ip_families.iter().flatten().enumerate().filter(|(_, family)| *family != "IPv4")
    {
        errors.invalid(
            format_args!("spec.ipFamilies[{index}]"),
            family.as_str(),
            "not configured on this cluster",
        );
    }
}

/// `held` are the keys that the Service holds already.
fn allocate_cluster_ip(
    spec: &mut ServiceSpec,
    held: &SortedSet<Key>,
    store: &Store<Stored>,
    random: &mut Stream,
    errors: &mut Errors,
) {
    if !spec.needs_cluster_ip() {
        return;
    }
    if let Some(given) = spec.cluster_ip.as_deref().filter(|address| !address.is_empty()) {
        // A Service keeps its address even if the range has been deleted since.
        if !held.contains(&storage_key::cluster_ip(given)) {
            check_requested_address(given, store, errors);
        }
        return;
    }

    // All draws are made up front, so that their number does not depend on what is taken.
    let choices: Vec<u64> = (0..RANDOM_ATTEMPTS)
        .map(|_| STATIC_BAND + 1 + random.below(ADDRESS_COUNT - STATIC_BAND - 2))
        .collect();

    // Fall back to a linear search, with the static band last.
    let mut offsets =
        choices.into_iter().chain(STATIC_BAND + 1..ADDRESS_COUNT - 1).chain(1..=STATIC_BAND);
    let is_free = |key: &Key| store.get(key).is_none() || held.contains(key);
    let chosen = offsets.find(|offset| is_free(&storage_key::cluster_ip(&address_at(*offset))));

    match chosen.map(address_at) {
        Some(address) => {
            spec.cluster_ips = Some(vec![address.clone()]);
            spec.cluster_ip = Some(address);
        }
        None => errors.invalid(
            "spec.clusterIPs",
            serde_json::json!([]),
            "failed to allocate a serviceIP: range is full",
        ),
    }
}

fn check_requested_address(given: &str, store: &Store<Stored>, errors: &mut Errors) {
    let Ok(address) = given.parse::<Ipv4Addr>() else {
        let detail = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
        errors.invalid("spec.clusterIPs[0]", given, detail);
        return;
    };

    let reason = if !in_range(address) && !service_addresses::is_in_added_range(address, store) {
        "the provided network does not match the current range"
    } else if store.get(&storage_key::cluster_ip(given)).is_some() {
        "provided IP is already allocated"
    } else {
        return;
    };
    let detail = format!("failed to allocate IP {given}: {reason}");
    errors.invalid("spec.clusterIPs", serde_json::json!([given]), detail);
}

/// The node ports from which one Service can have its own.
struct NodePorts<'a> {
    range: PortRange,
    /// The keys that the Service holds already.
    held: &'a SortedSet<Key>,
    store: &'a Store<Stored>,
}

impl NodePorts<'_> {
    fn allocate(
        &self,
        spec: &mut ServiceSpec,
        random: &mut Stream,
        errors: &mut Errors,
    ) -> Result<(), Box<Status>> {
        let needs_node_ports = spec.needs_node_ports();
        let spec_may_have_ports = spec.may_have_node_ports();

        // The Service's earlier ports are not in the store yet, so they are checked separately.
        let mut own_ports = SortedSet::new();
        let mut own_numbers = SortedSet::new();
        for (index, port) in spec.ports.iter_mut().flatten().enumerate() {
            let field = format!("spec.ports[{index}].nodePort");
            let given = port.node_port.unwrap_or(0);
            if given != 0 && !spec_may_have_ports {
                errors.forbidden(&field, "may not be used when `type` is 'ClusterIP'");
            } else if given != 0 {
                // Two ports may have the same number if their protocols differ.
                let shared = own_ports.contains(&(given, port.protocol.clone()));
                self.check_requested(given, shared, &field, errors);
            } else if needs_node_ports {
                port.node_port = Some(self.choose(&own_numbers, random)?);
            }
            own_ports.extend(port.node_port.map(|number| (number, port.protocol.clone())));
            own_numbers.extend(port.node_port);
        }

        // On this port load balancers check whether a node has a local endpoint.
        if spec.needs_health_check() {
            match spec.health_check_node_port.filter(|given| *given != 0) {
                Some(given) => {
                    let shared = own_numbers.contains(&given);
                    self.check_requested(given, shared, "spec.healthCheckNodePort", errors);
                }
                None => spec.health_check_node_port = Some(self.choose(&own_numbers, random)?),
            }
        }
        Ok(())
    }

    /// `shared` says that another port of the same Service has this number already.
    fn check_requested(&self, given: i32, shared: bool, field: &str, errors: &mut Errors) {
        // A Service keeps a port that it got before the range was changed.
        if !self.range.contains(given) && !self.held.contains(&storage_key::node_port(given)) {
            let detail = format!(
                "provided port is not in the valid range. The range of valid ports is {}",
                self.range
            );
            errors.invalid(field, given, detail);
        } else if shared || !self.is_free(given) {
            errors.invalid(field, given, "provided port is already allocated");
        }
    }

    fn choose(&self, taken: &SortedSet<i32>, random: &mut Stream) -> Result<i32, Box<Status>> {
        // As for addresses, all draws are made up front.
        let mut candidates = self.range.candidates(RANDOM_ATTEMPTS, random);
        candidates.find(|port| self.is_free(*port) && !taken.contains(port)).ok_or_else(|| {
            Box::new(Status::internal("failed to allocate a nodePort: range is full"))
        })
    }

    fn is_free(&self, port: i32) -> bool {
        let key = storage_key::node_port(port);
        self.store.get(&key).is_none() || self.held.contains(&key)
    }
}

/// The first and the last address of the range are never given out.
fn in_range(address: Ipv4Addr) -> bool {
    let offset = u64::from(u32::from(address)).wrapping_sub(u64::from(u32::from(NETWORK)));
    (1..ADDRESS_COUNT - 1).contains(&offset)
}

fn address_at(offset: u64) -> String {
    Ipv4Addr::from(u32::from(NETWORK) + offset as u32).to_string()
}
