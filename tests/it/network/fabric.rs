//! Tests of CNI plugins and links between nodes, and of the symptoms when they fail.

use podlab_cluster::trace::Source;
use podlab_cluster::{Cluster, Fault, Input, NetworkSpec, NodePool};
use podlab_engine::SimDuration;
use podlab_network::{LoadSource, LoadSpec, Outcome, Plugin};

use super::{cluster_with_plugin, trace_from};
use crate::harness::{apply_ok, booted, booted_with, kubectl, kubectl_ok, wait};

const TWO_PODS: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {nodeName: node-1, containers: [{name: web, image: 'podlab/web:1'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: far}
spec: {nodeName: node-2, containers: [{name: shell, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
";
const DENY: &str = "\
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {matchLabels: {app: web}}}
";

fn fault(cluster: &mut Cluster, fault: Fault) {
    cluster.submit(Input::Fault(fault));
    wait(cluster, 1);
}

fn curl(cluster: &mut Cluster, options: &str) -> String {
    kubectl(
        cluster,
        &format!(
            "exec far -- curl -s -m 30 -o /dev/null -w '%{{http_code}}_%{{time_total}}' {options} http://web/"
        ),
    )
}

fn links(cluster: &Cluster) -> Vec<String> {
    let trace = trace_from(cluster, "far", "web", 80);
    trace
        .hops
        .into_iter()
        .filter(|hop| hop.hop == "link" || hop.hop == "mtu")
        .map(|hop| hop.what)
        .collect()
}

#[test]
fn each_plugin_shows_what_a_packet_meets() {
    let mut seen = String::new();
    for plugin in Plugin::ALL {
        let cluster = cluster_with_plugin(plugin, |_| (), TWO_PODS);
        assert!(trace_from(&cluster, "far", "web", 80).arrives, "{plugin:?}");
        seen.push_str(&links(&cluster).join("\n"));
        seen.push('\n');
    }
    insta::assert_snapshot!(seen);
}

#[test]
fn policies_hold_only_where_the_plugin_holds_them() {
    let mut ends = String::new();
    for plugin in [Plugin::Flannel, Plugin::Calico, Plugin::Weave] {
        let mut cluster = cluster_with_plugin(plugin, |_| (), TWO_PODS);
        apply_ok(&mut cluster, DENY);
        wait(&mut cluster, 2);
        let trace = trace_from(&cluster, "far", "web", 80);
        let hops: Vec<String> = trace
            .hops
            .iter()
            .filter(|hop| hop.hop == "policy")
            .map(|hop| hop.what.clone())
            .collect();
        ends.push_str(&format!("{plugin:?}: {}\n  {}\n", trace.end, hops.join("; ")));
        let answered = curl(&mut cluster, "-m 2").starts_with("200");
        assert_eq!(answered, plugin == Plugin::Flannel, "{plugin:?}");
    }
    insta::assert_snapshot!(ends);
}

#[test]
fn what_a_policy_drops_is_counted_as_its_own_cause() {
    let mut cluster = cluster_with_plugin(Plugin::Calico, |_| (), TWO_PODS);
    let load = cluster.add_load(LoadSpec {
        name: "shop".into(),
        host: "web".into(),
        port: 80,
        path: "/".into(),
        rate: 10,
        timeout: SimDuration::from_secs(1),
        namespace: "default".into(),
        stand: LoadSource::Pod("default".into(), "far".into()),
        ..LoadSpec::default()
    });
    cluster.submit(Input::StartLoad { load });
    wait(&mut cluster, 5);
    let before = cluster.loads()[load].total();
    assert!(before.of(Outcome::Ok) > 30 && before.lost() == 0, "{before:?}");
    apply_ok(&mut cluster, DENY);
    wait(&mut cluster, 10);
    let after = cluster.loads()[load].total();
    assert!(after.of(Outcome::Denied) > 50, "{after:?}");
    assert_eq!(after.lost(), after.of(Outcome::Denied));
    kubectl_ok(&mut cluster, "delete pod far --now");
    wait(&mut cluster, 5);
    let sent = cluster.loads()[load].total().total();
    wait(&mut cluster, 5);
    assert_eq!(cluster.loads()[load].total().total(), sent, "a Pod that is gone sends nothing");
}

#[test]
fn without_a_plugin_nodes_are_not_ready_until_one_is_installed() {
    let mut cluster = booted_with(1, 2, 40, |spec| spec.network = Some(NetworkSpec::default()));
    let condition =
        "get node node-1 -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].message}'";
    assert_eq!(
        kubectl(&mut cluster, condition),
        "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: \
         cni plugin not initialized"
    );
    apply_ok(&mut cluster, include_str!("../../../assets/addons/flannel.yaml"));
    wait(&mut cluster, 40);
    let nodes = kubectl(&mut cluster, "get nodes");
    assert_eq!(nodes.matches(" Ready ").count(), 2, "{nodes}");
    let pods = kubectl(&mut cluster, "get pods -n kube-flannel");
    assert_eq!(pods.matches("1/1     Running").count(), 2, "{pods}");
    apply_ok(&mut cluster, TWO_PODS);
    wait(&mut cluster, 20);
    assert!(trace_from(&cluster, "far", "web", 80).arrives);
}

#[test]
fn a_broken_plugin_says_so_in_its_own_words_and_its_agent_mends_it() {
    let mut texts = String::new();
    for plugin in [Plugin::Flannel, Plugin::Calico, Plugin::Weave] {
        let mut cluster = cluster_with_plugin(plugin, |_| (), TWO_PODS);
        fault(&mut cluster, Fault::BreakNetworkPlugin { node: "node-3".into() });
        kubectl_ok(
            &mut cluster,
            "run late --image=busybox:1.36 --overrides='{\"spec\":{\"nodeName\":\"node-3\"}}' -- sleep infinity",
        );
        wait(&mut cluster, 5);
        let events = kubectl(
            &mut cluster,
            "get events --field-selector reason=FailedCreatePodSandBox -o jsonpath={.items[0].message}",
        );
        let output = events.split_once("plugin type=").map_or("", |(_, rest)| rest);
        assert!(
            events.starts_with(
                "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \""
            ),
            "{events}"
        );
        texts.push_str(output);
        texts.push('\n');
        let (namespace, label) = match plugin {
            Plugin::Flannel => ("kube-flannel", "app=flannel"),
            Plugin::Calico => ("kube-system", "k8s-app=calico-node"),
            _ => ("kube-system", "name=weave-net"),
        };
        kubectl_ok(
            &mut cluster,
            &format!(
                "delete pods -n {namespace} -l {label} --field-selector spec.nodeName=node-3 --now"
            ),
        );
        wait(&mut cluster, 60);
        let late = kubectl(&mut cluster, "get pod late");
        assert!(late.contains("1/1     Running"), "{plugin:?}: {late}");
    }
    insta::assert_snapshot!(texts);
}

#[test]
fn a_plugin_that_is_gone_takes_the_node_with_it_and_leaves_its_pods() {
    let mut cluster = cluster_with_plugin(Plugin::Flannel, |_| (), TWO_PODS);
    fault(&mut cluster, Fault::LoseNetworkPlugin { node: "node-1".into() });
    wait(&mut cluster, 15);
    assert!(kubectl(&mut cluster, "get node node-1").contains("NotReady"));
    assert!(trace_from(&cluster, "far", "web", 80).hops.len() > 1);
    fault(&mut cluster, Fault::MendNetworkPlugin { node: "node-1".into() });
    wait(&mut cluster, 15);
    assert!(kubectl(&mut cluster, "get node node-1").contains(" Ready "));
}

#[test]
fn routes_alone_need_one_segment_and_tunnels_do_not() {
    let apart = |spec: &mut podlab_cluster::ClusterSpec| {
        let pool = |name: &str, segment: &str| NodePool {
            name: name.into(),
            segment: segment.into(),
            ..NodePool::default()
        };
        spec.nodes = vec![pool("node-1", "a"), pool("node-2", "b")];
    };
    let routed = cluster_with_plugin(Plugin::FlannelHostGw, apart, TWO_PODS);
    let end = trace_from(&routed, "far", "web", 80).end;
    assert_eq!(
        end,
        "lost at link on node-2: flannel (host-gw) sets a route to node-1, which is in another network segment (timeout)"
    );
    let tunnelled = cluster_with_plugin(Plugin::Flannel, apart, TWO_PODS);
    assert!(trace_from(&tunnelled, "far", "web", 80).arrives);
}

#[test]
fn large_packets_die_where_small_ones_pass() {
    let mut cluster = cluster_with_plugin(Plugin::Flannel, |_| (), TWO_PODS);
    fault(&mut cluster, Fault::SmallPackets { nodes: vec!["node-1".into()], mtu: 1_400 });
    assert!(curl(&mut cluster, "-m 3").starts_with("200"), "a small answer");
    let large = curl(&mut cluster, &format!("-m 3 -d {}", "x".repeat(3_000)));
    assert!(large.contains("exit code 28"), "{large}");
    let hops = links(&cluster);
    assert_eq!(
        hops.last().map(String::as_str),
        Some(
            "packets of 1500 bytes will be sent, the wire carries 1400: whatever is large vanishes, whatever is small passes"
        )
    );
    fault(&mut cluster, Fault::Heal);
    assert!(!curl(&mut cluster, &format!("-m 3 -d {}", "x".repeat(3_000))).contains("exit code"));
}

#[test]
fn slow_and_lossy_wires_are_felt() {
    let mut cluster = cluster_with_plugin(Plugin::Flannel, |_| (), TWO_PODS);
    let seconds = |cluster: &mut Cluster| -> f64 {
        curl(cluster, "").split_once('_').unwrap().1.parse().unwrap()
    };
    let quick = seconds(&mut cluster);
    fault(&mut cluster, Fault::SlowNetwork { nodes: vec!["node-2".into()], millis: 150 });
    let slow = seconds(&mut cluster);
    assert!(slow - quick > 0.29 && slow - quick < 0.7, "{quick} {slow}");
    fault(&mut cluster, Fault::Heal);
    fault(&mut cluster, Fault::LossyNetwork { nodes: vec!["node-2".into()], percent: 30 });
    let late = (0..10).filter(|_| seconds(&mut cluster) >= 1.0).count();
    assert!(late >= 3, "{late}");
    fault(&mut cluster, Fault::LossyNetwork { nodes: vec!["node-2".into()], percent: 100 });
    assert!(curl(&mut cluster, "-m 5").contains("exit code 28"));
}

#[test]
fn a_range_of_addresses_runs_out() {
    let large = |spec: &mut podlab_cluster::ClusterSpec| {
        spec.nodes[0].count = 1;
        spec.nodes[0].allocatable.insert("pods".into(), "300".into());
        spec.nodes[0].allocatable.insert("cpu".into(), "64".into());
        spec.nodes[0].allocatable.insert("memory".into(), "256Gi".into());
        spec.nodes[0].name = "node-1".into();
    };
    let mut cluster = cluster_with_plugin(
        Plugin::Calico,
        large,
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: many}\n",
    );
    kubectl_ok(
        &mut cluster,
        "create deployment many -n many --image=registry.k8s.io/pause:3.10 --replicas=256",
    );
    wait(&mut cluster, 120);
    let events = kubectl(
        &mut cluster,
        "get events -n many --field-selector reason=FailedCreatePodSandBox -o jsonpath={.items[0].message}",
    );
    assert!(
        events.ends_with("plugin type=\"calico\" failed (add): failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254"),
        "{events}"
    );
}

#[test]
fn api_servers_are_reached_from_pods_though_masters_are_no_nodes() {
    let mut cluster = booted(3, 2, 25);
    apply_ok(&mut cluster, TWO_PODS);
    wait(&mut cluster, 20);
    let trace = trace_from(&cluster, "far", "kubernetes", 443);
    assert!(
        trace.arrives && trace.end.starts_with("arrives at kube-apiserver on master-"),
        "{}",
        trace.end
    );
    let output = kubectl(&mut cluster, "exec far -- curl -s -m 3 http://kubernetes:443/");
    assert_eq!(output, "Client sent an HTTP request to an HTTPS server.\n");
    for control_plane_node in ["master-1", "master-2", "master-3"] {
        fault(&mut cluster, Fault::Partition { nodes: vec![control_plane_node.into()] });
        let ip = cluster
            .trace_request(
                &Source::Node("node-1".into()),
                &format!("10.0.0.1{}", &control_plane_node[7..]),
                6443,
            )
            .unwrap();
        assert!(ip.end.contains("is cut"), "{}", ip.end);
        fault(&mut cluster, Fault::Heal);
    }
}
