//! The cluster's own certificates: which ones the running processes have loaded, and what happens
//! when they expire.
//!
//! An API server rereads its serving certificate when the file changes. Clients read their
//! kubeconfig only when they start.
//!
//! **Not modelled.** Keys and signatures; the expiry of the authorities and of the certificates
//! used towards etcd, kubelets and aggregated APIs; the CertificateSigningRequest of a rotation.

pub(crate) mod files;
pub(crate) mod x509;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_apiserver::{Status, User};
use podlab_engine::SimTime;
use podlab_machine::cri::Certificate;
use podlab_model::time;

use crate::actor::{ActorId, Role};
use crate::control_plane::problem::ControlPlaneProblem;
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::state::Cluster;

const DAY: i64 = 86_400;
/// kubeadm's `certificateValidityPeriod`, and the controller manager's
/// `--cluster-signing-duration`.
const YEAR: i64 = 365 * DAY;
/// What is left of a certificate when the kubelet rotates it. Upstream picks from 10 % to 30 % of
/// its lifetime.
const ROTATION_MARGIN: i64 = YEAR / 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Holder {
    Server(ControlPlaneIndex),
    Client(ActorId),
    Kubectl,
}

/// When the loaded certificates expire, in Unix seconds.
#[derive(Clone, Debug)]
pub(crate) struct Pki {
    /// Of those from the installation.
    initial: i64,
    reloaded: BTreeMap<Holder, i64>,
    /// The status code that each client logged last, so that retries do not fill its log.
    logged: BTreeMap<ActorId, u16>,
}

pub(crate) fn unix_seconds(at: SimTime) -> i64 {
    time::EPOCH_UNIX_SECONDS.saturating_add_unsigned(at.as_secs())
}

impl Pki {
    pub(crate) fn new(now: SimTime) -> Self {
        Self {
            initial: unix_seconds(now) + YEAR,
            reloaded: BTreeMap::new(),
            logged: BTreeMap::new(),
        }
    }

    fn expiry(&self, holder: Holder) -> i64 {
        self.reloaded.get(&holder).copied().unwrap_or(self.initial)
    }

    pub(crate) fn serving_expiry(&self, server: ControlPlaneIndex) -> i64 {
        self.expiry(Holder::Server(server))
    }

    /// A missing certificate is refused like an expired one.
    fn load(&mut self, holder: Holder, certificate: Option<&Certificate>) {
        self.reloaded.insert(holder, certificate.map_or(0, |it| it.valid.1));
    }

    /// Replaces the learner's `~/.kube/config`.
    pub(crate) fn load_kubeconfig(&mut self, text: &str) {
        self.load(Holder::Kubectl, files::parse(text).as_ref());
    }
}

impl Cluster {
    fn has_expired(&self, holder: Holder) -> bool {
        self.pki.expiry(holder) < unix_seconds(self.now)
    }

    /// The error of a request for which the server or the client has no valid certificate.
    pub(crate) fn reject_certificates(
        &mut self,
        id: ActorId,
        server: ControlPlaneIndex,
    ) -> Option<Status> {
        let client = match self.actors[id].role {
            // These are part of the API server, or make their own TLS connection.
            Role::Bootstrap | Role::ApiServices | Role::External => return None,
            Role::Kubectl(_) => Some(Holder::Kubectl),
            Role::Kubelet(node) => {
                self.rotate_if_due(node, false);
                Some(Holder::Client(id))
            }
            Role::Scheduler(_) | Role::ControllerManager(_) => Some(Holder::Client(id)),
            // ServiceAccount tokens.
            _ => None,
        };
        let status = match self.serving_error(server) {
            Some(error) => Status::no_connection(error),
            None => {
                client.filter(|client| self.has_expired(*client)).map(|_| Status::unauthorized())?
            }
        };
        self.actors[id].server = None;
        if self.pki.logged.insert(id, status.code) != Some(status.code) {
            self.log_rejection(id, &status.message);
        }
        Some(status)
    }

    pub(crate) fn serving_error(&self, server: ControlPlaneIndex) -> Option<String> {
        self.has_expired(Holder::Server(server)).then(|| {
            let now = time::time(self.now).0;
            let expiry = x509::timestamp(self.pki.serving_expiry(server));
            format!("tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time {now} is after {expiry}")
        })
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

    /// The component of an actor that has a kubeconfig, and the certificate in that file.
    fn certificate_on_disk(&self, id: ActorId) -> Option<(ComponentName, Option<Certificate>)> {
        let node = self.node(&self.actors[id].identity.host)?;
        Some(match self.actors[id].role {
            Role::Kubelet(_) => (ComponentName::Kubelet, node.kubelet_certificate()),
            Role::Scheduler(_) => {
                (ComponentName::KubeScheduler, node.read_certificate(files::SCHEDULER_CONF))
            }
            Role::ControllerManager(_) => {
                (ComponentName::KubeControllerManager, node.read_certificate(files::MANAGER_CONF))
            }
            _ => return None,
        })
    }

    /// The subject of the certificate is the user that the process acts as.
    pub(crate) fn load_client_certificate(&mut self, id: ActorId) {
        let Some((_, certificate)) = self.certificate_on_disk(id) else { return };
        self.pki.load(Holder::Client(id), certificate.as_ref());
        self.pki.logged.remove(&id);
        if let Some(Certificate { subject, .. }) = &certificate {
            let values = |key: &'static str| {
                subject.split(", ").filter_map(move |part| part.strip_prefix(key))
            };
            let groups: Vec<&str> = values("O=").chain([User::AUTHENTICATED]).collect();
            self.actors[id].identity.user =
                Arc::new(User::new(values("CN=").next().unwrap_or_default(), &groups));
        }
    }

