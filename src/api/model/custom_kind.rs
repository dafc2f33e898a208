//! Kinds declared by CustomResourceDefinitions (CRDs).
//!
//! A [`CustomKind`] points to the description of one version of one CRD. Descriptions are interned
//! by content for the life of the process, so the same CRD has the same pointer in every fork of
//! the world. The order of interning never matters, because kinds are compared by group and plural.

use std::cmp::{Ordering, Reverse};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Mutex, PoisonError};

use podlab_engine::{Sort, SortedMap};

use super::apiextensions::{
    CustomResourceColumnDefinition, CustomResourceDefinition, CustomResourceDefinitionNames,
    CustomResourceDefinitionSpec, CustomResourceDefinitionVersion, CustomResourceSubresourceScale,
    CustomResourceSubresourceStatus, CustomResourceSubresources, JSONSchemaProps,
    WebhookConversion,
};
use super::custom_names;
use super::jsonpath::Template;
use super::kind::{Column, Kind, KindInfo, Scope};

/// A kind of a CustomResourceDefinition, in one of its versions.
#[derive(Clone, Copy)]
pub struct CustomKind(&'static CustomInfo);

/// The description of one CRD version.
#[derive(Debug)]
pub struct CustomInfo {
    /// Names and scope.
    pub info: KindInfo,
    /// The kind of a list of its objects.
    pub list_kind: String,
    /// The columns of `get`.
    pub columns: Vec<Column>,
    /// The source of each column except the first, which is the name.
    pub cells: Vec<CellSource>,
    /// The OpenAPI schema; without one, objects are not validated.
    pub schema: Option<JSONSchemaProps>,
    /// Whether the `status` subresource is enabled.
    pub has_status: bool,
    /// The paths of the `scale` subresource.
    pub scale: Option<CustomResourceSubresourceScale>,
    /// What a field selector may name, such as `spec.color`.
    pub selectable_fields: Vec<&'static str>,
    /// Set if the conversion strategy is `Webhook`.
    pub conversion: Option<WebhookConversion>,
}

/// Type and JSONPath of a printer column.
#[derive(Debug)]
pub struct CellSource {
    /// `string`, `integer`, `date`…
    pub type_: String,
    /// `None` if the JSONPath is invalid.
    pub path: Option<Template>,
}

/// Keyed by the JSON of the CRD's spec.
static INTERNED: Mutex<SortedMap<String, &'static [CustomInfo]>> = Mutex::new(SortedMap::new());

static ANY: CustomInfo = CustomInfo {
    info: KindInfo {
        name: "",
        group: "",
        version: "",
        also: &[],
        plural: "",
        singular: "",
        short_names: &[],
        scope: Scope::Namespaced,
        categories: &[],
        subresources: &[],
        storage: "",
    },
    list_kind: String::new(),
    columns: Vec::new(),
    cells: Vec::new(),
    schema: None,
    has_status: false,
    scale: None,
    conversion: None,
    selectable_fields: Vec::new(),
};

impl CustomKind {
    /// Placeholder for when only the Rust type is known; no object has this kind.
    pub(crate) const ANY: Self = Self(&ANY);

    #[must_use]
    pub fn definition(self) -> &'static CustomInfo {
        self.0
    }

    /// The name of the definition: `crontabs.stable.example.com`.
    #[must_use]
    pub fn definition_name(self) -> String {
        format!("{}.{}", self.0.info.plural, self.0.info.group)
    }

    /// The minimal CRD spec that identifies the kind, as stored in the journal. The rest is looked
    /// up where the kind is served.
    pub(super) fn definition_spec(self) -> CustomResourceDefinitionSpec {
        let info = &self.0.info;
        CustomResourceDefinitionSpec {
            group: info.group.into(),
            names: CustomResourceDefinitionNames {
                kind: info.name.into(),
                plural: info.plural.into(),
                singular: Some(info.singular.into()),
                short_names: owned(info.short_names),
                categories: owned(info.categories),
                list_kind: None,
            },
            scope: if info.scope == Scope::Cluster {
                "Cluster".into()
            } else {
                "Namespaced".into()
            },
            versions: vec![CustomResourceDefinitionVersion {
                name: info.version.into(),
                served: true,
                storage: true,
                subresources: Some(CustomResourceSubresources {
                    status: self.0.has_status.then(CustomResourceSubresourceStatus::default),
                    scale: self.0.scale.clone(),
                }),
                ..CustomResourceDefinitionVersion::default()
            }],
            ..CustomResourceDefinitionSpec::default()
        }
    }

    /// The version is left out: all versions of a CRD are the same objects under the same keys.
    fn identity(self) -> (&'static str, &'static str) {
        (self.0.info.group, self.0.info.plural)
    }
}

