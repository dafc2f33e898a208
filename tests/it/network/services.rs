//! Tests of Service objects: defaults, validation, environment variables and endpoints.

use podlab_cluster::{Cluster, NodePool};

use super::trace_from;
use crate::harness::{
    apply_ok, booted, booted_with, kubectl, kubectl_ok, kubectl_with_stdin, wait,
};

fn booted_cluster() -> Cluster {
    booted(1, 2, 20)
}

fn service(name: &str, spec: &str) -> String {
    let spec = spec.trim_start_matches(", ");
    format!("---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n")
}

const PORT: &str = "ports: [{port: 80}]";

#[test]
fn what_a_service_may_not_say() {
    let mut cluster = booted_cluster();
    let mut transcript = String::new();
    apply_ok(
        &mut cluster,
        &service(
            "first",
            "clusterIP: 10.96.0.77, type: NodePort, ports: [{port: 80, nodePort: 30080}], selector: {a: b}",
        ),
    );
    for spec in [
        "clusterIP: 10.96.0.77, PORT",
        "clusterIP: 10.200.0.1, PORT",
        "type: NodePort, ports: [{port: 80, nodePort: 30080}]",
        "type: NodePort, ports: [{port: 80, nodePort: 80}]",
        "ports: [{port: 80, nodePort: 30081}]",
        "ports: [{port: 80}, {port: 81}]",
        "ports: [{name: a, port: 80}, {name: a, port: 80}]",
        "type: NodePort, clusterIP: None, PORT",
        "type: ExternalName",
        "sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 90000}}, PORT",
        "sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}, PORT",
        "externalTrafficPolicy: Local, PORT",
        "externalIPs: [127.0.0.1, nowhere], PORT",
        "loadBalancerSourceRanges: [10.0.0.0/8], PORT",
        "trafficDistribution: Near, PORT",
        "ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4, IPv6], selector: {a: b}, PORT",
    ] {
        let output = kubectl_with_stdin(
            &mut cluster,
            "create -f -",
            Some(&service("x", &spec.replace("PORT", PORT))),
        );
        transcript.push_str(&format!("{spec}\n{output}\n"));
    }
    insta::assert_snapshot!(transcript);
}

