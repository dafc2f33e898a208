//! kustomize's strategic merge, which differs from that of the API server in many details.
//!
//! Source: kustomize's `kyaml/yaml/merge2` and `kyaml/yaml/walk/associative_sequence.go`.

use serde_json::{Map, Value};

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::Kind;
use podlab_model::patch::{PatchStrategy, Schema, field_rule};
use podlab_model::yaml::Reader;
use podlab_model::yaml::kyaml::{self, Spelling};

use super::fields::{expect_node_kind, scalar_text};
use super::{text, written_text};

const DIRECTIVE: &str = "$patch";

/// kustomize has the schema of Kubernetes 1.21 built in. It replaces all lists of these newer
/// APIs, as of custom resources.
const NEWER_APIS: [&str; 3] =
    ["autoscaling/v2", "flowcontrol.apiserver.k8s.io/v1", "resource.k8s.io/v1"];
const NEWER_LISTS: [&str; 4] =
    ["matchConditions", "resourceClaims", "schedulingGates", "variables"];

/// `reader` has read both.
pub(super) fn merge(original: Value, patch: Value, reader: &Reader) -> Result<Value, String> {
    let version = text(&original["apiVersion"]);
    let kind = text(&original["kind"]);
    let is_built_in = Kind::from_gvk(version, kind).is_some() && !NEWER_APIS.contains(&version)
        || matches!(version, "batch/v1beta1" | "admissionregistration.k8s.io/v1beta1");

    let rule = Rule { schema: is_built_in.then(|| Schema::for_kind(kind)), list: None, reader };
    Ok(rule.merge(Some(original), Some(patch))?.unwrap_or(Value::Null))
}

/// How one field is merged.
#[derive(Clone, Copy)]
struct Rule<'r> {
    /// The type of the field, or of its elements.
    schema: Option<Schema>,
    /// `None` if a list is replaced as a whole.
    list: Option<ListKeys>,
    reader: &'r Reader,
}

#[derive(Clone, Copy)]
enum ListKeys {
    /// The elements are scalars.
    Itself,
    Field(&'static str),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Directive {
    Merge,
    Replace,
    Delete,
}

/// What identifies an element of a list.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    first: String,
    /// The protocol of a port, for example; empty if there is none.
    second: String,
}

type Keyed = Vec<(Key, Value)>;

impl Rule<'_> {
    fn field(self, name: &str) -> Self {
        let Some(schema) = self.schema.filter(|_| !NEWER_LISTS.contains(&name)) else {
            return Self { schema: None, list: None, ..self };
        };
        let (schema, strategy) = field_rule(schema, name);
        let list = match strategy {
            PatchStrategy::MergeByKey(key) | PatchStrategy::MergeAndRetainKeys(key) => {
                Some(ListKeys::Field(key))
            }
            PatchStrategy::Set => Some(ListKeys::Itself),
            PatchStrategy::Plain | PatchStrategy::Replace | PatchStrategy::RetainKeys => None,
        };
        Self { schema: Some(schema), list, ..self }
    }

    /// `None` stands for a field that is absent. Lists that the patch does not name are visited
    /// too, and lose their duplicates.
    fn merge(self, old: Option<Value>, patch: Option<Value>) -> Result<Option<Value>, String> {
        if let (Some(old), Some(patch)) = (&old, &patch) {
            expect_node_kind(old, patch)?;
        }

        match (old, patch, self.list) {
            (_, Some(Value::Null), _) => Ok(None),
            (old, Some(Value::Object(patch)), _) => self.merge_map(old, patch),
            (old @ Some(Value::Object(_)), None, _) => self.merge_map(old, Map::new()),
            (old, Some(Value::Array(patch)), Some(keys)) => self.merge_list(keys, old, patch),
            (old @ Some(Value::Array(_)), None, Some(keys)) => {
                self.merge_list(keys, old, Vec::new())
            }
            (old, patch, _) => Ok(patch.or(old)),
        }
    }

    fn merge_map(
        self,
        old: Option<Value>,
        mut patch: Map<String, Value>,
    ) -> Result<Option<Value>, String> {
        if patch.contains_key("$retainKeys") {
            return Err("podlab does not model $retainKeys in kustomize, which leaves it in its output; set the other fields to null".to_owned());
        }
        let old = match (Directive::parse(patch.remove(DIRECTIVE).as_ref())?, old) {
            (Directive::Delete, _) => return Ok(None),
            (Directive::Merge, Some(Value::Object(old))) => old,
            _ => Map::new(),
        };

        let mut merged = Map::new();
        for (name, field) in old {
            let change = match (kyaml::spelling(self.reader, &name, &field), patch.remove(&name)) {
                // A new value inherits the quotes of the old one.
                (Some(Spelling::Quoted), Some(new @ (Value::Number(_) | Value::Bool(_)))) => {
                    Some(written_text(self.reader, &name, &new).into())
                }
                (Some(Spelling::Blank), None) => continue,
                (_, change) => change,
            };
            let value = self.field(&name).merge(Some(field), change)?;
            merged.extend(value.map(|value| (name, value)));
        }
        for (name, field) in patch {
            let value = self.field(&name).merge(None, Some(field))?;
            merged.extend(value.map(|value| (name, value)));
        }
        Ok(Some(Value::Object(merged)))
    }

    fn merge_list(
        self,
        keys: ListKeys,
        old: Option<Value>,
        mut patch: Vec<Value>,
    ) -> Result<Option<Value>, String> {
        // An element that has only the directive speaks for the whole list.
        let is_alone = |item: &Value| item.as_object().is_some_and(|fields| fields.len() == 1);
        let at = patch.iter().position(|item| item.get(DIRECTIVE).is_some() && is_alone(item));
        let marker = at.map(|at| patch.remove(at));
        let directive = Directive::parse(marker.as_ref().map(|marker| &marker[DIRECTIVE]))?;
        if patch.iter().any(|item| item[DIRECTIVE] == "replace") {
            return Err("podlab does not model `$patch: replace` inside an element of a list; to replace the list, make it an element of its own".to_owned());
        }

        let element = Self { list: None, ..self };
        let items = match (directive, old) {
            (Directive::Delete, _) => return Ok(None),
            (Directive::Merge, Some(Value::Array(old))) => element.merge_items(keys, old, patch)?,
            _ => {
                let mut items = Vec::new();
                for item in patch {
                    items.extend(element.merge(None, Some(item))?);
                }
                element.merge_items(keys, items, Vec::new())?
            }
        };
        Ok(Some(Value::Array(items)))
    }

    fn merge_items(
        self,
        keys: ListKeys,
        old: Vec<Value>,
        patch: Vec<Value>,
    ) -> Result<Vec<Value>, String> {
        // A single element has nothing to be matched with, and so needs no key.
        if old.len() == 1 && patch.is_empty() {
            return Ok(Vec::from_iter(self.merge(old.into_iter().next(), None)?));
        }
        let mut old = keys.identify(old)?;
        let mut patch = keys.identify(patch)?;

        let has_two_keys = old.iter().chain(&patch).any(|(key, _)| !key.second.is_empty());
        let order = if has_two_keys {
            settle_vague_keys(&mut old, &mut patch);
            new_ones_first(&old, &patch)
        } else {
            distinct(patch.iter().chain(&old))
        };

        // Of elements with the same key, the patch's first counts, and the list's last.
        let mut patches: SortedMap<Key, Value> = SortedMap::new();
        for (key, item) in patch {
            patches.entry(key).or_insert(item);
        }
        let mut originals = SortedMap::new();
        for (key, item) in old {
            let is_repeated = originals.insert(key.clone(), item).is_some();
            // The patch went into the element that has just been displaced.
            if is_repeated && patches.get(&key).is_some_and(|it| it[DIRECTIVE] != "delete") {
                patches.remove(&key);
            }
        }

        let mut items = Vec::new();
        for key in &order {
            items.extend(self.merge(originals.remove(key), patches.remove(key))?);
        }
        Ok(items)
    }
}

