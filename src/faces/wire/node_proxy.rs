//! The `nodes/proxy` subresource: access to the kubelet's HTTP endpoints through the API server.
//!
//! Source: `pkg/registry/core/node/rest/proxy.go`, `pkg/kubelet/server/server.go`. **Not
//! modelled.** Endpoints other than `/stats/summary`, `/metrics/resource`, `/metrics/cadvisor`,
//! `/pods`, `/runningpods`, `/logs` and `/healthz`.

use axum::body::Body;
use axum::http::{HeaderValue, Method, Response, StatusCode, header};

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Credentials, Reason, Status};
use podlab_cluster::Cluster;
use podlab_model::{Kind, ObjectKey};

use super::path::ResourcePath;
use super::session_channel::SessionSender;

const KUBELET_PORT: u16 = 10250;

#[must_use]
pub(crate) fn matches_path(target: &ResourcePath) -> bool {
    target.group.is_empty()
        && target.version == "v1"
        && target.subresource == "proxy"
        && target.resource == "nodes"
}

/// Proxies the request to the kubelet; `None` if the session has ended.
///
/// # Errors
/// 401 and 403; 404 without such a node; 405 for other methods; 503 when its kubelet does not
/// answer.
pub async fn handle(
    sender: &SessionSender,
    credentials: Credentials,
    target: &ResourcePath,
    method: &Method,
) -> Result<Option<Response<Body>>, Box<Status>> {
    if !matches!(*method, Method::GET | Method::HEAD) {
        let message = "the server does not allow this method on the requested resource";
        return Err(Box::new(Status::new(405, Reason::MethodNotAllowed, message)));
    }

    let requested = target.clone();
    let answer = sender.read(move |session| {
        authorize(session.cluster(), &credentials, &requested)?;
        let name = podlab_cluster::proxy_backend::node_of_kubelet(&requested.name)?;
        query_kubelet(session.cluster(), name, &format!("/{}", requested.rest))
    });
    let Some(result) = answer.await else {
        return Ok(None);
    };

    let Some((content_type, text)) = result? else {
        let mut missing = Response::new(Body::from("404 page not found\n"));
        *missing.status_mut() = StatusCode::NOT_FOUND;
        return Ok(Some(missing));
    };
    let mut response = Response::new(Body::from(text));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(content_type));
    Ok(Some(response))
}

fn authorize(
    cluster: &Cluster,
    credentials: &Credentials,
    target: &ResourcePath,
) -> Result<(), Box<Status>> {
    let attributes = Attributes::resource(&credentials.user, "get", "", "nodes", &target.name);
    let attributes = Attributes { subresource: "proxy", ..attributes };
    cluster.authorize(credentials, &attributes).unwrap_or(Ok(()))
}

/// The content type and the body; `None` if the kubelet has no such endpoint.
fn query_kubelet(
    cluster: &Cluster,
    node: &str,
    path: &str,
) -> Result<Option<(&'static str, String)>, Box<Status>> {
    if cluster.object(&ObjectKey::new(Kind::Node, "", node)).is_none() {
        return Err(Box::new(Status::not_found(Kind::Node, node)));
    }
    cluster.ask_kubelet_server(node, path).map_err(|why| {
        let message =
            format!("error trying to reach service: dial tcp {node}:{KUBELET_PORT}: {why}");
        Box::new(Status::new(503, Reason::ServiceUnavailable, message))
    })
}
