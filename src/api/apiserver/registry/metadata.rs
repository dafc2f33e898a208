//! `ObjectMeta`: server-populated fields and validation.
//!
//! Source: `apimachinery/pkg/api/validation/objectmeta.go`, `apiserver/pkg/registry/rest/meta.go`.

use podlab_engine::{SimTime, Stream};
use podlab_model::metav1::{ObjectMeta, OwnerReference};
use podlab_model::{Kind, Meta, Object, names, time};

use crate::field_errors::Errors;
use crate::field_path::Path;

/// Returns one message per violated naming rule.
pub(super) type NameRule = fn(&str) -> Vec<String>;

/// Limit on the total size of keys and values, in bytes. Source: `TotalAnnotationSizeLimitB`.
const ANNOTATIONS_SIZE_MAX: usize = 256 * 1024;
/// Lengths of the prefix and the random suffix of a generated name. Source:
/// `storage/names/generate.go`.
const GENERATED_BASE_MAX: usize = 58;
const GENERATED_SUFFIX_LENGTH: usize = 5;
/// Finalizers that need no domain. Source: `metav1.FinalizerOrphanDependents`,
/// `FinalizerDeleteDependents`, `core.FinalizerKubernetes`.
const STANDARD_FINALIZERS: [&str; 3] = ["kubernetes", "orphan", "foregroundDeletion"];

fn has_empty(meta: &ObjectMeta) -> bool {
    meta.labels.as_ref().is_some_and(|all| all.is_empty())
        || meta.annotations.as_ref().is_some_and(|all| all.is_empty())
        || meta.finalizers.as_ref().is_some_and(|all| all.is_empty())
        || meta.owner_references.as_ref().is_some_and(|all| all.is_empty())
}

/// Removes empty lists and maps, as `omitempty` does.
pub(super) fn drop_empty(object: &mut Object) {
    if !has_empty(object.common()) {
        return;
    }

    let meta = object.meta_mut();
    meta.labels.take_if(|all| all.is_empty());
    meta.annotations.take_if(|all| all.is_empty());
    meta.finalizers.take_if(|all| all.is_empty());
    meta.owner_references.take_if(|all| all.is_empty());
}

/// Sets the uid, the creation time and, with `generateName`, the name.
pub(crate) fn fill_for_create(meta: &mut ObjectMeta, now: SimTime, random: &mut Stream) {
    fill_with_uid(meta, now, random.uuid());

    if meta.name().is_empty()
        && let Some(prefix) = meta.generate_name.as_deref().filter(|prefix| !prefix.is_empty())
    {
        meta.name = Some(generate_name(prefix, random));
    }
}

/// Sets the uid and the creation time, and clears what else only the server may set.
pub(crate) fn fill_with_uid(meta: &mut ObjectMeta, now: SimTime, uid: String) {
    meta.creation_timestamp = Some(time::time(now));
    meta.uid = Some(uid);
    meta.deletion_timestamp = None;
    meta.deletion_grace_period_seconds = None;
    meta.self_link = None;
    meta.resource_version = None;
    meta.managed_fields = None;
}

pub(crate) fn generate_name(prefix: &str, random: &mut Stream) -> String {
    let end = prefix.char_indices().nth(GENERATED_BASE_MAX).map_or(prefix.len(), |(at, _)| at);
    [&prefix[..end], &random.name_suffix(GENERATED_SUFFIX_LENGTH)].concat()
}

/// The name for error messages: the `generateName` prefix if the name has not been generated yet.
pub(crate) fn display_name(meta: &ObjectMeta) -> &str {
    if meta.name().is_empty() {
        meta.generate_name.as_deref().unwrap_or_default()
    } else {
        meta.name()
    }
}

/// `validate_name` is the kind's [rule for names](super::Strategy::validate_name).
pub(super) fn validate(object: &Object, validate_name: NameRule, errors: &mut Errors) {
    let meta = object.meta();
    if let Some(prefix) = meta.generate_name.as_deref().filter(|prefix| !prefix.is_empty()) {
        let messages = validate_name(&names::mask_trailing_dash(prefix));
        errors.all_invalid("metadata.generateName", prefix, messages);
    }
    if meta.name().is_empty() {
        errors.required("metadata.name", "name or generateName is required");
    } else {
        errors.all_invalid("metadata.name", meta.name(), validate_name(meta.name()));
    }

    if object.kind().is_namespaced() {
        if meta.namespace().is_empty() {
            errors.required("metadata.namespace", "");
        } else {
            errors.all_invalid(
                "metadata.namespace",
                meta.namespace(),
                names::dns1123_label(meta.namespace()),
            );
        }
    }

    errors.non_negative("metadata.generation", meta.generation);
    validate_labels_and_annotations(meta, Path::new("metadata"), errors);
    validate_owners(meta, errors);
    validate_finalizers(meta, errors);
    validate_finalizer_domains(object, errors);
}

/// The template of a claim may have nothing but labels and annotations. Source:
/// `ValidateTemplateObjectMeta`.
pub(super) fn validate_of_claim_template(meta: &ObjectMeta, field: Path<'_>, errors: &mut Errors) {
    validate_labels_and_annotations(meta, field, errors);

    let rest = ObjectMeta { labels: None, annotations: None, ..meta.clone() };
    for name in serde_json::json!(rest).as_object().into_iter().flat_map(|fields| fields.keys()) {
        errors.forbidden(field.child(name), "cannot be set");
    }
}

