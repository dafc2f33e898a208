//! Ports on which the real program may listen, and which open when somebody connects.

use super::runs_in;
use crate::image::gaps::Knowledge;
use crate::kernel::{Container, HostPid, Kernel, Sandbox};

/// The process that would take a connection from outside to a port that is not open.
#[must_use]
pub fn server_for(sandbox: &Sandbox, port: u16) -> Option<HostPid> {
    // Only its Service knows the port of a Pod that has only stand-ins and names none.
    let mut running = sandbox.containers.values().filter(|it| it.init.is_some());
    if running.clone().all(|it| runs_in(it) && it.declared_ports().is_empty()) {
        return stand_in_without_port(sandbox);
    }

    // Who declares the port that podlab knows of a server is believed about its others.
    let container = running.find(|it| {
        it.declared_ports().contains(&port)
            && !it.image.spec.expose.contains(&port)
            && it.knowledge() == Knowledge::Server
    })?;
    container.declared_ports().iter().find_map(|port| sandbox.listeners.get(port).copied())
}

fn stand_in_without_port(sandbox: &Sandbox) -> Option<HostPid> {
    let mut processes = sandbox.processes.values();
    let stand_in = processes.find(|it| it.is_alive() && it.body.takes_any_port())?;
    let container = sandbox.containers.get(&stand_in.container?)?;
    (!container.is_starting_slowly()).then_some(stand_in.host)
}

impl Container {
    fn declared_ports(&self) -> &[u16] {
        self.config.stand_in.as_ref().map_or(&[], |expected| &expected.ports)
    }
}

impl Kernel<'_> {
    /// For a connection from outside the Pod.
    pub(crate) fn open_port_of_stand_in(&mut self, port: u16) {
        self.open_for(server_for(self.sandbox, port), port);
    }

    /// For a connection within the Pod, as from a proxy to the stand-in beside it.
    pub(crate) fn open_local_port_of_stand_in(&mut self, port: u16) {
        let is_promised =
            self.sandbox.containers.values().any(|it| it.image.spec.expose.contains(&port));
        let stand_in = stand_in_without_port(self.sandbox).filter(|_| !is_promised);
        self.open_for(stand_in.or_else(|| server_for(self.sandbox, port)), port);
    }

    fn open_for(&mut self, server: Option<HostPid>, port: u16) {
        if let Some(server) = server
            && !self.is_stand_in_starting(server)
            && !self.sandbox.config.host_network
            && !self.sandbox.listeners.contains_key(&port)
        {
            // Without the right to the port, the connection is refused.
            let _denied = self.listen(server, port);
        }
    }
}
