//! The faults and repairs that are possible now, each with its target.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Object, Pod, Resource};
use podlab_session::{Cluster, ComponentName, Fault};

use super::hall_faults;
use crate::context::Context;
use crate::symbols::Meaning;
use crate::wording::fault_effect::{self, DISK_MILLIS, STALLING_DISK_MILLIS, caption};

/// The write latency of a slow disk; etcd warns from 100 ms on.
const SLOW_DISK_MILLIS: u64 = 500;
/// The lifetime of kubeadm's certificates.
const CERTIFICATE_DAYS: u16 = 365;

/// The speed of a slow registry: a pull takes twenty times as long.
const SLOW_REGISTRY_PERCENT: u32 = 5;
/// The latency to another continent.
const SLOW_NETWORK_MILLIS: u64 = 150;
/// The loss of a broken cable.
const LOSS_PERCENT: u32 = 30;
/// The MTU of a tunnel that the nodes do not know about.
const SMALL_MTU: u32 = 1_400;

/// An entry of the palette.
#[derive(Clone)]
pub struct FaultOption {
    pub fault: Fault,
    pub target: String,
    pub is_repair: bool,
}

impl FaultOption {
    pub(crate) fn fault(fault: Fault, target: impl ToString) -> Self {
        Self { fault, target: target.to_string(), is_repair: false }
    }

    pub(crate) fn repair(fault: Fault, target: impl ToString) -> Self {
        Self { fault, target: target.to_string(), is_repair: true }
    }

    /// Whether this name is the target or a part of it, as the node is of `etcd on master-1`.
    pub fn is_about(&self, name: &str) -> bool {
        self.target == name || self.target.split([' ', ',', '/']).any(|part| part == name)
    }

    fn continues_number(&self, name: &str) -> bool {
        let mut rests = self.target.split(name).skip(1);
        rests.any(|rest| rest.starts_with(|next: char| next.is_ascii_digit()))
    }

    fn hits_control_plane(&self, cluster: &Cluster) -> bool {
        let nodes = cluster.control_plane_nodes();
        !self.is_repair && nodes.iter().any(|node| self.target.contains(&*node.name))
    }
}

/// A fault with one target, or with all that match.
pub struct FaultRow {
    pub first: FaultOption,
    pub others: Vec<FaultOption>,
}

impl FaultRow {
    /// One for each kind of fault.
    #[must_use]
    pub fn of(options: Vec<FaultOption>) -> Vec<Self> {
        let mut rows: Vec<Self> = Vec::new();
        for option in options {
            match rows.iter_mut().find(|row| row.caption() == caption(&option.fault)) {
                Some(row) => row.others.push(option),
                None => rows.push(Self { first: option, others: Vec::new() }),
            }
        }
        rows
    }

    /// Its options that concern this name.
    pub(crate) fn about(&self, name: &str) -> Option<Self> {
        let all = [&self.first].into_iter().chain(&self.others);
        let mut own = all.filter(|option| option.is_about(name)).cloned();
        Some(Self { first: own.next()?, others: own.collect() })
    }

    #[must_use]
    pub fn caption(&self) -> &'static str {
        caption(&self.first.fault)
    }

    /// What the fault would affect and how to undo it, or why it is not possible.
    #[must_use]
    pub fn preview(&self, context: &Context<'_>) -> Vec<(String, Meaning)> {
        let FaultOption { fault, is_repair, .. } = &self.first;
        if !self.others.is_empty() {
            let general = fault_effect::general_effect(context, fault);
            let next = (context.text("fault-then-target"), Meaning::Key);
            return general
                .map(|text| (text, Meaning::Warning))
                .into_iter()
                .chain([next])
                .collect();
        }

        let Some(cluster) = context.cluster() else { return Vec::new() };
        let effect = match cluster.preview(fault) {
            // A repair affects nothing.
            Ok(_) if *is_repair => return Vec::new(),
            Ok(hit) => {
                let effect = fault_effect::effect(context, fault);
                let text =
                    effect.unwrap_or_else(|| format!("{} {hit}", context.text("fault-hits")));
                (text, Meaning::Warning)
            }
            Err(error) => (error.to_string(), Meaning::Bad),
        };

        let undo = fault_effect::undo(context.locale, fault).map(|row| (row, Meaning::Muted));
        [effect].into_iter().chain(undo).collect()
    }
}

