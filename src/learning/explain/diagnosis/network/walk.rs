//! Takes a request along every path that it could go, and finds the first that fails.

use std::net::{IpAddr, SocketAddr};

use podlab_cluster::Cluster;
use podlab_cluster::trace::{ConnectionPath, PathEnd, Prober, Target};
use podlab_engine::SimDuration;
use podlab_machine::cri::HttpRequest;
use podlab_model::{Kind, ObjectKey};
use podlab_network::Route;

use super::objects::sandbox_key;
use super::{application, balancer, dns, path};
use crate::diagnosis::Subject;
use crate::diagnosis::verdict::Verdict;

/// An ingress controller may be the backend of another, but not for ever.
const PROXIES_MAX: u8 = 3;

/// A client and its request.
pub(super) struct Walk<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) client: Prober<'a>,
    /// `None` for a bare connection.
    pub(super) request: Option<HttpRequest>,
    /// How long the client waits for the answer.
    pub(super) patience: SimDuration,
    /// How many proxies the request has passed.
    pub(super) proxies: u8,
    /// Whether the servers are asked too, which takes a copy of the cluster.
    pub(super) asks_servers: bool,
    /// The clients that podlab derives from manifests accept any certificate, like `curl -k`.
    pub(super) checks_certificates: bool,
}

/// What the client sees of a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Symptom {
    NoName,
    Refused,
    Reset,
    NoRoute,
    Timeout,
    /// Some requests time out, and others get through.
    Flaky,
    Tls,
    Status(u16),
}

impl Symptom {
    /// For a text to choose by.
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::NoName => "name",
            Self::Refused => "refused",
            Self::Reset => "reset",
            Self::NoRoute => "route",
            Self::Timeout => "timeout",
            Self::Flaky => "flaky",
            Self::Tls => "tls",
            Self::Status(_) => "status",
        }
    }
}

pub(super) struct Failure {
    pub(super) symptom: Symptom,
    /// What the verdict is about; `None` for the request itself.
    pub(super) subject: Option<Subject>,
    pub(super) verdict: Verdict,
    /// If only some of the backends fail: how many, and of how many.
    pub(super) share: Option<(usize, usize)>,
}

impl Failure {
    pub(super) fn new(symptom: Symptom, verdict: Verdict) -> Box<Self> {
        Box::new(Self { symptom, subject: None, verdict, share: None })
    }

    pub(super) fn at(symptom: Symptom, subject: impl Into<Subject>, verdict: Verdict) -> Box<Self> {
        Box::new(Self { symptom, subject: Some(subject.into()), verdict, share: None })
    }
}

/// A request that gets through on every path.
#[derive(Default)]
pub(super) struct Arrival {
    /// The Pods, or the addresses, at which it can arrive.
    pub(super) backends: Vec<String>,
    /// `None` if nothing that speaks HTTP was asked.
    pub(super) status: Option<u16>,
    /// The last Services on its way.
    pub(super) services: Vec<ObjectKey>,
    /// The Pods in which it has to wait for CPU.
    pub(super) throttled: Vec<ObjectKey>,
}

pub(super) type Walked = Result<Arrival, Box<Failure>>;

pub(super) fn http_request(client: &Prober<'_>, target: &Target<'_>) -> HttpRequest {
    HttpRequest {
        headers: vec![("Host".to_owned(), target.host.to_owned())],
        tls: target.is_secure.then(|| target.host.into()),
        from: client.ip(),
        ..HttpRequest::get(target.port, target.path)
    }
}

/// The Service whose rule a path has taken.
pub(super) fn service_of(path: &ConnectionPath) -> Option<ObjectKey> {
    let (namespace, name) = match path.route.as_ref()? {
        Route::Chosen(choice) => &choice.service,
        Route::Blocked { service, .. } => service.as_ref()?,
        Route::Direct(_) => return None,
    };
    Some(ObjectKey::new(Kind::Service, &**namespace, &**name))
}

/// A path, and the address that the client has dialled.
pub(super) struct Way {
    pub(super) to: SocketAddr,
    pub(super) path: ConnectionPath,
}

impl Walk<'_> {
    pub(super) fn to_host(&self, host: &str, port: u16) -> Walked {
        let addresses = dns::resolve(self, host, port)?;
        let sockets: Vec<_> = addresses.iter().map(|ip| SocketAddr::new(*ip, port)).collect();
        self.to_addresses(&sockets).map_err(|failure| match failure.symptom {
            Symptom::Refused => dns::unmapped_port(self, host, port).unwrap_or(failure),
            _ => failure,
        })
    }

    pub(super) fn to_address(&self, ip: IpAddr, port: u16) -> Walked {
        self.to_addresses(&[SocketAddr::new(ip, port)])
    }

    pub(super) fn ways(&self, protocol: &'static str, addresses: &[SocketAddr]) -> Vec<Way> {
        let ways = addresses.iter().flat_map(|to| {
            self.client.paths(protocol, *to).into_iter().map(|path| Way { to: *to, path })
        });
        ways.collect()
    }

    pub(super) fn to_addresses(&self, addresses: &[SocketAddr]) -> Walked {
        if let Some(local) = addresses.first().filter(|to| to.ip().is_loopback()) {
            return path::to_loopback(self, local.port());
        }

        let ways = self.ways("TCP", addresses);
        let closed: Vec<&Way> = ways.iter().filter(|way| !path::is_open(self, way)).collect();
        if let Some(way) = closed.first() {
            let mut failure = path::explain(self, "TCP", way);
            failure.share = (closed.len() < ways.len()).then_some((closed.len(), ways.len()));
            return Err(failure);
        }

        // The replicas of an ingress controller all have the same rules.
        if let Some(PathEnd::Arrives(node, to)) = ways.first().map(|way| &way.path.end)
            && self.request.is_some()
            && self.proxies < PROXIES_MAX
            && self.cluster.balancer_at(*node, *to).is_some()
        {
            return balancer::follow(self, *node, *to);
        }

        Ok(Arrival {
            status: application::ask(self, &ways)?,
            throttled: application::throttled_pods(self.cluster, &ways),
            backends: ways.iter().map(|way| self.backend_name(way)).collect(),
            services: ways.first().and_then(|way| service_of(&way.path)).into_iter().collect(),
        })
    }

    fn backend_name(&self, way: &Way) -> String {
        let sandbox = match &way.path.end {
            PathEnd::Arrives(node, to) => self.cluster.sandbox_at(*node, *to),
            _ => None,
        };
        sandbox.map_or_else(|| way.to.to_string(), |sandbox| sandbox_key(sandbox).to_string())
    }
}
