//! Tests of static Pod manifests and graceful node shutdown in a whole cluster.

use podlab_cluster::{Fault, Input};
use podlab_kubelet::KubeletConfiguration;

use crate::harness::{apply_ok, booted_with, kubectl, kubectl_ok, wait};

#[test]
fn a_master_without_the_file_of_its_scheduler_schedules_nothing() {
    let mut cluster = booted_with(1, 1, 40, |spec| spec.control_plane_nodes = true);
    let move_manifest = |from: &str, to: &str| {
        format!(
            "debug node/master-1 --image=busybox -- mv /host{from}/kube-scheduler.yaml /host{to}/"
        )
    };
    kubectl_ok(&mut cluster, &move_manifest("/etc/kubernetes/manifests", "/tmp"));
    wait(&mut cluster, 20);
    let pods = kubectl(&mut cluster, "get pods -n kube-system -o name");
    assert!(
        pods.contains("kube-controller-manager-master-1") && !pods.contains("kube-scheduler"),
        "{pods}"
    );
    kubectl_ok(&mut cluster, "run web --image=nginx");
    wait(&mut cluster, 20);
    let web = kubectl(&mut cluster, "get pod web --no-headers");
    assert!(web.contains("Pending"), "{web}");
    // The scheduler is gone, so the Pod that restores its manifest sets `nodeName`.
    let back = "apiVersion: v1\nkind: Pod\nmetadata: {name: back}\nspec:\n  nodeName: master-1\n  restartPolicy: Never\n  volumes: [{name: host, hostPath: {path: /}}]\n  containers:\n  - {name: c, image: busybox, command: [mv, /host/tmp/kube-scheduler.yaml, /host/etc/kubernetes/manifests/], volumeMounts: [{name: host, mountPath: /host}]}\n";
    apply_ok(&mut cluster, back);
    wait(&mut cluster, 45);
    let web = kubectl(&mut cluster, "get pod web --no-headers");
    assert!(web.contains("Running"), "{web}");
}

#[test]
fn a_machine_that_is_shut_down_lets_its_pods_end_and_then_goes_off() {
    let mut cluster = booted_with(1, 2, 25, |spec| {
        let kubelet = KubeletConfiguration {
            shutdown_grace_period: "20s".into(),
            ..KubeletConfiguration::default()
        };
        spec.nodes[0].kubelet = Some(kubelet);
    });
    kubectl_ok(&mut cluster, "create deployment web --image=nginx --replicas=2");
    wait(&mut cluster, 20);
    cluster.submit(Input::Fault(Fault::NodeShutdown { node: "node-1".into() }));
    wait(&mut cluster, 1);
    assert!(cluster.is_on("node-1"), "its Pods have not ended yet");
    wait(&mut cluster, 40);
    assert!(!cluster.is_on("node-1"));
    let pods = kubectl(&mut cluster, "get pods --no-headers");
    let events = kubectl(&mut cluster, "get events --field-selector reason=Shutdown --no-headers");
    assert!(events.contains("Shutdown manager detected shutdown event"), "{events}");
    assert_eq!(pods.matches("Running").count(), 2, "the other node has taken over:\n{pods}");
    assert!(pods.contains("Completed") || pods.contains("Terminated"), "{pods}");
}
