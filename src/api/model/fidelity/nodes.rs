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
        "Graceful node shutdown, also by Pod priority, if the node pool sets `kubelet: \
         {shutdownGracePeriod: …}`.",
    ),
    row(
        "Node",
        "kernel and runtime",
        Simplified,
        "Processes, files, sockets and memory are simulated; machine instructions are not.",
    ),
    row(
        "Node",
        "kubectl debug node",
        Simplified,
        "The machine's tools and a few files are below /host. ps shows other Pods, the kubelet \
         and kube-proxy; ip shows no tunnels or routes to other nodes. iptables, ipvsadm and \
         conntrack work without --profile=sysadmin.",
    ),
    row(
        "Node",
        "serving certificates of kubelets",
        Simplified,
        "Self-signed, unless a pool has `kubelet: {serverTLSBootstrap: true}`, as in a bare \
         podlab serve; then they are signed without a CertificateSigningRequest.",
    ),
    row(
        "Node",
        "CPU manager",
        Simplified,
        "The static policy gives whole CPUs to Guaranteed Pods, if the node pool sets `kubelet: \
         {cpuManagerPolicy: static}`. Its options and the topology of sockets and caches are \
         ignored.",
    ),
    row(
        "Node",
        "ssh, kubeadm, systemctl, apt",
        Simplified,
        "Certificates expire and are renewed; their signatures are checksums. An upgrade changes \
         version numbers; every version behaves as v1.36.",
    ),
    row(
        "Node",
        "kubeadm init, join, reset, token",
        Simplified,
        "There is one cluster, with fixed names, addresses and keys, and only the machines \
         master-N can run its control plane. Swap, kernel modules and IP forwarding matter only \
         to the checks of kubeadm, the kubelet and flannel.",
    ),
    row(
        "Node",
        "units and files of the kubelet",
        Simplified,
        "systemd has only the kubelet, containerd and kube-proxy. A flag or setting without effect \
         is named in the journal, which has no lines about single Pods. containerd reads only \
         disabled_plugins and the names of runtimes in config.toml, and all probes pause while it is down.",
    ),
    row(
        "Node",
        "the hall, dcim",
        Simplified,
        "The data centre: power, cooling, switches, failures and repairs affect the machines. \
         Heat follows CPU requests. A lossy switch does not drop heartbeats. Inrush current, \
         bandwidth and storage rebuild traffic are not modelled. dcim is podlab's own tool.",
    ),
    row(
        "Node",
        "network plugins",
        Simplified,
        "flannel, Calico, Weave and Open vSwitch have their interfaces, MTU and segments, and \
         their Pods if a scenario names the plugin. Pod addresses always come from podCIDR, and \
         hairpin traffic always works.",
    ),
    row(
        "Pod",
        "scheduling",
        Modelled,
        "Every default filter and score plugin, preemption, the queue and profiles. \
         ResourceClaims are always treated as missing.",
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
        "exec, HTTP, TCP and gRPC probes run. A gRPC probe is one request with the state in its \
         body. An HTTPS probe needs a server with a certificate; a stand-in, a webhook, a program \
         with --secure-port and a port that ends in 443 count as one. The first liveness probe runs when its initial \
         delay ends, not at the next tick of its period.",
    ),
    row("Pod", "ephemeral containers", Modelled, ""),
    row(
        "Pod",
        "what the kubelet checks again at each sync",
        Simplified,
        "A status that someone else has changed is corrected only in its readiness, or at the \
         next change.",
    ),
    row(
        "Pod",
        "in-place resize",
        Modelled,
        "A deferred resize is retried after every change, not periodically. Pod-level resources \
         are not resized.",
    ),
    row(
        "Pod",
        "lifecycle.stopSignal",
        Modelled,
        "It has its effect, as with the feature gate ContainerStopSignals. That gate is off in a \
         real v1.36, which drops the field.",
    ),
    row(
        "Pod",
        "Pod-level resources",
        Simplified,
        "Requests count for scheduling, quotas and the QoS class. A limit holds for each container \
         that has none of its own, but not for their sum.",
    ),
    row(
        "Pod",
        "exec, attach, cp, port-forward",
        Simplified,
        "Over WebSockets and SPDY. On a forwarded port the client must send first, there is no \
         TLS, and PostgreSQL accepts only simple queries.",
    ),
    row(
        "Pod",
        "Redis",
        Simplified,
        "Strings, lists, hashes, sets, sorted sets, expiry, transactions, dump.rdb and the \
         append only file, replication by whole snapshots; no Sentinel, cluster, streams, \
         scripts or subscriptions.",
    ),
    row(
        "Pod",
        "MySQL",
        Simplified,
        "Databases, tables, accounts, dumps and replication, with the types and comparisons of \
         PostgreSQL; no system tables or statements across databases.",
    ),
    row(
        "Pod",
        "ZooKeeper",
        Simplified,
        "Elections, a quorum and persistent nodes; no ephemeral nodes, watches or access \
         control.",
    ),
    row(
        "Pod",
        "web servers",
        Simplified,
        "nginx, httpd, HAProxy, Caddy and Envoy read the common part of their configuration; an \
         Event names what has no effect. Only nginx has TLS and workers.",
    ),
    row(
        "Pod",
        "PostgreSQL",
        Simplified,
        "initdb, recovery, basic SQL and psql. No views, triggers, window functions or \
         replication. The server runs as the container's user.",
    ),
    row(
        "Pod",
        "etcdctl",
        Simplified,
        "health, status, membership changes, get, alarms, compaction, defragmentation, snapshots \
         and restores, answered by the members; keys are not written, and values are JSON.",
    ),
    row(
        "Pod",
        "images",
        Simplified,
        "Images come from a catalogue, whose rules say which tags exist. Other images cannot be \
         pulled, or run as stand-ins with standInImages. The tags of an image mostly share one \
         user, entrypoint and stop signal, even where old releases differed. Python, Node.js and \
         Ruby run only the shortest scripts.",
    ),
    row(
        "Pod",
        "credentials for images",
        Simplified,
        "They are matched by the host of the registry, without paths or wildcards. A private \
         image that is on the node serves every Pod, even one without credentials.",
    ),
    row(
        "Pod",
        "images of your own",
        Simplified,
        "docker and podman on the workstation build over the catalogue's images, and push to \
         registry.lab.example. A build has no internet, package managers or compilers.",
    ),
    row(
        "Pod",
        "security context",
        Simplified,
        "Users, groups, fsGroup and read-only root file systems are enforced. Capabilities, \
         setuid, seccomp and AppArmor are enforced for files, signals, listening ports and the \
         tools that need them. SELinux has no effect.",
    ),
    row(
        "Pod",
        "eviction under pressure",
        Simplified,
        "Hard and soft thresholds for memory, disk, inodes and process IDs; image garbage \
         collection runs first. A node has one disk for everything.",
    ),
    row(
        "Pod",
        "static Pods",
        Modelled,
        "Read from files on the node, with mirror Pods. Removing the manifest of a control-plane \
         component stops it, and editing it restarts it. It checks its flags, mounts and keys as \
         the real program does; a flag without effect is named in an Event.",
    ),
    row(
        "RuntimeClass",
        "all fields",
        Simplified,
        "Overhead and scheduling constraints are added to Pods. A node has the handler runc, \
         those with a table in its /etc/containerd/config.toml, and any that is the value of a \
         label of its pool. All handlers run containers in the same way.",
    ),
    row("PriorityClass", "all fields", Modelled, ""),
];
