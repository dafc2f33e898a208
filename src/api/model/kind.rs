//! Kinds and their static metadata. A new built-in kind needs a line in [`super::kinds`] and a row
//! in [`super::kind_table`]; custom kinds come from CRDs.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use super::apiextensions::CustomResourceDefinitionSpec;
use super::custom_kind::{CustomKind, kinds_of_spec};
use super::kind_table::TABLE;
use super::kinds::with_kinds;
use super::value_reader::from_value;

/// Declares [`Kind`] from the list of kinds.
macro_rules! declare {
    ({} $($kind:ident($type:ty)),+ $(,)?) => {
        /// A kind that podlab serves: a built-in one, or one that a CustomResourceDefinition
        /// declares.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[expect(missing_docs, reason = "each variant is the Kubernetes kind of that name")]
        pub enum Kind {
            $($kind,)+
            Custom(CustomKind),
        }

        /// Indexes of the built-in kinds.
        enum Number { $($kind),+ }

        pub(super) const BUILT_IN: &[Kind] = &[$(Kind::$kind),+];

        impl Kind {
            #[inline]
            #[must_use]
            pub fn info(self) -> &'static KindInfo {
                match self {
                    $(Self::$kind => &TABLE[Number::$kind as usize],)+
                    Self::Custom(kind) => &kind.definition().info,
                }
            }

            /// A unique small index for each built-in kind; all custom kinds share the next one.
            #[inline]
            #[must_use]
            pub fn number(self) -> u16 {
                match self {
                    $(Self::$kind => Number::$kind as u16,)+
                    Self::Custom(_) => u16::try_from(BUILT_IN.len()).unwrap_or(u16::MAX),
                }
            }
        }
    };
}

with_kinds!(declare);

/// Whether objects of a kind live in a namespace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Namespaced,
    Cluster,
}

/// A column of a table of objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Column {
    /// The name that the server returns; kubectl prints it in upper case.
    pub name: &'static str,
    /// Whether it appears only with `-o wide`.
    pub wide: bool,
}

/// Static metadata of a kind.
#[derive(Debug)]
pub struct KindInfo {
    /// `Pod`.
    pub name: &'static str,
    /// API group; empty for the core group.
    pub group: &'static str,
    /// The preferred and storage version, such as `v1`.
    pub version: &'static str,
    /// Other groups and versions under which the same objects are served.
    pub also: &'static [(&'static str, &'static str)],
    /// `pods`, as in URLs.
    pub plural: &'static str,
    /// `pod`.
    pub singular: &'static str,
    /// `po`.
    pub short_names: &'static [&'static str],
    pub scope: Scope,
    /// Categories such as `all`.
    pub categories: &'static [&'static str],
    /// Subresources that the API server serves: `status`, `scale`, `binding`, `eviction`, `log`,
    /// `exec`.
    pub subresources: &'static [&'static str],
    /// The etcd key prefix, such as `/registry/pods/`; empty for virtual kinds, which are not
    /// stored.
    pub storage: &'static str,
}

impl KindInfo {
    /// Every group and version under which its objects are served, the preferred one first.
    pub fn served(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        std::iter::once((self.group, self.version)).chain(self.also.iter().copied())
    }

    /// Whether a manifest's `apiVersion` and `kind` refer to this kind.
    #[must_use]
    pub fn matches_gvk(&self, api_version: &str, kind: &str) -> bool {
        let (group, version) = api_version.rsplit_once('/').unwrap_or(("", api_version));
        self.name == kind && self.is_served_as(group, version)
    }

    /// Whether a kubectl resource argument refers to this kind: plural, singular or short name,
    /// case-insensitive, with an optional `.group` or `.version.group` suffix.
    #[must_use]
    pub fn matches_resource_arg(&self, arg: &str) -> bool {
        let arg = arg.to_ascii_lowercase();
        let (name, rest) = arg.split_once('.').unwrap_or((&arg, ""));
        // Without a singular, as for the metrics, a client takes the name of the kind.
        let singular = if self.singular.is_empty() { self.name } else { self.singular };
        let is_named = self.plural == name
            || singular.eq_ignore_ascii_case(name)
            || self.short_names.contains(&name);
        let is_group =
            |(group, version): (&str, &str)| rest == group || rest == with_group(version, group);
        is_named && (rest.is_empty() || self.served().any(is_group))
    }

    #[must_use]
    pub fn is_served_as(&self, group: &str, version: &str) -> bool {
        self.served().any(|served| served == (group, version))
    }
}

impl Kind {
    /// Every built-in kind that is stored.
    pub fn all() -> impl Iterator<Item = Self> {
        BUILT_IN.iter().copied().filter(|kind| kind.is_stored())
    }