#[test]
fn what_a_service_is_given() {
    let mut cluster = booted_cluster();
    let mut created_field = |spec: &str, path: &str| {
        let manifest = service("x", &spec.replace("PORT", PORT));
        let created = kubectl_with_stdin(&mut cluster, "create -f -", Some(&manifest));
        assert!(created.ends_with("service/x created\n"), "{created}");

        let got = kubectl(&mut cluster, &format!("get service x -o jsonpath={path}"));
        kubectl_ok(&mut cluster, "delete service x");
        got
    };
    let families = "{.spec.ipFamilyPolicy}{.spec.ipFamilies}";
    assert_eq!(created_field("selector: {a: b}, PORT", families), r#"SingleStack["IPv4"]"#);
    assert_eq!(
        created_field("ipFamilyPolicy: PreferDualStack, selector: {a: b}, PORT", families),
        r#"PreferDualStack["IPv4"]"#
    );
    assert_eq!(created_field("clusterIP: None", families), r#"RequireDualStack["IPv4","IPv6"]"#);
    let check = created_field(
        "type: LoadBalancer, externalTrafficPolicy: Local, PORT",
        "{.spec.healthCheckNodePort}",
    );
    assert!((30_086..=32_767).contains(&check.parse::<u32>().unwrap()), "{check}");
    assert_eq!(created_field("type: LoadBalancer, PORT", "{.spec.healthCheckNodePort}"), "");
    let node_port = created_field(
        "type: LoadBalancer, allocateLoadBalancerNodePorts: false, PORT",
        "{.spec.ports[0].nodePort}",
    );
    assert_eq!(node_port, "");
    // A deleted Service's node port can be reused.
    let fixed = "type: NodePort, ports: [{port: 80, nodePort: 30080}]";
    assert_eq!(
        (
            created_field(fixed, "{.spec.ports[0].nodePort}"),
            created_field(fixed, "{.spec.ports[0].nodePort}")
        ),
        ("30080".into(), "30080".into())
    );
}

#[test]
fn a_pod_knows_by_its_environment_only_the_services_that_were_there_before_it() {
    let mut cluster = booted_cluster();
    kubectl_ok(&mut cluster, "create service clusterip early --tcp=80");
    wait(&mut cluster, 2);
    kubectl_ok(&mut cluster, "run shell --image=busybox:1.36 -- sleep infinity");
    wait(&mut cluster, 15);
    kubectl_ok(&mut cluster, "create service clusterip late --tcp=80");
    wait(&mut cluster, 2);
    let seen = |cluster: &mut Cluster| {
        let env = kubectl(cluster, "exec shell -- env");
        (env.contains("EARLY_SERVICE_HOST=10."), env.contains("LATE_SERVICE_HOST"))
    };
    assert_eq!(seen(&mut cluster), (true, false));
    kubectl_ok(&mut cluster, "delete pod shell --now");
    kubectl_ok(&mut cluster, "run shell --image=busybox:1.36 -- sleep infinity");
    wait(&mut cluster, 15);
    assert_eq!(seen(&mut cluster), (true, true));
}

const PODS: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: visitor}
spec: {containers: [{name: shell, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: never, labels: {app: never}}
spec: {containers: [{name: web, image: 'podlab/web:1', readinessProbe: {httpGet: {path: /, port: 9}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: leaver, labels: {app: leaver}}
spec:
  terminationGracePeriodSeconds: 60
  containers: [{name: web, image: 'podlab/web:1', lifecycle: {preStop: {sleep: {seconds: 50}}}, ports: [{name: front, containerPort: 8080}]}]
";

#[test]
fn who_is_not_ready_is_reached_only_where_the_service_says_so_and_who_leaves_as_long_as_nobody_else_is_there()
 {
    let mut cluster = booted_cluster();
    let services = service(
        "strict",
        "selector: {app: never}, ports: [{port: 80, targetPort: 8080}]",
    ) + &service(
        "lax",
        "selector: {app: never}, publishNotReadyAddresses: true, ports: [{port: 80, targetPort: 8080}]",
    ) + &service(
        "last",
        "selector: {app: leaver}, ports: [{name: http, port: 80, targetPort: front}]",
    );
    apply_ok(&mut cluster, &(PODS.to_owned() + &services));
    wait(&mut cluster, 20);
    let end = |cluster: &Cluster, host: &str| trace_from(cluster, "visitor", host, 80).end;
    assert!(
        end(&cluster, "strict").ends_with("0 of 1 endpoints ready (Connection refused)"),
        "{}",
        end(&cluster, "strict")
    );
    assert_eq!(end(&cluster, "lax"), "arrives at pod/never, port 8080");
    assert_eq!(end(&cluster, "last"), "arrives at pod/leaver, port 8080");
    kubectl_ok(&mut cluster, "delete pod leaver --wait=false");
    wait(&mut cluster, 5);
    let slice = "get endpointslices -l kubernetes.io/service-name=last -o jsonpath={.items[0].endpoints[0].conditions}";
    assert_eq!(
        kubectl(&mut cluster, slice),
        r#"{"ready":false,"serving":true,"terminating":true}"#
    );
    assert_eq!(end(&cluster, "last"), "arrives at pod/leaver, port 8080", "nobody else is left");
    kubectl_ok(&mut cluster, "run leaver-2 --image=podlab/web:1 --labels=app=leaver --port=8080");
    wait(&mut cluster, 10);
    // Its port has no name, so the Service finds none on it.
    assert_eq!(end(&cluster, "last"), "arrives at pod/leaver, port 8080");
}

#[test]
fn a_pod_that_is_made_again_has_another_address_and_a_node_has_so_many_to_give() {
    let mut cluster = booted_with(1, 1, 20, |spec| {
        let roomy =
            [("cpu", "64"), ("memory", "256Gi"), ("pods", "400"), ("ephemeral-storage", "500Gi")];
        let allocatable = roomy.map(|(name, amount)| (name.to_owned(), amount.to_owned())).into();
        spec.nodes = vec![NodePool { allocatable, ..NodePool::default() }];
    });
    let ip = |cluster: &mut Cluster| {
        kubectl_ok(cluster, "run one --image=registry.k8s.io/pause:3.10");
        wait(cluster, 10);
        let ip = kubectl(cluster, "get pod one -o jsonpath={.status.podIP}");
        kubectl_ok(cluster, "delete pod one --now");
        ip
    };
    let first = ip(&mut cluster);
    let second = ip(&mut cluster);
    assert!(first.starts_with("10.244.0.") && first != second, "{first} and {second}");
    kubectl_ok(
        &mut cluster,
        "create deployment crowd --image=registry.k8s.io/pause:3.10 --replicas=256",
    );
    wait(&mut cluster, 60);
    let running = kubectl(
        &mut cluster,
        "get pods -l app=crowd --field-selector=status.phase=Running -o name",
    );
    assert_eq!(
        running.lines().count(),
        253,
        "a /24 without its own address, the bridge and the broadcast"
    );
    let events = kubectl(&mut cluster, "get events --field-selector=reason=FailedCreatePodSandBox");
    assert!(
        events.contains(
            "failed to allocate for range 0: no IP addresses available in range set: 10.244.0.1-10.244.0.254"
        ),
        "{events}"
    );
}
