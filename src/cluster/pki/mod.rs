//! The cluster's own certificates: which ones the running processes have loaded, and what happens
//! when they expire.
//!
//! An API server rereads its serving certificate when the file changes. Clients read their
//! kubeconfig only when they start.
//!
//! [`Pki`] is given the machines whose files it reads; `tls` checks requests against it, and `link`
//! ages it as a fault.
//!
//! **Not modelled.** The expiry of the authorities and of the certificates used towards etcd,
//! kubelets and aggregated APIs; the CertificateSigningRequest of a rotation.

mod link;
pub(crate) mod tls;

use std::sync::Arc;

use podlab_apiserver::{Status, User};
use podlab_engine::{SimTime, SortedMap};
use podlab_machine::cri::Certificate;
use podlab_model::time;

use crate::actor::{Actor, ActorId, Role};
use crate::control_plane::node::ControlPlaneNode;
use crate::control_plane::problem::ControlPlaneProblem;
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::nodes::Nodes;
use crate::nodes::node::ClusterNode;

pub(crate) use podlab_host::pki::{DAY, YEAR, files, kubeconfig, unix_seconds, x509};

/// What is left of a certificate when the kubelet rotates it. Upstream picks from 10 % to 30 % of
/// its lifetime.
const ROTATION_MARGIN: i64 = YEAR / 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Holder {
    Server(ControlPlaneIndex),
    Client(ActorId),
    /// The user of the current context in the learner's kubeconfig.
    Kubectl,
}

/// When the loaded certificates expire, in Unix seconds.
#[derive(Clone, Debug)]
pub(crate) struct Pki {
    /// The expiry of every certificate that has not been reloaded since the installation.
    initial: i64,
    reloaded: SortedMap<Holder, i64>,
    /// The status code that each client logged last, so that retries do not fill its log.
    logged: SortedMap<ActorId, u16>,
    /// The number of API servers.
    servers: usize,
    /// The certificate of the cluster's authority, in PEM.
    authority: Arc<[u8]>,
}

/// A request for which the server or the client has no valid certificate.
struct Rejection {
    status: Status,
    /// The client has not logged this error yet.
    is_new: bool,
}

/// When a kubelet renews its certificate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rotation {
    Now,
    /// At the moment when it was due, to make up for skipped time.
    Backdated,
}

impl Pki {
    pub(crate) fn new(servers: usize, now: SimTime, authority: &Arc<[u8]>) -> Self {
        Self {
            initial: unix_seconds(now) + YEAR,
            reloaded: SortedMap::new(),
            logged: SortedMap::new(),
            servers,
            authority: Arc::clone(authority),
        }
    }

    pub(crate) fn authority(&self) -> &[u8] {
        &self.authority
    }

    /// The dates of the certificate with which the learner begins.
    pub(crate) fn administrators_validity(&self) -> kubeconfig::Validity {
        (self.initial - YEAR, self.initial)
    }

    fn expiry(&self, holder: Holder) -> i64 {
        self.reloaded.get(&holder).copied().unwrap_or(self.initial)
    }

    pub(crate) fn serving_expiry(&self, server: ControlPlaneIndex) -> i64 {
        self.expiry(Holder::Server(server))
    }

    /// A missing certificate is refused like an expired one.
    fn load(&mut self, holder: Holder, certificate: Option<&Certificate>) {
        self.reloaded.insert(holder, certificate.map_or(0, |certificate| certificate.valid.1));
    }

    /// Notes when the certificate of the learner's current user expires, if that user has one.
    pub(crate) fn load_learners(&mut self, expiry: Option<i64>) {
        self.reloaded.insert(Holder::Kubectl, expiry.unwrap_or(i64::MAX));
    }

    /// An API server rereads its certificate whenever the file may have changed.
    pub(crate) fn load_serving(&mut self, server: ControlPlaneIndex, node: &ClusterNode) {
        if let Some(certificate) = node.view().read_certificate(files::SERVING) {
            self.load(Holder::Server(server), Some(&certificate));
        }
    }

    /// Reads the kubeconfig of a process that starts. The subject of the certificate is the user
    /// that it acts as.
    pub(crate) fn load_client(&mut self, actor: &mut Actor, nodes: &Nodes) {
        let Some((_, certificate)) = certificate_on_disk(actor, nodes) else { return };
        self.load(Holder::Client(actor.id), certificate.as_ref());
        self.logged.remove(&actor.id);

        if let Some(certificate) = certificate {
            actor.identity.user = Arc::new(user_of(&certificate.subject));
        }
    }

    fn has_expired(&self, holder: Holder, now: SimTime) -> bool {
        self.expiry(holder) < unix_seconds(now)
    }

    /// What a client says about an API server whose certificate has expired.
    pub(crate) fn serving_error(&self, server: ControlPlaneIndex, now: SimTime) -> Option<String> {
        if !self.has_expired(Holder::Server(server), now) {
            return None;
        }

        let now = time::time(now).0;
        let expiry = x509::timestamp(self.serving_expiry(server));
        Some(format!(
            "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: \
             current time {now} is after {expiry}"
        ))
    }

