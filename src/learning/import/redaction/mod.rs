//! Replaces every value of a dump that is not plainly harmless, before a lesson is made of it.
//!
//! This is an allow-list: nothing has to be recognised as a credential in order to be replaced.
//! Equal values stay equal, so a Pod still differs from its neighbour where it did, and a client
//! still has its server's password.
//!
//! Reading order: `fields`, `names`, `vocabulary`, `values`, `texts`, `allow_list`.

mod allow_list;
mod fields;
mod names;
mod texts;
mod values;
mod vocabulary;

use serde_json::{Value, json};

use podlab_engine::SortedSet;
use podlab_machine::image::Reference;

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::objects::VALUE_BYTES_MAX;
use crate::placeholders::Placeholders;
use fields::Field;
use names::reads_like_words;
use texts::Syntax;
use vocabulary::Vocabulary;

pub use allow_list::{AllowList, is_place_of_credential};
pub(crate) use names::Holds;

pub(crate) fn replace_values(dump: &mut Dump, placeholders: &mut Placeholders) {
    let mut redactor = Redactor::new(std::mem::take(placeholders));
    for (key, object) in &dump.objects {
        redactor.learn_object(key, object);
    }
    for (key, object) in dump.objects.iter_mut() {
        redactor.object(key, object);
    }
    *placeholders = redactor.placeholders;
}

struct Redactor {
    vocabulary: Vocabulary,
    /// The keys of the labels and taints by which something selects.
    selected: SortedSet<String>,
    placeholders: Placeholders,
}

/// Changes a string, or each string of a list.
fn change_strings(value: &mut Value, change: &mut dyn FnMut(&str) -> String) {
    match value {
        Value::String(text) => *text = change(text),
        Value::Array(items) => items.iter_mut().for_each(|item| change_strings(item, change)),
        _ => {}
    }
}

/// What the field `name` of `holder` holds. In `{name: TOKEN, value: x}` its neighbour tells.
fn held_in(holder: &Value, name: &str) -> Holds {
    let neighbour = holder["name"].as_str().or(holder["key"].as_str());
    match name {
        "data" | "stringData" if holder["kind"] == "Secret" => Holds::Credential,
        "value" | "values" => Holds::by_name(neighbour.unwrap_or(name)),
        _ => Holds::by_name(name),
    }
}

impl Redactor {
    fn new(placeholders: Placeholders) -> Self {
        Self { vocabulary: Vocabulary::new(), selected: SortedSet::new(), placeholders }
    }

    fn learn_object(&mut self, key: &Key, object: &Value) {
        self.vocabulary.learn(&key.name);
        self.vocabulary.learn(&key.namespace);

        match key.kind.as_str() {
            "ConfigMap" | "Secret" => {
                let entries =
                    json::fields(&object["data"]).chain(json::fields(&object["stringData"]));
                entries.for_each(|(name, _)| self.learn_name(name));
            }
            "CustomResourceDefinition" => {}
            _ if key.is_custom() => {}
            _ => self.learn("", "", object),
        }
    }

    fn learn_name(&mut self, name: &str) {
        if reads_like_words(name) {
            self.vocabulary.learn(name);
        }
    }

    fn learn(&mut self, parent: &str, name: &str, value: &Value) {
        match value {
            _ if matches!(name, "status" | "labels" | "parameters") => {}
            Value::Object(_) if fields::holds_settings(name) => {}
            Value::Object(all) => {
                for (field, value) in all {
                    if fields::holds_labels(name) && value.is_string() {
                        self.selected.insert(field.clone());
                    } else {
                        self.learn(name, field, value);
                    }
                }
            }
            Value::Array(items) => items.iter().for_each(|item| self.learn(parent, name, item)),
            Value::Number(port) if name == "port" || name.ends_with("Port") => {
                self.vocabulary.learn(&port.to_string());
            }
            Value::String(text) => {
                if matches!(name, "key" | "topologyKey" | "matchLabelKeys" | "mismatchLabelKeys") {
                    self.selected.insert(text.clone());
                }
                match Field::of(parent, name) {
                    _ if matches!(name, "uid" | "resourceVersion") || text.contains('@') => {}
                    Field::Reference => self.vocabulary.learn(text),
                    Field::Name | Field::Term => self.learn_name(text),
                    _ => {}
                }
            }
            _ => {}
        }
    }

