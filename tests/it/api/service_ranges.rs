//! Cluster IPs from a second ServiceCIDR.

use super::cluster_with;
use crate::harness::{assert_no_failing_controllers, assert_output, kubectl_ok, wait};

const RANGE: &str = "apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: more}
spec: {cidrs: [10.200.0.0/24]}";
const CONDITION: &str = "get servicecidr more -o 'jsonpath={.status.conditions[0].status} {.status.conditions[0].reason}'";
const OUT_OF_RANGE: &str = "the provided network does not match the current range";

fn expose_at(name: &str, address: &str) -> String {
    format!("expose pod web --name={name} --port=80 --cluster-ip={address}")
}

#[test]
fn a_second_range_gives_addresses_out_and_stays_while_one_is_in_use() {
    let cluster = &mut cluster_with(RANGE);
    assert_output(cluster, CONDITION, &["True"]);

    kubectl_ok(cluster, "run web --image=nginx");
    kubectl_ok(cluster, &expose_at("web", "10.200.0.10"));
    assert_output(cluster, &expose_at("broadcast", "10.200.0.255"), &[OUT_OF_RANGE]);
    wait(cluster, 20);
    assert_output(cluster, "exec web -- curl -sS -m 2 10.200.0.10", &["Welcome to nginx"]);

    kubectl_ok(cluster, "delete servicecidr more --wait=false");
    wait(cluster, 20);
    assert_output(cluster, CONDITION, &["False Terminating"]);
    assert_output(cluster, &expose_at("late", "10.200.0.11"), &[OUT_OF_RANGE]);
    kubectl_ok(cluster, "label service web still=editable");

    kubectl_ok(cluster, "delete service web");
    wait(cluster, 5);
    assert_output(cluster, "get servicecidr more", &["NotFound"]);
    assert_no_failing_controllers(cluster);
}