/// The faults and repairs that a cluster has had, the latest first.
#[must_use]
pub(crate) fn history(cluster: &Cluster) -> Vec<Fault> {
    let trace = cluster.trace();
    trace.iter().rev().filter_map(|(id, _)| trace.detail::<Fault>(id)).cloned().collect()
}

/// Whether there is something for a repair to repair. Most are only offered then, but a disk, a
/// plugin and a registry do not say that a fault has hit them.
#[must_use]
pub(crate) fn is_needed(repair: &Fault, history: &[Fault]) -> bool {
    let mut since = history.iter().take_while(|earlier| *earlier != repair);
    match repair {
        Fault::FreeDisk { node: own } => since.any(|it| matches!(it, Fault::FillDisk { node } | Fault::FillInodes { node } if node == own)),
        Fault::MendNetworkPlugin { node: own } => since.any(|it| matches!(it, Fault::LoseNetworkPlugin { node } | Fault::BreakNetworkPlugin { node } if node == own)),
        Fault::SlowDisk { node: own, .. } => since.any(|it| matches!(it, Fault::SlowDisk { node, .. } if node == own)),
        Fault::RegistryUp { .. } => since.any(fault_effect::is_of_registry),
        _ => true,
    }
}

/// The options whose name and target contain all `words`. `selected` is the item that the learner
/// has selected on another screen.
pub fn matching(context: &Context<'_>, words: &str, selected: Option<&str>) -> Vec<FaultOption> {
    let Some(cluster) = context.cluster() else { return Vec::new() };
    let mut options = Vec::new();
    let wanted = words.to_lowercase();
    let mut named: Vec<&str> = wanted.split_whitespace().chain(selected).collect();
    named.dedup();
    // A hall has too many servers and Pods to list: only a server that is selected or typed
    // appears.
    let is_listed = |name: &str| {
        named.contains(&name) || cluster.hall().is_none_or(|hall| hall.find_server(name).is_none())
    };

    machines(context, cluster, is_listed, &mut options);
    components(cluster, is_listed, &mut options);
    if let Some(hall) = cluster.hall() {
        hall_faults::add(hall, &named, &mut options);
        for node in named.iter().filter(|name| cluster.node(name).is_some()) {
            pods(cluster.pods_on(node).iter(), &mut options);
        }
    } else {
        pods(context.objects(Kind::Pod).iter().filter_map(Pod::of), &mut options);
    }
    registries(&mut options);
    control_plane(cluster, &mut options);

    options.retain(|option| {
        let shown =
            format!("{} {}", context.text(caption(&option.fault)), option.target).to_lowercase();
        wanted.split_whitespace().all(|word| shown.contains(word))
    });

    // Whoever types `node-1` does not mean `node-10`.
    for word in wanted.split_whitespace() {
        if options.iter().any(|option| option.is_about(word)) {
            options.retain(|option| option.is_about(word) || !option.continues_number(word));
        }
    }

    // Repairs first, then the faults of the selected item, then by rank.
    options.stable_sort_by_key(|option| {
        let is_selected = selected.is_some_and(|name| option.is_about(name));
        (
            rank(option) != Rank::Repair,
            !is_selected,
            rank(option),
            option.hits_control_plane(cluster),
        )
    });

    // `x` and enter, pressed out of curiosity, must not take kubectl away.
    if wanted.is_empty()
        && let Some(first) = options.iter().position(|option| !option.hits_control_plane(cluster))
    {
        options[..=first].rotate_right(1);
    }
    options
}

