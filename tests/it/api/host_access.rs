//! The network and the files of the node, as the kubelet and Pods use them.

use super::{agnhost, apply, assert_transcript, cluster_with};
use crate::harness::{kubectl, kubectl_ok};

#[test]
fn hooks_and_probes_go_to_the_host_that_they_name() {
    let cluster = &mut cluster_with(&agnhost("server", "args: [netexec]", ""));
    let ip = kubectl(cluster, "get pod server -o jsonpath={.status.podIP}");
    let get = |word| format!("{{httpGet: {{host: {ip}, port: 8080, path: '/echo?msg={word}'}}}}");
    let hooks = format!("lifecycle: {{postStart: {}, preStop: {}}}", get("hello"), get("bye"));
    let probe = format!("readinessProbe: {{tcpSocket: {{host: {ip}, port: 8080}}}}");
    apply(cluster, &agnhost("client", &format!("{hooks}, {probe}"), ""));
    assert_transcript(cluster, "$ wait pod/client --for=condition=Ready\npod/client condition met");
    kubectl_ok(cluster, "delete pod client");
    let log = kubectl(cluster, "logs server");
    assert!(log.contains("GET /echo?msg=hello") && log.contains("GET /echo?msg=bye"), "{log}");
}

#[test]
fn one_host_port_leads_to_a_pod_for_each_address() {
    let cluster = &mut cluster_with(&agnhost("client", "", "hostNetwork: true"));
    let node = kubectl(cluster, "get pod client -o jsonpath={.status.hostIP}");
    for (name, ip) in [("outer", node.trim()), ("inner", "127.0.0.1")] {
        let container = format!(
            "args: [netexec], ports: [{{containerPort: 8080, hostPort: 5432, hostIP: {ip}}}]"
        );
        apply(cluster, &agnhost(name, &container, ""));
        assert_transcript(cluster, &format!("$ exec client -- curl -s {ip}:5432/hostname\n{name}"));
    }
}

#[test]
fn the_cgroup_of_a_pod_follows_a_resize() {
    let container = "resources: {limits: {cpu: 20m, memory: 32Mi}}, volumeMounts: [{name: host, mountPath: /host}]";
    let volumes = "volumes: [{name: host, hostPath: {path: /sys/fs/cgroup, type: Directory}}]";
    let cluster = &mut cluster_with(&agnhost("web", container, volumes));
    let uid = kubectl(cluster, "get pod web -o jsonpath={.metadata.uid}").trim().replace('-', "_");
    let slice = format!("/host/kubepods.slice/kubepods-pod{uid}.slice");
    let resources = "{requests: {cpu: 30m}, limits: {cpu: 30m}}";
    assert_transcript(
        cluster,
        &format!(
            "$ exec web -- cat {slice}/cpu.max {slice}/memory.max
            2000 100000
            33554432
            $ patch pod web --subresource=resize -p 'spec: {{containers: [{{name: main, resources: {resources}}}]}}'
            pod/web patched
            $ sleep 5
            $ exec web -- cat {slice}/cpu.max
            3000 100000"
        ),
    );
}
