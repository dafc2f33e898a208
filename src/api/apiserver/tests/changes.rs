//! Compares updates, patches and deletions with responses recorded from a real API server.

use std::sync::LazyLock;

use podlab_model::{Kind, patch, yaml};
use podlab_printers::manifest;
use regex::Regex;
use serde_json::{Map, Value, json};

use super::cluster;
use crate::standalone::Standalone;
use crate::{
    Body, DeleteOptions, FieldValidation, Outcome, PatchType, Payload, Propagation, Request,
};
use crate::{Reason, Subresource, Verb};

const RECORDED: &str = include_str!("changes.yaml");

#[test]
fn objects_change_as_on_a_real_api_server() {
    let mismatches: String =
        RECORDED.split("\n---\n").skip(1).map(|text| Case::read(text).run()).collect();
    assert!(mismatches.is_empty(), "recorded -, podlab +\n{mismatches}");
}

/// A manifest and its steps. Each is `#> VERB [OPTION=VALUE …] [BODY]`, followed by the expected
/// response.
struct Case<'t> {
    manifest: Value,
    kind: Kind,
    steps: Vec<(&'t str, Vec<String>)>,
    cluster: Standalone,
}

impl<'t> Case<'t> {
    fn read(text: &'t str) -> Self {
        let manifest = yaml::read("changes.yaml", text).unwrap().remove(0).value;
        let [version, kind] = ["apiVersion", "kind"].map(|field| manifest[field].as_str().unwrap());
        let kind = Kind::from_gvk(version, kind).unwrap();
        let mut steps: Vec<(&str, Vec<String>)> = Vec::new();
        for line in text.lines().filter(|line| line.starts_with('#')) {
            match (line.strip_prefix("#> "), steps.last_mut()) {
                (Some(step), _) => steps.push((step, Vec::new())),
                (None, Some((_, expected))) => {
                    match (line.strip_prefix("#!  |"), expected.last_mut()) {
                        (Some(rest), Some(last)) => *last += &format!("\n{rest}"),
                        _ => expected.push(line.to_owned()),
                    }
                }
                (None, None) => {}
            }
        }
        Self { manifest, kind, steps, cluster: cluster() }
    }

    fn run(mut self) -> String {
        let name = self.manifest["metadata"]["name"].as_str().unwrap().to_owned();
        let mut mismatches = String::new();
        let create = self
            .request(Verb::Create, "maker")
            .named("")
            .body(Body::Manifest(self.manifest.clone()));
        let created = self.cluster.call(create);
        let mut steps = std::mem::take(&mut self.steps);
        let checks_create = steps.first().is_some_and(|(step, _)| *step == "create");
        if !checks_create && let Err(rejection) = &created {
            return format!("{} {name}: {}\n", self.kind.name(), rejection.message);
        }
        for (index, (step, recorded)) in steps.iter_mut().enumerate() {
            let actual = if index == 0 && checks_create {
                format_outcome(None, &created)
            } else {
                self.run_step(step)
            };
            // An error may span lines; diffs are compared as JSON.
            let same = |one: &String, other: &String| match (
                one.strip_prefix("#= "),
                other.strip_prefix("#= "),
            ) {
                (Some(one), Some(other)) => parsed(one) == parsed(other),
                _ => one == other,
            };
            let is_same = actual.len() == recorded.len()
                && actual.iter().zip(&*recorded).all(|(one, other)| same(one, other));
            if !is_same {
                mismatches += &format!("{} {name}: {step}\n", self.kind.name());
                recorded.iter().for_each(|line| mismatches += &format!("- {line}\n"));
                actual.iter().for_each(|line| mismatches += &format!("+ {line}\n"));
            }
        }
        mismatches
    }

    fn request(&self, verb: Verb, manager: &str) -> Request {
        let namespace = if self.kind.is_namespaced() { "default" } else { "" };
        let name = self.manifest["metadata"]["name"].as_str().unwrap();
        let mut request = Standalone::request(verb, self.kind, namespace, name);
        request.options.field_validation = FieldValidation::Strict;
        request.options.field_manager = Some(manager.into());
        request.options.managed_fields = true;
        request
    }

