//! Converts what earlier releases wrote in a scenario. Attempts, classes and teachers' folders hold
//! such texts. The loader converts the document, and leaves the text and its hash unchanged.

pub(crate) mod errata;

use serde_json::{Map, Value, json};

use crate::text::Language;

/// What followed `esc` in the stories of podlab 0.5 and earlier. Other code, such as vim's
/// `esc :wq`, means what it says.
const KEYS_AFTER_ESC: &str = "+ - . [ ] { } T d f h t u w x z space tab : :alerts :dns :ends :etcd \
    :flows :home :lesson :load :network :quota :releases :restart :route :scheduler :storage \
    :timeline :topology :trace :usage :users :wiring";

pub(crate) fn upgrade(document: &mut Value) {
    labels_to_fields(document);
    for field in ["steps", "wrong", "debrief"] {
        if let Some(texts) = document.pointer_mut(&format!("/spec/{field}")) {
            rename_keys(texts);
        }
    }
}

/// The handouts of podlab 0.8 and 0.9 have `afterStep` and `say` as labels. The labels stay.
pub fn labels_to_fields(document: &mut Value) {
    let Some(labels) = document.pointer("/metadata/labels").cloned() else { return };
    let entries = document.pointer_mut("/spec/timeline").and_then(Value::as_array_mut);

    for (index, entry) in entries.into_iter().flatten().enumerate() {
        let Some(fields) = entry.as_object_mut() else { continue };

        let step = labels[format!("podlab.dev/after-step-{index}")].as_str();
        if let Some(step) = step.and_then(|number| number.parse::<u64>().ok()) {
            fields.entry("afterStep").or_insert(json!(step));
        }

        let mut texts = Map::new();
        for language in Language::ALL {
            if let Some(text) = labels.get(format!("podlab.dev/say-{index}-{language}")) {
                texts.insert(language.to_string(), text.clone());
            }
        }
        if !texts.is_empty() {
            fields.entry("say").or_insert(Value::Object(texts));
        }
    }
}

/// Replaces `esc x` by `? x`.
fn rename_keys(texts: &mut Value) {
    match texts {
        Value::String(text) if text.contains("`esc ") => {
            for key in KEYS_AFTER_ESC.split(' ') {
                *text = text.replace(&format!("`esc {key}`"), &format!("`? {key}`"));
            }
        }
        Value::Array(items) => items.iter_mut().for_each(rename_keys),
        Value::Object(fields) => fields.values_mut().for_each(rename_keys),
        _ => {}
    }
}
