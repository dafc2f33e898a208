//! The health endpoints `/livez` and `/readyz`.
//!
//! Source: `apiserver/pkg/server/healthz/healthz.go`, `storage/storagebackend/factory/etcd3.go`.

use super::authorization::Mode;
use super::server::ApiServer;

const RBAC_CHECK: &str = "poststarthook/rbac/bootstrap-roles";
/// The checks that pass once the server has started, as v1.36.2 lists them. Here they all pass at
/// the same instant.
const START_CHECKS: [&str; 31] = [
    "poststarthook/start-apiserver-admission-initializer",
    "poststarthook/generic-apiserver-start-informers",
    "poststarthook/priority-and-fairness-config-consumer",
    "poststarthook/priority-and-fairness-filter",
    "poststarthook/storage-object-count-tracker-hook",
    "poststarthook/start-apiextensions-informers",
    "poststarthook/start-apiextensions-controllers",
    "poststarthook/crd-informer-synced",
    "poststarthook/start-system-namespaces-controller",
    "poststarthook/peer-endpoint-reconciler-controller",
    "poststarthook/start-cluster-authentication-info-controller",
    "poststarthook/start-kube-apiserver-identity-lease-controller",
    "poststarthook/start-kube-apiserver-identity-lease-garbage-collector",
    "poststarthook/storage-readiness",
    "poststarthook/start-legacy-token-tracking-controller",
    "poststarthook/start-service-ip-repair-controllers",
    RBAC_CHECK,
    "poststarthook/scheduling/bootstrap-system-priority-classes",
    "poststarthook/priority-and-fairness-config-producer",
    "poststarthook/bootstrap-controller",
    "poststarthook/start-kubernetes-service-cidr-controller",
    "poststarthook/start-kube-aggregator-informers",
    "poststarthook/apiservice-status-local-available-controller",
    "poststarthook/apiservice-status-remote-available-controller",
    "poststarthook/apiservice-registration-controller",
    "poststarthook/apiservice-wait-for-first-sync",
    "poststarthook/apiservice-discovery-controller",
    "poststarthook/kube-apiserver-autoregistration",
    "autoregister-completion",
    "poststarthook/apiservice-openapi-controller",
    "poststarthook/apiservice-openapiv3-controller",
];

/// One line of a verbose response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Check {
    /// `ping`, `log`, `etcd`, …
    pub name: &'static str,
    pub passed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Health {
    /// `livez` or `readyz`.
    pub endpoint: &'static str,
    pub checks: Vec<Check>,
}

impl Health {
    /// Whether every check passed.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        self.checks.iter().all(|check| check.passed)
    }

    /// The `?verbose` output, which a failing server always prints.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        for check in &self.checks {
            let name = check.name;
            if check.passed {
                text.push_str(&format!("[+]{name} ok\n"));
            } else {
                text.push_str(&format!("[-]{name} failed: reason withheld\n"));
            }
        }

        let verdict = if self.is_ok() { "passed" } else { "failed" };
        text.push_str(&format!("{} check {verdict}\n", self.endpoint));
        text
    }
}

impl ApiServer {
    /// `/livez`. `etcd_is_healthy` is whether the server's etcd member completed a linearizable
    /// read in time.
    #[must_use]
    pub fn livez(&self, etcd_is_healthy: bool) -> Health {
        let mut checks = vec![
            Check { name: "ping", passed: self.is_running() },
            Check { name: "log", passed: true },
            Check { name: "loopback-serving-certificate", passed: true },
            Check { name: "etcd", passed: etcd_is_healthy },
        ];
        checks.extend(self.start_checks());
        Health { endpoint: "livez", checks }
    }

    /// `/readyz`: whether requests should be sent to it.
    #[must_use]
    pub fn readyz(&self, etcd_is_healthy: bool) -> Health {
        let is_synced = self.is_ready() && self.unreadable().next().is_none();
        let mut checks = vec![
            Check { name: "ping", passed: self.is_running() },
            Check { name: "log", passed: true },
            Check { name: "etcd", passed: etcd_is_healthy },
            Check { name: "etcd-readiness", passed: etcd_is_healthy },
            Check { name: "informer-sync", passed: is_synced },
        ];
        checks.extend(self.start_checks());
        checks.push(Check { name: "shutdown", passed: true });
        Health { endpoint: "readyz", checks }
    }

    fn start_checks(&self) -> impl Iterator<Item = Check> {
        let has_rbac = self.options().modes.contains(&Mode::Rbac);
        let names = START_CHECKS.into_iter().filter(move |name| has_rbac || *name != RBAC_CHECK);
        names.map(|name| Check { name, passed: self.is_ready() })
    }
}
