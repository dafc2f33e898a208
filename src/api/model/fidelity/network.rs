//! The rows about Services and the network.

use super::Level::{Modelled, Simplified};
use super::{Row, row};

pub(super) const ROWS: &[Row] = &[
    row(
        "Service",
        "ClusterIP, NodePort, headless, session affinity, traffic policies and distribution, \
         ExternalName",
        Modelled,
        "Each node's proxy learns of changes after a delay of its own.",
    ),
    row(
        "Service",
        "kube-proxy",
        Simplified,
        "The modes iptables, ipvs and nftables: endpoint selection, connection state, \
         rejections, chain names, how their cost grows, and full connection tracking tables. No \
         SCTP. The cost of iptables is that of a full sync. The add-on kube-proxy changes the \
         mode once all its Pods have restarted; deleting it does not stop the proxies.",
    ),
    row(
        "Service",
        "rules and log of kube-proxy",
        Simplified,
        "iptables-save, iptables and ipvsadm list the Service rules that the node has, without \
         counters, otherServices or the network plugin's chains; rules cannot be changed, and \
         there is no nft. journalctl has the last change of each Service; the add-on's Pods log \
         only their mode.",
    ),
    row(
        "Service",
        "LoadBalancer",
        Simplified,
        "Pending without a controller; the add-on metallb gives addresses out of its pools, and \
         one node answers for each. kube-proxy answers on the healthCheckNodePort.",
    ),
    row(
        "Service",
        "names",
        Simplified,
        "DNS is answered by the cluster itself or, with the add-on coredns, by CoreDNS Pods \
         according to their Corefile: cache, forward, hosts, rewrite, autopath, log. UDP only. \
         External names exist only if a scenario defines them.",
    ),
    row(
        "Endpoints",
        "all fields",
        Simplified,
        "IPv4 only. Written for Services with a selector, at most 20 times a second for each; those \
         written by hand are mirrored into EndpointSlices.",
    ),
    row(
        "EndpointSlice",
        "all fields",
        Simplified,
        "IPv4 only; hints by trafficDistribution, not by topology-mode: Auto.",
    ),
    row("IPAddress", "all fields", Simplified, "One for each cluster IP. There is no repair loop."),
    row(
        "ServiceCIDR",
        "all fields",
        Simplified,
        "A Service may ask for a cluster IP of any range; one that does not ask gets it from the \
         range named kubernetes, which has no finalizer.",
    ),
    row(
        "Ingress",
        "all fields",
        Simplified,
        "Takes effect where ingress-nginx or HAProxy is installed: hosts, paths, classes, \
         certificates, status codes with their causes, and the most common annotations of \
         ingress-nginx, whose log names the others. Resource backends are not supported.",
    ),
    row(
        "IngressClass",
        "all fields",
        Simplified,
        "Assigns Ingresses to their controller, also as the default class. Parameters are \
         ignored.",
    ),
    row(
        "Gateway",
        "GatewayClass, Gateway, HTTPRoute, ReferenceGrant",
        Simplified,
        "Custom resources of the add-on gateway-api, implemented by Traefik where it is \
         installed: conditions, hosts, paths, headers, weights, redirects, rewrites, \
         certificates. Other route kinds, policies and mirroring are not supported.",
    ),
    row(
        "NetworkPolicy",
        "all fields",
        Simplified,
        "Enforced by Calico, which a bare podlab serve has, and by Weave; flannel, the default \
         elsewhere, ignores policies. All agents learn of a change at once; TCP and UDP.",
    ),
];
