//! Fault injection: applies each [`Fault`], and each repair, to the cluster.

use podlab_engine::{CauseId, SimDuration};
use podlab_host::services;
use podlab_host::systemd::Unit;
use podlab_kubelet::Kubelet;
use podlab_machine::Signal as UnixSignal;
use podlab_machine::cri::RegistryState;

use super::api_fault;
use crate::fault::target::Targets;
use crate::fault::{ComponentName, Fault, FaultError};
use crate::spare_nodes;
use crate::state::Cluster;

const NO_FREE_BYTES: u64 = 0;

impl Cluster {
    /// Fails without changing anything if the target does not exist.
    pub(crate) fn apply_fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        // The preview is also the check that the target exists.
        let fault = &Targets::of(self).resolve(fault)?;
        let affected = Targets::of(self).preview(fault)?;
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
            Fault::NodeUp { node } => match spare_nodes::find(self, node).cloned() {
                Some(pool) => spare_nodes::start(self, &pool),
                None => self.power_on(node),
            },
            Fault::EquipmentDown { unit } => {
                let unit = Targets::of(self).require_hall()?.find_equipment(unit)?;
                self.change_hall(cause, |hall, _| hall.fail(unit));
            }
            Fault::EquipmentUp { unit } => self
                .repair_equipment(Targets::of(self).require_hall()?.find_equipment(unit)?, cause),
            Fault::LossySwitch { rack, percent } => self.set_switch_loss(*rack, *percent, cause),
            Fault::BreakServer { node, part } => {
                let server = Targets::of(self).require_hall()?.find_sound_server(node)?;
                let now = self.now;
                self.change_hall(cause, |hall, nodes| hall.break_server(server, *part, nodes, now));
            }
            Fault::KillContainer { namespace, pod, container } => {
                let (node, id) = self.nodes.find_container(namespace, pod, container.as_deref())?;
                // A container that ended in the same instant has nothing left to kill.
                drop(self.nodes[node].machine.signal(self.now, id, UnixSignal::Kill, cause));
                self.machines().wake(node);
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
                let node_index = Targets::of(self).find_node(node)?;
                self.apply_plugin_fault(fault, node_index, cause);
            }
            Fault::StopComponent { component, node } => {
                for host in Targets::of(self).component_hosts(*component, node.as_deref())? {
                    self.stop_component(*component, &host, cause);
                }
            }
            Fault::StartComponent { component, node } => {
                for host in Targets::of(self).component_hosts(*component, node.as_deref())? {
                    self.start_component(*component, &host);
                }
            }
            Fault::FillDisk { node } => {
                let node_index = Targets::of(self).find_node(node)?;
                self.nodes[node_index].machine.fill_disk(NO_FREE_BYTES);
            }
            Fault::FillInodes { node } => {
                let node_index = Targets::of(self).find_node(node)?;
                self.nodes[node_index].machine.fill_inodes();
            }
            Fault::FreeDisk { node } => {
                let node_index = Targets::of(self).find_node(node)?;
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
                Targets::of(self).find_control_plane_node(node)?,
                Targets::of(self).find_node(node)?,
                cause,
            ),
            Fault::FillEtcd => self.fill_etcd(Targets::of(self).etcd_to_fill()?, cause),
            Fault::AgeCertificates { days } => self.age_certificates(*days),
            Fault::SlowDisk { node, millis } => {
                let control_plane = Targets::of(self).find_control_plane_node(node)?;
                self.control_plane[control_plane].etcd.set_fsync(SimDuration::from_millis(*millis));
            }
        }
        Ok(())
    }

    /// `systemctl poweroff`: the kubelet may delay it until its Pods have terminated.
    fn shut_down(&mut self, node: &str, cause: CauseId) {
        let kubelet = self.nodes.find(node).filter(|node_index| {
            let entry = &self.nodes[*node_index];
            entry.is_on && self.actors[entry.actor].is_up
        });
        let must_wait = kubelet
            .is_some_and(|node_index| self.with_kubelet(node_index, cause, Kubelet::shut_down));
        if !must_wait {
            self.power_off(node, cause);
        }
    }

    /// Cuts the power: no process gets to terminate gracefully.
    pub(crate) fn power_off(&mut self, node: &str, cause: CauseId) {
        // A control plane machine may also be a Node, so both parts can apply.
        if let Some(control_plane) = self.control_plane.find(node) {
            for component in [ComponentName::KubeScheduler, ComponentName::KubeControllerManager] {
                self.stop_component(component, node, cause);
            }
            self.crash_server(control_plane);
            self.control_plane[control_plane].etcd.crash();
            self.control_plane[control_plane].is_on = false;
        }

        if let Some(node_index) = self.nodes.find(node) {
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
        if let Some(control_plane) = self.control_plane.find(node)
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

        if let Some(node_index) = self.nodes.find(node)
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
        match (unit_of(component), self.control_plane.find(host), self.nodes.find(host)) {
            (Some(unit), _, Some(node)) => services::stop(&mut self.host_link(node, cause), unit),
            (Some(_), ..) | (_, None, _) => {}
            (_, Some(control_plane), _) => {
                // The kubelet would restart a static Pod, so its manifest is taken away too.
                self.stop_process(component, control_plane, cause);
                self.park_manifest(component, control_plane);
            }
        }
    }

    pub(crate) fn start_component(&mut self, component: ComponentName, host: &str) {
        match (unit_of(component), self.control_plane.find(host), self.nodes.find(host)) {
            (Some(unit), _, Some(node))
                if services::exists(&self.host_link(node, CauseId::NONE), unit) =>
            {
                // The journal says why a start has failed.
                drop(services::start(&mut self.host_link(node, CauseId::NONE), unit));
            }
            (Some(Unit::KubeProxy), ..) => self.networking.services.start_proxy(host),
            (Some(_), ..) | (_, None, _) => {}
            (_, Some(control_plane), node) => {
                self.restore_manifest(component, control_plane, true);
                self.start_process(component, control_plane);
                if let Some(node) = node {
                    self.check_manifests(node);
                }
            }
        }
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
