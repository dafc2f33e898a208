//! A cluster that is large enough to pack its history and Events shows the same as a small one.

use podlab_apiserver::Stored;
use podlab_engine::SimDuration;
use podlab_etcd::KeyRange;
use podlab_model::{Meta, Pod};
use podlab_session::Session;
use podlab_session::bench::{self, Bench};

use crate::harness::{kubectl, kubectl_ok, slow};

#[test]
fn components_goals_and_tables_leave_a_running_pod_compact() {
    let mut session = Session::open(bench::scenario(8, 1, 160).unwrap().into(), 1).unwrap();
    session.run_for(SimDuration::from_secs(60));
    let mut cluster = session.cluster().clone();
    assert_eq!(kubectl(&mut cluster, "get pods").matches(" Running ").count(), 160);
    let is_compact = |pod: &Pod| {
        pod.status.compact().is_some() && pod.metadata.compact().is_some() && !pod.is_expanded()
    };
    assert_eq!(
        cluster.count::<Pod>(|pod| pod.metadata.namespace() == "default" && is_compact(pod)),
        160
    );
    let pods = cluster.all::<Pod>();
    assert!(pods.iter().all(|pod| pod.metadata.shares_common(&pods[0].metadata)));
}

#[slow]
#[test]
fn a_checkpoint_keeps_its_objects_when_the_cluster_that_goes_on_packs_them() {
    let mut bench = Bench::new(8, 1).unwrap();
    bench.apply(160);
    bench.run().unwrap();
    let checkpoint = bench.cluster().clone();
    let mut cluster = bench.cluster().clone();
    let store = checkpoint.store().unwrap();
    let everything = KeyRange::prefix("");
    let read =
        || store.iter(&everything).filter_map(|entry| Stored::read(entry)).collect::<Vec<_>>();
    let managers =
        || kubectl(&mut checkpoint.clone(), "get node node-1 -o yaml --show-managed-fields");
    let before = read();
    let managers_before = managers();

    cluster.run_until(cluster.now() + SimDuration::from_secs(11));
    kubectl_ok(&mut cluster, "run late --image=nginx");
    kubectl_ok(&mut cluster, "label nodes,deployments,replicasets,pods --all seen=yes");
    kubectl_ok(&mut cluster, "scale deployment load-160 --replicas=200");
    cluster.run_until(cluster.now() + SimDuration::from_secs(5));

    let after = read();
    assert_eq!((&after, managers()), (&before, managers_before));
    let unpacked = before.iter().zip(&after).filter(|(before, after)| !before.same(after));
    let kinds: std::collections::BTreeSet<_> =
        unpacked.map(|(object, _)| object.kind().name()).collect();
    assert_eq!(
        Vec::from_iter(kinds),
        ["Deployment", "Event", "Lease", "Node", "Pod", "ReplicaSet"]
    );
    assert!(
        kubectl(&mut cluster, "describe pod late").contains("Successfully assigned default/late")
    );
}
