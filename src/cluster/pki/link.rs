//! Connects the certificates to the cluster: ages them as a fault.

use super::tls::Tls;
use super::{DAY, Holder, Rotation};
use crate::state::Cluster;

impl Cluster {
    pub(crate) fn age_certificates(&mut self, days: u16) {
        // Only a kubelet that runs, with a valid certificate, would have kept up meanwhile.
        let mut rotating = Vec::new();
        for (index, node) in self.nodes.iter_enumerated() {
            if self.actors[node.actor].is_up
                && !self.pki.has_expired(Holder::Client(node.actor), self.now)
            {
                rotating.push(index);
            }
        }

        let seconds = i64::from(days) * DAY;
        self.pki.age(seconds, &mut self.nodes, self.now);
        self.kubeconfig_file().redate(&|valid| (valid.0 - seconds, valid.1 - seconds));

        let mut tls = Tls::new(&mut self.pki, &mut self.hosts, &mut self.nodes, self.now);
        for node in rotating {
            tls.rotate_if_due(node, Rotation::Backdated);
        }

        // No watch stays open for days.
        for server in self.control_plane.nodes.indices() {
            self.transport().reset_connections(server);
        }
    }
}
