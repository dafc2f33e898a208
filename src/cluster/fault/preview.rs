//! Finds what a fault would strike, and says why there is no such thing.

use std::sync::Arc;

use podlab_machine::cri::{ContainerState, RegistryState};

use super::target::Targets;
use crate::fault::{ComponentName, Fault, FaultError};
use crate::hall::Hall;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::Nodes;
use crate::spare_nodes;

/// The largest quota that etcd recommends.
const QUOTA_MAX: u64 = 8 << 30;

impl<'a> Targets<'a> {
    /// Describes what a fault with plain names would affect.
    pub(super) fn preview(self, fault: &Fault) -> Result<String, FaultError> {
        match fault {
            Fault::NodeUp { node } if spare_nodes::find(self.cluster, node).is_some() => {
                Ok(node.clone())
            }
            Fault::NodeDown { node } | Fault::NodeShutdown { node } | Fault::NodeUp { node } => {
                self.check_machine_exists(node)?;
                if let (Fault::NodeUp { .. }, Some(hall)) = (fault, self.cluster.hall()) {
                    hall.check_can_start(node)?;
                }
                let pods = self.cluster.pods_on(node).len();
                Ok(format!("{node} with {pods} Pods"))
            }
            Fault::EquipmentDown { unit } | Fault::EquipmentUp { unit } => {
                self.require_hall()?.preview_failure(unit)
            }
            Fault::LossySwitch { rack, .. } => {
                self.require_hall()?.preview_failure(&format!("switch-{rack}"))
            }
            Fault::BreakServer { node, .. } => {
                self.require_hall()?.find_sound_server(node).map(|_| fault.target())
            }
            Fault::Cordon { node }
            | Fault::Uncordon { node }
            | Fault::FillDisk { node }
            | Fault::FillInodes { node }
            | Fault::FreeDisk { node } => {
                self.find_node(node)?;
                Ok(format!("{node} with {} Pods", self.cluster.pods_on(node).len()))
            }
            Fault::LoseEtcdData { node } => self
                .check_repairable()
                .and(self.find_control_plane_node(node))
                .map(|_| fault.target()),
            Fault::FillEtcd => self
                .check_repairable()
                .and(self.etcd_to_fill())
                .map(|_| "the whole cluster".to_owned()),
            Fault::AgeCertificates { .. } => {
                self.check_repairable().map(|()| "the whole cluster".to_owned())
            }
            Fault::SlowDisk { node, .. } => {
                self.find_control_plane_node(node).map(|_| fault.target())
            }
            Fault::LoseNetworkPlugin { node }
            | Fault::BreakNetworkPlugin { node }
            | Fault::MendNetworkPlugin { node } => self.find_node(node).map(|_| fault.target()),
            Fault::SlowNetwork { nodes, .. }
            | Fault::LossyNetwork { nodes, .. }
            | Fault::SmallPackets { nodes, .. } => {
                nodes.iter().try_for_each(|node| self.check_machine_exists(node))?;
                Ok(fault.target())
            }
            Fault::KillContainer { namespace, pod, container } => self
                .cluster
                .nodes
                .find_container(namespace, pod, container.as_deref())
                .map(|_| fault.target()),
            Fault::Partition { nodes } => {
                nodes.iter().try_for_each(|node| self.check_machine_exists(node))?;
                Ok(format!("{} cut off from the rest", nodes.join(", ")))
            }
            Fault::StopComponent { component, node }
            | Fault::StartComponent { component, node } => {
                let hosts = self.component_hosts(*component, node.as_deref())?;
                Ok(format!("{} on {}", component.as_str(), hosts.join(", ")))
            }
            Fault::DeletePod { .. } => Ok(fault.target()),
            Fault::RegistryDown { registry }
            | Fault::RegistryTimesOut { registry }
            | Fault::RegistrySlow { registry, .. }
            | Fault::RegistryRateLimited { registry }
            | Fault::RegistryPrivate { registry }
            | Fault::RegistryUp { registry } => {
                self.cluster.nodes.find_registries(registry.as_deref())?;
                Ok(registry.clone().unwrap_or_else(|| "the whole cluster".to_owned()))
            }
            Fault::Heal => Ok("the whole cluster".to_owned()),
        }
    }

    /// The machines that a fault applies to: the named one, or all that run the component.
    pub(super) fn component_hosts(
        self,
        component: ComponentName,
        node: Option<&str>,
    ) -> Result<Vec<String>, FaultError> {
        let runs_on: Vec<String> = match component {
            ComponentName::Kubelet | ComponentName::KubeProxy => self
                .cluster
                .nodes
                .iter()
                .map(|cluster_node| cluster_node.name.to_string())
                .collect(),
            _ => {
                self.cluster.control_plane.nodes.iter().map(|host| host.name.to_string()).collect()
            }
        };

        let Some(node) = node else { return Ok(runs_on) };
        self.check_machine_exists(node)?;
        if runs_on.iter().any(|host| host == node) {
            return Ok(vec![node.to_owned()]);
        }
        Err(FaultError::ComponentNotOnNode { component: component.as_str(), node: node.to_owned() })
    }

