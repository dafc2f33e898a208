//! The default FlowSchemas and priority levels, and the status of FlowSchemas.

use podlab_cluster::Addon;

use super::{apply, cluster_with};
use crate::harness::{
    assert_no_failing_controllers, assert_output, booted, booted_with, kubectl_ok, wait,
};

const SCHEMAS: &str = "apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: early}
spec: {priorityLevelConfiguration: {name: late}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: usual}
spec: {priorityLevelConfiguration: {name: workload-low}}";
const LEVEL: &str = "apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: late}
spec: {type: Limited, limited: {limitResponse: {type: Reject}}}";
const REASONS: &str = "get flowschema early usual -o jsonpath=[{..reason}]";

#[test]
fn a_flow_schema_dangles_until_its_level_exists() {
    let cluster = &mut cluster_with(SCHEMAS);
    assert_output(cluster, REASONS, &["[NotFound Found]"]);

    apply(cluster, LEVEL);
    assert_output(cluster, REASONS, &["[Found Found]"]);
    assert_no_failing_controllers(cluster);
}

#[test]
fn the_default_objects_exist_from_the_start_and_return_when_they_are_deleted() {
    let cluster = &mut booted(1, 1, 30);
    let defaults = "flowschema/probes flowschema/catch-all prioritylevelconfiguration/system";
    let names = format!("get {defaults} -o jsonpath=[{{.items[*].metadata.name}}]");
    assert_output(cluster, &names, &["[probes catch-all system]"]);

    kubectl_ok(cluster, &format!("delete {defaults} --wait=false"));
    wait(cluster, 1);
    assert_output(cluster, &names, &["[probes catch-all system]"]);
    assert_no_failing_controllers(cluster);
}

#[test]
fn requests_are_limited_once_a_default_object_is_changed() {
    let cluster = &mut booted(1, 1, 30);
    assert!(cluster.deciding_server().server.flow_control().levels().is_empty());

    let patch = r#"{"spec":{"limited":{"nominalConcurrencyShares":5}}}"#;
    kubectl_ok(cluster, &format!("patch prioritylevelconfiguration system -p '{patch}'"));
    wait(cluster, 3);
    assert_eq!(cluster.deciding_server().server.flow_control().levels()["system"].seats(), 14);
}

#[test]
fn the_add_on_exempts_health_checks_as_a_real_server_does() {
    let cluster = &mut booted_with(1, 1, 30, |spec| spec.addons = vec![Addon::FlowControl]);
    assert_output(cluster, "get flowschema probes", &["exempt"]);
}
