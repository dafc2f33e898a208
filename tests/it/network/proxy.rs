//! Tests of kube-proxy: endpoint selection, session affinity, stale rules and conntrack.

use podlab_cluster::trace::Source;
use podlab_cluster::{Cluster, ClusterSpec, ComponentName, Fault, Input, NodePool};
use podlab_network::Mode;

use super::trace_from;
use crate::harness::{apply_ok, booted_with, cli_main, kubectl, kubectl_ok, wait};

/// Three servers that respond with their hostname, and a client Pod.
const SHOP: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args: [netexec]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: visitor}
spec: {nodeName: node-3, containers: [{name: shell, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: sticky}
spec: {selector: {app: web}, sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: open}
spec: {selector: {app: web}, type: NodePort, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]}
";

fn shop_cluster(set_up: impl FnOnce(&mut ClusterSpec)) -> Cluster {
    let mut cluster = booted_with(1, 3, 30, set_up);
    apply_ok(&mut cluster, SHOP);
    wait(&mut cluster, 30);
    cluster
}

fn cluster_in_mode(mode: Mode) -> Cluster {
    shop_cluster(|spec| spec.kube_proxy.mode = mode)
}

/// Runs `curl` in the Pod `visitor`.
fn curl(cluster: &mut Cluster, url: &str) -> String {
    kubectl(cluster, &format!("exec visitor -- curl -s -m 3 {url}"))
}

fn responders(cluster: &mut Cluster, service: &str, times: usize) -> Vec<String> {
    (0..times).map(|_| curl(cluster, &format!("http://{service}/hostname"))).collect()
}

fn distinct(names: &[String]) -> usize {
    names.iter().collect::<std::collections::BTreeSet<_>>().len()
}

#[test]
fn endpoints_take_turns_with_ipvs_and_are_drawn_by_lot_without() {
    let mut round_robin = cluster_in_mode(Mode::Ipvs);
    let backends = responders(&mut round_robin, "web", 6);
    assert!(backends[0].starts_with("web-"), "{backends:?}");
    assert_eq!(
        (distinct(&backends[..3]), &backends[..3]),
        (3, &backends[3..]),
        "one after another"
    );
    for mode in [Mode::Iptables, Mode::Nftables] {
        let mut random = cluster_in_mode(mode);
        let backends = responders(&mut random, "web", 24);
        assert_eq!(distinct(&backends), 3, "{backends:?}");
        assert_ne!(backends[..12], backends[12..], "no pattern");
    }
}

#[test]
fn a_client_keeps_its_endpoint_for_as_long_as_the_service_says() {
    let mut cluster = shop_cluster(|_| ());
    let first = responders(&mut cluster, "sticky", 8);
    assert_eq!(distinct(&first), 1, "{first:?}");
    // More endpoints change nothing for a client that is known.
    kubectl_ok(&mut cluster, "scale deployment web --replicas=6");
    wait(&mut cluster, 15);
    assert_eq!(responders(&mut cluster, "sticky", 4), first[..4]);
    let traced = trace_from(&cluster, "visitor", "sticky", 80);
    assert!(
        traced
            .hops
            .iter()
            .any(|hop| hop.what.ends_with("the same as before (sessionAffinity: ClientIP)"))
    );
    // When its endpoint is removed, the client sticks to a new one.
    kubectl_ok(&mut cluster, &format!("delete pod {} --now", first[0]));
    wait(&mut cluster, 5);
    let second = responders(&mut cluster, "sticky", 4);
    assert!(distinct(&second) == 1 && second[0] != first[0], "{second:?}");
    let mut later = Vec::new();
    for _ in 0..6 {
        wait(&mut cluster, 61);
        later.extend(responders(&mut cluster, "sticky", 1));
    }
    assert!(distinct(&later) > 1, "after a minute it is a stranger: {later:?}");
}

#[test]
fn each_mode_names_its_rules_and_treats_a_port_that_is_none_in_its_own_way() {
    let mut transcript = String::new();
    for mode in Mode::ALL {
        let mut cluster = cluster_in_mode(mode);
        let ip = kubectl(&mut cluster, "get service web -o jsonpath={.spec.clusterIP}");
        let node =
            kubectl(&mut cluster, "get node node-2 -o jsonpath={.status.addresses[0].address}");
        for (host, port) in [(&*ip, 80), (&*node, 30080), (&*ip, 81), ("10.96.200.200", 80)] {
            let trace = trace_from(&cluster, "visitor", host, port);
            let rule =
                trace.hops.iter().find(|hop| hop.hop == "rule").map_or(&trace.end, |hop| &hop.what);
            transcript.push_str(&format!("{} {port}: {rule}\n", mode.as_str()));
        }
    }
    // The addresses, and the hashes with them, depend on the allocator's random numbers.
    insta::assert_snapshot!(transcript);
}

#[test]
fn rules_stay_as_they_were_on_a_node_whose_kube_proxy_is_dead() {
    let mut cluster = shop_cluster(|_| ());
    let stop =
        Fault::StopComponent { component: ComponentName::KubeProxy, node: Some("node-3".into()) };
    cluster.submit(Input::Fault(stop));
    wait(&mut cluster, 1);
    assert_eq!(
        curl(&mut cluster, "-o /dev/null -w %{http_code} http://web/"),
        "200",
        "old rules go on leading"
    );
    kubectl_ok(&mut cluster, "delete pod -l app=web --now");
    kubectl_ok(&mut cluster, "create service clusterip late --tcp=80:8080");
    kubectl_ok(&mut cluster, "set selector service late app=web");
    wait(&mut cluster, 30);
    let end = |cluster: &Cluster, node: &str, host: &str| {
        cluster.trace_request(&Source::Node(node.into()), host, 80).unwrap().end
    };
    let ip = |cluster: &mut Cluster, name: &str| {
        kubectl(cluster, &format!("get service {name} -o jsonpath={{.spec.clusterIP}}"))
    };
    let web = ip(&mut cluster, "web");
    let late = ip(&mut cluster, "late");
    assert!(
        end(&cluster, "node-1", &web).starts_with("arrives at pod/web-"),
        "{}",
        end(&cluster, "node-1", &web)
    );
    assert!(
        end(&cluster, "node-3", &web).contains("belongs to no Pod any more"),
        "{}",
        end(&cluster, "node-3", &web)
    );
    assert_eq!(
        end(&cluster, "node-3", &late),
        format!(
            "lost at proxy on node-3: this node has no rule for {late}:80: the packet leaves, and nobody takes it (timeout)"
        )
    );
    let traced = trace_from(&cluster, "visitor", "web", 80);
    assert!(
        traced
            .hops
            .iter()
            .any(|hop| hop.what.contains("rules of a kube-proxy that does not run any more"))
    );
    let start =
        Fault::StartComponent { component: ComponentName::KubeProxy, node: Some("node-3".into()) };
    cluster.submit(Input::Fault(start));
    wait(&mut cluster, 2);
    assert_eq!(curl(&mut cluster, "-o /dev/null -w %{http_code} http://web/"), "200");
    assert_eq!(curl(&mut cluster, "-o /dev/null -w %{http_code} http://late/"), "200");
}

#[test]
fn a_full_connection_table_drops_new_connections_until_old_ones_are_forgotten() {
    let mut cluster = shop_cluster(|spec| spec.kube_proxy.conntrack_max = 40);
    let mut codes = Vec::new();
    for _ in 0..50 {
        codes.push(curl(&mut cluster, "-o /dev/null -w %{http_code} http://web/"));
    }
    assert!(codes[0].ends_with("200") && !codes[49].contains("200"), "{codes:?}");
    let traced = trace_from(&cluster, "visitor", "web", 80);
    assert!(
        traced.end.contains("nf_conntrack: table full (40 of 40), dropping packet (timeout)"),
        "{}",
        traced.end
    );
    assert!(cluster.network().conntrack.dropped("node-3") > 0);
    wait(&mut cluster, 125);
    let look = "debug node/node-3 -i --profile=sysadmin --image=nicolaka/netshoot:v0.13 -- dmesg";
    let log = crate::harness::kubectl(&mut cluster, look);
    assert!(log.contains("] nf_conntrack: nf_conntrack: table full, dropping packet"), "{log}");
    assert_eq!(curl(&mut cluster, "-o /dev/null -w %{http_code} http://web/"), "200");
}

#[test]
fn questions_that_race_cost_five_seconds_unless_they_go_one_by_one() {
    let mut cluster = shop_cluster(|spec| spec.kube_proxy.dns_race = 30);
    let apart = "apiVersion: v1\nkind: Pod\nmetadata: {name: careful}\nspec: {dnsConfig: {options: [{name: single-request-reopen}]}, \
                 containers: [{name: shell, image: 'nginx:1.27'}]}\n";
    apply_ok(&mut cluster, apart);
    wait(&mut cluster, 15);
    let mut took = |pod: &str| -> Vec<u64> {
        (0..10)
            .map(|_| {
                let started = cluster.now();
                let output = kubectl(
                    &mut cluster,
                    &format!("exec {pod} -- curl -s -o /dev/null -w %{{http_code}} http://web/"),
                );
                assert!(output == "200" || output.contains("exit code 6"), "{output}");
                cluster.now().since(started).as_secs()
            })
            .collect()
    };
    let hasty = took("visitor");
    let careful = took("careful");
    assert!(hasty.iter().any(|secs| (5..7).contains(secs)) && hasty.contains(&0), "{hasty:?}");
    assert!(careful.iter().all(|secs| *secs == 0), "{careful:?}");
}

#[test]
fn traffic_stays_in_its_zone_or_on_its_node_while_somebody_serves_there() {
    let mut cluster = shop_cluster(|spec| {
        let pool = |name: &str, zone: &str, count| NodePool {
            name: name.into(),
            count,
            labels: [("topology.kubernetes.io/zone".to_owned(), zone.to_owned())].into(),
            ..NodePool::default()
        };
        spec.nodes = vec![pool("node", "a", 3), pool("far", "b", 2)];
    });
    let pods = |node: &str| {
        format!(
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: at-{node}, labels: {{at: here}}}}\n\
             spec: {{nodeName: {node}, containers: [{{name: web, image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args: [netexec]}}]}}\n"
        )
    };
    let services = [("zonal", "PreferSameZone"), ("nodal", "PreferSameNode")].map(|(name, distribution)| {
        format!(
            "---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\n\
             spec: {{selector: {{at: here}}, trafficDistribution: {distribution}, ports: [{{port: 80, targetPort: 8080}}]}}\n"
        )
    });
    let text = ["node-1", "node-3", "far-1"].map(pods).concat() + &services.concat();
    apply_ok(&mut cluster, &text);
    wait(&mut cluster, 20);
    let zonal = responders(&mut cluster, "zonal", 12);
    assert!(distinct(&zonal) == 2 && !zonal.contains(&"at-far-1".to_owned()), "{zonal:?}");
    assert_eq!(responders(&mut cluster, "nodal", 6), ["at-node-3"; 6]);
    kubectl_ok(&mut cluster, "delete pod at-node-3 --now");
    wait(&mut cluster, 3);
    assert_eq!(responders(&mut cluster, "nodal", 6), ["at-node-1"; 6], "the zone is next");
    kubectl_ok(&mut cluster, "delete pod at-node-1 --now");
    wait(&mut cluster, 3);
    assert_eq!(responders(&mut cluster, "zonal", 3), ["at-far-1"; 3], "and then whoever is left");
    let slices = kubectl(
        &mut cluster,
        "get endpointslices -l kubernetes.io/service-name=nodal -o jsonpath={.items[0].endpoints[0].hints}",
    );
    assert_eq!(slices, r#"{"forNodes":[{"name":"far-1"}],"forZones":[{"name":"b"}]}"#);
}

