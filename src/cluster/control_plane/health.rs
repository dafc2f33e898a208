//! What the components say of themselves: their health, and the metrics of the API server.

use podlab_apiserver::endpoints::query::Query;
use podlab_engine::{CauseId, Sort};
use podlab_kubelet::probe::control_plane::{self as probes, ControlPlaneHealth, Health};

use super::discovery;
use super::node::ControlPlaneNode;
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::state::Cluster;

/// Tells the kubelet of a control plane node what its probes would be answered, if that has changed.
pub(super) fn report_to_kubelet(cluster: &mut Cluster, host: ControlPlaneIndex) {
    let Some(index) = cluster.machine_of(host) else { return };
    let node = &cluster.nodes[index];
    let health = health_of(&cluster.control_plane[host]);

    if cluster.actors[node.actor].is_up && probes::awaits_report(&node.kubelet, health) {
        cluster.with_kubelet(index, CauseId::NONE, |kubelet, host, ctx| {
            probes::report(kubelet, health, host, ctx)
        });
    }
}

fn health_of(node: &ControlPlaneNode) -> ControlPlaneHealth {
    // etcd's `/readyz` and the API server's check `etcd` both make a linearizable read.
    let can_read = node.is_etcd_running() && node.etcd.leader().is_some();

    let etcd = match (node.is_etcd_running(), can_read) {
        (false, _) => Health::Silent,
        (true, false) => Health::Unready,
        (true, true) => Health::Serving,
    };
    let api_server = if !node.is_server_running() {
        Health::Silent
    } else if node.server.readyz(can_read).is_ok() {
        Health::Serving
    } else if node.server.livez(can_read).is_ok() {
        Health::Unready
    } else {
        Health::Failing
    };
    // A scheduler that runs on after a failed start cannot reach the API, so its caches never sync.
    let scheduler = match node.blame(ComponentName::KubeScheduler) {
        Some(_) => Health::Unready,
        None => Health::Serving,
    };

    ControlPlaneHealth { etcd, api_server, scheduler }
}

impl Cluster {
    /// The body of `/metrics`, from the first running API server.
    #[must_use]
    pub fn api_server_metrics(&self) -> Option<String> {
        let node = self.control_plane_nodes().iter().find(|node| node.is_server_running())?;

        // The versions of one definition follow each other.
        let mut custom_kinds = discovery::custom_kinds(self);
        custom_kinds.dedup_by_key(|kind| kind.group_resource());
        Some(node.server.metrics(self.store()?, &custom_kinds))
    }

    /// The body of `/metrics/slis`, from the first running API server: the result of each health
    /// check. Source: `component-base/metrics/prometheus/slis`.
    #[must_use]
    pub fn api_server_slis(&self) -> Option<String> {
        let node = self.control_plane_nodes().iter().find(|node| node.is_server_running())?;
        let live = node.server.livez(self.control_plane.has_etcd_leader());
        let ready = node.server.readyz(self.control_plane.has_etcd_leader());

        let mut samples = Vec::new();
        for (endpoint, health) in [("healthz", &live), ("livez", &live), ("readyz", &ready)] {
            samples.extend(health.checks.iter().map(|check| {
                let labels = format!("name=\"{}\",type=\"{endpoint}\"", check.name);
                format!("kubernetes_healthcheck{{{labels}}} {}\n", u8::from(check.passed))
            }));
        }
        samples.stable_sort();

        let help = "# HELP kubernetes_healthcheck [STABLE] The result of one health check.";
        Some(format!("{help}\n# TYPE kubernetes_healthcheck gauge\n{}", samples.concat()))
    }

    /// The status code and the body of `/healthz`, `/livez` or `/readyz`, from the first running
    /// API server.
    #[must_use]
    pub fn health(&self, path: &str, query: &Query) -> (u16, String) {
        let mut parts = path.trim_matches('/').splitn(2, '/');
        let endpoint = parts.next().unwrap_or_default().to_owned();
        let single = parts.next();

        let has_leader = self.control_plane.has_etcd_leader();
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

        // A failed check is always reported verbosely.
        if !passed {
            return (500, format!("{text}{endpoint} check failed\n"));
        }
        let is_verbose = query.get("verbose").is_some_and(|value| value != "false");
        (200, if is_verbose { format!("{text}{endpoint} check passed\n") } else { "ok".to_owned() })
    }
}
