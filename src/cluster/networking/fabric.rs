//! The network fabric: each machine's network plugin, the NetworkPolicy agent, link delay, loss and
//! MTU, and partitions.

use std::sync::Arc;

use podlab_engine::{SimDuration, SortedMap, SortedSet, Stream};
use podlab_network::{ETHERNET_MTU, Plugin, Policies};

use crate::spec::{ClusterSpec, NodePool};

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

/// What a machine can still reach after a failure in the hall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Isolation {
    /// No other machine.
    Alone,
    /// The other machines that are cut off in the same way, but nothing outside.
    WithinHall,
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

/// The wires between the machines. Machines are known by name here.
#[derive(Clone, Debug, Default)]
pub(crate) struct Fabric {
    /// The plugin preinstalled on every machine, if any.
    built_in: Option<Plugin>,
    /// The plugins installed by agents, by machine name.
    plugins: SortedMap<Arc<str>, Plugin>,
    /// Overrides the plugin's default Pod MTU.
    mtu: Option<u32>,
    /// The network segment of each worker whose pool names one.
    segments: SortedMap<String, String>,
    /// Only the links that a fault has changed.
    links: SortedMap<Arc<str>, Link>,
    /// What each machine's top-of-rack switch loses, in percent. `Heal` does not repair switches.
    switch_loss: SortedMap<Arc<str>, u32>,
    /// What the NetworkPolicy agent knows, once one has started.
    policies: Option<Policies>,
    /// The machines on one side of a partition. Empty if there is none.
    partitioned: SortedSet<Arc<str>>,
    /// The machines that a failure in the hall has cut off. `Heal` does not bring them back.
    isolated: SortedMap<Arc<str>, Isolation>,
    /// The one-way latency of the spec.
    base_micros: u64,
}

impl Fabric {
    pub(crate) fn new(spec: &ClusterSpec) -> Self {
        let mut fabric = Self {
            built_in: spec.network.is_none().then_some(Plugin::Flannel),
            mtu: spec.network.as_ref().and_then(|network| network.mtu),
            base_micros: spec.delays.network,
            ..Self::default()
        };
        spec.nodes.iter().for_each(|pool| fabric.place(pool));
        fabric
    }

    /// Puts the machines of a pool into its segment.
    pub(crate) fn place(&mut self, pool: &NodePool) {
        if !pool.segment.is_empty() {
            self.segments.extend(pool.names().map(|name| (name, pool.segment.clone())));
        }
    }

    pub(crate) fn plugin(&self, machine: &str) -> Option<Plugin> {
        self.plugins.get(machine).copied().or(self.built_in)
    }

    pub(super) fn install_plugin(&mut self, machine: &Arc<str>, plugin: Plugin) {
        self.plugins.insert(Arc::clone(machine), plugin);
    }

    pub(super) fn has_segments(&self) -> bool {
        !self.segments.is_empty()
    }

    pub(crate) fn segment_of(&self, machine: &str) -> &str {
        self.segments.get(machine).map_or("", String::as_str)
    }

    /// `None` unless a NetworkPolicy agent has started.
    pub(crate) fn policies(&self) -> Option<&Policies> {
        self.policies.as_ref()
    }

    pub(crate) fn policies_mut(&mut self) -> Option<&mut Policies> {
        self.policies.as_mut()
    }

    pub(super) fn start_enforcing_policies(&mut self) {
        self.policies = Some(Policies::default());
    }

    /// A machine's link. If its switch loses more than the link itself, that loss counts.
    pub(crate) fn link(&self, machine: &str) -> Link {
        if self.links.is_empty() && self.switch_loss.is_empty() {
            return Link::default();
        }

        let link = self.links.get(machine).copied().unwrap_or_default();
        self.switch_loss
            .get(machine)
            .map_or(link, |loss| Link { loss: link.loss.max(*loss), ..link })
    }

    pub(crate) fn set_switch_loss(&mut self, machine: &Arc<str>, percent: u32) {
        self.switch_loss.insert(Arc::clone(machine), percent);
    }

    pub(crate) fn update_links(&mut self, machines: &[String], change: &dyn Fn(&mut Link)) {
        for machine in machines {
            change(self.links.entry(machine.as_str().into()).or_default());
        }
        self.links.retain(|_, link| *link != Link::default());
    }

