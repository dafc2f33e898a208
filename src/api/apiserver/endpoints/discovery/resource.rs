//! Discovery entries for resources and subresources, and the list of built-in ones.

use std::iter;

use podlab_engine::Sort;
use podlab_model::{Kind, KindInfo, Scope, metrics};

/// The verbs of a resource that is stored. Source: `kubectl api-resources -o wide` of v1.36.
const STORED_VERBS: &[&str] =
    &["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"];
/// The same verbs in the order in which the CRD handler lists them. Source:
/// `apiextensions-apiserver/pkg/apiserver/customresource_discovery_controller.go`.
const CUSTOM_VERBS: &[&str] =
    &["delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"];
/// Namespaces do not support `deletecollection`.
const NAMESPACE_VERBS: &[&str] = &["create", "delete", "get", "list", "patch", "update", "watch"];
/// Metrics are read-only.
const READ: &[&str] = &["get", "list"];
const CREATE: &[&str] = &["create"];
const CHANGE: &[&str] = &["get", "patch", "update"];
const STREAM: &[&str] = &["create", "get"];
const PROXY: &[&str] = &["create", "delete", "get", "patch", "update"];

/// Group, plural, kind, whether namespaced, verbs, short name.
type VirtualResourceRow =
    (&'static str, &'static str, &'static str, bool, &'static [&'static str], Option<&'static str>);

/// Resources that are served but not stored.
const VIRTUAL_RESOURCES: [VirtualResourceRow; 8] = [
    ("", "bindings", "Binding", true, CREATE, None),
    ("", "componentstatuses", "ComponentStatus", false, &["get", "list"], Some("cs")),
    ("authentication.k8s.io", "selfsubjectreviews", "SelfSubjectReview", false, CREATE, None),
    ("authentication.k8s.io", "tokenreviews", "TokenReview", false, CREATE, None),
    (
        "authorization.k8s.io",
        "localsubjectaccessreviews",
        "LocalSubjectAccessReview",
        true,
        CREATE,
        None,
    ),
    (
        "authorization.k8s.io",
        "selfsubjectaccessreviews",
        "SelfSubjectAccessReview",
        false,
        CREATE,
        None,
    ),
    (
        "authorization.k8s.io",
        "selfsubjectrulesreviews",
        "SelfSubjectRulesReview",
        false,
        CREATE,
        None,
    ),
    ("authorization.k8s.io", "subjectaccessreviews", "SubjectAccessReview", false, CREATE, None),
];

/// A resource under one group and version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resource {
    /// Empty for the core group.
    pub group: String,
    /// `v1`.
    pub version: String,
    /// `Pod`.
    pub kind: String,
    /// `PodList`.
    pub list_kind: String,
    /// `pods`.
    pub plural: String,
    /// `pod`.
    pub singular: String,
    /// `po`.
    pub short_names: Vec<String>,
    pub is_namespaced: bool,
    /// `all`.
    pub categories: Vec<String>,
    /// In the order of the real server.
    pub verbs: Vec<&'static str>,
    /// The storage `group/version/kind`; `None` if the resource is not stored.
    pub storage_gvk: Option<String>,
    /// In alphabetical order.
    pub subresources: Vec<SubresourceInfo>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubresourceInfo {
    /// `scale`.
    pub name: &'static str,
    /// The group and version of its request and response, if they differ from the resource's.
    pub group_version: Option<(&'static str, &'static str)>,
    /// The kind of its request and response, if it differs from the resource's.
    pub kind: Option<&'static str>,
    pub verbs: &'static [&'static str],
}

impl SubresourceInfo {
    /// Subresources not listed here return the object itself, as `status` does.
    #[must_use]
    pub(crate) fn named(name: &'static str) -> Self {
        let (group_version, kind, verbs) = match name {
            "scale" => (Some(("autoscaling", "v1")), Some("Scale"), CHANGE),
            "binding" => (None, Some("Binding"), CREATE),
            "eviction" => (Some(("policy", "v1")), Some("Eviction"), CREATE),
            "token" => (Some(("authentication.k8s.io", "v1")), Some("TokenRequest"), CREATE),
            "exec" => (None, Some("PodExecOptions"), STREAM),
            "attach" => (None, Some("PodAttachOptions"), STREAM),
            "portforward" => (None, Some("PodPortForwardOptions"), STREAM),
            "proxy" => (None, Some("PodProxyOptions"), PROXY),
            "log" => (None, None, ["get"].as_slice()),
            "finalize" => (None, None, ["update"].as_slice()),
            _ => (None, None, CHANGE),
        };
        Self { name, group_version, kind, verbs }
    }
}

