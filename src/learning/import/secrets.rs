//! Takes the values of Secrets out of a dump, wherever they are, before anything else reads it.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_engine::{Sort, SortedMap};

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::placeholders::Placeholders;
use crate::report::{Report, counted, some_of};

/// A shorter value, such as `admin` or `5432`, is not looked for in other objects.
const SEARCHED_MIN: usize = 6;
/// The fields of built-in kinds that hold free text. In the others a value such as `postgres` is a
/// name that happens to be the same.
const TEXT_FIELDS: [&str; 3] = ["value", "command", "args"];
/// Parts of the names of annotations that hold a copy of their object.
const COPIES: [&str; 5] = ["last-applied", "lastapplied", "/original", "/applied", "last-handled"];

pub(crate) fn remove_values(dump: &mut Dump, placeholders: &mut Placeholders, report: &mut Report) {
    let values = searched_values(dump, placeholders);

    let count = dump.objects.len();
    dump.objects.retain(|key, object| !is_release_or_token(key, object));
    if count > dump.objects.len() {
        let dropped = counted(count - dump.objects.len(), "object");
        report.left_out.push(format!("{dropped} with helm's releases or with tokens"));
    }

    let mut cleaned = Vec::new();
    for (key, object) in dump.objects.iter_mut() {
        json::retain(object, "metadata/annotations", &|name, value| !is_copy(name, text(value)));
        if key.kind == "Secret" {
            let keys = json::fields(&object["data"]).chain(json::fields(&object["stringData"]));
            let mut secret = placeholder(key, text(&object["type"]), keys.map(|(name, _)| name));
            for (name, value) in plain_values(object) {
                let value = String::from_utf8_lossy(&value);
                if secret["stringData"][name] == "placeholder" && !value.trim().is_empty() {
                    secret["stringData"][name] = json!(placeholders.replace(&value));
                }
            }

            secret["metadata"]["labels"] = object["metadata"]["labels"].take();
            *object = secret;
        } else if replace_values(key, object, &values) {
            cleaned.push(key.clone());
        }
    }

    if dump.all("Secret").next().is_some() {
        let secrets = counted(dump.all("Secret").count(), "Secret");
        report.left_out.push(format!("the values of {secrets}; each key holds a placeholder"));
    }
    if !cleaned.is_empty() {
        report.left_out.push(format!("values of Secrets that were also in {}", some_of(cleaned)));
    }
}

/// A Secret with these keys, and values that mean nothing.
pub(crate) fn placeholder<'k>(
    key: &Key,
    kind: &str,
    keys: impl Iterator<Item = &'k String>,
) -> Value {
    let mut secret = key.blank_object();
    for name in keys {
        secret["stringData"][name] = json!(match name.as_str() {
            ".dockerconfigjson" => r#"{"auths":{}}"#,
            ".dockercfg" => "{}",
            _ => "placeholder",
        });
    }

    if !matches!(kind, "" | "Opaque") {
        secret["type"] = json!(kind);
    }
    secret
}

fn is_release_or_token(key: &Key, object: &Value) -> bool {
    let is_release = json::label(object, "owner") == Some("helm")
        || json::label(object, "OWNER") == Some("TILLER")
        || key.name.starts_with("sh.helm.release.");
    let types = [
        "helm.sh/release.v1",
        "kubernetes.io/service-account-token",
        "bootstrap.kubernetes.io/token",
    ];

    matches!(key.kind.as_str(), "Secret" | "ConfigMap")
        && (is_release || types.contains(&text(&object["type"])))
}

fn is_copy(name: &str, value: &str) -> bool {
    let name = name.to_ascii_lowercase();
    COPIES.iter().any(|part| name.contains(part)) || value.contains("\"apiVersion\"")
}

/// The keys of a Secret, with their values decoded.
pub(crate) fn plain_values(secret: &Value) -> impl Iterator<Item = (&String, Vec<u8>)> {
    let data = json::fields(&secret["data"]);
    // kustomize wraps long values, and the API server ignores the line breaks.
    let decoded = data.filter_map(|(name, it)| {
        Some((name, STANDARD.decode(text(it).replace(['\n', '\r'], "")).ok()?))
    });
    decoded.chain(json::fields(&secret["stringData"]).map(|(name, it)| (name, text(it).into())))
}

/// Each value as text and in base64, with what replaces it; the longest first.
fn searched_values(dump: &Dump, placeholders: &mut Placeholders) -> Vec<(String, String)> {
    let mut found = SortedMap::new();
    for (_, value) in dump.all("Secret").flat_map(plain_values) {
        let as_text = String::from_utf8_lossy(&value).trim().to_owned();
        if as_text.len() >= SEARCHED_MIN {
            let replacement = placeholders.replace(&as_text);
            for form in [STANDARD.encode(&value), as_text] {
                found.entry(form).or_insert_with(|| replacement.clone());
            }
        }
    }

    let mut values: Vec<_> = found.into_iter().collect();
    values.stable_sort_by_key(|(value, _)| std::cmp::Reverse(value.len()));
    values
}

/// Returns whether any was found.
fn replace_values(key: &Key, object: &mut Value, values: &[(String, String)]) -> bool {
    let mut is_found = false;
    let mut replace = |text: &mut String| {
        for (value, replacement) in values {
            if text.contains(value) {
                *text = text.replace(value, replacement);
                is_found = true;
            }
        }
    };

    let whole_parts = ["metadata/annotations", "spec/template/metadata/annotations"];
    let data_parts: &[&str] = if key.kind == "ControllerRevision" {
        &["data/spec/template/metadata/annotations"]
    } else {
        &["data"]
    };
    for path in whole_parts.iter().chain(data_parts) {
        json::visit(object, path, &mut |part| {
            json::visit_strings(part, "", &mut |_, it| replace(it))
        });
    }

    for (name, part) in object.as_object_mut().into_iter().flatten() {
        if !matches!(name.as_str(), "metadata" | "kind" | "apiVersion") {
            json::visit_strings(part, name, &mut |field, text| {
                if key.is_custom() || TEXT_FIELDS.contains(&field) {
                    replace(text);
                }
            });
        }
    }
    is_found
}
