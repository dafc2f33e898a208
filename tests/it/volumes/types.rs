//! The in-tree volume types: migrated, still supported and removed.

use super::{Lab, pod, spec};

const GCE: &str = "gcePersistentDisk: {pdName: archive}";
const EBS: &str = "awsElasticBlockStore: {volumeID: 'aws://zone-a/vol-1'}";
const CLOUDS: &str = "addons: [gce-pd-csi, aws-ebs-csi]
disks:
- {type: gcePersistentDisk, name: archive, zone: zone-a, files: {file: google}}
- {type: awsElasticBlockStore, name: vol-1, zone: zone-a, files: {file: amazon}}";

#[test]
fn without_its_driver_a_cloud_disk_times_out() {
    let mut lab = Lab::new("");
    lab.apply(&pod("one", "a-1", EBS));
    lab.assert_event("one", "which is not installed; it comes with the add-on aws-ebs-csi");
    lab.assert_shows(
        "describe pod one",
        "AWSElasticBlockStore (a Persistent Disk resource in AWS)",
    );
    assert_eq!(lab.run("get volumeattachments -o jsonpath={..attacher}"), "ebs.csi.aws.com");
    lab.wait(100);
    assert!(!lab.run("get events").contains("timed out"));
    lab.wait(10);
    lab.assert_event(
        "one",
        "AttachVolume.Attach failed for volume \"ebs.csi.aws.com-vol-1\" : timed out waiting for external-attacher of ebs.csi.aws.com CSI driver to attach volume vol-1",
    );
    lab.apply(podlab_cluster::Addon::AwsEbsCsi.manifest());
    assert_eq!(lab.write("one", "late"), "");
}

#[test]
fn a_cloud_disk_attaches_to_one_node_of_its_zone() {
    let mut lab = Lab::new(CLOUDS);
    lab.apply(
        &[
            pod("gce", "b-1", GCE),
            pod("ebs", "b-1", EBS),
            pod("typo", "a-1", &EBS.replace("-1", "-2")),
        ]
        .concat(),
    );
    lab.assert_event("gce", "Disk must be in the same zone as the instance.");
    lab.assert_event(
        "ebs",
        "InvalidVolume.ZoneMismatch: The volume 'vol-1' is not in the same availability zone",
    );
    lab.assert_event("typo", "InvalidVolume.NotFound: The volume 'vol-2' does not exist.");
    lab.run_ok("delete pods --all");
    lab.apply(&(pod("gce", "a-1", GCE) + &pod("ebs", "a-1", EBS)));
    assert_eq!([lab.read("gce"), lab.read("ebs")], ["google", "amazon"]);
    lab.apply(&pod("second", "a-2", GCE));
    lab.assert_event(
        "second",
        "Multi-Attach error for volume \"pd.csi.storage.gke.io-archive\" Volume is already used by pod(s) gce",
    );
}

#[test]
fn several_nodes_may_read_a_persistent_disk() {
    let mut lab = Lab::new(CLOUDS);
    let source = GCE.replace('}', ", readOnly: true}");
    lab.apply(&(pod("one", "a-1", &source) + &pod("two", "a-2", &source)));
    assert_eq!([lab.read("one"), lab.read("two")], ["google", "google"]);
    assert!(lab.write("two", "x").contains("Read-only file system"));
}

#[test]
fn an_iscsi_target_serves_only_its_luns() {
    let mut lab = Lab::new(
        "disks: [{type: iscsi, name: '10.0.0.9/iqn.2026-01.com.example:db/0', files: {file: lun}}]",
    );
    let lun = |portal, lun| {
        format!(
            "iscsi: {{targetPortal: '{portal}:3260', iqn: 'iqn.2026-01.com.example:db', lun: {lun}}}"
        )
    };
    let pods = [
        ("good", "a-1", "10.0.0.9", 0),
        ("lun", "a-2", "10.0.0.9", 1),
        ("portal", "b-1", "10.0.0.8", 0),
    ];
    lab.apply(
        &pods.map(|(name, node, portal, number)| pod(name, node, &lun(portal, number))).concat(),
    );
    assert_eq!(lab.read("good"), "lun");
    lab.assert_event(
        "lun",
        "failed to get any path for iscsi disk, last err seen:\nCould not attach disk",
    );
    lab.assert_event("portal", "iscsi: failed to sendtargets to portal 10.0.0.8:3260");
}

