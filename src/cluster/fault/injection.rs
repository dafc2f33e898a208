//! Fault injection: applies each [`Fault`], and each repair, to the cluster.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_host::services;
use podlab_host::systemd::Unit;
use podlab_kubelet::Kubelet;
use podlab_machine::Signal as UnixSignal;
use podlab_machine::cri::{ContainerState, RegistryState};

use super::api_fault;
use crate::fault::{ComponentName, Fault, FaultError};
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::Nodes;
use crate::state::Cluster;

const NO_FREE_BYTES: u64 = 0;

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
    fn set_registries(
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
    fn find_container(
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

impl Cluster {
    /// Describes what a fault would affect, for the palette's preview.
    ///
    /// # Errors
    /// If the target does not exist.
    pub fn preview(&self, fault: &Fault) -> Result<String, FaultError> {
        let fault = &self.resolve_targets(fault)?;
        match fault {
            Fault::NodeDown { node } | Fault::NodeShutdown { node } | Fault::NodeUp { node } => {
                self.check_machine_exists(node)?;
                if let (Fault::NodeUp { .. }, Some(hall)) = (fault, self.hall()) {
                    hall.check_can_start(node)?;
                }
                let pods = self.pods_on(node).len();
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
                Ok(format!("{node} with {} Pods", self.pods_on(node).len()))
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
                self.nodes.find_registries(registry.as_deref())?;
                Ok(registry.clone().unwrap_or_else(|| "the whole cluster".to_owned()))
            }
            Fault::Heal => Ok("the whole cluster".to_owned()),
        }
    }

    /// Fails without changing anything if the target does not exist.
    pub(crate) fn apply_fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        // The preview is also the check that the target exists.
        let fault = &self.resolve_targets(fault)?;
        let affected = self.preview(fault)?;
        let cause = self.timeline().record_with(
            CauseId::NONE,
            "fault",
            fault.name(),
            &fault.target(),
            &affected,
            fault.clone(),
        );

        match fault {
            Fault::NodeDown { node } => self.power_off(node, cause),
            Fault::NodeShutdown { node } => self.shut_down(node, cause),
            Fault::NodeUp { node } => self.power_on(node),
            Fault::EquipmentDown { unit } => {
                let unit = self.require_hall()?.find_equipment(unit)?;
                self.change_hall(cause, |hall, _| hall.fail(unit));
            }
            Fault::EquipmentUp { unit } => {
                self.repair_equipment(self.require_hall()?.find_equipment(unit)?, cause)
            }
            Fault::LossySwitch { rack, percent } => self.set_switch_loss(*rack, *percent, cause),
            Fault::BreakServer { node, part } => {
                let server = self.require_hall()?.find_sound_server(node)?;
                let now = self.now;
                self.change_hall(cause, |hall, nodes| hall.break_server(server, *part, nodes, now));
            }
            Fault::KillContainer { namespace, pod, container } => {
                self.kill_container(namespace, pod, container.as_deref(), cause)?;
            }
            Fault::DeletePod { namespace, pod } => {
                let request = api_fault::delete_pod(namespace, pod);
                self.send_for_fault(&format!("delete pod {pod} -n {namespace}"), request);
            }
            Fault::Cordon { node } => {
                self.send_for_fault(&format!("cordon {node}"), api_fault::cordon(node, true))
            }
            Fault::Uncordon { node } => {
                self.send_for_fault(&format!("uncordon {node}"), api_fault::cordon(node, false))
            }
            Fault::Partition { nodes } => {
                self.networking.fabric.partition(nodes);
                self.transport().time_out_partitioned_connections();
            }
            Fault::Heal => self.networking.fabric.heal(),
            Fault::SlowNetwork { nodes, millis } => {
                let delay = SimDuration::from_millis(*millis);
                self.networking.fabric.update_links(nodes, &|link| link.delay = delay);
            }
            Fault::LossyNetwork { nodes, percent } => {
                let loss = (*percent).min(100);
                self.networking.fabric.update_links(nodes, &|link| link.loss = loss);
            }
            Fault::SmallPackets { nodes, mtu } => {
                self.networking.fabric.update_links(nodes, &|link| link.mtu = *mtu)
            }
            Fault::LoseNetworkPlugin { node }
            | Fault::BreakNetworkPlugin { node }
            | Fault::MendNetworkPlugin { node } => {
                let node_index = self.find_node(node)?;
                self.apply_plugin_fault(fault, node_index, cause);
            }
            Fault::StopComponent { component, node } => {
                for host in self.component_hosts(*component, node.as_deref())? {
                    self.stop_component(*component, &host, cause);
                }
            }
            Fault::StartComponent { component, node } => {
                for host in self.component_hosts(*component, node.as_deref())? {
                    self.start_component(*component, &host);
                }
            }
            Fault::FillDisk { node } => {
                let node_index = self.find_node(node)?;
                self.nodes[node_index].machine.fill_disk(NO_FREE_BYTES);
            }
            Fault::FillInodes { node } => {
                let node_index = self.find_node(node)?;
                self.nodes[node_index].machine.fill_inodes();
            }
            Fault::FreeDisk { node } => {
                let node_index = self.find_node(node)?;
                self.nodes[node_index].machine.free_disk();
            }
            Fault::RegistryDown { registry } => {
                self.nodes.set_registries(registry.as_deref(), RegistryState::Down)?
            }
            Fault::RegistryTimesOut { registry } => {
                self.nodes.set_registries(registry.as_deref(), RegistryState::TimesOut)?;
            }
            Fault::RegistrySlow { registry, percent } => {
                self.nodes.set_registries(
                    registry.as_deref(),
                    RegistryState::Slow(u64::from(*percent)),
                )?;
            }
            Fault::RegistryRateLimited { registry } => {
                self.nodes.set_registries(registry.as_deref(), RegistryState::RateLimited)?;
            }
            Fault::RegistryPrivate { registry } => {
                self.nodes.set_registries(registry.as_deref(), RegistryState::Private)?
            }
            Fault::RegistryUp { registry } => {
                self.nodes.set_registries(registry.as_deref(), RegistryState::Reachable)?
            }
            Fault::LoseEtcdData { node } => self.lose_etcd_data(
                self.find_control_plane_node(node)?,
                self.find_node(node)?,
                cause,
            ),
            Fault::FillEtcd => self.fill_etcd(self.etcd_to_fill()?, cause),
            Fault::AgeCertificates { days } => self.age_certificates(*days),
            Fault::SlowDisk { node, millis } => {
                let control_plane = self.find_control_plane_node(node)?;
                self.control_plane[control_plane].etcd.set_fsync(SimDuration::from_millis(*millis));
            }
        }
        Ok(())
    }

    /// `systemctl poweroff`: the kubelet may delay it until its Pods have terminated.
    fn shut_down(&mut self, node: &str, cause: CauseId) {
        let kubelet = self.find_node(node).ok().filter(|node_index| {
            let entry = &self.nodes[*node_index];
            entry.is_on && self.actors[entry.actor].is_up
        });
        let must_wait = kubelet
            .is_some_and(|node_index| self.with_kubelet(node_index, cause, Kubelet::shut_down));
        if !must_wait {
            self.power_off(node, cause);
        }
    }

    fn kill_container(
        &mut self,
        namespace: &str,
        pod: &str,
        container: Option<&str>,
        cause: CauseId,
    ) -> Result<(), FaultError> {
        let (node_index, id) = self.nodes.find_container(namespace, pod, container)?;
        let now = self.now;
        // A container that ended in the same instant has nothing left to kill.
        drop(self.nodes[node_index].machine.signal(now, id, UnixSignal::Kill, cause));
        self.machines().wake(node_index);
        Ok(())
    }

    /// Cuts the power: no process gets to terminate gracefully.
    pub(crate) fn power_off(&mut self, node: &str, cause: CauseId) {
        // A control plane machine may also be a Node, so both parts can apply.
        if let Ok(control_plane) = self.find_control_plane_node(node) {
            for component in [ComponentName::KubeScheduler, ComponentName::KubeControllerManager] {
                self.stop_component(component, node, cause);
            }
            self.crash_server(control_plane);
            self.control_plane[control_plane].etcd.crash();
            self.control_plane[control_plane].is_on = false;
        }

        if let Ok(node_index) = self.find_node(node) {
            self.close_channels_on(node_index);
            self.stop_sshd(node_index);
            let now = self.now;
            let actor = self.nodes[node_index].actor;
            self.transport().stop_actor(actor);
            let entry = &mut self.nodes[node_index];
            entry.machine.power_off(now, cause);
            entry.is_on = false;
            entry.sockets.clear();
            entry.streams.clear();
        }
    }

    /// Does nothing for a machine that is on.
    pub(crate) fn power_on(&mut self, node: &str) {
        if let Ok(control_plane) = self.find_control_plane_node(node)
            && !self.control_plane[control_plane].is_on
        {
            self.control_plane[control_plane].is_on = true;

            // A power failure left it marked as running, and only what is stopped can start.
            self.control_plane[control_plane].etcd_is_up = false;
            for component in [
                ComponentName::Etcd,
                ComponentName::KubeApiserver,
                ComponentName::KubeScheduler,
                ComponentName::KubeControllerManager,
            ] {
                // A manifest that the user has deleted stays deleted.
                self.restore_manifest(component, control_plane, false);
                self.start_process(component, control_plane);
            }
        }

        if let Ok(node_index) = self.find_node(node)
            && !self.nodes[node_index].is_on
        {
            let now = self.now;
            let entry = &mut self.nodes[node_index];
            entry.is_on = true;
            entry.machine.power_on(now);
            self.boot_services(node_index);
        }
    }

    /// Stops a component until it is started again. The kubelet and kube-proxy are services of the
    /// machine; the others are static Pods.
    pub(crate) fn stop_component(&mut self, component: ComponentName, host: &str, cause: CauseId) {
        match (unit_of(component), self.find_control_plane_node(host), self.nodes.find(host)) {
            (Some(unit), _, Some(node)) => services::stop(&mut self.host_link(node, cause), unit),
            (Some(_), ..) | (_, Err(_), _) => {}
            (_, Ok(control_plane), _) => {
                // The kubelet would restart a static Pod, so its manifest is taken away too.
                self.stop_process(component, control_plane, cause);
                self.park_manifest(component, control_plane);
            }
        }
    }

    pub(crate) fn start_component(&mut self, component: ComponentName, host: &str) {
        match (unit_of(component), self.find_control_plane_node(host), self.nodes.find(host)) {
            (Some(unit), _, Some(node))
                if services::exists(&self.host_link(node, CauseId::NONE), unit) =>
            {
                // The journal says why a start has failed.
                drop(services::start(&mut self.host_link(node, CauseId::NONE), unit));
            }
            (Some(Unit::KubeProxy), ..) => self.networking.services.start_proxy(host),
            (Some(_), ..) | (_, Err(_), _) => {}
            (_, Ok(control_plane), node) => {
                self.restore_manifest(component, control_plane, true);
                self.start_process(component, control_plane);
                if let Some(node) = node {
                    self.check_manifests(node);
                }
            }
        }
    }

    /// The machines that a fault applies to: the named one, or all that run the component.
    fn component_hosts(
        &self,
        component: ComponentName,
        node: Option<&str>,
    ) -> Result<Vec<String>, FaultError> {
        let runs_on: Vec<String> = match component {
            ComponentName::Kubelet | ComponentName::KubeProxy => {
                self.nodes.iter().map(|cluster_node| cluster_node.name.to_string()).collect()
            }
            _ => self.control_plane.nodes.iter().map(|host| host.name.to_string()).collect(),
        };

        let Some(node) = node else { return Ok(runs_on) };
        self.check_machine_exists(node)?;
        if runs_on.iter().any(|host| host == node) {
            return Ok(vec![node.to_owned()]);
        }
        Err(FaultError::ComponentNotOnNode { component: component.as_str(), node: node.to_owned() })
    }

    fn check_machine_exists(&self, name: &str) -> Result<(), FaultError> {
        let known = self.find_control_plane_node(name).is_ok() || self.nodes.find(name).is_some();
        if known { Ok(()) } else { Err(self.unknown_node(name)) }
    }

    pub(crate) fn find_control_plane_node(
        &self,
        name: &str,
    ) -> Result<ControlPlaneIndex, FaultError> {
        self.control_plane.find(name).ok_or_else(|| self.unknown_node(name))
    }

    pub(crate) fn find_node(&self, name: &str) -> Result<NodeIndex, FaultError> {
        self.nodes.find(name).ok_or_else(|| self.unknown_node(name))
    }

    fn unknown_node(&self, name: &str) -> FaultError {
        let control_plane_names =
            self.control_plane.nodes.iter().map(|control_plane| &*control_plane.name);
        // A hall may have thousands of machines, so the message names only twenty.
        let known: Vec<&str> =
            control_plane_names.chain(self.nodes.iter().map(|node| &*node.name)).take(20).collect();
        FaultError::UnknownNode { name: name.to_owned(), known: known.join(", ") }
    }
}

/// `None` for a component that runs in a static Pod.
fn unit_of(component: ComponentName) -> Option<Unit> {
    match component {
        ComponentName::Kubelet => Some(Unit::Kubelet),
        ComponentName::KubeProxy => Some(Unit::KubeProxy),
        _ => None,
    }
}
