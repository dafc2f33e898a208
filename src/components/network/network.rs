//! The Services, endpoints and nodes as watched by kube-proxy and the cluster DNS.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_client::{Component, Ctx, Delta, Incoming, Informer};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::core::{Node, Service};
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, Resource, well_known};

use super::endpoint::{Endpoints, SliceIndex};
use super::proxy::affinity::AffinityTable;
use super::proxy::conntrack::Conntrack;
use super::proxy::cost::{Cost, RuleSetSize};
use super::proxy::{Choice, Mode, ProxySpec};
use super::removed_endpoints::{RemovedEndpoint, RemovedEndpoints};
use super::service_table::{ServiceName, ServiceTable, Version};

/// The domain of the cluster. Source: kubeadm's default `networking.dnsDomain`.
pub const CLUSTER_DOMAIN: &str = "cluster.local";
/// The address of `kube-dns`. Source: kubeadm gives DNS the tenth address of the Service network
/// 10.96.0.0/12.
pub const CLUSTER_DNS: IpAddr = IpAddr::V4(std::net::Ipv4Addr::new(10, 96, 0, 10));
/// kube-proxy leaves a Service with this label to another proxy. Source: `LabelServiceProxyName`.
const PROXY_NAME_LABEL: &str = "service.kubernetes.io/service-proxy-name";
/// The endpoints of a typical Service, as in the default of `podlab proxies`.
const TYPICAL_ENDPOINTS: u64 = 10;

/// One cache for the kube-proxies of all nodes. They differ only in how far they lag behind it.
#[derive(Clone, Debug)]
pub struct Network {
    services: Informer,
    slices: Informer,
    nodes: Informer,
    table: ServiceTable,
    removed_endpoints: RemovedEndpoints,
    slice_index: SliceIndex,
    node_by_ip: SortedMap<IpAddr, Arc<str>>,
    /// Nodes by Pod CIDR, keyed by the first three octets of the /24.
    node_by_range: SortedMap<[u8; 3], Arc<str>>,
    zones: SortedMap<Arc<str>, Arc<str>>,
    proxy: ProxySpec,
    /// The mode with which each node last started a kube-proxy Pod.
    started_modes: SortedMap<Arc<str>, Mode>,
    /// The maximum delay of one kube-proxy, from when a sync is due.
    lag: SimDuration,
    /// When the latest sync was due, or will be.
    last_sync: Option<SimTime>,
    /// The stop times of kube-proxies that are down; their rules are frozen.
    stopped: SortedMap<Arc<str>, SimTime>,
    affinity: AffinityTable,
    pub conntrack: Conntrack,
}

impl Network {
    /// A network whose kube-proxies need up to `lag` to catch up.
    #[must_use]
    pub fn new(lag: SimDuration, proxy: ProxySpec) -> Self {
        Self {
            services: Informer::new(0, Kind::Service),
            slices: Informer::new(1, Kind::EndpointSlice),
            nodes: Informer::new(2, Kind::Node),
            table: ServiceTable::default(),
            removed_endpoints: RemovedEndpoints::default(),
            slice_index: SliceIndex::default(),
            node_by_ip: SortedMap::new(),
            node_by_range: SortedMap::new(),
            zones: SortedMap::new(),
            conntrack: Conntrack::new(proxy.conntrack_max),
            proxy,
            started_modes: SortedMap::new(),
            lag,
            last_sync: None,
            stopped: SortedMap::new(),
            affinity: AffinityTable::default(),
        }
    }

    #[must_use]
    pub fn proxy(&self) -> &ProxySpec {
        &self.proxy
    }

    pub(super) fn affinity(&self) -> &AffinityTable {
        &self.affinity
    }

    /// Updates the node's affinity and round-robin state after an endpoint was chosen.
    pub fn record_choice(
        &mut self,
        choice: &Choice,
        client: (Option<IpAddr>, Option<u16>),
        now: SimTime,
    ) {
        self.affinity.record(choice, client, now);
    }

    /// Stops a node's kube-proxy. Its rules remain but are no longer updated.
    pub fn stop_proxy(&mut self, node: &Arc<str>, now: SimTime) {
        // Stopping it again must not move the instant at which its rules froze.
        self.stopped.entry(Arc::clone(node)).or_insert(now);
    }

    /// Restarts a node's kube-proxy, which catches up at once.
    pub fn start_proxy(&mut self, node: &str) {
        self.stopped.remove(node);
    }

