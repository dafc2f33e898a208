//! The network fabric: each machine's network plugin, the NetworkPolicy agent, and link delay, loss
//! and MTU.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SortedMap};
use podlab_kubelet::NodeNetwork;
use podlab_machine::ContainerId;
use podlab_network::{ETHERNET_MTU, Plugin, Policies};

use crate::actor::{ActorId, Role};
use crate::index::NodeIndex;
use crate::networking::Networking;
use crate::spec::ClusterSpec;
use crate::state::Cluster;

/// Doubles with every retransmission.
/// Source: RFC 6298, section 2; Linux' `TCP_TIMEOUT_INIT`.
const INITIAL_RETRANSMIT_TIMEOUT: SimDuration = SimDuration::from_secs(1);
/// Source: Linux' `tcp_syn_retries`.
const RETRIES: u32 = 6;

/// The network link of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    /// Latency added to every packet.
    pub(crate) delay: SimDuration,
    /// Packet loss in percent.
    pub(crate) loss: u32,
    /// Larger packets are dropped silently.
    pub(crate) mtu: u32,
}

impl Default for Link {
    fn default() -> Self {
        Self { delay: SimDuration::ZERO, loss: 0, mtu: ETHERNET_MTU }
    }
}

/// A read-only view of a machine's network settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MachineNetwork {
    /// The plugin; none before one is installed.
    pub plugin: Option<&'static str>,
    pub enforces_policies: bool,
    /// The MTU of Pod interfaces.
    pub mtu: u32,
    /// Latency that the link adds to every packet.
    pub delay: SimDuration,
    /// Packet loss in percent.
    pub loss: u32,
    pub link_mtu: u32,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Fabric {
    /// The plugin preinstalled on every machine, if any.
    built_in: Option<Plugin>,
    /// The plugins installed by agents, by machine name.
    plugins: SortedMap<Arc<str>, Plugin>,
    /// Overrides the plugin's default Pod MTU.
    mtu: Option<u32>,
    segments: SortedMap<String, String>,
    links: SortedMap<Arc<str>, Link>,
    /// What each machine's top-of-rack switch loses, in percent. `Heal` does not repair switches.
    switch_loss: SortedMap<Arc<str>, u32>,
    agent: Option<(ActorId, Policies)>,
}

impl Fabric {
    pub(crate) fn new(spec: &ClusterSpec) -> Self {
        let names = spec
            .nodes
            .iter()
            .flat_map(|pool| pool.names().map(|name| (name, pool.segment.clone())));
        Self {
            built_in: spec.network.is_none().then_some(Plugin::Flannel),
            mtu: spec.network.as_ref().and_then(|network| network.mtu),
            segments: names.collect(),
            ..Self::default()
        }
    }

    pub(crate) fn plugin(&self, machine: &str) -> Option<Plugin> {
        self.plugins.get(machine).copied().or(self.built_in)
    }

    pub(crate) fn segment_of(&self, machine: &str) -> &str {
        self.segments.get(machine).map_or("", String::as_str)
    }

    /// `None` unless a NetworkPolicy agent has started.
    pub(crate) fn policies(&self) -> Option<&Policies> {
        self.agent.as_ref().map(|(_, policies)| policies)
    }

    pub(crate) fn policies_mut(&mut self) -> Option<&mut Policies> {
        self.agent.as_mut().map(|(_, policies)| policies)
    }

    pub(crate) fn link(&self, machine: &str) -> Link {
        let link = self.links.get(machine).copied().unwrap_or_default();
        self.switch_loss
            .get(machine)
            .map_or(link, |loss| Link { loss: link.loss.max(*loss), ..link })
    }

    pub(crate) fn set_switch_loss(&mut self, machine: &Arc<str>, percent: u32) {
        self.switch_loss.insert(Arc::clone(machine), percent);
    }

    pub(crate) fn update_links(&mut self, machines: &[String], change: impl Fn(&mut Link)) {
        for machine in machines {
            change(self.links.entry(machine.as_str().into()).or_default());
        }
    }

    pub(crate) fn reset_links(&mut self) {
        self.links.clear();
    }

    pub(crate) fn pod_mtu(&self, plugin: Plugin) -> u32 {
        self.mtu.unwrap_or_else(|| plugin.model().mtu)
    }