    fn run_step(&mut self, step: &str) -> Vec<String> {
        let (verb, mut rest) = step.split_once(' ').unwrap_or((step, ""));
        let mut request = self.request(Verb::Patch, "changer");
        while let Some((option, after)) =
            rest.split_once(' ').filter(|(option, _)| !option.starts_with(['{', '[']))
        {
            match option.split_once('=').unwrap() {
                ("part", subresource) => request.subresource = parse_subresource(subresource),
                ("manager", manager) => request.options.field_manager = Some(manager.into()),
                ("force", _) => request.options.force = true,
                ("dryRun", _) => request.options.dry_run = true,
                other => panic!("{other:?}"),
            }
            rest = after;
        }
        let old = self.fetch(request.subresource);
        let body = if rest.is_empty() {
            json!({})
        } else {
            yaml::read("a step", &format!("body: {rest}")).unwrap().remove(0).value["body"].clone()
        };
        request.body = match verb {
            "merge" => Body::Patch(PatchType::Merge, body),
            "strategic" => Body::Patch(PatchType::Strategic, body),
            "json" => Body::Patch(PatchType::Json, body),
            "apply" => {
                let name = &self.manifest["metadata"]["name"];
                let [version, kind] = ["apiVersion", "kind"].map(|field| &self.manifest[field]);
                let named =
                    json!({"apiVersion": version, "kind": kind, "metadata": {"name": name}});
                Body::Patch(PatchType::Apply, patch::apply_merge(&named, &body))
            }
            "put" => {
                request.verb = Verb::Update;
                let whole = patch::apply_merge(old.as_ref().unwrap(), &body);
                // A PUT of a scale is sent as a merge patch.
                let is_scale = request.subresource == Subresource::Scale;
                if is_scale { Body::Patch(PatchType::Merge, whole) } else { Body::Manifest(whole) }
            }
            "delete" => {
                request.verb = Verb::Delete;
                Body::Delete(delete_options(&body))
            }
            other => panic!("{other}"),
        };
        let outcome = self.cluster.call(request);
        format_outcome(old.as_ref(), &outcome)
    }

    /// The object, or its scale.
    fn fetch(&mut self, subresource: Subresource) -> Option<Value> {
        let subresource =
            if subresource == Subresource::Scale { subresource } else { Subresource::None };
        let request = self.request(Verb::Get, "").part(subresource);
        self.cluster.call(request).ok().map(|response| payload_json(&response.payload))
    }
}

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|_| text.into())
}

fn parse_subresource(name: &str) -> Subresource {
    match name {
        "status" => Subresource::Status,
        "scale" => Subresource::Scale,
        "resize" => Subresource::Resize,
        "ephemeralcontainers" => Subresource::EphemeralContainers,
        other => panic!("{other}"),
    }
}

fn delete_options(body: &Value) -> DeleteOptions {
    let conditions = &body["preconditions"];
    DeleteOptions {
        grace_period_seconds: body["gracePeriodSeconds"].as_i64(),
        propagation: body["propagationPolicy"].as_str().map(|policy| match policy {
            "Foreground" => Propagation::Foreground,
            "Orphan" => Propagation::Orphan,
            _ => Propagation::Background,
        }),
        uid: conditions["uid"].as_str().map(Into::into),
        resource_version: conditions["resourceVersion"].as_str().map(|text| text.parse().unwrap()),
    }
}

fn payload_json(payload: &Payload) -> Value {
    match payload {
        Payload::Object(object) => {
            let mut value = object.to_value();
            manifest::complete(object.kind(), &mut value);
            value
        }
        Payload::Scale(scale) => scale.to_value(),
        Payload::Status(status) => {
            json!({"kind": "Status", "status": "Success", "code": status.code})
        }
        other => panic!("{other:?}"),
    }
}