    /// Checks both ends of a connection.
    fn handshake(
        &mut self,
        actor: &Actor,
        server: ControlPlaneIndex,
        now: SimTime,
    ) -> Result<(), Rejection> {
        let client = match actor.role {
            // These are part of the API server, or make their own TLS connection.
            Role::Bootstrap | Role::ApiServices | Role::External => return Ok(()),
            // It has been checked against the kubeconfig of its process.
            Role::ApiClient => return Ok(()),
            Role::Kubelet(_) | Role::Scheduler(_) | Role::ControllerManager(_) => {
                Some(Holder::Client(actor.id))
            }
            // ServiceAccount tokens, and the administrator of faults, who never expires.
            _ => None,
        };

        // The client verifies the server before it presents its own certificate.
        let status = match self.serving_error(server, now) {
            Some(error) => Status::no_connection(error),
            None if client.is_some_and(|holder| self.has_expired(holder, now)) => {
                Status::unauthorized()
            }
            None => return Ok(()),
        };

        let is_new = self.logged.insert(actor.id, status.code) != Some(status.code);
        Err(Rejection { status, is_new })
    }

    fn is_rotation_due(&self, kubelet: ActorId, now: SimTime) -> bool {
        self.expiry(Holder::Client(kubelet)) - ROTATION_MARGIN <= unix_seconds(now)
    }

    /// Renews the certificate of a kubelet once, and returns whether that worked.
    fn rotate(&mut self, node: &mut ClusterNode, rotation: Rotation, now: SimTime) -> bool {
        let holder = Holder::Client(node.actor);
        let at = match rotation {
            Rotation::Now => unix_seconds(now),
            Rotation::Backdated => self.expiry(holder) - ROTATION_MARGIN,
        };

        // A kubelet asks with its old certificate, so that and an API server's must still be valid.
        let mut servers = (0..self.servers).map(ControlPlaneIndex);
        if self.expiry(holder) < at || servers.all(|server| self.serving_expiry(server) < at) {
            return false;
        }
        let Some(old) = node.view().kubelet_certificate() else { return false };

        let new = files::CA.issue(&old.subject, at);
        node.view_mut().write_certificate(files::KUBELET_CURRENT, &new, now);
        self.load(holder, Some(&new));
        true
    }

    /// Moves the dates of all certificates back, in memory and on the disks.
    fn age(&mut self, seconds: i64, nodes: &mut Nodes, now: SimTime) {
        for expiry in self.reloaded.values_mut().chain([&mut self.initial]) {
            *expiry -= seconds;
        }
        self.logged.clear();

        for node in nodes.indices() {
            nodes[node].view_mut().backdate_certificates(seconds, now);
        }
    }

    /// The certificates that have expired.
    pub(crate) fn problems(
        &self,
        servers: &[ControlPlaneNode],
        actors: &[Actor],
        nodes: &Nodes,
        now: SimTime,
    ) -> Vec<ControlPlaneProblem> {
        let mut problems = Vec::new();
        for (index, server) in servers.iter().enumerate() {
            if self.has_expired(Holder::Server(ControlPlaneIndex(index)), now) {
                problems.push(ControlPlaneProblem::ExpiredCertificate {
                    component: ComponentName::KubeApiserver,
                    node: Arc::clone(&server.name),
                    is_renewed: false,
                });
            }
        }

        if self.has_expired(Holder::Kubectl, now) {
            problems.push(ControlPlaneProblem::ExpiredKubeconfig);
        }

        for actor in actors.iter().filter(|actor| self.has_expired(Holder::Client(actor.id), now)) {
            let Some((component, on_disk)) = certificate_on_disk(actor, nodes) else { continue };
            problems.push(ControlPlaneProblem::ExpiredCertificate {
                component,
                node: Arc::clone(&actor.identity.host),
                is_renewed: on_disk
                    .is_some_and(|certificate| certificate.valid.1 >= unix_seconds(now)),
            });
        }
        problems
    }
}

/// The component of an actor that has a kubeconfig, and the certificate in that file.
fn certificate_on_disk(
    actor: &Actor,
    nodes: &Nodes,
) -> Option<(ComponentName, Option<Certificate>)> {
    let node = &nodes[nodes.find(&actor.identity.host)?];
    Some(match actor.role {
        Role::Kubelet(_) => (ComponentName::Kubelet, node.view().kubelet_certificate()),
        Role::Scheduler(_) => {
            (ComponentName::KubeScheduler, node.view().read_certificate(files::SCHEDULER_CONF))
        }
        Role::ControllerManager(_) => (
            ComponentName::KubeControllerManager,
            node.view().read_certificate(files::MANAGER_CONF),
        ),
        _ => return None,
    })
}

/// The common name is the user, and the organizations are its groups.
pub(crate) fn user_of(subject: &str) -> User {
    let parts = subject.split(", ");
    let organizations = parts.clone().filter_map(|part| part.strip_prefix("O="));
    let groups: Vec<&str> = organizations.chain([User::AUTHENTICATED]).collect();
    let name = parts.clone().find_map(|part| part.strip_prefix("CN="));
    User::new(name.unwrap_or_default(), &groups)
}
