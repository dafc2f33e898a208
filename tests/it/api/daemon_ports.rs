//! What the kubelet and kube-proxy answer over HTTP.

use super::{AGNHOST, agnhost, apply, cluster_with};
use crate::harness::{assert_output, kubectl, kubectl_ok, wait};

const NODE: &str = "10.0.1.1";
const TOKEN: &str =
    r#"-H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)""#;

#[test]
fn a_kubelet_lists_its_pods_and_serves_its_log_folder() {
    let cluster = &mut cluster_with(&agnhost("idle", "args: [pause]", ""));
    let get = |path: &str| format!("get --raw /api/v1/nodes/node-1:10250/proxy/{path}");

    assert_output(cluster, &get("pods"), &["PodList", r#""name":"idle""#, r#""phase":"Running""#]);
    assert_output(cluster, &get("runningpods/"), &[r#""name":"idle""#, r#""name":"main""#]);
    assert_output(cluster, &get("logs/"), &[r#"<a href="pods/">pods/</a>"#]);

    let uid = kubectl(cluster, "get pod idle -o jsonpath={.metadata.uid}");
    let log = format!("logs/pods/default_idle_{}/main/0.log", uid.trim());
    assert_output(cluster, &get(&log), &["stdout F Paused"]);
    assert_output(cluster, &get("logs/%2e%2e/%2e%2e/etc/passwd"), &["NotFound"]);
    assert_output(cluster, "get --raw /api/v1/nodes/node-1:9100/proxy/metrics", &["not modelled"]);
}

#[test]
fn a_kubelet_answers_those_whom_a_role_allows() {
    let cluster = &mut cluster_with(&agnhost("client", "args: [pause]", ""));
    let curl = |options: &str| {
        format!("exec client -- sh -c 'curl -sS {options} https://{NODE}:10250/pods'")
    };
    let with_token = curl(&format!("-k {TOKEN}"));

    assert_output(cluster, &curl(""), &["curl: (60)"]);
    assert_output(cluster, &curl("-k"), &["Unauthorized"]);
    let refusal = "Forbidden (user=system:serviceaccount:default:default, verb=get, \
                   resource=nodes, subresource(s)=[pods proxy])";
    assert_output(cluster, &with_token, &[refusal]);

    kubectl_ok(cluster, "create clusterrole pods --verb=get --resource=nodes/pods");
    kubectl_ok(
        cluster,
        "create clusterrolebinding pods --clusterrole=pods --serviceaccount=default:default",
    );
    assert_output(cluster, &with_token, &["PodList"]);
}

#[test]
fn ports_that_are_bound_to_loopback_answer_only_the_node() {
    let pods = agnhost("host", "args: [pause]", "hostNetwork: true")
        + &agnhost("guest", "args: [pause]", "");
    let cluster = &mut cluster_with(&pods);

    assert_output(cluster, "exec host -- curl -s localhost:10248/healthz", &["ok"]);
    assert_output(cluster, "exec host -- curl -s localhost:10249/proxyMode", &["iptables"]);
    assert_output(cluster, &format!("exec guest -- curl -sS {NODE}:10249/proxyMode"), &["(7)"]);
    assert_output(cluster, &format!("exec guest -- curl {NODE}:10256/healthz"), &["lastUpdated"]);
}

#[test]
fn a_health_check_node_port_tells_whether_the_node_has_an_endpoint() {
    let cluster = &mut cluster_with(&agnhost("client", "args: [pause]", ""));
    let check = format!("exec client -- curl -isS {NODE}:30999/healthz");
    apply(
        cluster,
        "apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  healthCheckNodePort: 30999
  selector: {app: web}
  ports: [{port: 8080}]",
    );
    assert_output(cluster, &check, &["503", r#""localEndpoints": 0"#]);

    apply(
        cluster,
        &format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: web, labels: {{app: web}}}}\n\
             spec: {{containers: [{{name: main, {AGNHOST}, args: [netexec]}}]}}"
        ),
    );
    assert_output(cluster, &check, &["200 OK", r#""name": "web""#, r#""localEndpoints": 1"#]);

    kubectl_ok(cluster, r#"patch service web -p '{"spec":{"externalTrafficPolicy":"Cluster"}}'"#);
    wait(cluster, 5);
    assert_output(cluster, &check, &["curl: (7)"]);
}
