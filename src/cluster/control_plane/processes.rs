//! Starts and stops the four components of a control plane node, and keeps their containers in step
//! with them.

use std::sync::Arc;

use podlab_apiserver::ApiServer;
use podlab_engine::{CauseId, SimDuration};
use podlab_etcd::Member;
use podlab_machine::image::Reference;
use podlab_machine::{ContainerId, ContainerState};
use podlab_model::time;

use crate::actor::ActorId;
use crate::control_plane::etcd_data::REMOVED;
use crate::control_plane::static_pods::{COMPONENTS, StaticPod};
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::state::Cluster;

/// Source: `server/storage/wal/wal.go`, `warnSyncDuration`.
const FSYNC_WARNING: SimDuration = SimDuration::from_secs(1);

impl Cluster {
    fn actor_of(&self, component: ComponentName, host: ControlPlaneIndex) -> ActorId {
        match component {
            ComponentName::KubeScheduler => self.control_plane[host].scheduler.0,
            ComponentName::KubeControllerManager => self.control_plane[host].manager.0,
            _ => unreachable!("only these two static Pods are clients of the API"),
        }
    }

    pub(crate) fn is_process_up(&self, component: ComponentName, host: ControlPlaneIndex) -> bool {
        match component {
            ComponentName::Etcd => self.control_plane[host].etcd_is_up,
            ComponentName::KubeApiserver => self.control_plane[host].server_is_up,
            _ => self.actors[self.actor_of(component, host)].is_up,
        }
    }

    pub(crate) fn stop_process(
        &mut self,
        component: ComponentName,
        host: ControlPlaneIndex,
        cause: CauseId,
    ) {
        match component {
            ComponentName::Etcd => {
                self.control_plane[host].etcd_is_up = false;
                // Fails the pending requests of the local API server.
                self.with_etcd(host.etcd(), |member, _, out| member.stop(out));
            }
            ComponentName::KubeApiserver => self.crash_server(host),
            _ => self.stop_actor(self.actor_of(component, host)),
        }

        self.control_plane[host].static_pods.failures.remove(&component);
        self.record(
            cause,
            component.as_str(),
            "stop",
            &Arc::clone(&self.control_plane[host].name),
            "",
        );
    }

    /// Starts a stopped component as its manifest says, if it has one.
    pub(crate) fn start_process(&mut self, component: ComponentName, host: ControlPlaneIndex) {
        if !self.control_plane[host].is_on || self.is_process_up(component, host) {
            return;
        }

        let Some(pod) = self.control_plane[host].static_pods.pod(component) else { return };
        if let Err(error) = pod.and_then(|pod| self.configure_process(component, host, &pod)) {
            return self.fail_process(component, host, error);
        }

        self.control_plane[host].static_pods.failures.remove(&component);
        match component {
            ComponentName::Etcd => self.boot_etcd(host),
            ComponentName::KubeApiserver => self.boot_server(host),
            _ => {
                let id = self.actor_of(component, host);
                self.on_start(id, self.actors[id].incarnation);
            }
        }
    }

    fn configure_process(
        &mut self,
        component: ComponentName,
        host: ControlPlaneIndex,
        pod: &StaticPod,
    ) -> Result<(), String> {
        let Some(node) = self.machine_of(host) else { return Ok(()) };

        let exists = |image: &Reference| {
            image.repository.ends_with(component.as_str())
                && self.nodes[node].machine.catalogue().get(image).is_some()
        };
        let image = Reference::parse(pod.image()).ok().filter(exists);
        let image = image.ok_or_else(|| {
            format!("podlab has no image {:?} of {}", pod.image(), component.as_str())
        })?;

        if component == ComponentName::Etcd {
            return self.open_etcd_data(host, node, pod);
        }

        if component == ComponentName::KubeApiserver {
            let args: Vec<String> = pod.words().cloned().collect();
            let options =
                self.spec.parse_server_args(&args, &|path| self.nodes[node].read_file(path));
            self.control_plane[host]
                .server
                .configure(options.map_err(|error| format!("Error: {error}"))?);
        }

        let version = image.tag.unwrap_or_default().parse()?;
        self.control_plane[host].static_pods.versions.insert(component, version);
        Ok(())
    }

