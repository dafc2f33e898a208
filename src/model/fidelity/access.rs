//! The rows about accounts, roles and admission.

use super::Level::{Modelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "ServiceAccount",
        "default accounts, TokenRequest",
        Simplified,
        "podlab serve signs tokens with a random ECDSA key, the app with an HMAC key that follows from the seed; they die with the account and what they are bound to.",
    ),
    row(
        "ServiceAccount",
        "tokens projected into Pods",
        Simplified,
        "Signed on the node and not rotated. Programs in Pods reach the API with them, without watches and streams; OpenID discovery lists a key only in podlab serve.",
    ),
    row(
        "ServiceAccount",
        "tokens in Secrets",
        Simplified,
        "Filled in for the account that the Secret names, and gone with it; ca.crt holds inside the cluster, not for podlab serve.",
    ),
    row(
        "CertificateSigningRequest",
        "asking, approval, denial",
        Simplified,
        "Decided as in Kubernetes; only kubernetes.io/kube-apiserver-client issues certificates, when a client of podlab serve approves.",
    ),
    row(
        "Role",
        "all fields",
        Modelled,
        "Authorisation uses roles and bindings as they are when it is asked.",
    ),
    row(
        "RoleBinding",
        "all fields",
        Modelled,
        "Nobody grants what he does not hold, unless he may bind or escalate.",
    ),
    row("ClusterRole", "rules, aggregation", Modelled, "With the default roles of v1.36."),
    row("ClusterRoleBinding", "all fields", Modelled, ""),
    row(
        "LimitRange",
        "all fields",
        Modelled,
        "Containers get what they do not ask for; Pods and claims beyond the bounds are refused.",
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
        "Asked over the network of the cluster, of Pods behind a Service; caBundle is checked if the server is started with --tls-cert-file, URLs lead nowhere outside, and side effects are not told from others.",
    ),
    row(
        "ValidatingWebhookConfiguration",
        "all fields",
        Simplified,
        "As MutatingWebhookConfiguration; all that match are asked at once.",
    ),
    row(
        "ValidatingAdmissionPolicy",
        "all fields",
        Simplified,
        "Computed, with bindings, parameters and authorizer; without costs, durations and timestamps. Type checking finds undefined fields only. Audit leaves no trace.",
    ),
    row(
        "ValidatingAdmissionPolicyBinding",
        "all fields",
        Simplified,
        "With the policy that it binds.",
    ),
    row(
        "MutatingAdmissionPolicy",
        "all fields",
        Simplified,
        "Apply configurations and JSON patches, with reinvocation; of CEL as ValidatingAdmissionPolicy has it.",
    ),
    row(
        "MutatingAdmissionPolicyBinding",
        "all fields",
        Simplified,
        "With the policy that it binds.",
    ),
];