#[test]
fn nodes_that_share_an_export_keep_each_others_files() {
    let mut lab = Lab::new("disks: [{type: nfs, name: 'files:/srv'}]");
    let nfs = "nfs: {server: files, path: /srv}";
    lab.apply(
        &[
            pod("one", "a-1", nfs),
            pod("two", "b-1", nfs),
            pod("typo", "a-1", &nfs.replace("/srv", "/x")),
        ]
        .concat(),
    );
    lab.run_ok("exec one -- touch /data/one");
    lab.run_ok("exec two -- touch /data/two");
    assert_eq!(lab.run("exec one -- ls /data"), "one\ntwo\n");
    lab.assert_event("typo", "mount.nfs: access denied by server while mounting files:/x");
}

#[test]
fn a_removed_type_fails_and_podlab_names_its_successor() {
    let mut lab = Lab::new("");
    for (name, source, error, advice) in [
        (
            "rbd",
            "rbd: {monitors: [ceph], image: a}",
            "no volume plugin matched",
            "v1.31; its successor is the CSI driver rbd.csi.ceph.com",
        ),
        (
            "gluster",
            "glusterfs: {endpoints: a, path: a}",
            "no volume plugin matched",
            "v1.26; use nfs",
        ),
        (
            "git",
            "gitRepo: {repository: a}",
            "git-repo volume plugin has been disabled",
            "with an init container",
        ),
    ] {
        lab.apply(&pod(name, "a-1", source));
        lab.assert_event(name, error);
        lab.assert_event(name, advice);
    }
}

#[test]
fn an_invalid_disk_is_refused_with_the_way_to_write_it() {
    for (disk, expected) in [
        ("type: disk, size: -1Gi", "use a value such as 10Gi"),
        ("type: nfs", "like 10.0.0.5:/exports"),
        ("type: iscsi", "like 10.0.0.9:3260/iqn"),
        ("type: disk, files: {/: x}", "cannot be created"),
        ("type: disk, files: {a: x, a/b: x}", "cannot be created"),
    ] {
        let error = spec(&format!("disks: [{{name: a, {disk}}}]")).check().unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn files_can_be_created_beside_a_mount_point() {
    let mut lab = Lab::new("");
    lab.apply(&pod("one", "a-1", "emptyDir: {}").replace("/data", "/data/cache"));
    assert_eq!(lab.write("one", "beside"), "");
    assert_eq!(lab.run("exec one -- ls /data"), "cache\nfile\n");
}

#[test]
fn the_api_server_warns_of_a_removed_type() {
    let manifest = pod("old", "a-1", "glusterfs: {endpoints: a, path: a}");
    let output = crate::harness::kubectl_with_stdin(
        &mut Lab::new("").0,
        "apply -f -",
        Some(manifest.as_str()),
    );
    assert!(
        output.contains("spec.volumes[0].glusterfs: deprecated in v1.25, non-functional in v1.26+"),
        "{output}"
    );
}

#[test]
fn read_only_in_a_persistent_volume_does_not_protect_an_export() {
    let mut lab = Lab::new("disks: [{type: nfs, name: 'files:/srv'}]");
    lab.apply(
        "
apiVersion: v1
kind: PersistentVolume
metadata: {name: export}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteMany]
  nfs: {server: files, path: /srv, readOnly: true}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: '', accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
",
    );
    lab.apply(&pod("one", "a-1", "persistentVolumeClaim: {claimName: data}"));

    assert_eq!(lab.write("one", "changed"), "");
}
