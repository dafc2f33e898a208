//! A PersistentVolume: free, bound, released, or held back from its deletion.

use podlab_cluster::{Cluster, ComponentName};
use podlab_controllers::volume_binder::matching::{capacity, volume_phase};
use podlab_kubectl::words::quoted;
use podlab_model::core::PersistentVolume;
use podlab_model::{Kind, Meta, ObjectKey, well_known};
use serde_json::Value;

use super::source::Source;
use super::{claim, has_only_own_finalizers, key_of, placement, source};
use crate::diagnosis::lookup::{kubectl, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::anywhere;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Message, Remedy};

findings! {
    enum Finding {
        "pv-available" => Available { volume: ObjectKey, size: String },
        "pv-bound" => Bound { volume: ObjectKey, claim: ObjectKey, namespace: String },
        "pv-pending" => Pending { volume: ObjectKey },
        "pv-released" => Released { volume: ObjectKey, claim: ObjectKey },
        "pv-reclaim-failed" => ReclaimFailed { volume: ObjectKey, policy: String, message: String },
        "pv-reclaiming" => Reclaiming { volume: ObjectKey },
        "pv-free" => Free {},
        "pv-retain" => Retain {},
        "pv-in-use" => InUse { volume: ObjectKey, claim: ObjectKey },
        "pv-delete-claim" => DeleteClaim { claim: ObjectKey },
    }
}

/// `None` if only a foreign finalizer is left to speak of.
pub(super) fn examine(cluster: &Cluster, persistent: &PersistentVolume) -> Option<Verdict> {
    let volume = key_of(persistent);
    let claim = claim_of(persistent);
    let phase = volume_phase(persistent);
    if persistent.metadata.is_terminating() {
        return leaving(cluster, persistent);
    }
    if let Some(claim) = claim.clone().filter(|_| matches!(phase, "Released" | "Failed")) {
        return Some(released(cluster, persistent, claim));
    }

    let problem = source::problem(cluster, &Source::persistent(persistent))
        .or_else(|| placement::unreachable(cluster, persistent));
    Some(problem.unwrap_or_else(|| {
        match (phase, claim) {
            ("Bound", Some(claim)) => {
                let namespace = claim.namespace.to_string();
                Verdict::healthy(Finding::Bound { volume, claim, namespace })
            }
            ("Available", _) => Verdict::healthy(Finding::Available {
                volume,
                size: capacity(persistent).to_string(),
            }),
            _ => Verdict::progressing(Finding::Pending { volume })
                .because_of(anywhere(ComponentName::KubeControllerManager)),
        }
    }))
}

/// The claim that the volume names, which need not exist.
pub(super) fn claim_of(volume: &PersistentVolume) -> Option<ObjectKey> {
    let reference = volume.spec.as_ref()?.claim_ref.as_ref()?;
    let namespace = reference.namespace.as_deref().unwrap_or_default();
    Some(ObjectKey::new(Kind::PersistentVolumeClaim, namespace, reference.name.as_deref()?))
}

pub(super) fn policy(volume: &PersistentVolume) -> &str {
    let spec = volume.spec.as_ref();
    spec.and_then(|spec| spec.persistent_volume_reclaim_policy.as_deref()).unwrap_or("Retain")
}

fn released(cluster: &Cluster, persistent: &PersistentVolume, claim: ObjectKey) -> Verdict {
    let volume = key_of(persistent);
    let field = Field::new(&volume, "/spec/claimRef");
    let free = Remedy::remove(Finding::Free {}, cluster, &field);

    if volume_phase(persistent) == "Failed" {
        let message = persistent.status.as_ref().and_then(|status| status.message.clone());
        let field = Field::new(&volume, "/spec/persistentVolumeReclaimPolicy");
        let policy = policy(persistent).to_owned();
        let finding =
            Finding::ReclaimFailed { volume, policy, message: message.unwrap_or_default() };
        return Verdict::unwell(finding)
            .at_field(field)
            .remedy(free)
            .remedy(Remedy::advice(Finding::Retain {}));
    }

    // A driver deletes the volumes that it has made, and those that name it.
    let has_driver = persistent.spec.as_ref().is_some_and(|spec| spec.csi.is_some())
        || persistent.metadata.annotation(well_known::PROVISIONED_BY_ANNOTATION).is_some();
    if policy(persistent) == "Delete" && has_driver {
        let problem = source::problem(cluster, &Source::persistent(persistent));
        return problem.unwrap_or_else(|| Verdict::progressing(Finding::Reclaiming { volume }));
    }
    Verdict::unwell(Finding::Released { volume, claim }).at_field(field).remedy(free)
}

fn leaving(cluster: &Cluster, persistent: &PersistentVolume) -> Option<Verdict> {
    let volume = key_of(persistent);
    let claim = claim_of(persistent).filter(|_| volume_phase(persistent) == "Bound");
    let Some((claim, object)) = claim.and_then(|key| cluster.object(&key).map(|it| (key, it)))
    else {
        let verdict = Verdict::progressing(Finding::Reclaiming { volume })
            .because_of(anywhere(ComponentName::KubeControllerManager));
        return has_only_own_finalizers(persistent).then_some(verdict);
    };

    let verdict = Verdict::unwell(Finding::InUse { volume: volume.clone(), claim: claim.clone() });
    if object.meta().is_terminating() {
        return Some(verdict.because_of(claim));
    }
    let root = claim::deletion_request(cluster, &volume);
    Some(verdict.rooted_in(root).remedy(Remedy::advice(Finding::DeleteClaim { claim })))
}

/// Like [`Remedy::set`], for a field that may be one of a bound volume. Its protection would keep
/// `kubectl replace --force` waiting for ever.
pub(super) fn rewrite(
    advice: impl Into<Message>,
    cluster: &Cluster,
    field: &Field,
    value: Value,
) -> Remedy {
    let key = &field.object;
    let volume = read::<PersistentVolume>(cluster, "", &key.name);
    let bound =
        volume.filter(|it| key.kind == Kind::PersistentVolume && volume_phase(it) == "Bound");
    let Some(volume) = bound else { return Remedy::set(advice, cluster, field, value) };

    // With any other policy the disk could go with the object.
    if policy(&volume) != "Retain" {
        return Remedy::advice(advice);
    }
    let filter = quoted(&format!("{} = {value} | del(.metadata.resourceVersion)", field.path()));
    let commands = [
        format!("{} -o json | jq {filter} > volume.json", kubectl("get", key)),
        format!("{} --wait=false", kubectl("delete", key)),
        format!(
            r#"{} --type=merge -p '{{"metadata":{{"finalizers":null}}}}'"#,
            kubectl("patch", key)
        ),
        "kubectl create -f volume.json".to_owned(),
    ];
    Remedy::commands(advice, commands.join("\n"))
}
