//! A machine with its kubelet: a worker, or a control plane machine that is registered as a Node.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_host::manifests::manifest_file;
use podlab_host::node::{NodeMut, NodeRef};
use podlab_kubelet::static_pods::manifests;
use podlab_kubelet::{Kubelet, KubeletConfig, StreamId};
use podlab_machine::cri::SocketId;
use podlab_machine::fs::{Node, path};
use podlab_machine::{ContainerId, Machine};
use podlab_model::Meta;
use podlab_network::Plugin;

use crate::actor::ActorId;
use crate::control_plane::static_pods::COMPONENTS;
use crate::fault::ComponentName;
use crate::networking::hop::Origin;
use crate::nodes::stream_link::StreamClient;

#[derive(Clone, Debug)]
pub struct ClusterNode {
    pub name: Arc<str>,
    /// The kubelet's actor.
    pub actor: ActorId,
    pub config: Arc<KubeletConfig>,
    pub kubelet: Kubelet,
    pub machine: Machine,
    /// Whether the machine is powered on.
    pub is_on: bool,
    /// The earliest scheduled wake-up.
    pub wake_at: Option<SimTime>,
    /// The sender of each inbound connection.
    pub sockets: BTreeMap<SocketId, Origin>,
    /// The client of each open kubelet stream.
    pub streams: BTreeMap<StreamId, StreamClient>,
}

impl ClusterNode {
    /// The control plane component that a container runs, unless its manifest has changed since.
    pub(crate) fn component_in(&self, container: ContainerId) -> Option<ComponentName> {
        let container = self.machine.container(container)?;
        let component = COMPONENTS
            .into_iter()
            .find(|component| component.as_str() == &*container.config.name)?;
        let sandbox = self.machine.sandbox(container.sandbox)?;
        self.kubelet.wants_static_pod(&sandbox.config.uid).then_some(component)
    }

    /// Names the devices that the machine's network plugin creates.
    pub(crate) fn install_network_devices(&mut self, plugin: Plugin) {
        let system = self.machine.host_system_mut();
        system.veth_prefix = plugin.model().host_side;
        system.bridge = plugin.model().bridge;
    }

    pub(crate) fn view(&self) -> NodeRef<'_> {
        let Self { name, config, machine, is_on, .. } = self;
        NodeRef { name, config, machine, is_on: *is_on }
    }

    pub(crate) fn view_mut(&mut self) -> NodeMut<'_> {
        let Self { name, config, machine, is_on, .. } = self;
        NodeMut { name, config, machine, is_on: *is_on }
    }

    pub(crate) fn read_file(&self, file: &str) -> Option<String> {
        self.view().read_file(file)
    }

    pub(crate) fn write_file(&mut self, file: &str, text: &str, now: SimTime) {
        self.view_mut().write_file(file, text, now);
    }

    /// The manifest of a component in the kubelet's `staticPodPath`. As for the kubelet, the last
    /// file with its Pod counts, so a backup in that folder hides the original.
    pub(crate) fn read_manifest(&self, component: ComponentName) -> Option<String> {
        let folder = Some(&*self.config.static_pod_path).filter(|folder| !folder.is_empty())?;
        let Node::Directory(files) = self.machine.host_files().follow(folder)? else { return None };
        let usual = COMPONENTS.map(manifest_file);
        let own = manifest_file(component);

        let mut found = None;
        for (name, _) in files.iter().filter(|(name, _)| !name.starts_with('.')) {
            let read = || self.read_file(&path::absolute(folder, name));
            if **name == *path::base_name(&own) {
                found = read().or(found);
            } else if usual.iter().all(|file| **name != *path::base_name(file)) {
                found = read().filter(|text| is_manifest_of(component, text)).or(found);
            }
        }
        found
    }
}

fn is_manifest_of(component: ComponentName, text: &str) -> bool {
    manifests::read("", text.as_bytes()).is_ok_and(|pod| {
        pod.metadata.name() == component.as_str() && pod.metadata.namespace() == "kube-system"
    })
}