    fn object(&mut self, key: &Key, object: &mut Value) {
        // Without it a webhook fails no less, and a placeholder is no certificate.
        json::remove(object, "webhooks/*/clientConfig", &["caBundle"]);

        let kind = key.kind.as_str();
        for (name, part) in object.as_object_mut().into_iter().flatten() {
            match (kind, name.as_str()) {
                (_, "apiVersion" | "kind") => {}
                (_, "metadata") => self.built_in("", name, part),
                (_, "data" | "stringData") if key.is_custom() && kind.contains("Secret") => {
                    self.custom(Holds::Credential, part);
                }
                _ if key.is_custom() => self.custom(Holds::by_name(name), part),
                ("ConfigMap", "data") => self.entries(part, &mut Self::file),
                // These values are emptied, or are placeholders already.
                ("ConfigMap", "binaryData") | ("Secret", "stringData") => {
                    self.entries(part, &mut |_, _, value| value.to_owned());
                }
                // Of the rest of it, only the names are carried over.
                ("CustomResourceDefinition", _) => {
                    json::remove(part, "versions/*/additionalPrinterColumns/*", &["description"]);
                }
                ("StorageClass" | "VolumeAttributesClass", "parameters") => {
                    self.custom(Holds::Anything, part)
                }
                (_, "status") => self.status(kind, part),
                _ => self.built_in("", name, part),
            }
        }
    }

    /// Most messages are only searched for the cause of the trouble. These get into the lesson.
    fn status(&mut self, kind: &str, status: &mut Value) {
        json::visit(status, "reason", &mut |reason| self.built_in("", "reason", reason));
        json::visit(status, "conditions/*", &mut |condition| {
            if kind == "Job" || condition["type"] == "Progressing" {
                json::visit(condition, "reason", &mut |it| self.built_in("", "reason", it));
                json::visit(condition, "message", &mut |message| {
                    *message = json!(self.text(Syntax::File, text(message)));
                });
            }
        });
    }

    fn built_in(&mut self, parent: &str, name: &str, value: &mut Value) {
        match value {
            Value::Array(items) => items.iter_mut().for_each(|it| self.built_in(parent, name, it)),
            Value::Object(all)
                if fields::holds_labels(name) && all.values().all(Value::is_string) =>
            {
                self.entries(value, &mut Self::label);
            }
            // A Pod's DNS options are a list, of names with values.
            Value::Object(_) if fields::holds_settings(name) && parent != "dnsConfig" => {
                self.entries(value, &mut Self::setting);
            }
            Value::Object(_) => self.fields(name, value),
            Value::String(text) => *text = self.string(parent, name, text),
            _ => {}
        }
    }

    fn fields(&mut self, name: &str, holder: &mut Value) {
        let label = holder["key"].as_str().map(str::to_owned);
        let setting = holder["name"].as_str().map(str::to_owned);
        self.command_line(holder);

        for (field, value) in holder.as_object_mut().into_iter().flatten() {
            match (field.as_str(), &label, &setting) {
                ("command" | "args", ..) => {}
                ("value" | "values", Some(key), _) => {
                    change_strings(value, &mut |it| self.label(key, it))
                }
                ("value", _, Some(key)) => change_strings(value, &mut |it| self.setting(key, it)),
                _ => self.built_in(name, field, value),
            }
        }
    }

    fn command_line(&mut self, holder: &mut Value) {
        let mut holds = Holds::Anything;
        for list in ["command", "args"] {
            json::visit(holder, list, &mut |words| {
                change_strings(words, &mut |word| {
                    let announced = std::mem::replace(&mut holds, texts::announced_by(word));
                    self.argument(announced, word)
                });
            });
        }
    }

    fn string(&mut self, parent: &str, name: &str, text: &str) -> String {
        // `user:password@registry/app` cannot be pulled, with a placeholder or without.
        if matches!(name, "image" | "reference")
            && Reference::parse(text).is_err()
            && let Some((login, rest)) = text.split_once('@')
            && !rest.starts_with("sha256")
        {
            return format!("{}@{rest}", self.placeholders.replace_credential(login));
        }

        match Field::of(parent, name) {
            Field::Reference | Field::Quantity => text.to_owned(),
            Field::Term if text.bytes().all(|it| it.is_ascii_alphabetic() || it == b'/') => {
                text.to_owned()
            }
            Field::Name | Field::Term => self.name(text),
            Field::Request => self.path_and_query(text),
            Field::Text if name == "mountOptions" => self.argument(Holds::Anything, text),
            // In CEL, every second part is a literal.
            Field::Text if name == "expression" => {
                let mut is_literal = true;
                values::map_parts(text, &['"', '\''], &mut |part| {
                    is_literal.toggle();
                    if is_literal { self.value(Holds::Anything, part) } else { self.name(part) }
                })
            }
            Field::Text => self.value(Holds::by_name(name), text),
        }
    }

