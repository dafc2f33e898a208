//! The rows about Services and the network.

use super::Level::{Modelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "Service",
        "ClusterIP, NodePort, headless, session affinity, traffic policies and distribution, ExternalName",
        Modelled,
        "Each node's proxy learns of changes after a delay of its own.",
    ),
    row(
        "Service",
        "kube-proxy",
        Simplified,
        "iptables, ipvs and nftables: what they choose, remember and refuse, what their chains are called and how their cost grows; full connection tables. No SCTP. The iptables cost is that of a full sync. The add-on kube-proxy changes the mode once all its Pods have restarted; deleting it does not stop the proxies.",
    ),
    row(
        "Service",
        "rules and log of kube-proxy",
        Simplified,
        "iptables-save, iptables and ipvsadm list the Service rules that the node has, without counters, otherServices or the network plugin's chains; rules cannot be changed, and there is no nft. journalctl has the last change of each Service; the add-on's Pods log only their mode.",
    ),
    row(
        "Service",
        "LoadBalancer",
        Simplified,
        "Pending without a controller; the add-on metallb gives addresses out of its pools, and one node answers for each.",
    ),
    row(
        "Service",
        "names",
        Simplified,
        "Answered by the cluster itself or, with the add-on coredns, by CoreDNS in Pods as its Corefile says: cache, forward, hosts, rewrite, autopath, log. UDP; names of the world are those that a scenario gives.",
    ),
    row(
        "Endpoints",
        "all fields",
        Simplified,
        "IPv4 only; written for selectors, mirrored into slices when written by hand.",
    ),
    row(
        "EndpointSlice",
        "all fields",
        Simplified,
        "IPv4 only; hints by trafficDistribution, not by topology-mode: Auto.",
    ),
    row("IPAddress", "all fields", Simplified, "One for each cluster IP; none is repaired."),
    row("ServiceCIDR", "all fields", Simplified, "Only the one named kubernetes gives addresses."),
    row(
        "Ingress",
        "all fields",
        Simplified,
        "Acted on where ingress-nginx or HAProxy is installed: hosts, paths, classes, certificates, statuses with their causes, and the annotations of ingress-nginx that are used most; its log names the others. Resource backends are not.",
    ),
    row(
        "IngressClass",
        "all fields",
        Simplified,
        "Leads Ingresses to their controller, the default class too; parameters are not looked at.",
    ),
    row(
        "Gateway",
        "GatewayClass, Gateway, HTTPRoute, ReferenceGrant",
        Simplified,
        "Custom resources of the add-on gateway-api, followed by Traefik where it is installed: conditions, hosts, paths, headers, weights, redirects, rewrites, certificates. Other routes, policies and mirroring are not.",
    ),
    row(
        "NetworkPolicy",
        "all fields",
        Simplified,
        "Enforced by Calico, which a bare podlab serve has, and by Weave; flannel, the default elsewhere, ignores policies. All agents learn of a change at once; TCP and UDP.",
    ),
];
