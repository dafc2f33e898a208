//! Provisioning by cloud drivers, expansion, and the owners of files.

use super::{Lab, claim, claimed, class, lab_with_claim, pod};

const GROW: &str = r#"patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'"#;

#[test]
fn a_full_disk_grows_while_it_is_mounted() {
    for (addon, class) in [("default-storage-class", "standard"), ("aws-ebs-csi", "gp3")] {
        let mut lab = lab_with_claim(addon, class);
        let fill = "exec one -- dd if=/dev/zero of=/data/big bs=1M count=1500";
        lab.assert_shows(fill, "No space left on device");
        lab.run_ok(GROW);
        lab.wait(65);
        lab.assert_shows(fill, "1500+0 records out");
        assert_eq!(lab.run("get pvc,pv -o jsonpath={..capacity.storage}{..conditions}"), "2Gi 2Gi");
    }
}

#[test]
fn the_file_system_of_an_unused_cloud_disk_grows_at_the_next_mount() {
    let mut lab = lab_with_claim("gce-pd-csi", "standard-rwo");
    lab.run_ok("delete pod one");
    lab.run_ok(GROW);
    lab.wait(5);
    assert_eq!(
        lab.run("get pvc,pv -o jsonpath='{..capacity.storage} {..conditions[0].type}'"),
        "1Gi 2Gi FileSystemResizePending"
    );
    lab.apply(&pod("two", "a-1", &claimed("data")));
    lab.assert_event("data", "MountVolume.NodeExpandVolume succeeded");
    lab.assert_shows("exec two -- df -h /data", "2.0G");
}

#[test]
fn an_in_tree_class_is_served_by_the_driver_in_an_allowed_zone() {
    let mut lab = Lab::new("addons: [gce-pd-csi]");
    let zones = "allowedTopologies: [{matchLabelExpressions: [{key: topology.gke.io/zone, values: [zone-b]}]}]";
    lab.apply(&class("old", &format!("provisioner: kubernetes.io/gce-pd, {zones}")));
    lab.apply(
        &(claim("data", "storageClassName: old").replace("1Gi", "100Mi")
            + &pod("one", "a-1", &claimed("data"))),
    );
    lab.assert_shows(
        "get pv -o jsonpath='{..storage} {..values[0]} {..pdName}'",
        "1Gi zone-b pvc-",
    );
    lab.assert_shows("describe pod one", "didn't match PersistentVolume's node affinity");
    lab.run_ok("delete pod/one pvc/data");
    lab.apply(&claim("shared", "storageClassName: old").replace("Once", "Many"));
    lab.assert_event("shared", "specified multi writer with mount access type");
    assert_eq!(lab.run("get pv -o name"), "");
}

#[test]
fn fs_group_opens_a_disk_and_on_root_mismatch_skips_one_that_is_open() {
    let mut lab = lab_with_claim("default-storage-class", "standard");
    let start = |lab: &mut Lab, name: &str, fields: &str| {
        lab.apply(&format!(
            "{}  securityContext: {{runAsUser: 1000, {fields}}}",
            pod(name, "a-1", &claimed("data"))
        ));
        lab.write(name, "x")
    };
    assert!(start(&mut lab, "plain", "runAsGroup: 1000").contains("Permission denied"));
    assert_eq!(start(&mut lab, "group", "fsGroup: 2000"), "");
    lab.run_ok("exec one -- chmod 600 /data/file");
    assert!(
        start(&mut lab, "lazy", "fsGroup: 2000, fsGroupChangePolicy: OnRootMismatch")
            .contains("Permission denied")
    );
    assert_eq!(start(&mut lab, "always", "fsGroup: 2000"), "");
}

#[test]
fn the_claims_of_a_stateful_set_take_turns_among_the_zones() {
    let mut lab = Lab::new("addons: [aws-ebs-csi]");
    lab.apply(&class("now", "provisioner: ebs.csi.aws.com"));
    for ordinal in 0..6 {
        lab.apply(&claim(&format!("data-web-{ordinal}"), "storageClassName: now"));
    }

    let zones = lab.run("get pv --sort-by=.spec.claimRef.name -o jsonpath={..values[0]}");
    let zones: Vec<_> = zones.split(' ').collect();
    assert_eq!(zones.len(), 6);
    assert!(zones.windows(2).all(|pair| pair[0] != pair[1]), "{zones:?}");
    lab.assert_shows("describe node a-1", "csi.volume.kubernetes.io/nodeid");
}