    pub(crate) fn reload_serving_certificate(&mut self, node: NodeIndex) {
        if let Some(server) = self.control_plane_of(node)
            && let Some(certificate) = self.nodes[node].read_certificate(files::SERVING)
        {
            self.pki.load(Holder::Server(server), Some(&certificate));
        }
    }

    /// A kubelet asks with its old certificate, so that and an API server's must still be valid.
    /// `in_the_past` makes up for the rotations of skipped time.
    fn rotate_if_due(&mut self, node: NodeIndex, in_the_past: bool) {
        let holder = Holder::Client(self.nodes[node].actor);
        let now = unix_seconds(self.now);
        while self.pki.expiry(holder) - ROTATION_MARGIN <= now
            && self.hosts.rotates_certificate(&self.nodes[node])
        {
            let at = if in_the_past { self.pki.expiry(holder) - ROTATION_MARGIN } else { now };
            let has_server = self
                .control_plane
                .nodes
                .indices()
                .any(|server| self.pki.serving_expiry(server) >= at);
            if !has_server || self.pki.expiry(holder) < at {
                return;
            }
            let Some(old) = self.nodes[node].kubelet_certificate() else { return };
            let new = files::CA.issue(&old.subject, at);
            self.nodes[node].write_certificate(files::KUBELET_CURRENT, &new, self.now);
            self.pki.load(holder, Some(&new));
            self.hosts.log_kubelet(&self.nodes[node], self.now,
                "\"Certificate rotation detected, shutting down client connections to start using new credentials\"",
            );
        }
    }

    pub(crate) fn age_certificates(&mut self, days: u16) {
        let age = i64::from(days) * DAY;
        let can_rotate = |node: &NodeIndex| {
            let id = self.nodes[*node].actor;
            self.actors[id].is_up && !self.has_expired(Holder::Client(id))
        };
        let rotating: Vec<NodeIndex> = self.nodes.indices().filter(can_rotate).collect();
        self.pki
            .reloaded
            .values_mut()
            .chain([&mut self.pki.initial])
            .for_each(|expiry| *expiry -= age);
        self.pki.logged.clear();
        for node in self.nodes.indices() {
            let managed = files::LEAVES
                .iter()
                .map(|leaf| leaf.file)
                .chain(files::AUTHORITIES.map(|authority| authority.file));
            for file in managed.chain([files::KUBELET_CONF, files::KUBELET_CURRENT]) {
                if let Some(old) = self.nodes[node].read_certificate(file) {
                    self.nodes[node].write_certificate(
                        file,
                        &Certificate { valid: (old.valid.0 - age, old.valid.1 - age), ..old },
                        self.now,
                    );
                }
            }
        }
        rotating.into_iter().for_each(|node| self.rotate_if_due(node, true));
        // No watch stays open for days.
        self.control_plane.nodes.indices().for_each(|server| self.reset_connections(server));
    }

    pub(crate) fn certificate_problems(&self) -> Vec<ControlPlaneProblem> {
        let servers = self
            .control_plane
            .nodes
            .iter_enumerated()
            .filter(|(server, _)| self.has_expired(Holder::Server(*server)));
        let servers = servers.map(|(_, host)| ControlPlaneProblem::ExpiredCertificate {
            component: ComponentName::KubeApiserver,
            node: Arc::clone(&host.name),
            is_renewed: false,
        });
        let clients = self
            .actors
            .iter()
            .filter(|actor| self.has_expired(Holder::Client(actor.id)))
            .filter_map(|actor| {
                let (component, on_disk) = self.certificate_on_disk(actor.id)?;
                let is_renewed = on_disk.is_some_and(|it| it.valid.1 >= unix_seconds(self.now));
                Some(ControlPlaneProblem::ExpiredCertificate {
                    component,
                    node: Arc::clone(&actor.identity.host),
                    is_renewed,
                })
            });
        servers
            .chain(
                self.has_expired(Holder::Kubectl).then_some(ControlPlaneProblem::ExpiredKubeconfig),
            )
            .chain(clients)
            .collect()
    }
}
