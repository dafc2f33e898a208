//! Webhook calls from API servers to Pods, over the cluster network.

use std::net::SocketAddr;

use podlab_apiserver::{WebhookCall, WebhookCallResult};
use podlab_engine::SimTime;
use podlab_machine::cri::{Certificate, HttpRequest, OutgoingResult, VerifyError};
use podlab_model::time::{self, Timestamp};

use crate::index::ControlPlaneIndex;
use crate::networking::connection_path::Sender;
use crate::networking::hop::Origin;
use crate::networking::traffic::Dial;
use crate::nodes::{Nodes, Placement};
use crate::state::Cluster;

/// By this flag, servers built on the libraries of Kubernetes are given their certificate.
const CERTIFICATE_FLAG: &str = "--tls-cert-file";

/// Why the API server does not trust the webhook's certificate, if it does not.
pub(super) fn distrust(call: &WebhookCall, nodes: &mut Nodes, now: SimTime) -> Option<String> {
    let certificate = serving_certificate(call.to, nodes, now)?;
    verify_error(&certificate, &call.host, &call.ca_bundle, now)
}

impl Cluster {
    /// Why an API server would not trust the webhook at this address, if it would not.
    #[must_use]
    pub fn webhook_distrust(&self, to: SocketAddr, host: &str, ca_bundle: &[u8]) -> Option<String> {
        // Reading a file updates resource accounting, so work on a copy.
        let certificate = serving_certificate(to, &mut self.nodes.clone(), self.now)?;
        verify_error(&certificate, host, ca_bundle, self.now)
    }
}

/// The connection for a call. It goes directly to the endpoint that the API server has picked.
pub(super) fn dial(call: WebhookCall, server: ControlPlaneIndex, sender: Sender) -> Dial {
    let request = HttpRequest {
        port: call.to.port(),
        method: "POST".into(),
        path: call.path.into(),
        headers: vec![("content-type".to_owned(), "application/json".to_owned())],
        body: call.body,
        from: sender.ip,
        weight: 1,
        tls: None,
    };
    let origin = Origin::Webhook(server, call.request, call.number);
    Dial { origin, sender, to: call.to, request: Some(request), cause: call.cause }
}

pub(super) fn call_result(result: &OutgoingResult) -> WebhookCallResult {
    match result {
        OutgoingResult::Http(response) => {
            WebhookCallResult::Responded { status: response.status, body: response.body.clone() }
        }
        OutgoingResult::Refused => WebhookCallResult::Refused,
        OutgoingResult::NoRoute => WebhookCallResult::NoRoute,
        _ => WebhookCallResult::Reset,
    }
}

/// Programs do not speak TLS, so the certificate is the one on the command line. A webhook
/// without one is trusted.
fn serving_certificate(to: SocketAddr, nodes: &mut Nodes, now: SimTime) -> Option<Certificate> {
    let (node, sandbox) =
        nodes.indices().find_map(|node| Some((node, nodes.find_sandbox(node, to)?)))?;
    let mut running = nodes[node].machine.containers().filter(|container| {
        container.sandbox == sandbox
            && nodes.is_running(Placement { node, container: container.id })
    });
    let (container, file) = running.find_map(|container| {
        Some((container.id, certificate_file(&container.argv)?.to_owned()))
    })?;
    drop(running);

    let pem = nodes[node].machine.read_file(now, container, &file).ok()?;
    let mut chain = Certificate::parse_chain(&pem).into_iter();
    let leaf = chain.next()?;
    // Behind intermediate authorities, it is the issuer of the last that must be trusted.
    Some(match chain.next_back() {
        Some(last) => Certificate { issuer: last.issuer, ..leaf },
        None => leaf,
    })
}

/// The value of [`CERTIFICATE_FLAG`], after `=` or as the next argument.
fn certificate_file(argv: &[String]) -> Option<&str> {
    let mut words = argv.iter().flat_map(|word| word.splitn(2, '='));
    words.find(|word| *word == CERTIFICATE_FLAG)?;
    words.next()
}

/// Source: Go's `crypto/x509/verify.go`.
fn verify_error(
    certificate: &Certificate,
    host: &str,
    ca_bundle: &[u8],
    now: SimTime,
) -> Option<String> {
    Some(match certificate.verify_error(host, &Certificate::parse_chain(ca_bundle), now)? {
        VerifyError::SelfSigned | VerifyError::UnknownIssuer => {
            "certificate signed by unknown authority".to_owned()
        }
        VerifyError::Expired => out_of_date("after", certificate.valid.1, now),
        VerifyError::NotYetValid => out_of_date("before", certificate.valid.0, now),
        VerifyError::HostnameMismatch => {
            format!("certificate is valid for {}, not {host}", certificate.names.join(", "))
        }
    })
}

fn out_of_date(relation: &str, limit: i64, now: SimTime) -> String {
    let now = time::time(now).0;
    let limit = Timestamp::from_second(limit).unwrap_or(Timestamp::MAX);
    format!("certificate has expired or is not yet valid: current time {now} is {relation} {limit}")
}
