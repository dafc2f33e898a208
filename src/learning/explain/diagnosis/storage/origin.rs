//! The template from which a claim was made: that of a StatefulSet, or of an ephemeral volume.

use podlab_cluster::Cluster;
use podlab_model::apps::StatefulSet;
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::{Kind, Meta, ObjectKey, Pod, claim};

use super::key_of;
use crate::diagnosis::lookup::{in_namespace, kubectl, pod_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Change;
use crate::diagnosis::verdict::{Because, Verdict};
use crate::diagnosis::{Culprit, Field};

findings! {
    enum Finding {
        "claim-from-template" => FromTemplate { claim: ObjectKey, owner: ObjectKey },
        "claim-set-steps-aside" => SetStepsAside { set: ObjectKey },
    }
}

/// Adapts the verdict on a claim to the template from which it was made, if there is one.
pub(super) fn lift(cluster: &Cluster, claim: &PersistentVolumeClaim, verdict: Verdict) -> Verdict {
    let Some(template) = template_of(cluster, claim) else { return verdict };
    let key = key_of(claim);
    let verdict = with_root_in_template(cluster, &key, &template, verdict);
    if template.object.kind != Kind::StatefulSet {
        return verdict;
    }
    replacing_without_set(&key, &template.object, verdict)
}

/// Moves a root in the claim to the field of its template, if that has the same value.
fn with_root_in_template(
    cluster: &Cluster,
    claim: &ObjectKey,
    template: &Field,
    verdict: Verdict,
) -> Verdict {
    let Because::Root(Culprit::Field(field)) = &verdict.because else { return verdict };
    if field.object != *claim {
        return verdict;
    }

    let written = Field::new(&template.object, format!("{}{}", template.pointer, field.pointer));
    if written.value(cluster) != field.value(cluster) {
        return verdict;
    }
    let owner = written.source(cluster).object;
    verdict.note(Finding::FromTemplate { claim: claim.clone(), owner }).at_field(written)
}

/// A StatefulSet creates the claim of a pending Pod again before `kubectl replace` does. So the set
/// is deleted, without its Pods, while a remedy replaces the claim.
fn replacing_without_set(claim: &ObjectKey, set: &ObjectKey, mut verdict: Verdict) -> Verdict {
    let replacement = format!("{} -o json | ", kubectl("get", claim));
    let file = format!("statefulset-{}.json", set.name);

    let mut replaces = false;
    for remedy in &mut verdict.remedies {
        if let Some(Change::Commands(commands)) = &mut remedy.change
            && commands.contains(&replacement)
        {
            let (get, delete) = (kubectl("get", set), kubectl("delete", set));
            *commands = format!(
                "{get} -o json > {file}\n{delete} --cascade=orphan\n{commands}\nkubectl create -f {file}"
            );
            replaces = true;
        }
    }
    verdict.note_if(replaces.then(|| Finding::SetStepsAside { set: set.clone() }))
}

fn template_of(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Option<Field> {
    let name = claim.metadata.name();
    let namespace = claim.metadata.namespace();
    let owner =
        claim.metadata.controller().and_then(|it| read::<Pod>(cluster, namespace, &it.name));
    if let Some(pod) = owner {
        let mut volumes = pod.spec.volumes.iter().flatten();
        let index = volumes.position(|volume| {
            volume.ephemeral.is_some() && claim::name_for(&pod, volume).as_deref() == Some(name)
        });
        if let Some(index) = index {
            let pointer = format!("/spec/volumes/{index}/ephemeral/volumeClaimTemplate");
            return Some(Field::new(&pod_key(&pod), pointer));
        }
    }

    // The claims of a StatefulSet are named TEMPLATE-SET-ORDINAL.
    let (stem, _) = name.rsplit_once('-').filter(|(_, ordinal)| ordinal.parse::<u32>().is_ok())?;
    in_namespace::<StatefulSet>(cluster, namespace).iter().find_map(|set| {
        let wanted = stem.strip_suffix(set.metadata.name())?.strip_suffix('-')?;
        let mut templates = set.spec.as_ref()?.volume_claim_templates.iter().flatten();
        let index = templates.position(|template| template.metadata.name() == wanted)?;
        Some(Field::new(&key_of(&**set), format!("/spec/volumeClaimTemplates/{index}")))
    })
}
