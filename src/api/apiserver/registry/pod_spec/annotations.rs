//! The annotations of a Pod or a template that the API server knows: those of mirror Pods and the
//! deletion cost, and the ones that preceded the fields for tolerations, seccomp and AppArmor.

use std::collections::BTreeMap;

use podlab_model::core::{AppArmorProfile, PodSpec, SeccompProfile, Toleration};
use podlab_model::{Meta, Pod, well_known};

use super::{is_windows, security_context, toleration, visit_containers};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::volume::validate_descending_path;

type Annotations = BTreeMap<String, String>;

const MIRROR: &str = well_known::MIRROR_POD_ANNOTATION;
const DELETION_COST: &str = "controller.kubernetes.io/pod-deletion-cost";
const TOLERATIONS: &str = "scheduler.alpha.kubernetes.io/tolerations";
const POD_SECCOMP: &str = "seccomp.security.alpha.kubernetes.io/pod";
/// These two are followed by the name of a container.
const SECCOMP_PREFIX: &str = "container.seccomp.security.alpha.kubernetes.io/";
const APPARMOR_PREFIX: &str = "container.apparmor.security.beta.kubernetes.io/";

/// A seccomp or AppArmor profile, in the terms of the fields.
#[derive(Clone, Copy)]
struct Profile<'a> {
    type_: &'a str,
    localhost: Option<&'a str>,
}

impl<'a> Profile<'a> {
    fn from_apparmor_annotation(value: &'a str) -> Option<Self> {
        match value {
            "unconfined" => Some(Self { type_: "Unconfined", localhost: None }),
            "runtime/default" => Some(Self { type_: "RuntimeDefault", localhost: None }),
            _ => Some(Self {
                type_: "Localhost",
                localhost: Some(value.strip_prefix("localhost/")?),
            }),
        }
    }

    fn from_seccomp_annotation(value: &'a str) -> Option<Self> {
        let value = if value == "docker/default" { "runtime/default" } else { value };
        Self::from_apparmor_annotation(value)
    }

    /// Requires this profile of a field to be the one that an annotation names.
    fn require_match(self, named: Option<Self>, what: &str, field: Path<'_>, errors: &mut Errors) {
        // An unknown type has been reported already.
        if !security_context::PROFILE_TYPES.contains(&self.type_) {
            return;
        }

        match named.filter(|named| named.type_ == self.type_) {
            None => {
                let detail = format!("{what} type in annotation and field must match");
                errors.forbidden(field.child("type"), &detail);
            }
            Some(named) if named.localhost.is_some() && named.localhost != self.localhost => {
                let detail = format!("{what} profile in annotation and field must match");
                errors.forbidden(field.child("localhostProfile"), &detail);
            }
            Some(_) => {}
        }
    }
}

/// `field` is the path of the annotations. Source: `ValidatePodSpecificAnnotations`.
#[expect(clippy::disallowed_fields, reason = "the spec is a template or complete")]
pub(in crate::registry) fn validate(
    annotations: &Annotations,
    spec: &PodSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if let Some(value) = annotations.get(MIRROR)
        && spec.node_name.as_ref().is_none_or(String::is_empty)
    {
        let detail = "must set spec.nodeName if mirror pod annotation is set";
        errors.invalid(field.key(MIRROR), value.as_str(), detail);
    }

    if let Some(text) = annotations.get(TOLERATIONS).filter(|text| !text.is_empty()) {
        match serde_json::from_str::<Option<Vec<Toleration>>>(text) {
            Ok(all) => {
                toleration::validate(&all.unwrap_or_default(), field.child(TOLERATIONS), errors);
            }
            Err(error) => errors.invalid(field, TOLERATIONS, error),
        }
    }

    if let Some(cost) = annotations.get(DELETION_COST).filter(|cost| !is_plain_integer(cost)) {
        errors.invalid(field.key(DELETION_COST), cost.as_str(), "must be a 32bit integer");
    }

    for (key, value) in annotations {
        if key == POD_SECCOMP || key.starts_with(SECCOMP_PREFIX) {
            let field = field.child(key);
            match Profile::from_seccomp_annotation(value).map(|profile| profile.localhost) {
                Some(Some(path)) => validate_descending_path(path, field, errors),
                Some(None) => {}
                None => errors.invalid(field, value.as_str(), "must be a valid seccomp profile"),
            }
        }
    }

    for (key, value) in annotations {
        let Some(name) = key.strip_prefix(APPARMOR_PREFIX) else { continue };
        let mut is_found = false;
        visit_containers(spec, field, &mut |container, _| is_found |= container.name == name);
        if !is_found {
            errors.invalid(field.key(key), name, "container not found");
        }

        if !value.is_empty() && Profile::from_apparmor_annotation(value).is_none() {
            let detail = format!("invalid AppArmor profile name: {value:?}");
            errors.invalid(field.key(key), value.as_str(), detail);
        }
    }
}

