//! MetalLB's controller: assigns addresses from pools to Services of type LoadBalancer.
//!
//! Models <https://github.com/metallb/metallb>, `controller/service.go` and `internal/allocator`:
//! uses the first pool with `autoAssign` that has a free address; `metallb.io/loadBalancerIPs` and
//! `spec.loadBalancerIP` request a specific one. Announcing the address is the speakers' job
//! (`announcing from node`).

use std::net::Ipv4Addr;
use std::ops::RangeInclusive;
use std::sync::Arc;

use ipnet::Ipv4Net;
use podlab_client::{Component, Ctx, EventType, Incoming, Informer, Recorder, Subresource, Verb};
use podlab_engine::SortedMap;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::{LoadBalancerIngress, Service};
use podlab_model::{Kind, Meta, Object, Resource, custom_kind};

use crate::service_table::{ServiceName, load_balancer_ips, name_of};

const POOL_CRD: &str = "ipaddresspools.metallb.io";
/// The current and the legacy annotation.
const REQUESTED_IP_ANNOTATIONS: [&str; 2] =
    ["metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs"];

type AddressRange = RangeInclusive<Ipv4Addr>;

#[derive(Clone, Debug)]
pub struct MetalLb {
    services: Informer,
    definitions: Informer,
    /// `None` until the definition of `IPAddressPool` is installed.
    pools: Option<Informer>,
    recorder: Recorder,
    /// Prevents assigning an address twice before the watch reports the first assignment.
    assigned: SortedMap<ServiceName, Ipv4Addr>,
    /// The last allocation error per Service, to avoid repeating its Event.
    last_failures: SortedMap<ServiceName, String>,
}

impl Default for MetalLb {
    fn default() -> Self {
        Self {
            services: Informer::new(0, Kind::Service),
            definitions: Informer::new(1, Kind::CustomResourceDefinition),
            pools: None,
            recorder: Recorder::new("metallb-controller"),
            assigned: SortedMap::new(),
            last_failures: SortedMap::new(),
        }
    }
}

impl MetalLb {
    fn watch_pools_if_defined(&mut self, ctx: &mut Ctx<'_>) {
        if self.pools.is_some() {
            return;
        }
        let definitions = self.definitions.store().iter().filter_map(CustomResourceDefinition::of);
        let kinds = definitions
            .filter(|definition| definition.metadata.name() == POOL_CRD)
            .flat_map(|definition| custom_kind::kinds_of(definition));
        if let Some(kind) = kinds.last() {
            let mut informer = Informer::new(2, kind);
            informer.start(ctx);
            self.pools = Some(informer);
        }
    }

    /// The ranges of all `autoAssign` pools, ordered by pool name.
    fn ranges(&self) -> Vec<AddressRange> {
        let Some(pools) = &self.pools else { return Vec::new() };
        let mut all = Vec::new();
        for pool in pools.store().iter() {
            let spec = pool.to_value()["spec"].take();
            if spec["autoAssign"] == false {
                continue;
            }
            let ranges = spec["addresses"].as_array().cloned().unwrap_or_default();
            all.extend(ranges.iter().filter_map(|range| range.as_str()).filter_map(parse_range));
        }
        all
    }

    fn reconcile(&mut self, ctx: &mut Ctx<'_>) {
        // Before the caches are complete, an address that is in use would look free.
        if !self.services.has_synced() || !self.pools.as_ref().is_some_and(Informer::has_synced) {
            return;
        }

        let services: Vec<Arc<Service>> =
            self.services.store().iter().filter_map(Service::of).cloned().collect();
        // The address of a Service that is gone, or no longer a LoadBalancer, is free again.
        self.assigned.retain(|(namespace, name), _| {
            let service = self.services.store().get(namespace, name).and_then(Service::of);
            service.is_some_and(|service| needs_address(service))
        });
        // After a restart, the statuses are the only record of what was assigned.
        for service in &services {
            if let Some(ip) = address_of(service).filter(|_| needs_address(service)) {
                self.assigned.insert(name_of(service), ip);
            }
        }

        let ranges = self.ranges();
        for service in services {
            self.reconcile_service(&service, &ranges, ctx);
        }
    }

