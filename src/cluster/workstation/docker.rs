//! Connects the daemon of `docker` and `podman` to the workstation's machine, and takes what it
//! pushes to the nodes.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_guest_docker::{ClientId, Daemon, Host, LocalImage, ToClient, ToDaemon, Tool};
use podlab_machine::cri::{Message, Outgoing, OutgoingId, Registries};
use podlab_machine::fs::Directory;
use podlab_machine::image::{Image, Reference};
use podlab_machine::runtime::images;
use podlab_machine::{LogStream, MachineEventKind};

use super::{Workstation, WorkstationMut};
use crate::channels::Peer;
use crate::networking::connection_path::EXTERNAL_IP;
use crate::state::Cluster;

pub(super) fn install(root: &mut Directory) {
    for tool in Tool::ALL {
        root.put(&["usr", "bin", tool.name()], tool.program()).expect("only folders are above");
    }
}

fn client_of(peer: Peer) -> ClientId {
    ClientId { sandbox: peer.sandbox, channel: peer.channel }
}

impl Workstation<'_> {
    /// The images of `docker` and `podman` that have the tag of `wanted`, and the last part of its
    /// repository.
    #[must_use]
    pub fn images_like(self, wanted: &Reference) -> Vec<LocalImage> {
        self.state.daemon.as_ref().map(|daemon| daemon.images_like(wanted)).unwrap_or_default()
    }
}

impl Cluster {
    /// Puts an image of `docker`, of `podman` or else of a registry onto every node.
    pub(super) fn load_image(&mut self, name: &str) -> Result<(), String> {
        let reference = Reference::parse(name).map_err(|error| format!("{name}: {error}"))?;
        let Workstation { state, machine } = self.workstation();
        let built = state.daemon.as_ref().and_then(|daemon| daemon.runnable(name, &reference));

        let known = || machine.catalogue().get(&reference).filter(|it| !it.info.is_stand_in);
        let image = built.map(Arc::new).or_else(known);
        let image = image
            .ok_or_else(|| format!("there is no image {name}; `docker images` lists yours"))?;
        for node in self.nodes.indices() {
            images::import(&mut self.nodes[node].machine, Image::clone(&image));
        }
        Ok(())
    }

    pub(crate) fn on_docker_message(&mut self, peer: Peer, message: &ToDaemon, cause: CauseId) {
        // The program may have been copied to a node.
        if !self.is_on_workstation(peer) {
            let text = b"podlab: docker and podman work only on the workstation\n";
            self.send_to(peer, Message::new(ToClient::Output(LogStream::Stderr, text[..].into())));
            return self.send_to(peer, Message::new(ToClient::Exit(1)));
        }

        if let ToDaemon::Start(invocation) = message {
            self.record_command(peer, cause, invocation.tool.name(), &invocation.typed);
        }
        self.with_daemon(&mut |daemon, host| daemon.on_message(host, client_of(peer), message));
    }

    pub(crate) fn close_docker_client(&mut self, peer: Peer) {
        let client = client_of(peer);
        let daemon = self.workstation.daemon.as_ref();
        if self.is_on_workstation(peer) && daemon.is_some_and(|it| it.serves(client)) {
            self.with_daemon(&mut |daemon, host| daemon.on_client_gone(host, client));
        }
    }

    /// For an event that is of none of the workstation's own sessions.
    pub(super) fn on_container_event(&mut self, event: &MachineEventKind) {
        if self.workstation.daemon.is_some() {
            self.with_daemon(&mut |daemon, host| daemon.on_machine_event(host, event));
        }
    }

    /// Returns whether the connection is for a container.
    pub(super) fn connect_to_container(
        &mut self,
        request: OutgoingId,
        outgoing: &Outgoing,
    ) -> bool {
        let (to, http) = match outgoing {
            Outgoing::Http { to, request } => (*to, Some(request)),
            Outgoing::Tcp { to } => (*to, None),
            _ => return false,
        };

        let Workstation { state, machine } = self.workstation();
        let route = state.daemon.as_ref().and_then(|daemon| daemon.route(machine, to, EXTERNAL_IP));
        let Some(route) = route else { return false };

        self.with_daemon(&mut |daemon, host| daemon.forward(host, request, route, http.cloned()));
        true
    }

    fn with_daemon(&mut self, act: &mut dyn FnMut(&mut Daemon, &mut Host<'_>)) {
        // A fault of a registry is noted on every node.
        let first = self.nodes.first();
        let registries: Registries =
            first.map(|it| it.machine.registries().clone()).unwrap_or_default();

        let now = self.now;
        let WorkstationMut { state, machine } = self.workstation_mut();
        let before = Arc::clone(machine.catalogue());
        let mut host = Host { machine, registries: &registries, now };
        act(Arc::make_mut(state.daemon.get_or_insert_default()), &mut host);

        let after = Arc::clone(host.machine.catalogue());
        if !Arc::ptr_eq(&before, &after) {
            for node in self.nodes.indices() {
                self.nodes[node].machine.set_catalogue(Arc::clone(&after));
            }
        }
        self.wake_workstation();
    }
}
