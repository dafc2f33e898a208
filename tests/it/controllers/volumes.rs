//! Tests of the PersistentVolume controller.

use podlab_client::DeleteOptions;
use podlab_engine::Sort;
use podlab_model::Kind;
use serde_json::{Value, json};

use super::harness::Harness;

fn volume(name: &str, size: &str, class: &str, policy: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name},
        "spec": {"capacity": {"storage": size}, "accessModes": ["ReadWriteOnce"], "storageClassName": class,
            "persistentVolumeReclaimPolicy": policy, "hostPath": {"path": "/data/a"}}})
}

fn claim(name: &str, class: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name, "namespace": "default"},
        "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": class,
            "resources": {"requests": {"storage": "1Gi"}}}})
}

fn class(name: &str, provisioner: &str, mode: &str) -> Value {
    json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name},
        "provisioner": provisioner, "volumeBindingMode": mode})
}

fn phase(harness: &Harness, kind: Kind, name: &str) -> String {
    let namespace = if kind == Kind::PersistentVolume { "" } else { "default" };
    harness.get(kind, namespace, name)["status"]["phase"].as_str().unwrap_or("gone").to_owned()
}

#[test]
fn a_claim_binds_the_smallest_volume_and_leaves_it_released() {
    let mut harness = Harness::new(1);
    harness.apply(volume("a", "5Gi", "manual", "Retain"));
    harness.apply(volume("b", "2Gi", "manual", "Retain"));
    harness.run(1);
    harness.apply(claim("data", "manual"));
    harness.run(1);
    let data = harness.get(Kind::PersistentVolumeClaim, "default", "data");
    let b = harness.get(Kind::PersistentVolume, "", "b");
    assert_eq!(
        data["spec"]["volumeName"],
        "b",
        "{data} {b} {:?}",
        harness.events(Kind::PersistentVolumeClaim)
    );
    assert_eq!(
        data["status"],
        json!({"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "2Gi"}, "phase": "Bound"})
    );
    assert_eq!(
        data["metadata"]["annotations"],
        json!({"pv.kubernetes.io/bind-completed": "yes", "pv.kubernetes.io/bound-by-controller": "yes"})
    );
    let b = harness.get(Kind::PersistentVolume, "", "b");
    assert_eq!(b["spec"]["claimRef"]["name"], "data");
    assert_eq!(
        b["metadata"]["annotations"],
        json!({"pv.kubernetes.io/bound-by-controller": "yes"})
    );
    assert_eq!(
        (
            phase(&harness, Kind::PersistentVolume, "a"),
            phase(&harness, Kind::PersistentVolume, "b")
        ),
        ("Available".into(), "Bound".into())
    );
    harness.apply(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "user", "namespace": "default"},
        "spec": {"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}],
            "containers": [{"name": "a", "image": "nginx"}]}}));
    harness.run(3);
    harness
        .delete(Kind::PersistentVolumeClaim, "default", "data", DeleteOptions::default())
        .unwrap();
    harness.run(2);
    assert_eq!(phase(&harness, Kind::PersistentVolumeClaim, "data"), "Bound");
    harness.delete(Kind::Pod, "default", "user", DeleteOptions::default()).unwrap();
    harness.run(3);
    assert_eq!(phase(&harness, Kind::PersistentVolumeClaim, "data"), "gone");
    assert_eq!(phase(&harness, Kind::PersistentVolume, "b"), "Released");
    harness.patch(Kind::PersistentVolume, "", "b", json!({"spec": {"claimRef": null}}));
    harness.run(1);
    assert_eq!(phase(&harness, Kind::PersistentVolume, "b"), "Available");
    assert_eq!(harness.events(Kind::PersistentVolumeClaim), [""; 0]);
}

#[test]
fn claims_say_what_they_wait_for() {
    let mut harness = Harness::new(0);
    harness.apply(class("late", "example.com/disk", "WaitForFirstConsumer"));
    harness.apply(class("now", "example.com/disk", "Immediate"));
    harness.apply(class("none", "kubernetes.io/no-provisioner", "Immediate"));
    for (name, class) in
        [("plain", ""), ("late", "late"), ("now", "now"), ("none", "none"), ("lost", "missing")]
    {
        harness.apply(claim(name, class));
    }
    harness.run(1);
    let mut events = harness.events(Kind::PersistentVolumeClaim);
    events.stable_sort();
    events.dedup();
    assert_eq!(
        events,
        [
            "ExternalProvisioning: Waiting for a volume to be created either by the external provisioner 'example.com/disk' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.",
            "FailedBinding: no persistent volumes available for this claim and no storage class is set",
            "ProvisioningFailed: no volume plugin matched name: kubernetes.io/no-provisioner",
            "ProvisioningFailed: storageclass.storage.k8s.io \"missing\" not found",
            "WaitForFirstConsumer: waiting for first consumer to be created before binding",
        ]
    );
    harness.apply(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "user", "namespace": "default"},
        "spec": {"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "late"}}],
            "containers": [{"name": "a", "image": "nginx"}]}}));
    harness.run(16);
    let events = harness.events(Kind::PersistentVolumeClaim);
    assert!(
        events.contains(&"WaitForPodScheduled: waiting for pod user to be scheduled".to_owned()),
        "{events:?}"
    );
}

#[test]
fn a_volume_that_cannot_be_deleted_says_why() {
    let mut harness = Harness::new(0);
    harness.apply(volume("a", "1Gi", "manual", "Delete"));
    harness.run(1);
    harness.apply(claim("data", "manual"));
    harness.run(1);
    harness
        .delete(Kind::PersistentVolumeClaim, "default", "data", DeleteOptions::default())
        .unwrap();
    harness.run(2);
    assert_eq!(phase(&harness, Kind::PersistentVolume, "a"), "Failed");
    assert_eq!(
        harness.events(Kind::PersistentVolume),
        [
            "VolumeFailedDelete: host_path deleter only supports /tmp/.+ but received provided /data/a"
        ]
    );
}

#[test]
fn a_claim_whose_volume_vanished_is_lost() {
    let mut harness = Harness::new(0);
    harness.apply(volume("a", "1Gi", "manual", "Retain"));
    harness.run(1);
    harness.apply(claim("data", "manual"));
    harness.run(1);
    harness.patch(Kind::PersistentVolume, "", "a", json!({"metadata": {"finalizers": null}}));
    harness.delete(Kind::PersistentVolume, "", "a", DeleteOptions::default()).unwrap();
    harness.run(2);
    assert_eq!(phase(&harness, Kind::PersistentVolumeClaim, "data"), "Lost");
    assert_eq!(
        harness.events(Kind::PersistentVolumeClaim),
        ["ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is lost!"]
    );
}
