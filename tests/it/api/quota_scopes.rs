//! Objects that move from the scope of one quota into that of another.

use super::{agnhost, cluster_with};
use crate::harness::{assert_output, kubectl_ok, wait};

#[test]
fn a_pod_that_gets_a_deadline_is_charged_to_the_quota_of_terminating_pods() {
    let pods = agnhost("first", "args: [pause]", "") + &agnhost("second", "args: [pause]", "");
    let cluster = &mut cluster_with(&pods);
    kubectl_ok(cluster, "create quota batch --hard=pods=1 --scopes=Terminating");
    wait(cluster, 2);

    let deadline = r#"-p '{"spec":{"activeDeadlineSeconds":3600}}'"#;
    kubectl_ok(cluster, &format!("patch pod first {deadline}"));
    assert_output(cluster, &format!("patch pod second {deadline}"), &["exceeded quota: batch"]);
}

#[test]
fn a_node_port_that_a_load_balancer_names_counts() {
    let cluster = &mut super::cluster_with(
        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {services.nodeports: 0}}}",
    );
    let service =
        "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer,
        allocateLoadBalancerNodePorts: false, ports: [{port: 80, nodePort: 30123}]}}";
    let output = crate::harness::kubectl_with_stdin(cluster, "apply -f -", Some(service));
    assert!(output.contains("requested: services.nodeports=1"), "{output}");
}
