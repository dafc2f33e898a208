//! Takes a request of a kubectl or helm process to the `server` of its kubeconfig: the name, the
//! route, the server's certificate and the client's.
//!
//! The texts are those of Go's `net`, `net/http` and `crypto/x509`.
//!
//! **Not modelled.** The requests of discovery, which fail first and are logged and retried; servers
//! that are no API servers, such as `kubectl proxy`.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_apiserver::{Credentials, Reason, Status};
use podlab_engine::SimDuration;
use podlab_kubectl::connection::Destination;
use podlab_kubectl::kubeconfig::{Server, Trust};
use podlab_machine::cri::{Certificate, RecordType};
use podlab_machine::kernel::Sandbox;
use podlab_x509::KeyPairError;

use super::refused::Obstacle;
use crate::actor::ActorId;
use crate::channels::{MachineId, Peer};
use crate::control_plane::balancer;
use crate::control_plane::node::ControlPlaneNode;
use crate::index::ControlPlaneIndex;
use crate::networking::connection_path::{API_PORT, PathEnd, Router, Sender};
use crate::networking::dns::{Resolver, stub};
use crate::pki::files::serving_names;
use crate::pki::{self, kubeconfig};
use crate::state::Cluster;

/// Source: the dialer in `client-go/transport/cache.go`.
const DIAL_TIMEOUT: SimDuration = SimDuration::from_secs(30);
/// Source: the kubelet's default `--port`.
const KUBELET_PORT: u16 = 10_250;
const VERIFICATION: &str = "tls: failed to verify certificate: x509";
/// What Go's client says when `--request-timeout` is over.
pub(super) const DEADLINE: &str =
    "context deadline exceeded (Client.Timeout exceeded while awaiting headers)";

/// A destination with its certificates read, which is done once for each process.
#[derive(Clone, Debug)]
pub(super) struct Dialer {
    destination: Arc<Destination>,
    trusts_cluster: bool,
    identity: Identity,
}

#[derive(Clone, Debug)]
enum Identity {
    NoCertificate,
    /// The cluster's authority has signed it.
    Signed(Certificate),
    Foreign,
    /// With the client's message.
    Unloadable(KeyPairError),
}

/// Why a request gets no answer of an API server.
enum DialError {
    /// With how long the lookup took.
    NoSuchHost(SimDuration),
    Refused(SocketAddr),
    TimedOut(SocketAddr),
    NoRoute(SocketAddr),
    /// Something else listens there.
    NoApiServer,
    UnknownAuthority,
    /// The server's certificate is out of date.
    ServerCertificate(String),
    Tls(String),
    Status(Status),
}

/// A request that fails, and when its client learns of that.
pub(super) struct Refusal {
    pub(super) status: Status,
    pub(super) after: SimDuration,
    pub(super) obstacle: Obstacle,
}

impl Dialer {
    pub(super) fn new(destination: Arc<Destination>) -> Self {
        let server = &destination.server;
        let trusts_cluster = match &server.trust {
            Trust::Anyone => true,
            Trust::Authorities(pem) => kubeconfig::includes_authority(pem),
            Trust::System => false,
        };
        let identity = match server.key_pair.as_ref().map(kubeconfig::verify) {
            None => Identity::NoCertificate,
            Some(Ok(Some(certificate))) => Identity::Signed(certificate),
            Some(Ok(None)) => Identity::Foreign,
            Some(Err(error)) => Identity::Unloadable(error),
        };
        Self { destination, trusts_cluster, identity }
    }

    pub(super) fn server(&self) -> &Server {
        &self.destination.server
    }

    /// The client's side of the handshake, in the order of Go's `Certificate.Verify`. `expiry` is the
    /// error of a certificate that is out of date.
    fn check_server(
        &self,
        host: &ControlPlaneNode,
        expiry: Option<String>,
    ) -> Result<(), DialError> {
        let server = self.server();
        if !server.url.is_tls {
            let message = "the server rejected our request for an unknown reason";
            return Err(DialError::Status(Status::bad_request(message)));
        }

        if server.trust != Trust::Anyone {
            if let Some(error) = expiry {
                return Err(DialError::ServerCertificate(error));
            }
            check_name(&server.name, &serving_names(&host.name, host.address))?;
        }
        if !self.trusts_cluster {
            return Err(DialError::UnknownAuthority);
        }

        if server.url.prefix.is_empty() {
            return Ok(());
        }
        let message = "the server could not find the requested resource";
        Err(DialError::Status(Status::new(404, Reason::NotFound, message)))
    }

    /// The server tries the certificate first, and the token if it does not accept that.
    fn authenticate(&self, credentials: &mut Credentials, now: i64) -> Result<(), DialError> {
        match &self.identity {
            Identity::NoCertificate => {}
            Identity::Unloadable(error) => return Err(DialError::Tls(error.to_string())),
            Identity::Signed(one) if (one.valid.0..=one.valid.1).contains(&now) => {
                let user = pki::user_of(&one.subject);
                // A certificate without a common name says nothing.
                if !user.name.is_empty() {
                    credentials.user = Arc::new(user);
                    credentials.bearer = None;
                }
            }
            Identity::Signed(_) | Identity::Foreign if credentials.bearer.is_some() => {}
            Identity::Signed(_) | Identity::Foreign => {
                return Err(DialError::Status(Status::unauthorized()));
            }
        }
        Ok(())
    }
}