impl PartialEq for CustomKind {
    fn eq(&self, other: &Self) -> bool {
        self.identity() == other.identity()
    }
}

impl Eq for CustomKind {}

impl PartialOrd for CustomKind {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for CustomKind {
    fn cmp(&self, other: &Self) -> Ordering {
        self.identity().cmp(&other.identity())
    }
}

impl Hash for CustomKind {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.identity().hash(state);
    }
}

impl fmt::Debug for CustomKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.definition_name())
    }
}

/// The kinds that a definition declares, one for each version that is served, the preferred one
/// first.
#[must_use]
pub fn kinds_of(definition: &CustomResourceDefinition) -> Vec<Kind> {
    // A name that another definition has is not served.
    let accepted = custom_names::accepted(definition).filter(|_| is_established(definition));
    match accepted.filter(|names| **names != definition.spec.names) {
        Some(names) => kinds_of_spec(&CustomResourceDefinitionSpec {
            names: names.clone(),
            ..definition.spec.clone()
        }),
        None => kinds_of_spec(&definition.spec),
    }
}

/// Like [`kinds_of`], given only the spec.
#[must_use]
pub(crate) fn kinds_of_spec(spec: &CustomResourceDefinitionSpec) -> Vec<Kind> {
    // Going through a `Value` reuses the code that writes every other CRD.
    let content = serde_json::to_value(spec).expect("a spec is plain data").to_string();
    let mut known = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
    let infos =
        // The descriptions are leaked so that `Kind` can be `Copy`. Interning bounds that to once
        // for each spec.
        *known.entry(content).or_insert_with(|| Box::leak(build_infos(spec).into_boxed_slice()));
    infos.iter().map(|info| Kind::Custom(CustomKind(info))).collect()
}

/// Whether a definition has been accepted, so that its objects are served.
#[must_use]
pub fn is_established(definition: &CustomResourceDefinition) -> bool {
    let conditions = definition
        .status
        .as_ref()
        .and_then(|status| status.conditions.as_deref())
        .unwrap_or_default();
    conditions.iter().any(|one| one.type_ == "Established" && one.status == "True")
}

fn build_infos(spec: &CustomResourceDefinitionSpec) -> Vec<CustomInfo> {
    let mut versions: Vec<&CustomResourceDefinitionVersion> =
        spec.versions.iter().filter(|version| version.served).collect();
    versions.stable_sort_by_key(|version| version_sort_key(&version.name));

    let group = leak_str(&spec.group);
    let names: Vec<&'static str> = versions.iter().map(|version| leak_str(&version.name)).collect();
    versions
        .iter()
        .zip(&names)
        .map(|(version, name)| build_info(spec, version, group, name, &names))
        .collect()
}

