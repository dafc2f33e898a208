//! The daemon: what the tools have stored, and the commands that are under way.
//!
//! A command that takes time leaves a [`Job`], which gets every later [`Event`] until it ends.

mod call;
pub(crate) mod container;
pub(crate) mod names;
pub(crate) mod network;
pub(crate) mod registry;
pub(crate) mod store;

use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};
use podlab_machine::cri::{ChannelId, Registries, SandboxId, SocketId};
use podlab_machine::image::Reference;
use podlab_machine::{Machine, MachineEventKind};

pub(crate) use call::Call;

use crate::commands::{self, Job};
use crate::image::Image;
use crate::protocol::{Invocation, ToClient, ToDaemon};
use crate::tool::{Failure, Tool};
use network::Forwarded;
use registry::Registry;
use store::Store;

#[derive(Clone, Debug, Default)]
pub struct Daemon {
    docker: Store,
    podman: Store,
    pub(crate) registry: Registry,
    /// The images that `save` has written, by the digest of their configuration. Programs have no
    /// bytes, so an archive alone cannot bring an image back.
    pub(crate) saved: SortedMap<String, Arc<Image>>,
    /// About what all builds so far take of podlab's own memory.
    pub(crate) built_bytes: u64,
    jobs: SortedMap<ClientId, (Arc<Invocation>, Job)>,
    forwarded: SortedMap<SocketId, Forwarded>,
}

/// The machine on which the daemon runs, at one instant.
pub struct Host<'a> {
    pub machine: &'a mut Machine,
    /// The registries that a fault has hit.
    pub registries: &'a Registries,
    pub now: SimTime,
}

/// A client's end of its channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClientId {
    pub sandbox: SandboxId,
    pub channel: ChannelId,
}

/// An image that one of the tools has on the workstation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalImage {
    pub tool: Tool,
    /// As the tool lists it.
    pub name: String,
    pub reference: Reference,
    /// `sha256:…`
    pub id: String,
    /// Milliseconds since 1970.
    pub created: i64,
}

#[derive(Clone, Copy)]
pub(crate) enum Event<'a> {
    Client(&'a ToDaemon),
    Machine(&'a MachineEventKind),
}

pub(crate) enum Outcome {
    Exit(i32),
    Continue(Job),
}

/// Where a command stands after it has had its turn.
pub(crate) type Turn = Result<Outcome, Failure>;

impl Daemon {
    pub fn on_message(&mut self, host: &mut Host<'_>, client: ClientId, message: &ToDaemon) {
        match message {
            ToDaemon::Start(invocation) => {
                let turn = commands::start(&mut Call::new(self, host, client, invocation));
                self.end_turn(host, client, Arc::clone(invocation), turn);
            }
            _ => self.resume(host, client, Event::Client(message)),
        }
    }

    /// Whether a command of this client is under way.
    #[must_use]
    pub fn serves(&self, client: ClientId) -> bool {
        self.jobs.contains_key(&client)
    }

    /// The client has been killed, and its command ends with it. Its container does not.
    pub fn on_client_gone(&mut self, host: &mut Host<'_>, client: ClientId) {
        if let Some((_, job)) = self.jobs.remove(&client) {
            job.abandon(host.machine, host.now);
        }
    }

    /// Takes what has happened to a container, to a command in one, or to a connection to one.
    pub fn on_machine_event(&mut self, host: &mut Host<'_>, event: &MachineEventKind) {
        if let MachineEventKind::SocketDone { socket, outcome, .. } = event {
            return self.on_socket_done(host, *socket, outcome);
        }

        let clients: Vec<ClientId> = self.jobs.keys().copied().collect();
        for client in clients {
            self.resume(host, client, Event::Machine(event));
        }

        if let MachineEventKind::ContainerExited { container, .. } = event {
            for tool in Tool::ALL {
                self.store_mut(tool).remove_if_automatic(*container, host.machine, host.now);
            }
        }
    }

    /// The images whose repository ends as that of `wanted` does, and which have its tag.
    #[must_use]
    pub fn images_like(&self, wanted: &Reference) -> Vec<LocalImage> {
        let last_part = |name: &Reference| name.repository.rsplit('/').next().map(str::to_owned);

        let mut found = Vec::new();
        for tool in Tool::ALL {
            for stored in &self.store(tool).images {
                let alike = stored
                    .names
                    .iter()
                    .filter(|name| name.tag == wanted.tag && last_part(name) == last_part(wanted));
                found.extend(alike.map(|name| LocalImage {
                    tool,
                    name: names::shown(tool, name),
                    reference: name.clone(),
                    id: stored.image.id.clone(),
                    created: stored.image.created(),
                }));
            }
        }
        found
    }

    /// The image that `docker` or `podman` has under a name, as a node would run it.
    #[must_use]
    pub fn runnable(
        &self,
        name: &str,
        reference: &Reference,
    ) -> Option<podlab_machine::image::Image> {
        let found =
            Tool::ALL.into_iter().find_map(|tool| self.store(tool).find_image(tool, name))?;
        let tag = reference.tag.clone().or_else(|| Some("latest".to_owned()));
        Some(found.stored.image.runnable(Reference { tag, ..reference.clone() }))
    }

    pub(crate) fn store(&self, tool: Tool) -> &Store {
        tool.pick(&self.docker, &self.podman)
    }

    pub(crate) fn store_mut(&mut self, tool: Tool) -> &mut Store {
        tool.pick(&mut self.docker, &mut self.podman)
    }

    fn resume(&mut self, host: &mut Host<'_>, client: ClientId, event: Event<'_>) {
        let Some((invocation, job)) = self.jobs.remove(&client) else { return };
        let turn = job.resume(&mut Call::new(self, host, client, &invocation), event);
        self.end_turn(host, client, invocation, turn);
    }

    fn end_turn(
        &mut self,
        host: &mut Host<'_>,
        client: ClientId,
        invocation: Arc<Invocation>,
        turn: Turn,
    ) {
        let mut call = Call::new(self, host, client, &invocation);
        match turn {
            Ok(Outcome::Continue(job)) => drop(self.jobs.insert(client, (invocation, job))),
            Ok(Outcome::Exit(code)) => call.send(ToClient::Exit(code)),
            Err(failure) => {
                call.eprintln(&failure.message());
                call.send(ToClient::Exit(failure.code));
            }
        }
    }
}
