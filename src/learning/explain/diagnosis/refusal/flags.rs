//! A flag of the API server refuses: an optional admission plug-in, or a key that is not there.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName, ControlPlaneNode};
use podlab_model::ObjectKey;

use super::Attempt;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy, Subject};

findings! {
    enum Finding {
        "flag-plugin-refuses" => PluginRefuses { plugin: String, message: String },
        "flag-meet-plugin" => MeetPlugin { plugin: String },
        "flag-lacks-key" => LacksKey { node: Arc<str>, object: ObjectKey, error: String },
        "flag-kubelet-cannot-watch" => CannotWatch { object: ObjectKey },
        "flag-restore-key" => RestoreKey {},
    }
}

const MANIFEST: &str = "/etc/kubernetes/manifests/kube-apiserver.yaml";

pub(super) fn plugin(cluster: &Cluster, attempt: &Attempt<'_>, plugin: &str) -> Verdict {
    let host = cluster.deciding_server();
    let message = attempt.status.message.clone();
    attempt
        .because(server(host), Finding::PluginRefuses { plugin: plugin.to_owned(), message })
        .rooted_in(manifest(host))
        .remedy(Remedy::advice(Finding::MeetPlugin { plugin: plugin.to_owned() }))
}

/// The request has failed on an object that a server cannot decrypt.
pub(super) fn missing_key(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Verdict> {
    let host = cluster.control_plane_nodes().iter().find(|host| {
        host.server.unreadable().any(|one| {
            one.object.kind == attempt.request.kind && attempt.status.message.contains(one.error)
        })
    })?;
    Some(attempt.symptom.clone().because_of(server(host)))
}

/// A kubelet gets no object of a kind of which a server cannot decrypt one.
pub(in crate::diagnosis) fn cannot_watch(cluster: &Cluster, object: &ObjectKey) -> Option<Verdict> {
    let mut hosts = cluster.control_plane_nodes().iter().filter(|host| host.is_server_running());
    let host =
        hosts.find(|host| host.server.unreadable().any(|one| one.object.kind == object.kind))?;
    Some(Verdict::unwell(Finding::CannotWatch { object: object.clone() }).because_of(server(host)))
}

/// The verdict on a server that cannot read all that is stored.
pub(in crate::diagnosis) fn lacks_key(host: &ControlPlaneNode) -> Option<Verdict> {
    let first = host.server.unreadable().next()?;
    let finding = Finding::LacksKey {
        node: Arc::clone(&host.name),
        object: first.object.clone(),
        error: first.error.to_owned(),
    };

    let path = host.server.options().encryption_file().unwrap_or(MANIFEST).to_owned();
    let file = Culprit::File { machine: Arc::clone(&host.name), path };
    Some(Verdict::unwell(finding).rooted_in(file).remedy(Remedy::advice(Finding::RestoreKey {})))
}

fn server(host: &ControlPlaneNode) -> Subject {
    Subject::Component { component: ComponentName::KubeApiserver, node: Some(host.name.clone()) }
}

fn manifest(host: &ControlPlaneNode) -> Culprit {
    Culprit::File { machine: Arc::clone(&host.name), path: MANIFEST.to_owned() }
}
