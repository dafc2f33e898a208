//! One volume of a Pod: mounted, or else the first thing in its way.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName};
use podlab_kubectl::words::quoted;
use podlab_model::core::{PersistentVolume, Volume};
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use serde_json::json;

use super::source::Source;
use super::{attachment, claim, driver, key_of, placement, source, space};
use crate::diagnosis::field_command;
use crate::diagnosis::lookup::{near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{anywhere, component_on};
use crate::diagnosis::remedy::Loss;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy, any_object};
use crate::volume_chain::{ChainStart, VolumeChain};

findings! {
    enum Finding {
        "volume-mounted" => Mounted { volume: String, node: String },
        "volume-unhindered" => Unhindered { volume: String },
        "volume-mounting" => Mounting { volume: String, node: String },
        "volume-claim-missing" => ClaimMissing { volume: String, claim: ObjectKey },
        "volume-claim-deleted" => ClaimDeleted { volume: String, claim: ObjectKey },
        "volume-claim-leaving" => ClaimLeaving { volume: String, claim: ObjectKey },
        "volume-claim-unusable" => ClaimUnusable { volume: String, claim: ObjectKey },
        "volume-claim-awaited" => ClaimAwaited { volume: String, claim: ObjectKey },
        "volume-use-claim" => UseClaim { claim: ObjectKey },
        "volume-create-claim" => CreateClaim {},
        "volume-recover-claim" => RecoverClaim { kept: ObjectKey },
    }
}

pub(in crate::diagnosis) fn examine(cluster: &Cluster, key: &ObjectKey, name: &str) -> Verdict {
    let Some(pod) = read::<Pod>(cluster, &key.namespace, &key.name) else {
        return any_object::examine_missing(cluster, key);
    };
    let mut volumes = pod.spec.volumes.iter().flatten();
    let Some(index) = volumes.position(|it| it.name == name || pod.volume_name(&it.name) == name)
    else {
        return Verdict::healthy(Finding::Unhindered { volume: name.into() });
    };

    let nodes = cluster.objects(Kind::Node);
    let start = ChainStart::Pod(Arc::clone(&pod), index);
    let chain = VolumeChain::new(&start, cluster, &nodes);
    let (_, volume) = chain.user.expect("the chain begins at a Pod");
    let field = Field::new(key, format!("/spec/volumes/{index}"));

    if is_mounted(cluster, &pod, volume) {
        let finding = Finding::Mounted { volume: name.into(), node: pod.node_name().into() };
        return space::full(&chain).unwrap_or_else(|| Verdict::healthy(finding));
    }
    obstacle(&chain, &pod, name, &field)
        .unwrap_or_else(|| Verdict::healthy(Finding::Unhindered { volume: name.into() }))
}

fn is_mounted(cluster: &Cluster, pod: &Pod, volume: &Volume) -> bool {
    let host = cluster.node(pod.node_name());
    let mut workers = host.into_iter().flat_map(|host| host.kubelet.workers());
    workers.any(|worker| {
        worker.pod.metadata.has_same_uid(&pod.metadata)
            && worker.volumes.mounted.contains_key(volume.name.as_str())
    })
}

fn obstacle(chain: &VolumeChain<'_>, pod: &Pod, name: &str, field: &Field) -> Option<Verdict> {
    // Such a Pod has given its volumes back, or is about to.
    if pod.is_terminal() || pod.metadata.is_terminating() {
        return None;
    }
    if let Some(verdict) = claim_problem(chain, pod, name, field) {
        return Some(verdict);
    }

    let cluster = chain.cluster;
    let (_, volume) = chain.user?;
    if pod.node_name().is_empty() {
        return placement::exclusive(chain, pod).or_else(|| placement::unplaced(chain, pod));
    }

    // The scheduler cares for every claim, the kubelet only for volumes that a container mounts.
    let inits = pod.spec.init_containers.iter().flatten();
    let containers = pod.spec.containers.iter().chain(inits);
    let mut mounts = containers.flat_map(|it| it.volume_mounts.iter().flatten());
    mounts.find(|mount| mount.name == volume.name)?;

    let source = match &chain.persistent {
        Some(persistent) => Source::persistent(persistent),
        None => Source::inline(volume, field)?,
    };
    let node = pod.node_name();
    let mounting = Finding::Mounting { volume: name.into(), node: node.into() };
    source::problem(cluster, &source)
        .or_else(|| source::problem_on(cluster, &source, node))
        .or_else(|| placement::misplaced(chain, pod))
        .or_else(|| {
            driver::node_problem(cluster, &chain.spec.as_ref()?.spec.csi.as_ref()?.driver, node)
        })
        .or_else(|| attachment::problem(chain, pod))
        .or_else(|| {
            Some(
                Verdict::progressing(mounting)
                    .because_of(component_on(ComponentName::Kubelet, node)),
            )
        })
}

