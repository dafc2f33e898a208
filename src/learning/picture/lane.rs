//! The lanes: one for each node, or in a large cluster for each rack or zone.

use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::{Cluster, ClusterNode};
use podlab_engine::{FastMap, FastSet, SimTime};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Pod, Resource, Resources, time, well_known};

use crate::census::{Census, Row};
use crate::mark::{Id, Mark, Tally};
use crate::options::Options;
use crate::pod;
use crate::service::DNS_NAME;
use crate::source::{Lister, Source, is_system, named};

pub const LANES_MAX: usize = 12;

/// What a lane stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum LaneUnit {
    Node,
    Zone,
    /// One or more racks in a row. The lane has the number of the first.
    Racks,
    /// Several nodes in a row. The lane has the name of the first.
    Nodes,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Lane {
    pub name: Arc<str>,
    pub nodes: Tally,
    /// Its only node, or the first of those that are worst off.
    pub node: Id,
    pub power: Power,
    pub state: NodeState,
    /// When that node last became ready, or stopped being so.
    pub since: Option<SimTime>,
    pub zone: Option<String>,
    /// That of its only kubelet, while the kubelets and API servers have several.
    pub version: Option<String>,
    /// As `key=value:Effect`, without those that only repeat the state.
    pub taints: Vec<String>,
    /// In thousandths of a core.
    pub cpu: Meter,
    /// In bytes.
    pub memory: Meter,
}

/// What somebody who stands beside a machine knows, and the API server does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Power {
    On,
    Off,
    CutOff,
}

/// What the API server says of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum NodeState {
    Ready,
    Cordoned,
    /// With the type of the condition, such as `DiskPressure`.
    Pressure(String),
    NotReady,
    Unregistered,
    /// The user may not list nodes.
    Forbidden,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Meter {
    pub allocatable: i64,
    pub requested: i64,
    /// Measured only where a lane is one node.
    pub used: Option<i64>,
}

impl Power {
    pub(crate) fn of(cluster: &Cluster, machine: &str) -> Self {
        if !cluster.is_on(machine) {
            Self::Off
        } else if cluster.is_partitioned(machine) {
            Self::CutOff
        } else {
            Self::On
        }
    }
}

/// A machine, and its place in the picture.
pub(crate) struct Seat<'a> {
    machine: &'a ClusterNode,
    node: Option<&'a Node>,
    /// `None` for a control-plane node that runs nothing worth a lane.
    pub(crate) lane: Option<usize>,
    /// Whether nobody confirms the status of its Pods.
    pub(crate) is_silent: bool,
}

/// Where the Pods of a node are drawn.
#[derive(Clone, Copy, Default)]
pub(crate) struct Place {
    pub(crate) lane: Option<usize>,
    is_silent: bool,
}

impl Place {
    /// The mark of a Pod here, given the one that follows from its object.
    pub(crate) fn mark(self, own: Mark, has_ended: bool) -> Mark {
        if self.is_silent && !has_ended { Mark::Unknown } else { own }
    }
}

/// Which machine belongs to which lane.
pub(crate) struct Seating<'a> {
    pub(crate) unit: LaneUnit,
    names: Vec<Arc<str>>,
    seats: FastMap<&'a str, Seat<'a>>,
    /// One for each node of the census.
    places: Vec<Place>,
}

impl<'a> Seating<'a> {
    pub(crate) fn new(
        cluster: &'a Cluster,
        list: Lister<'a>,
        census: &Census,
        options: &Options,
        shows_dns: bool,
    ) -> Self {
        let nodes = list(Kind::Node);
        let mut seats = FastMap::default();
        for (index, machine) in cluster.nodes().iter().enumerate() {
            // Where names are padded with zeros, as in a hall, both lists have the same order.
            let same = nodes.get(index).filter(|node| node.name() == &*machine.name);
            let node = same.or_else(|| named(nodes, &machine.name)).and_then(Node::of);
            let node = node.map(Arc::as_ref);
            let is_silent = !machine.is_on || node.is_some_and(|node| !node.is_ready());
            seats.insert(&*machine.name, Seat { machine, node, lane: None, is_silent });
        }

        let idle = idle_control_plane(cluster, list, census, options, shows_dns);
        let is_alone = idle.len() == seats.len();
        let mut shown: Vec<&mut Seat<'_>> = seats
            .values_mut()
            .filter(|it| is_alone || !idle.contains(&&*it.machine.name))
            .collect();
        let (unit, keys) = lane_keys(cluster, &shown);

        // If there are still too many, neighbours share a lane.
        let distinct: FastSet<&Arc<str>> = keys.iter().collect();
        let share = distinct.len().div_ceil(LANES_MAX).max(1);
        for (seat, key) in shown.iter_mut().zip(&keys) {
            seat.lane = distinct.get_index_of(&key).map(|index| index / share);
        }
        let names = distinct.into_iter().step_by(share).cloned().collect();

        let mut seating = Self { unit, names, seats, places: Vec::new() };
        seating.places = census.nodes.iter().map(|node| seating.place(node)).collect();
        seating
    }

