//! Derives machine sizes, IP addresses and kubelet configurations from the cluster spec.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_kubelet::KubeletConfig;
use podlab_machine::MachineConfig;
use podlab_model::core::Taint;
use podlab_model::quantity::Quantity;

use crate::index::ControlPlaneIndex;
use crate::spec::{ClusterSpec, NodePool, Setup, parse_taint};

/// Control plane nodes have 2 CPUs and 4 GiB, and are tainted against ordinary Pods.
pub(crate) fn control_plane_pool() -> NodePool {
    let labels = [("node-role.kubernetes.io/control-plane", "")];
    let allocatable =
        [("cpu", "2"), ("memory", "4Gi"), ("pods", "110"), ("ephemeral-storage", "40Gi")];
    NodePool {
        name: "master".into(),
        count: 1,
        allocatable: allocatable.map(|(name, amount)| (name.to_owned(), amount.to_owned())).into(),
        labels: labels.map(|(key, value)| (key.to_owned(), value.to_owned())).into(),
        taints: vec!["node-role.kubernetes.io/control-plane:NoSchedule".into()],
        keeps_name: false,
        setup: Setup::Joined,
        segment: String::new(),
        images: Vec::new(),
        version: None,
        kubelet: None,
    }
}

impl ClusterSpec {
    pub(crate) fn control_plane_address(&self, index: ControlPlaneIndex) -> IpAddr {
        match self.profile {
            Some(profile) => profile.address(0),
            None => Ipv4Addr::new(10, 0, 0, 11 + u8::try_from(index.0).unwrap_or(0)).into(),
        }
    }

    pub(crate) fn worker_address(&self, number: u32) -> IpAddr {
        if let Some(profile) = self.profile {
            return profile.address(number + 1);
        }
        let [_, _, high, low] = (number / 250 * 256 + number % 250 + 1 + 256).to_be_bytes();
        Ipv4Addr::new(10, 0, high, low).into()
    }
}

fn amount(pool: &NodePool, resource: &str, default: u64) -> u64 {
    let quantity =
        pool.allocatable.get(resource).and_then(|amount| amount.parse::<Quantity>().ok());
    quantity.and_then(|quantity| u64::try_from(quantity.value()).ok()).unwrap_or(default)
}

fn cpu_milli(pool: &NodePool) -> u64 {
    let quantity = pool.allocatable.get("cpu").and_then(|amount| amount.parse::<Quantity>().ok());
    quantity.and_then(|quantity| u64::try_from(quantity.milli_value()).ok()).unwrap_or(4_000)
}

pub(crate) fn machine_config(name: &str, pool: &NodePool) -> MachineConfig {
    MachineConfig {
        cpu_milli: cpu_milli(pool),
        memory_bytes: amount(pool, "memory", 8 << 30),
        disk_bytes: amount(pool, "ephemeral-storage", 50 << 30),
        serialize_pulls: pool.kubelet.as_ref().is_none_or(|kubelet| kubelet.serialize_image_pulls),
        ..MachineConfig::worker(name)
    }
}

pub(crate) fn kubelet_config(name: &str, address: IpAddr, pool: &NodePool) -> KubeletConfig {
    let mut config = KubeletConfig::new(name, address);
    config.labels.clone_from(&pool.labels);
    config.taints = pool.taints.iter().filter_map(|text| taint(text)).collect();
    // Pods may use exactly the scenario's amounts: nothing is reserved.
    config.capacity.extend(pool.allocatable.clone());
    config.allocatable.extend(pool.allocatable.clone());
    // The spec has been validated.
    if let Some(settings) = pool.kubelet.as_ref().and_then(|kubelet| kubelet.settings().ok()) {
        config.settings = Arc::new(settings);
    }
    config
}

fn taint(text: &str) -> Option<Taint> {
    let (key, value, effect) = parse_taint(text)?;
    Some(Taint { key, value, effect, time_added: None })
}
