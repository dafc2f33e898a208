//! The kubelet's HTTPS port, as a program in the cluster reaches it.
//!
//! Source: `pkg/kubelet/server/auth.go`, and `InstallAuthFilter` in `server.go` there.
//! **Simplified:** it is always set up as kubeadm does it, so it refuses anonymous requests and lets
//! the API server decide about the others.

use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Credentials, User};
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse};
use podlab_machine::http::split_target;
use podlab_model::time::EPOCH_UNIX_SECONDS;

use crate::control_plane::https;
use crate::state::Cluster;

pub(crate) const KUBELET_PORT: u16 = 10_250;
/// Of the certificate that a kubelet makes for itself.
const VALID_SECONDS: i64 = 365 * 24 * 3_600;

/// The response of the running kubelet of `node`.
pub(crate) fn respond(cluster: &Cluster, node: &str, request: &HttpRequest) -> HttpResponse {
    if request.tls.is_none() {
        return HttpResponse::text(400, "Client sent an HTTP request to an HTTPS server.\n");
    }

    let response = match authorize(cluster, node, request) {
        Ok(()) => serve(cluster, node, request),
        Err(refusal) => refusal,
    };
    HttpResponse { certificate: Some(Arc::new(own_certificate(node))), ..response }
}

fn authorize(cluster: &Cluster, node: &str, request: &HttpRequest) -> Result<(), HttpResponse> {
    let unauthorized = || HttpResponse::text(401, "Unauthorized");
    let credentials = https::credentials(request, cluster.now);
    let user = cluster.control_plane.identify(&credentials, cluster.now);
    let user = user.filter(|user| **user != User::anonymous()).ok_or_else(unauthorized)?;

    let verb = verb_of(&request.method);
    let subresources = subresources_of(split_target(&request.path).0);
    let known = Credentials { user: Arc::clone(&user), bearer: None, impersonate: None };
    let is_allowed = subresources.iter().any(|subresource| {
        let attributes = Attributes::resource(&user, verb, "", "nodes", node);
        matches!(cluster.authorize(&known, &Attributes { subresource, ..attributes }), Some(Ok(())))
    });
    if is_allowed {
        return Ok(());
    }

    let message = format!(
        "Forbidden (user={}, verb={verb}, resource=nodes, subresource(s)=[{}])\n",
        user.name,
        subresources.join(" ")
    );
    Err(HttpResponse::text(403, message))
}

fn serve(cluster: &Cluster, node: &str, request: &HttpRequest) -> HttpResponse {
    let path = split_target(&request.path).0;
    let is_read = matches!(&*request.method, "GET" | "HEAD");
    let answer = cluster.ask_kubelet_server(node, path).expect("the kubelet runs");

    match answer.filter(|_| is_read) {
        Some((kind, body)) => HttpResponse::text(200, body).with_header("Content-Type", kind),
        None if path.starts_with("/logs/") => HttpResponse::text(404, "404 page not found\n"),
        None => {
            let method = &request.method;
            HttpResponse::text(
                501,
                format!("podlab: the kubelet's {method} {path} is not modelled\n"),
            )
        }
    }
}

fn verb_of(method: &str) -> &'static str {
    match method {
        "GET" => "get",
        "POST" => "create",
        "PUT" => "update",
        "PATCH" => "patch",
        "DELETE" => "delete",
        _ => "",
    }
}

/// The subresources of the Node, of which any one gives access to `path`.
fn subresources_of(path: &str) -> &'static [&'static str] {
    match path.split('/').nth(1).unwrap_or_default() {
        "pods" | "runningpods" => &["pods", "proxy"],
        "healthz" => &["healthz", "proxy"],
        "configz" => &["configz", "proxy"],
        "stats" => &["stats"],
        "metrics" => &["metrics"],
        "logs" => &["log"],
        "checkpoint" => &["checkpoint"],
        _ => &["proxy"],
    }
}

/// The cluster's CA has not signed it. Source: `client-go/util/cert`, `GenerateSelfSignedCertKey`.
fn own_certificate(node: &str) -> Certificate {
    Certificate {
        subject: format!("CN={node}@{EPOCH_UNIX_SECONDS}"),
        issuer: format!("CN={node}-ca@{EPOCH_UNIX_SECONDS}"),
        names: vec![node.to_owned()],
        valid: (EPOCH_UNIX_SECONDS, EPOCH_UNIX_SECONDS + VALID_SECONDS),
    }
}
