//! Tests of the garbage collector's propagation policies.

use podlab_client::{DeleteOptions, Propagation};
use podlab_model::{Kind, Meta};

use super::harness::{Harness, deployment};

fn after_deletion(propagation: Propagation) -> Harness {
    let mut harness = Harness::new(1);
    harness.apply(deployment("web", 2, "nginx"));
    harness.run(5);
    let options = DeleteOptions { propagation: Some(propagation), ..DeleteOptions::default() };
    harness.delete(Kind::Deployment, "default", "web", options).unwrap();
    harness.run(5);
    harness
}

#[test]
fn dependents_go_after_their_owner() {
    let mut harness = after_deletion(Propagation::Background);
    assert!(harness.get(Kind::Deployment, "default", "web").is_null());
    assert_eq!(harness.list(Kind::ReplicaSet, "default").len(), 0);
    assert_eq!(harness.list(Kind::Pod, "default").len(), 0);
}

#[test]
fn dependents_go_before_their_owner() {
    let mut harness = after_deletion(Propagation::Foreground);
    assert!(harness.get(Kind::Deployment, "default", "web").is_null());
    assert_eq!(harness.list(Kind::ReplicaSet, "default").len(), 0);
    assert_eq!(harness.list(Kind::Pod, "default").len(), 0);
}

#[test]
fn orphans_stay_and_are_adopted_by_the_next_owner() {
    let mut harness = after_deletion(Propagation::Orphan);
    assert!(harness.get(Kind::Deployment, "default", "web").is_null());
    let rs = harness.list(Kind::ReplicaSet, "default");
    assert_eq!(rs.len(), 1);
    assert!(rs[0].meta().owners().is_empty());
    assert_eq!(harness.list(Kind::Pod, "default").len(), 2);
    harness.apply(deployment("web", 2, "nginx"));
    harness.run(5);
    let adopted = harness.list(Kind::ReplicaSet, "default");
    assert_eq!(adopted.len(), 1);
    assert_eq!(adopted[0].meta().owners()[0].kind, "Deployment");
    assert_eq!(harness.list(Kind::Pod, "default").len(), 2);
}