impl Resource {
    /// Every resource of the built-in API, under every group and version that serves it.
    pub fn built_in() -> impl Iterator<Item = Self> {
        let stored = Kind::all().flat_map(|kind| {
            let info = kind.info();
            info.served().map(move |(group, version)| Self::from_kind_info(info, group, version))
        });
        stored.chain(VIRTUAL_RESOURCES.iter().map(|row| Self::from_virtual_row(*row)))
    }

    /// The resources of custom kinds.
    pub fn from_kinds(kinds: &[Kind]) -> Vec<Self> {
        kinds.iter().copied().map(Self::from_custom_kind).collect()
    }

    fn from_custom_kind(kind: Kind) -> Self {
        let info = kind.info();
        let mut resource = Self::from_kind_info(info, info.group, info.version);
        resource.list_kind = kind.list_kind();
        if info.group != metrics::GROUP {
            resource.verbs = CUSTOM_VERBS.to_vec();
        }
        resource
    }

    fn from_kind_info(info: &'static KindInfo, group: &str, version: &str) -> Self {
        let mut subresources: Vec<_> =
            info.subresources.iter().map(|name| SubresourceInfo::named(name)).collect();
        subresources.stable_sort_by_key(|subresource| subresource.name);
        let is_metrics = info.group == metrics::GROUP;
        let verbs = match info.name {
            "Namespace" => NAMESPACE_VERBS,
            _ if is_metrics => READ,
            _ => STORED_VERBS,
        };

        Self {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: info.name.to_owned(),
            list_kind: format!("{}List", info.name),
            plural: info.plural.to_owned(),
            singular: info.singular.to_owned(),
            short_names: owned(info.short_names),
            is_namespaced: info.scope == Scope::Namespaced,
            categories: owned(info.categories),
            verbs: verbs.to_vec(),
            storage_gvk: (!is_metrics)
                .then(|| format!("{}/{}/{}", info.group, info.version, info.name)),
            subresources,
        }
    }

    fn from_virtual_row(row: VirtualResourceRow) -> Self {
        let (group, plural, kind, is_namespaced, verbs, short) = row;
        Self {
            group: group.to_owned(),
            version: "v1".into(),
            kind: kind.to_owned(),
            list_kind: format!("{kind}List"),
            plural: plural.to_owned(),
            singular: kind.to_ascii_lowercase(),
            short_names: short.into_iter().map(str::to_owned).collect(),
            is_namespaced,
            categories: Vec::new(),
            verbs: verbs.to_vec(),
            storage_gvk: None,
            subresources: Vec::new(),
        }
    }

    /// A custom resource that is stored in its served version, without subresources.
    #[must_use]
    pub fn custom(
        group: &str,
        version: &str,
        kind: &str,
        plural: &str,
        is_namespaced: bool,
    ) -> Self {
        Self {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: kind.to_owned(),
            list_kind: format!("{kind}List"),
            plural: plural.to_owned(),
            singular: kind.to_ascii_lowercase(),
            short_names: Vec::new(),
            is_namespaced,
            categories: Vec::new(),
            verbs: STORED_VERBS.to_vec(),
            storage_gvk: Some(format!("{group}/{version}/{kind}")),
            subresources: Vec::new(),
        }
    }

    /// `v1` or `apps/v1`.
    #[must_use]
    pub fn api_version(&self) -> String {
        if self.group.is_empty() {
            self.version.clone()
        } else {
            format!("{}/{}", self.group, self.version)
        }
    }

    /// The paths of the resource and its subresources: `pods`, `pods/log`.
    pub fn paths(&self) -> impl Iterator<Item = (String, Option<&SubresourceInfo>)> {
        let subresources = self.subresources.iter().map(|subresource| {
            (format!("{}/{}", self.plural, subresource.name), Some(subresource))
        });
        iter::once((self.plural.clone(), None)).chain(subresources)
    }
}

fn owned(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}
