//! API warnings for objects that are accepted.
//!
//! Source: the `WarningsOnCreate` and `WarningsOnUpdate` of `pkg/registry/*/strategy.go`. **Not
//! modelled:** warnings about non-canonical IP addresses, most deprecated volume types, and
//! overlapping paths in volumes.

mod pod;
pub(crate) mod unread;

use std::sync::Arc;

use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::{PersistentVolume, Service};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object, names, well_known};

use crate::admission::mountable_secrets;

use super::Template;
use super::custom_resource_definition::unrecognized_formats;

/// The warnings about a new object, or (with `old`) about a change.
#[must_use]
pub(crate) fn for_object(object: &Object, old: Option<&Object>) -> Vec<Arc<str>> {
    let mut warnings = Vec::new();
    if old.is_none() {
        warn_name(object, &mut warnings);
    }

    if matches!(object.kind(), Kind::Custom(_)) {
        warn_finalizers(object, old, &mut warnings);
    }

    // Template warnings are repeated only when the generation changes.
    let is_unchanged = old.is_some_and(|old| old.meta().generation == object.meta().generation);
    match object {
        Object::Pod(pod) => pod::collect("", pod.metadata.expanded(), &pod.spec, &mut warnings),
        Object::CustomResourceDefinition(one) => warn_formats(one, old, &mut warnings),
        Object::ServiceAccount(_) => warn_service_account(object, old, &mut warnings),
        Object::Service(one) => warn_service(one, &mut warnings),
        Object::PersistentVolume(one) => warn_volume(one, &mut warnings),
        Object::Ingress(one) if old.is_none() => warn_ingress(&one.metadata, &mut warnings),
        _ if is_unchanged => {}
        _ => {
            if let Some(template) = Template::of(object) {
                pod::collect(template.path, template.meta, template.spec, &mut warnings);
            }
        }
    }

    warnings.into_iter().map(Into::into).collect()
}

/// Source: `validateKubeFinalizerName` in `apiextensions-apiserver/pkg/registry/customresource`.
fn warn_finalizers(object: &Object, old: Option<&Object>, warnings: &mut Vec<String>) {
    for finalizer in object.meta().finalizers.iter().flatten() {
        let is_new = old.is_none_or(|old| !old.meta().has_finalizer(finalizer));
        if is_new && super::metadata::is_unqualified(finalizer) {
            let path = if finalizer.contains('.') { " including a path (/)" } else { "" };
            warnings.push(format!(
                "metadata.finalizers: {finalizer:?}: prefer a domain-qualified finalizer name{path} \
                 to avoid accidental conflicts with other finalizer writers"
            ));
        }
    }
}

/// Only formats that the change introduces get a warning.
fn warn_formats(
    definition: &CustomResourceDefinition,
    old: Option<&Object>,
    warnings: &mut Vec<String>,
) {
    let old = old.and_then(|old| old.get::<CustomResourceDefinition>());
    let known = old.map(|old| unrecognized_formats(old)).unwrap_or_default();
    for format in unrecognized_formats(definition) {
        if !known.contains(&format) {
            warnings.push(format!("unrecognized format {format:?}"));
        }
    }
}

fn warn_service_account(object: &Object, old: Option<&Object>, warnings: &mut Vec<String>) {
    let key = mountable_secrets::ANNOTATION;
    let is_annotated = |account: &Object| account.meta().annotation(key).is_some();
    if is_annotated(object) && !old.is_some_and(is_annotated) {
        warnings.push(format!(
            "metadata.annotations[{key}]: deprecated in v1.32+; prefer separate namespaces to \
             isolate access to mounted secrets"
        ));
    }
}

/// Names that become host names should be DNS labels.
fn warn_name(object: &Object, warnings: &mut Vec<String>) {
    let usage = match object {
        Object::Pod(_) => "this is used in the Pod's hostname",
        Object::Deployment(_)
        | Object::ReplicaSet(_)
        | Object::ReplicationController(_)
        | Object::Job(_)
        | Object::CronJob(_) => "this is used in Pod names and hostnames",
        _ => return,
    };

    let messages = names::dns1123_label(object.name());
    if !messages.is_empty() {
        let messages = messages.join(" ");
        warnings.push(format!(
            "metadata.name: {usage}, which can result in surprising behavior; a DNS label is \
             recommended: [{messages}]"
        ));
    }
}

/// Source: `pkg/api/service/warnings.go`.
fn warn_service(service: &Service, warnings: &mut Vec<String>) {
    let Some(spec) = &service.spec else { return };
    let has_balancer_ip = spec.load_balancer_ip.as_ref().is_some_and(|ip| !ip.is_empty());
    let has_external_name = spec.external_name.as_ref().is_some_and(|name| !name.is_empty());
    let has_external_ips = spec.external_ips.as_ref().is_some_and(|ips| !ips.is_empty());
    let is_external = spec.type_.as_deref() == Some("ExternalName");
    let is_headless = spec.cluster_ip.as_deref() == Some("None");

    if is_headless {
        let affinity = spec.session_affinity.as_deref().unwrap_or("None");
        let ignored = [
            (has_balancer_ip, "spec.loadBalancerIP"),
            (has_external_ips, "spec.externalIPs"),
            (affinity != "None", "spec.SessionAffinity"),
        ];
        for (is_set, field) in ignored {
            if is_set {
                warnings.push(format!("{field} is ignored for headless services"));
            }
        }
    }

    if has_external_ips && !is_headless && !is_external {
        warnings.push(
            "spec.externalIPs is deprecated and may no longer be implemented in some clusters"
                .into(),
        );
    }
    if is_external && has_external_ips {
        warnings.push("spec.externalIPs is ignored when spec.type is \"ExternalName\"".into());
    }
    if !is_external && has_external_name {
        warnings.push("spec.externalName is ignored when spec.type is not \"ExternalName\"".into());
    }
    if spec.traffic_distribution.as_deref() == Some("PreferClose") {
        warnings.push(
            "spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\""
                .into(),
        );
    }
}

/// Source: `pkg/api/persistentvolume/util.go`.
fn warn_volume(volume: &PersistentVolume, warnings: &mut Vec<String>) {
    let policy =
        volume.spec.as_ref().and_then(|spec| spec.persistent_volume_reclaim_policy.as_deref());
    if policy == Some("Recycle") {
        warnings.push(
            "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. \
             Instead, the recommended approach is to use dynamic provisioning."
                .into(),
        );
    }
}

fn warn_ingress(meta: &ObjectMeta, warnings: &mut Vec<String>) {
    const CLASS: &str = well_known::INGRESS_CLASS_ANNOTATION;
    if meta.annotation(CLASS).is_some() {
        warnings.push(format!(
            "annotation \"{CLASS}\" is deprecated, please use 'spec.ingressClassName' instead"
        ));
    }
}

#[cfg(test)]
mod tests;
