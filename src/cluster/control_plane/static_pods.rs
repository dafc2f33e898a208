//! The control plane's static Pod manifests, as kubeadm writes them to `/etc/kubernetes/manifests`.
//! They let learners inspect and break the control plane.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::{CauseId, SortedMap};
use podlab_kubelet::Kubelet;
use podlab_kubelet::static_pods::manifests::MANIFEST_DIR;
use podlab_machine::Machine;
use podlab_machine::fs::{File, Node};
use podlab_model::version::Version;
use podlab_model::{Pod, yaml};

use crate::control_plane::etcd_data::DATA_DIR;
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::spec::ClusterSpec;
use crate::state::Cluster;

/// The tag of etcd that kubeadm v1.36 asks for. Source: `cmd/kubeadm/app/constants/constants.go`,
/// `DefaultEtcdVersion`.
pub(crate) const ETCD_TAG: &str = "3.6.6-0";

/// The components that run as static Pods.
pub(crate) const COMPONENTS: [ComponentName; 4] = [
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

/// The state of the static Pods of one machine.
#[derive(Clone, Debug)]
pub(crate) struct StaticPods {
    /// The manifests that the kubelet has acted on.
    pub(crate) applied: SortedMap<ComponentName, Arc<str>>,
    /// Manifests that a fault has taken away.
    parked: SortedMap<ComponentName, Arc<str>>,
    /// Why a component cannot start.
    pub(crate) failures: SortedMap<ComponentName, String>,
    /// The release with which each component but etcd was last started.
    pub(crate) versions: SortedMap<ComponentName, Version>,
}

impl StaticPods {
    pub(crate) fn new(version: Version, spec: &ClusterSpec) -> Self {
        Self {
            applied: COMPONENTS
                .map(|component| (component, manifest(component, version, spec).text.into()))
                .into(),
            parked: SortedMap::new(),
            failures: SortedMap::new(),
            versions: COMPONENTS[1..].iter().map(|component| (*component, version)).collect(),
        }
    }

    pub(crate) fn pod(&self, component: ComponentName) -> Option<Result<StaticPod, String>> {
        let text = self.applied.get(&component)?;
        Some(
            podlab_kubelet::static_pods::manifests::read(
                &manifest_file(component),
                text.as_bytes(),
            )
            .map(StaticPod),
        )
    }
}

/// A parsed manifest; it has at least one container.
pub(crate) struct StaticPod(Arc<Pod>);

impl StaticPod {
    pub(crate) fn image(&self) -> &str {
        self.0.spec.containers[0].image.as_deref().unwrap_or_default()
    }

    pub(crate) fn words(&self) -> impl DoubleEndedIterator<Item = &String> {
        let container = &self.0.spec.containers[0];
        container.command.iter().chain(&container.args).flatten()
    }

    /// The value of `--name=value`; empty for `--name`.
    pub(crate) fn flag(&self, name: &str) -> Option<&str> {
        let flags = self.words().filter_map(|word| word.strip_prefix("--"));
        flags
            .map(|flag| flag.split_once('=').unwrap_or((flag, "")))
            .rfind(|(found, _)| *found == name)
            .map(|(_, value)| value)
    }

    /// etcd's `--data-dir` as a path of the machine.
    pub(crate) fn data_dir(&self) -> String {
        let directory = self.flag("data-dir").unwrap_or(DATA_DIR);
        let mounted = self.0.spec.containers[0].volume_mounts.iter().flatten().find_map(|mount| {
            let volume =
                self.0.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
            Some(format!(
                "{}/{}",
                volume.host_path.as_ref()?.path,
                directory.strip_prefix(&mount.mount_path)?
            ))
        });
        mounted.unwrap_or_else(|| directory.to_owned())
    }
}

pub(crate) fn manifests(version: Version, spec: &ClusterSpec) -> Vec<Manifest> {
    COMPONENTS.map(|component| manifest(component, version, spec)).into()
}

pub(crate) fn manifest_file(component: ComponentName) -> String {
    format!("/{}", path(component).join("/"))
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

pub(crate) fn manifest(component: ComponentName, version: Version, spec: &ClusterSpec) -> Manifest {
    let name = component.as_str();
    let tag =
        if component == ComponentName::Etcd { ETCD_TAG.to_owned() } else { version.to_string() };

    let mut command = vec![format!("/usr/local/bin/{name}")];
    command.extend((component == ComponentName::Etcd).then(|| format!("--data-dir={DATA_DIR}")));
    if component == ComponentName::KubeApiserver {
        command.extend(spec.server_args());
    }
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
                "command": command,
                "resources": {"requests": {"cpu": cpu_request(component)}},
            }],
        },
    });
    Manifest { image, path: path(component), text: yaml::writer::write(&value) }
}

impl Cluster {
    /// Takes the manifest of a stopped component away, so that its Pod follows.
    pub(crate) fn park_manifest(&mut self, component: ComponentName, host: ControlPlaneIndex) {
        let pods = &mut self.control_plane[host].static_pods;
        pods.parked.extend(pods.applied.remove_entry(&component));
        if let Some(node) = self.machine_of(host) {
            self.nodes[node].machine.host_files_mut().remove(&path(component));
            self.check_manifests(node);
        }
    }

    /// Puts back what [`Self::park_manifest`] took away, unless a manifest is there. If there is
    /// neither, `recreate` writes kubeadm's.
    pub(crate) fn restore_manifest(
        &mut self,
        component: ComponentName,
        host: ControlPlaneIndex,
        recreate: bool,
    ) {
        let node = self.machine_of(host);
        let version = self.control_plane[host].server_version();
        let file = manifest_file(component);
        let pods = &mut self.control_plane[host].static_pods;

        let present = node.and_then(|node| self.nodes[node].read_file(&file)).map(Arc::from);
        let text = present.or(pods.parked.remove(&component));
        let Some(text) = text.or_else(|| {
            (recreate || node.is_none())
                .then(|| manifest(component, version, &self.spec).text.into())
        }) else {
            pods.applied.remove(&component);
            return;
        };

        if let Some(node) = node {
            self.nodes[node].write_file(&file, &text, self.now);
        }
        pods.applied.insert(component, text);
    }

    pub(crate) fn check_manifests(&mut self, node: NodeIndex) {
        if self.actors[self.nodes[node].actor].is_up {
            self.with_kubelet(node, CauseId::NONE, Kubelet::check_manifests);
        }
    }

    /// On a control plane node, stops, starts or restarts the components whose manifest has
    /// changed.
    pub(crate) fn sync_components_with_manifests(&mut self, node: NodeIndex) {
        let Some(host) = self.control_plane_of(node) else { return };
        for component in COMPONENTS {
            let text = self.nodes[node].read_file(&manifest_file(component)).map(Arc::from);
            let applied = &mut self.control_plane[host].static_pods.applied;
            if applied.get(&component) == text.as_ref() {
                continue;
            }

            let before = match text {
                Some(text) => applied.insert(component, text),
                None => applied.remove(&component),
            };
            if before.is_some() {
                self.stop_process(component, host, CauseId::NONE);
            }
            self.start_process(component, host);
        }
    }

    pub(crate) fn machine_of(&self, host: ControlPlaneIndex) -> Option<NodeIndex> {
        self.nodes.find(&self.control_plane[host].name)
    }

    pub(crate) fn control_plane_of(&self, node: NodeIndex) -> Option<ControlPlaneIndex> {
        self.control_plane.nodes.position(|host| host.name == self.nodes[node].name)
    }
}
