//! What runs inside a Pod: processes, signals, changed files, open ports, resource usage, logs.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimTime, Sort};
use podlab_machine::fs::{Directory, Node};
use podlab_machine::kernel::{Container, Sandbox};
use podlab_machine::{ContainerState, LogLine, Machine, ProcessInfo, SignalRecord};
use podlab_model::{ObjectKey, Pod, Resource};

const FILES_MAX: usize = 200;
const LINES_MAX: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodInspection {
    pub node: Arc<str>,
    pub ip: String,
    /// In the order of their creation.
    pub containers: Vec<ContainerInspection>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContainerInspection {
    pub name: Arc<str>,
    /// The number of restarts.
    pub attempt: u32,
    pub image: Arc<str>,
    pub state: ContainerState,
    /// When its first process started.
    pub started_at: Option<SimTime>,
    /// Time, exit code and reason.
    pub exit: Option<(SimTime, i32, &'static str)>,
    /// Its processes, parents before children, with their depth.
    pub processes: Vec<(usize, ProcessInfo)>,
    pub signals: Vec<SignalRecord>,
    /// Files that differ from the image: path and size.
    pub files: Vec<(String, u64)>,
    /// Mount path, and whether it is read-only.
    pub mounts: Vec<(String, bool)>,
    /// Open ports: port and PID.
    pub ports: Vec<(u16, u32)>,
    pub log: Vec<LogLine>,
    /// Usage and limit in thousandths of a CPU.
    pub cpu: (u64, Option<u64>),
    /// Usage and limit in bytes.
    pub memory: (u64, Option<u64>),
    /// Usage in bytes.
    pub disk: u64,
}

/// Inspects a Pod; `None` when no node has a sandbox of it.
#[must_use]
pub fn inspect_pod(cluster: &Cluster, pod: &ObjectKey) -> Option<PodInspection> {
    let object = cluster.object(pod);
    let node = object.as_ref().and_then(Pod::of).map(|pod| pod.node_name().to_owned());
    let node = match node {
        Some(node) => cluster.node(&node)?,
        // A Pod whose object is gone may still run on a node.
        None => {
            cluster.nodes().iter().find(|node| sandboxes_of(&node.machine, pod).next().is_some())?
        }
    };

    let sandboxes: Vec<&Sandbox> = sandboxes_of(&node.machine, pod).collect();
    let ip = sandboxes.last()?.config.ip.map(|ip| ip.to_string()).unwrap_or_default();
    let mut containers: Vec<&Container> =
        sandboxes.iter().flat_map(|sandbox| sandbox.containers.values()).collect();
    containers.stable_sort_by_key(|container| container.id);

    let shown = containers.iter().filter(|container| is_newest(container, &containers));
    let containers = shown.map(|container| inspect_container(&node.machine, container)).collect();
    Some(PodInspection { node: Arc::clone(&node.name), ip, containers })
}

/// Whether no later instance has replaced a container.
fn is_newest(container: &Container, all: &[&Container]) -> bool {
    !all.iter().any(|other| other.config.name == container.config.name && other.id > container.id)
}

/// The sandboxes of a Pod on a node, including stopped ones.
pub(crate) fn sandboxes_of<'m>(
    machine: &'m Machine,
    pod: &'m ObjectKey,
) -> impl Iterator<Item = &'m Sandbox> {
    machine.sandboxes().filter(|sandbox| {
        *sandbox.config.namespace == *pod.namespace && *sandbox.config.name == *pod.name
    })
}

fn inspect_container(machine: &Machine, container: &Container) -> ContainerInspection {
    let own = machine.processes(container.sandbox).into_iter();
    let processes: Vec<ProcessInfo> =
        own.filter(|process| process.container == Some(container.id)).collect();

    let sandbox = machine.sandboxes().find(|sandbox| sandbox.id == container.sandbox);
    let listeners = sandbox.into_iter().flat_map(|sandbox| {
        let listeners = sandbox.listeners.iter();
        listeners.filter_map(|(port, host)| Some((*port, sandbox.processes.get(host)?)))
    });
    let ports = listeners.filter(|(_, process)| process.container == Some(container.id));
    let ports = ports.map(|(port, process)| (port, process.pid)).collect();

    let usage = machine.container_usage(container.id);
    let mut files = Vec::new();
    add_changed_files("", &container.root, Some(&container.image.root), &mut files);
    let skip = container.log.len().saturating_sub(LINES_MAX);
    ContainerInspection {
        name: Arc::clone(&container.config.name),
        attempt: container.config.attempt,
        image: Arc::clone(&container.config.image),
        state: container.state,
        started_at: container.started_at,
        exit: container.exit.as_ref().map(|exit| (exit.at, exit.code, exit.reason.as_str())),
        processes: process_tree(&processes),
        signals: container.signal_records.clone(),
        files,
        mounts: container
            .config
            .mounts
            .iter()
            .map(|mount| (mount.path.clone(), mount.read_only))
            .collect(),
        ports,
        log: container.log.lines().skip(skip).cloned().collect(),
        cpu: (usage.cpu_milli, container.config.cpu_limit_milli),
        memory: (usage.memory_bytes, container.config.memory_limit),
        disk: usage.disk_bytes,
    }
}

/// Processes with their depth, each followed by its children.
fn process_tree(processes: &[ProcessInfo]) -> Vec<(usize, ProcessInfo)> {
    fn add_children(
        parent: u32,
        depth: usize,
        all: &[ProcessInfo],
        out: &mut Vec<(usize, ProcessInfo)>,
    ) {
        for child in all.iter().filter(|one| one.parent == parent && one.pid != parent) {
            out.push((depth, child.clone()));
            add_children(child.pid, depth + 1, all, out);
        }
    }

    let mut out = Vec::new();
    // A process whose parent is not in this container begins a tree of its own.
    for root in
        processes.iter().filter(|one| !processes.iter().any(|other| other.pid == one.parent))
    {
        out.push((0, root.clone()));
        add_children(root.pid, 1, processes, &mut out);
    }
    out
}

fn add_changed_files(
    path: &str,
    folder: &Directory,
    image: Option<&Directory>,
    out: &mut Vec<(String, u64)>,
) {
    // A folder that was never written is still shared with the image.
    if image.is_some_and(|image| image.is_same_as(folder)) {
        return;
    }

    for (name, node) in folder.iter() {
        let before = image.and_then(|image| image.entry(name));
        let full = format!("{path}/{name}");
        match node {
            _ if out.len() >= FILES_MAX => return,
            Node::Directory(inner) => {
                let before = match before {
                    Some(Node::Directory(before)) => Some(before),
                    _ => None,
                };
                add_changed_files(&full, inner, before, out);
            }
            node if before == Some(node) => {}
            Node::File(file) => out.push((full, file.len())),
            Node::Link(to) => out.push((format!("{full} -> {to}"), 0)),
        }
    }
}
