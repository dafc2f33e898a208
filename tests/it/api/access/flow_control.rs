//! One client sends many slow lists at once. What happens to the others depends on the
//! configuration.

use std::sync::Arc;

use podlab_apiserver::{Request, User, Verb};
use podlab_cluster::{Cluster, Input};
use podlab_model::Kind;

use super::{cluster, kubectl};
use crate::harness::{kubectl_ok, wait};

const REJECTED: &str = "Error from server (TooManyRequests): the server has received too many requests and has asked us to try again later\n";
const SERVED: &str = "pod/one\n";

/// The level `staff` has one seat, and a list of Pods holds it for a second. `greedy` has just sent
/// 30 lists.
fn flooded(has_fairness: bool, level: &str, distinguisher: &str) -> Cluster {
    let spec = format!(
        "
controlPlaneNodes: false
users: [{{name: greedy, role: Administrator}}, {{name: modest, role: Administrator, groups: [staff]}}]
apiServer:
  listMicrosPerPod: 1000000
  extraArgs: [--max-requests-inflight=20, --enable-priority-and-fairness={has_fairness}]"
    );
    let manifests = format!(
        "
{{apiVersion: v1, kind: Pod, metadata: {{name: one}}, spec: {{containers: [{{name: main, image: 'podlab/idle:1'}}]}}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {{name: staff}}
spec: {{type: Limited, limited: {{nominalConcurrencyShares: 1, limitResponse: {level}}}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {{name: staff}}
spec:
  priorityLevelConfiguration: {{name: staff}}
  distinguisherMethod: {{type: {distinguisher}}}
  rules:
  - subjects: [{{kind: Group, group: {{name: staff}}}}]
    resourceRules: [{{verbs: ['*'], apiGroups: [''], resources: [pods], namespaces: ['*']}}]"
    );
    let mut cluster = cluster(&spec, &manifests);
    let user = Arc::new(User::new("greedy", &["staff", User::AUTHENTICATED]));
    for call in 0..30 {
        let request =
            Box::new(Request::new(&user, &"agent".into(), Verb::List, Kind::Pod, "default"));
        cluster.submit(Input::Api { call, request });
    }
    cluster
}

/// The output, and the seconds that it took.
fn get_pod(cluster: &mut Cluster, context: &str) -> (String, u64) {
    let start = cluster.now();
    (
        kubectl(cluster, &format!("--context={context} get pod one -o name")),
        cluster.now().since(start).as_secs(),
    )
}

const SHORT_QUEUES: &str = "{type: Queue, queuing: {queues: 64, handSize: 2, queueLengthLimit: 5}}";

#[test]
fn without_fairness_only_the_masters_get_through() {
    let mut cluster = flooded(false, SHORT_QUEUES, "ByUser");
    assert_eq!(get_pod(&mut cluster, "modest"), (REJECTED.into(), 0));
    assert_eq!(get_pod(&mut cluster, "podlab"), (REJECTED.into(), 0));
    assert_eq!(
        get_pod(&mut cluster, "podlab --kubeconfig=/etc/podlab/admin.conf"),
        (SERVED.into(), 0)
    );
}

#[test]
fn a_greedy_client_starves_its_own_flow_but_no_other_level() {
    let mut cluster = flooded(true, SHORT_QUEUES, "ByNamespace");
    assert_eq!(get_pod(&mut cluster, "modest"), (REJECTED.into(), 0));
    assert_eq!(kubectl(&mut cluster, "--context=modest get nodes -o name"), "node/node-1\n");
    kubectl_ok(&mut cluster, "delete flowschema,prioritylevelconfiguration staff");
    assert_eq!(get_pod(&mut cluster, "modest"), (SERVED.into(), 0));
    wait(&mut cluster, 12);
    let usage = &cluster.deciding_server().server.flow_control().usage()["greedy"];
    assert_eq!(
        (usage.served, usage.rejected),
        (11, 19),
        "the deleted level serves its seat and two full queues"
    );
}

#[test]
fn another_flow_waits_only_for_the_next_free_seat() {
    assert_eq!(get_pod(&mut flooded(true, SHORT_QUEUES, "ByUser"), "modest"), (SERVED.into(), 1));
}

#[test]
fn a_request_leaves_a_long_queue_after_fifteen_seconds() {
    let mut cluster = flooded(true, "{type: Queue, queuing: {queues: 1, handSize: 1}}", "ByUser");
    assert_eq!(get_pod(&mut cluster, "modest"), (REJECTED.into(), 15));
}

#[test]
fn a_level_without_shares_serves_one_request_at_a_time() {
    let mut cluster = flooded(true, "{type: Reject}", "ByUser");
    assert_eq!(get_pod(&mut cluster, "modest"), (REJECTED.into(), 0));

    let none = r#"{"spec":{"limited":{"nominalConcurrencyShares":0}}}"#;
    kubectl_ok(&mut cluster, &format!("patch prioritylevelconfiguration staff -p '{none}'"));
    wait(&mut cluster, 2);
    assert_eq!(cluster.deciding_server().server.flow_control().levels()["staff"].seats(), 0);
    assert_eq!(get_pod(&mut cluster, "modest"), (SERVED.into(), 0));
}
