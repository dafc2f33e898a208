//! The cluster network: Service routing, links, partitions, DNS, add-ons and the traffic between
//! machines.
//!
//! Reading order: `connection_path`, `fabric`, `plugins`, `traffic`, `ping`, `dns`, `addons`,
//! `reverse_proxy`, `load_clients`.

pub(crate) mod addons;
pub(crate) mod connection_path;
pub(crate) mod dns;
pub(crate) mod fabric;
pub(crate) mod kube_proxy;
pub(crate) mod load_clients;
pub(crate) mod ping;
pub(crate) mod plugins;
pub(crate) mod reverse_proxy;
pub(crate) mod traffic;

use std::sync::Arc;

use podlab_engine::{Seed, SimDuration, SimTime, SortedMap, SortedSet, Stream};
use podlab_kubelet::KubeletConfig;
use podlab_network::{Load, Network};

use crate::networking::addons::NetworkAddons;
use crate::networking::dns::BuiltInDns;
use crate::networking::fabric::Fabric;
use crate::nodes::hardware::worker_address;
use crate::spec::ClusterSpec;

/// Whom a machine still reaches after a failure in the hall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Isolation {
    Alone,
    WithinHall,
}

#[derive(Clone)]
pub(crate) struct Networking {
    /// The Service table and the kube-proxy state of every node.
    pub(crate) services: Network,
    pub(crate) fabric: Fabric,
    /// The machines on one side of a partition. Empty if there is none.
    pub(crate) partitioned: SortedSet<Arc<str>>,
    pub(crate) isolated: SortedMap<Arc<str>, Isolation>,
    /// Isolated machines whose kube-proxy runs, but keeps its last rules.
    pub(crate) stale_proxies: SortedSet<Arc<str>>,
    dns: BuiltInDns,
    pub(crate) addons: NetworkAddons,
    pub(crate) loads: Vec<Load>,
    /// Decides endpoint choices and packet loss.
    pub(crate) random: Stream,
}

impl Networking {
    pub(crate) fn new(spec: &ClusterSpec, seed: Seed) -> Self {
        Self {
            services: Network::new(
                SimDuration::from_micros(spec.delays.proxy),
                spec.kube_proxy.clone(),
            ),
            fabric: Fabric::new(spec),
            partitioned: SortedSet::new(),
            isolated: SortedMap::new(),
            stale_proxies: SortedSet::new(),
            dns: BuiltInDns::new(spec, &KubeletConfig::new("", worker_address(0)).host_dns),
            addons: NetworkAddons::default(),
            loads: Vec::new(),
            random: seed.stream("traffic"),
        }
    }

    /// Whether two machines are on the same side of any partition. The empty name means outside the
    /// cluster, including the load balancer.
    pub(crate) fn can_reach(&self, from: &str, to: &str) -> bool {
        let isolation = self.isolated.get(from);
        let is_linked = isolation == self.isolated.get(to)
            && (isolation != Some(&Isolation::Alone) || from == to);
        is_linked && self.partitioned.contains(from) == self.partitioned.contains(to)
    }

    /// Replaces the set of isolated machines; returns whether it has changed.
    pub(crate) fn isolate(
        &mut self,
        isolated: SortedMap<Arc<str>, Isolation>,
        now: SimTime,
    ) -> bool {
        if isolated == self.isolated {
            return false;
        }

        for name in self.stale_proxies.iter().filter(|name| !isolated.contains_key(*name)) {
            self.services.start_proxy(name);
        }
        self.stale_proxies.retain(|name| isolated.contains_key(name));

        for name in isolated.keys() {
            if self.services.proxy_stopped_at(name).is_none() {
                self.services.stop_proxy(name, now);
                self.stale_proxies.insert(Arc::clone(name));
            }
        }

        self.isolated = isolated;
        true
    }
}
