//! `Chart.yaml`.
//!
//! Source: helm's `pkg/chart/v2/{metadata,dependency}.go`.

use podlab_gotemplate::{Map, Value};
use serde_json::Value as Json;

use crate::encoding::{self, Table, items_of, text_of, to_value};
use crate::error::{Context, Result, bail, error};
use crate::semver::Version;

#[derive(Clone, Copy)]
enum Type {
    Text,
    /// A text that is written even if it is empty.
    RequiredText,
    Flag,
    Texts,
    TextMap,
    Anything,
    Records(&'static [Field]),
}

/// The name in files, the name in templates, and the type.
struct Field(&'static str, &'static str, Type);

const CHART: &[Field] = &[
    Field("name", "Name", Type::Text),
    Field("home", "Home", Type::Text),
    Field("sources", "Sources", Type::Texts),
    Field("version", "Version", Type::Text),
    Field("description", "Description", Type::Text),
    Field("keywords", "Keywords", Type::Texts),
    Field("maintainers", "Maintainers", Type::Records(MAINTAINER)),
    Field("icon", "Icon", Type::Text),
    Field("apiVersion", "APIVersion", Type::Text),
    Field("condition", "Condition", Type::Text),
    Field("tags", "Tags", Type::Text),
    Field("appVersion", "AppVersion", Type::Text),
    Field("deprecated", "Deprecated", Type::Flag),
    Field("annotations", "Annotations", Type::TextMap),
    Field("kubeVersion", "KubeVersion", Type::Text),
    Field("dependencies", "Dependencies", Type::Records(DEPENDENCY)),
    Field("type", "Type", Type::Text),
];

const MAINTAINER: &[Field] = &[
    Field("name", "Name", Type::Text),
    Field("email", "Email", Type::Text),
    Field("url", "URL", Type::Text),
];

const DEPENDENCY: &[Field] = &[
    Field("name", "Name", Type::RequiredText),
    Field("version", "Version", Type::Text),
    Field("repository", "Repository", Type::RequiredText),
    Field("condition", "Condition", Type::Text),
    Field("tags", "Tags", Type::Texts),
    Field("enabled", "Enabled", Type::Flag),
    Field("import-values", "ImportValues", Type::Anything),
    Field("alias", "Alias", Type::Text),
];

/// An object with the known fields that are not empty, each of its right type.
#[derive(Clone, Debug)]
pub(crate) struct Metadata(Json);

impl Metadata {
    pub(crate) fn parse(text: &str) -> Result<Self> {
        Self::from_json(&encoding::into_table(encoding::read_yaml(text)?, "v2.Metadata")?.into())
    }

    pub(crate) fn from_json(json: &Json) -> Result<Self> {
        normalise(json, CHART).map(Self)
    }

    pub(crate) fn is_known_field(name: &str) -> bool {
        CHART.iter().any(|Field(known, ..)| known.eq_ignore_ascii_case(name))
    }

    pub(crate) fn json(&self) -> &Json {
        &self.0
    }

    pub(crate) fn text(&self, field: &str) -> &str {
        text_of(&self.0[field])
    }

    pub(crate) fn name(&self) -> &str {
        self.text("name")
    }

    pub(crate) fn version(&self) -> &str {
        self.text("version")
    }

    pub(crate) fn dependencies(&self) -> &[Json] {
        items_of(&self.0["dependencies"])
    }

    pub(crate) fn set(&mut self, field: &str, value: impl Into<Json>) {
        self.0[field] = value.into();
    }

    pub(crate) fn validate(&self) -> Result<()> {
        self.check().context("validation")
    }

    fn check(&self) -> Result<()> {
        match self.name() {
            "" => bail!("chart.metadata.name is required"),
            name @ ("." | "..") => bail!("chart.metadata.name {name:?} is not allowed"),
            name if name.contains('/') => bail!("chart.metadata.name {name:?} is invalid"),
            _ => {}
        }
        match self.version() {
            "" => bail!("chart.metadata.version is required"),
            version if Version::parse(version).is_none() => {
                bail!("chart.metadata.version {version:?} is invalid")
            }
            _ => {}
        }
        if !matches!(self.text("type"), "" | "application" | "library") {
            bail!("chart.metadata.type must be application or library");
        }

        let mut names = podlab_engine::SortedSet::new();
        for dependency in self.dependencies() {
            if !text_of(&dependency["alias"])
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
            {
                bail!("dependency {} has disallowed characters in the alias", dependency["name"]);
            }
            if !names.insert(local_name(dependency)) {
                bail!("more than one dependency with name or alias {:?}", local_name(dependency));
            }
        }
        Ok(())
    }

    pub(crate) fn to_yaml(&self) -> String {
        encoding::write_yaml(encoding::to_json(&self.ordered()))
    }

    /// For JSON, with the fields in helm's order.
    pub(crate) fn ordered(&self) -> Value {
        ordered(&self.0, CHART)
    }

