//! The rows about accounts, roles and admission.

use super::Level::{Modelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "ServiceAccount",
        "default accounts, TokenRequest",
        Simplified,
        "podlab serve signs tokens with a random ECDSA key, the app with an HMAC key derived \
         from the seed. A token becomes invalid when its account or bound object is deleted.",
    ),
    row(
        "ServiceAccount",
        "tokens projected into Pods",
        Simplified,
        "Signed and renewed on the node. Programs in Pods reach the API with them, but only \
         kubectl can watch and stream there; OpenID discovery lists a key only in podlab serve.",
    ),
    row(
        "ServiceAccount",
        "tokens in Secrets",
        Simplified,
        "Filled in for the account that the Secret names, and deleted with that account. ca.crt \
         is valid inside the cluster, but not for podlab serve.",
    ),
    row(
        "CertificateSigningRequest",
        "asking, approval, denial",
        Simplified,
        "Approved, denied and signed as in Kubernetes. Only signatures by RSA and P-256 keys are \
         checked. Only a kubelet's request is approved automatically, and \
         none is deleted.",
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
        "MutatingWebhookConfiguration",
        "all fields",
        Simplified,
        "Webhooks are called over the cluster network, in Pods behind a Service. caBundle is \
         checked if the webhook server is started with --tls-cert-file. URLs outside the cluster \
         are unreachable. Webhooks with and without side effects are treated alike.",
    ),
    row(
        "ValidatingWebhookConfiguration",
        "all fields",
        Simplified,
        "As for MutatingWebhookConfiguration; all matching webhooks are called in parallel.",
    ),
    row(
        "ValidatingAdmissionPolicy",
        "all fields",
        Simplified,
        "Evaluated with bindings, parameters and authorizer, but without cost limits, durations \
         and timestamps. Type checking finds only undefined fields, and operators between \
         scalars that do not go together.",
    ),
    row(
        "ValidatingAdmissionPolicyBinding",
        "all fields",
        Simplified,
        "See ValidatingAdmissionPolicy.",
    ),
    row(
        "MutatingAdmissionPolicy",
        "all fields",
        Simplified,
        "Apply configurations and JSON patches, with reinvocation. CEL has the same limits as in \
         ValidatingAdmissionPolicy.",
    ),
    row("MutatingAdmissionPolicyBinding", "all fields", Simplified, "See MutatingAdmissionPolicy."),
];
