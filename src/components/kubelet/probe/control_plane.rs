//! The probes that kubeadm gives the control plane. The container of a component only stands for
//! it and does not listen, so its reply is worked out here. A probe that asks for its health is
//! taken to pass and is not run, which spares an idle cluster most of its work.

use std::net::IpAddr;

use podlab_engine::go_parse;
use podlab_model::Pod;
use podlab_model::core::{Container, Probe};

use crate::container::hook::port_number;
use crate::static_pods;

/// What a component of the control plane does with an HTTP probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    Healthy,
    /// An HTTP status that fails the probe.
    Status(u16),
    /// It listens on this port, and the probe asks another.
    OtherPort(u16),
}

struct Server {
    name: &'static str,
    /// The default. Source: `cmd/kubeadm/app/constants/constants.go`.
    port: u16,
    has_tls: bool,
    /// The paths that it answers without credentials.
    paths: &'static [&'static str],
}

/// Source: `AlwaysAllowPaths` of delegated authorisation, and the role `system:public-info-viewer`.
const OPEN_PATHS: [&str; 3] = ["/healthz", "/livez", "/readyz"];

const SERVERS: [Server; 4] = [
    Server {
        name: "etcd",
        port: 2381,
        has_tls: false,
        paths: &["/health", "/livez", "/readyz", "/metrics"],
    },
    Server {
        name: "kube-apiserver",
        port: 6443,
        has_tls: true,
        paths: &["/healthz", "/livez", "/readyz", "/version"],
    },
    Server { name: "kube-controller-manager", port: 10_257, has_tls: true, paths: &["/healthz"] },
    Server { name: "kube-scheduler", port: 10_259, has_tls: true, paths: &OPEN_PATHS },
];

/// `None` if the probe does not speak to a component on `node`, the address of the Pod's machine.
#[must_use]
pub fn reply(probe: &Probe, container: &Container, pod: &Pod, node: IpAddr) -> Option<Reply> {
    let server = SERVERS.iter().find(|server| server.name == container.name)?;
    let get = probe.http_get.as_ref()?;
    let is_here = match get.host.as_deref() {
        None | Some("127.0.0.1" | "localhost") => true,
        Some(host) => host.parse() == Ok(node),
    };
    if !is_here || !static_pods::is_static(pod) {
        return None;
    }

    let port = flag(container, "--secure-port=").map_or(Ok(server.port), str::parse).ok()?;
    if port_number(&get.port, container)? != port {
        return Some(Reply::OtherPort(port));
    }

    match (get.scheme.as_deref() == Some("HTTPS"), server.has_tls) {
        (true, false) => return None,
        // Go's server: "Client sent an HTTP request to an HTTPS server."
        (false, true) => return Some(Reply::Status(400)),
        _ => {}
    }

    let target = get.path.as_deref().unwrap_or_default();
    let path = target.split_once('?').map_or(target, |(path, _)| path);
    Some(server.answer(path, container))
}

impl Server {
    fn answer(&self, path: &str, container: &Container) -> Reply {
        // A probe has no credentials.
        let anonymous = flag(container, "--anonymous-auth=").map(go_parse::boolean);
        if self.name == "kube-apiserver" && anonymous == Some(Ok(false)) {
            return Reply::Status(401);
        }

        if self.paths.contains(&path) {
            Reply::Healthy
        } else if self.has_tls && !OPEN_PATHS.contains(&path) {
            Reply::Status(403)
        } else {
            Reply::Status(404)
        }
    }
}

/// The last value of a flag, which is given as `--name=`.
fn flag<'c>(container: &'c Container, prefix: &str) -> Option<&'c str> {
    let words = container.command.iter().chain(&container.args).flatten();
    words.filter_map(|word| word.strip_prefix(prefix)).next_back()
}
