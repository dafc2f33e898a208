//! The last hops of a trace: links between machines, unenforced NetworkPolicies and the socket.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_machine::cri::HttpRequest;
use podlab_model::networking::NetworkPolicy;
use podlab_model::selector::Selector;
use podlab_model::{Meta, Pod};
use podlab_network::RoutingDecision;

use super::Tracer;
use super::report::Trace;
use super::request::TraceClient;
use crate::index::{AddonIndex, NodeIndex};
use crate::view::all_in;

impl Tracer<'_> {
    /// Traces the interfaces, tunnel and MTU between two machines.
    fn trace_links(
        &self,
        client: &TraceClient<'_>,
        last_hop: &str,
        target: &Arc<str>,
        trace: &mut Trace,
    ) {
        let fabric = &self.router.networking.fabric;
        let source = client.node();
        let is_pod = client.sandbox.is_some_and(|sandbox| !sandbox.config.host_network);
        if source == &**target {
            return trace.add_hop("link", target, "stays on the machine".into());
        }

        let from = if source.is_empty() { "outside" } else { source };
        let over = if last_hop.is_empty() || last_hop == source || last_hop == &**target {
            String::new()
        } else {
            format!(" over {last_hop}")
        };
        let Some(plugin) = fabric.plugin(source).filter(|_| !source.is_empty()) else {
            return trace.add_hop("link", target, format!("from {from} to {target}{over}"));
        };

        let model = plugin.model();
        let wrapped = if model.tunnel.is_empty() {
            String::new()
        } else {
            format!(", wrapped in {} ({})", model.encapsulation, model.tunnel)
        };
        let interfaces =
            if is_pod { format!(": {}", model.interfaces(true)) } else { String::new() };
        trace.add_hop(
            "link",
            target,
            format!("from {from} to {target}{over}{interfaces}{wrapped}, {}", model.title),
        );

        // A large payload fills its packets up to the MTU of the Pod.
        let largest = model.wire_size(u64::from(u32::MAX), fabric.pod_mtu(plugin));
        let path_mtu = fabric.path_mtu(source, target);
        if largest > path_mtu {
            let message = format!(
                "packets of {largest} bytes will be sent, the wire carries {path_mtu}: whatever is large vanishes, whatever is small passes"
            );
            trace.add_hop("mtu", target, message);
        }
    }

    /// Follows a packet from its sender's machine to the socket of the Pod that has the address.
    pub(super) fn trace_arrival(
        &self,
        client: &TraceClient<'_>,
        last_hop: &str,
        node_index: NodeIndex,
        to: SocketAddr,
        trace: &mut Trace,
    ) {
        let target = &self.router.nodes[node_index];
        self.trace_links(client, last_hop, &target.name, trace);
        self.trace_policies(to.ip(), trace);

        let Some(sandbox) =
            target.machine.sandboxes().find(|sandbox| sandbox.config.ip == Some(to.ip()))
        else {
            let message = format!("{} belongs to no Pod any more", to.ip());
            return trace.fail_at("bridge", &target.name, message, "No route to host");
        };

        let pod = format!("pod/{}", sandbox.config.name);
        trace.add_waypoint(&target.name, &pod, false);
        if !sandbox.is_ready {
            return trace.fail_at(
                "bridge",
                &target.name,
                format!("the network of {pod} is gone"),
                "timeout",
            );
        }

        let ports = target.machine.listening_ports(sandbox.id);
        if ports.contains(&to.port()) {
            trace.add_hop("socket", &pod, format!("a process listens on {}", to.port()));
            // An ingress controller is not the end: it routes the request on.
            if let Some(request) = &client.request
                && let Some(addon_index) =
                    self.router.balancer_listening_on(node_index, sandbox.id, to.port())
            {
                return self.trace_balancer(
                    addon_index,
                    HttpRequest { port: to.port(), ..request.clone() },
                    trace,
                );
            }
            trace.arrives = true;
            trace.end = format!("arrives at {pod}, port {}", to.port());
            return;
        }

        // No process takes connections from other Pods on this port; the rest says why.
        if sandbox.loopback_ports.contains(&to.port()) {
            let message =
                format!("the process on {} listens on 127.0.0.1, to its own Pod only", to.port());
            return trace.fail_at("socket", &pod, message, "Connection refused");
        }

        let inner = sandbox.loopback_ports.iter().map(|port| format!("127.0.0.1:{port}"));
        let others = ports.iter().map(u16::to_string).chain(inner).collect::<Vec<_>>().join(", ");
        let others = if others.is_empty() {
            "no port is open at all".to_owned()
        } else {
            format!("only {others} is open")
        };
        let message = format!("nobody listens on {}; {others}", to.port());
        trace.fail_at("socket", &pod, message, "Connection refused");
    }

    /// Traces a balancer's routing decision and the path to its upstream endpoint.
    fn trace_balancer(&self, addon_index: AddonIndex, request: HttpRequest, trace: &mut Trace) {
        let Some(balancer) = self.router.networking.addons.balancer(addon_index) else { return };
        let sandbox =
            self.router.nodes.sandbox_of(self.router.networking.addons.placement(addon_index));
        let label =
            sandbox.map_or_else(String::new, |sandbox| format!("pod/{}", sandbox.config.name));

        match balancer
            .route(&request, self.router.networking.addons.request_count(addon_index, &request))
        {
            RoutingDecision::Respond { response, reason, .. } if response.status >= 400 => {
                trace.fail_at(
                    balancer.hop_name(),
                    &label,
                    reason,
                    &format!("HTTP {}", response.status),
                );
            }
            RoutingDecision::Respond { response, reason, .. } => {
                trace.end = format!("answered by {label} with {}: {reason}", response.status);
                trace.add_hop(balancer.hop_name(), &label, reason);
                trace.arrives = true;
            }
            RoutingDecision::Forward(upstream) => {
                // A retry would take the next endpoint; the trace shows only the first attempt.
                let Some(to) = upstream.endpoints.first().copied() else { return };
                let asks = upstream
                    .path
                    .as_ref()
                    .map_or_else(String::new, |path| format!(", asked for {path}"));
                trace.add_hop(
                    balancer.hop_name(),
                    &label,
                    format!("{}: {to}{asks}", upstream.reason),
                );
                let client = TraceClient {
                    label,
                    sender: self.router.addon_sender(addon_index),
                    sandbox,
                    request: None,
                };
                self.trace_path("TCP", &client, to, trace);
            }
        }
    }

    /// Reports NetworkPolicies that select the Pod although the plugin does not enforce them.
    fn trace_policies(&self, ip: IpAddr, trace: &mut Trace) {
        // A plugin that enforces policies has been asked earlier on the path.
        if self.router.networking.fabric.policies().is_some() {
            return;
        }
        let policies = all_in::<NetworkPolicy>(self.store);
        if policies.is_empty() {
            return;
        }

        let pods = all_in::<Pod>(self.store);
        let text = ip.to_string();
        let Some(pod) = pods.iter().find(|pod| pod.status.pod_ip() == Some(&text)) else { return };

        let names: Vec<String> = policies
            .iter()
            .filter(|policy| selects(policy, pod))
            .map(|policy| policy.metadata.name().to_owned())
            .collect();

        if !names.is_empty() {
            let message = format!(
                "NetworkPolicy {} selects it, but this network plugin enforces none",
                names.join(", ")
            );
            trace.add_hop("policy", &format!("pod/{}", pod.metadata.name()), message);
        }
    }
}

fn selects(policy: &NetworkPolicy, pod: &Pod) -> bool {
    // An absent selector is an empty one, which selects every Pod of the namespace.
    let selector =
        policy.spec.as_ref().and_then(|spec| spec.pod_selector.clone()).unwrap_or_default();
    policy.metadata.namespace() == pod.metadata.namespace()
        && Selector::from_typed(Some(&selector))
            .is_ok_and(|selector| selector.matches(pod.metadata.label_map()))
}
