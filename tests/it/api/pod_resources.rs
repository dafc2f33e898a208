//! Resources of a Pod as a whole.

use podlab_cluster::Cluster;

use super::cluster_with;
use crate::harness::{assert_output, booted, kubectl_with_stdin, wait};
use crate::workstation::sh;

const POD: &str = "apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  resources: {limits: {memory: 50Mi, cpu: 500m}}
  containers:
  - {name: free, image: busybox, command: [sleep, '999']}
  - {name: limited, image: busybox, command: [sleep, '999'], resources: {limits: {memory: 20Mi}}}";

/// A cluster with the Pod `app`, whose limit gets a warning.
fn cluster_with_limited(pod: &str) -> Cluster {
    let mut cluster = booted(1, 1, 25);
    assert_eq!(
        kubectl_with_stdin(&mut cluster, "apply -f -", Some(pod)),
        "Warning: podlab: spec.resources is not modelled: a limit holds for each container that \
         has none of its own, and not for their sum\npod/app created\n"
    );
    wait(&mut cluster, 20);
    cluster
}

#[test]
fn a_container_without_a_limit_has_that_of_the_pod() {
    let cluster = &mut cluster_with_limited(POD);
    let limits = "cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max";

    assert_output(cluster, &format!("exec app -c free -- {limits}"), &["52428800", "50000 100000"]);
    assert_output(
        cluster,
        &format!("exec app -c limited -- {limits}"),
        &["20971520", "50000 100000"],
    );
}

#[test]
fn their_resize_is_named_as_not_modelled() {
    let patch = r#"'{"spec":{"resources":{"limits":{"memory":"80Mi"}}}}'"#;
    let line = format!("patch pod app --subresource resize -p {patch}");
    assert_output(
        &mut cluster_with_limited(POD),
        &line,
        &["resizing spec.resources is not modelled"],
    );
}

#[test]
fn the_limit_of_the_pod_shows_in_variables_and_bounds_a_volume_in_memory() {
    let cluster = &mut cluster_with_limited(
        "apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  resources: {limits: {memory: 64Mi}}
  volumes: [{name: fast, emptyDir: {medium: Memory}}]
  containers:
  - name: app
    image: busybox
    command: [sleep, '999']
    env: [{name: LIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}]
    volumeMounts: [{name: fast, mountPath: /fast}]",
    );
    assert_output(cluster, "exec app -- env", &["LIMIT=64"]);
    assert_output(cluster, "exec app -- df -h /fast", &["64.0M"]);
}

#[test]
fn a_sidecar_adds_its_storage_limit_and_its_ports_to_the_pod() {
    let cluster = &mut cluster_with(
        "apiVersion: v1
kind: Pod
metadata: {name: app, labels: {app: app}}
spec:
  initContainers:
  - name: side
    image: busybox
    restartPolicy: Always
    command: [sh, -c, 'dd if=/dev/zero of=/big bs=1M count=10; httpd -f -h /etc -p 8080']
    ports: [{name: http, containerPort: 8080}]
    resources: {limits: {ephemeral-storage: 100Mi}}
  containers:
  - {name: app, image: busybox, command: [sleep, '999'], resources: {limits: {ephemeral-storage: 1Mi}}}
---
apiVersion: v1
kind: Service
metadata: {name: app}
spec: {selector: {app: app}, ports: [{port: 80, targetPort: http}]}",
    );
    wait(cluster, 60);
    assert_output(cluster, "get pod app", &["2/2", "Running"]);

    let line = "kubectl get --raw /api/v1/namespaces/default/services/app:80/proxy/passwd";
    let output = crate::workstation::sh(cluster, line);
    assert!(output.starts_with("root:"), "{output}");
}

#[test]
fn a_container_with_a_limit_of_zero_has_that_of_its_pod() {
    let script = r#"
        kubectl run p --image=nginx --overrides='{"spec": {"resources": {"limits": {"memory": "64Mi"}},
          "containers": [{"name": "p", "image": "nginx", "resources": {"limits": {"memory": "0"}}}]}}' >/dev/null 2>&1
        sleep 30
        kubectl exec p -- cat /sys/fs/cgroup/memory.max"#;

    assert_eq!(sh(&mut booted(1, 1, 25), script), "67108864\n");
}
