//! The control plane's static Pod manifests, as kubeadm writes them to `/etc/kubernetes/manifests`. They let learners inspect
//! and break the control plane.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::CauseId;
use podlab_kubelet::Kubelet;
use podlab_kubelet::manifests::MANIFEST_DIR;
use podlab_machine::Machine;
use podlab_machine::fs::{File, Node};
use podlab_model::{KUBERNETES_VERSION, yaml};

use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::Nodes;
use crate::state::Cluster;

/// The tag of etcd that kubeadm v1.36 asks for. Source: `cmd/kubeadm/app/constants/constants.go`, `DefaultEtcdVersion`.
pub(crate) const ETCD_TAG: &str = "3.6.6-0";

/// The components that run as static Pods.
const COMPONENTS: [ComponentName; 4] = [
    ComponentName::Etcd,
    ComponentName::KubeApiserver,
    ComponentName::KubeControllerManager,
    ComponentName::KubeScheduler,
];

/// A file in `/etc/kubernetes/manifests`.
pub(crate) struct Manifest {
    pub(crate) image: String,
    path: [String; 4],
    text: String,
}

pub(crate) fn manifests() -> Vec<Manifest> {
    COMPONENTS.into_iter().map(manifest).collect()
}

pub(crate) fn install(manifest: &Manifest, machine: &mut Machine) {
    let file = Node::File(File::new(manifest.text.as_bytes(), 0o600));
    // The directory exists from boot.
    machine.host_files_mut().put(&manifest.path, file).unwrap_or_default();
}

fn path(component: ComponentName) -> [String; 4] {
    let [etc, kubernetes, manifests] = MANIFEST_DIR.map(str::to_owned);
    [etc, kubernetes, manifests, format!("{}.yaml", component.as_str())]
}

/// Source: `cmd/kubeadm/app/phases/controlplane/manifests.go`, `phases/etcd/local.go`.
fn cpu_request(component: ComponentName) -> &'static str {
    match component {
        ComponentName::KubeApiserver => "250m",
        ComponentName::KubeControllerManager => "200m",
        _ => "100m",
    }
}

fn manifest(component: ComponentName) -> Manifest {
    let name = component.as_str();
    let tag = if component == ComponentName::Etcd { ETCD_TAG } else { KUBERNETES_VERSION };
    let image = format!("registry.k8s.io/{name}:{tag}");
    let value: Value = json!({
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "kube-system", "labels": {"component": name, "tier": "control-plane"}},
        "spec": {
            "hostNetwork": true,
            "priorityClassName": "system-node-critical",
            "priority": 2_000_001_000,
            "containers": [{
                "name": name,
                "image": image,
                "imagePullPolicy": "IfNotPresent",
                "command": [format!("/usr/local/bin/{name}")],
                "resources": {"requests": {"cpu": cpu_request(component)}},
            }],
        },
    });
    Manifest { image, path: path(component), text: yaml::writer::write(&value) }
}

impl Nodes {
    fn has_manifest(&self, component: ComponentName, node_index: NodeIndex) -> bool {
        self[node_index].machine.host_files().get(&path(component)).is_some()
    }
}

impl Cluster {
    /// Removes the manifests of stopped components and restores those of started ones, so that their Pods follow.
    pub(crate) fn rewrite_static_pods(&mut self, host: &str) {
        let (Some(node_index), Ok(control_plane)) = (self.nodes.find(host), self.find_control_plane_node(host)) else {
            return;
        };
        for component in COMPONENTS {
            let (is_up, has_manifest) =
                (self.should_run(component, control_plane), self.nodes.has_manifest(component, node_index));
            let machine = &mut self.nodes[node_index].machine;
            if is_up && !has_manifest {
                install(&manifest(component), machine);
            } else if !is_up && has_manifest {
                machine.host_files_mut().remove(&path(component));
            }
        }
        if self.actors[self.nodes[node_index].actor].is_up {
            self.with_kubelet(node_index, CauseId::NONE, Kubelet::check_manifests);
        }
    }

    /// On a control plane node, stops components whose manifest was removed and starts those whose manifest is back.
    pub(crate) fn sync_components_with_manifests(&mut self, node_index: NodeIndex) {
        let host = Arc::clone(&self.nodes[node_index].name);
        let Ok(control_plane) = self.find_control_plane_node(&host) else { return };
        for component in COMPONENTS {
            match (self.should_run(component, control_plane), self.nodes.has_manifest(component, node_index)) {
                (true, false) => self.stop_component(component, &host, CauseId::NONE),
                (false, true) => self.start_component(component, &host),
                _ => {}
            }
        }
    }

    fn should_run(&self, component: ComponentName, control_plane: ControlPlaneIndex) -> bool {
        let entry = &self.control_plane[control_plane];
        let is_up = |id: crate::actor::ActorId| self.actors[id].is_up;
        match component {
            ComponentName::Etcd => entry.etcd_is_up,
            ComponentName::KubeApiserver => entry.server_is_up,
            ComponentName::KubeScheduler => is_up(entry.scheduler.0),
            ComponentName::KubeControllerManager => is_up(entry.manager.0),
            ComponentName::Kubelet | ComponentName::KubeProxy => false,
        }
    }
}