/// Each key once, where it first appears.
fn distinct<'k>(items: impl Iterator<Item = &'k (Key, Value)>) -> Vec<Key> {
    let mut seen = SortedSet::new();
    items.map(|(key, _)| key.clone()).filter(|key| seen.insert(key.clone())).collect()
}

/// The keys that only the patch has, and then the old ones, each where it last appears.
fn new_ones_first(old: &Keyed, patch: &Keyed) -> Vec<Key> {
    let known: SortedSet<Key> = old.iter().map(|(key, _)| key.clone()).collect();
    let mut order = distinct(patch.iter().filter(|(key, _)| !known.contains(key)));
    order.extend(distinct(old.iter().rev()).into_iter().rev());
    order
}

/// Removes what kustomize loses in a list with two keys, such as one of ports. A port is vague if
/// it has no protocol while another port of that number has one.
fn settle_vague_keys(old: &mut Keyed, patch: &mut Keyed) {
    let complete = old.iter().chain(&*patch).filter(|(key, _)| !key.second.is_empty());
    let with_second: SortedSet<String> = complete.map(|(key, _)| key.first.clone()).collect();
    let is_vague = |key: &Key| key.second.is_empty() && with_second.contains(&key.first);

    // A vague port of the list takes the place of those with its number before it.
    let mut taken = SortedSet::new();
    old.reverse();
    old.retain(|(key, _)| {
        let is_kept = !taken.contains(&key.first);
        if is_vague(key) {
            taken.insert(key.first.clone());
        }
        is_kept
    });
    old.reverse();
    // No patch reaches it, and a vague port of the patch reaches nothing.
    patch.retain(|(key, _)| !is_vague(key) && !taken.contains(&key.first));

    // Only an element that has both keys can be deleted.
    let known: SortedSet<Key> = old.iter().map(|(key, _)| key.clone()).collect();
    for (key, item) in patch {
        if let Value::Object(fields) = item
            && key.second.is_empty()
            && known.contains(&*key)
        {
            fields.remove(DIRECTIVE);
        }
    }
}

impl ListKeys {
    fn identify(self, mut items: Vec<Value>) -> Result<Keyed, String> {
        items.retain(|item| !item.is_null() && item.as_object().is_none_or(|it| !it.is_empty()));
        items.into_iter().map(|item| Ok((self.key_of(&item)?, item))).collect()
    }

    fn key_of(self, item: &Value) -> Result<Key, String> {
        let Self::Field(name) = self else {
            return Ok(Key { first: scalar_text(item), second: String::new() });
        };
        let Some(first) = item.get(name).map(scalar_text).filter(|first| !first.is_empty()) else {
            return Err(format!(
                "podlab does not model merging a list whose element {item} has no `{name}`; \
                 kustomize would drop elements of that list without a word"
            ));
        };

        let second = match name {
            "containerPort" | "port" => scalar_text(&item["protocol"]),
            "topologyKey" => scalar_text(&item["whenUnsatisfiable"]),
            _ => String::new(),
        };
        Ok(Key { first, second })
    }
}

impl Directive {
    fn parse(value: Option<&Value>) -> Result<Self, String> {
        match value.map(scalar_text).as_deref() {
            None | Some("merge") => Ok(Self::Merge),
            Some("replace") => Ok(Self::Replace),
            Some("delete") => Ok(Self::Delete),
            Some(other) => Err(format!("unknown patch strategy '{other}'")),
        }
    }
}
