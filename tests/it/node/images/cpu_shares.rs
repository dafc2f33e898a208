//! A saturated node slows its containers in proportion to their CPU requests.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_scenario::{Run, load};

use crate::harness::{slow, wait};
use crate::workstation::sh;

const HPA_EXAMPLE: &str = "registry.k8s.io/hpa-example";
const HOG: &str = "podlab/cpu-hog:1";

/// An application of one Deployment and its Service.
#[derive(Clone, Copy)]
struct App {
    name: &'static str,
    image: &'static str,
    replicas: u32,
    /// The CPU request in millicores.
    request: u32,
    /// Requests per second.
    rate: u32,
    /// More fields of the container.
    fields: &'static str,
}

const WEB: App =
    App { name: "web", image: HPA_EXAMPLE, replicas: 1, request: 200, rate: 0, fields: "" };

/// A cluster whose only node has one CPU, half a minute after the applications were created.
fn node_with(apps: &[App]) -> Cluster {
    let (mut manifests, mut clients) = (Vec::new(), Vec::new());
    for App { name, image, replicas, request, rate, fields } in apps {
        manifests.push(format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}}}, spec: {{
              replicas: {replicas}, selector: {{matchLabels: {{app: {name}}}}},
              template: {{metadata: {{labels: {{app: {name}}}}}, spec: {{containers: [{{name: app,
                image: '{image}', resources: {{requests: {{cpu: {request}m}}}}, {fields}}}]}}}}}}}},
            {{apiVersion: v1, kind: Service, metadata: {{name: {name}}},
              spec: {{selector: {{app: {name}}}, ports: [{{port: 80}}]}}}}"
        ));
        if *rate > 0 {
            clients.push(format!("{{name: {name}, target: 'http://{name}', rate: {rate}}}"));
        }
    }

    let text = format!(
        "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: crowded}}
spec:
  title: Crowded
  cluster: {{addons: [metrics-server], nodes: [{{count: 1, allocatable: {{cpu: '1'}}}}]}}
  steps: [{{say: Look.}}]
  manifests: [{}]
  load: [{}]
",
        manifests.join(", "),
        clients.join(", ")
    );
    Run::open(Arc::new(load("crowded.yaml", &text).unwrap()), 1).unwrap().cluster().clone()
}

/// The percentage of each client's requests that fail in the next 20 seconds.
fn losses(cluster: &mut Cluster) -> Vec<u64> {
    let since = cluster.now();
    wait(cluster, 20);
    let clients = cluster.loads().iter().map(|client| client.since(since));
    clients.map(|requests| requests.lost() * 100 / requests.total()).collect()
}

fn numbers(cluster: &mut Cluster, script: &str) -> Vec<u64> {
    let printed = sh(cluster, script);
    printed.split_whitespace().map(|word| word.parse().expect(&printed)).collect()
}

#[track_caller]
fn assert_near(found: &[u64], expected: &[u64]) {
    let is_near = |(found, expected): (&u64, &u64)| found.abs_diff(*expected) * 10 <= *expected;
    assert!(found.len() == expected.len() && found.iter().zip(expected).all(is_near), "{found:?}");
}

#[slow]
#[test]
fn requests_that_need_more_cpu_than_the_node_has_fail_without_any_limit() {
    // Each request costs 60 ms.
    let mut enough = node_with(&[App { replicas: 4, rate: 10, ..WEB }]);
    assert_eq!(losses(&mut enough), [0]);

    let mut crowded = node_with(&[App { replicas: 4, rate: 40, ..WEB }]);
    assert_eq!(losses(&mut crowded), [100]);
    let top = "k top pod --no-headers | awk '{print $2 + 0}'";
    assert_near(&numbers(&mut crowded, top), &[250; 4]);
}

#[slow]
#[test]
fn a_container_that_stays_within_its_request_is_served_beside_one_that_does_not() {
    let modest = App { name: "modest", request: 600, rate: 6, ..WEB };
    let mut cluster = node_with(&[modest, App { name: "greedy", request: 100, rate: 20, ..WEB }]);
    assert_eq!(losses(&mut cluster), [0, 100]);
}

#[slow]
#[test]
fn a_server_recovers_when_its_noisy_neighbour_leaves() {
    let hog = App { name: "hog", image: HOG, request: 700, ..WEB };
    let mut cluster = node_with(&[App { request: 100, rate: 5, ..WEB }, hog]);
    assert_eq!(losses(&mut cluster), [100]);

    assert_eq!(sh(&mut cluster, "k delete deploy hog > /dev/null; sleep 40"), "");
    assert_eq!(losses(&mut cluster), [0]);
}

#[slow]
#[test]
fn programs_and_shell_loops_report_their_shares_everywhere() {
    let hog = App { name: "hog", image: HOG, request: 600, ..WEB };
    let fields = "command: [sh, -c, 'while :; do :; done']";
    let mut cluster = node_with(&[hog, App { name: "loop", image: "busybox:1.36", fields, ..WEB }]);

    let cpu_stat = "
        used() { k exec deploy/$1 -- grep usage_usec /sys/fs/cgroup/cpu.stat | cut -d' ' -f2; }
        for name in hog loop; do from=$(used $name); sleep 20; echo $((($(used $name) - from) / 20000)); done";
    let top = "k top pod --no-headers | awk '{print $2 + 0}'";
    let summary = "k get --raw /api/v1/nodes/node-1/proxy/stats/summary | jq '.pods
        | sort_by(.podRef.name)[] | select(.podRef.namespace == \"default\") | .cpu.usageNanoCores / 1e6'";
    for script in [cpu_stat, top, summary] {
        assert_near(&numbers(&mut cluster, script), &[750, 250]);
    }
}

#[slow]
#[test]
fn a_start_on_a_saturated_node_takes_longer() {
    let seconds_to_start = |hogs| {
        let hog = App { name: "hog", image: HOG, replicas: hogs, request: 700, ..WEB };
        let script = "
            k run shop --image=podlab/web:1 --overrides='{\"spec\": {\"containers\": [{\"name\": \"app\",
              \"image\": \"podlab/web:1\", \"resources\": {\"requests\": {\"cpu\": \"50m\"}},
              \"env\": [{\"name\": \"START_DELAY\", \"value\": \"4s\"}],
              \"readinessProbe\": {\"tcpSocket\": {\"port\": 8080}, \"periodSeconds\": 1}}]}}' > /dev/null
            SECONDS=0; k wait --for=condition=Ready pod/shop --timeout=100s > /dev/null; echo $SECONDS";
        numbers(&mut node_with(&[hog]), script)[0]
    };
    let [alone, crowded] = [0, 1].map(seconds_to_start);
    assert!(alone + 5 < crowded && crowded < 100, "{alone} {crowded}");
}
