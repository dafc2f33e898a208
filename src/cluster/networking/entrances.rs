//! The way in for the visitors of an experiment, who need neither a master nor the cluster's DNS.
//!
//! A host name leads them to a Service: to the address of its load balancer if it has one, and else
//! through any node that works, as a balancer with health checks in front of node ports would.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_model::ObjectKey;
use podlab_network::{LoadSource, LoadSpec};

use super::Networking;
use super::connection_path::Router;
use crate::state::Cluster;

/// Only this address is let in like that. Source: RFC 5737, a block for documentation.
pub(crate) const VISITOR_IP: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 8));

/// From now on, the loads that call this host from outside go to this Service.
pub fn open_entrance(cluster: &mut Cluster, host: &Arc<str>, service: ObjectKey) {
    cluster.networking.entrances.insert(Arc::clone(host), service);
}

#[must_use]
pub fn entrance_of<'c>(cluster: &'c Cluster, load: &LoadSpec) -> Option<&'c ObjectKey> {
    cluster.networking.entrance_of(load)
}

impl Networking {
    pub(crate) fn entrance_of(&self, load: &LoadSpec) -> Option<&ObjectKey> {
        if load.stand != LoadSource::Outside {
            return None;
        }
        self.entrances.get(&load.host)
    }

    /// `None` if its Service is gone, or is headless and has no ready Pod. The requests for a headless
    /// one go to its Pods in turn.
    pub(crate) fn address_of_entrance(&self, host: &str, request: u64) -> Option<IpAddr> {
        let key = self.entrances.get(host)?;
        let version = self.services.table().newest(&(key.namespace.clone(), key.name.clone()))?;
        let service = version.service.as_deref()?;
        let spec = service.spec.as_ref()?;

        // The ranges would name the real visitors, and not podlab's.
        let balancer = service
            .status
            .as_ref()
            .and_then(|it| it.load_balancer.as_ref()?.ingress.as_ref()?.first());
        let address = match (balancer, &spec.load_balancer_source_ranges) {
            (Some(balancer), None) if balancer.ip.is_some() => &balancer.ip,
            _ => &spec.cluster_ip,
        };
        if let Ok(address) = address.as_deref()?.parse() {
            return Some(address);
        }

        let ready = || version.endpoints.iter().filter(|it| it.is_ready);
        let turn = request.checked_rem(ready().count() as u64)?;
        Some(ready().nth(turn as usize)?.ip)
    }
}

impl Router<'_> {
    /// The workers stand after the masters.
    pub(super) fn node_for_visitors(&self) -> Option<Arc<str>> {
        let networking = self.networking;
        let node = self.nodes.iter().rfind(|it| {
            it.is_on
                && networking.fabric.can_reach("", &it.name)
                && networking.services.proxy_stopped_at(&it.name).is_none()
        });
        let node = node.or_else(|| self.nodes.iter().rfind(|it| it.is_on))?;
        Some(Arc::clone(&node.name))
    }
}