    /// All nodes share one Service table, so the mode changes when the last of them has started
    /// with it.
    pub fn start_proxy_in_mode(&mut self, node: &Arc<str>, mode: Mode) {
        self.start_proxy(node);
        self.started_modes.insert(Arc::clone(node), mode);
        // A node that was deleted must not hold the change up.
        self.started_modes.retain(|node, _| self.nodes.store().get("", node).is_some());
        if self.started_modes.values().all(|other| *other == mode) {
            self.proxy.mode = mode;
        }
    }

    /// What every kube-proxy has to program.
    #[must_use]
    pub fn rule_set_size(&self) -> RuleSetSize {
        // `other_services` stands for Services that cost rules but do not exist as objects.
        let mut size = RuleSetSize::uniform(self.proxy.other_services.into(), TYPICAL_ENDPOINTS);
        size += self.table.size();
        size
    }

    /// What kube-proxy costs now, for a change to a typical Service.
    #[must_use]
    pub fn proxy_cost(&self) -> Cost {
        self.proxy.mode.cost(self.rule_set_size(), TYPICAL_ENDPOINTS)
    }

    /// `None` while the node's kube-proxy is running.
    #[must_use]
    pub fn proxy_stopped_at(&self, node: &str) -> Option<SimTime> {
        self.stopped.get(node).copied()
    }

    pub(super) fn zone_of(&self, node: &str) -> Option<&str> {
        self.zones.get(node).map(|zone| &**zone)
    }

    #[must_use]
    pub fn table(&self) -> &ServiceTable {
        &self.table
    }

    /// The version of a Service that `node` has programmed.
    #[must_use]
    pub fn programmed(&self, name: &ServiceName, node: &str, now: SimTime) -> Option<&Version> {
        let synced_until = self.stopped.get(node).map_or(now, |stopped| now.min(*stopped));
        let version = self.table.programmed(name, node, synced_until, self.lag)?;

        let service = version.service.as_ref();
        let other_proxy = service.and_then(|service| service.metadata.label(PROXY_NAME_LABEL));
        other_proxy.is_none().then_some(version)
    }

    /// Recently removed endpoints, oldest first.
    pub fn removed_endpoints(&self) -> impl Iterator<Item = &RemovedEndpoint> {
        self.removed_endpoints.iter()
    }

    /// When `node` stops routing to a removed endpoint; `None` if its kube-proxy stopped before
    /// that.
    #[must_use]
    pub fn removal_programmed_at(&self, node: &str, removed: &RemovedEndpoint) -> Option<SimTime> {
        // Only the times of a version decide when it is programmed, so an empty one will do.
        let service = None;
        let endpoints = Endpoints::default();
        let due_at = self.removed_endpoints.due_at(removed).unwrap_or(removed.at);
        let at = Version { at: due_at, service, endpoints, sync: removed.sync }
            .programmed_at(node, self.lag);
        self.stopped.get(node).is_none_or(|stopped| at <= *stopped).then_some(at)
    }

    #[must_use]
    pub fn node_by_ip(&self, ip: IpAddr) -> Option<&Arc<str>> {
        self.node_by_ip.get(&ip)
    }

    #[must_use]
    pub fn node_by_pod_ip(&self, ip: IpAddr) -> Option<&Arc<str>> {
        self.node_by_range.get(&range_of(ip)?)
    }

    /// The Pod CIDR of a node.
    #[must_use]
    pub fn pod_range(&self, node: &str) -> Option<String> {
        let ([one, two, three], _) =
            self.node_by_range.iter().find(|(_, name)| ***name == *node)?;
        Some(format!("{one}.{two}.{three}.0/24"))
    }

    pub fn apply_delta(&mut self, delta: &Delta, now: SimTime) {
        let object = delta.object();
        if let Some(service) = Service::of(object) {
            let name = super::service_table::name_of(service);
            let service = (!delta.is_removal()).then(|| Arc::clone(service));
            self.push_version(name, Some(service), now);
        } else if let Some(slice) = EndpointSlice::of(object) {
            self.on_slice(slice, delta.is_removal(), now);
        } else if let Some(node) = Node::of(object) {
            self.on_node(delta, node);
        }
    }