    pub(crate) fn path_mtu(&self, source: &str, target: &str) -> u32 {
        self.link(source).mtu.min(self.link(target).mtu)
    }

    /// Whether the packets that carry `payload` bytes fit the path MTU.
    pub(crate) fn fits_mtu(&self, source: &str, target: &str, payload: u64) -> bool {
        let Some(plugin) = self
            .plugin(source)
            .filter(|_| source != target && !source.is_empty() && !target.is_empty())
        else {
            return true;
        };
        plugin.model().wire_size(payload, self.pod_mtu(plugin)) <= self.path_mtu(source, target)
    }
}

impl Networking {
    /// The extra delay caused by packet loss; `None` if every retransmission is lost too.
    pub(crate) fn retransmission_delay(
        &mut self,
        source: &str,
        target: &str,
    ) -> Option<SimDuration> {
        let source_loss = self.fabric.link(source).loss;
        let target_loss = self.fabric.link(target).loss;
        if source == target || source_loss + target_loss == 0 {
            return Some(SimDuration::ZERO);
        }

        let mut delay = SimDuration::ZERO;
        for attempt in 0..=RETRIES {
            let draw =
                |random: &mut podlab_engine::Stream, loss: u32| random.below(100) < u64::from(loss);
            let is_lost =
                draw(&mut self.random, source_loss) || draw(&mut self.random, target_loss);
            if !is_lost {
                return Some(delay);
            }
            delay += INITIAL_RETRANSMIT_TIMEOUT * (1 << attempt);
        }
        None
    }
}

impl Cluster {
    /// Configures the plugin on a node whose plugin agent has started.
    pub(crate) fn install_plugin(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        plugin: Plugin,
        cause: CauseId,
    ) {
        let node = Arc::clone(&self.nodes[node_index].name);
        self.networking.fabric.plugins.insert(Arc::clone(&node), plugin);
        let mtu = self.networking.fabric.pod_mtu(plugin);
        self.nodes[node_index].machine.set_pod_mtu(mtu);
        self.install_network_devices(node_index);

        let network = NodeNetwork { plugin: plugin.model().name, ..NodeNetwork::default() };
        self.set_node_network(node_index, network, cause);
        self.record(
            cause,
            plugin.model().title,
            "install",
            &node,
            "the network plugin of the machine is set up",
        );

        if plugin.model().enforces_policies && self.networking.fabric.agent.is_none() {
            self.start_policy_agent(node_index, container, cause);
        }
    }

    /// Updates a kubelet's network state. The state survives kubelet restarts.
    pub(crate) fn set_node_network(
        &mut self,
        node_index: NodeIndex,
        network: NodeNetwork,
        cause: CauseId,
    ) {
        let mut config = podlab_kubelet::KubeletConfig::clone(&self.nodes[node_index].config);
        config.network = network.clone();
        self.nodes[node_index].config = Arc::new(config);
        let is_up = self.actors[self.nodes[node_index].actor].is_up;
        if is_up {
            self.with_kubelet(node_index, cause, |kubelet, host, ctx| {
                kubelet.set_network(network, host, ctx)
            });
        }
    }

    fn start_policy_agent(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        cause: CauseId,
    ) {
        let agent = "network-policy-agent";
        let Some((actor, _)) = self.add_pod_actor(node_index, container, Role::PolicyAgent, agent)
        else {
            return;
        };
        self.networking.fabric.agent = Some((actor, Policies::default()));
        self.call_actor(actor, cause, None);
    }

    #[must_use]
    pub fn network_of(&self, machine: &str) -> MachineNetwork {
        let plugin = self.router().plugin_on(machine);
        let link = self.networking.fabric.link(machine);
        MachineNetwork {
            plugin: plugin.map(|plugin| plugin.model().title),
            enforces_policies: plugin.is_some_and(|plugin| plugin.model().enforces_policies),
            mtu: plugin.map_or(ETHERNET_MTU, |plugin| self.networking.fabric.pod_mtu(plugin)),
            delay: link.delay,
            loss: link.loss,
            link_mtu: link.mtu,
        }
    }

    #[must_use]
    pub fn degraded_links(&self) -> Vec<String> {
        self.networking.fabric.links.keys().map(ToString::to_string).collect()
    }
}
