//! What the storage view says of each chain.

use podlab_explain::volume_chain::{Stage, VolumeChain, chain_starts};
use podlab_model::Kind;

use super::{claim, claimed, lab_with_claim, pod};

#[test]
fn each_chain_names_the_link_that_does_not_hold() {
    let mut lab = lab_with_claim("gce-pd-csi", "standard-rwo");
    lab.apply(
        &[
            pod("near", "a-2", &claimed("data")),
            pod("far", "b-1", &claimed("data")),
            pod("typo", "a-1", &claimed("dtaa")),
            pod("ebs", "a-1", "awsElasticBlockStore: {volumeID: vol-1}"),
            pod("secret", "a-1", "secret: {secretName: absent}"),
            claim("unused", "storageClassName: standard-rwo"),
            claim("fast", "storageClassName: fast"),
            claim("classless", "storageClassName: ''"),
        ]
        .concat(),
    );
    let [pods, claims, volumes, nodes] =
        [Kind::Pod, Kind::PersistentVolumeClaim, Kind::PersistentVolume, Kind::Node]
            .map(|kind| lab.0.objects(kind));
    let starts = chain_starts(&pods, &claims, &volumes);
    let lines = starts.iter().map(|start| {
        let chain = VolumeChain::new(start, &lab.0, &nodes);
        let first = Stage::ALL.into_iter().find_map(|stage| chain.link(stage)).unwrap();
        let problem = chain
            .problem()
            .map_or("fine".to_owned(), |problem| format!("{problem:?} at {:?}", problem.stage()));
        format!("{}: {problem}\n", first.name)
    });
    insta::assert_snapshot!(lines.collect::<String>(), @r#"
    ebs: DriverMissing("ebs.csi.aws.com") at Disk
    far: Pinned(["a-1", "a-2"]) at Node
    near: HeldBy("a-1") at Node
    one: fine
    secret: Mounting at Node
    typo: ClaimMissing at Claim
    classless: NoVolume at Volume
    fast: ClassMissing("fast") at Claim
    unused: AwaitsConsumer at Claim
    "#);
}
