//! `.Capabilities`: the versions of Kubernetes, of its APIs and of helm.

use podlab_gotemplate::Value;
use podlab_model::Kind;

use crate::encoding::{JSON_FORM, ordered};
use crate::error::{Result, bail};
use crate::functions::VERSION_SET;

pub(crate) const HELM_VERSION: &str = "v4.2.0";
pub(crate) const GIT_COMMIT: &str = "06468084e85c244c712834933d25ea232a4c2093";

/// The fields of helm's `BuildInfo`: the name in templates, the name in JSON, and the value.
pub(crate) const BUILD_INFO: [(&str, &str, &str); 5] = [
    ("Version", "version", HELM_VERSION),
    ("GitCommit", "git_commit", GIT_COMMIT),
    ("GitTreeState", "git_tree_state", "clean"),
    ("GoVersion", "go_version", "go1.26.3"),
    ("KubeClientVersion", "kube_client_version", "v1.36"),
];

/// What helm assumes without a cluster: the groups of its client library with their versions, old
/// ones too. A `+` stands for `.k8s.io`.
///
/// Source: `.Capabilities.APIVersions` in `helm template` of v4.2.0.
const KNOWN_VERSIONS: &str = "\
    admissionregistration+:v1,v1alpha1,v1beta1 internal.apiserver+:v1alpha1 \
    apps:v1,v1beta1,v1beta2 authentication+:v1,v1alpha1,v1beta1 authorization+:v1,v1beta1 \
    autoscaling:v1,v2 batch:v1,v1beta1 certificates+:v1,v1beta1,v1alpha1 \
    coordination+:v1alpha2,v1beta1,v1 discovery+:v1,v1beta1 events+:v1,v1beta1 extensions:v1beta1 \
    flowcontrol.apiserver+:v1,v1beta1,v1beta2,v1beta3 networking+:v1,v1beta1 \
    node+:v1,v1alpha1,v1beta1 policy:v1,v1beta1 rbac.authorization+:v1,v1beta1,v1alpha1 \
    resource+:v1,v1beta2,v1beta1,v1alpha3 scheduling+:v1alpha2,v1beta1,v1 \
    storage+:v1beta1,v1,v1alpha1 storagemigration+:v1beta1 apiextensions+:v1beta1,v1";

#[derive(Clone, Debug)]
pub(crate) struct Capabilities {
    /// Such as `v1.36.2-gke.1`.
    pub(crate) kube_version: String,
    api_versions: Vec<String>,
}

impl Capabilities {
    /// Without a cluster. `kube_version` is empty for the default.
    pub(crate) fn assumed(kube_version: &str, more_versions: &[&str]) -> Result<Self> {
        let mut api_versions = vec!["v1".to_owned()];
        for (group, versions) in KNOWN_VERSIONS.split(' ').filter_map(|entry| entry.split_once(':'))
        {
            api_versions.extend(
                versions
                    .split(',')
                    .map(|version| format!("{}/{version}", group.replace('+', ".k8s.io"))),
            );
        }
        api_versions.extend(more_versions.iter().map(|version| (*version).to_owned()));

        let number = if kube_version.is_empty() { "1.36.0" } else { kube_version.trim_prefix('v') };
        let capabilities = Self { kube_version: format!("v{number}"), api_versions };
        match capabilities.numbers().as_slice() {
            [""] => bail!(
                "invalid kube version '{kube_version}': could not parse {kube_version:?} as version"
            ),
            [_] => bail!(
                "invalid kube version '{kube_version}': illegal version string {kube_version:?}"
            ),
            _ => Ok(capabilities),
        }
    }

    /// What discovery tells: each version, and each kind in it.
    pub(crate) fn discovered(kube_version: String, custom_kinds: &[Kind]) -> Self {
        let mut api_versions = podlab_engine::SortedSet::new();
        for kind in Kind::all().chain(Kind::virtual_kinds()).chain(custom_kinds.iter().copied()) {
            for (group, version) in kind.info().served() {
                let api_version = if group.is_empty() {
                    version.to_owned()
                } else {
                    format!("{group}/{version}")
                };
                api_versions.insert(format!("{api_version}/{}", kind.name()));
                api_versions.insert(api_version);
            }
        }
        Self { kube_version, api_versions: api_versions.into_iter().collect() }
    }

    pub(crate) fn numbers(&self) -> Vec<&str> {
        let rest = &self.kube_version[1..];
        let end = rest
            .find(|letter: char| !letter.is_ascii_digit() && letter != '.')
            .unwrap_or(rest.len());
        rest[..end].trim_end_matches('.').split('.').collect()
    }

    /// The version without a vendor's suffix.
    pub(crate) fn plain_version(&self) -> String {
        format!("v{}", self.numbers().join("."))
    }

    pub(super) fn for_templates(&self) -> Value {
        let numbers = self.numbers();
        let version = vec![
            ("Version", self.kube_version.as_str().into()),
            ("Major", numbers[0].into()),
            ("Minor", numbers[1].into()),
        ];
        let api_versions =
            self.api_versions.iter().map(|version| version.as_str().into()).collect();

        let fields = vec![
            (
                "KubeVersion",
                Value::record("common.KubeVersion", version, Some(self.plain_version())),
            ),
            ("APIVersions", Value::typed_list(VERSION_SET, api_versions)),
            ("HelmVersion", build_info()),
        ];
        Value::record("*common.Capabilities", fields, None)
    }
}

pub(crate) fn build_info() -> Value {
    let mut fields: Vec<_> =
        BUILD_INFO.iter().map(|(name, _, value)| (*name, (*value).into())).collect();
    fields.push((
        JSON_FORM,
        ordered(BUILD_INFO.iter().map(|(_, name, value)| (*name, (*value).into())).collect()),
    ));

    let text = format!("{{{}}}", BUILD_INFO.map(|(.., value)| value).join(" "));
    Value::record("version.BuildInfo", fields, Some(text))
}