    pub(crate) fn count(&self) -> usize {
        self.names.len()
    }

    pub(crate) fn seat(&self, node: &str) -> Option<&Seat<'a>> {
        self.seats.get(node)
    }

    pub(crate) fn place(&self, node: &str) -> Place {
        self.seat(node)
            .map_or_else(Place::default, |it| Place { lane: it.lane, is_silent: it.is_silent })
    }

    pub(crate) fn place_of(&self, row: &Row) -> Place {
        self.places[row.node]
    }

    pub(crate) fn lane_of(&self, node: &str) -> Option<usize> {
        self.seat(node)?.lane
    }
}

/// The control-plane nodes that run only what came with the cluster.
fn idle_control_plane<'a>(
    cluster: &'a Cluster,
    list: Lister<'a>,
    census: &Census,
    options: &Options,
    shows_dns: bool,
) -> Vec<&'a str> {
    let names = cluster.control_plane_nodes().iter().map(|node| &*node.name);
    let mut idle: Vec<&str> = names.filter(|name| cluster.node(name).is_some()).collect();
    idle.retain(|name| !options.is_subject(Kind::Node, "", name));
    if idle.is_empty() {
        return idle;
    }

    let masters: Vec<usize> = idle.iter().filter_map(|it| census.nodes.get_index_of(*it)).collect();
    let on_masters =
        list(Kind::Pod).iter().zip(&census.rows).filter(|(_, it)| masters.contains(&it.node));
    for pod in on_masters.filter_map(|(object, _)| Pod::of(object)) {
        let Some(index) = idle.iter().position(|name| *name == pod.node_name()) else { continue };
        let namespace = pod.metadata.namespace();
        let is_daemon = pod.metadata.controller().is_some_and(|owner| owner.kind == "DaemonSet");
        let is_worth_a_lane = !is_system(namespace)
            || options.opens(namespace) && !is_daemon
            || shows_dns && pod.metadata.label("k8s-app") == Some(DNS_NAME)
            || pod::own_mark(pod) == Mark::Broken;
        if is_worth_a_lane && !pod::is_control_plane(pod) {
            idle.remove(index);
        }
    }
    idle
}