pub(super) fn validate_update(new: &ObjectMeta, old: &ObjectMeta, errors: &mut Errors) {
    // Otherwise a deletion could be held up for ever.
    if old.deletion_timestamp.is_some() {
        let added: Vec<_> = new
            .finalizers
            .iter()
            .flatten()
            .filter(|one| !old.has_finalizer(one))
            .map(|one| format!("{one:?}"))
            .collect();
        if !added.is_empty() {
            let detail = format!(
                "no new finalizers can be added if the object is being deleted, found new \
                 finalizers []string{{{}}}",
                added.join(", ")
            );
            errors.forbidden("metadata.finalizers", &detail);
        }
    }

    // The stored labels and annotations are known to be valid.
    if new.labels != old.labels || new.annotations != old.annotations {
        validate_labels_and_annotations(new, Path::new("metadata"), errors);
    }
    validate_owners(new, errors);
    validate_finalizers(new, errors);
}

pub(super) fn validate_labels_and_annotations(
    meta: &ObjectMeta,
    field: Path<'_>,
    errors: &mut Errors,
) {
    validate_labels(field.child("labels"), meta.label_map(), errors);

    let field = field.child("annotations");
    let mut size = 0;
    for (key, value) in meta.annotations.iter().flatten() {
        size += key.len() + value.len();
        errors.all_invalid(field, key, names::label_key(&key.to_lowercase()));
    }
    if size > ANNOTATIONS_SIZE_MAX {
        errors.too_long(field, ANNOTATIONS_SIZE_MAX);
    }
}

pub(super) fn validate_labels(
    field: impl std::fmt::Display + Copy,
    labels: &std::collections::BTreeMap<String, String>,
    errors: &mut Errors,
) {
    for (key, value) in labels {
        if !is_trivially_valid(key) {
            errors.all_invalid(field, key, names::label_key(key));
        }
        if !is_trivially_valid(value) {
            errors.all_invalid(field, value, names::label_value(value));
        }
    }
}

/// Fast path: a short string of lower-case letters and digits is a valid label key and value.
fn is_trivially_valid(text: &str) -> bool {
    (1..=names::LABEL_LENGTH_MAX).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
}

/// Source: `ValidateOwnerReferences`. Its error paths have no list index.
fn validate_owners(meta: &ObjectMeta, errors: &mut Errors) {
    const FIELD: &str = "metadata.ownerReferences";
    let mut first: Option<&OwnerReference> = None;
    for owner in meta.owners() {
        let required = [
            ("apiVersion", &owner.api_version, "version must not be empty"),
            ("kind", &owner.kind, "must not be empty"),
            ("name", &owner.name, "must not be empty"),
            ("uid", &owner.uid, "must not be empty"),
        ];
        for (name, value, detail) in required.into_iter().filter(|(_, value, _)| value.is_empty()) {
            errors.invalid(format_args!("{FIELD}.{name}"), value.as_str(), detail);
        }

        if (owner.api_version.as_str(), owner.kind.as_str()) == ("v1", "Event") {
            errors.invalid_preformatted(
                FIELD,
                &owner_json(owner),
                "/v1, Kind=Event is disallowed from being an owner",
            );
        }

        if owner.controller != Some(true) {
            continue;
        }
        match first {
            None => first = Some(owner),
            Some(first) => {
                let [first, this] = [first, owner].map(|one| format!("{}/{}", one.kind, one.name));
                let all: Vec<_> = meta.owners().iter().map(owner_json).collect();
                let rule = "Only one reference can have Controller set to true";
                let detail = format!("{rule}. Found \"true\" in references for {first} and {this}");
                errors.invalid_preformatted(FIELD, &format!("[{}]", all.join(",")), detail);
            }
        }
    }
}

/// A reference with its fields in the order in which Go declares them.
fn owner_json(owner: &OwnerReference) -> String {
    let value = serde_json::json!(owner);
    let fields = ["apiVersion", "kind", "name", "uid", "controller", "blockOwnerDeletion"];
    let fields: Vec<_> = fields
        .iter()
        .filter_map(|name| Some(format!("\"{name}\":{}", value.get(*name)?)))
        .collect();
    format!("{{{}}}", fields.join(","))
}

/// Whether a finalizer lacks the domain that all but Kubernetes' own should have.
pub(super) fn is_unqualified(finalizer: &str) -> bool {
    !finalizer.contains('/') && !STANDARD_FINALIZERS.contains(&finalizer)
}

fn validate_finalizers(meta: &ObjectMeta, errors: &mut Errors) {
    let finalizers = meta.finalizers.as_deref().unwrap_or_default();
    for finalizer in finalizers {
        errors.all_invalid("metadata.finalizers", finalizer, names::label_key(finalizer));
    }

    if meta.has_finalizer("orphan") && meta.has_finalizer("foregroundDeletion") {
        let all = serde_json::json!(finalizers);
        let detail = "finalizer orphan and foregroundDeletion cannot be both set";
        errors.invalid("metadata.finalizers", all, detail);
    }
}

/// This rule is in the package of the core kinds, which some others do not use.
pub(super) fn validate_finalizer_domains(object: &Object, errors: &mut Errors) {
    let is_exempt = matches!(
        object.kind(),
        Kind::Custom(_)
            | Kind::APIService
            | Kind::CustomResourceDefinition
            | Kind::Lease
            | Kind::RuntimeClass
    );
    if is_exempt {
        return;
    }

    for (index, name) in object.common().finalizers.iter().flatten().enumerate() {
        validate_finalizer_domain(name, Path::new("metadata.finalizers").index(index), errors);
    }
}

/// Source: `validateKubeFinalizerName`.
pub(super) fn validate_finalizer_domain(name: &str, field: Path<'_>, errors: &mut Errors) {
    if is_unqualified(name) {
        let detail = "name is neither a standard finalizer name nor is it fully qualified";
        errors.invalid(field, name, detail);
    }
}
