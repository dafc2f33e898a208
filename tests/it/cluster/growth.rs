//! Twice the nodes and Pods are about twice the work. Work is counted, not timed.

use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Pod};
use podlab_session::bench::Bench;
use serde_json::Value;

use crate::harness::{booted, cli_main, slow};
use crate::workstation::sh;

const COUNTERS: [&str; 3] = ["signals", "writes", "objects evaluated for lists and watches"];

fn inject_everywhere(cluster: &mut Cluster, fault: fn(String) -> Fault, seconds: u64) {
    for node in cluster.nodes().to_vec() {
        cluster.submit(Input::Fault(fault(node.name.to_string())));
    }
    cluster.run_until(cluster.now() + SimDuration::from_secs(seconds));
}

/// Boots, starts two Pods per node, loses all nodes and gets them back.
fn work(nodes: u32) -> [u64; 3] {
    let mut bench = Bench::new(nodes, 1).unwrap();
    bench.apply(nodes * 2);
    bench.run().unwrap();
    let mut cluster = bench.cluster().clone();
    inject_everywhere(&mut cluster, |node| Fault::NodeDown { node }, 60);
    assert_eq!(cluster.count(Pod::is_ready), 0);
    inject_everywhere(&mut cluster, |node| Fault::NodeUp { node }, 20);
    assert_eq!(cluster.count(Pod::is_ready), nodes as usize * 2);
    [
        cluster.steps(),
        cluster.revision(),
        cluster.control_plane_nodes()[0].server.evaluated_objects(),
    ]
}

#[slow]
#[test]
fn a_further_node_is_no_more_work_in_a_larger_cluster() {
    let [small, medium, large] = [2, 10, 26].map(work);
    for (index, counter) in COUNTERS.into_iter().enumerate() {
        // Differences leave out what the control plane does anyway.
        let eight = medium[index] - small[index];
        let sixteen = large[index] - medium[index];
        assert!(
            sixteen * 10 <= eight * 22,
            "{counter}: 8 more nodes add {eight}, 16 more add {sixteen}"
        );
    }
}

#[test]
fn a_condition_that_changes_at_the_end_of_a_second_is_not_reported_for_ever() {
    let mut cluster = Bench::new(1, 1).unwrap().cluster().clone();
    cluster.run_until(cluster.now() + SimDuration::from_millis(999));
    inject_everywhere(&mut cluster, |node| Fault::LoseNetworkPlugin { node }, 10);
    let settled = cluster.revision_of(Kind::Node);
    cluster.run_until(cluster.now() + SimDuration::from_secs(2));
    assert_eq!(cluster.revision_of(Kind::Node), settled);
}

#[slow]
#[test]
fn bench_measures_the_app_at_three_sizes() {
    let mut out = Vec::new();
    let mut errors = Vec::new();
    let args = "podlab bench --app --growth --nodes 4 --pods 8 -o json"
        .split(' ')
        .map(std::ffi::OsString::from);
    assert_eq!(cli_main(args, &mut out, &mut errors), 0, "{}", String::from_utf8_lossy(&errors));
    let sizes: Vec<Value> =
        serde_json::Deserializer::from_slice(&out).into_iter().map(Result::unwrap).collect();
    assert_eq!(sizes.iter().map(|size| size["running"].clone()).collect::<Vec<_>>(), [2, 4, 8]);
    assert!(sizes[2]["growth"]["openSeconds"].is_number());
}

#[test]
fn bench_refuses_pods_that_cannot_fit() {
    let bench = |flags: &str| {
        let mut out = Vec::new();
        let mut errors = Vec::new();
        let line = format!("podlab bench {flags}");
        let code = cli_main(line.split(' ').map(std::ffi::OsString::from), &mut out, &mut errors);
        (code, String::from_utf8(errors).unwrap())
    };
    assert_eq!(bench("--nodes 1 --pods 40"), (0, String::new()));
    let (code, errors) = bench("--nodes 1 --pods 41");
    assert!(
        code == 1 && errors.contains("a node holds 40; use --nodes 2 or more"),
        "{code}: {errors}"
    );
    for flags in ["--pods 99999999", "--app --pods 200001"] {
        let (code, errors) = bench(flags);
        assert!(code == 2 && errors.contains("maximum is 200000"), "{code}: {errors}");
    }
}

#[slow]
#[test]
fn many_changes_of_pods_go_into_one_write_of_their_endpoints() {
    let script = "kubectl create service clusterip web --tcp=80 >/dev/null
        kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=200 >/dev/null
        kubectl rollout status deployment web >/dev/null; sleep 2
        kubectl get endpoints web -w -o name > writes 2>/dev/null &
        kubectl delete pods -l app=web --wait=false >/dev/null; sleep 1; wc -l < writes
        sleep 20; kubectl get endpoints web -o 'jsonpath={..ip}' 2>/dev/null | wc -w; kill %1";
    let printed = sh(&mut booted(1, 4, 25), script);

    // A burst of 30, and 20 a second after it; without the limit there is one for each Pod.
    let counts: Vec<u32> = printed.lines().map(|line| line.parse().expect(&printed)).collect();
    assert!((31..100).contains(&counts[0]) && counts[1] == 200, "{printed}");
}