/// For each machine, the name of what it shares a lane with.
fn lane_keys(cluster: &Cluster, seats: &[&mut Seat<'_>]) -> (LaneUnit, Vec<Arc<str>>) {
    let own_names = || seats.iter().map(|seat| Arc::clone(&seat.machine.name)).collect();
    if seats.len() <= LANES_MAX {
        return (LaneUnit::Node, own_names());
    }

    if let Some(hall) = cluster.hall() {
        let racks: Vec<Arc<str>> =
            hall.racks.iter().map(|it| it.number.to_string().into()).collect();
        let rack_of: FastMap<&str, usize> =
            hall.servers.iter().map(|server| (&*server.name, server.rack)).collect();
        let rack =
            |seat: &&mut Seat<'_>| Some(Arc::clone(&racks[*rack_of.get(&*seat.machine.name)?]));
        if let Some(keys) = seats.iter().map(rack).collect() {
            return (LaneUnit::Racks, keys);
        }
    }

    let zones: Option<Vec<&str>> = seats.iter().map(|seat| zone_of(seat.node?)).collect();
    let is_useful =
        |zones: &Vec<&str>| (2..=LANES_MAX).contains(&zones.iter().collect::<FastSet<_>>().len());
    match zones.filter(is_useful) {
        Some(zones) => (LaneUnit::Zone, zones.into_iter().map(Arc::from).collect()),
        None => (LaneUnit::Nodes, own_names()),
    }
}

fn zone_of(node: &Node) -> Option<&str> {
    node.metadata.label(well_known::ZONE_LABEL)
}

pub(crate) fn all(source: &Source<'_>) -> Vec<Lane> {
    let seating = &source.seating;
    let mut members: Vec<Vec<&Seat<'_>>> = vec![Vec::new(); seating.count()];
    for seat in seating.seats.values() {
        if let Some(lane) = seat.lane {
            members[lane].push(seat);
        }
    }

    let named_members = seating.names.iter().zip(&members);
    let mut lanes: Vec<Lane> =
        named_members.map(|(name, seats)| lane(source, name, seats)).collect();

    let servers = source.cluster.control_plane_nodes().iter().filter(|node| node.is_installed());
    let versions = servers.map(|node| node.server_version().to_string());
    let kubelets = lanes.iter().filter_map(|lane| lane.version.clone());
    if versions.chain(kubelets).collect::<FastSet<_>>().len() < 2 {
        lanes.iter_mut().for_each(|lane| lane.version = None);
    }

    for row in source.census.rows.iter().filter(|row| !row.has_ended) {
        if let Some(lane) = seating.place_of(row).lane {
            let Lane { cpu, memory, .. } = &mut lanes[lane];
            cpu.requested = cpu.requested.saturating_add(row.requests.milli_cpu);
            memory.requested = memory.requested.saturating_add(row.requests.memory);
        }
    }
    lanes
}

fn lane(source: &Source<'_>, name: &Arc<str>, seats: &[&Seat<'_>]) -> Lane {
    let mut nodes = Tally::default();
    for seat in seats {
        nodes.count(if seat.is_silent { Mark::Broken } else { Mark::Ready });
    }
    let worst = seats.iter().find(|seat| seat.is_silent).unwrap_or(&seats[0]);
    let only = (seats.len() == 1).then_some(worst);

    // The nodes of a large cluster are alike, and reading quantities is slow.
    let status = seats.iter().find_map(|seat| seat.node?.status.as_ref());
    let each = Resources::of(status.and_then(|status| status.allocatable.as_ref()));
    let usage = only.map(|seat| seat.machine.machine.usage());
    let meter = |each: i64, used: Option<u64>| Meter {
        allocatable: each.saturating_mul(nodes.count.into()),
        requested: 0,
        used: used.map(u64::cast_signed),
    };

    let ready = worst.node.and_then(|node| node.condition("Ready"));
    Lane {
        name: Arc::clone(name),
        nodes,
        node: Id::new(Kind::Node, "", &worst.machine.name),
        power: Power::of(source.cluster, &worst.machine.name),
        state: worst.node.map_or_else(|| absent_state(source, worst), state_of),
        since: ready.and_then(|it| it.last_transition_time.as_ref()).map(|at| time::sim_time(at.0)),
        zone: only.and_then(|seat| zone_of(seat.node?)).map(str::to_owned),
        version: only.and_then(|seat| {
            Some(seat.node?.status.as_ref()?.node_info.as_ref()?.kubelet_version.clone())
        }),
        taints: only.and_then(|seat| seat.node).map_or_else(Vec::new, taints_of),
        cpu: meter(each.milli_cpu, usage.as_ref().map(|usage| usage.cpu_milli)),
        memory: meter(each.memory, usage.as_ref().map(|usage| usage.memory_bytes)),
    }
}

fn absent_state(source: &Source<'_>, seat: &Seat<'_>) -> NodeState {
    match source.cluster.object(&Id::new(Kind::Node, "", &seat.machine.name)) {
        Some(_) => NodeState::Forbidden,
        None => NodeState::Unregistered,
    }
}

fn state_of(node: &Node) -> NodeState {
    let holds = |type_: &&str| node.condition(type_).is_some_and(|it| it.status == "True");
    let pressure = ["MemoryPressure", "DiskPressure", "PIDPressure"].into_iter().find(holds);
    match pressure {
        _ if !node.is_ready() => NodeState::NotReady,
        Some(pressure) => NodeState::Pressure(pressure.to_owned()),
        None if node.is_unschedulable() => NodeState::Cordoned,
        None => NodeState::Ready,
    }
}

fn taints_of(node: &Node) -> Vec<String> {
    let own = node.taints().iter().filter(|taint| {
        !taint.key.starts_with("node.kubernetes.io/")
            || taint.key == well_known::OUT_OF_SERVICE_TAINT
    });
    own.map(|taint| match taint.value.as_deref() {
        None | Some("") => format!("{}:{}", taint.key, taint.effect),
        Some(value) => format!("{}={value}:{}", taint.key, taint.effect),
    })
    .collect()
}
