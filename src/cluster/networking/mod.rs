//! The cluster network: Service routing, links, partitions, DNS, add-ons and the traffic between
//! machines.
//!
//! Reading order: `fabric` and `connection_path` say where a packet goes, and `traffic` sends it
//! there, one `hop` at a time. The senders are `outgoing` (with `ping` and `dns`), `load_clients`
//! and `reverse_proxy`; `dispatch` brings them their results. `addons`, `plugins`, `flannel` and
//! `kube_proxy` run in Pods. `request_log` is for the screens. `handoff` and `link` connect all that
//! to the cluster.

pub(crate) mod addons;
pub(crate) mod connection_path;
mod daemon_ports;
mod dispatch;
pub(crate) mod dns;
pub(crate) mod entrances;
pub(crate) mod fabric;
pub(crate) mod flannel;
mod handoff;
pub(crate) mod hop;
pub(crate) mod kube_proxy;
mod link;
pub(crate) mod load_clients;
pub(crate) mod outgoing;
mod ping;
pub(crate) mod plugins;
mod pod_delay;
pub(crate) mod request_log;
pub(crate) mod reverse_proxy;
pub(crate) mod traffic;

use std::sync::Arc;

use podlab_engine::{Seed, SimDuration, SimTime, SortedMap, SortedSet, Stream};
use podlab_kubelet::KubeletConfig;
use podlab_network::Network;

use crate::networking::addons::NetworkAddons;
use crate::networking::dns::BuiltInDns;
use crate::networking::fabric::{Fabric, Isolation};
use crate::networking::flannel::FlannelProblems;
use crate::networking::request_log::RequestLog;
use crate::spec::ClusterSpec;

#[derive(Clone)]
pub(crate) struct Networking {
    /// The Service table and the kube-proxy state of every node.
    pub(crate) services: Network,
    pub(crate) fabric: Fabric,

    /// Isolated machines whose kube-proxy runs, but keeps its last rules.
    stale_proxies: SortedSet<Arc<str>>,
    dns: BuiltInDns,
    pub(crate) addons: NetworkAddons,
    flannel: FlannelProblems,
    pub(crate) requests: RequestLog,
    /// By host name.
    entrances: SortedMap<Arc<str>, podlab_model::ObjectKey>,

    /// Decides endpoint choices and packet loss.
    random: Stream,
}

impl Networking {
    pub(crate) fn new(spec: &ClusterSpec, seed: Seed) -> Self {
        Self {
            services: Network::new(
                SimDuration::from_micros(spec.delays.proxy),
                spec.kube_proxy.clone(),
            ),
            fabric: Fabric::new(spec),

            stale_proxies: SortedSet::new(),
            dns: BuiltInDns::new(spec, &KubeletConfig::new("", spec.worker_address(0)).host_dns),
            addons: NetworkAddons::default(),
            flannel: FlannelProblems::new(),
            requests: RequestLog::default(),
            entrances: SortedMap::new(),

            random: seed.stream("traffic"),
        }
    }

    /// Replaces the set of isolated machines; returns whether it has changed.
    pub(crate) fn isolate(
        &mut self,
        isolated: SortedMap<Arc<str>, Isolation>,
        now: SimTime,
    ) -> bool {
        if isolated == *self.fabric.isolated() {
            return false;
        }

        // The kube-proxy of a machine that is back catches up.
        for name in self.stale_proxies.iter().filter(|name| !isolated.contains_key(*name)) {
            self.services.start_proxy(name);
        }
        self.stale_proxies.retain(|name| isolated.contains_key(name));

        // One that is cut off sees no changes, just like one that has stopped.
        for name in isolated.keys() {
            if self.services.proxy_stopped_at(name).is_none() {
                self.services.stop_proxy(name, now);
                self.stale_proxies.insert(Arc::clone(name));
            }
        }

        self.fabric.set_isolated(isolated);
        true
    }

    /// Whether the node's kube-proxy runs, even if it cannot reach the API.
    pub(crate) fn is_proxy_running(&self, node: &str) -> bool {
        self.services.proxy_stopped_at(node).is_none() || self.stale_proxies.contains(node)
    }

    /// The time to carry `payload` bytes between two machines; `None` if they are dropped.
    fn transit_time(&mut self, source: &str, target: &str, payload: u64) -> Option<SimDuration> {
        if !self.fabric.fits_mtu(source, target, payload) {
            return None;
        }
        let retransmissions = self.fabric.retransmission_delay(source, target, &mut self.random)?;
        Some(self.fabric.latency(source, target) + retransmissions)
    }
}