#[test]
fn a_server_sees_the_client_only_where_no_node_stands_in_between() {
    let mut cluster = shop_cluster(|_| ());
    let from = |cluster: &mut Cluster, url: &str| {
        let output = curl(cluster, &format!("http://{url}/clientip"));
        output.rsplit_once(':').map_or(output.clone(), |(ip, _)| ip.to_owned())
    };
    let own = kubectl(&mut cluster, "get pod visitor -o jsonpath={.status.podIP}");
    let node = kubectl(&mut cluster, "get node node-2 -o jsonpath={.status.addresses[0].address}");
    assert_eq!(from(&mut cluster, "web"), own);
    let seen = from(&mut cluster, &format!("{node}:30080"));
    assert!(
        seen == node || seen == "10.244.1.1",
        "the node that was asked puts its own address in: {seen}"
    );
}

#[test]
fn iptables_grow_with_the_cluster_and_the_others_with_the_change() {
    let mut out = Vec::new();
    let mut err = Vec::new();
    let code = cli_main(
        ["podlab", "proxies"].into_iter().map(std::ffi::OsString::from),
        &mut out,
        &mut err,
    );
    assert_eq!(code, 0, "{}", String::from_utf8_lossy(&err));
    insta::assert_snapshot!(String::from_utf8_lossy(&out));
}