    /// The kinds that are never stored: reviews, where `create` only computes a response.
    pub fn virtual_kinds() -> impl Iterator<Item = Self> {
        BUILT_IN.iter().copied().filter(|kind| !kind.is_stored())
    }

    /// Whether objects of this kind are persisted in etcd.
    #[must_use]
    pub fn is_stored(self) -> bool {
        !self.info().storage.is_empty()
    }

    /// `Pod`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.info().name
    }

    /// The kind of a list of such objects: `PodList`.
    #[must_use]
    pub fn list_kind(self) -> String {
        match self {
            Self::Custom(custom) => custom.definition().list_kind.clone(),
            _ => format!("{}List", self.name()),
        }
    }

    /// `pods`.
    #[must_use]
    pub fn plural(self) -> &'static str {
        self.info().plural
    }

    /// `v1` or `apps/v1`.
    #[must_use]
    pub fn api_version(self) -> String {
        let info = self.info();
        if info.group.is_empty() {
            info.version.to_owned()
        } else {
            format!("{}/{}", info.group, info.version)
        }
    }

    /// `pods` or `deployments.apps`, as error messages name it.
    #[must_use]
    pub fn group_resource(self) -> String {
        with_group(self.info().plural, self.info().group)
    }

    /// `pod` or `deployment.apps`, as kubectl names an object it has changed.
    #[must_use]
    pub fn qualified_singular(self) -> String {
        with_group(self.info().singular, self.info().group)
    }

    #[must_use]
    pub fn is_namespaced(self) -> bool {
        self.info().scope == Scope::Namespaced
    }

    /// Whether a manifest with this `apiVersion` and `kind` is decoded as this kind. Each version
    /// of a custom resource is a kind of its own, with its own schema.
    #[must_use]
    pub fn decodes(self, api_version: &str, kind: &str) -> bool {
        match self {
            Self::Custom(_) => self.name() == kind && self.api_version() == api_version,
            _ => self.info().matches_gvk(api_version, kind),
        }
    }

    /// The built-in kind that `apiVersion` and `kind` of a manifest name.
    #[must_use]
    pub fn from_gvk(api_version: &str, kind: &str) -> Option<Self> {
        BUILT_IN.iter().copied().find(|one| one.info().matches_gvk(api_version, kind))
    }

    /// Resolves a kubectl resource argument to a built-in kind; see
    /// [`KindInfo::matches_resource_arg`].
    #[must_use]
    pub fn from_word(arg: &str) -> Option<Self> {
        BUILT_IN.iter().copied().find(|kind| kind.info().matches_resource_arg(arg))
    }
}

fn with_group(name: &str, group: &str) -> String {
    if group.is_empty() { name.to_owned() } else { format!("{name}.{group}") }
}

/// A built-in kind serializes as its name, a custom kind as its CRD spec.
impl Serialize for Kind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            // Going through a `Value` reuses the code that writes every other CRD.
            Self::Custom(kind) => serde_json::to_value(kind.definition_spec())
                .map_err(serde::ser::Error::custom)?
                .serialize(serializer),
            kind => serializer.serialize_str(kind.name()),
        }
    }
}

impl<'de> Deserialize<'de> for Kind {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // Going through a `Value` reuses the code that reads every other CRD.
        let found = match Value::deserialize(deserializer)? {
            Value::String(name) => BUILT_IN.iter().copied().find(|kind| kind.name() == name),
            written => {
                let spec: CustomResourceDefinitionSpec =
                    from_value(written).map_err(serde::de::Error::custom)?;
                kinds_of_spec(&spec).into_iter().next()
            }
        };
        found.ok_or_else(|| serde::de::Error::custom("no such kind"))
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_stands_in_the_order_of_the_enum() {
        for (kind, info) in BUILT_IN.iter().zip(&TABLE) {
            assert_eq!(format!("{kind:?}"), info.name);
        }
    }

    #[test]
    fn kinds_are_found_by_every_name_kubectl_takes() {
        for arg in [
            "deploy",
            "deployment",
            "deployments",
            "Deployment",
            "deployments.apps",
            "deployment.v1.apps",
        ] {
            assert_eq!(Kind::from_word(arg), Some(Kind::Deployment), "{arg}");
        }
        assert_eq!(Kind::from_word("deploy.batch"), None);
        assert_eq!(Kind::from_gvk("apps/v1", "Deployment"), Some(Kind::Deployment));
        assert_eq!(Kind::from_gvk("apps/v1beta1", "Deployment"), None);
    }
}