    /// Ends the partition and restores every link.
    pub(crate) fn heal(&mut self) {
        self.partitioned.clear();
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
        // Only what travels from one machine to another is encapsulated.
        if source == target || source.is_empty() || target.is_empty() {
            return true;
        }
        let Some(plugin) = self.plugin(source) else { return true };
        plugin.model().wire_size(payload, self.pod_mtu(plugin)) <= self.path_mtu(source, target)
    }

    /// Whether two machines are on the same side of any partition. The empty name means outside the
    /// cluster, including the load balancer.
    pub(crate) fn can_reach(&self, from: &str, to: &str) -> bool {
        if self.isolated.is_empty() && self.partitioned.is_empty() {
            return true;
        }

        // Isolation and partition are independent, and either of them separates two machines.
        let isolation = self.isolated.get(from);
        let is_linked = isolation == self.isolated.get(to)
            && (isolation != Some(&Isolation::Alone) || from == to);
        is_linked && self.partitioned.contains(from) == self.partitioned.contains(to)
    }

    /// Cuts these machines off from the rest, in place of any earlier partition.
    pub(crate) fn partition(&mut self, machines: &[String]) {
        self.partitioned = machines.iter().map(|name| Arc::from(name.as_str())).collect();
    }

    pub(crate) fn is_named_in_partition(&self, machine: &str) -> bool {
        self.partitioned.contains(machine)
    }

    pub(super) fn isolated(&self) -> &SortedMap<Arc<str>, Isolation> {
        &self.isolated
    }

    pub(super) fn set_isolated(&mut self, isolated: SortedMap<Arc<str>, Isolation>) {
        self.isolated = isolated;
    }

    /// The one-way latency of a healthy network, before it varies by pair of machines.
    pub(crate) fn base_latency(&self) -> SimDuration {
        SimDuration::from_micros(self.base_micros)
    }

    /// One-way latency between two machines; loopback is faster.
    pub(crate) fn latency(&self, from: &str, to: &str) -> SimDuration {
        let base = self.base_micros;
        if from == to {
            return SimDuration::from_micros(base / 10);
        }

        // Latency is constant per pair, so that messages arrive in order.
        let hash = extend_hash(extend_hash(17, from), to);
        let link_delay = self.link(from).delay + self.link(to).delay;
        SimDuration::from_micros(base + hash % (base / 2 + 1)) + link_delay
    }

    /// The extra delay caused by packet loss; `None` if every retransmission is lost too.
    pub(super) fn retransmission_delay(
        &self,
        source: &str,
        target: &str,
        random: &mut Stream,
    ) -> Option<SimDuration> {
        let losses = [self.link(source).loss, self.link(target).loss];
        // Between healthy links no random numbers are drawn.
        if source == target || losses == [0, 0] {
            return Some(SimDuration::ZERO);
        }

        let mut delay = SimDuration::ZERO;
        for attempt in 0..=RETRIES {
            // A packet that is lost on the first link draws nothing for the second.
            let is_lost = losses.iter().any(|loss| random.below(100) < u64::from(*loss));
            if !is_lost {
                return Some(delay);
            }
            delay += INITIAL_RETRANSMIT_TIMEOUT * (1 << attempt);
        }
        None
    }

    /// The settings of a machine that runs this plugin.
    pub(super) fn view(&self, machine: &str, plugin: Option<Plugin>) -> MachineNetwork {
        let link = self.link(machine);
        MachineNetwork {
            plugin: plugin.map(|plugin| plugin.model().title),
            enforces_policies: plugin.is_some_and(|plugin| plugin.model().enforces_policies),
            mtu: plugin.map_or(ETHERNET_MTU, |plugin| self.pod_mtu(plugin)),
            delay: link.delay,
            loss: link.loss,
            link_mtu: link.mtu,
        }
    }

    /// The machines whose link a fault has changed.
    pub(super) fn degraded_links(&self) -> Vec<String> {
        self.links.keys().map(ToString::to_string).collect()
    }
}

fn extend_hash(mut hash: u64, name: &str) -> u64 {
    let mut rest = name.as_bytes();
    while let [byte, tail @ ..] = rest {
        hash = hash.wrapping_mul(31) ^ u64::from(*byte);
        rest = tail;
    }
    hash
}