    fn check_machine_exists(self, name: &str) -> Result<(), FaultError> {
        let known =
            self.find_control_plane_node(name).is_ok() || self.cluster.nodes.find(name).is_some();
        if known { Ok(()) } else { Err(self.unknown_node(name)) }
    }

    pub(super) fn find_control_plane_node(
        self,
        name: &str,
    ) -> Result<ControlPlaneIndex, FaultError> {
        self.cluster.control_plane.find(name).ok_or_else(|| self.unknown_node(name))
    }

    pub(super) fn find_node(self, name: &str) -> Result<NodeIndex, FaultError> {
        self.cluster.nodes.find(name).ok_or_else(|| self.unknown_node(name))
    }

    fn unknown_node(self, name: &str) -> FaultError {
        let control_plane_names =
            self.cluster.control_plane.nodes.iter().map(|control_plane| &*control_plane.name);
        // A hall may have thousands of machines, so the message names only twenty.
        let nodes = self.cluster.nodes.iter().map(|node| &*node.name);
        let workers = nodes.filter(|name| control_plane_names.clone().all(|other| other != *name));
        let known: Vec<&str> = control_plane_names.clone().chain(workers).take(20).collect();
        FaultError::UnknownNode { name: name.to_owned(), known: known.join(", ") }
    }

    fn check_repairable(self) -> Result<(), FaultError> {
        if self.cluster.spec.control_plane_nodes {
            Ok(())
        } else {
            Err(FaultError::NoControlPlaneMachines)
        }
    }

    pub(super) fn etcd_to_fill(self) -> Result<ControlPlaneIndex, FaultError> {
        let leader = self.cluster.control_plane.nodes.position(|node| {
            node.etcd.is_leader() && node.etcd.store().backend().quota() <= QUOTA_MAX
        });
        leader.ok_or(FaultError::CannotFillEtcd)
    }

    pub(crate) fn require_hall(self) -> Result<&'a Hall, FaultError> {
        self.cluster.hall().ok_or_else(|| {
            FaultError::Hall("this cluster has no hall; `podlab play hall` opens one".into())
        })
    }
}

impl Nodes {
    /// The named registry, or all registries for `None`.
    fn find_registries(&self, name: Option<&str>) -> Result<Vec<Arc<str>>, FaultError> {
        // All machines have the same catalogue, so the first one speaks for all.
        let known =
            self.first().map(|node| node.machine.catalogue().registries()).unwrap_or_default();
        let Some(name) = name else { return Ok(known.into_iter().collect()) };
        let found = known
            .iter()
            .find(|registry| &***registry == name)
            .map(|registry| vec![Arc::clone(registry)]);
        found.ok_or_else(|| FaultError::UnknownRegistry {
            name: name.to_owned(),
            known: known.iter().map(|registry| &**registry).collect::<Vec<_>>().join(", "),
        })
    }

    /// Every machine has its own view of the registries, so each is changed.
    pub(super) fn set_registries(
        &mut self,
        name: Option<&str>,
        state: RegistryState,
    ) -> Result<(), FaultError> {
        let names = self.find_registries(name)?;
        for node_index in self.indices() {
            let registries = self[node_index].machine.registries_mut();
            registries.extend(names.iter().map(|name| (Arc::clone(name), state)));
        }
        Ok(())
    }

    /// A running container of a Pod: the named one, or else the first.
    pub(super) fn find_container(
        &self,
        namespace: &str,
        pod: &str,
        container: Option<&str>,
    ) -> Result<(NodeIndex, podlab_machine::cri::ContainerId), FaultError> {
        for (index, node) in self.iter_enumerated() {
            for sandbox in node.machine.sandboxes() {
                if &*sandbox.config.namespace != namespace || &*sandbox.config.name != pod {
                    continue;
                }
                let statuses =
                    sandbox.containers.keys().filter_map(|id| node.machine.container_status(*id));
                let mut running = statuses.filter(|status| status.state == ContainerState::Running);
                if let Some(status) =
                    running.find(|status| container.is_none_or(|name| name == &*status.name))
                {
                    return Ok((index, status.id));
                }
            }
        }

        let name = container.map_or_else(
            || format!("{namespace}/{pod}"),
            |name| format!("{namespace}/{pod}/{name}"),
        );
        Err(FaultError::UnknownContainer(name))
    }
}
