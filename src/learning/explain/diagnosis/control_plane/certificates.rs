//! Certificates that have expired, and how kubeadm renews them.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName, ControlPlaneProblem};
use podlab_model::yaml;

use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{is_reachable, ssh};
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Message, Remedy};

findings! {
    enum Finding {
        "certificate-serving-expired" => ServingExpired { node: String },
        "certificate-client-expired" => ClientExpired { component: ComponentName, node: String },
        "certificate-file-missing" => FileMissing {
            component: ComponentName,
            node: String,
            path: &'static str,
        },
        "certificate-not-reloaded" => NotReloaded { component: ComponentName, node: String },
        "certificate-not-rotated" => NotRotated { path: &'static str },
        "certificate-kubeconfig-expired" => KubeconfigExpired { node: Arc<str> },
        "certificate-renew" => Renew {},
        "certificate-new-kubeconfig" => NewKubeconfig { component: ComponentName },
        "certificate-restart" => Restart { component: ComponentName },
    }
}

const KUBELET_CONFIGURATION: &str = "/var/lib/kubelet/config.yaml";
const RESTART_KUBELET: &str = "systemctl restart kubelet";

pub(in crate::diagnosis) fn problem(
    cluster: &Cluster,
    wanted: ComponentName,
    name: &str,
) -> Option<Verdict> {
    let is_renewed = cluster.control_plane_problems().iter().find_map(|problem| match problem {
        ControlPlaneProblem::ExpiredCertificate { component, node, is_renewed } => {
            (*component == wanted && **node == *name).then_some(*is_renewed)
        }
        _ => None,
    })?;

    let component = wanted;
    let node = name.to_owned();
    let path = file_of(component);
    let file = Culprit::File { machine: name.into(), path: path.into() };
    let is_missing =
        cluster.node(name).is_some_and(|it| it.machine.host_files().text(path).is_none());
    if is_missing {
        return Some(
            Verdict::unwell(Finding::FileMissing { component, node, path })
                .rooted_in(file)
                .remedy(new_kubeconfig(cluster, component, name)),
        );
    }

    let verdict = match component {
        _ if is_renewed => Verdict::unwell(Finding::NotReloaded { component, node })
            .remedy(Remedy::commands(Finding::Restart { component }, restart(component, name))),
        ComponentName::KubeApiserver => {
            Verdict::unwell(Finding::ServingExpired { node }).remedy(renew_all(cluster))
        }
        ComponentName::Kubelet => Verdict::unwell(Finding::ClientExpired { component, node })
            .note_if(rotation_note(cluster, name))
            .remedy(new_kubeconfig(cluster, component, name)),
        _ => Verdict::unwell(Finding::ClientExpired { component, node }).remedy(renew_all(cluster)),
    };
    Some(
        verdict
            .rooted_in(Culprit::fault(cluster, fault_kind!(AgeCertificates), "").unwrap_or(file)),
    )
}

/// For an API that works, but refuses the learner.
pub(super) fn kubeconfig_note(cluster: &Cluster) -> Option<Message> {
    let is_expired =
        cluster.control_plane_problems().contains(&ControlPlaneProblem::ExpiredKubeconfig);
    is_expired.then(|| Finding::KubeconfigExpired { node: authority(cluster) }.into())
}

/// Source: "PKI certificates and requirements" in the documentation of Kubernetes.
fn file_of(component: ComponentName) -> &'static str {
    match component {
        ComponentName::KubeApiserver => "/etc/kubernetes/pki/apiserver.crt",
        ComponentName::KubeScheduler => "/etc/kubernetes/scheduler.conf",
        ComponentName::KubeControllerManager => "/etc/kubernetes/controller-manager.conf",
        _ => "/etc/kubernetes/kubelet.conf",
    }
}

/// A machine that has the key of the cluster's authority.
fn authority(cluster: &Cluster) -> Arc<str> {
    let hosts = cluster.control_plane_nodes();
    let reachable = hosts.iter().find(|host| is_reachable(cluster, &host.name));
    Arc::clone(&reachable.unwrap_or(&hosts[0]).name)
}

fn restart(component: ComponentName, name: &str) -> String {
    if component == ComponentName::Kubelet {
        return ssh(name, RESTART_KUBELET);
    }
    ssh(name, &format!("crictl stop $(crictl ps -q --name {})", component.as_str()))
}

/// kubeadm's certificates were all issued together, so they are renewed together.
fn renew_all(cluster: &Cluster) -> Remedy {
    let mut commands = Vec::new();
    let hosts = cluster.control_plane_nodes().iter();
    for host in hosts.filter(|host| is_reachable(cluster, &host.name)) {
        commands.push(ssh(&host.name, "kubeadm certs renew all"));
        commands.push(ssh(&host.name, "crictl stop $(crictl ps -q --name ^kube-)"));
    }

    commands.push(format!("scp {}:/etc/kubernetes/admin.conf ~/.kube/config", authority(cluster)));
    Remedy::commands(Finding::Renew {}, commands.join("\n"))
}

pub(in crate::diagnosis) fn new_kubeconfig(
    cluster: &Cluster,
    component: ComponentName,
    name: &str,
) -> Remedy {
    let user = match component {
        ComponentName::Kubelet => format!("--org system:nodes --client-name system:node:{name}"),
        ComponentName::KubeApiserver => return Remedy::advice(Finding::Renew {}),
        _ => format!("--client-name system:{}", component.as_str()),
    };

    let issue = ssh(&authority(cluster), &format!("kubeadm kubeconfig user {user}"));
    let copy = format!("scp new.conf {name}:{}", file_of(component));
    let commands = format!("{issue} > new.conf\n{copy}\n{}", restart(component, name));
    Remedy::commands(Finding::NewKubeconfig { component }, commands)
}

fn rotation_note(cluster: &Cluster, name: &str) -> Option<Finding> {
    let text = cluster.node(name)?.machine.host_files().text(KUBELET_CONFIGURATION)?;
    let documents = yaml::read(KUBELET_CONFIGURATION, &text).ok()?;
    let rotates = documents.iter().any(|document| document.value["rotateCertificates"] == true);
    (!rotates).then_some(Finding::NotRotated { path: KUBELET_CONFIGURATION })
}
