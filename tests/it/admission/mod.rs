//! Admission tests in a whole cluster: webhooks, CEL policies and their rejection messages.

mod classes;
mod equal_pods;
mod policies;
mod webhooks;

use podlab::cluster::Cluster;
use podlab::engine::{SimDuration, SimTime};

use crate::ha::{cluster, kubectl_with_stdin};

fn wait(cluster: &mut Cluster, seconds: u64) {
    cluster.run_until(cluster.now() + SimDuration::from_secs(seconds));
}

fn booted_cluster() -> Cluster {
    let mut cluster = cluster(1, 2, 1);
    cluster.run_until(SimTime::from_secs(25));
    cluster
}

fn apply(cluster: &mut Cluster, manifests: &str) -> String {
    kubectl_with_stdin(cluster, "apply -f -", Some(manifests))
}
