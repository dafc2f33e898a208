//! Connects each kubelet to its machine and to the API: messages and machine events.

use std::sync::Arc;

use podlab_apiserver::{Stored, storage_key};
use podlab_client::{Ctx, Incoming};
use podlab_engine::CauseId;
use podlab_kubelet::{Host, Kubelet};
use podlab_machine::{ContainerId, MachineEvent, MachineEventKind};
use podlab_model::{Kind, Meta};
use podlab_storage::WithAccounts;

use super::Placement;
use crate::channels::{MachineId, Peer};
use crate::index::NodeIndex;
use crate::monitoring::{heapster, metrics_server, prometheus};
use crate::networking::hop::Origin;
use crate::networking::outgoing::Requester;
use crate::networking::{addons, dns, kube_proxy, plugins};
use crate::state::Cluster;
use crate::storage;

impl Cluster {
    pub(crate) fn call_kubelet(
        &mut self,
        node_index: NodeIndex,
        cause: CauseId,
        incoming: Option<Incoming>,
    ) {
        self.with_kubelet(node_index, cause, |kubelet, host, ctx| match incoming {
            Some(incoming) => kubelet.handle(incoming, host, ctx),
            None => kubelet.start(host, ctx),
        });
    }

    /// Calls a kubelet and applies the resulting effects.
    pub(crate) fn with_kubelet<R>(
        &mut self,
        index: NodeIndex,
        cause: CauseId,
        call: impl FnOnce(&mut Kubelet, &mut Host<'_>, &mut Ctx<'_>) -> R,
    ) -> R {
        let entry = &mut self.nodes[index];
        let id = entry.actor;
        let actor = &mut self.actors[id];
        let mut ctx = actor.context(self.now, cause, &mut self.trace);

        self.storage.volumes.disks.sync(&mut entry.machine);
        let accounts = |namespace: &str, name: &str| {
            let key = storage_key::for_object(Kind::ServiceAccount, namespace, name);
            let account = Stored::read(self.control_plane.store()?.get(&key)?)?;
            Some(Arc::<str>::from(account.uid()))
        };
        let mut volumes = WithAccounts { backend: &mut self.storage.volumes, accounts: &accounts };
        let mut host = Host { machine: &mut entry.machine, volumes: &mut volumes };
        let result = call(&mut entry.kubelet, &mut host, &mut ctx);

        let streams = entry.kubelet.take_streams();
        let manifests_changed = entry.kubelet.take_manifests_changed();
        let is_shutdown_done = entry.kubelet.take_shutdown_done();
        let files_changed = entry.kubelet.take_files_changed();

        // A fast start records nothing.
        for line in entry.kubelet.take_log().into_iter().filter(|_| !self.fast_start.is_on) {
            self.hosts.log_kubelet(entry.view(), self.now, line);
        }

        self.transport().apply_effects(id);
        if files_changed {
            self.notice_network_file(index, cause);
        }
        if manifests_changed {
            self.sync_components_with_manifests(index);
        }
        if is_shutdown_done {
            let name = Arc::clone(&self.nodes[index].name);
            self.power_off(&name, cause);
        }
        for (stream, chunk) in streams {
            self.on_stream(index, stream, chunk);
        }
        self.machines().wake(index);
        result
    }

    pub(crate) fn on_machine_wake(&mut self, index: NodeIndex) {
        let now = self.now;

        // This wake-up has been superseded by an earlier one.
        if self.nodes[index].wake_at.is_none_or(|at| at > now) {
            return;
        }

        let entry = &mut self.nodes[index];
        entry.wake_at = None;
        if !entry.is_on {
            return;
        }

        // A disk may be shared with other machines, so it is synchronised before and after the run.
        self.storage.volumes.disks.sync(&mut entry.machine);
        let events = entry.machine.advance(now);
        let machine = &mut self.nodes[index].machine;
        podlab_machine::VolumePlugins::sync_disks(&mut self.storage.volumes, machine);

        let mut for_kubelet = Vec::new();
        for event in events {
            if let Some(event) = self.intercept_machine_event(index, event) {
                for_kubelet.push(event);
            }
        }

        let actor = &self.actors[self.nodes[index].actor];
        if actor.is_up && !for_kubelet.is_empty() {
            self.with_kubelet(index, CauseId::NONE, |kubelet, host, ctx| {
                kubelet.on_machine(for_kubelet, host, ctx)
            });
        }

        // Somebody who is logged in may have edited a manifest or a certificate.
        if self.sshd.was_used_on(index) {
            self.notice_changed_files(index);
        }
        if self.workplace.is_node(index) {
            self.kubeconfig_file().follow();
        }

        self.machines().wake(index);
    }