/// The order of the palette: what ends an outage, then frequent faults, and disks and registries last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Repair,
    Power,
    Partition,
    Component,
    Container,
    Pod,
    Cordon,
    Rare,
}

fn rank(option: &FaultOption) -> Rank {
    match option.fault {
        Fault::Heal
        | Fault::NodeUp { .. }
        | Fault::StartComponent { .. }
        | Fault::Uncordon { .. }
        | Fault::EquipmentUp { .. } => Rank::Repair,
        Fault::NodeDown { .. } | Fault::NodeShutdown { .. } | Fault::EquipmentDown { .. } => {
            Rank::Power
        }
        Fault::Partition { .. } => Rank::Partition,
        Fault::StopComponent { .. } => Rank::Component,
        Fault::KillContainer { .. } => Rank::Container,
        Fault::DeletePod { .. } => Rank::Pod,
        Fault::Cordon { .. } => Rank::Cordon,
        _ => Rank::Rare,
    }
}

fn control_plane(cluster: &Cluster, options: &mut Vec<FaultOption>) {
    let mut faults = vec![
        (Fault::FillEtcd, String::new()),
        (Fault::AgeCertificates { days: CERTIFICATE_DAYS }, format!("{CERTIFICATE_DAYS}d")),
    ];
    for node in cluster.control_plane_nodes().iter().map(|host| host.name.to_string()) {
        faults.push((
            Fault::SlowDisk { node: node.clone(), millis: STALLING_DISK_MILLIS },
            node.clone(),
        ));
        faults.push((Fault::LoseEtcdData { node: node.clone() }, node));
    }
    let possible = faults.into_iter().filter(|(fault, _)| cluster.preview(fault).is_ok());
    options.extend(possible.map(|(fault, target)| FaultOption::fault(fault, target)));
}

/// Faults of all image registries at once.
fn registries(options: &mut Vec<FaultOption>) {
    let faults = [
        Fault::RegistryDown { registry: None },
        Fault::RegistryTimesOut { registry: None },
        Fault::RegistrySlow { registry: None, percent: SLOW_REGISTRY_PERCENT },
        Fault::RegistryRateLimited { registry: None },
        Fault::RegistryPrivate { registry: None },
    ];
    options.extend(faults.map(|fault| FaultOption::fault(fault, "")));
    options.push(FaultOption::repair(Fault::RegistryUp { registry: None }, ""));
}

/// Faults of the network of a node.
fn network_faults(node: &str) -> [Fault; 5] {
    [
        Fault::SlowNetwork { nodes: vec![node.to_owned()], millis: SLOW_NETWORK_MILLIS },
        Fault::LossyNetwork { nodes: vec![node.to_owned()], percent: LOSS_PERCENT },
        Fault::SmallPackets { nodes: vec![node.to_owned()], mtu: SMALL_MTU },
        Fault::LoseNetworkPlugin { node: node.to_owned() },
        Fault::BreakNetworkPlugin { node: node.to_owned() },
    ]
}

fn machines(
    context: &Context<'_>,
    cluster: &Cluster,
    is_listed: impl Fn(&str) -> bool,
    options: &mut Vec<FaultOption>,
) {
    let control_planes =
        cluster.control_plane_nodes().iter().map(|control_plane| Arc::clone(&control_plane.name));
    let nodes = cluster.nodes().iter().map(|node| Arc::clone(&node.name));
    let mut names: Vec<Arc<str>> = control_planes.collect();
    names.extend(nodes.filter(|name| {
        !cluster.control_plane_nodes().iter().any(|control_plane| control_plane.name == *name)
    }));

    let cut_off: Vec<String> = names
        .iter()
        .filter(|name| cluster.is_named_in_partition(name))
        .map(ToString::to_string)
        .collect();
    let disturbed = cluster.degraded_links();
    if !cut_off.is_empty() || !disturbed.is_empty() {
        let target = cut_off.iter().cloned().chain(disturbed).collect::<Vec<_>>().join(", ");
        options.push(FaultOption::repair(Fault::Heal, target));
    }

    for name in names.iter().filter(|name| is_listed(name)) {
        machine(context, cluster, name, &cut_off, options);
    }
}

