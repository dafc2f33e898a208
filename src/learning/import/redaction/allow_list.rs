//! The importer's allow-list, for objects, files and commands that are not part of a dump.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use podlab_kubectl::words;
use podlab_model::yaml;

use super::Redactor;
use super::names::Holds;
use super::texts::{Syntax, announced_by};
use crate::as_written::object::{key_of, objects_in};
use crate::json::{self, text};
use crate::objects::VALUE_BYTES_MAX;
use crate::placeholders::{Placeholders, Withheld};
use crate::secrets::plain_values;

/// Replaces every value that is not plainly harmless, and remembers the values that it has replaced.
pub struct AllowList {
    redactor: Redactor,
}

impl AllowList {
    /// The names in these objects count as harmless.
    #[must_use]
    pub fn new(objects: &mut [Value]) -> Self {
        let mut redactor = Redactor::new(Placeholders::for_objects(objects.iter_mut()));
        for object in objects {
            redactor.learn_object(&key_of(object), object);
        }
        Self { redactor }
    }

    /// Returns the objects in a file of manifests, and none for any other file.
    #[must_use]
    pub fn objects_in(file: &str) -> Vec<Value> {
        let objects = objects_in(file.as_bytes()).unwrap_or_default();
        let is_object = |value: &Value| value["kind"].is_string() && value["metadata"].is_object();
        if objects.iter().all(is_object) { objects } else { Vec::new() }
    }

    pub fn redact_object(&mut self, object: &mut Value) {
        let key = key_of(object);
        let placeholders = &mut self.redactor.placeholders;

        // An import has dealt with these fields before it comes to the others.
        let mut values = Vec::new();
        if key.kind == "Secret" {
            self.redact_secret(object);
            let fields = object.as_object_mut().expect("it has a kind");
            values.extend(["data", "stringData"].map(|field| fields.remove_entry(field)));
        } else if key.kind == "ConfigMap" {
            json::visit(object, "binaryData/*", &mut |value| {
                if placeholders.replace(text(value)) != text(value) {
                    *value = json!("");
                }
            });
            json::visit(object, "data/*", &mut |value| {
                if text(value).len() > VALUE_BYTES_MAX {
                    *value = json!(placeholders.replace(text(value)));
                }
            });
        }

        self.redactor.object(&key, object);
        for (field, value) in values.into_iter().flatten() {
            object[field] = value;
        }
    }

    fn redact_secret(&mut self, secret: &mut Value) {
        let values = plain_values(secret).map(|(key, bytes)| (key.clone(), bytes));
        for (key, bytes) in Vec::from_iter(values) {
            let value = String::from_utf8_lossy(&bytes);
            let replacement = self.secret_value(&key, &value);
            if replacement == value {
                continue;
            }

            // A text may quote the value in base64.
            self.redactor.placeholders.replace_credential(&STANDARD.encode(&bytes));
            json::remove(secret, "data", &[&key]);
            if !secret["stringData"].is_object() {
                secret["stringData"] = json!({});
            }
            secret["stringData"][&key] = json!(match key.as_str() {
                // The login of a registry has to stay JSON.
                ".dockerconfigjson" => r#"{"auths":{}}"#,
                ".dockercfg" => "{}",
                _ => &replacement,
            });
            json::retain(secret, "", &|field, value| field != "data" || *value != json!({}));
        }
    }

    /// A Secret often says where to connect, and as whom. That stays if it is the name of an object.
    fn secret_value(&mut self, key: &str, value: &str) -> String {
        let vocabulary = &self.redactor.vocabulary;
        let leads_to_object = value.contains("://")
            && value.rsplit_once('@').is_some_and(|(_, place)| {
                place.split(['.', ':', '/']).next().is_some_and(|host| vocabulary.is_name(host))
            });

        if leads_to_object {
            self.redactor.value(Holds::Credential, value)
        } else if Holds::by_name(key) != Holds::Credential && vocabulary.is_name(value) {
            value.to_owned()
        } else {
            self.redactor.placeholders.replace_credential(value)
        }
    }

    #[must_use]
    pub fn redact_file(&mut self, name: &str, file: &str) -> String {
        let written = Self::objects_in(file);
        if written.is_empty() {
            return self.redact_text(name, file);
        }

        let mut objects = written.clone();
        objects.iter_mut().for_each(|object| self.redact_object(object));
        if objects == written {
            return file.to_owned();
        }
        Vec::from_iter(objects.iter().map(yaml::write)).join("---\n")
    }

    /// Treats a file as words, whatever its syntax.
    #[must_use]
    pub fn redact_text(&mut self, name: &str, file: &str) -> String {
        if file.len() > VALUE_BYTES_MAX {
            return self.redactor.text(Syntax::File, file);
        }
        self.redactor.file(name, file)
    }

    /// Notes the values in a command line that are not plainly harmless.
    pub fn examine_command(&mut self, line: &str) {
        let Ok(words) = words::split(line) else {
            self.redactor.text(Syntax::Shell, line);
            return;
        };

        // In kubectl's own words, `secret` and `auth` announce no password, and `-p` is a patch.
        let is_kubectl = matches!(line.split_whitespace().next(), Some("kubectl" | "k"));
        let own_count = words.iter().take_while(|word| is_kubectl && *word != "--").count();

        let mut holds = Holds::Anything;
        for (index, word) in words.iter().enumerate() {
            let is_kubectls = index < own_count;
            if is_kubectls && let Ok(mut patch @ Value::Object(_)) = serde_json::from_str(word) {
                self.redactor.built_in("", "", &mut patch);
            } else if !(is_kubectls && word.starts_with("--for=")) {
                self.redactor.argument(holds, word.trim_start_matches("--from-literal="));
            }
            let announces = !is_kubectls || word.starts_with("--");
            holds = if announces { announced_by(word) } else { Holds::Anything };
        }
    }

    /// The values that have been replaced so far.
    #[must_use]
    pub fn withheld(&self) -> Vec<Withheld> {
        self.redactor.placeholders.withheld()
    }

    /// From now on, only the values so far that `is_private` accepts are replaced.
    pub fn restrict_to(&mut self, is_private: &dyn Fn(&Withheld) -> bool) {
        self.redactor.placeholders.close(is_private);
    }

    /// Whether a text consists of common words, small numbers and names.
    #[must_use]
    pub fn is_harmless(&self, text: &str) -> bool {
        self.redactor.is_harmless(Holds::Anything, text)
    }

    /// The names of the objects, and of their containers, images, variables and keys.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.redactor.vocabulary.names()
    }
}

/// Whether a password may stand between two texts, as in `--requirepass …` or `user:…@host`.
#[must_use]
pub fn is_place_of_credential(before: &str, after: &str) -> bool {
    let words = before.rsplit(|sign: char| !sign.is_alphanumeric() && !"-_".contains(sign));
    let Some(name) = words.into_iter().find(|word| !word.is_empty() && *word != "is") else {
        return false;
    };

    // What follows the kind is a name.
    let is_kind = ["secret", "secrets"].iter().any(|kind| name.eq_ignore_ascii_case(kind));
    before.ends_with(':') && after.starts_with('@')
        || !is_kind && !before.ends_with('/') && Holds::by_name(name).may_be_credential()
}