    fn reconcile_service(
        &mut self,
        service: &Arc<Service>,
        ranges: &[AddressRange],
        ctx: &mut Ctx<'_>,
    ) {
        let key = name_of(service);
        let current_ip = address_of(service);
        if !needs_address(service) {
            if current_ip.is_some() && self.last_failures.remove(&key).is_none() {
                self.update_status(service, None, ctx);
            }
            return;
        }

        // Simplified: a Service keeps the address that it has, even if the pools have changed.
        if current_ip.is_some() || self.assigned.contains_key(&key) {
            return;
        }

        let requested = requested_ip(service);
        let is_free = |ip: &Ipv4Addr| !self.assigned.values().any(|assigned| assigned == ip);
        let found = find_address(ranges, requested.as_deref(), is_free);

        let object = Object::from(Arc::clone(service));
        match found {
            Some(ip) => {
                self.assigned.insert(key.clone(), ip);
                self.last_failures.remove(&key);
                self.update_status(service, Some(ip), ctx);
                self.recorder.event(
                    ctx,
                    &object,
                    EventType::Normal,
                    "IPAllocated",
                    format!("Assigned IP [\"{ip}\"]"),
                );
            }
            None => {
                let reason = match requested {
                    Some(requested) => format!("[\"{requested}\"] is not allowed in config"),
                    None => "no available IPs".to_owned(),
                };
                let message =
                    format!("Failed to allocate IP for \"{}/{}\": {reason}", key.0, key.1);
                // Every change reconciles all Services, so the same failure is reported only once.
                if self.last_failures.insert(key, message.clone()).as_ref() != Some(&message) {
                    self.recorder.event(
                        ctx,
                        &object,
                        EventType::Warning,
                        "AllocationFailed",
                        message,
                    );
                }
            }
        }
    }

    fn update_status(&self, service: &Arc<Service>, ip: Option<Ipv4Addr>, ctx: &mut Ctx<'_>) {
        let mut changed = (**service).clone();
        let balancer = changed.status.get_or_insert_default().load_balancer.get_or_insert_default();
        balancer.ingress = ip.map(|ip| {
            vec![LoadBalancerIngress {
                ip: Some(ip.to_string()),
                ip_mode: Some("VIP".into()),
                ..LoadBalancerIngress::default()
            }]
        });
        let request = ctx
            .request_with(Verb::Update, Object::from(Arc::new(changed)))
            .part(Subresource::Status);
        ctx.send(request);
    }
}

/// Whether this is a live LoadBalancer Service without a `loadBalancerClass`.
fn needs_address(service: &Service) -> bool {
    let spec = service.spec.as_ref();
    !service.metadata.is_terminating()
        && spec.is_some_and(|spec| {
            spec.type_.as_deref() == Some("LoadBalancer") && spec.load_balancer_class.is_none()
        })
}

fn address_of(service: &Service) -> Option<Ipv4Addr> {
    load_balancer_ips(service).find_map(|ip| ip.parse().ok())
}

/// An annotation wins over the deprecated `spec.loadBalancerIP`.
fn requested_ip(service: &Service) -> Option<String> {
    let annotated = REQUESTED_IP_ANNOTATIONS
        .iter()
        .find_map(|name| service.metadata.annotation(name))
        .map(str::to_owned);
    annotated.or_else(|| service.spec.as_ref().and_then(|spec| spec.load_balancer_ip.clone()))
}

/// The requested address, or else the first free one. A pool can have millions of addresses,
/// so they are never listed.
fn find_address(
    ranges: &[AddressRange],
    requested: Option<&str>,
    is_free: impl Fn(&Ipv4Addr) -> bool,
) -> Option<Ipv4Addr> {
    match requested {
        Some(text) => {
            let ip = text.parse().ok()?;
            (ranges.iter().any(|range| range.contains(&ip)) && is_free(&ip)).then_some(ip)
        }
        None => ranges.iter().cloned().flatten().find(is_free),
    }
}

/// `192.168.10.240-192.168.10.250` or `192.168.10.0/24`.
fn parse_range(text: &str) -> Option<AddressRange> {
    if let Some((first, last)) = text.split_once('-') {
        return Some(first.trim().parse().ok()?..=last.trim().parse().ok()?);
    }
    let network: Ipv4Net = text.parse().ok()?;
    Some(network.network()..=network.broadcast())
}

impl Component for MetalLb {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.services.start(ctx);
        self.definitions.start(ctx);
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let informers =
            [&mut self.services, &mut self.definitions].into_iter().chain(&mut self.pools);
        let Some(informer) = informers.into_iter().find(|informer| informer.expects(&incoming))
        else {
            return;
        };
        informer.handle(incoming, ctx);
        self.watch_pools_if_defined(ctx);
        self.reconcile(ctx);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn find(range: &str, requested: Option<&str>, taken: &str) -> Option<String> {
        let ranges = [parse_range(range)?];
        find_address(&ranges, requested, |ip| ip.to_string() != taken).map(|ip| ip.to_string())
    }

    #[test]
    fn a_pool_may_have_any_size() {
        assert_eq!(find("10.0.0.0/8", None, "10.0.0.0").as_deref(), Some("10.0.0.1"));
        let all = "0.0.0.0-255.255.255.255";
        assert_eq!(find(all, Some("250.0.0.1"), "").as_deref(), Some("250.0.0.1"));
    }

    #[test]
    fn a_requested_address_must_be_free_and_in_a_pool() {
        let pool = "192.168.10.240 - 192.168.10.250";
        assert_eq!(find(pool, Some("192.168.10.250"), "").as_deref(), Some("192.168.10.250"));
        assert_eq!(find(pool, Some("192.168.10.250"), "192.168.10.250"), None);
        assert_eq!(find(pool, Some("192.168.10.251"), ""), None);
    }
}
