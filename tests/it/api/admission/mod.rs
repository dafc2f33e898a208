//! Admission tests in a whole cluster: webhooks, CEL policies and their rejection messages.

mod classes;
mod equal_pods;
mod policies;
mod webhooks;

use podlab_cluster::Cluster;

use crate::harness::{booted, kubectl_with_stdin};

fn booted_cluster() -> Cluster {
    booted(1, 2, 25)
}

#[must_use]
fn apply(cluster: &mut Cluster, manifests: &str) -> String {
    kubectl_with_stdin(cluster, "apply -f -", Some(manifests))
}
