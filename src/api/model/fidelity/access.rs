//! The rows about accounts, roles and admission.

use super::Level::{Modelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "ServiceAccount",
        "default accounts, TokenRequest",
        Simplified,
        "Outside `podlab serve`, tokens are signed with HMAC, and OpenID discovery lists no key.",
    ),
    row(
        "ServiceAccount",
        "tokens projected into Pods",
        Simplified,
        "Of the programs in a Pod, only kubectl can watch and stream.",
    ),
    row(
        "ServiceAccount",
        "tokens in Secrets",
        Simplified,
        "Their ca.crt is valid inside the cluster, but not for `podlab serve`.",
    ),
    row(
        "CertificateSigningRequest",
        "asking, approval, denial",
        Simplified,
        "Only RSA and P-256 signatures are checked, and old requests are never deleted.",
    ),
    row(
        "Role",
        "all fields",
        Modelled,
        "Each request is authorized against the current roles and bindings.",
    ),
    row(
        "RoleBinding",
        "all fields",
        Modelled,
        "Users can grant only permissions that they have, unless they have the verb bind or \
         escalate.",
    ),
    row("ClusterRole", "rules, aggregation", Modelled, "With the default roles of v1.36."),
    row("ClusterRoleBinding", "all fields", Modelled, ""),
    row(
        "LimitRange",
        "all fields",
        Modelled,
        "Containers get default requests and limits. Pods and claims outside the bounds are \
         rejected.",
    ),
    row(
        "ResourceQuota",
        "counts, compute resources, storage, scopes",
        Modelled,
        "Every namespaced kind can be counted with count/…; scopeSelector too.",
    ),
    row(
        "ResourceQuota",
        "recounts",
        Simplified,
        "A recount can miss an object that is being created, and so let the quota be exceeded. In \
         podlab, this happens only if the write takes over 50 ms.",
    ),
    row(
        "MutatingWebhookConfiguration",
        "all fields",
        Simplified,
        "A webhook has to run in the cluster. caBundle is checked only if its server has \
         --tls-cert-file.",
    ),
    row(
        "ValidatingWebhookConfiguration",
        "all fields",
        Simplified,
        "See MutatingWebhookConfiguration.",
    ),
    row(
        "ValidatingAdmissionPolicy",
        "all fields",
        Simplified,
        "There are no cost limits. Type checking finds only undefined fields and mismatched \
         operands.",
    ),
    row(
        "ValidatingAdmissionPolicyBinding",
        "all fields",
        Simplified,
        "See ValidatingAdmissionPolicy.",
    ),
    row("MutatingAdmissionPolicy", "all fields", Simplified, "See ValidatingAdmissionPolicy."),
    row("MutatingAdmissionPolicyBinding", "all fields", Simplified, "See MutatingAdmissionPolicy."),
];
