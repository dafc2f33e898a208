//! Admission defaults from RuntimeClasses, IngressClasses and node topology labels.

use super::{apply, booted_cluster};
use crate::harness::{kubectl, kubectl_ok, wait};

#[test]
fn classes_come_into_what_names_them() {
    let mut cluster = booted_cluster();
    let output = apply(
        &mut cluster,
        "apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandboxed}
handler: runsc
overhead: {podFixed: {cpu: 250m}}
scheduling: {nodeSelector: {sandbox: 'yes'}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx, annotations: {ingressclass.kubernetes.io/is-default-class: 'true'}}
spec: {controller: k8s.io/ingress-nginx}
",
    );
    assert_eq!(output.lines().filter(|line| line.ends_with(" created")).count(), 2, "{output}");
    let pod = |name: &str, class: &str, more: &str| {
        format!(
            "apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec: {{runtimeClassName: {class}, containers: [{{name: c, image: nginx}}]{more}}}
"
        )
    };
    assert!(
        apply(&mut cluster, &pod("a", "gvisor", "")).ends_with(
            "pods \"a\" is forbidden: pod rejected: RuntimeClass \"gvisor\" not found\n"
        )
    );
    assert!(apply(&mut cluster, &pod("a", "sandboxed", ", nodeSelector: {sandbox: 'no'}")).ends_with(
        "conflict: runtimeClass.scheduling.nodeSelector[sandbox] = yes; pod.spec.nodeSelector[sandbox] = no\n"
    ));
    assert_eq!(apply(&mut cluster, &pod("a", "sandboxed", "")), "pod/a created\n");
    let output = kubectl(
        &mut cluster,
        "get pod a -o jsonpath='{.spec.overhead.cpu} {.spec.nodeSelector.sandbox}'",
    );
    assert_eq!(output, "250m yes");
    kubectl_ok(&mut cluster, "create ingress shop --rule=a.b/=x:80");
    assert_eq!(
        kubectl(&mut cluster, "get ingress shop -o jsonpath='{.spec.ingressClassName}'"),
        "nginx"
    );
}

#[test]
fn a_pod_carries_the_zone_of_its_node() {
    let mut cluster = booted_cluster();
    kubectl_ok(&mut cluster, "label nodes --all topology.kubernetes.io/zone=a");
    kubectl_ok(&mut cluster, "run web --image=nginx");
    wait(&mut cluster, 2);
    let output = kubectl(&mut cluster, "get pod web -o jsonpath='{.metadata.labels}'");
    assert_eq!(output, "{\"run\":\"web\",\"topology.kubernetes.io/zone\":\"a\"}");
}
