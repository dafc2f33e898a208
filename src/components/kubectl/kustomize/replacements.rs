//! `replacements`, which copy a field of one resource into fields of others.
//!
//! Source: kustomize's `api/filters/replacement/replacement.go`.

use serde::Deserialize;
use serde_json::{Value, json};

use podlab_model::yaml::{Reader, kyaml};

use super::fields::{is_scalar, scalar_text};
use super::id::{Id, or};
use super::kustomization::{Target, decode};
use super::patches::Matcher;
use super::paths::{DEFAULT_PATH, gather, look_up, steps};
use super::{Folder, Resource, written_text};

/// A field that is copied into itself doubles each time.
const COPIED_BYTES_MAX: usize = 4 << 20;
const COPIED_DEPTH_MAX: usize = 32;

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Replacement {
    pub(super) path: Option<String>,
    source: Option<Source>,
    source_value: Option<String>,
    targets: Vec<Destination>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Source {
    group: String,
    version: String,
    kind: String,
    name: String,
    namespace: String,
    field_path: String,
    options: Options,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Destination {
    select: Option<Target>,
    reject: Vec<Target>,
    field_paths: Vec<String>,
    options: Options,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Options {
    delimiter: String,
    index: i64,
    create: bool,
    /// Kustomize accepts it, and does nothing with it.
    #[serde(rename = "encoding")]
    _encoding: String,
}

pub(super) fn apply(
    entries: &[Replacement],
    folder: Folder<'_>,
    resources: &mut [Resource],
) -> Result<(), String> {
    let mut copied = 0;
    for entry in entries {
        let Some(path) = &entry.path else {
            entry.apply(resources, &folder.reader.borrow(), &mut copied)?;
            continue;
        };
        if entry.source.is_some() || !entry.targets.is_empty() {
            return Err("cannot specify both path and inline replacement".to_owned());
        }

        // The file has one replacement or a list of them.
        let items = match folder.objects(path, &folder.text(path)?)?.into_iter().next() {
            Some(Value::Array(items)) => items,
            Some(item @ Value::Object(_)) => vec![item],
            _ => {
                return Err(
                    "unsupported replacement type encountered within replacement path".into()
                );
            }
        };
        for item in items {
            decode::<Replacement>(item, &mut Vec::new())?.apply(
                resources,
                &folder.reader.borrow(),
                &mut copied,
            )?;
        }
    }
    Ok(())
}

impl Replacement {
    fn apply(
        &self,
        resources: &mut [Resource],
        reader: &Reader,
        copied: &mut usize,
    ) -> Result<(), String> {
        let value = match (&self.source, &self.source_value, self.targets.is_empty()) {
            (Some(source), None, false) => source.read(resources, reader)?,
            (None, Some(text), false) => json!(text),
            (Some(_), Some(_), false) => {
                return Err("value and resource selectors are mutually exclusive".to_owned());
            }
            _ => return Err("replacements must specify a source and at least one target".into()),
        };
        if depth(&value) > COPIED_DEPTH_MAX {
            return Err(format!("podlab copies values of {COPIED_DEPTH_MAX} levels at most"));
        }

        let bytes = value.to_string().len();
        for target in &self.targets {
            target.visit(resources, &mut |field| {
                *copied += bytes;
                if *copied > COPIED_BYTES_MAX {
                    return Err(format!("podlab copies {COPIED_BYTES_MAX} bytes at most"));
                }
                write(field, &value, &target.options)
            })?;
        }
        Ok(())
    }
}

fn depth(value: &Value) -> usize {
    let deepest = match value {
        Value::Array(items) => items.iter().map(depth).max(),
        Value::Object(fields) => fields.values().map(depth).max(),
        _ => None,
    };
    deepest.map_or(0, |levels| levels + 1)
}

impl Source {
    /// A scalar is returned as its text.
    fn read(&self, resources: &[Resource], reader: &Reader) -> Result<Value, String> {
        let id = Id {
            group: self.group.clone(),
            version: self.version.clone(),
            kind: self.kind.clone(),
            name: self.name.clone(),
            namespace: self.namespace.clone(),
        };
        let Options { delimiter, index, create, .. } = &self.options;
        let mut selector = id.to_string();
        if !self.field_path.is_empty() {
            selector = format!("{selector}:{}", self.field_path);
        }
        if !delimiter.is_empty() || *create {
            selector = format!("{selector}:{delimiter}({index}), create={create}");
        }

        let mut found = resources.iter().filter(|it| it.ids().any(|own| own.is_selected_by(&id)));
        let resource = found.next().ok_or_else(|| format!("nothing selected by {selector}"))?;
        if found.next().is_some() {
            return Err(format!("multiple matches for selector {selector}"));
        }

        let path = or(&self.field_path, DEFAULT_PATH);
        let value = look_up(&resource.value, path)
            .map_err(|why| format!("error looking up replacement source: {why}"))?
            .filter(|value| ![Value::Null, json!([]), json!({})].contains(value))
            .ok_or_else(|| format!("fieldPath `{path}` is missing for replacement source {id}"))?;
        let field = path.rsplit('.').next().unwrap_or(path);
        let value = &if is_scalar(value) {
            written_text(reader, field, value).into()
        } else {
            value.clone()
        };
        if delimiter.is_empty() {
            return Ok(value.clone());
        }

        let parts = parts(value, delimiter)?;
        let part = usize::try_from(*index).ok().and_then(|index| parts.get(index));
        part.map(|part| json!(part)).ok_or_else(|| {
            format!("options.index {index} is out of bounds for value {}", scalar_text(value))
        })
    }
}

impl Destination {
    fn visit(
        &self,
        resources: &mut [Resource],
        visitor: &mut dyn FnMut(&mut Value) -> Result<(), String>,
    ) -> Result<(), String> {
        let select = self.select.as_ref().ok_or("target must specify resources to select")?;
        let select = Matcher::from_target(select)?;
        let reject: Vec<Matcher> =
            self.reject.iter().map(Matcher::from_target).collect::<Result<_, _>>()?;
        let default = [DEFAULT_PATH.to_owned()];
        let paths = if self.field_paths.is_empty() { &default[..] } else { &self.field_paths[..] };

        for resource in resources {
            if !select.selects(resource) || reject.iter().any(|it| it.rejects(resource)) {
                continue;
            }
            for path in paths {
                let verb = if self.options.create { "find or create" } else { "find" };
                let failure = format!("unable to {verb} field {path:?} in replacement target");

                // A field that is null keeps that type, which no value has.
                let steps = steps(path)?;
                let mut present = Vec::new();
                if gather(&mut resource.value, &steps, false, &mut present).is_ok()
                    && present.iter().any(|field| field.is_null())
                {
                    return Err(format!("yaml: cannot decode the value for {path:?} as a !!null"));
                }

                let mut found = Vec::new();
                gather(&mut resource.value, &steps, self.options.create, &mut found)
                    .map_err(|why| format!("{failure}: {why}"))?;
                if found.is_empty() {
                    return Err(failure);
                }
                found.into_iter().try_for_each(&mut *visitor)?;
            }
            resource.check()?;
        }
        Ok(())
    }
}

fn parts(value: &Value, delimiter: &str) -> Result<Vec<String>, String> {
    if !is_scalar(value) {
        return Err("delimiter option can only be used with scalar nodes".to_owned());
    }
    Ok(scalar_text(value).split(delimiter).map(str::to_owned).collect())
}

fn write(field: &mut Value, value: &Value, options: &Options) -> Result<(), String> {
    let mut text = scalar_text(value);
    if !options.delimiter.is_empty() {
        let mut parts = parts(field, &options.delimiter)?;
        match usize::try_from(options.index) {
            Err(_) => parts.insert(0, text),
            Ok(index) if index >= parts.len() => parts.push(text),
            Ok(index) => parts[index] = text,
        }
        text = parts.join(&options.delimiter);
    }

    // A scalar takes only the text and keeps its type. A new one has the type that its text has.
    let plain = if text.is_empty() { json!("") } else { kyaml::plain(&text) };
    *field = match (tag(field), tag(&plain)) {
        ("str", _) => text.into(),
        ("null", _) if is_scalar(value) => plain,
        ("null" | "map" | "seq", _) => value.clone(),
        (old, new) if old == new || (old, new) == ("float", "int") => plain,
        (old, new) => return Err(format!("yaml: cannot decode !!{new} `{text}` as a !!{old}")),
    };
    Ok(())
}

/// What YAML calls the type of a value.
fn tag(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float",
        Value::Number(_) => "int",
        Value::String(_) => "str",
        Value::Array(_) => "seq",
        Value::Object(_) => "map",
    }
}
