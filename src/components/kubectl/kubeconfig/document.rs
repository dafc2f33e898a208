//! The content of a kubeconfig file, or of several that have been merged.
//!
//! Source: `client-go/tools/clientcmd/loader.go`, `api/v1/conversion.go`.

use std::sync::Arc;

use base64::Engine;
use serde_json::{Map, Value, json};

use podlab_engine::{Sort, SortedMap};
use podlab_model::{json_error, yaml};

use super::schema::{self, BASE64, Shape};
use crate::workspace;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Section {
    Clusters,
    Contexts,
    Users,
}

impl Section {
    pub(crate) const ALL: [Self; 3] = [Self::Clusters, Self::Contexts, Self::Users];

    pub(crate) fn plural(self) -> &'static str {
        ["clusters", "contexts", "users"][self as usize]
    }

    pub(crate) fn singular(self) -> &'static str {
        self.plural().trim_end_matches('s')
    }

    pub(crate) fn shape(self) -> &'static Shape {
        [&schema::CLUSTER, &schema::CONTEXT, &schema::USER][self as usize]
    }

    /// The fields that name files.
    pub(crate) fn path_keys(self) -> &'static [&'static str] {
        match self {
            Self::Clusters => &["certificate-authority"],
            Self::Contexts => &[],
            Self::Users => &["client-certificate", "client-key", "tokenFile"],
        }
    }
}

/// A cluster, a context or a user.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Entry {
    /// The file that has it; `None` for a new one.
    pub(crate) origin: Option<Arc<str>>,
    pub(crate) fields: Map<String, Value>,
}

impl Entry {
    /// Empty if the field is missing.
    pub(crate) fn text(&self, key: &str) -> &str {
        self.fields.get(key).and_then(Value::as_str).unwrap_or_default()
    }

    pub(crate) fn has(&self, key: &str) -> bool {
        !self.text(key).is_empty()
    }

    pub(crate) fn is_on(&self, key: &str) -> bool {
        self.fields.get(key) == Some(&Value::Bool(true))
    }

    pub(crate) fn bytes(&self, key: &str) -> Vec<u8> {
        schema::decode(self.text(key)).expect("the fields were checked when they were read")
    }

    pub(crate) fn set(&mut self, key: &str, text: &str) {
        self.fields.insert(key.to_owned(), text.into());
    }

    pub(crate) fn set_switch(&mut self, key: &str, is_on: bool) {
        self.fields.insert(key.to_owned(), is_on.into());
    }

    /// Gives a field such as `client-key` its content, in place of a path.
    pub(crate) fn embed(&mut self, key: &str, content: &[u8]) {
        self.fields.remove(key);
        self.set(&data_key(key), &BASE64.encode(content));
    }

    /// Gives a field such as `client-key` a path, in place of its content.
    pub(crate) fn refer_to(&mut self, key: &str, path: &str) {
        self.fields.remove(&data_key(key));
        self.set(key, path);
    }

    /// The absolute path that a field names. `folder` is the working directory.
    pub(crate) fn absolute_path(&self, key: &str, folder: &str) -> String {
        workspace::join(&self.base(folder), self.text(key))
    }

    /// The folder of its file.
    pub(super) fn base(&self, folder: &str) -> String {
        let file = workspace::join(folder, self.origin.as_deref().unwrap_or("config"));
        match file.rsplit_once('/') {
            Some((parent, _)) if !parent.is_empty() => parent.to_owned(),
            _ => "/".to_owned(),
        }
    }
}

