//! The status of FlowSchemas.

use super::{apply, cluster_with};
use crate::harness::{assert_no_failing_controllers, assert_output};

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
