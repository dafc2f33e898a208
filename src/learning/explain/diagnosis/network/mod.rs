//! The examiners of Services, Ingresses, Gateways, NetworkPolicies and requests.
//!
//! - A Service: `service`, with `selector`, `target_port`, `socket`, `freshness` and `exposure`.
//! - `ingress`, `gateway` and `route`, with `controller`, `backend` and `tls`.
//! - A NetworkPolicy: `policy`; `denial` for a packet that it drops.
//! - A `request`, or the `load` of a scenario's client. Both `walk` through `dns` (with
//!   `name_server`), `path`, `link`, `balancer` (with `no_rule`) and `application`.
//!
//! `objects` has what several of them look up.

mod application;
mod backend;
mod balancer;
mod controller;
mod denial;
mod dns;
mod exposure;
mod freshness;
mod gateway;
mod ingress;
mod link;
mod load;
mod name_server;
mod no_rule;
mod objects;
mod path;
mod policy;
mod request;
mod route;
mod selector;
mod service;
mod socket;
mod target_port;
#[cfg(test)]
mod tests;
mod tls;
pub(super) mod visitors;
mod walk;

use podlab_cluster::Cluster;
use podlab_model::{Kind, Object, gateway::GROUP};

pub(super) use load::examine as examine_load;
pub(super) use request::examine as examine_request;
pub(super) use target_port::missed_by_service;

use super::any_object::held_by_finalizers;
use super::verdict::Verdict;

type Examiner = fn(&Cluster, &Object) -> Verdict;

pub(super) fn examines(kind: Kind) -> bool {
    examiner_of(kind).is_some()
}

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let examiner = examiner_of(object.kind()).expect("only the kinds that it examines come here");
    held_by_finalizers(cluster, object).unwrap_or_else(|| examiner(cluster, object))
}

fn examiner_of(kind: Kind) -> Option<Examiner> {
    Some(match kind {
        Kind::Service => service::examine,
        Kind::Endpoints | Kind::EndpointSlice => service::examine_endpoints,
        Kind::Ingress => ingress::examine,
        Kind::IngressClass => ingress::examine_class,
        Kind::NetworkPolicy => policy::examine,
        Kind::Custom(_) if kind.api_version().starts_with(GROUP) => match kind.name() {
            "GatewayClass" => gateway::examine_class,
            "Gateway" => gateway::examine,
            "HTTPRoute" => route::examine,
            _ => return None,
        },
        _ => return None,
    })
}