/// The faults and repairs of one machine. `cut_off` lists the machines behind the partition.
fn machine(
    context: &Context<'_>,
    cluster: &Cluster,
    name: &str,
    cut_off: &[String],
    options: &mut Vec<FaultOption>,
) {
    let node = || name.to_owned();
    if cluster.is_on(name) {
        options.push(FaultOption::fault(Fault::NodeDown { node: node() }, name));
        options.push(FaultOption::fault(Fault::NodeShutdown { node: node() }, name));
    } else {
        options.push(FaultOption::repair(Fault::NodeUp { node: node() }, name));
    }

    if !cluster.is_partitioned(name) {
        // A new partition replaces the old one, so it names the nodes that are cut off already.
        let nodes = cut_off.iter().cloned().chain([node()]).collect();
        options.push(FaultOption::fault(Fault::Partition { nodes }, name));
    }

    // A control-plane node need not have a kubelet.
    if cluster.node(name).is_some() {
        let mut nodes = context.objects(Kind::Node).iter().filter_map(Object::get::<Node>);
        let is_cordoned =
            nodes.any(|object| object.metadata.name() == name && object.is_unschedulable());
        options.extend([
            if is_cordoned {
                FaultOption::repair(Fault::Uncordon { node: node() }, name)
            } else {
                FaultOption::fault(Fault::Cordon { node: node() }, name)
            },
            FaultOption::fault(Fault::FillDisk { node: node() }, name),
            FaultOption::fault(Fault::FillInodes { node: node() }, name),
            FaultOption::repair(Fault::FreeDisk { node: node() }, name),
        ]);
        options.extend(network_faults(name).map(|fault| FaultOption::fault(fault, name)));
        options.push(FaultOption::repair(Fault::MendNetworkPlugin { node: node() }, name));
    }

    if cluster.control_plane_nodes().iter().any(|control_plane| &*control_plane.name == name) {
        options.extend([
            FaultOption::fault(Fault::SlowDisk { node: node(), millis: SLOW_DISK_MILLIS }, name),
            FaultOption::repair(Fault::SlowDisk { node: node(), millis: DISK_MILLIS }, name),
        ]);
    }
}

fn components(cluster: &Cluster, is_listed: impl Fn(&str) -> bool, options: &mut Vec<FaultOption>) {
    for state in cluster
        .components()
        .into_iter()
        .filter(|state| is_listed(&state.node) && cluster.is_on(&state.node))
    {
        let component = state.component;
        let node = Some(state.node.to_string());
        let target = format!("{} on {}", ComponentName::as_str(component), state.node);
        options.push(if state.is_up {
            FaultOption::fault(Fault::StopComponent { component, node }, target)
        } else {
            FaultOption::repair(Fault::StartComponent { component, node }, target)
        });
    }
}

fn pods<'p>(pods: impl Iterator<Item = &'p Arc<Pod>>, options: &mut Vec<FaultOption>) {
    for pod in pods {
        let namespace = pod.metadata.namespace().to_owned();
        let name = pod.metadata.name().to_owned();
        for status in pod.container_statuses() {
            let is_running = status.state.as_ref().is_some_and(|state| state.running.is_some());
            if is_running {
                let container = Some(status.name.clone());
                let target = format!("{namespace}/{name}/{}", status.name);
                let fault = Fault::KillContainer {
                    namespace: namespace.clone(),
                    pod: name.clone(),
                    container,
                };
                options.push(FaultOption::fault(fault, target));
            }
        }

        let target = format!("{namespace}/{name}");
        options.push(FaultOption::fault(Fault::DeletePod { namespace, pod: name }, target));
    }
}
