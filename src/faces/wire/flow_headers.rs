//! The response headers that name the FlowSchema and the priority level of a request.
//!
//! Source: `setResponseHeaders` in `apiserver/pkg/server/filters/priority-and-fairness.go`.

use axum::body::Body;
use axum::http::{Method, Response, Uri};

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::flow_control::Classification;
use podlab_apiserver::{Credentials, Verb};
use podlab_cluster::Cluster;

use super::path;
use super::query::Query;
use super::reply::append_header;

/// Streams other than watches pass flow control by. Source: `BasicLongRunningRequestCheck`.
const LONG_RUNNING: [&str; 5] = ["attach", "exec", "proxy", "log", "portforward"];

pub(super) fn classify(
    cluster: &Cluster,
    credentials: Credentials,
    method: &Method,
    uri: &Uri,
) -> Option<Classification> {
    let Some(target) = path::parse(uri.path()) else {
        let verb = method.as_str().to_ascii_lowercase();
        let attributes = Attributes::path(&credentials.user, &verb, uri.path());
        return cluster.classify_request(&credentials, &attributes);
    };
    if LONG_RUNNING.contains(&target.subresource.as_str()) {
        return None;
    }

    let query = Query::parse(uri.query());
    let route = Route { credentials, target, query, user_agent: String::new() };
    let verb = route.verb(method.as_str()).map(Verb::as_str).ok()?;

    let Route { credentials, target, .. } = &route;
    let attributes = Attributes {
        subresource: &target.subresource,
        // A Namespace counts as being in itself.
        namespace: if target.resource == "namespaces" { &target.name } else { &target.namespace },
        ..Attributes::resource(
            &credentials.user,
            verb,
            &target.group,
            &target.resource,
            &target.name,
        )
    };
    cluster.classify_request(credentials, &attributes)
}

pub(super) fn add(response: &mut Response<Body>, found: &Classification) {
    append_header(response, "x-kubernetes-pf-flowschema-uid", &found.schema_uid);
    append_header(response, "x-kubernetes-pf-prioritylevel-uid", &found.level_uid);
}
