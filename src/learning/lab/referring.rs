//! Makes a saved experiment refer to the user's files, in place of the copies that it contains.

use serde_json::{Value, json};

use podlab_import::export::manifests;
use podlab_model::yaml;
use podlab_scenario::bundle::references::{self, Field, Reference};
use podlab_scenario::experiment::COPIED_HEADING;
use podlab_scenario::{Folder, Scenario, load_in, run};

/// The folder in which an experiment is saved.
pub struct SaveFolder {
    pub folder: Folder,
    pub locate: Box<Locate>,
}

/// Returns the path in the folder for one that a message shows, or `None` if it is elsewhere.
type Locate = dyn Fn(&str) -> Option<String>;

pub struct Referring {
    pub text: String,
    /// Those that the text names.
    pub paths: Vec<String>,
}

/// Rewrites `copy`, an experiment that was made from `opened`. Returns `None` unless all files are
/// below the folder and still build the cluster that the copy describes.
#[must_use]
pub fn rewrite(copy: &str, opened: &Scenario, target: &SaveFolder, seed: u64) -> Option<Referring> {
    let mut paths = Vec::new();
    let references = references::relocated(opened, &mut |shown| {
        let path = (target.locate)(shown)?;
        paths.push(path.clone());
        Some(path)
    })?;
    if paths.is_empty() {
        return None;
    }

    let copy = copy.replacen(COPIED_HEADING, "", 1);
    let documents = documents_in(&copy)?;
    let (document, exported) = documents.split_first()?;
    let text = if exported.is_empty() {
        let text = with_references(&copy, document, &references)?;
        let loaded = load_in(&target.folder, "", &text).ok()?;
        (text != copy && documents_in(&loaded.text)? == documents).then_some(text)?
    } else {
        let text = in_place_of_export(&copy, &documents, &references)?;
        let loaded = load_in(&target.folder, "", &text).ok()?;
        let built = manifests(&run::settled(&loaded, seed).ok()?);
        built.iter().map(comparable).eq(exported.iter().map(comparable)).then_some(text)?
    };
    Some(Referring { text, paths })
}

fn documents_in(text: &str) -> Option<Vec<Value>> {
    Some(yaml::read("", text).ok()?.into_iter().map(|document| document.value).collect())
}

/// Replaces the fields in the text, so that the user's comments are kept. A field that was edited or
/// added stays.
fn with_references(copy: &str, document: &Value, references: &[Reference]) -> Option<String> {
    let mut text = copy.to_owned();
    for (field, pointer) in references::fields_of(document) {
        let value = document.pointer(&pointer)?;
        let reference = references.iter().find(|one| one.field == field && one.bundled == *value);
        if let Some(reference) = reference {
            text = text.replacen(&as_text(field, value), &as_text(field, &reference.written), 1);
        }
    }
    Some(text)
}

/// A field as it stands in a scenario that podlab wrote, beginning at its key.
fn as_text(field: Field, value: &Value) -> String {
    let (key, spec) = match field {
        Field::Manifests => ("manifests:", json!({"manifests": value})),
        Field::Files => ("files:", json!({"files": value})),
        Field::Apply => ("apply:", json!({"timeline": [{"apply": value}]})),
    };
    let text = yaml::write(&json!({"spec": spec}));
    text[text.find(key).unwrap_or_default()..].to_owned()
}

/// Replaces the objects that were exported from the cluster, and that follow the scenario.
fn in_place_of_export(copy: &str, documents: &[Value], references: &[Reference]) -> Option<String> {
    // This fails for a file that the user has written or edited.
    let heading =
        copy.strip_suffix(&Vec::from_iter(documents.iter().map(yaml::write)).join("---\n"))?;
    let mut document = documents.first()?.clone();
    if document["spec"].get("manifests").is_some() {
        return None;
    }

    let named = references.iter().find(|reference| reference.field == Field::Manifests)?;
    document
        .get_mut("spec")?
        .as_object_mut()?
        .insert("manifests".to_owned(), named.written.clone());
    Some(format!("{heading}{}", yaml::write(&document)))
}

/// `helm install` marks its objects, while an experiment only renders the chart. A chart may also
/// generate other passwords each time.
fn comparable(object: &Value) -> Value {
    let mut object = object.clone();
    if object["kind"] == "Secret"
        && let Some(Value::Object(data)) = object.get_mut("data")
    {
        data.values_mut().for_each(|value| *value = Value::Null);
    }
    if let Some(Value::Object(metadata)) = object.get_mut("metadata") {
        for entries in metadata.values_mut().filter_map(Value::as_object_mut) {
            entries.retain(|key, _| {
                !key.starts_with("meta.helm.sh/") && key != "app.kubernetes.io/managed-by"
            });
        }
        metadata.retain(|_, value| *value != json!({}));
    }
    object
}
