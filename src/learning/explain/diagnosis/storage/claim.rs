//! A PersistentVolumeClaim: bound, waiting, lost, or held back from its deletion.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName};
use podlab_controllers::volume_binder::matching::{capacity, claim_class};
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::{Kind, Meta, ObjectKey, Pod, claim, well_known};

use super::source::Source;
use super::{binding, has_only_own_finalizers, key_of, origin, persistent, source, space};
use crate::diagnosis::lookup::{in_namespace, kubectl, pod_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::anywhere;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};
use crate::volume_chain::{ChainStart, VolumeChain};

findings! {
    enum Finding {
        "claim-bound" => Bound { claim: ObjectKey, volume: ObjectKey, size: String },
        "claim-awaits-consumer" => AwaitsConsumer { claim: ObjectKey, class: String },
        "claim-awaits-scheduling" => AwaitsScheduling { claim: ObjectKey, pod: ObjectKey },
        "claim-volume-unusable" => VolumeUnusable { claim: ObjectKey, volume: ObjectKey },
        "claim-lost" => Lost { claim: ObjectKey, volume: ObjectKey },
        "claim-misbound" => Misbound { claim: ObjectKey, volume: ObjectKey, other: ObjectKey },
        "claim-replace" => Replace { volume: ObjectKey },
        "claim-in-use" => InUse { claim: ObjectKey, pods: Vec<String>, count: usize },
        "claim-leaving" => Leaving { claim: ObjectKey },
        "claim-delete-users" => DeleteUsers { count: usize, loses_data: bool },
    }
}

/// `None` if only a foreign finalizer is left to speak of.
pub(super) fn examine(cluster: &Cluster, claim: &Arc<PersistentVolumeClaim>) -> Option<Verdict> {
    if claim.metadata.is_terminating() {
        return leaving(cluster, claim);
    }
    if let Some(verdict) = obstacle(cluster, claim) {
        return Some(origin::lift(cluster, claim, verdict));
    }

    let key = key_of(&**claim);
    let start = ChainStart::Claim(Arc::clone(claim));
    let chain = VolumeChain::new(&start, cluster, &[]);
    let Some(volume) = chain.persistent.as_deref() else {
        return Some(awaits_consumer(cluster, claim));
    };

    let volume_key = key_of(volume);
    if source::problem(cluster, &Source::persistent(volume)).is_some() {
        let finding = Finding::VolumeUnusable { claim: key, volume: volume_key.clone() };
        return Some(Verdict::unwell(finding).because_of(volume_key));
    }
    let bound =
        Finding::Bound { claim: key, volume: volume_key, size: capacity(volume).to_string() };
    space::resizing(&chain)
        .or_else(|| space::full(&chain))
        .or_else(|| Some(Verdict::healthy(bound)))
}

/// Why the claim has no volume. `None` if it has one, or waits only for a Pod to be scheduled.
pub(super) fn obstacle(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Option<Verdict> {
    if claim.metadata.annotation(well_known::BIND_COMPLETED_ANNOTATION).is_none() {
        return binding::problem(cluster, claim);
    }

    let key = key_of(claim);
    let volume = ObjectKey::new(Kind::PersistentVolume, "", volume_name(claim));
    let remedy = Remedy::advice(Finding::Replace { volume: volume.clone() });
    let Some(found) = read::<PersistentVolume>(cluster, "", &volume.name) else {
        let field = Culprit::Field(Field::new(&key, "/spec/volumeName"));
        let root = Culprit::deletion(cluster, &volume).unwrap_or(field);
        return Some(
            Verdict::unwell(Finding::Lost { claim: key, volume }).rooted_in(root).remedy(remedy),
        );
    };

    let other = persistent::claim_of(&found)?;
    let is_lost = claim.status.as_ref().is_some_and(|it| it.phase.as_deref() == Some("Lost"));
    let field = Field::new(&volume, "/spec/claimRef");
    let finding = Finding::Misbound { claim: key, volume, other };
    is_lost.then(|| Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// Empty if it names none.
pub(super) fn volume_name(claim: &PersistentVolumeClaim) -> &str {
    claim.spec.as_ref().and_then(|spec| spec.volume_name.as_deref()).unwrap_or_default()
}

/// The Pods that name the claim, scheduled or not.
pub(super) fn users(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Vec<Arc<Pod>> {
    let mut pods = in_namespace::<Pod>(cluster, claim.metadata.namespace());
    pods.retain(|pod| {
        let mut volumes = pod.spec.volumes.iter().flatten();
        volumes.any(|it| claim::name_for(pod, it).as_deref() == Some(claim.metadata.name()))
    });
    pods
}

fn awaits_consumer(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Verdict {
    let key = key_of(claim);
    match users(cluster, claim).iter().find(|pod| !pod.is_terminal()).map(|pod| pod_key(pod)) {
        Some(pod) => {
            Verdict::progressing(Finding::AwaitsScheduling { claim: key, pod: pod.clone() })
                .because_of(pod)
        }
        None => Verdict::healthy(Finding::AwaitsConsumer {
            claim: key,
            class: claim_class(claim).into(),
        }),
    }
}

/// The protection holds a claim for as long as a Pod that has a node names it, even one that has
/// ended.
fn leaving(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Option<Verdict> {
    let key = key_of(claim);
    let mut holders = users(cluster, claim);
    holders.retain(|pod| !pod.node_name().is_empty());
    if holders.is_empty() {
        let verdict = Verdict::progressing(Finding::Leaving { claim: key })
            .because_of(anywhere(ComponentName::KubeControllerManager));
        return has_only_own_finalizers(claim).then_some(verdict);
    }

    let count = holders.len();
    let pods = holders.iter().map(|pod| pod_key(pod).to_string()).collect();
    let finding = Finding::InUse { claim: key.clone(), pods, count };
    if holders.iter().all(|pod| pod.metadata.is_terminating()) {
        return Some(Verdict::progressing(finding).because_of(pod_key(&holders[0])));
    }

    let volume = read::<PersistentVolume>(cluster, "", volume_name(claim));
    let loses_data = volume.is_some_and(|volume| persistent::policy(&volume) == "Delete");
    let commands: Vec<String> =
        holders.iter().map(|pod| kubectl("delete", &pod_key(pod))).collect();
    let remedy = Remedy::commands(Finding::DeleteUsers { count, loses_data }, commands.join("\n"));
    Some(Verdict::unwell(finding).rooted_in(deletion_request(cluster, &key)).remedy(remedy))
}

/// An object that still exists was deleted by the write that has set its deletion time.
pub(super) fn deletion_request(cluster: &Cluster, key: &ObjectKey) -> Culprit {
    let field = Field::new(key, "/metadata/deletionTimestamp");
    Culprit::deletion(cluster, key).unwrap_or(Culprit::Field(field))
}
