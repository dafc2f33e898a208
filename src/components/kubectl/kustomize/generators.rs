//! `configMapGenerator` and `secretGenerator`.
//!
//! Source: kustomize's `api/kv/kv.go`, `api/internal/generators`, and `appendReplaceOrMerge` in
//! `api/resmap/reswrangler.go`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use podlab_engine::SortedMap;
use podlab_model::patch::apply_merge;
use podlab_model::{json_text, yaml};

use super::kustomization::{Generator, GeneratorOptions, Kustomization};
use super::{Folder, Resource, texts_of};
use crate::file_content::{self, ConfigMapValue};
use crate::workspace::env_pairs;

/// Kustomize breaks base64 into lines of this length, which shows in the hash.
const BASE64_LINE: usize = 70;

/// Hexadecimal digits without vowels and what looks like them, so that no word arises.
const HASH_DIGITS: &[u8; 16] = b"gh2k456789mbcdtf";

/// The bytes of each key.
type Data = SortedMap<String, Vec<u8>>;

/// Adds the generated objects to `resources`, or merges them into those that a base has generated.
pub(super) fn generate(
    file: &Kustomization,
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    for (kind, generators) in
        [("ConfigMap", &file.config_map_generator), ("Secret", &file.secret_generator)]
    {
        for generator in generators {
            let new = resource(kind, generator, &file.generator_options, data(generator, folder)?)?;
            let reader = &folder.reader.borrow();
            if resources.iter().filter(|old| old.is_named_by(&new)).count() > 1 {
                return Err(format!(
                    "found multiple objects that could accept merge of {}",
                    new.id()
                ));
            }

            match (
                resources.iter_mut().find(|old| old.is_named_by(&new)),
                generator.behavior.as_str(),
            ) {
                (Some(old), "merge") => absorb(old, new, &["data", "binaryData"], reader),
                (Some(old), "replace") => absorb(old, new, &[], reader),
                (Some(_), _) => {
                    return Err(format!(
                        "id {} exists; behavior must be merge or replace",
                        new.id()
                    ));
                }
                (None, "merge" | "replace") => {
                    return Err(format!("id {} does not exist; cannot merge or replace", new.id()));
                }
                (None, _) => resources.push(new),
            }
        }
    }
    Ok(())
}

/// Puts `new` in the place of `old`, of which only the name, the namespace, the labels, the
/// annotations and the `kept` fields remain.
fn absorb(old: &mut Resource, mut new: Resource, kept: &[&str], reader: &yaml::Reader) {
    let mut base = json!({"metadata": {"annotations": old.value["metadata"]["annotations"]}});
    for (key, text) in texts_of(reader, &old.value["metadata"]["labels"]) {
        base["metadata"]["labels"][key] = text;
    }
    for field in kept {
        for (key, text) in texts_of(reader, &old.value[field]) {
            let is_null = old.value[field][&key].is_null();
            base[field][key] = if is_null { "".into() } else { text };
        }
        // A merge leaves no empty mapping behind.
        if new.value[field] == json!({}) && base[field].is_null() {
            new.value[field] = Value::Null;
        }
    }

    // A base may have renamed or moved the object, and the merge must not undo that.
    for field in ["name", "namespace"] {
        new.value["metadata"][field] = old.value["metadata"][field].clone();
    }
    old.value = apply_merge(&base, &new.value);
    // Either side can turn the hash suffix off.
    old.needs_hash &= new.needs_hash;
}

fn data(generator: &Generator, folder: Folder<'_>) -> Result<Data, String> {
    let context = |what: &str, sources: &[String], why: String| {
        format!("loading KV pairs: {what} [{}]: {why}", sources.join(" "))
    };

    let mut data = Data::new();
    let envs: Vec<String> = generator.envs.iter().chain(&generator.env).cloned().collect();
    for path in &envs {
        let text = folder.text(path).map_err(|why| context("env source files:", &envs, why))?;
        for (key, value) in env_pairs(&text).filter(|(key, _)| !key.is_empty()) {
            add_entry(&mut data, generator, key, value.as_bytes())?;
        }
    }
    for source in &generator.literals {
        let (key, value) = literal_source(source)
            .map_err(|why| context("literal sources", &generator.literals, why))?;
        add_entry(&mut data, generator, key, value.as_bytes())?;
    }
    for source in &generator.files {
        let (key, held) = file_source(source)
            .and_then(|(key, path)| Ok((key, folder.file(path)?)))
            .map_err(|why| context("file sources:", &generator.files, why))?;
        add_entry(&mut data, generator, key, &file_content::bytes(held))?;
    }

    Ok(data)
}