/// One line per item: `#~` warnings, `#!` errors, `#=` the diff of the object.
fn format_outcome(old: Option<&Value>, outcome: &Outcome) -> Vec<String> {
    let response = match outcome {
        Ok(response) => response,
        Err(status) => {
            let details = status.details.iter().filter(|_| status.is(Reason::Invalid));
            let causes = details.flat_map(|details| &details.causes);
            let errors: Vec<_> =
                causes.map(|cause| format!("#! {}: {}", cause.field, cause.message)).collect();
            let errors =
                if errors.is_empty() { vec![format!("#! {}", status.message)] } else { errors };
            let warnings = status.warnings.iter().map(|warning| format!("#~ {warning}"));
            return warnings.chain(errors).map(|line| normalize(&line)).collect();
        }
    };
    let mut lines: Vec<_> =
        response.warnings.iter().map(|warning| format!("#~ {warning}")).collect();
    let new = payload_json(&response.payload);
    let is_same = old.is_some_and(|old| {
        old["metadata"]["resourceVersion"] == new["metadata"]["resourceVersion"]
    });
    lines.push(match (&response.payload, old) {
        (Payload::Status(_), _) => "#= deleted".to_owned(),
        _ if is_same => "#= unchanged".to_owned(),
        (_, old) => format!(
            "#= {}",
            difference(&old.map(strip_volatile).unwrap_or_default(), &strip_volatile(&new))
        ),
    });
    lines.iter().map(|line| normalize(line)).collect()
}

/// Removes fields that differ between runs, and turns `managedFields` into a map.
fn strip_volatile(object: &Value) -> Value {
    let mut object = object.clone();
    let meta = object["metadata"].as_object_mut().unwrap();
    for field in ["resourceVersion", "uid", "creationTimestamp"] {
        meta.remove(field);
    }
    if meta.contains_key("deletionTimestamp") {
        meta["deletionTimestamp"] = "T".into();
    }
    let managed = meta.remove("managedFields").unwrap_or_default();
    let managers: Map<_, _> = managed
        .as_array()
        .into_iter()
        .flatten()
        .map(|entry| (manager(entry), entry["fieldsV1"].clone()))
        .collect();
    if !managers.is_empty() {
        object["managers"] = Value::Object(managers);
    }
    object
}

fn manager(entry: &Value) -> String {
    let parts = ["manager", "operation", "subresource"]
        .map(|field| entry[field].as_str().unwrap_or_default());
    parts.join(" ").trim_end().to_owned()
}

/// The changes from `old` to `new`: `null` marks a removed field, `[1]` the second element of a
/// list.
fn difference(old: &Value, new: &Value) -> Value {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            let gone = old
                .keys()
                .filter(|key| !new.contains_key(*key))
                .map(|key| (key.clone(), Value::Null));
            let changed = new.iter().filter(|(key, value)| old.get(*key) != Some(*value));
            gone.chain(changed.map(|(key, value)| {
                (
                    key.clone(),
                    old.get(key).map_or_else(|| value.clone(), |old| difference(old, value)),
                )
            }))
            .collect()
        }
        (Value::Array(old), Value::Array(new))
            if old.len() == new.len() && old.iter().chain(new).all(Value::is_object) =>
        {
            let pairs = old.iter().zip(new).enumerate().filter(|(_, (old, new))| old != new);
            pairs.map(|(index, (old, new))| (format!("[{index}]"), difference(old, new))).collect()
        }
        _ => new.clone(),
    }
}

/// Replaces random and time-dependent values with placeholders.
fn normalize(text: &str) -> String {
    static REPLACEMENTS: LazyLock<Vec<(Regex, &str)>> = LazyLock::new(|| {
        let replacements = [
            (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
            (r"kube-api-access-[a-z0-9]{5}", "kube-api-access-X"),
            (r"10\.(9[6-9]|1[01][0-9])(\.[0-9]+){2}", "CLUSTER-IP"),
            (r"3[0-2][0-9]{3}", "30000"),
            (r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:]{8}Z", "TIME"),
            (r"in record \([0-9]+\)", "in record (N)"),
            (r#"(resourceVersion\\":\\")[0-9]+"#, "${1}N"),
        ];
        replacements
            .map(|(pattern, replacement)| (Regex::new(pattern).unwrap(), replacement))
            .into()
    });
    let replace = |text: String, (pattern, replacement): &(Regex, &str)| {
        pattern.replace_all(&text, *replacement).into_owned()
    };
    REPLACEMENTS.iter().fold(text.to_owned(), replace)
}
