//! Checks the certificates of every request to an API server, and logs what goes wrong.

use podlab_apiserver::Status;
use podlab_engine::SimTime;
use podlab_host::state::Hosts;
use podlab_kubelet::log::Line;

use super::{Pki, Rotation};
use crate::actor::{Actor, Role};
use crate::control_plane::launch::failure::lease_error;
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::Nodes;

const ROTATED: &str = "\"Certificate rotation detected, shutting down client connections to start using new credentials\"";

/// The certificates, with the machines that hold their files and the logs of their users.
pub(crate) struct Tls<'a> {
    pki: &'a mut Pki,
    hosts: &'a mut Hosts,
    nodes: &'a mut Nodes,
    now: SimTime,
}

impl<'a> Tls<'a> {
    pub(crate) fn new(
        pki: &'a mut Pki,
        hosts: &'a mut Hosts,
        nodes: &'a mut Nodes,
        now: SimTime,
    ) -> Self {
        Self { pki, hosts, nodes, now }
    }

    /// Fails if the server or the client has no valid certificate.
    pub(crate) fn handshake(
        &mut self,
        client: &Actor,
        server: ControlPlaneIndex,
    ) -> Result<(), Box<Status>> {
        // Kubelets make requests all the time, so rotation needs no timer.
        if let Role::Kubelet(node) = client.role {
            if let Some(status) = self.hosts.kubelet_obstacle(self.nodes[node].view()) {
                return Err(Box::new(status.clone()));
            }
            self.rotate_if_due(node, Rotation::Now);
        }

        let Err(rejection) = self.pki.handshake(client, server, self.now) else { return Ok(()) };
        if rejection.is_new {
            self.log_rejection(client, &rejection.status.message);
        }
        Err(Box::new(rejection.status))
    }

    fn log_rejection(&mut self, client: &Actor, error: &str) {
        let component = match client.role {
            Role::Scheduler(_) => ComponentName::KubeScheduler,
            Role::ControllerManager(_) => ComponentName::KubeControllerManager,
            _ => return,
        };

        let line = lease_error(component.as_str(), error, self.now);
        self.nodes.log_component(&client.identity.host, component, &line, self.now);
    }

    pub(super) fn rotate_if_due(&mut self, node: NodeIndex, rotation: Rotation) {
        // After years have been skipped, the backdated certificate may be due again.
        while self.pki.is_rotation_due(self.nodes[node].actor, self.now)
            && self.hosts.rotates_certificate(self.nodes[node].view())
            && self.pki.rotate(&mut self.nodes[node], rotation, self.now)
        {
            let line = Line::info("transport.go:147", ROTATED);
            self.hosts.log_kubelet(self.nodes[node].view(), self.now, line);
        }
    }
}
