//! The manifest of a static Pod of the control plane: missing, or changed for the worse.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterNode, ComponentName, ControlPlaneNode, Fault};
use podlab_kubectl::words::quoted;
use podlab_machine::fs::{Directory, Node};
use podlab_model::Pod;

use crate::diagnosis::lookup::read;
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
        "component-cannot-start" => CannotStart {
            component: ComponentName,
            node: Arc<str>,
            error: String,
        },
        "manifest-line-changed" => LineChanged { line: usize, text: String, original: String },
        "manifest-line-added" => LineAdded { line: usize, text: String },
        "manifest-restore-line" => RestoreLine { line: usize },
        "manifest-remove-line" => RemoveLine { line: usize },
        "manifest-correct" => Correct { path: String },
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

/// A static Pod whose container cannot even be started.
pub(super) fn crashing(
    cluster: &Cluster,
    component: ComponentName,
    host: &ControlPlaneNode,
) -> Option<Verdict> {
    let name = format!("{}-{}", component.as_str(), host.name);
    let pod = read::<Pod>(cluster, "kube-system", &name)?;
    let status = pod.container_statuses().first().filter(|status| !status.ready)?;

    let mut states = [&status.state, &status.last_state].into_iter().flatten();
    let end = states.find_map(|state| state.terminated.as_ref())?;
    let error = end.message.clone().filter(|_| end.reason.as_deref() == Some("StartError"))?;
    Some(cannot_start(cluster, component, host, error))
}

/// Compares the manifest with the one that kubeadm wrote.
pub(super) fn cannot_start(
    cluster: &Cluster,
    component: ComponentName,
    host: &ControlPlaneNode,
    error: String,
) -> Verdict {
    let path = path(component);
    let node = Arc::clone(&host.name);
    let text = cluster.node(&node).and_then(|it| it.machine.host_files().text(&path));
    let text = text.unwrap_or_default();
    let original = host.kubeadm_manifest(component, cluster.spec());

    let file = Culprit::File { machine: Arc::clone(&node), path: path.clone() };
    let verdict = Verdict::unwell(Finding::CannotStart { component, node, error }).rooted_in(file);

    let lines: Vec<&str> = text.lines().collect();
    let originals: Vec<&str> = original.lines().collect();
    let (index, added, removed) = difference(&lines, &originals);
    let line = index + 1;
    let (note, advice, script) = match (added, removed) {
        ([text], []) => (
            Finding::LineAdded { line, text: text.trim().into() },
            Finding::RemoveLine { line },
            format!("{line}d"),
        ),
        // These characters would mean something else to sed.
        ([text], [original]) if !original.contains(['|', '&', '\\']) => (
            Finding::LineChanged {
                line,
                text: text.trim().into(),
                original: original.trim().into(),
            },
            Finding::RestoreLine { line },
            format!("{line}s|.*|{original}|"),
        ),
        _ => return verdict.remedy(Remedy::advice(Finding::Correct { path })),
    };

    let command = ssh(&host.name, &format!("sed -i {} {path}", quoted(&script)));
    verdict.note(note).remedy(Remedy::commands(advice, command))
}

/// The index of the first line that differs, and what is left of both without their common ends.
fn difference<'a>(new: &'a [&'a str], old: &'a [&'a str]) -> (usize, &'a [&'a str], &'a [&'a str]) {
    let start = new.iter().zip(old).take_while(|(one, other)| one == other).count();
    let new = &new[start..];
    let old = &old[start..];
    let end =
        new.iter().rev().zip(old.iter().rev()).take_while(|(one, other)| one == other).count();
    (start, &new[..new.len() - end], &old[..old.len() - end])
}
