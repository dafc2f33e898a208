//! What identifies a resource.
//!
//! Source: kustomize's `kyaml/resid`.

use std::fmt;

/// Kustomize asks no cluster, so every other kind counts as namespaced.
///
/// Source: `precomputedIsNamespaceScoped` in `kyaml/openapi/openapi.go`.
const CLUSTER_SCOPED: &[(&str, &str, &str)] = &[
    (
        "admissionregistration.k8s.io",
        "v1",
        "MutatingWebhookConfiguration ValidatingWebhookConfiguration",
    ),
    (
        "admissionregistration.k8s.io",
        "v1beta1",
        "MutatingWebhookConfiguration ValidatingWebhookConfiguration",
    ),
    ("apiextensions.k8s.io", "v1", "CustomResourceDefinition"),
    ("apiextensions.k8s.io", "v1beta1", "CustomResourceDefinition"),
    ("apiregistration.k8s.io", "v1", "APIService"),
    ("apiregistration.k8s.io", "v1beta1", "APIService"),
    ("certificates.k8s.io", "v1", "CertificateSigningRequest"),
    ("certificates.k8s.io", "v1beta1", "CertificateSigningRequest"),
    ("flowcontrol.apiserver.k8s.io", "v1beta1", "FlowSchema PriorityLevelConfiguration"),
    ("networking.k8s.io", "v1", "IngressClass"),
    ("networking.k8s.io", "v1beta1", "IngressClass"),
    ("node.k8s.io", "v1", "RuntimeClass"),
    ("node.k8s.io", "v1beta1", "RuntimeClass"),
    ("policy", "v1beta1", "PodSecurityPolicy"),
    ("rbac.authorization.k8s.io", "v1", "ClusterRole ClusterRoleBinding"),
    ("rbac.authorization.k8s.io", "v1beta1", "ClusterRole ClusterRoleBinding"),
    ("scheduling.k8s.io", "v1", "PriorityClass"),
    ("scheduling.k8s.io", "v1beta1", "PriorityClass"),
    ("storage.k8s.io", "v1", "CSIDriver CSINode StorageClass VolumeAttachment"),
    ("storage.k8s.io", "v1beta1", "CSIDriver CSINode StorageClass VolumeAttachment"),
    ("", "v1", "ComponentStatus Namespace Node NodeProxyOptions PersistentVolume"),
];

/// In an id that selects others, an empty part stands for any.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Id {
    pub(super) group: String,
    pub(super) version: String,
    pub(super) kind: String,
    pub(super) name: String,
    pub(super) namespace: String,
}

impl Id {
    pub(super) fn is_of(&self, group: &str, version: &str, kind: &str) -> bool {
        [(kind, &self.kind), (group, &self.group), (version, &self.version)]
            .iter()
            .all(|(wanted, own)| wanted.is_empty() || *wanted == own.as_str())
    }

    pub(super) fn is_selected_by(&self, selector: &Self) -> bool {
        self.is_of(&selector.group, &selector.version, &selector.kind)
            && (selector.name.is_empty() || selector.name == self.name)
            && (selector.namespace.is_empty() || selector.namespace == self.effective_namespace())
    }

    pub(super) fn is_namespaced(&self) -> bool {
        !CLUSTER_SCOPED.iter().any(|(group, version, kinds)| {
            self.group == *group
                && self.version == *version
                && kinds.split(' ').any(|kind| kind == self.kind)
        })
    }

    /// Two ids mean the same object if these are equal.
    pub(super) fn normalized(&self) -> Self {
        Self { namespace: self.effective_namespace().to_owned(), ..self.clone() }
    }

    pub(super) fn effective_namespace(&self) -> &str {
        if self.is_namespaced() { or(&self.namespace, "default") } else { "_non_namespaceable_" }
    }
}

pub(super) fn or<'t>(text: &'t str, if_empty: &'t str) -> &'t str {
    if text.is_empty() { if_empty } else { text }
}

/// As kustomize's messages name a kind.
pub(super) fn kind_text(group: &str, version: &str, kind: &str) -> String {
    format!("{}.{}.{}", or(kind, "[noKind]"), or(version, "[noVer]"), or(group, "[noGrp]"))
}

impl fmt::Display for Id {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = kind_text(&self.group, &self.version, &self.kind);
        write!(out, "{kind}/{}.{}", or(&self.name, "[noName]"), or(&self.namespace, "[noNs]"))
    }
}