fn claim_problem(chain: &VolumeChain<'_>, pod: &Pod, name: &str, field: &Field) -> Option<Verdict> {
    let cluster = chain.cluster;
    let claim_name = chain.claim_name.as_deref()?;
    let key = ObjectKey::new(Kind::PersistentVolumeClaim, pod.metadata.namespace(), claim_name);
    let volume = name.to_owned();
    let (_, source) = chain.user?;

    let Some(claim) = &chain.claim else {
        if source.ephemeral.is_none() {
            return Some(missing_claim(cluster, volume, key, field));
        }
        let verdict = Verdict::progressing(Finding::ClaimAwaited { volume, claim: key });
        return Some(verdict.because_of(anywhere(ComponentName::KubeControllerManager)));
    };

    if claim.metadata.is_terminating() {
        let verdict = Verdict::unwell(Finding::ClaimLeaving { volume, claim: key.clone() });
        return Some(verdict.because_of(key));
    }
    if claim::obstacle(cluster, claim).is_none() {
        return placement::bypassed(cluster, claim, pod);
    }
    let verdict = Verdict::unwell(Finding::ClaimUnusable { volume, claim: key.clone() });
    Some(verdict.because_of(key))
}

fn missing_claim(cluster: &Cluster, volume: String, key: ObjectKey, field: &Field) -> Verdict {
    if let Some(deletion) = Culprit::deletion(cluster, &key) {
        let remedy = new_claim(cluster, &key);
        let finding = Finding::ClaimDeleted { volume, claim: key };
        return Verdict::unwell(finding).rooted_in(deletion).remedy(remedy);
    }

    let field = field.child("persistentVolumeClaim").child("claimName");
    let verdict = Verdict::unwell(Finding::ClaimMissing { volume, claim: key.clone() })
        .note_if(any_object::near_note(cluster, &key))
        .at_field(field.clone());
    match near_miss(cluster, &key).filter(|near| near.namespace == key.namespace) {
        Some(near) => {
            let name = json!(&*near.name);
            verdict.remedy(Remedy::set(Finding::UseClaim { claim: near }, cluster, &field, name))
        }
        None => verdict.remedy(new_claim(cluster, &key)),
    }
}

/// If a volume has outlived the claim, the new claim gets that one, with its data.
fn new_claim(cluster: &Cluster, key: &ObjectKey) -> Remedy {
    let kept = cluster.all::<PersistentVolume>().into_iter().find(|volume| {
        let spec = volume.spec.as_ref();
        let policy = spec.and_then(|spec| spec.persistent_volume_reclaim_policy.as_deref());
        policy == Some("Retain") && super::persistent::claim_of(volume).as_ref() == Some(key)
    });

    let mut commands = Vec::new();
    let mut advice = Finding::CreateClaim {};
    let mut spec =
        json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}});
    if let Some((volume, own)) =
        kept.as_ref().and_then(|it| Some((key_of(&**it), it.spec.as_ref()?)))
    {
        spec = json!({
            "accessModes": own.access_modes,
            "resources": {"requests": own.capacity},
            "storageClassName": own.storage_class_name.as_deref().unwrap_or_default(),
            "volumeName": &*volume.name,
        });
        commands.extend(field_command::command(
            cluster,
            &Field::new(&volume, "/spec/claimRef"),
            None,
        ));
        advice = Finding::RecoverClaim { kept: volume };
    }

    let manifest = json!({
        "apiVersion": "v1",
        "kind": key.kind.name(),
        "metadata": {"name": &*key.name, "namespace": &*key.namespace},
        "spec": spec,
    });
    commands.push(format!("echo {} | kubectl create -f -", quoted(&manifest.to_string())));
    let remedy = Remedy::commands(advice, commands.join("\n"));
    if kept.is_some() { remedy } else { remedy.losing(Loss::Data {}) }
}
