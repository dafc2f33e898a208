//! Traces a request hop by hop without sending it: resolver, kube-proxy rule, links, socket, and
//! onward through any ingress controller.
//!
//! A trace follows the path of real requests. Where a rule chooses at random, it shows the endpoint
//! that the next request would get. The cluster is not modified.
//!
//! Reading order: `report`, `request`, `path`, `arrival`.

mod arrival;
mod path;
mod report;
mod request;

pub use report::{Source, Target, Trace, TraceHop, Waypoint};
