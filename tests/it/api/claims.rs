//! Fields of claims and volumes that decide whether a Pod gets its storage.

use podlab_cluster::Cluster;

use super::{apply, cluster_with};
use crate::harness::{apply_ok, assert_output, wait};

fn class(name: &str, fields: &str) -> String {
    format!(
        "---\n{{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{name: {name}}},
          provisioner: disk.csi.podlab.dev, {fields}}}\n"
    )
}

fn claim(name: &str, class: &str, fields: &str) -> String {
    format!(
        "---\n{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: {name}}},
          spec: {{storageClassName: '{class}', accessModes: [ReadWriteOnce],
            resources: {{requests: {{storage: 1Gi}}}}, {fields}}}}}\n"
    )
}

fn pod(source: &str) -> String {
    format!(
        "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: app}},
          spec: {{securityContext: {{runAsUser: 1000, fsGroup: 2000}}, volumes: [{{name: v, {source}}}],
            containers: [{{name: app, image: busybox, command: [sleep, '999'],
              volumeMounts: [{{name: v, mountPath: /v}}]}}]}}}}\n"
    )
}

fn cluster_with_claim(fields: &str) -> Cluster {
    cluster_with(&(class("disk", "") + &claim("data", "disk", fields)))
}

#[test]
fn nothing_is_provisioned_for_a_claim_with_a_selector() {
    let cluster = &mut cluster_with_claim("selector: {matchLabels: {a: b}}");
    assert_output(cluster, "describe pvc data", &["Pending", "claim Selector is not supported"]);
}

#[test]
fn nothing_is_provisioned_outside_the_allowed_zones() {
    let zones = "allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [nowhere]}]}]";
    let cluster = &mut cluster_with(&(class("far", zones) + &claim("data", "far", "")));
    assert_output(cluster, "describe pvc data", &["Pending", "no available topology found"]);
}

#[test]
fn a_claim_with_an_attributes_class_is_bound() {
    let cluster = &mut cluster_with(&class("disk", ""));
    apply_ok(cluster, &claim("data", "disk", "volumeAttributesClassName: gold"));
    wait(cluster, 20);
    assert_output(cluster, "get pvc data", &["Bound"]);
}

#[test]
fn a_clone_needs_the_group_and_the_mode_of_its_source() {
    let cluster = &mut cluster_with_claim("");
    let block = "volumeMode: Block, dataSource: {kind: PersistentVolumeClaim, name: data}";
    let foreign = "dataSourceRef: {apiGroup: example.com, kind: PersistentVolumeClaim, name: data}";
    apply(cluster, &(claim("block", "disk", block) + &claim("foreign", "disk", foreign)));

    assert_output(cluster, "describe pvc block", &["must have the same volume mode for cloning"]);
    assert_output(cluster, "describe pvc foreign", &["volume populators are not modelled"]);
}

#[test]
fn a_block_volume_cannot_be_mounted() {
    let cluster = &mut cluster_with_claim("volumeMode: Block");
    apply(cluster, &pod("persistentVolumeClaim: {claimName: data}"));
    let message = "volume v has volumeMode Block, but is specified in volumeMounts";
    assert_output(cluster, "describe pod app", &[message]);
}

#[test]
fn a_local_volume_is_given_to_the_group_of_the_pod() {
    let volume = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: local},
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt},
        nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}}}\n";
    let user = pod("persistentVolumeClaim: {claimName: data}");
    let cluster = &mut cluster_with(&format!("---\n{volume}{}{user}", claim("data", "", "")));
    wait(cluster, 20);
    assert_output(
        cluster,
        "exec app -- sh -c 'touch /v/f && stat -c group=%g /v/f'",
        &["group=2000"],
    );
}

#[test]
fn an_unknown_medium_is_not_mounted() {
    let cluster = &mut cluster_with(&pod("emptyDir: {medium: memory}"));
    assert_output(cluster, "describe pod app", &["unknown storage medium \"memory\""]);
}
