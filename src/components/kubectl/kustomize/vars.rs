//! `vars`, which put a field of a resource in the place of `$(NAME)` when the build is complete.
//!
//! Source: kustomize's `api/filters/refvar`, and `varreference.go` for the table.

use serde::Deserialize;
use serde_json::Value;

use podlab_engine::{SortedMap, SortedSet};

use super::Resource;
use super::fields::{FieldSpec, is_scalar, scalar_text};
use super::id::{Id, or};
use super::paths::{DEFAULT_PATH, look_up};

/// The kinds and paths in which variables are replaced, as [`FieldSpec::table`] reads them.
const PLACES: &[(&str, &str)] = &[
    (
        "CronJob DaemonSet Deployment Job Pod ReplicaSet StatefulSet",
        "@/containers/args @/containers/command @/containers/env/value \
         @/containers/volumeMounts/mountPath @/initContainers/args @/initContainers/command \
         @/initContainers/env/value @/initContainers/volumeMounts/mountPath",
    ),
    ("DaemonSet Deployment Job Pod ReplicaSet", "@/volumes/nfs/server"),
    ("CronJob", "spec/jobTemplate/spec/template/volumes/nfs/server"),
    ("StatefulSet", "spec/volumeClaimTemplates/spec/nfs/server"),
    ("PersistentVolume", "spec/nfs/server"),
    ("Deployment", "spec/template/metadata/annotations"),
    ("Ingress", "spec/rules/host spec/tls/hosts spec/tls/secretName"),
    ("Service", "spec/ports/port spec/ports/targetPort"),
    ("", "metadata/labels metadata/annotations"),
];
const INSERTED_BYTES_MAX: usize = 4 << 20;

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Var {
    name: String,
    objref: ObjectReference,
    fieldref: FieldReference,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ObjectReference {
    api_version: String,
    group: String,
    version: String,
    kind: String,
    name: String,
    namespace: String,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct FieldReference {
    field_path: String,
}

impl ObjectReference {
    fn id(&self) -> Id {
        let (group, version) = self
            .api_version
            .split_once('/')
            .unwrap_or((self.group.as_str(), self.api_version.as_str()));
        Id {
            group: group.to_owned(),
            version: or(version, &self.version).to_owned(),
            kind: self.kind.clone(),
            name: self.name.clone(),
            namespace: self.namespace.clone(),
        }
    }
}

/// The variables of a whole build, with the path of each one's field.
#[derive(Default)]
pub(super) struct Vars(SortedMap<String, String>);

impl Vars {
    /// Marks the resource of each variable now, since overlays may rename it or add its like.
    pub(super) fn declare(
        &mut self,
        vars: &[Var],
        resources: &mut [Resource],
    ) -> Result<(), String> {
        for Var { name, objref, fieldref } in vars {
            let path = or(&fieldref.field_path, DEFAULT_PATH).to_owned();
            if self.0.insert(name.clone(), path).is_some() {
                return Err(format!("var '{name}' already encountered"));
            }

            let id = objref.id();
            // Unlike in a selector, only the namespace may be left out.
            let is_meant = |own: Id| {
                (&own.group, &own.version, &own.kind, &own.name)
                    == (&id.group, &id.version, &id.kind, &id.name)
                    && (id.namespace.is_empty()
                        || own.effective_namespace() == id.effective_namespace())
            };
            let mut found: Vec<_> =
                resources.iter_mut().filter(|it| it.ids().any(is_meant)).collect();
            let count = found.len();
            if count > 1 {
                return Err(format!(
                    "found {count} resId matches for var {name} (unable to disambiguate)"
                ));
            }
            if let Some(resource) = found.pop() {
                resource.vars.push(name.clone());
            }
        }
        Ok(())
    }

    /// Returns the warning about variables that nothing uses.
    pub(super) fn resolve(&self, resources: &mut [Resource]) -> Result<Option<String>, String> {
        if self.0.is_empty() {
            return Ok(None);
        }

        let mut expansion = Expansion::default();
        for (name, path) in self.0.iter() {
            let resource = resources.iter().find(|it| it.vars.contains(name)).ok_or_else(|| {
                format!("var '{name}' cannot be mapped to a field in the set of known resources")
            })?;
            let value = look_up(&resource.value, &with_dotted_indexes(path))
                .ok()
                .flatten()
                .ok_or_else(|| {
                    format!("field specified in var '{name}' not found in corresponding resource")
                })?;
            expansion.values.insert(name.clone(), value.clone());
        }

        for spec in PLACES.iter().flat_map(|(kinds, paths)| FieldSpec::table(kinds, paths)) {
            for resource in resources.iter_mut() {
                spec.visit(resource, &mut |field| expansion.expand(field))?;
            }
        }

        let unused = self.0.keys().filter(|name| !expansion.used.contains(*name));
        let unused = unused.map(String::as_str).collect::<Vec<_>>().join(",");
        Ok((!unused.is_empty())
            .then(|| format!("well-defined vars that were never replaced: {unused}")))
    }
}

/// Turns `ports[0].port` into `ports.0.port`.
fn with_dotted_indexes(path: &str) -> String {
    let dotted = |step: &str| {
        let (name, index) = step.strip_suffix(']')?.rsplit_once('[')?;
        index.parse::<usize>().is_ok().then(|| format!("{name}.{index}"))
    };
    let steps = path.split('.').map(|step| dotted(step).unwrap_or_else(|| step.to_owned()));
    steps.collect::<Vec<_>>().join(".")
}

#[derive(Default)]
struct Expansion {
    values: SortedMap<String, Value>,
    used: SortedSet<String>,
    inserted_bytes: usize,
}

impl Expansion {
    fn expand(&mut self, field: &mut Value) -> Result<(), String> {
        match field {
            Value::Array(items) if !items.iter().all(Value::is_string) => {
                return Err("invalid value type expect a string".to_owned());
            }
            Value::Array(items) => return items.iter_mut().try_for_each(|it| self.expand(it)),
            Value::Object(fields) => return fields.values_mut().try_for_each(|it| self.expand(it)),
            Value::String(text) => *field = self.expanded(text)?,
            _ => {}
        }
        Ok(())
    }

    fn expanded(&mut self, text: &str) -> Result<Value, String> {
        let mut result = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            result.push_str(before);
            let reference = after.strip_prefix('(').and_then(|inner| inner.split_once(')'));
            let Some((name, tail)) = reference else {
                // `$$` stands for one dollar sign.
                result.push('$');
                rest = after.trim_prefix('$');
                continue;
            };
            let Some(value) = self.values.get(name).filter(|value| is_scalar(value)) else {
                // An unknown name stays as it is, with any references in it.
                result.push_str(&format!("$({name})"));
                rest = tail;
                continue;
            };

            self.used.insert(name.to_owned());
            let inserted = scalar_text(value);
            self.inserted_bytes += inserted.len();
            if self.inserted_bytes > INSERTED_BYTES_MAX {
                return Err(format!("podlab inserts {INSERTED_BYTES_MAX} bytes at most"));
            }
            // A variable that is the whole text keeps its type.
            if text.len() == name.len() + "$()".len() {
                return Ok(value.clone());
            }
            result.push_str(&inserted);
            rest = tail;
        }
        Ok(Value::String(result + rest))
    }
}
