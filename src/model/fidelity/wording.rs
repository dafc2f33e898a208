//! The notes that `docs/fidelity.md` words differently from `podlab fidelity`. When the note of a
//! row changes, change or remove its entry here.

use super::Row;

/// The note of a row on the page.
pub(super) fn note(row: &Row) -> &'static str {
    let entry = NOTES.iter().find(|(kind, part, _)| *kind == row.kind && *part == row.part);
    entry.map_or(row.note, |(.., note)| note)
}

/// Kind, part and note.
const NOTES: &[(&str, &str, &str)] = &[
    (
        "API",
        "server-side apply, managed fields",
        "Includes conflicts and shared ownership. Consecutive writes by one manager are \
         compared only by their first and last state, so it does not own a field that it \
         changed and changed back.",
    ),
    (
        "API",
        "client certificates, tokens of ServiceAccounts, impersonation",
        "Constrained impersonation works too, except for `impersonate:associated-node`.",
    ),
    (
        "API",
        "webhook authorisation",
        "The webhook is called for resource requests, impersonation and access reviews, without \
         retries. Other checks reuse its last answer.",
    ),
    (
        "API",
        "anonymous users",
        "Allowed from Pods and from the prompt; podlab serve always requires credentials.",
    ),
    (
        "API",
        "componentstatuses, /proxy of Pods and Services",
        "Requests are sent as HTTP/1.1, even if HTTPS is requested. Links that begin with / are \
         rewritten.",
    ),
    (
        "API",
        "/proxy of nodes",
        "Only the kubelet's /stats/summary, /metrics/resource, /metrics/cadvisor and /healthz.",
    ),
    (
        "API",
        "metrics.k8s.io",
        "Available once metrics-server is installed. Usage is measured when it scrapes a \
         kubelet.",
    ),
    (
        "API",
        "priority and fairness",
        "Concurrency seats, fair queuing and 429 apply once a FlowSchema exists or a limit is \
         set. How long a request holds a seat is podlab's own figure.",
    ),
    (
        "APIService",
        "other than metrics",
        "Only clients outside the cluster are forwarded, without TLS, user headers or watches.",
    ),
    (
        "FlowSchema",
        "all fields",
        "Resource rules apply; non-resource rules do not. No status is written.",
    ),
    (
        "Namespace",
        "phases, deletion of content, finalizers",
        "Conditions report what is left to delete.",
    ),
    (
        "Namespace",
        "PodSecurity labels",
        "The modes enforce and warn work with every version of the levels. The mode audit has \
         no effect, because there is no audit log.",
    ),
    (
        "CustomResourceDefinition",
        "names, versions, pruning, defaults, printer columns, status, scale",
        "A definition is established as soon as it is created. A conversion webhook is called \
         for each object on each read, without a cache.",
    ),
    (
        "CustomResourceDefinition",
        "schema",
        "Types, required, enum, pattern, bounds, set and map lists, and compositions are \
         validated. The only format that is checked is date-time.",
    ),
    (
        "CustomResourceDefinition",
        "x-kubernetes-validations",
        "CEL rules are evaluated, without cost limits. A rule with optionalOldSelf is evaluated \
         only on updates.",
    ),
    (
        "CustomResourceDefinition",
        "garbage collection",
        "Custom resources can be owners and dependents.",
    ),
    (
        "kubectl",
        "rolling-update (history)",
        "As in kubectl 1.17, in the built-in kubectl only. The hashes in generated names differ \
         from the real ones.",
    ),
    (
        "Node",
        "shutdown in order",
        "Graceful node shutdown, also by Pod priority, if the node pool sets `kubelet: \
         {shutdownGracePeriod: …}`.",
    ),
    (
        "Node",
        "kernel and runtime",
        "Processes, files, sockets and memory are simulated; machine instructions are not.",
    ),
    (
        "Node",
        "CPU manager",
        "The static policy gives whole CPUs to Guaranteed Pods, if the node pool sets `kubelet: \
         {cpuManagerPolicy: static}`. Its options and the topology of sockets and caches are \
         ignored.",
    ),
    (
        "Node",
        "the hall, dcim",
        "The data centre: power, cooling, switches, failures and repairs affect the machines. \
         Heat follows CPU requests. A lossy switch does not drop heartbeats. Inrush current, \
         bandwidth and storage rebuild traffic are not modelled. dcim is podlab's own tool.",
    ),
    (
        "Node",
        "network plugins",
        "flannel, Calico, Weave and Open vSwitch have their interfaces, MTU and segments, and \
         their Pods if a scenario names the plugin. Pod addresses always come from podCIDR, and \
         hairpin traffic always works.",
    ),
    (
        "Pod",
        "scheduling",
        "Every default filter and score plugin, preemption, the queue and profiles. \
         ResourceClaims are always treated as missing.",
    ),
    (
        "Pod",
        "probes",
        "exec, HTTP, TCP and gRPC probes run. A gRPC probe is one request with the state in its \
         body, and an HTTPS probe is sent as HTTP.",
    ),
    (
        "Pod",
        "in-place resize",
        "A deferred resize is retried after every change, not periodically. Pod-level resources \
         are not resized.",
    ),
    (
        "Pod",
        "exec, attach, cp, port-forward",
        "Over WebSockets, as kubectl 1.31 and client libraries use them, but not over plain \
         SPDY. Terminals have no raw mode. On a forwarded port the client must send first, \
         there is no TLS, and PostgreSQL accepts only simple queries.",
    ),
    (
        "Pod",
        "PostgreSQL",
        "initdb, recovery, basic SQL and psql. No views, triggers, window functions or \
         replication. The server runs as the container's user.",
    ),
    (
        "Pod",
        "images",
        "Images come from a catalogue, whose rules say which tags exist. Other images cannot be \
         pulled, or run as stand-ins with standInImages. The tags of an image mostly share one \
         user, entrypoint and stop signal, even where old releases differed. Python, Node.js \
         and Ruby run only the shortest scripts.",
    ),
    (
        "Pod",
        "security context",
        "Users, groups, fsGroup and read-only root file systems are enforced. Capabilities, \
         setuid, seccomp and AppArmor are enforced for files, signals, listening ports and the \
         tools that need them. SELinux has no effect.",
    ),
    (
        "Pod",
        "eviction under pressure",
        "Hard and soft thresholds for memory, disk, inodes and process IDs; image garbage \
         collection runs first. A node has one disk for everything.",
    ),
    (
        "Pod",
        "static Pods",
        "Read from files on the node, with mirror Pods. Removing the manifest of a \
         control-plane component stops it, and editing it restarts it. The only flags with an \
         effect are etcd's --data-dir, --quota-backend-bytes and --force-new-cluster, and \
         kube-apiserver's flags for access and flow control.",
    ),
    (
        "RuntimeClass",
        "all fields",
        "Overhead and scheduling constraints are added to Pods. All handlers run containers in \
         the same way.",
    ),
    (
        "Deployment",
        "all fields",
        "ReplicaSet names have the same Pod template hash as in Kubernetes.",
    ),
    (
        "StatefulSet",
        "all fields",
        "maxUnavailable needs a feature gate that is off in v1.36: set `featureGates: \
         {MaxUnavailableStatefulSet: true}` on the cluster.",
    ),
    (
        "HorizontalPodAutoscaler",
        "Pods, Object and External metrics",
        "There are no metrics adapters, so these metrics fail as in a cluster without one.",
    ),
    (
        "Secret",
        "all fields",
        "Each type is checked for the keys that it requires. Nothing is encrypted at rest.",
    ),
    (
        "Service",
        "kube-proxy",
        "The modes iptables, ipvs and nftables: endpoint selection, connection state, \
         rejections, chain names, how their cost grows, and full connection tracking tables. No \
         SCTP. The cost of iptables is that of a full sync. The add-on kube-proxy changes the \
         mode once all its Pods have restarted; deleting it does not stop the proxies.",
    ),
    (
        "Service",
        "names",
        "DNS is answered by the cluster itself or, with the add-on coredns, by CoreDNS Pods \
         according to their Corefile: cache, forward, hosts, rewrite, autopath, log. UDP only. \
         External names exist only if a scenario defines them.",
    ),
    (
        "Endpoints",
        "all fields",
        "IPv4 only. Written for Services with a selector; those written by hand are mirrored \
         into EndpointSlices.",
    ),
    ("IPAddress", "all fields", "One for each cluster IP. There is no repair loop."),
    ("ServiceCIDR", "all fields", "Cluster IPs come only from the one named kubernetes."),
    (
        "Ingress",
        "all fields",
        "Takes effect where ingress-nginx or HAProxy is installed: hosts, paths, classes, \
         certificates, status codes with their causes, and the most common annotations of \
         ingress-nginx, whose log names the others. Resource backends are not supported.",
    ),
    (
        "IngressClass",
        "all fields",
        "Assigns Ingresses to their controller, also as the default class. Parameters are \
         ignored.",
    ),
    (
        "Gateway",
        "GatewayClass, Gateway, HTTPRoute, ReferenceGrant",
        "Custom resources of the add-on gateway-api, implemented by Traefik where it is \
         installed: conditions, hosts, paths, headers, weights, redirects, rewrites, \
         certificates. Other route kinds, policies and mirroring are not supported.",
    ),
    (
        "PersistentVolume",
        "block volumes, fc, flexVolume, other clouds, I/O errors",
        "volumeDevices are ignored. With the other volume types a Pod waits, and an Event says \
         why. Writes to a disk that was detached from the node are lost without an error.",
    ),
    (
        "ServiceAccount",
        "default accounts, TokenRequest",
        "podlab serve signs tokens with a random ECDSA key, the app with an HMAC key derived \
         from the seed. A token becomes invalid when its account or bound object is deleted.",
    ),
    (
        "ServiceAccount",
        "tokens in Secrets",
        "Filled in for the account that the Secret names, and deleted with that account. ca.crt \
         is valid inside the cluster, but not for podlab serve.",
    ),
    (
        "CertificateSigningRequest",
        "asking, approval, denial",
        "Approved and denied as in Kubernetes. Only the signer \
         kubernetes.io/kube-apiserver-client issues certificates, and only if a client of \
         podlab serve approves the request.",
    ),
    ("Role", "all fields", "Each request is authorised against the current roles and bindings."),
    (
        "RoleBinding",
        "all fields",
        "Users can grant only permissions that they have, unless they have the verb bind or \
         escalate.",
    ),
    (
        "LimitRange",
        "all fields",
        "Containers get default requests and limits. Pods and claims outside the bounds are \
         rejected.",
    ),
    (
        "MutatingWebhookConfiguration",
        "all fields",
        "Webhooks are called over the cluster network, in Pods behind a Service. caBundle is \
         checked if the webhook server is started with --tls-cert-file. URLs outside the \
         cluster are unreachable. Webhooks with and without side effects are treated alike.",
    ),
    (
        "ValidatingWebhookConfiguration",
        "all fields",
        "As for MutatingWebhookConfiguration; all matching webhooks are called in parallel.",
    ),
    (
        "ValidatingAdmissionPolicy",
        "all fields",
        "Evaluated with bindings, parameters and authorizer, but without cost limits, durations \
         and timestamps. Type checking finds only undefined fields. The action Audit has no \
         effect.",
    ),
    ("ValidatingAdmissionPolicyBinding", "all fields", "See ValidatingAdmissionPolicy."),
    (
        "MutatingAdmissionPolicy",
        "all fields",
        "Apply configurations and JSON patches, with reinvocation. CEL has the same limits as \
         in ValidatingAdmissionPolicy.",
    ),
    ("MutatingAdmissionPolicyBinding", "all fields", "See MutatingAdmissionPolicy."),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_note_belongs_to_a_row() {
        let rows = crate::fidelity::rows();
        for (kind, part, _) in NOTES {
            assert!(
                rows.iter().any(|row| row.kind == *kind && row.part == *part),
                "{kind}: {part}"
            );
        }
    }
}
