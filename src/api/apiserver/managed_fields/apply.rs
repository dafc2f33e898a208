//! Server-side apply: merges a configuration into the live object, prunes fields that are no longer
//! applied, and detects conflicts.
//!
//! Source: `structured-merge-diff/merge/update.go`,
//! `managedfields/internal/{structuredmerge,lastappliedmanager,
//! lastappliedupdater,skipnonapplied}.go`.

use podlab_engine::SimTime;
use podlab_model::fields::{Comparison, FieldSet, MergeSchema, gather, merge, remove, validate};
use podlab_model::{Kind, Meta, Object, json_text, well_known};
use serde_json::Value;

use super::conflict::{Conflict, conflict_status};
use super::manager::{Managers, Operation, OwnedFields, entry_time};
use super::update::{WriteTarget, strip_unmanaged, to_go_value, zero_value};
use crate::decode;
use crate::status::{Reason, Status};

/// kubectl's default field manager, which may take over fields written by client-side apply.
const KUBECTL: &str = "kubectl";
/// The manager assigned to existing fields when an object without managed fields is first applied.
const BEFORE_FIRST_APPLY: &str = "before-first-apply";

#[derive(Clone, Copy, Debug)]
pub(crate) struct ApplyRequest<'a> {
    pub(crate) configuration: &'a Value,
    pub(crate) manager: &'a str,
    pub(crate) force: bool,
    pub(crate) kind: Kind,
    pub(crate) subresource: &'a str,
    pub(crate) now: SimTime,
}

/// Returns the resulting object and its managers. `live` is `None` if the object does not exist.
///
/// # Errors
/// 400 for an invalid configuration, 500 for unknown fields, 409 for conflicts with other managers.
pub(crate) fn apply(
    live: Option<&Object>,
    managers: Managers,
    request: ApplyRequest<'_>,
) -> Result<(Value, Managers), Box<Status>> {
    request.validate_configuration()?;

    let shape = request.target().shape();
    // `before` has Go's zero values and serves for comparing; `raw` is what is merged into.
    let before = live.map_or_else(|| zero_value(shape), |live| to_go_value(live, shape));
    let raw = live.map_or_else(|| Value::Object(serde_json::Map::new()), Object::to_value);

    // Without managers, nobody would own the existing fields, and the apply could not conflict.
    let mut managers = managers;
    if managers.is_empty() && live.is_some() {
        managers = managers.after_update(
            &zero_value(shape),
            &before,
            BEFORE_FIRST_APPLY,
            request.target(),
            Some(entry_time(request.now)),
        );
    }

    let outcome = request.try_merge(&raw, &before, managers.clone(), request.force);
    let outcome = match outcome {
        // kubectl may take over what it applied client-side before, so that switching to
        // server-side apply causes no conflicts.
        Err(mut conflicts) if request.manager == KUBECTL => {
            let allowed = live
                .and_then(|live| client_side_applied_fields(live, &before, shape, request.kind));
            if let Some(allowed) = allowed {
                conflicts.retain(|conflict| !allowed.contains(&conflict.path));
            }
            if conflicts.is_empty() {
                request.try_merge(&raw, &before, managers, true)
            } else {
                Err(conflicts)
            }
        }
        outcome => outcome,
    };

    let (mut object, managers) = outcome.map_err(|conflicts| conflict_status(&conflicts))?;
    // A later client-side apply then computes its patch from this configuration.
    if request.manager == KUBECTL {
        update_last_applied(&mut object, request.configuration);
    }

    Ok((object, managers))
}

