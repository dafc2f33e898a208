//! The equal Pods of one controller are admitted by the rules that hold when each of them is
//! created.

use podlab_cluster::Cluster;
use podlab_engine::Sort;

use super::{apply, booted_cluster};
use crate::harness::{kubectl, kubectl_ok, wait};

fn cluster_with_three_pods() -> Cluster {
    let mut cluster = booted_cluster();
    kubectl_ok(&mut cluster, "create deployment web --image=nginx --replicas=3");
    wait(&mut cluster, 2);
    cluster
}

/// Scales the Deployment and returns a field of all its Pods, sorted.
fn scale(cluster: &mut Cluster, replicas: u32, field: &str) -> Vec<String> {
    kubectl_ok(cluster, &format!("scale deployment web --replicas={replicas}"));
    wait(cluster, 2);
    let output =
        kubectl(cluster, &format!("get pods --no-headers -o 'custom-columns=FIELD:{field}'"));
    let mut values: Vec<String> = output.lines().map(str::to_owned).collect();
    values.stable_sort();
    values
}

#[test]
fn each_has_a_token_volume_of_its_own() {
    let mut names = scale(&mut cluster_with_three_pods(), 6, ".spec.volumes[0].name");
    names.dedup();
    assert_eq!(
        names.iter().filter(|name| name.starts_with("kube-api-access-")).count(),
        6,
        "{names:?}"
    );
}

#[test]
fn a_new_limit_range_gives_defaults_to_the_later_ones() {
    let mut cluster = cluster_with_three_pods();
    let range = "apiVersion: v1
kind: LimitRange
metadata: {name: small}
spec: {limits: [{type: Container, defaultRequest: {cpu: 50m}}]}";
    assert_eq!(apply(&mut cluster, range), "limitrange/small created\n");
    let requests = scale(&mut cluster, 5, ".spec.containers[0].resources.requests.cpu");
    assert_eq!(requests, ["50m", "50m", "<none>", "<none>", "<none>"]);
}

#[test]
fn a_changed_service_account_takes_the_token_from_the_later_ones() {
    let mut cluster = cluster_with_three_pods();
    kubectl_ok(
        &mut cluster,
        r#"patch serviceaccount default -p '{"automountServiceAccountToken":false}'"#,
    );
    let volumes = scale(&mut cluster, 5, ".spec.volumes[0].name");
    assert_eq!(volumes.iter().filter(|name| *name == "<none>").count(), 2, "{volumes:?}");
}

#[test]
fn a_label_of_the_namespace_refuses_the_later_ones() {
    let mut cluster = cluster_with_three_pods();
    kubectl_ok(
        &mut cluster,
        "label namespace default pod-security.kubernetes.io/enforce=restricted",
    );
    assert_eq!(scale(&mut cluster, 5, ".metadata.name").len(), 3);
}

#[test]
fn a_quota_counts_each() {
    let mut cluster = cluster_with_three_pods();
    kubectl_ok(&mut cluster, "create quota few --hard=pods=7");
    wait(&mut cluster, 2);
    assert_eq!(scale(&mut cluster, 12, ".metadata.name").len(), 7);
}
