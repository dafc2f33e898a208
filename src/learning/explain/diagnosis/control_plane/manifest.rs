//! The manifest of a static Pod of the control plane: where it is, and what to do if it is missing.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterNode, ComponentName, Fault};
use podlab_kubectl::words::quoted;
use podlab_machine::fs::{Directory, Node};

use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{is_reachable, ssh};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "manifest-missing" => Missing { component: ComponentName, node: Arc<str>, path: String },
        "manifest-elsewhere" => Elsewhere { path: String },
        "manifest-move-back" => MoveBack {},
        "manifest-copy" => Copy { other: Arc<str> },
        "manifest-write-again" => WriteAgain { phase: &'static str },
    }
}

const FOLDER: &str = "/etc/kubernetes/manifests";
/// Nobody puts a file away deeper than this.
const DEPTH_MAX: usize = 6;

pub(super) fn path(component: ComponentName) -> String {
    format!("{FOLDER}/{}.yaml", component.as_str())
}

/// `start` is the repair for a manifest that is nowhere to be had.
pub(super) fn missing(
    cluster: &Cluster,
    component: ComponentName,
    host: &ClusterNode,
    fault: Option<Culprit>,
    start: Fault,
) -> Verdict {
    let path = path(component);
    let node = Arc::clone(&host.name);
    let file = Culprit::File { machine: Arc::clone(&node), path: path.clone() };
    let verdict = Verdict::unwell(Finding::Missing { component, node, path: path.clone() })
        .rooted_in(fault.unwrap_or(file));

    let name = format!("{}.yaml", component.as_str());
    if let Some(found) = find_file(host.machine.host_files(), &|it| it.contains(&name)) {
        let command = ssh(&host.name, &format!("mv {} {path}", quoted(&found)));
        let remedy = Remedy::commands(Finding::MoveBack {}, command);
        return verdict.note(Finding::Elsewhere { path: found }).remedy(remedy);
    }

    // Those of etcd and the API server hold the address of their machine, and cannot be copied.
    let phase = match component {
        ComponentName::Etcd => "etcd local",
        ComponentName::KubeApiserver => "control-plane apiserver",
        ComponentName::KubeScheduler => "control-plane scheduler",
        _ => "control-plane controller-manager",
    };
    let is_portable = !matches!(component, ComponentName::Etcd | ComponentName::KubeApiserver);
    let mut others = cluster.control_plane_nodes().iter().filter_map(|it| cluster.node(&it.name));
    let donor = others.find(|other| {
        is_reachable(cluster, &other.name) && other.machine.host_files().text(&path).is_some()
    });
    verdict.remedy(match donor.filter(|_| is_portable) {
        Some(donor) => Remedy::commands(
            Finding::Copy { other: Arc::clone(&donor.name) },
            format!("scp {}:{path} {}:{path}", donor.name, host.name),
        ),
        None => Remedy::repair(Finding::WriteAgain { phase }, start),
    })
}

/// The path of the first file whose name is wanted.
pub(super) fn find_file(root: &Directory, is_wanted: &dyn Fn(&str) -> bool) -> Option<String> {
    let mut folders = vec![(String::new(), root, 0)];
    while let Some((path, folder, depth)) = folders.pop() {
        for (name, node) in folder.iter() {
            match node {
                Node::File(_) if is_wanted(name) => return Some(format!("{path}/{name}")),
                Node::Directory(next) if depth < DEPTH_MAX => {
                    folders.push((format!("{path}/{name}"), next, depth + 1));
                }
                _ => {}
            }
        }
    }
    None
}