    /// `.Chart`.
    pub(crate) fn for_templates(&self) -> std::rc::Rc<Map> {
        for_templates(&self.0, CHART)
    }
}

/// The name under which a chart knows its dependency.
pub(crate) fn local_name(dependency: &Json) -> &str {
    dependency["alias"].as_str().unwrap_or_else(|| text_of(&dependency["name"]))
}

/// Dependencies for JSON, with the fields in helm's order.
pub(crate) fn ordered_dependencies(dependencies: &[Json]) -> Value {
    Value::list(dependencies.iter().map(|dependency| ordered(dependency, DEPENDENCY)).collect())
}

fn normalise(json: &Json, fields: &[Field]) -> Result<Json> {
    let mut table = Table::new();
    for (key, given) in json.as_object().into_iter().flatten().filter(|(_, given)| !given.is_null())
    {
        // Go matches the names of fields without regard to case.
        let Some(Field(name, _, kind)) =
            fields.iter().find(|Field(name, ..)| name.eq_ignore_ascii_case(key))
        else {
            continue;
        };
        let field = format!("Metadata.{name}");

        let value = match (kind, given) {
            (Type::Text | Type::RequiredText, _) => {
                scalar_text(given, &field)?.replace(['\n', '\t', '\r'], " ").into()
            }
            (Type::Flag, Json::Bool(_)) | (Type::Anything, Json::Array(_)) => given.clone(),
            (Type::Texts, Json::Array(items)) => {
                items.iter().map(|item| scalar_text(item, &field)).collect::<Result<Json>>()?
            }
            (Type::TextMap, Json::Object(entries)) => {
                let mut texts = Table::new();
                for (key, value) in entries {
                    texts.insert(key.clone(), scalar_text(value, &field)?.into());
                }
                texts.into()
            }
            (Type::Records(_), Json::Array(items)) if items.contains(&Json::Null) => {
                return Err(error(format!(
                    "validation: {name} must not contain empty or null nodes"
                )));
            }
            (Type::Records(fields), Json::Array(items)) if items.iter().all(Json::is_object) => {
                items.iter().map(|item| normalise(item, fields)).collect::<Result<Json>>()?
            }
            (Type::Flag, _) => return Err(encoding::mismatch(given, &field, "bool")),
            (Type::TextMap, _) => return Err(encoding::mismatch(given, &field, Map::STRINGS)),
            (Type::Records(_), _) if *name == "dependencies" => {
                return Err(encoding::mismatch(given, &field, "[]*v2.Dependency"));
            }
            (Type::Records(_), _) => {
                return Err(encoding::mismatch(given, &field, "[]*v2.Maintainer"));
            }
            _ => return Err(encoding::mismatch(given, &field, "[]string")),
        };

        if to_value(&value).is_true() {
            table.insert((*name).to_owned(), value);
        }
    }
    Ok(table.into())
}

/// Where Go expects a string, its YAML library takes any scalar: `1.10` becomes `1.1`.
pub(crate) fn scalar_text(json: &Json, field: &str) -> Result<String> {
    match json {
        Json::String(text) => Ok(text.clone()),
        Json::Null => Ok(String::new()),
        Json::Bool(flag) => Ok(flag.to_string()),
        Json::Number(number) => Ok(podlab_model::yaml::number_text(number)),
        _ => Err(encoding::mismatch(json, field, "string")),
    }
}

fn ordered(json: &Json, fields: &[Field]) -> Value {
    let mut written = Vec::new();
    for Field(name, _, kind) in fields {
        let value = match kind {
            Type::RequiredText => text_of(&json[name]).into(),
            Type::Records(fields) => Value::list(
                items_of(&json[name]).iter().map(|item| ordered(item, fields)).collect(),
            ),
            _ => to_value(&json[name]),
        };
        if value.is_true() || matches!(kind, Type::RequiredText) {
            written.push((*name, value));
        }
    }
    encoding::ordered(written)
}

fn for_templates(json: &Json, fields: &[Field]) -> std::rc::Rc<Map> {
    let map = Map::new(Map::ANY);
    for Field(name, go_name, kind) in fields {
        let given = &json[name];
        let value = match kind {
            Type::Text | Type::RequiredText => text_of(given).into(),
            Type::Flag => (*given == true).into(),
            Type::Texts | Type::Anything => {
                Value::list(items_of(given).iter().map(to_value).collect())
            }
            Type::Records(fields) => Value::list(
                items_of(given)
                    .iter()
                    .map(|item| Value::Map(for_templates(item, fields)))
                    .collect(),
            ),
            Type::TextMap => {
                let texts = Map::new(Map::STRINGS);
                for (key, text) in given.as_object().into_iter().flatten() {
                    texts.insert(key, to_value(text));
                }
                Value::Map(texts)
            }
        };
        map.insert(go_name, value);
    }
    map
}
