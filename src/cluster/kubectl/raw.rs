//! `kubectl get --raw` for the paths that are no resources: health, metrics, discovery, and the
//! proxy to kubelets.

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::accept::Encoding;
use podlab_apiserver::endpoints::path;
use podlab_apiserver::endpoints::query::Query;
use podlab_apiserver::{Credentials, Reason, Status};
use podlab_kubectl::{Defaults, Failure, not_found};

use crate::control_plane::discovery;
use crate::proxy_backend;
use crate::state::Cluster;

/// What `kubectl get --raw` prints.
pub(super) fn get(
    cluster: &Cluster,
    uri: &str,
    credentials: &Credentials,
) -> Result<String, Failure> {
    let (path, query) = uri.split_once('?').unwrap_or((uri, ""));
    let query = Query::parse(Some(query));
    query.validate_timeout(path::parse(path).as_ref()).map_err(Failure::Server)?;

    let steps: Vec<&str> = path.trim_matches('/').splitn(6, '/').collect();
    let mut attributes = Attributes::path(&credentials.user, "get", path);
    // The proxy to a kubelet is authorized as the resource `nodes/proxy`, not as a path.
    if let ["api", "v1", "nodes", name, "proxy", ..] = steps[..] {
        attributes =
            Attributes { path: "", resource: "nodes", subresource: "proxy", name, ..attributes };
    }

    cluster
        .authorize(credentials, &attributes)
        .ok_or_else(connection_refused)?
        .map_err(Failure::Server)?;

    match steps[..] {
        ["healthz" | "livez" | "readyz", ..] => match cluster.health(path, &query) {
            (200, body) => Ok(body),
            (404, _) => Err(not_found()),
            (_, body) => Err(server_error(&body)),
        },
        ["metrics"] => cluster.api_server_metrics().ok_or_else(connection_refused),
        ["metrics", "slis"] => cluster.api_server_slis().ok_or_else(connection_refused),
        ["api", "v1", "nodes", name, "proxy", rest] => {
            let node = proxy_backend::node_of_kubelet(name).map_err(Failure::Server)?;
            cluster.node(node).ok_or_else(not_found)?;
            let answer =
                cluster.ask_kubelet_server(node, &format!("/{rest}")).map_err(server_error)?;
            answer.map(|(_, body)| body).ok_or_else(not_found)
        }
        _ if matches!(steps[0], "" | "metrics" | "openapi" | "debug")
            || path.contains("/proxy") =>
        {
            Err(Failure::not_modelled(&format!("--raw {path}")))
        }
        _ => {
            let document = discovery::find(cluster, path, "", Encoding::json(&query, ""))
                .ok_or_else(not_found)?;
            Ok(String::from_utf8_lossy(&document.bytes).into_owned())
        }
    }
}

fn connection_refused() -> Failure {
    let message = format!(
        "dial tcp {}: connect: connection refused",
        Defaults::admin().server.trim_start_matches("https://")
    );
    Failure::from_status(&Status::new(0, Reason::NoConnection, message))
}

/// How client-go reports an error whose body is no Status.
fn server_error(body: &str) -> Failure {
    let message = format!(
        "an error on the server ({:?}) has prevented the request from succeeding",
        body.trim()
    );
    Failure::from_status(&Status::new(500, Reason::InternalError, message))
}
