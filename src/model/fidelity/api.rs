//! The rows about the API server, its extensions and kubectl.

use super::Level::{Modelled, NotModelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "API",
        "get, list, watch, create, update, patch, delete",
        Modelled,
        "With revisions, pages, selectors, bookmarks, 410 and 409 as in Kubernetes.",
    ),
    row(
        "API",
        "server-side apply, managed fields",
        Modelled,
        "With conflicts and co-owners; of a row of writes by one manager the first and last state count.",
    ),
    row(
        "API",
        "older versions of a kind",
        NotModelled,
        "Only the stable versions of v1.36 are served; beta and alpha groups are not. On a cluster of an older version, podlab's kubectl accepts a few beta versions until their removal.",
    ),
    row(
        "API",
        "client certificates, tokens of ServiceAccounts, impersonation",
        Modelled,
        "Impersonation also in its constrained form, without that of a Pod's own node.",
    ),
    row(
        "API",
        "authorisation by Node and RBAC, access reviews",
        Modelled,
        "Escalation checks and the reasons of refusals included.",
    ),
    row(
        "API",
        "ABAC, AlwaysAllow, AlwaysDeny, static tokens",
        Modelled,
        "Set by the flags in the manifest of kube-apiserver; their files are read when it starts.",
    ),
    row(
        "API",
        "webhook authorisation",
        Simplified,
        "Asked about resources, impersonation and access reviews, without retries; other checks use its last answer.",
    ),
    row(
        "API",
        "anonymous users",
        Simplified,
        "From Pods and from the prompt; podlab serve always asks for credentials.",
    ),
    row(
        "API",
        "OIDC logins, token webhooks, bootstrap tokens, --authorization-config",
        NotModelled,
        "Users have certificates, static tokens or tokens of ServiceAccounts.",
    ),
    row(
        "API",
        "componentstatuses, /proxy of Pods and Services",
        Modelled,
        "HTTP/1.1, also where HTTPS is asked for; links that begin with / are rewritten.",
    ),
    row(
        "API",
        "/proxy of nodes",
        Simplified,
        "/stats/summary, /metrics/resource, /metrics/cadvisor, /healthz of the kubelet; nothing else of its server.",
    ),
    row(
        "API",
        "metrics.k8s.io",
        Simplified,
        "Once metrics-server is installed; kubelets are measured when it asks.",
    ),
    row(
        "API",
        "priority and fairness",
        Simplified,
        "Seats, fair queues and 429, once a FlowSchema exists or a limit is set; the time in a seat is podlab's own figure.",
    ),
    row(
        "APIService",
        "other than metrics",
        Simplified,
        "Reached from outside only, without TLS, user or watches.",
    ),
    row(
        "FlowSchema",
        "all fields",
        Simplified,
        "Rules for resources are followed, those for other paths are not; no status is written.",
    ),
    row(
        "PriorityLevelConfiguration",
        "all fields",
        Simplified,
        "Levels do not lend or borrow seats.",
    ),
    row(
        "Namespace",
        "phases, deletion of content, finalizers",
        Modelled,
        "With the conditions that tell what remains.",
    ),
    row(
        "Namespace",
        "PodSecurity labels",
        Modelled,
        "Enforced and warned of, in every version of the levels; audit leaves no trace, as there is no audit log.",
    ),
    row(
        "Event",
        "aggregation, expiry",
        Modelled,
        "Served under v1 and events.k8s.io/v1, written in the form of v1.",
    ),
    row(
        "Lease",
        "all fields",
        Modelled,
        "Held by the scheduler, the controller manager and every kubelet.",
    ),
    row(
        "CustomResourceDefinition",
        "names, versions, pruning, defaults, printer columns, status, scale",
        Simplified,
        "Established in the write that creates it; a conversion webhook is asked for each object at each read, without a cache.",
    ),
    row(
        "CustomResourceDefinition",
        "schema",
        Simplified,
        "Types, required, enum, pattern, bounds, lists as sets and maps, compositions; of formats only date-time.",
    ),
    row(
        "CustomResourceDefinition",
        "x-kubernetes-validations",
        Simplified,
        "Rules in CEL are computed, without cost limits; with optionalOldSelf from the first update on.",
    ),
    row(
        "CustomResourceDefinition",
        "garbage collection",
        Modelled,
        "Custom objects own and are owned.",
    ),
    row(
        "kubectl",
        "the prompt's own kubectl",
        Simplified,
        "No plug-ins, proxy and port-forward, no replacements and Helm charts in kustomize, no named Go templates, no streams, metrics and OpenAPI with --raw; the real kubectl over podlab serve has them.",
    ),
    row(
        "kubectl",
        "rolling-update (history)",
        Modelled,
        "As kubectl 1.17 had it, at the prompt's own kubectl; the names it makes up are other digits.",
    ),
];