    fn on_node(&mut self, delta: &Delta, node: &Node) {
        let name: Arc<str> = node.metadata.name().into();
        // The old entries go first, since the addresses or the zone may have changed.
        if let Some(old) = delta.old.as_ref().and_then(Node::of) {
            for ip in internal_ips(old) {
                self.node_by_ip.remove(&ip);
            }
            for range in pod_ranges(old) {
                self.node_by_range.remove(&range);
            }
            self.zones.remove(&name);
        }

        if !delta.is_removal() {
            self.node_by_ip.extend(internal_ips(node).map(|ip| (ip, Arc::clone(&name))));
            self.node_by_range.extend(pod_ranges(node).map(|range| (range, Arc::clone(&name))));
            self.zones.extend(
                node.metadata.label(well_known::ZONE_LABEL).map(|zone| (name, zone.into())),
            );
        }
    }

    fn on_slice(&mut self, slice: &EndpointSlice, is_deleted: bool, now: SimTime) {
        let Some(change) = self.slice_index.update(slice, is_deleted) else { return };
        self.push_version(change.service.clone(), None, now);
        if let Some(newest) = self.table.newest(&change.service) {
            self.removed_endpoints.record(&change, newest, now);
        }
    }

    /// Adds a version of a Service; `service` is `None` when only its endpoints changed.
    fn push_version(
        &mut self,
        name: ServiceName,
        service: Option<Option<Arc<Service>>>,
        now: SimTime,
    ) {
        let at = match (&service, self.table.newest(&name)) {
            (Some(Some(new)), Some(Version { at, service: Some(old), .. }))
                if has_same_rules(old, new) =>
            {
                now.max(*at)
            }
            _ => self.next_sync(now),
        };
        let service = service
            .unwrap_or_else(|| self.table.newest(&name).and_then(|newest| newest.service.clone()));
        let endpoints = self.slice_index.endpoints(&name);
        let size = RuleSetSize::for_service(service.as_deref(), &endpoints);
        let sync = self.proxy.mode.sync_time(self.rule_set_size(), size);
        // A stopped kube-proxy still routes by an old version, which the table has to keep.
        let oldest = self.stopped.values().copied().fold(now, SimTime::min);
        self.table.push(name, Version { at, service, endpoints, sync }, self.lag, Some(oldest));
    }

    /// kube-proxy syncs a change at once, and then at most once in its `minSyncPeriod`, for all
    /// Services together. So a rollout's new endpoint is added at once, and the old one is removed a
    /// second later. Source: `pkg/proxy/runner/bounded_frequency_runner.go`.
    fn next_sync(&mut self, now: SimTime) -> SimTime {
        let due_at = match self.last_sync {
            Some(waiting) if now <= waiting => waiting,
            // A scenario with `delays.proxy: 0` asks for rules that follow at once.
            Some(last) if self.lag > SimDuration::ZERO => {
                now.max(last + self.proxy.mode.min_sync_period())
            }
            _ => now,
        };
        *self.last_sync.insert(due_at)
    }
}

/// A new selector or annotation asks for no sync. Source: `ServiceChangeTracker.Update`.
fn has_same_rules(old: &Service, new: &Service) -> bool {
    let [one, other] = [old, new].map(|service| {
        let mut spec = service.spec.clone()?;
        spec.selector = None;
        Some(spec)
    });
    one == other && old.status == new.status
}

fn internal_ips(node: &Node) -> impl Iterator<Item = IpAddr> + '_ {
    let addresses = node.status.iter().filter_map(|status| status.addresses.as_ref()).flatten();
    addresses
        .filter(|address| address.type_ == "InternalIP")
        .filter_map(|address| address.address.parse().ok())
}

/// The ranges of a node's `podCIDRs`; the node IPAM controller gives out /24s.
fn pod_ranges(node: &Node) -> impl Iterator<Item = [u8; 3]> + '_ {
    let ranges = node.spec.iter().filter_map(|spec| spec.pod_cidrs.as_ref()).flatten();
    ranges.filter_map(|range| range_of(range.split('/').next()?.parse().ok()?))
}

fn range_of(ip: IpAddr) -> Option<[u8; 3]> {
    match ip {
        IpAddr::V4(ip) => Some([ip.octets()[0], ip.octets()[1], ip.octets()[2]]),
        IpAddr::V6(_) => None,
    }
}

impl Component for Network {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        for informer in [&mut self.services, &mut self.slices, &mut self.nodes] {
            informer.start(ctx);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let informers = [&mut self.services, &mut self.slices, &mut self.nodes];
        let Some(informer) = informers.into_iter().find(|informer| informer.expects(&incoming))
        else {
            return;
        };
        for delta in informer.handle(incoming, ctx) {
            self.apply_delta(&delta, ctx.now);
        }
    }
}