/// The field that has the content of the file which `key` would name.
pub(crate) fn data_key(key: &str) -> String {
    format!("{key}-data")
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Document {
    pub(crate) current: String,
    sections: [SortedMap<String, Entry>; 3],
    /// `preferences` and `extensions`.
    pub(crate) others: Map<String, Value>,
}

impl Document {
    /// The error is client-go's, without the name of the file.
    pub(crate) fn parse(file: &str, bytes: &[u8]) -> Result<Self, String> {
        let mut fields = top_level_fields(bytes)?;
        check_kind(&fields)?;
        schema::CONFIG.check(&fields, &mut Vec::new())?;
        schema::CONFIG.normalize(&mut fields);
        sort_extensions(&mut fields)?;
        fields.remove("kind");
        fields.remove("apiVersion");

        let current = take_text(&mut fields, "current-context");
        let mut document = Self { current, ..Self::default() };
        let origin: Arc<str> = file.into();
        for section in Section::ALL {
            if let Some(Value::Array(items)) = fields.remove(section.plural()) {
                document.add_entries(section, items, &origin)?;
            }
        }
        document.others = fields;
        Ok(document)
    }

    fn add_entries(
        &mut self,
        section: Section,
        items: Vec<Value>,
        origin: &Arc<str>,
    ) -> Result<(), String> {
        for item in items {
            let Value::Object(mut item) = item else { unreachable!("it was checked") };
            let name = take_text(&mut item, "name");
            let Some(Value::Object(mut fields)) = item.remove(section.singular()) else {
                unreachable!("it was normalized")
            };

            if self.entries(section).contains_key(&name) {
                let kind = section.shape().name;
                return Err(format!(
                    "error converting *[]Named{kind} into *map[string]*api.{kind}: duplicate name \
                     {name:?} in list"
                ));
            }

            default_exec(&mut fields);
            sort_extensions(&mut fields)?;
            let entry = Entry { origin: Some(Arc::clone(origin)), fields };
            self.entries_mut(section).insert(name, entry);
        }
        Ok(())
    }

    pub(crate) fn entries(&self, section: Section) -> &SortedMap<String, Entry> {
        &self.sections[section as usize]
    }

    pub(crate) fn entries_mut(&mut self, section: Section) -> &mut SortedMap<String, Entry> {
        &mut self.sections[section as usize]
    }

    /// The entry with this name, which is created if it is missing.
    pub(crate) fn entry(&mut self, section: Section, name: &str) -> &mut Entry {
        self.entries_mut(section).entry(name.to_owned()).or_default()
    }

    /// Adds what a later file has and this lacks. Entries are taken or left as a whole.
    pub(super) fn merge(&mut self, later: Self) {
        if self.current.is_empty() {
            self.current = later.current;
        }
        for (own, entries) in self.sections.iter_mut().zip(later.sections) {
            for (name, entry) in entries {
                own.entry(name).or_insert(entry);
            }
        }
        for (key, value) in later.others {
            match (self.others.get_mut(&key), value) {
                (Some(Value::Array(own)), Value::Array(mut more)) if key == "extensions" => {
                    more.retain(|new| own.iter().all(|known| known["name"] != new["name"]));
                    own.extend(more);
                    own.stable_sort_by_key(extension_name);
                }
                (Some(_), _) => {}
                (None, value) => {
                    self.others.insert(key, value);
                }
            }
        }
    }

    pub(crate) fn to_value(&self) -> Value {
        let mut fields = self.others.clone();
        fields.insert("apiVersion".to_owned(), "v1".into());
        fields.insert("kind".to_owned(), "Config".into());
        fields.insert("current-context".to_owned(), self.current.as_str().into());

        for section in Section::ALL {
            let mut items = Vec::new();
            for (name, entry) in self.entries(section) {
                items.push(json!({"name": name, section.singular(): entry.fields}));
            }
            if !items.is_empty() {
                fields.insert(section.plural().to_owned(), items.into());
            }
        }

        schema::CONFIG.normalize(&mut fields);
        fields.into()
    }

    /// The text of the file.
    pub(crate) fn to_text(&self) -> String {
        yaml::write(&self.to_value())
    }
}

fn top_level_fields(bytes: &[u8]) -> Result<Map<String, Value>, String> {
    let text = podlab_model::text::decode(bytes).map_err(|error| error.to_string())?;
    let documents = yaml::Reader::default().read_manifests("", &text).map_err(|error| {
        error.message.trim_start_matches("error converting YAML to JSON: ").to_owned()
    })?;

    match documents.into_iter().next().map(|document| document.value) {
        None => Ok(Map::new()),
        Some(Value::Object(fields)) => Ok(fields),
        Some(other) => Err(json_error::no_version_and_kind(&other)),
    }
}

fn check_kind(fields: &Map<String, Value>) -> Result<(), String> {
    let [kind, version] = [("kind", "Config"), ("apiVersion", "v1")].map(|(key, default)| {
        fields.get(key).and_then(Value::as_str).filter(|text| !text.is_empty()).unwrap_or(default)
    });
    if (kind, version) == ("Config", "v1") {
        return Ok(());
    }
    Err(format!(
        "no kind {kind:?} is registered for version {version:?} in scheme \
         \"k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50\""
    ))
}

fn take_text(fields: &mut Map<String, Value>, key: &str) -> String {
    match fields.remove(key) {
        Some(Value::String(text)) => text,
        _ => String::new(),
    }
}

/// client-go holds them in a map, by name.
fn sort_extensions(fields: &mut Map<String, Value>) -> Result<(), String> {
    let Some(Value::Array(extensions)) = fields.get_mut("extensions") else { return Ok(()) };
    extensions.stable_sort_by_key(extension_name);
    match extensions.windows(2).find(|pair| pair[0]["name"] == pair[1]["name"]) {
        Some(pair) => Err(format!(
            "error converting *[]NamedExtension into *map[string]runtime.Object: duplicate name {} \
             in list",
            pair[0]["name"]
        )),
        None => Ok(()),
    }
}

fn extension_name(extension: &Value) -> String {
    crate::json::text_at(extension, "/name").to_owned()
}

/// Source: `api/v1/defaults.go`.
fn default_exec(fields: &mut Map<String, Value>) {
    let Some(Value::Object(exec)) = fields.get_mut("exec") else { return };
    let version = exec.get("apiVersion").and_then(Value::as_str).unwrap_or_default();
    if matches!(version.strip_prefix("client.authentication.k8s.io/"), Some("v1beta1" | "v1alpha1"))
    {
        exec.entry("interactiveMode").or_insert_with(|| json!("IfAvailable"));
    }
}
