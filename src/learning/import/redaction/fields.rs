//! The fields of built-in kinds that hold no free text. A field that is not listed here does.

use super::names::is_among;

/// Names of objects, addresses, and what the API server assigns.
const REFERENCES: &str = "name namespace namespaces resourceNames hostname subdomain port \
    targetPort image reference ip addresses cidr except externalIPs clusterIP clusterIPs hostIP \
    loadBalancerIP loadBalancerSourceRanges nameservers uid resourceVersion creationTimestamp \
    deletionTimestamp apiVersion apiGroup apiGroups";
/// Mappings of quantities, and single ones.
const QUANTITIES: &str = "requests limits capacity hard max min default defaultRequest \
    maxLimitRequestRatio overhead podFixed target";
const QUANTITY: &str = "sizeLimit divisor maxSurge maxUnavailable minAvailable tolerance schedule";
/// Keys and paths, which other fields refer to.
const KEYS: &str = "key topologyKey matchLabelKeys mismatchLabelKeys prefix mountPath subPath \
    subPathExpr devicePath workingDir terminationMessagePath hosts hostnames externalName searches";
/// Words of the API. The names of most others end in `Policy` or `Mode`.
const TERMS: &str = "kind type operator effect protocol appProtocol scheme action status reason \
    accessModes add drop addressType admissionReviewVersions apiVersions \
    conditionType controller driver fieldPath finalizers fsType handler ipFamilies \
    loadBalancerClass localhostProfile managedBy medium mountPropagation nonResourceURLs \
    operations pathType policyTypes procMount provisioner recursiveReadOnly resource resources \
    scope scopes sessionAffinity sideEffects stopSignal succeededIndexes timeZone \
    trafficDistribution verbs whenDeleted whenScaled whenUnsatisfiable zone";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Field {
    /// The cluster cannot be built without it.
    Reference,
    Quantity,
    /// It stays unless it looks like a token.
    Name,
    /// A word of the API, such as `NoneOnDryRun`; anything else counts as a name.
    Term,
    /// The path that a probe or a hook asks for.
    Request,
    Text,
}

impl Field {
    /// For the strings in `name`, which is a field of `parent`.
    pub(super) fn of(parent: &str, name: &str) -> Self {
        let is_term = is_among(name, TERMS) || name.ends_with("Policy") || name.ends_with("Mode");

        match (parent, name) {
            ("env" | "httpHeaders", "name") | ("rules", "host") => Self::Name,
            ("items" | "hostPath" | "paths" | "serviceAccountToken", "path") => Self::Name,
            ("httpGet", "path") => Self::Request,
            _ if is_among(name, REFERENCES) || name.ends_with("Name") => Self::Reference,
            _ if is_among(parent, QUANTITIES) || is_among(name, QUANTITY) => Self::Quantity,
            _ if is_among(name, KEYS) => Self::Name,
            _ if is_term => Self::Term,
            _ => Self::Text,
        }
    }
}

/// Whether a field is a mapping of labels, as far as its values are strings.
pub(super) fn holds_labels(name: &str) -> bool {
    matches!(name, "labels" | "matchLabels" | "selector" | "nodeSelector")
}

/// Whether a field is a mapping whose keys the user chooses.
pub(super) fn holds_settings(name: &str) -> bool {
    matches!(name, "annotations" | "userAnnotations" | "options" | "volumeAttributes")
}

/// Whether Kubernetes or a cloud sets this label, to a name, a hash or a number.
pub(super) fn is_assigned_label(key: &str) -> bool {
    let domain = key.split_once('/').map_or("", |(domain, _)| domain);
    let is_reserved = domain.ends_with("kubernetes.io") || domain.ends_with(".k8s.io");

    is_reserved && domain != "app.kubernetes.io" || crate::tidy::ASSIGNED_LABELS.contains(&key)
}