impl Cluster {
    /// Connects an actor to an API server, and adds to `credentials` whom that takes it for.
    pub(super) fn dial(
        &mut self,
        peer: Peer,
        actor: ActorId,
        dialer: &Dialer,
        credentials: &mut Credentials,
    ) -> Result<(), Box<Refusal>> {
        let server =
            Caller::new(self, peer).route(&dialer.destination).and_then(|route| match route {
                Route::Balancer(to) => {
                    let picked = self.transport().server_for(actor);
                    let running = picked.filter(|one| self.control_plane[*one].is_server_running());
                    running.ok_or(DialError::Refused(to))
                }
                // The transport keeps to the server that an actor is connected to.
                Route::Server(server) => Ok(*self.actors[actor].server.insert(server)),
            });

        let result = server.and_then(|server| {
            dialer.check_server(
                &self.control_plane[server],
                self.pki.serving_error(server, self.now),
            )?;
            dialer.authenticate(credentials, pki::unix_seconds(self.now))
        });
        result.map_err(|error| {
            // The next request asks the load balancer again.
            self.actors[actor].server = None;
            let is_helm = &*self.actors[actor].identity.actor == "helm";
            Box::new(Caller::new(self, peer).refusal(is_helm, dialer, error))
        })
    }
}

/// Where a connection arrives.
enum Route {
    Balancer(SocketAddr),
    Server(ControlPlaneIndex),
}

/// The network as the process that dials sees it.
struct Caller<'a> {
    router: Router<'a>,
    machine: MachineId,
    sandbox: Option<&'a Sandbox>,
}

impl<'a> Caller<'a> {
    fn new(cluster: &'a Cluster, peer: Peer) -> Self {
        let machine = match peer.machine {
            MachineId::Workstation => cluster.workstation().machine(),
            MachineId::Node(node) => &cluster.nodes[node].machine,
        };
        Self {
            router: cluster.router(),
            machine: peer.machine,
            sandbox: machine.sandbox(peer.sandbox),
        }
    }

    fn route(&self, destination: &Destination) -> Result<Route, DialError> {
        let url = &destination.server.url;
        let address = destination.address.map_or_else(|| self.resolve(&url.host), Ok)?;
        let to = SocketAddr::new(address, url.port);

        match self.end_of_path(to)? {
            PathEnd::Denied(_) => Err(DialError::TimedOut(to)),
            _ if to == SocketAddr::new(balancer::ADDRESS, API_PORT) => Ok(Route::Balancer(to)),
            PathEnd::ApiServer(server) => Ok(Route::Server(server)),
            end => Err(self.dial_error(&end, to)),
        }
    }

    fn sender(&self) -> Sender {
        match (self.machine, self.sandbox) {
            (MachineId::Node(node), Some(sandbox)) if !sandbox.config.host_network => {
                Sender::in_pod(&self.router.nodes[node], sandbox)
            }
            (MachineId::Node(node), _) => self.router.sender_on(&self.router.nodes[node].name),
            (MachineId::Workstation, _) => Sender::external(),
        }
    }

    /// The names of the machines and of the balancer are known everywhere. The workstation knows no
    /// others.
    fn resolve(&self, host: &str) -> Result<IpAddr, DialError> {
        let router = self.router;
        if let Some(address) = router.address_of(host) {
            return Ok(address);
        }
        let (MachineId::Node(_), Some(sandbox)) = (self.machine, self.sandbox) else {
            return Err(DialError::NoSuchHost(SimDuration::ZERO));
        };

        let sender = self.sender();
        let (address, elapsed) = stub::resolve(&sandbox.config.dns, host, |server, name| {
            let report = Resolver::new(router).lookup(&sender, server, name, RecordType::A);
            (report.result, report.elapsed)
        });
        address.ok_or(DialError::NoSuchHost(elapsed))
    }

    fn end_of_path(&self, to: SocketAddr) -> Result<PathEnd, DialError> {
        let router = self.router;
        let sender = self.sender();
        if !to.ip().is_loopback() && !to.ip().is_unspecified() {
            return Ok(router.preview_path("TCP", &sender, to).end);
        }

        if self.sandbox.is_some_and(|sandbox| sandbox.listeners.contains_key(&to.port())) {
            return Err(DialError::NoApiServer);
        }
        match self.machine {
            MachineId::Node(node) if self.sandbox.is_some_and(|one| one.config.host_network) => {
                let own = SocketAddr::new(self.router.nodes[node].config.address, to.port());
                Ok(router.preview_path("TCP", &sender, own).end)
            }
            _ => Ok(PathEnd::Refused),
        }
    }

