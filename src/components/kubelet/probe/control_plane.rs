//! The probes that kubeadm gives the control plane. The container of a component only stands for
//! it and does not listen, so its reply is worked out here, from the health that the cluster reports.
//!
//! A probe that passes rests until that health changes, which spares an idle cluster most of its
//! work.

use std::net::{IpAddr, Ipv4Addr};

use podlab_client::Ctx;
use podlab_engine::go_parse;
use podlab_model::Pod;
use podlab_model::core::{Container, Probe};

use super::{ProbeResult, scheme, url};
use crate::container::hook::port_number;
use crate::{Host, Kubelet, static_pods};

/// How a component answers the probes that ask for its health.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Health {
    #[default]
    Serving,
    /// It is alive, but cannot do its work.
    Unready,
    /// Its liveness check fails too.
    Failing,
    /// It has not opened its port.
    Silent,
}

/// The health of the components on one machine. A controller manager that runs is always healthy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ControlPlaneHealth {
    pub etcd: Health,
    pub api_server: Health,
    pub scheduler: Health,
}

/// What a kubelet knows about the components on its machine.
#[derive(Clone, Debug, Default)]
pub(crate) struct Components {
    health: ControlPlaneHealth,
    /// The names of those that served before they had a container.
    presumed_started: Vec<&'static str>,
}

impl Components {
    /// Whether a new container has passed its probes already. That holds only for the first one.
    pub(super) fn take_presumption(&mut self, container: &Container, pod: &Pod) -> bool {
        let position = self.presumed_started.iter().position(|name| *name == container.name);
        let position = position.filter(|_| static_pods::is_static(pod));
        position.map(|position| self.presumed_started.remove(position)).is_some()
    }

    /// The result of a probe whose [`reply`] is [`Reply::Healthy`]; `None` if nothing listens.
    pub(super) fn answer(&self, probe: &Probe, container: &Container) -> Option<ProbeResult> {
        let (health, status) = match container.name.as_str() {
            "etcd" => (self.health.etcd, 503),
            "kube-apiserver" => (self.health.api_server, 500),
            "kube-scheduler" => (self.health.scheduler, 500),
            _ => (Health::Serving, 500),
        };

        let target = url::path_of(probe.http_get.as_ref()?);
        let (path, query) = url::split_query(&target);
        let has = |wanted: &str| query.split(['?', '&']).any(|parameter| parameter == wanted);
        let is_etcd = container.name == "etcd";
        let passes = match (health, path) {
            (Health::Silent, _) => return None,
            // Without a leader, etcd can still read what it has itself.
            (Health::Unready, "/readyz") => is_etcd && has("exclude=linearizable_read"),
            (Health::Unready, "/health") => has("serializable=true"),
            (Health::Unready, "/readyz/linearizable_read") => false,
            (Health::Failing, "/readyz") => has("exclude=etcd") && has("exclude=etcd-readiness"),
            (Health::Failing, "/livez" | "/healthz") => has("exclude=etcd"),
            _ => true,
        };
        Some(if passes { ProbeResult::Success } else { bad_status(status) })
    }
}

pub(super) fn bad_status(status: u16) -> ProbeResult {
    ProbeResult::Failure(format!("HTTP probe failed with statuscode: {status}"))
}

/// For a kubelet that has not started. The control plane of a cluster that podlab builds serves from
/// the first instant, so its first containers do not wait ten seconds for their startup probes.
pub fn presume_started(kubelet: &mut Kubelet) {
    kubelet.shared.control_plane.presumed_started = SERVERS.map(|server| server.name).into();
}

/// Whether [`report`] has something to do. No probe runs while the container runtime is down.
#[must_use]
pub fn awaits_report(kubelet: &Kubelet, health: ControlPlaneHealth) -> bool {
    kubelet.shared.control_plane.health != health && kubelet.shared.outage.is_none()
}

/// Takes note of a change of health, and lets the probes that rest run again.
pub fn report(
    kubelet: &mut Kubelet,
    health: ControlPlaneHealth,
    host: &mut Host<'_>,
    ctx: &mut Ctx<'_>,
) {
    kubelet.shared.control_plane.health = health;

    let workers = kubelet.workers().filter(|worker| static_pods::is_static(&worker.pod));
    for number in workers.map(|worker| worker.number).collect::<Vec<_>>() {
        kubelet.with_worker(number, host, ctx, |worker, scope| {
            for slot in 0..worker.slots.len() {
                worker.prober(slot).resume(scope);
            }
        });
    }
}

/// What a component of the control plane does with an HTTP probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// It answers according to its health.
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
        paths: &[
            "/health",
            "/livez",
            "/livez/serializable_read",
            "/readyz",
            "/readyz/data_corruption",
            "/readyz/linearizable_read",
            "/readyz/serializable_read",
            "/metrics",
        ],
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
    let asked = match get.host.as_deref() {
        None => node,
        Some("localhost") => Ipv4Addr::LOCALHOST.into(),
        Some(host) => host.parse().ok()?,
    };
    if !(asked == node || asked.is_loopback()) || !static_pods::is_static(pod) {
        return None;
    }

    let port = server.port_at(asked, container)?;
    if port_number(&get.port, container)? != port {
        return Some(Reply::OtherPort(port));
    }

    match (scheme::is_https(get), server.has_tls) {
        (true, false) => return None,
        // Go's server: "Client sent an HTTP request to an HTTPS server."
        (false, true) => return Some(Reply::Status(400)),
        _ => {}
    }

    let target = url::path_of(get);
    let (path, _) = url::split_query(&target);
    Some(server.answer(path, container))
}

impl Server {
    /// The port on which it listens at this address, if any.
    fn port_at(&self, address: IpAddr, container: &Container) -> Option<u16> {
        let covers = |host: &str| match host.trim_matches(['[', ']']).parse::<IpAddr>() {
            Ok(bound) => bound == address || bound.is_unspecified(),
            Err(_) => host == "localhost" && address.is_loopback(),
        };

        if let Some(urls) = flag(container, "--listen-metrics-urls=") {
            let mut places =
                urls.split(',').filter_map(|it| it.split_once("://")?.1.rsplit_once(':'));
            let (_, port) = places.find(|(host, _)| covers(host))?;
            return port.parse().ok();
        }

        let port = flag(container, "--secure-port=").map_or(Ok(self.port), str::parse).ok()?;
        flag(container, "--bind-address=").is_none_or(covers).then_some(port)
    }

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
