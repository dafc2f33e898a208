//! The start of a trace: finds the sender and resolves the host name.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_machine::cri::{
    DnsData, DnsOutcome, DnsRecord, HttpRequest, RecordType, resolved_address,
};
use podlab_machine::kernel::Sandbox;
use podlab_network::{CLUSTER_DNS, QueryResult};

use super::Tracer;
use super::report::{Source, Target, Trace};
use crate::networking::connection_path::Sender;

/// Why a source cannot send.
#[derive(Debug, thiserror::Error)]
pub(super) enum SourceError {
    #[error("node \"{0}\" is switched off and sends nothing")]
    PoweredOff(Arc<str>),
    #[error("no node \"{0}\" with a kubelet; `kubectl get nodes` lists them")]
    UnknownNode(Arc<str>),
    #[error(
        "no running Pod \"{name}\" in namespace \"{namespace}\"; `kubectl get pods -A` lists them"
    )]
    NoPod { namespace: Arc<str>, name: Arc<str> },
}

/// The sender of the traced request, or of a balancer's request to its endpoint.
pub(super) struct TraceClient<'a> {
    pub(super) label: String,
    pub(super) sender: Sender,
    pub(super) sandbox: Option<&'a Sandbox>,
    /// The HTTP request, for balancers to route on.
    pub(super) request: Option<HttpRequest>,
}

impl TraceClient<'_> {
    /// The machine; empty outside the cluster.
    pub(super) fn node(&self) -> &str {
        self.sender.host()
    }

    /// The node name, or the label of an external client.
    pub(super) fn location(&self) -> &str {
        self.sender.node.as_deref().unwrap_or(&self.label)
    }
}

impl Tracer<'_> {
    /// Traces a request for a URL.
    ///
    /// # Errors
    /// When there is no such sender, or it does not run.
    pub(super) fn trace_url(
        &self,
        source: &Source,
        target: &Target<'_>,
    ) -> Result<Trace, SourceError> {
        let Target { host, port, path, is_secure } = *target;
        let headers = vec![("Host".to_owned(), host.to_owned())];
        let tls = is_secure.then(|| host.into());
        let client = self.trace_client(source)?;
        let request =
            HttpRequest { headers, tls, from: client.sender.ip, ..HttpRequest::get(port, path) };
        let client = TraceClient { request: Some(request), ..client };

        let mut trace = Trace::default();
        trace.add_waypoint(client.node(), &client.label, false);
        if let Some(ip) = self.trace_resolution(&client, host, &mut trace) {
            self.trace_path("TCP", &client, SocketAddr::new(ip, port), &mut trace);
        }
        Ok(trace)
    }

    fn trace_client(&self, source: &Source) -> Result<TraceClient<'_>, SourceError> {
        let nodes = self.router.nodes;
        let (label, sender, sandbox) = match source {
            Source::Node(name) => {
                let node =
                    nodes.find(name).ok_or_else(|| SourceError::UnknownNode(Arc::clone(name)))?;
                if !nodes[node].is_on {
                    return Err(SourceError::PoweredOff(Arc::clone(name)));
                }
                (format!("node/{name}"), self.router.sender_on(name), None)
            }
            Source::Outside => ("outside".into(), Sender::external(), None),
            Source::Pod(namespace, name) => {
                let Some((node, sandbox)) = nodes.running_sandbox(namespace, name) else {
                    return Err(SourceError::NoPod {
                        namespace: Arc::clone(namespace),
                        name: Arc::clone(name),
                    });
                };
                (format!("pod/{name}"), Sender::in_pod(node, sandbox), Some(sandbox))
            }
        };
        Ok(TraceClient { label, sender, sandbox, request: None })
    }

    /// Traces every name of the search list until one resolves.
    fn trace_resolution(
        &self,
        client: &TraceClient<'_>,
        host: &str,
        trace: &mut Trace,
    ) -> Option<IpAddr> {
        const SYMPTOM: &str = super::report::UNRESOLVED;
        if let Ok(ip) = host.parse() {
            return Some(ip);
        }

        let dns = client.sandbox.map(|sandbox| &sandbox.config.dns);
        // A sender that is no Pod uses the name servers outside the cluster.
        let Some((dns, server)) = dns.and_then(|dns| Some((dns, *dns.nameservers.first()?))) else {
            if let Some(ip) = self.resolver.resolve_external(host) {
                trace.add_hop(
                    "resolver",
                    &client.label,
                    format!("{host} -> {ip} (a name server outside)"),
                );
                return Some(ip);
            }
            let message =
                format!("{host}: this resolver does not ask the cluster's DNS at {CLUSTER_DNS}");
            trace.fail_at("resolver", &client.label, message, SYMPTOM);
            return None;
        };

        if self.router.networking.has_built_in_dns(server)
            && let Some(denial) = self.router.networking.dns_denial(host, client.sender.ip)
        {
            let message = format!("the DNS is not asked: {denial}");
            trace.fail_at(
                "policy",
                &client.label,
                message,
                "timeout; curl: Could not resolve host",
            );
            return None;
        }

        for name in dns.search_names(host) {
            let lookup = self.resolver.lookup(&client.sender, server, &name, RecordType::A);
            let QueryResult::Response(outcome) = &lookup.result else {
                trace.add_hop("resolver", &client.label, format!("asks {server} for {name}"));
                self.trace_path("UDP", client, SocketAddr::new(server, 53), trace);
                trace.fail_resolution(&format!("{server} does not answer the resolver"), SYMPTOM);
                return None;
            };

            let text = match outcome {
                DnsOutcome::Records(records) => format_records(records),
                DnsOutcome::NoSuchName(_) => "NXDOMAIN".to_owned(),
                DnsOutcome::ServerFailure => "SERVFAIL".to_owned(),
            };
            let mut responder = String::new();
            if let Some((node, pod)) = self.resolver.responding_pod(&lookup) {
                trace.add_waypoint(&node, &pod, true);
                responder = format!(" ({pod})");
            }
            trace.add_hop("resolver", &client.label, format!("{name} -> {text}{responder}"));

            if let DnsOutcome::Records(records) = outcome
                && let Some(ip) = resolved_address(&name, records)
            {
                return Some(ip);
            }
        }

        trace.fail_at(
            "resolver",
            &client.label,
            format!("{host}: no name that was tried has an address"),
            SYMPTOM,
        );
        None
    }
}

fn format_records(records: &[DnsRecord]) -> String {
    let texts: Vec<String> = records
        .iter()
        .filter_map(|record| match &record.data {
            DnsData::Address(ip) => Some(ip.to_string()),
            DnsData::Alias(target) => Some(format!("CNAME {target}")),
            _ => None,
        })
        .collect();
    if texts.is_empty() { "no address".to_owned() } else { texts.join(", ") }
}