/// Describes the version `name`; `all` holds the names of all served versions.
fn build_info(
    spec: &CustomResourceDefinitionSpec,
    version: &CustomResourceDefinitionVersion,
    group: &'static str,
    name: &'static str,
    all: &[&'static str],
) -> CustomInfo {
    let names = &spec.names;
    let subresources = version.subresources.clone().unwrap_or_default();
    let has_status = subresources.status.is_some();
    let scale = subresources.scale;
    let served: &'static [&'static str] = match (has_status, &scale) {
        (false, None) => &[],
        (true, None) => &["status"],
        (false, Some(_)) => &["scale"],
        (true, Some(_)) => &["scale", "status"],
    };

    let also: Vec<_> =
        all.iter().filter(|other| **other != name).map(|other| (group, *other)).collect();
    let singular = names.singular.clone().unwrap_or_else(|| names.kind.to_lowercase());
    let selectable = version
        .selectable_fields
        .iter()
        .flatten()
        .map(|field| leak_str(field.json_path.trim_start_matches('.')));
    let (columns, cells) =
        printer_columns(version.additional_printer_columns.as_deref().unwrap_or_default());

    CustomInfo {
        info: KindInfo {
            name: leak_str(&names.kind),
            group,
            version: name,
            also: Vec::leak(also),
            plural: leak_str(&names.plural),
            singular: leak_str(&singular),
            short_names: leak_list(names.short_names.as_deref()),
            scope: if spec.scope == "Cluster" { Scope::Cluster } else { Scope::Namespaced },
            categories: leak_list(names.categories.as_deref()),
            subresources: served,
            storage: leak_str(&format!("/registry/{group}/{}/", names.plural)),
        },
        list_kind: names.list_kind.clone().unwrap_or_else(|| format!("{}List", names.kind)),
        columns,
        cells,
        schema: version.schema.as_ref().and_then(|schema| schema.open_api_v3_schema.clone()),
        has_status,
        scale,
        // These two can be selected for every kind, without being declared.
        selectable_fields: ["metadata.name", "metadata.namespace"]
            .into_iter()
            .chain(selectable)
            .collect(),
        conversion: spec.conversion.as_ref().and_then(|conversion| conversion.webhook.clone()),
    }
}

/// The Name column, then the additional printer columns, or Age if there are none. Source:
/// `apiextensions/…/tableconvertor.go`.
fn printer_columns(
    definitions: &[CustomResourceColumnDefinition],
) -> (Vec<Column>, Vec<CellSource>) {
    let mut columns = vec![Column { name: "Name", wide: false }];
    let mut cells = Vec::new();
    for one in definitions {
        columns.push(Column { name: leak_str(&one.name), wide: one.priority.unwrap_or(0) > 0 });
        // A CRD gives its paths without the braces of a template.
        let path = Template::parse(&format!("{{{}}}", one.json_path)).ok();
        cells.push(CellSource { type_: one.type_.clone(), path });
    }

    if definitions.is_empty() {
        columns.push(Column { name: "Age", wide: false });
        let path = Template::parse("{.metadata.creationTimestamp}").ok();
        cells.push(CellSource { type_: "date".into(), path });
    }
    (columns, cells)
}

fn owned(texts: &[&str]) -> Option<Vec<String>> {
    Some(texts.iter().map(|text| (*text).to_owned()).collect())
}

fn leak_str(text: &str) -> &'static str {
    Box::leak(text.to_owned().into_boxed_str())
}

fn leak_list(texts: Option<&[String]>) -> &'static [&'static str] {
    Vec::leak(texts.unwrap_or_default().iter().map(|text| leak_str(text)).collect())
}

/// Stable versions before betas before alphas, newest first; names of any other form last, by the
/// alphabet.
/// Source: `apimachinery/pkg/version/helpers.go`.
fn version_sort_key(version: &str) -> impl Ord + use<> {
    match parse_version(version) {
        Some((rank, major, minor)) => (rank, Reverse((major, minor)), String::new()),
        None => (3, Reverse((0, 0)), version.to_owned()),
    }
}

/// The rank (0 for stable, 1 for beta, 2 for alpha) and the two numbers of `v2beta1`.
fn parse_version(version: &str) -> Option<(u8, u32, u32)> {
    let rest = version.strip_prefix('v')?;
    for (rank, word) in [(1, "beta"), (2, "alpha")] {
        if let Some((major, minor)) = rest.split_once(word) {
            return Some((rank, major.parse().ok()?, minor.parse().ok()?));
        }
    }
    Some((0, rest.parse().ok()?, 0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn newer_and_more_stable_versions_come_first() {
        let mut versions = ["v1alpha1", "v2", "foo", "v1beta2", "v10", "v1beta10", "v1"];
        versions.stable_sort_by_key(|version| version_sort_key(version));
        assert_eq!(versions, ["v10", "v2", "v1", "v1beta10", "v1beta2", "v1alpha1", "foo"]);
    }
}
