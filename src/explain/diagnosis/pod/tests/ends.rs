//! Pods whose node fails them, that are being deleted, or that have ended for good.

use insta::assert_snapshot;
use podlab_cluster::{ComponentName, Fault};

use super::{deployment, pod};
use crate::diagnosis::lab::Lab;

#[test]
fn the_node_is_off_and_the_status_is_stale() {
    let mut lab = Lab::new();
    let spec = "nodeName: node-1, containers: [{name: app, image: podlab/idle}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    lab.fault(Fault::NodeDown { node: "node-1".into() });
    assert_snapshot!(lab.why("pod/app"), @"");

    lab.sh("kubectl delete pod app --wait=false");
    assert_snapshot!(lab.why("pod/app"), @"");
}

#[test]
fn the_kubelet_is_stopped() {
    let mut lab = Lab::new();
    let spec = "nodeName: node-1, containers: [{name: app, image: podlab/idle}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    lab.fault(Fault::StopComponent { component: ComponentName::Kubelet, node: None });
    assert_snapshot!(lab.why("pod/app"), @"");
}

#[test]
fn the_network_plugin_is_broken() {
    let mut lab = Lab::new();
    lab.fault(Fault::BreakNetworkPlugin { node: "node-1".into() });
    let spec = "nodeName: node-1, containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 5), @"");
}

#[test]
fn the_kubelet_refuses_a_pod_that_does_not_fit() {
    let mut lab = Lab::new();
    let spec = "nodeName: node-1, 
        containers: [{name: app, image: podlab/idle, resources: {requests: {cpu: '64'}}}]";
    assert_snapshot!(lab.why_pod(spec, 5), @"");
}

#[test]
fn a_pod_has_succeeded() {
    let mut lab = Lab::new();
    let spec = "restartPolicy: Never, containers: [{name: app, image: busybox, command: [date]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_pod_has_failed_for_want_of_a_variable() {
    let mut lab = Lab::new();
    let spec = "restartPolicy: Never, containers: [{name: app, image: busybox,
        command: [sh, -c, 'echo ${TARGET:?}'], env: [{name: TARGT, value: x}]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_deadline_has_passed() {
    let mut lab = Lab::new();
    let spec = "activeDeadlineSeconds: 5, containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 15), @"");
}

#[test]
fn a_pod_is_evicted_for_its_empty_dir() {
    let mut lab = Lab::new();
    let spec =
        "terminationGracePeriodSeconds: 1, volumes: [{name: tmp, emptyDir: {sizeLimit: 1Mi}}],
        containers: [{name: app, image: busybox, volumeMounts: [{name: tmp, mountPath: /tmp}],
            command: [sh, -c, 'dd if=/dev/zero of=/tmp/x bs=1M count=2; sleep 1000']}]";
    assert_snapshot!(lab.why_pod(spec, 30), @"");
}

#[test]
fn pid_1_has_no_handler_for_the_stop_signal() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: busybox, command: [sleep, '1000']}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    lab.sh("kubectl delete pod app --wait=false; sleep 5");
    assert_snapshot!(lab.why("pod/app"), @"");
}

#[test]
fn a_pre_stop_hook_has_an_hour() {
    let mut lab = Lab::new();
    let spec = "terminationGracePeriodSeconds: 3600, containers: [{name: app, image: podlab/idle,
        lifecycle: {preStop: {sleep: {seconds: 3000}}}}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    lab.sh("kubectl delete pod app --wait=false; sleep 5");
    assert_snapshot!(lab.why("pod/app"), @"");
}

#[test]
fn a_finalizer_holds_a_pod() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle}]";
    lab.apply(&pod(spec));
    lab.sh(r#"kubectl patch pod app -p '{"metadata": {"finalizers": ["x.io/keep"]}}'
        sleep 5; kubectl delete pod app --wait=false; sleep 5"#);
    assert_snapshot!(lab.why("pod/app"), @"");
}

#[test]
fn a_resize_does_not_fit() {
    let mut lab = Lab::new();
    let spec = "nodeName: node-1, 
        containers: [{name: app, image: podlab/idle, resources: {requests: {cpu: '3'}}}]";
    lab.apply(&deployment("batch", 1, spec));
    let spec = "nodeName: node-1, 
        containers: [{name: app, image: podlab/idle, resources: {requests: {cpu: 100m}}}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    lab.sh(r#"kubectl patch pod app --subresource=resize -p '{"spec": {"containers": [
        {"name": "app", "resources": {"requests": {"cpu": "2"}}}]}}'; sleep 2"#);
    assert_snapshot!(lab.why("pod/app"), @"");
}