    /// A mapping whose keys the user has chosen. `change` gets each key and its value.
    fn entries(
        &mut self,
        mapping: &mut Value,
        change: &mut dyn FnMut(&mut Self, &str, &str) -> String,
    ) {
        let Value::Object(entries) = mapping else { return };
        for (key, mut value) in std::mem::take(entries) {
            change_strings(&mut value, &mut |it| change(self, &key, it));
            entries.insert(self.name(&key), value);
        }
    }

    /// A label, a taint, or what selects one. Both sides have to come out the same.
    fn label(&mut self, key: &str, value: &str) -> String {
        let is_credential = Holds::by_name(key) == Holds::Credential;
        let is_selected = self.selected.contains(key) && reads_like_words(value);

        if !is_credential && (is_selected || fields::is_assigned_label(key)) {
            value.to_owned()
        } else {
            self.whole(if is_credential { Holds::Credential } else { Holds::Anything }, value)
        }
    }

    /// A variable, a header, an annotation or an option of a volume.
    fn setting(&mut self, name: &str, value: &str) -> String {
        let holds = Holds::by_name(name);
        let is_count = name.starts_with("deployment.kubernetes.io/");
        let has_options = value.starts_with('-') && !value.starts_with("---");

        if holds != Holds::Credential && (has_options || name == "kubernetes.io/change-cause") {
            self.text(Syntax::Shell, value)
        } else {
            self.value(if is_count { Holds::Amount } else { holds }, value)
        }
    }

    /// A value of a ConfigMap.
    fn file(&mut self, name: &str, value: &str) -> String {
        let is_text =
            value.trim().contains('\n') || name.contains('.') && value.contains([' ', '=', '{']);
        let is_script = name.ends_with(".sh") || value.starts_with("#!");
        let is_key = Holds::by_name(name) == Holds::Credential || value.starts_with("-----BEGIN");

        if value.len() > VALUE_BYTES_MAX {
            // It is emptied when the ConfigMap is carried over.
            value.to_owned()
        } else if is_text && !is_key {
            self.text(if is_script { Syntax::Shell } else { Syntax::File }, value)
        } else {
            self.setting(name, value)
        }
    }

    /// A part of a custom resource, of whose fields nothing is known.
    fn custom(&mut self, holds: Holds, value: &mut Value) {
        match value {
            Value::String(text) => *text = self.value(holds, text),
            Value::Number(number) if !self.is_harmless(holds, &number.to_string()) => {
                *value = json!(self.placeholders.replace(&number.to_string()));
            }
            Value::Array(items) => {
                let mut announced = Holds::Anything;
                for item in items {
                    let own = if announced.may_be_credential() { announced } else { holds };
                    announced = texts::announced_by(text(item));
                    self.custom(own, item);
                }
            }
            Value::Object(_) => self.custom_fields(holds, value),
            _ => {}
        }
    }

    fn custom_fields(&mut self, outer: Holds, holder: &mut Value) {
        let held: Vec<Holds> =
            json::fields(holder).map(|(name, _)| held_in(holder, name)).collect();
        let is_pair = holder.get("value").or(holder.get("valueFrom")).is_some();
        let is_typed = holder.get("status").or(holder.get("apiVersion")).is_some();
        let Value::Object(all) = holder else { return };

        for ((name, mut value), own) in std::mem::take(all).into_iter().zip(held) {
            let is_name = match name.as_str() {
                "name" => is_pair,
                "type" | "reason" | "kind" | "apiVersion" => is_typed,
                _ => false,
            };

            if outer == Holds::Credential {
                self.custom(outer, &mut value);
            } else if is_name && value.is_string() && !text(&value).contains(' ') {
                value = json!(self.name(text(&value)));
            } else {
                self.custom(own, &mut value);
            }
            all.insert(self.name(&name), value);
        }
    }
}
