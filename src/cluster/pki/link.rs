//! Connects the certificates to the cluster: checks them on every request, logs what goes wrong,
//! and ages them as a fault.

use podlab_apiserver::Status;
use podlab_model::time;

use super::{Holder, Rotation};
use crate::actor::{ActorId, Role};
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::state::Cluster;

const ROTATED: &str = "\"Certificate rotation detected, shutting down client connections to start using new credentials\"";

impl Cluster {
    /// The error of a request for which the server or the client has no valid certificate.
    pub(crate) fn reject_certificates(
        &mut self,
        id: ActorId,
        server: ControlPlaneIndex,
    ) -> Option<Status> {
        // Kubelets make requests all the time, so rotation needs no timer.
        if let Role::Kubelet(node) = self.actors[id].role {
            self.rotate_if_due(node, Rotation::Now);
        }

        let rejection = self.pki.handshake(&self.actors[id], server, self.now).err()?;
        // The next request asks the load balancer again, and may reach another server.
        self.actors[id].server = None;
        if rejection.is_new {
            self.log_rejection(id, &rejection.status.message);
        }
        Some(rejection.status)
    }

    fn log_rejection(&mut self, id: ActorId, error: &str) {
        let (component, host) = match self.actors[id].role {
            Role::Kubelet(node) => {
                return self.hosts.log_kubelet(
                    &self.nodes[node],
                    self.now,
                    &format!("\"Failed to update lease\" err={error:?}"),
                );
            }
            Role::Scheduler(host) => (ComponentName::KubeScheduler, host),
            Role::ControllerManager(host) => (ComponentName::KubeControllerManager, host),
            _ => return,
        };

        let time = time::timestamp(self.now).strftime("%m%d %H:%M:%S");
        let name = component.as_str();
        self.log_process(
            component,
            host,
            &format!("E{time} error retrieving resource lock kube-system/{name}: {error}"),
        );
    }

    fn rotate_if_due(&mut self, node: NodeIndex, rotation: Rotation) {
        while self.pki.is_rotation_due(self.nodes[node].actor, self.now)
            && self.hosts.rotates_certificate(&self.nodes[node])
            && self.pki.rotate(&mut self.nodes[node], rotation, self.now)
        {
            self.hosts.log_kubelet(&self.nodes[node], self.now, ROTATED);
        }
    }

    pub(crate) fn age_certificates(&mut self, days: u16) {
        // Only a kubelet that runs, with a valid certificate, would have kept up meanwhile.
        let can_rotate = |node: &NodeIndex| {
            let id = self.nodes[*node].actor;
            self.actors[id].is_up && !self.pki.has_expired(Holder::Client(id), self.now)
        };
        let rotating: Vec<NodeIndex> = self.nodes.indices().filter(can_rotate).collect();

        self.pki.age(days, &mut self.nodes, self.now);
        for node in rotating {
            self.rotate_if_due(node, Rotation::Backdated);
        }

        // No watch stays open for days.
        for server in self.control_plane.nodes.indices() {
            self.reset_connections(server);
        }
    }
}
