//! What the app's lists hold for the current user, and when they have to be made again.

use podlab_cluster::Cluster;
use podlab_model::Kind;

use crate::harness::{kubectl_ok, lesson_start, wait};

/// Its user is an administrator by RBAC, as with kubeadm, and not in `system:masters`.
fn sandbox() -> Cluster {
    let mut cluster = lesson_start("sandbox").cluster().clone();
    assert!(!cluster.kubeconfig().credentials().user.is_in("system:masters"));

    wait(&mut cluster, 30);
    cluster
}

#[test]
fn heartbeats_leave_the_list_of_the_administrator_as_it_is() {
    let mut cluster = sandbox();
    let before = (cluster.revision(), cluster.visible_revision(Kind::Pod));

    wait(&mut cluster, 20);
    assert!(cluster.revision() > before.0);
    assert_eq!(cluster.visible_revision(Kind::Pod), before.1);

    kubectl_ok(&mut cluster, "label pods --all a=b");
    assert!(cluster.visible_revision(Kind::Pod) > before.1);
}

#[test]
fn the_list_is_emptied_with_the_right_to_see_it() {
    let mut cluster = sandbox();
    let before = cluster.visible_revision(Kind::Pod);
    assert!(!cluster.visible_objects(Kind::Pod).is_empty());

    kubectl_ok(&mut cluster, "delete clusterrole cluster-admin --wait=false");
    assert!(cluster.visible_revision(Kind::Pod) > before);
    assert!(cluster.visible_objects(Kind::Pod).is_empty());
}