    /// Consumes network events and returns those that the kubelet must see.
    fn intercept_machine_event(
        &mut self,
        index: NodeIndex,
        event: MachineEvent,
    ) -> Option<MachineEvent> {
        let event = if self.workplace.is_node(index) {
            self.intercept_for_workstation(event)?
        } else {
            event
        };

        match event.what {
            MachineEventKind::Outgoing { request, sandbox, what } => {
                let requester = Requester { node: index, sandbox, id: request, cause: event.cause };
                self.on_outgoing(requester, what);
                None
            }
            MachineEventKind::ChannelMessage { channel, sandbox, message } => {
                let peer = Peer { machine: MachineId::Node(index), sandbox, channel };
                self.on_channel_message(peer, &message, event.cause);
                None
            }
            MachineEventKind::ChannelClosed { channel, sandbox } => {
                self.on_channel_closed(Peer { machine: MachineId::Node(index), sandbox, channel });
                None
            }
            MachineEventKind::SocketData { socket, bytes } => {
                if let Some(&Origin::Forward { call, connection, .. }) =
                    self.nodes[index].sockets.get(&socket)
                {
                    self.external.on_forwarded_part(call, connection, bytes, self.now);
                }
                None
            }
            MachineEventKind::SocketDone { socket, ref outcome, .. } => {
                let Some(origin) = self.nodes[index].sockets.remove(&socket) else {
                    return Some(event);
                };
                self.with_network(|network| network.on_socket_done(index, origin, outcome.clone()));
                None
            }
            MachineEventKind::ContainerStarted { container } => {
                self.on_container_started(index, container, event.cause);
                self.on_component_started(Placement { node: index, container }, event.cause);
                Some(event)
            }
            MachineEventKind::ContainerExited { container, .. } => {
                self.on_container_exited(index, container, event.cause);
                Some(event)
            }
            MachineEventKind::ExecOutput { exec, .. }
            | MachineEventKind::ExecFinished { exec, .. }
            | MachineEventKind::ExecFailed { exec, .. } => {
                self.on_sshd_event(index, exec, &event.what);
                Some(event)
            }
            MachineEventKind::ImagePulled { .. } | MachineEventKind::ImagePullFailed { .. } => {
                self.on_pull_ended(index, &event.what);
                Some(event)
            }
            MachineEventKind::NotModelled { container, ref note } => {
                let name = format!("podlab on {}", self.nodes[index].name);
                let status = self.nodes[index].machine.container_status(container);
                let object = status.map_or_else(String::new, |status| status.name.to_string());
                self.record(event.cause, &name, "note", &object, note);
                Some(event)
            }
            _ => Some(event),
        }
    }

    /// Starts the logic of an add-on if the container runs a known component.
    fn on_container_started(&mut self, node: NodeIndex, container: ContainerId, cause: CauseId) {
        let placement = Placement { node, container };
        match self.nodes[node].machine.component_of(container) {
            Some(metrics_server::COMPONENT) => self.start_metrics_server(placement, cause),
            Some(heapster::COMPONENT) => self.scrapers().start_heapster(placement),
            Some(prometheus::COMPONENT) => self.scrapers().start_prometheus(placement),
            Some(kube_proxy::COMPONENT) => {
                let network = &mut self.networking.services;
                kube_proxy::start(
                    &mut self.nodes[node],
                    container,
                    network,
                    self.spec.kube_proxy.mode,
                    self.now,
                );
            }
            Some(name) if addons::COMPONENTS.contains(&name) || dns::COMPONENTS.contains(&name) => {
                let name = name.to_owned();
                self.start_network_addon(placement, &name, cause);
            }
            Some(name) if storage::COMPONENTS.contains(&name) => {
                self.start_storage_addon(placement, cause)
            }
            Some(name) if plugins::COMPONENTS.contains(&name) => {
                self.install_plugin(placement, cause)
            }
            _ => {}
        }
    }
}
