//! Traces a request hop by hop without sending it: resolver, kube-proxy rule, links, socket, and
//! onward through any ingress controller.
//!
//! A trace follows the path of real requests. Where a rule chooses at random, it shows the endpoint
//! that the next request would get. The cluster is not modified.
//!
//! Reading order: `report`, `request`, `path`, `arrival`. `prober` gives the same steps as
//! values, `rehearsal` lets a server answer in a copy, `last_request` remembers the learner's
//! failed request, `own_request` follows the latest, and `contacts` has those of Pods.

mod arrival;
pub(crate) mod contacts;
pub(crate) mod last_request;
mod own_request;
mod path;
mod prober;
pub(crate) mod rehearsal;
mod report;
mod request;

use podlab_apiserver::Stored;
use podlab_etcd::Store;

use crate::networking::connection_path::Router;
use crate::networking::dns::Resolver;
use crate::state::Cluster;

pub use crate::networking::connection_path::{ConnectionPath, PathEnd};
pub use contacts::{CallResult, Contact, PodContacts, contacts_of};
pub use last_request::FailedRequest;
pub use own_request::{OwnRequest, RequestReply, RequestWay, own_request};
pub use prober::{LookupFailure, Prober, Resolved, visitor};
pub use rehearsal::{Call, Rehearsal, rehearse_in_copy};
pub use report::{Source, Target, Trace, TraceHop, Waypoint};

/// Asks the router and the resolver what they would do, and puts it into words.
struct Tracer<'a> {
    router: Router<'a>,
    resolver: Resolver<'a>,
    /// For NetworkPolicies that nothing enforces.
    store: Option<&'a Store<Stored>>,
}

impl Cluster {
    /// Traces a plain request for `/` from `source` to a port of a name or address.
    ///
    /// # Errors
    /// When there is no such sender, or it does not run.
    pub fn trace_request(&self, source: &Source, host: &str, port: u16) -> Result<Trace, String> {
        self.trace_url(source, &Target { host, port, path: "/", is_secure: false })
    }

    /// Traces a request for a URL.
    ///
    /// # Errors
    /// When there is no such sender, or it does not run.
    pub fn trace_url(&self, source: &Source, target: &Target<'_>) -> Result<Trace, String> {
        let router = self.router();
        let tracer = Tracer { router, resolver: Resolver::new(router), store: self.store() };
        tracer.trace_url(source, target).map_err(|error| error.to_string())
    }
}
