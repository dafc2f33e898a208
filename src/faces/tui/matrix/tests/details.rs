//! The reasons and figures that stand on the row of an object.

use podlab_model::{Kind, ObjectKey};
use podlab_picture::{Options, Show};
use podlab_scenario::run::Run;
use podlab_test_macros::slow;

use super::{apply, assert_seen, lesson, play, showing, two_nodes};

const WEB: &str = "kubectl create deployment web --image=podlab/web:1 --replicas=3";

/// The `reasons` are drawn, but not in a picture that shows only symptoms.
#[track_caller]
fn assert_explains(run: &Run, reasons: &[&str]) {
    assert_seen(run, &Options::default(), reasons, &[]);
    assert_seen(run, &Options { symptoms_only: true, ..Options::default() }, &[], reasons);
}

/// `container` and `spec` are further fields.
fn pod(container: &str, spec: &str) -> String {
    apply(&format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: a}}, spec: {{\
         containers: [{{name: a, image: \"podlab/web:1\", {container}}}], {spec}}}}}"
    ))
}

#[test]
fn a_deleted_namespace_names_the_finalizer_that_keeps_it() {
    let map = "{apiVersion: v1, kind: ConfigMap,
        metadata: {name: a, namespace: demo, finalizers: [example.com/disk]}}";
    let delete = "kubectl delete namespace demo --wait=false";
    let run = two_nodes(&["kubectl create namespace demo", &apply(map), delete, "wait 15s"]);
    assert_seen(&run, &Options::default(), &["namespace demo", "Terminating"], &[]);
    assert_explains(&run, &["waits for finalizer example.com/disk"]);
}

#[test]
fn a_budget_says_how_many_pods_may_go() {
    let run = two_nodes(&[
        WEB,
        "kubectl create pdb web --selector=app=web --min-available=2",
        "wait 15s",
    ]);
    assert_explains(&run, &["needs 2, 1 spare"]);
}

#[test]
fn a_volume_without_a_pod_has_its_reclaim_policy() {
    let mut run = lesson("claims", &["kubectl delete deployment notes", "wait 5s"]);
    assert_seen(&run, &Options::default(), &["archive (reclaim policy Delete)"], &[]);

    let retain =
        r#"kubectl patch pv archive -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"#;
    play(
        &mut run,
        &[retain, "kubectl delete pvc archive", "kubectl apply -f legal.yaml", "wait 20s"],
    );
    assert_seen(&run, &Options::default(), &["Released (reclaim policy Retain)", "Pending"], &[]);

    play(&mut run, &[r#"kubectl patch pv archive -p '{"spec":{"claimRef":null}}'"#]);
    assert_seen(&run, &Options::default(), &[], &["cannot start"]);
}

#[slow]
#[test]
fn the_replica_sets_of_many_pods_keep_their_rows() {
    let scale = "kubectl scale deployment web --replicas=30";
    let update = "kubectl set image deployment web web=nginx:none";
    let run = two_nodes(&[WEB, scale, "wait 20s", update, "wait 20s"]);
    assert_seen(&run, &Options::default(), &["new rs nginx:none", "web:1"], &[]);
}

#[test]
fn a_pod_names_the_probe_that_fails() {
    for probe in ["liveness", "readiness"] {
        let field = format!(
            "{probe}Probe: {{tcpSocket: {{port: 1}}, periodSeconds: 2, failureThreshold: 30}}"
        );
        assert_explains(&two_nodes(&[&pod(&field, ""), "wait 15s"]), &[&format!("{probe} fails")]);
    }
}

#[test]
fn a_pod_whose_volume_does_not_mount_says_so() {
    let volumes =
        "volumes: [{name: v, hostPath: {path: /none, type: Directory}}, {name: tmp, emptyDir: {}}]";
    let run = two_nodes(&[&pod("volumeMounts: [{name: v, mountPath: /v}]", volumes), "wait 15s"]);
    assert_explains(&run, &["FailedMount", "emptyDir tmp"]);
}

#[slow]
#[test]
fn a_pod_that_was_killed_for_memory_names_its_limit() {
    let mut run = lesson("oom", &[]);
    let meters = showing(Show { meters: true, ..Show::default() });
    assert_seen(&run, &meters, &["memory requested", "actual use"], &[]);

    play(&mut run, &["wait 150s"]);
    assert_seen(&run, &meters, &["memory requested", "limit 128Mi"], &[]);
}

#[test]
fn a_job_says_why_it_has_failed_and_who_owns_it() {
    let job = "{apiVersion: batch/v1, kind: Job, metadata: {name: a, ownerReferences: [
        {apiVersion: a.example/v1, kind: Backup, name: nightly, uid: b}]},
        spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never,
        containers: [{name: a, image: \"busybox:1.36\", command: [\"false\"]}]}}}}";
    let run = two_nodes(&[&apply(job), "wait 20s"]);
    assert_seen(&run, &Options::default(), &["of Backup nightly"], &[]);
    assert_explains(&run, &["BackoffLimitExceeded"]);
}

#[test]
fn an_autoscaler_says_why_it_measures_nothing() {
    let run = two_nodes(&[
        WEB,
        "kubectl autoscale deployment web --min=3 --max=5 --cpu-percent=50",
        "wait 40s",
    ]);
    assert_explains(&run, &["no metrics"]);
}

#[slow]
#[test]
fn kubelets_have_versions_while_these_differ_and_a_subject_has_a_lane() {
    let mut run = lesson("upgrade", &[]);
    let options =
        Options { subject: vec![ObjectKey::new(Kind::Node, "", "master-1")], ..Options::default() };
    assert_seen(&run, &options, &["│ master-1          │ node-1"], &["v1.31"]);

    let install = "ssh master-1 'sed -i s/v1.31/v1.32/ /etc/apt/sources.list.d/kubernetes.list && apt-get update \
        && apt-mark unhold kubeadm && apt-get install -y kubeadm=1.32.9-1.1'";
    play(&mut run, &[install, "ssh master-1 kubeadm upgrade apply v1.32.9 --yes", "wait 40s"]);
    assert_seen(&run, &options, &["kubelet v1.31.4"], &[]);
}

#[test]
fn a_preempted_pod_says_so() {
    let idle = |name: &str, class: &str| {
        apply(&format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {{{class}
            nodeSelector: {{kubernetes.io/hostname: node-1}}, containers: [{{name: a, image: \"busybox:1.36\",
            command: [sleep, \"999\"], resources: {{requests: {{cpu: 2500m}}}}}}]}}}}"
        ))
    };
    let class = "kubectl create priorityclass high --value=9";
    let (low, high) = (idle("low", ""), idle("high", "priorityClassName: high,"));
    assert_explains(&two_nodes(&[class, &low, "wait 9s", &high, "wait 3s"]), &["preempted"]);
}
