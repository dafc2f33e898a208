//! The paths of the API server that are no resources: health, discovery, and the proxy to kubelets.

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::accept::Encoding;
use podlab_apiserver::endpoints::query::Query;
use podlab_apiserver::{Credentials, Reason, Status};
use podlab_kubectl::verbs::get_raw::not_found;
use podlab_kubectl::{Defaults, Failure};

use crate::control_plane::discovery;
use crate::state::Cluster;

impl Cluster {
    /// The status code and the body of `/healthz`, `/livez` or `/readyz`, from the first running
    /// API server.
    #[must_use]
    pub fn health(&self, path: &str, query: &Query) -> (u16, String) {
        let mut parts = path.trim_matches('/').splitn(2, '/');
        let endpoint = parts.next().unwrap_or_default().to_owned();
        let single = parts.next();

        let has_leader = self
            .control_plane_nodes()
            .iter()
            .any(|node| node.is_etcd_running() && node.etcd.is_leader());
        let Some(node) = self.control_plane_nodes().iter().find(|node| node.is_server_running())
        else {
            return (503, "no API server runs\n".to_owned());
        };
        let health = if endpoint == "readyz" {
            node.server.readyz(has_leader)
        } else {
            node.server.livez(has_leader)
        };

        let excluded: Vec<&str> = query.all("exclude").collect();
        let checks = health.checks.iter().filter(|check| !excluded.contains(&check.name));
        let mut checks =
            checks.filter(|check| single.is_none_or(|name| name == check.name)).peekable();
        if single.is_some() && checks.peek().is_none() {
            return (404, "404 page not found\n".to_owned());
        }

        let mut text = String::new();
        let mut passed = true;
        for check in checks {
            passed &= check.passed;
            let (mark, verdict) =
                if check.passed { ('+', "ok") } else { ('-', "failed: reason withheld") };
            text.push_str(&format!("[{mark}]{} {verdict}\n", check.name));
        }

        if !passed {
            return (500, format!("{text}{endpoint} check failed\n"));
        }
        let is_verbose = query.get("verbose").is_some_and(|value| value != "false");
        (200, if is_verbose { format!("{text}{endpoint} check passed\n") } else { "ok".to_owned() })
    }

    /// What `kubectl get --raw` prints.
    pub(crate) fn raw_document(
        &self,
        uri: &str,
        credentials: &Credentials,
    ) -> Result<String, Failure> {
        let (path, query) = uri.split_once('?').unwrap_or((uri, ""));
        let query = Query::parse(Some(query));

        let steps: Vec<&str> = path.trim_matches('/').splitn(6, '/').collect();
        let mut attributes = Attributes::path(&credentials.user, "get", path);
        // The proxy to a kubelet is authorized as the resource `nodes/proxy`, not as a path.
        if let ["api", "v1", "nodes", name, "proxy", ..] = steps[..] {
            attributes = Attributes {
                path: "",
                resource: "nodes",
                subresource: "proxy",
                name,
                ..attributes
            };
        }

        self.authorize(credentials, &attributes)
            .ok_or_else(connection_refused)?
            .map_err(Failure::Server)?;

        match steps[..] {
            ["healthz" | "livez" | "readyz", ..] => match self.health(path, &query) {
                (200, body) => Ok(body),
                (404, _) => Err(not_found()),
                (_, body) => Err(server_error(&body)),
            },
            ["api", "v1", "nodes", node, "proxy", rest] => {
                self.node(node).ok_or_else(not_found)?;
                let answer =
                    self.ask_kubelet_server(node, &format!("/{rest}")).map_err(server_error)?;
                answer.map(|(_, body)| body).ok_or_else(not_found)
            }
            _ if matches!(steps[0], "" | "metrics" | "openapi" | "debug" | "logs")
                || path.contains("/proxy") =>
            {
                Err(Failure::not_modelled(&format!("--raw {path}")))
            }
            _ => {
                let document = discovery::find(self, path, "", Encoding::json(&query, ""))
                    .ok_or_else(not_found)?;
                Ok(String::from_utf8_lossy(&document.bytes).into_owned())
            }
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
