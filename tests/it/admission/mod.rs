//! Admission tests in a whole cluster: webhooks, CEL policies and their rejection messages.

mod classes;
mod equal_pods;
mod policies;
mod webhooks;

use podlab::cluster::Cluster;
use podlab::engine::SimTime;

use crate::harness::{cluster, kubectl_with_stdin};

fn booted_cluster() -> Cluster {
    let mut cluster = cluster(1, 2, 1);
    cluster.run_until(SimTime::from_secs(25));
    cluster
}

#[must_use]
fn apply(cluster: &mut Cluster, manifests: &str) -> String {
    kubectl_with_stdin(cluster, "apply -f -", Some(manifests))
}