impl ApplyRequest<'_> {
    fn target(&self) -> WriteTarget<'_> {
        WriteTarget { kind: self.kind, subresource: self.subresource }
    }

    fn validate_configuration(&self) -> Result<(), Box<Status>> {
        let version = text(&self.configuration["apiVersion"]);
        let kind = text(&self.configuration["kind"]);
        if kind.is_empty() {
            let message = "error decoding patch: Object 'Kind' is missing";
            return Err(Box::new(Status::bad_request(message)));
        }
        if !self.kind.info().matches_gvk(version, kind) {
            let message = format!("invalid object type: {}", format_gvk(version, kind));
            return Err(Box::new(Status::bad_request(message)));
        }

        let metadata = &self.configuration["metadata"];
        if !metadata["managedFields"].is_null() {
            return Err(Box::new(Status::bad_request("metadata.managedFields must be nil")));
        }

        self.validate_fields().map_err(|detail| {
            let namespace = text(&metadata["namespace"]);
            let name = text(&metadata["name"]);
            let object_id = format!("{namespace}/{name}; {}", format_gvk(version, kind));
            let message = format!("failed to create typed patch object ({object_id}): {detail}");
            Box::new(Status::new(500, Reason::Unknown, message))
        })
    }

    /// Checks the configuration against the merge schema, and then against the Go types.
    fn validate_fields(&self) -> Result<(), String> {
        let shape = self.target().shape();
        validate(self.configuration, shape)?;
        let (_, unknown) =
            decode::patched(self.kind, self.configuration.clone()).map_err(|error| {
                let found = value_at(self.configuration, &error.path);
                let path = typed_path(self.configuration, &error.path, shape);
                format!("{path}: {}", type_mismatch(&error.message, found))
            })?;

        let errors: Vec<_> = unknown
            .iter()
            .map(|path| {
                typed_path(self.configuration, path, shape) + ": field not declared in schema"
            })
            .collect();
        match &errors[..] {
            [] => Ok(()),
            [only] => Err(only.clone()),
            all => Err(format!("errors:\n  {}", all.join("\n  "))),
        }
    }

    /// Merges the configuration into the live object, or returns the conflicts.
    fn try_merge(
        &self,
        raw: &Value,
        before: &Value,
        mut managers: Managers,
        force: bool,
    ) -> Result<(Value, Managers), Vec<Conflict>> {
        let target = self.target();
        let shape = self.target().shape();
        let applier = target.manager(self.manager, Operation::Apply);
        let last = managers.0.get(&applier).cloned();
        // The applier owns exactly what it applies now, whatever it owned before.
        let fields = gather(self.configuration, shape).recursive_difference(&target.reset_fields());
        let time = last.as_ref().and_then(|last| last.time.clone());
        managers.0.insert(
            applier.clone(),
            OwnedFields { fields, api_version: target.kind.api_version(), time },
        );

        let mut merged = merge(raw, self.configuration, shape);
        // A field that the manager has dropped from its configuration is removed.
        if let Some(last) = last.filter(|last| !last.fields.is_empty()) {
            merged = prune(&merged, &managers, &last.fields, shape);
        }

        let mut after = merged.clone();
        shape.fill_zero_values(&mut after);
        let mut current = before.clone();
        // Server-set deletion fields must not count as changes.
        if let (Some(after), Some(here)) =
            (after["metadata"].as_object(), current["metadata"].as_object_mut())
        {
            for field in ["deletionTimestamp", "deletionGracePeriodSeconds"] {
                here.extend(after.get(field).map(|value| (field.to_owned(), value.clone())));
            }
        }

        let compared =
            Comparison::between(&current, &after, shape).excluding(&target.reset_fields());
        let conflicts = managers.take_over(&compared, Some(&applier), force, target.kind);
        if !conflicts.is_empty() {
            return Err(conflicts);
        }

        if let Some(applier_entry) = managers.0.get_mut(&applier) {
            applier_entry.fields = strip_unmanaged(&applier_entry.fields);
            // An apply that changes nothing keeps its time, so that it causes no write.
            if current != after {
                applier_entry.time = Some(entry_time(self.now));
            }
        }
        // A manager that has lost all its fields is no longer listed.
        managers.0.retain(|_, owned| !owned.fields.is_empty());

        Ok((merged, managers))
    }
}

/// Empty for anything but a string.
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// `apps/v1, Kind=Deployment`, or `/v1, Kind=Pod` for the core group.
fn format_gvk(api_version: &str, kind: &str) -> String {
    let slash = if api_version.contains('/') { "" } else { "/" };
    format!("{slash}{api_version}, Kind={kind}")
}

/// Removes the fields that the manager applied last time and that no manager owns any more.
fn prune(merged: &Value, managers: &Managers, last: &FieldSet, shape: MergeSchema<'_>) -> Value {
    let fields_of = |value: &Value| gather(value, shape).with_declared_ancestors(shape);
    let last = last.with_declared_ancestors(shape);
    let everything = fields_of(merged);
    let pruned = remove(merged, &last, shape);
    let owned = managers
        .0
        .values()
        .fold(FieldSet::default(), |all, one| all.union(&one.fields))
        .with_declared_ancestors(shape);

    // Of what the manager applied last time, put back what somebody still owns.
    let pruned = remove(merged, &everything.difference(&fields_of(&pruned).union(&owned)), shape);
    // Also put back what went with it but was not part of that apply.
    remove(merged, &everything.difference(&fields_of(&pruned)).intersection(&last), shape)
}

