//! The identity of a StatefulSet's Pod: ordinal, name, labels and claims.
//!
//! Models `pkg/controller/statefulset/stateful_set_utils.go`.

use podlab_model::apps::StatefulSet;
use podlab_model::core::{
    PersistentVolumeClaim, PersistentVolumeClaimVolumeSource, PodTemplateSpec, Volume,
};
use podlab_model::{Kind, Meta, Pod, well_known};

use crate::controller_history::REVISION_LABEL;
use crate::pod_template::PodTemplate;

const POD_INDEX: &str = "apps.kubernetes.io/pod-index";

/// The ordinal of a Pod; `None` if the Pod does not belong to the set.
#[must_use]
pub fn ordinal(set: &StatefulSet, pod: &Pod) -> Option<i32> {
    let (parent, number) = pod.metadata.name().rsplit_once('-')?;
    number.parse().ok().filter(|_| parent == set.metadata.name())
}

#[must_use]
pub(crate) fn pod_name(set: &StatefulSet, ordinal: i32) -> String {
    format!("{}-{ordinal}", set.metadata.name())
}

/// The Pod with this ordinal and revision.
#[must_use]
pub fn pod(set: &StatefulSet, ordinal: i32, template: &PodTemplateSpec, revision: &str) -> Pod {
    let mut pod = PodTemplate::new(template, Kind::StatefulSet, &set.metadata).pod();
    let name = pod_name(set, ordinal);
    pod.metadata.make_mut().generate_name = Some(format!("{}-", set.metadata.name()));
    pod.metadata.make_mut().name = Some(name.clone());

    let labels = pod.metadata.make_mut().labels.get_or_insert_default();
    labels.insert(well_known::STATEFUL_SET_POD_NAME_LABEL.into(), name.clone());
    labels.insert(POD_INDEX.into(), ordinal.to_string());
    labels.insert(REVISION_LABEL.into(), revision.to_owned());

    // With the headless Service, these give the Pod its stable DNS name, `HOSTNAME.SUBDOMAIN`.
    let service = set.spec.as_ref().and_then(|spec| spec.service_name.clone());
    let claims = claims(set, ordinal);
    let spec = pod.spec_mut();
    spec.hostname = Some(name);
    spec.subdomain = service.filter(|service| !service.is_empty());
    if !claims.is_empty() {
        mount(spec.volumes.get_or_insert_default(), set, &claims);
    }
    pod
}

/// The Pod with the labels and volumes of its identity; `None` when it has them. The API server
/// refuses other volumes, so an adopted Pod without them blocks the set. Source: `identityMatches`,
/// `storageMatches`.
pub(super) fn repaired(set: &StatefulSet, pod: &Pod, ordinal: i32) -> Option<Pod> {
    let name = pod_name(set, ordinal);
    let has_label = pod.metadata.name() == name
        && pod.metadata.label(well_known::STATEFUL_SET_POD_NAME_LABEL) == Some(&name);
    let has_volumes = has_volumes(set, pod, ordinal);
    if has_label && has_volumes {
        return None;
    }

    let mut pod = pod.clone();
    if !has_label {
        // For a Pod such as `db-01` this updates `db-1`, which fails.
        pod.metadata.make_mut().name = Some(name.clone());
        let labels = pod.metadata.make_mut().labels.get_or_insert_default();
        labels.insert(well_known::STATEFUL_SET_POD_NAME_LABEL.into(), name);
        labels.insert(POD_INDEX.into(), ordinal.to_string());
    }
    if !has_volumes {
        mount(pod.spec_mut().volumes.get_or_insert_default(), set, &claims(set, ordinal));
    }
    Some(pod)
}

/// Whether the Pod has a volume for each of its claims.
pub(super) fn has_volumes(set: &StatefulSet, pod: &Pod, ordinal: i32) -> bool {
    templates(set).all(|template| {
        let name = template.metadata.name();
        let claim = format!("{name}-{}", pod_name(set, ordinal));
        pod.spec.volumes.iter().flatten().any(|volume| {
            let source = volume.persistent_volume_claim.as_ref();
            volume.name == name && source.is_some_and(|source| source.claim_name == claim)
        })
    })
}

/// The templates of the claims. Of several with one name, the last one counts.
fn templates(set: &StatefulSet) -> impl Iterator<Item = &PersistentVolumeClaim> {
    let all = set.spec.as_ref().and_then(|spec| spec.volume_claim_templates.as_deref());
    let all = all.unwrap_or_default();
    all.iter().enumerate().filter_map(move |(index, template)| {
        let mut later = all[index + 1..].iter();
        later.all(|other| other.metadata.name != template.metadata.name).then_some(template)
    })
}

/// Puts the volumes of the claims first. They replace volumes with the same name.
fn mount(volumes: &mut Vec<Volume>, set: &StatefulSet, claims: &[PersistentVolumeClaim]) {
    let mut of_claims = Vec::new();
    for (template, claim) in templates(set).zip(claims) {
        volumes.retain(|volume| volume.name != template.metadata.name());
        let source = PersistentVolumeClaimVolumeSource {
            claim_name: claim.metadata.name().to_owned(),
            read_only: None,
        };
        of_claims.push(Volume {
            name: template.metadata.name().to_owned(),
            persistent_volume_claim: Some(source),
            ..Volume::default()
        });
    }
    volumes.splice(..0, of_claims);
}

/// The claims of the Pod with this ordinal, in the order of their templates.
#[must_use]
pub fn claims(set: &StatefulSet, ordinal: i32) -> Vec<PersistentVolumeClaim> {
    let Some(spec) = &set.spec else { return Vec::new() };

    let mut claims = Vec::new();
    for template in templates(set) {
        let mut claim = template.clone();
        claim.status = None;

        // The name depends only on the ordinal, so a new Pod finds the data of its predecessor.
        claim.metadata.name =
            Some(format!("{}-{}", template.metadata.name(), pod_name(set, ordinal)));
        claim.metadata.namespace = Some(set.metadata.namespace().to_owned());

        let labels = claim.metadata.labels.get_or_insert_default();
        labels.extend(spec.selector.match_labels.clone().unwrap_or_default());
        claims.push(claim);
    }
    claims
}

#[must_use]
pub fn revision(pod: &Pod) -> &str {
    pod.metadata.label(REVISION_LABEL).unwrap_or_default()
}