/// Without a plus sign or a leading zero. Source: `GetDeletionCostFromPodAnnotations`.
fn is_plain_integer(text: &str) -> bool {
    text == "0" || !text.starts_with(['+', '0']) && text.parse::<i32>().is_ok()
}

/// An annotation and a field that both name a profile must agree. `field` is the spec's path.
/// Source: `validateSeccompAnnotationsAndFields`,
/// `validateAppArmorAnnotationsAndFieldsMatchOnCreate`.
pub(in crate::registry) fn validate_profiles_match(
    annotations: &Annotations,
    spec: &PodSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let of_pod = spec.security_context.as_ref();
    if let Some(profile) = of_pod.and_then(|context| context.seccomp_profile.as_ref()) {
        require_seccomp_match(profile, annotations.get(POD_SECCOMP), field, errors);
    }
    visit_containers(spec, field, &mut |container, field| {
        let own = container.security_context.as_ref();
        if let Some(profile) = own.and_then(|context| context.seccomp_profile.as_ref()) {
            let value = of_container(annotations, SECCOMP_PREFIX, &container.name);
            require_seccomp_match(profile, value, field, errors);
        }
    });

    if is_windows(spec) {
        return;
    }
    visit_containers(spec, field, &mut |container, field| {
        let own = container.security_context.as_ref().and_then(|it| it.app_armor_profile.as_ref());
        if let Some(profile) = own.or_else(|| of_pod?.app_armor_profile.as_ref())
            && let Some(value) = of_container(annotations, APPARMOR_PREFIX, &container.name)
        {
            let localhost = profile.localhost_profile.as_deref();
            let named = Profile::from_apparmor_annotation(value);
            let field = field.child("securityContext.appArmorProfile");
            Profile { type_: &profile.type_, localhost }
                .require_match(named, "apparmor", field, errors);
        }
    });
}

/// `field` is the path of the spec or container that has the profile.
fn require_seccomp_match(
    profile: &SeccompProfile,
    annotation: Option<&String>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let Some(value) = annotation else { return };
    let localhost = profile.localhost_profile.as_deref();
    let named = Profile::from_seccomp_annotation(value);
    let field = field.child("securityContext.seccompProfile");
    Profile { type_: &profile.type_, localhost }.require_match(named, "seccomp", field, errors);
}

fn of_container<'a>(annotations: &'a Annotations, prefix: &str, name: &str) -> Option<&'a String> {
    let mut all = annotations.iter();
    all.find(|(key, _)| key.strip_prefix(prefix) == Some(name)).map(|(_, value)| value)
}

/// The annotations of AppArmor and of a mirror Pod are immutable. Source:
/// `ValidatePodSpecificAnnotationUpdates`.
pub(in crate::registry) fn validate_update(
    new: Option<&Annotations>,
    old: Option<&Annotations>,
    errors: &mut Errors,
) {
    let mut forbid = |key: &str, change: &str| {
        let what = match key {
            MIRROR => "mirror pod annotation",
            _ if key.starts_with(APPARMOR_PREFIX) => "AppArmor annotations",
            _ => return,
        };
        let detail = format!("may not {change} {what}");
        errors.forbidden(format_args!("metadata.annotations[{key}]"), &detail);
    };

    for (key, value) in old.into_iter().flatten() {
        if new.and_then(|new| new.get(key)) != Some(value) {
            forbid(key, "remove or update");
        }
    }
    for (key, _) in new.into_iter().flatten() {
        if !old.is_some_and(|old| old.contains_key(key)) {
            forbid(key, "add");
        }
    }
}

/// Gives a container without an AppArmor profile the one that its annotation names, since the
/// kubelet reads only the fields. Source: `applyAppArmorVersionSkew`.
pub(in crate::registry) fn copy_apparmor_to_fields(pod: &mut Pod) {
    let annotations = pod.metadata.common().annotations.as_ref();
    let has_any = |all: &&Annotations| all.keys().any(|key| key.starts_with(APPARMOR_PREFIX));
    let Some(annotations) = annotations.filter(has_any).cloned() else { return };
    if is_windows(&pod.spec) {
        return;
    }

    let spec = pod.spec_mut();
    let of_pod = spec.security_context.as_ref().and_then(|it| it.app_armor_profile.as_ref());
    for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut().flatten()) {
        let value = of_container(&annotations, APPARMOR_PREFIX, &container.name);
        let Some(named) = value.and_then(|value| Profile::from_apparmor_annotation(value)) else {
            continue;
        };
        let profile = AppArmorProfile {
            type_: named.type_.to_owned(),
            localhost_profile: named.localhost.map(str::to_owned),
        };

        // The rules for the field are stricter than those for the annotation.
        let mut errors = Errors::default();
        security_context::validate_apparmor(Some(&profile), Path::new(""), &mut errors);
        if errors.is_empty() && of_pod != Some(&profile) {
            let context = container.security_context.get_or_insert_default();
            context.app_armor_profile.get_or_insert(profile);
        }
    }
}
