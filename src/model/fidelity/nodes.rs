//! The rows about nodes and Pods.

use super::Level::{Modelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "Node",
        "status, leases, taints, cordon, drain, capacity",
        Modelled,
        "The kubelet reports as a real one does; the node controller taints and evicts by zone.",
    ),
    row(
        "Node",
        "shutdown in order",
        Modelled,
        "When the kubelet is told to wait (`kubelet: {shutdownGracePeriod: …}` of a pool), by priority too.",
    ),
    row(
        "Node",
        "kernel and runtime",
        Simplified,
        "A computer of its own kind: processes, files, sockets and memory are simulated, instructions are not.",
    ),
    row(
        "Node",
        "kubectl debug node",
        Simplified,
        "The machine's tools and a few files are below /host. ps shows other Pods, the kubelet and kube-proxy; ip shows no tunnels or routes to other nodes. iptables, ipvsadm and conntrack work without --profile=sysadmin.",
    ),
    row(
        "Node",
        "serving certificates of kubelets",
        Simplified,
        "Self-signed, unless a pool has `kubelet: {serverTLSBootstrap: true}`, as in a bare podlab serve; then they are signed without a CertificateSigningRequest.",
    ),
    row(
        "Node",
        "CPU manager",
        Simplified,
        "The policy static gives whole processors to Guaranteed Pods (`kubelet: {cpuManagerPolicy: static}` of a pool); its options, and sockets and caches, are not looked at.",
    ),
    row(
        "Node",
        "ssh, kubeadm, systemctl, apt",
        Simplified,
        "Certificates expire and are renewed, without keys or signatures. An upgrade changes version numbers; every version behaves as v1.36. No init, join or reset.",
    ),
    row(
        "Node",
        "the hall, dcim",
        Simplified,
        "Power, cooling, switches, failures and repairs act on the machines. Heat follows CPU requests. A lossy switch spares heartbeats. No inrush current, bandwidth or storage rebuild traffic. dcim is podlab's own tool.",
    ),
    row(
        "Node",
        "network plugins",
        Simplified,
        "flannel, Calico, Weave, Open vSwitch: interfaces, MTU, segments, and their Pods where a scenario names one; addresses are always those of podCIDR, and hairpin traffic always works.",
    ),
    row(
        "Pod",
        "scheduling",
        Modelled,
        "Every default plugin, filters and scores; preemption; the queue; profiles. Of ResourceClaims only that there are none.",
    ),
    row(
        "Pod",
        "containers, init containers, sidecars, hooks, termination",
        Modelled,
        "Phases, conditions, back-off and exit codes as in Kubernetes.",
    ),
    row(
        "Pod",
        "probes",
        Simplified,
        "exec, http, tcp and gRPC are run, gRPC as one request with the state in its body; HTTPS is asked as HTTP.",
    ),
    row("Pod", "ephemeral containers", Modelled, ""),
    row(
        "Pod",
        "in-place resize",
        Modelled,
        "What is deferred is looked at again at once when something changes; resources of the Pod itself are not resized.",
    ),
    row(
        "Pod",
        "exec, attach, cp, port-forward",
        Simplified,
        "Over WebSockets as kubectl 1.31 and client libraries speak, not over bare SPDY; terminals without raw mode; on a forwarded port the client speaks first, without TLS, and PostgreSQL takes only simple queries.",
    ),
    row(
        "Pod",
        "Redis",
        Simplified,
        "Strings, lists, hashes, sets, sorted sets, expiry, transactions, dump.rdb and the append only file, replication by whole snapshots; no Sentinel, cluster, streams, scripts or subscriptions.",
    ),
    row(
        "Pod",
        "MySQL",
        Simplified,
        "Databases, tables, accounts, dumps and replication, with the types and comparisons of PostgreSQL; no system tables or statements across databases.",
    ),
    row(
        "Pod",
        "ZooKeeper",
        Simplified,
        "Elections, a quorum and persistent nodes; no ephemeral nodes, watches or access control.",
    ),
    row(
        "Pod",
        "web servers",
        Simplified,
        "nginx, httpd, HAProxy, Caddy and Envoy read the common part of their configuration; an Event names what has no effect. Only nginx has TLS and workers.",
    ),
    row(
        "Pod",
        "PostgreSQL",
        Simplified,
        "initdb, recovery, SQL of learners' size and psql; no views, triggers, windows or replication, and the server runs as the user of the container.",
    ),
    row(
        "Pod",
        "etcdctl",
        Simplified,
        "health, status, membership changes, get, alarms, compaction, defragmentation, snapshots and restores, answered by the members; keys are not written, and values are JSON.",
    ),
    row(
        "Pod",
        "images",
        Simplified,
        "Those of a catalogue, with tags by rule; others are missing, or run as stand-ins with standInImages. Tags mostly share one user, entrypoint and stop signal, even where old releases had others. Python, Node.js and Ruby run only the shortest scripts.",
    ),
    row(
        "Pod",
        "security context",
        Simplified,
        "Users, groups, fsGroup and read-only root file systems hold. Capabilities, setuid, seccomp and AppArmor hold for files, signals, listening ports and the tools that need them; SELinux has no effect.",
    ),
    row(
        "Pod",
        "eviction under pressure",
        Simplified,
        "Hard and soft thresholds of memory, disk, inodes and process ids, with image garbage collection before; one disk for everything.",
    ),
    row(
        "Pod",
        "static Pods",
        Modelled,
        "From files of the node, with mirrors; whoever takes the file of a control-plane component away stops it, and an edit restarts it. Of its flags only etcd's --data-dir, --quota-backend-bytes and --force-new-cluster have an effect, and kube-apiserver's for access and flow control.",
    ),
    row(
        "RuntimeClass",
        "all fields",
        Simplified,
        "Overhead and scheduling come into Pods; every handler runs containers alike.",
    ),
    row("PriorityClass", "all fields", Modelled, ""),
];