/// The fields that still match the last-applied annotation; kubectl may take them over without a
/// conflict.
fn client_side_applied_fields(
    live: &Object,
    live_value: &Value,
    shape: MergeSchema<'_>,
    kind: Kind,
) -> Option<FieldSet> {
    let text =
        live.annotation(well_known::LAST_APPLIED_ANNOTATION).filter(|text| !text.is_empty())?;
    let applied: Value = serde_json::from_str(text).ok()?;
    // The paths of another API version cannot be compared with these.
    if applied["apiVersion"].as_str() != Some(&kind.api_version()) {
        return None;
    }

    let compared = Comparison::between(&applied, live_value, shape);
    let fields = gather(&applied, shape);
    let unchanged = fields.difference(&compared.modified).difference(&compared.added);
    Some(unchanged.difference(&compared.removed))
}

/// Updates kubectl's last-applied annotation if the object has one.
fn update_last_applied(object: &mut Value, configuration: &Value) {
    if text(&object["metadata"]["annotations"][well_known::LAST_APPLIED_ANNOTATION]).is_empty() {
        return;
    }

    let mut applied = configuration.clone();
    if let Some(Value::Object(annotations)) = applied.pointer_mut("/metadata/annotations") {
        annotations.remove(well_known::LAST_APPLIED_ANNOTATION);
    }
    object["metadata"]["annotations"][well_known::LAST_APPLIED_ANNOTATION] =
        (json_text::compact(&applied) + "\n").into();
}

/// `spec.containers[0].image` as `.spec.containers[name="app"].image`.
fn typed_path(value: &Value, path: &str, mut shape: MergeSchema<'_>) -> String {
    let mut formatted = String::new();
    let mut here = value;
    for segment in path_segments(path) {
        match segment {
            Segment::Field(name) => {
                formatted.push_str(&format!(".{name}"));
                here = &here[name];
                shape = shape.field(name);
            }
            Segment::Index(index) => {
                here = &here[index];
                match shape.path_element(here).ok().filter(|_| shape.is_associative()) {
                    Some(keys) => formatted.push_str(&keys.to_string()),
                    None => formatted.push_str(&format!("[{index}]")),
                }
                shape = shape.elements();
            }
        }
    }
    formatted
}

fn value_at<'v>(value: &'v Value, path: &str) -> &'v Value {
    path_segments(path).fold(value, |here, segment| match segment {
        Segment::Field(name) => &here[name],
        Segment::Index(index) => &here[index],
    })
}

/// A step of a decoder's path such as `spec.containers[0].image`.
enum Segment<'a> {
    Field(&'a str),
    Index(usize),
}

fn path_segments(path: &str) -> impl Iterator<Item = Segment<'_>> {
    path.split(['.', '[']).filter(|part| !part.is_empty()).map(|part| {
        let index = part.strip_suffix(']').and_then(|digits| digits.parse().ok());
        index.map_or(Segment::Field(part), Segment::Index)
    })
}

/// The message of structured-merge-diff for a wrong type. Source: `typed/validate.go`.
fn type_mismatch(message: &str, found: &Value) -> String {
    // `message` is serde's, which ends in "expected" and the type that it wanted.
    let expected = message.rsplit("expected ").next().unwrap_or_default();
    let printed = format!("&{{{}}}", podlab_model::patch::go_print(found));
    if expected.starts_with("a map") || expected.starts_with("struct") {
        return format!("expected map, got {printed}");
    }
    if expected.starts_with("a sequence") {
        return format!("expected list, got {printed}");
    }
    if expected.starts_with("a string") {
        return format!("expected string, got &value.valueUnstructured{{Value:{found}}}");
    }
    if expected.starts_with("a bool") {
        return format!("expected boolean, got {printed}");
    }

    let type_ = match found {
        Value::String(_) => "string",
        Value::Bool(_) => "bool",
        Value::Object(_) => "map[string]interface {}",
        Value::Array(_) => "[]interface {}",
        _ => "<nil>",
    };
    format!("expected numeric (int or float), got {type_}")
}