    fn fail_process(&mut self, component: ComponentName, host: ControlPlaneIndex, error: String) {
        if let Some((node, container)) = self.container_of(component, host) {
            self.nodes[node].machine.write_component_log(self.now, container, &error);
            self.nodes[node].machine.exit_component(self.now, container, 1);
            self.schedule_machine_wake(node);
        }

        // Every retry fails again, but the trace gets each error only once.
        if self.control_plane[host].static_pods.failures.get(&component) != Some(&error) {
            let actor = format!("{} {}", component.as_str(), self.control_plane[host].name);
            self.record(CauseId::NONE, &actor, "exit", "", &error);
            self.control_plane[host].static_pods.failures.insert(component, error);
        }

        if component == ComponentName::Etcd {
            // Stands for the API server's failing liveness probe, after which its clients connect
            // elsewhere.
            self.reset_connections(host);
        }
    }

    /// Runs periodically. A failed start is retried without the kubelet's back-off, so that a
    /// repair shows at once.
    pub(super) fn supervise_processes(&mut self, host: ControlPlaneIndex) {
        for component in COMPONENTS {
            if self.control_plane[host].static_pods.failures.contains_key(&component) {
                self.start_process(component, host);
            }
        }

        let entry = &self.control_plane[host];
        let fsync = entry.etcd.raft().settings().fsync;
        if entry.is_etcd_running() && self.control_plane.etcd_peers.get(entry.etcd.id()).is_removed
        {
            self.stop_process(ComponentName::Etcd, host, CauseId::NONE);
            self.fail_process(ComponentName::Etcd, host, REMOVED.into());
        } else if entry.is_etcd_running() && fsync > FSYNC_WARNING {
            let time = time::timestamp(self.now);
            let line = format!(
                r#"{{"level":"warn","ts":"{time:.3}","msg":"slow fdatasync","took":"{fsync}","expected-duration":"{FSYNC_WARNING}"}}"#
            );
            self.log_process(ComponentName::Etcd, host, &line);
        }
    }

    pub(crate) fn log_process(
        &mut self,
        component: ComponentName,
        host: ControlPlaneIndex,
        line: &str,
    ) {
        if let Some((node, container)) = self.container_of(component, host) {
            self.nodes[node].machine.write_component_log(self.now, container, line);
        }
    }

    /// The running container of a component's present static Pod.
    pub(crate) fn container_of(
        &self,
        component: ComponentName,
        host: ControlPlaneIndex,
    ) -> Option<(NodeIndex, ContainerId)> {
        let node = self.machine_of(host)?;
        let mut running = self.nodes[node]
            .machine
            .containers()
            .filter(|container| container.state == ContainerState::Running);
        Some((
            node,
            running.find(|container| self.component_in(node, container.id) == Some(component))?.id,
        ))
    }

    fn component_in(&self, node: NodeIndex, container: ContainerId) -> Option<ComponentName> {
        let node = &self.nodes[node];
        let container = node.machine.container(container)?;
        let component = COMPONENTS
            .into_iter()
            .find(|component| component.as_str() == &*container.config.name)?;
        node.kubelet
            .wants_static_pod(&node.machine.sandbox(container.sandbox)?.config.uid)
            .then_some(component)
    }

    /// Killing the container of a component restarts the component.
    pub(crate) fn on_container_exited(
        &mut self,
        node: NodeIndex,
        container: ContainerId,
        cause: CauseId,
    ) {
        if let Some(host) = self.control_plane_of(node)
            && let Some(component) = self.component_in(node, container)
            && !self.control_plane[host].static_pods.failures.contains_key(&component)
        {
            self.stop_process(component, host, cause);
            self.start_process(component, host);
        }
    }

    pub(crate) fn crash_server(&mut self, control_plane: ControlPlaneIndex) {
        self.control_plane[control_plane].server_is_up = false;
        self.control_plane[control_plane].server_incarnation += 1;
        self.with_server(control_plane, ApiServer::stop);
        self.reset_connections(control_plane);
    }

    pub(crate) fn boot_server(&mut self, control_plane: ControlPlaneIndex) {
        self.control_plane[control_plane].server_is_up = true;
        self.with_server(control_plane, ApiServer::start);
    }

    pub(crate) fn boot_etcd(&mut self, control_plane: ControlPlaneIndex) {
        self.control_plane[control_plane].etcd_is_up = true;
        self.with_etcd(control_plane.etcd(), Member::start);
    }
}