/// `key=value`. One pair of quotes around the value is not part of it.
fn literal_source(source: &str) -> Result<(&str, &str), String> {
    let (key, value) = source
        .split_once('=')
        .filter(|(key, _)| !key.is_empty())
        .ok_or(format!("invalid literal source {source}, expected key=value"))?;
    let unquoted =
        ['"', '\''].into_iter().find_map(|quote| value.strip_prefix(quote)?.strip_suffix(quote));
    Ok((key, unquoted.unwrap_or(value)))
}

/// `key=path`, or only a path, whose file name is then the key.
fn file_source(source: &str) -> Result<(&str, &str), String> {
    match source.split('=').collect::<Vec<_>>()[..] {
        [path] => Ok((path.rsplit('/').next().unwrap_or(path), path)),
        ["", path] => Err(format!("missing key name for file path {path:?} in source {source:?}")),
        [key, ""] => Err(format!("missing file path for key name {key:?} in source {source:?}")),
        [key, path] => Ok((key, path)),
        _ => Err(format!("source {source:?} key name or file path contains '='")),
    }
}

fn add_entry(
    data: &mut Data,
    generator: &Generator,
    key: &str,
    bytes: &[u8],
) -> Result<(), String> {
    match data.insert(key.to_owned(), bytes.to_vec()) {
        Some(_) => Err(format!("configmap {} illegally repeats the key `{key}`", generator.name)),
        None => Ok(()),
    }
}

fn resource(
    kind: &str,
    generator: &Generator,
    common: &GeneratorOptions,
    data: Data,
) -> Result<Resource, String> {
    if generator.name.is_empty() {
        return Err("a configmap must have a name".to_owned());
    }

    let mut value = json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": generator.name}});
    if !generator.namespace.is_empty() {
        value["metadata"]["namespace"] = json!(generator.namespace);
    }
    if kind == "Secret" {
        value["type"] = generator
            .r#type
            .as_deref()
            .filter(|type_| !type_.is_empty())
            .unwrap_or("Opaque")
            .into();
        value["data"] = json!({});
    }

    for (key, bytes) in data {
        if kind == "Secret" {
            value["data"][key] = base64_lines(&bytes).into();
            continue;
        }
        match ConfigMapValue::from(bytes) {
            ConfigMapValue::Text(text) => value["data"][key] = text.into(),
            ConfigMapValue::Binary(bytes) => value["binaryData"][key] = base64_lines(&bytes).into(),
        }
    }

    // The generator's own options come last, so that its labels and annotations win.
    for options in [common, &generator.options] {
        for (field, pairs) in [("labels", &options.labels), ("annotations", &options.annotations)] {
            for (key, text) in pairs {
                value["metadata"][field][key] = json!(text);
            }
        }
        if options.immutable {
            value["immutable"] = true.into();
        }
    }

    let needs_hash =
        !common.disable_name_suffix_hash && !generator.options.disable_name_suffix_hash;
    Ok(Resource { needs_hash, ..Resource::new(value)? })
}

fn base64_lines(bytes: &[u8]) -> String {
    let encoded = STANDARD.encode(bytes);
    if encoded.len() < BASE64_LINE {
        return encoded;
    }
    encoded
        .as_bytes()
        .chunks(BASE64_LINE)
        .map(|line| String::from_utf8_lossy(line) + "\n")
        .collect()
}

/// The name changes with the content, so that Pods that use it are replaced.
pub(super) fn append_hash(resource: &mut Resource) {
    let mut content = json!({"kind": resource.kind(), "name": "", "data": ""});
    let fields: &[&str] = if resource.kind() == "Secret" {
        content["type"] = "".into();
        &["data", "type", "stringData"]
    } else {
        &["data", "binaryData"]
    };
    for field in fields {
        if let Some(value) = resource.value.get(field) {
            content[field] = value.clone();
        }
    }

    let digest = Sha256::digest(json_text::compact(&content).trim_end());
    let nibbles = digest.iter().take(5).flat_map(|byte| [byte >> 4, byte & 15]);
    let hash: String = nibbles.map(|nibble| char::from(HASH_DIGITS[usize::from(nibble)])).collect();
    let name = format!("{}-{hash}", resource.name());
    resource.remember_id();
    resource.value["metadata"]["name"] = name.into();
}