    fn dial_error(&self, end: &PathEnd, to: SocketAddr) -> DialError {
        match end {
            PathEnd::ApiServer(_) => unreachable!("that is no error"),
            PathEnd::Etcd(_) => DialError::UnknownAuthority,
            PathEnd::Arrives(node, at) => {
                let node = &self.router.nodes[*node];
                let is_listening = node.machine.sandboxes().any(|sandbox| {
                    sandbox.config.ip == Some(at.ip()) && sandbox.listeners.contains_key(&at.port())
                });
                if *at == SocketAddr::new(node.config.address, KUBELET_PORT) {
                    DialError::UnknownAuthority
                } else if is_listening {
                    DialError::NoApiServer
                } else {
                    DialError::Refused(to)
                }
            }
            PathEnd::Refused => DialError::Refused(to),
            PathEnd::PoweredOff(_) => DialError::NoRoute(to),
            PathEnd::NoRoute(_)
            | PathEnd::Private(_)
            | PathEnd::Dropped
            | PathEnd::Denied(_)
            | PathEnd::Partitioned(..)
            | PathEnd::OtherSegment(..) => DialError::TimedOut(to),
        }
    }

    fn obstacle(&self, dialer: &Dialer, error: &DialError) -> Obstacle {
        match (error, &dialer.identity) {
            (DialError::Refused(to) | DialError::TimedOut(to) | DialError::NoRoute(to), _) => {
                let is_host = to.ip() == balancer::ADDRESS
                    || self.router.control_plane.find_by_ip(to.ip()).is_some();
                if is_host && to.port() == API_PORT { Obstacle::Silence } else { Obstacle::Address }
            }
            (DialError::ServerCertificate(_), _) => Obstacle::ServerCertificate,
            (DialError::UnknownAuthority | DialError::Tls(_), _) => Obstacle::Trust,
            (DialError::Status(status), identity) if status.is(Reason::Unauthorized) => {
                match identity {
                    Identity::Signed(one) => Obstacle::ClientCertificateDate(one.valid.1),
                    _ => Obstacle::ForeignCertificate,
                }
            }
            (DialError::NoSuchHost(_) | DialError::NoApiServer | DialError::Status(_), _) => {
                Obstacle::Address
            }
        }
    }

    fn refusal(&self, is_helm: bool, dialer: &Dialer, error: DialError) -> Refusal {
        let obstacle = self.obstacle(dialer, &error);
        let server = dialer.server();
        let url = &server.url;
        let mut after = self.router.networking.fabric.base_latency() * 2;

        let mut message = match error {
            DialError::Status(status) => return Refusal { status, after, obstacle },
            DialError::NoSuchHost(elapsed) => {
                after += elapsed;
                self.lookup_error(&url.host, elapsed)
            }
            // kubectl rewords this error, with the name that it was given.
            DialError::Refused(_) if !is_helm => {
                format!("dial tcp {}: connect: connection refused", url.authority)
            }
            DialError::Refused(to) => format!("dial tcp {to}: connect: connection refused"),
            DialError::NoRoute(to) => format!("dial tcp {to}: connect: no route to host"),
            DialError::TimedOut(to) => {
                after = DIAL_TIMEOUT;
                format!("dial tcp {to}: i/o timeout")
            }
            DialError::NoApiServer if url.is_tls => {
                "http: server gave HTTP response to HTTPS client".to_owned()
            }
            DialError::NoApiServer => format!(
                "podlab: {} is no API server, and speaking to any other is not modelled",
                url.authority
            ),
            DialError::UnknownAuthority => {
                format!("{VERIFICATION}: certificate signed by unknown authority")
            }
            DialError::ServerCertificate(message) | DialError::Tls(message) => message,
        };

        if let Some(timeout) = server.timeout.filter(|timeout| *timeout < after) {
            after = timeout;
            DEADLINE.clone_into(&mut message);
        }
        if is_helm {
            message = format!("Get \"{}/version\": {message}", url.text.trim_end_matches('/'));
        }
        Refusal { status: Status::no_connection(message), after, obstacle }
    }

    fn lookup_error(&self, host: &str, elapsed: SimDuration) -> String {
        let dns = self.sandbox.map(|sandbox| &sandbox.config.dns);
        match dns.filter(|dns| elapsed < dns.timeout()).and_then(|dns| dns.nameservers.first()) {
            Some(server) => format!("dial tcp: lookup {host} on {server}:53: no such host"),
            None => format!("dial tcp: lookup {host}: i/o timeout"),
        }
    }
}

/// Go lists the addresses of the certificate for an address, and its names for a name.
fn check_name(wanted: &str, names: &[String]) -> Result<(), DialError> {
    if names.iter().any(|name| name.eq_ignore_ascii_case(wanted.trim_end_matches('.'))) {
        return Ok(());
    }

    let is_address = |name: &str| name.parse::<IpAddr>().is_ok();
    let alike = names.iter().map(String::as_str);
    let alike: Vec<&str> = alike.filter(|name| is_address(name) == is_address(wanted)).collect();
    Err(DialError::Tls(format!(
        "{VERIFICATION}: certificate is valid for {}, not {wanted}",
        alike.join(", ")
    )))
}
