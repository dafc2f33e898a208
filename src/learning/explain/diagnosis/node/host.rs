//! What the examiners of machines share: subjects, commands, sizes, and who stopped a process.

use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::CauseId;
use podlab_kubectl::words::quoted;
use podlab_machine::fs::{Directory, Node};

use crate::diagnosis::Subject;
use crate::{Actor, CauseVerb};

pub(in crate::diagnosis) fn machine(name: &str) -> Subject {
    Subject::Machine(name.into())
}

pub(in crate::diagnosis) fn component_on(component: ComponentName, node: &str) -> Subject {
    Subject::Component { component, node: Some(node.into()) }
}

pub(in crate::diagnosis) fn anywhere(component: ComponentName) -> Subject {
    Subject::Component { component, node: None }
}

/// Whether a machine has power, and the rest of the cluster can reach it.
pub(in crate::diagnosis) fn is_reachable(cluster: &Cluster, name: &str) -> bool {
    cluster.is_on(name) && !cluster.is_partitioned(name)
}

/// A command for a machine. It is quoted only if the local shell would take it apart.
pub(in crate::diagnosis) fn ssh(node: &str, command: &str) -> String {
    let is_plain = command.split(' ').all(|word| quoted(word) == word);
    if is_plain {
        format!("ssh {node} {command}")
    } else if command.contains('\'') && !command.contains(['"', '$', '`', '\\', '!']) {
        format!("ssh {node} \"{command}\"")
    } else {
        format!("ssh {node} {}", quoted(command))
    }
}

/// What last stopped a component: a fault, or else the stop itself, whose chain leads to a command.
pub(in crate::diagnosis) fn stop_of(
    cluster: &Cluster,
    component: ComponentName,
    node: &str,
) -> Option<CauseId> {
    stop_of_process(cluster, component.as_str(), node)
}

pub(super) fn stop_of_process(cluster: &Cluster, name: &str, node: &str) -> Option<CauseId> {
    let (id, stop) = cluster.trace().iter().rev().find(|(_, cause)| {
        CauseVerb::Stop.is_of(cause) && *cause.actor == *name && *cause.object == *node
    })?;
    Some(if is_fault(cluster, stop.parent) { stop.parent } else { id })
}

pub(in crate::diagnosis) fn is_fault(cluster: &Cluster, id: CauseId) -> bool {
    cluster.trace().get(id).is_some_and(|cause| Actor::named(&cause.actor) == Actor::Fault)
}

/// `512Mi` or `1.5Gi`, rounded down.
pub(in crate::diagnosis) fn size(bytes: u64) -> String {
    let units = [(40, "Ti"), (30, "Gi"), (20, "Mi"), (10, "Ki")];
    let Some((shift, unit)) = units.into_iter().find(|(shift, _)| bytes >> shift > 0) else {
        return bytes.to_string();
    };

    let tenths = (u128::from(bytes) * 10) >> shift;
    match tenths % 10 {
        0 => format!("{}{unit}", tenths / 10),
        tenth => format!("{}.{tenth}{unit}", tenths / 10),
    }
}

/// The file or folder that takes most of a file system.
pub(in crate::diagnosis) struct Heaviest {
    pub(in crate::diagnosis) path: String,
    pub(in crate::diagnosis) weight: u64,
    pub(in crate::diagnosis) is_file: bool,
}

/// Goes down for as long as one entry has more than half of the weight of its folder.
pub(in crate::diagnosis) fn heaviest(
    root: &Directory,
    weigh: fn(&Node) -> u64,
) -> Option<Heaviest> {
    let mut found: Option<Heaviest> = None;
    let mut folder = Some(root);
    while let Some(directory) = folder {
        let entries = directory.iter().map(|(name, node)| (name, node, weigh(node)));
        let Some((name, node, weight)) = entries.max_by_key(|(.., weight)| *weight) else { break };
        if found.as_ref().is_some_and(|parent| weight <= parent.weight / 2) {
            break;
        }

        folder = if let Node::Directory(next) = node { Some(next) } else { None };
        let path = format!("{}/{name}", found.map(|parent| parent.path).unwrap_or_default());
        found = Some(Heaviest { path, weight, is_file: folder.is_none() });
    }
    found
}

pub(in crate::diagnosis) fn bytes_of(node: &Node) -> u64 {
    match node {
        Node::File(file) => file.len(),
        Node::Directory(directory) => directory.size(),
        Node::Link(_) => 0,
    }
}
