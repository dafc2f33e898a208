//! The configuration of a load client.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_model::ObjectKey;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadSpec {
    pub name: Arc<str>,
    pub host: Arc<str>,
    pub port: u16,
    pub path: Arc<str>,
    /// Whether to use TLS. The certificate must match the host; any issuer is trusted.
    pub is_secure: bool,
    /// Requests per second, at least 1.
    pub rate: u32,
    /// The most requests per second that are simulated individually. Above this rate, each
    /// represents several.
    pub one_by_one: u32,
    /// Per attempt.
    pub timeout: SimDuration,
    /// The limit on requests in flight, beyond which requests are skipped; 0 means unlimited.
    pub concurrency: u32,
    /// Retries of a request that got no response.
    pub retries: u32,
    /// The size of the keep-alive pool, used round robin as with gRPC; 0 opens a connection per
    /// request.
    pub connections: u32,
    /// How long a DNS result is cached; zero resolves for every connection.
    pub dns_cache: SimDuration,
    /// The namespace whose DNS search path it uses.
    pub namespace: Arc<str>,
    /// Where the requests come from.
    pub stand: LoadSource,
    /// Set for a client that podlab has derived from the manifests.
    pub route: Option<LoadRoute>,
}

/// The way into an application for which a client's requests are meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadRoute {
    pub service: ObjectKey,
    pub ingress: Option<ObjectKey>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoadSource {
    /// A process on this node.
    Node(Arc<str>),
    /// This Pod, by namespace and name. Nothing is sent while the Pod is not running.
    Pod(Arc<str>, Arc<str>),
    /// Outside the cluster.
    Outside,
}

impl Default for LoadSpec {
    /// One request a second from outside the cluster, with no host set.
    fn default() -> Self {
        Self {
            name: Arc::default(),
            host: Arc::default(),
            port: 80,
            path: "/".into(),
            is_secure: false,
            rate: 1,
            one_by_one: 500,
            timeout: SimDuration::from_secs(2),
            concurrency: 0,
            retries: 0,
            connections: 0,
            dns_cache: SimDuration::ZERO,
            namespace: "default".into(),
            stand: LoadSource::Outside,
            route: None,
        }
    }
}

impl LoadSpec {
    /// The number of requests that each simulated request represents.
    #[must_use]
    pub fn weight(&self) -> u32 {
        self.rate.max(1).div_ceil(self.one_by_one.max(1))
    }

    /// The time between two simulated requests.
    #[must_use]
    pub fn interval(&self) -> SimDuration {
        SimDuration::from_secs(u64::from(self.weight())) / u64::from(self.rate.max(1))
    }
}
