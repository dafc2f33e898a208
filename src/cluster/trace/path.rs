//! Traces a connection's path: the kube-proxy rule that matches, and where the connection ends.

use std::net::SocketAddr;

use podlab_network::proxy::chain;
use podlab_network::service_table::ServiceName;
use podlab_network::{BlockReason, Route};

use super::Tracer;
use super::report::Trace;
use super::request::TraceClient;
use crate::networking::connection_path::{API_PORT, PathEnd};

impl Tracer<'_> {
    pub(super) fn trace_path(
        &self,
        protocol: &'static str,
        client: &TraceClient<'_>,
        to: SocketAddr,
        trace: &mut Trace,
    ) {
        let path = self.router.preview_path(protocol, &client.sender, to);
        if let Some(route) = &path.route {
            self.trace_rule(route, &path.routing_node, to, trace);
        }

        let table = &self.router.networking.services.conntrack;
        let count = table.count(&path.routing_node, self.router.now);
        if count >= table.max() {
            let message =
                format!("nf_conntrack: table full ({count} of {}), dropping packet", table.max());
            return trace.fail_at("conntrack", &path.routing_node, message, "timeout");
        }

        let source =
            if path.routing_node.is_empty() { client.location() } else { &*path.routing_node };
        match &path.end {
            PathEnd::PoweredOff(node)
            | PathEnd::Partitioned(_, node)
            | PathEnd::OtherSegment(_, node) => {
                trace.add_waypoint(node, &format!("node/{node}"), false);
            }
            PathEnd::ApiServer(control_plane) => trace.add_waypoint(
                &self.router.control_plane[*control_plane].name,
                "kube-apiserver",
                false,
            ),
            PathEnd::Etcd(control_plane) => {
                trace.add_waypoint(&self.router.control_plane[*control_plane].name, "etcd", false)
            }
            _ => {}
        }

        match path.end {
            PathEnd::Refused if trace.end.is_empty() => {
                trace.fail_at(
                    "socket",
                    source,
                    format!("nobody listens on {}", to.port()),
                    "Connection refused",
                );
            }

            // The rule that refuses or drops has already ended the trace.
            PathEnd::Refused | PathEnd::Dropped => {}
            PathEnd::NoRoute(ip) => {
                let message = format!("no node has {ip} or a Pod range around it");
                trace.fail_at("route", source, message, "No route to host");
            }
            PathEnd::Private(ip) => {
                let message = format!("nobody outside the cluster knows a way to {ip}");
                trace.fail_at("route", &client.label, message, "timeout");
            }
            PathEnd::PoweredOff(node) => {
                trace.fail_at("link", &node, "the machine has no power".into(), "timeout")
            }
            PathEnd::Partitioned(from, target) => {
                let from = if from.is_empty() { "outside" } else { &*from };
                trace.fail_at(
                    "link",
                    from,
                    format!("the network between {from} and {target} is cut"),
                    "timeout",
                );
            }
            PathEnd::OtherSegment(from, target) => {
                let plugin = self
                    .router
                    .networking
                    .fabric
                    .plugin(&from)
                    .map_or("", |plugin| plugin.model().title);
                let message = format!(
                    "{plugin} sets a route to {target}, which is in another network segment"
                );
                trace.fail_at("link", &from, message, "timeout");
            }
            PathEnd::Denied(denial) => {
                let place = format!(
                    "pod/{}",
                    denial.pod.split_once('/').map_or(&*denial.pod, |(_, name)| name)
                );
                trace.fail_at("policy", &place, denial.to_string(), "timeout");
            }
            PathEnd::ApiServer(control_plane) => {
                let name = &self.router.control_plane[control_plane].name;
                trace.add_hop("link", name, format!("from {source} to {name}"));
                trace.add_hop("socket", name, format!("kube-apiserver listens on {API_PORT}"));
                trace.arrives = true;
                trace.end = format!("arrives at kube-apiserver on {name}, port {API_PORT}");
            }
            PathEnd::Etcd(control_plane) => {
                let name = &self.router.control_plane[control_plane].name;
                trace.add_hop("link", name, format!("from {source} to {name}"));
                trace.add_hop("socket", name, format!("etcd listens on {}", to.port()));
                trace.arrives = true;
                trace.end = format!("arrives at etcd on {name}, port {}", to.port());
            }
            PathEnd::Arrives(node_index, chosen) => {
                self.trace_arrival(client, source, node_index, chosen, trace)
            }
        }
    }

    fn trace_rule(&self, route: &Route, routing_node: &str, to: SocketAddr, trace: &mut Trace) {
        match route {
            Route::Direct(_) => {
                trace.add_hop("proxy", routing_node, format!("{to} is no address of a Service"))
            }
            Route::Chosen(choice) => {
                let summary = self.endpoint_summary(&choice.service, routing_node);
                let service = qualified(&choice.service);
                let chosen = choice.to;
                let pod = &choice.pod;
                trace.add_hop(
                    "proxy",
                    routing_node,
                    format!("{to} is Service {service}{summary}: {chosen} (pod/{pod})"),
                );
                trace.add_hop(
                    "rule",
                    routing_node,
                    chain::path(self.router.networking.services.proxy().mode, choice),
                );
            }
            Route::Blocked { service, reason, is_refused } => {
                let service_name = service.as_ref().map(qualified).unwrap_or_default();
                let summary = service
                    .as_ref()
                    .map(|service| self.endpoint_summary(service, routing_node))
                    .unwrap_or_default();
                let message = match reason {
                    BlockReason::NoEndpoints => format!("{to} is Service {service_name}{summary}"),
                    BlockReason::NoLocalEndpoints => {
                        format!(
                            "Service {service_name} has no endpoint on this node and its policy is Local"
                        )
                    }
                    BlockReason::NotAllowed => {
                        format!(
                            "Service {service_name} has loadBalancerSourceRanges that do not name the sender"
                        )
                    }
                    BlockReason::NoSuchPort => {
                        format!("Service {service_name} has no port {}", to.port())
                    }
                    BlockReason::NoRule => {
                        format!(
                            "this node has no rule for {to}: the packet leaves, and nobody takes it"
                        )
                    }
                };
                trace.fail_at(
                    "proxy",
                    routing_node,
                    message,
                    if *is_refused { "Connection refused" } else { "timeout" },
                );
            }
        }
    }

    /// For example `, 2 of 3 endpoints ready`, with a note if the node's rules are stale.
    fn endpoint_summary(&self, service: &ServiceName, node: &str) -> String {
        let network = &self.router.networking.services;
        let Some(rules) = network.programmed(service, node, self.router.now) else {
            return String::new();
        };
        let ready = rules.endpoints.iter().filter(|endpoint| endpoint.is_ready).count();
        let is_stale = network.table().newest(service).is_some_and(|newest| newest.at != rules.at);
        let stale_note = match (is_stale, network.proxy_stopped_at(node)) {
            (true, Some(_)) => ", rules of a kube-proxy that does not run any more",
            (true, None) => ", rules not yet renewed",
            (false, _) => "",
        };
        match rules.endpoints.len() {
            0 => format!(", which has no endpoints{stale_note}"),
            all => format!(", {ready} of {all} endpoints ready{stale_note}"),
        }
    }
}

fn qualified((namespace, name): &ServiceName) -> String {
    format!("{namespace}/{name}")
}
