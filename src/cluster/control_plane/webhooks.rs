//! Webhook calls from API servers to Pods, over the cluster network.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_apiserver::{WebhookCall, WebhookCallResult};
use podlab_engine::SimTime;
use podlab_etcd::RequestId;
use podlab_machine::cri::{Certificate, HttpRequest, OutgoingResult, VerifyError};
use podlab_model::time::{self, Timestamp};

use crate::index::ControlPlaneIndex;
use crate::networking::traffic::Origin;
use crate::state::Cluster;

/// By this flag, servers built on the libraries of Kubernetes are given their certificate.
const CERTIFICATE_FLAG: &str = "--tls-cert-file";

impl Cluster {
    /// Sends the call directly to the endpoint that the API server has picked.
    pub(crate) fn call_webhook(&mut self, server: ControlPlaneIndex, call: WebhookCall) {
        let WebhookCall { request, number, to, host, ca_bundle, path, body, cause } = call;
        let error = self
            .serving_certificate(to)
            .and_then(|it| verify_error(&it, &host, &ca_bundle, self.now));
        if let Some(error) = error {
            return self.with_server(server, |server, ctx| {
                server.on_webhook_result(request, number, WebhookCallResult::Untrusted(error), ctx)
            });
        }

        let origin = Origin::Webhook(server, request, number);
        let headers = vec![("content-type".to_owned(), "application/json".to_owned())];
        let sender = self.router().sender_on(&Arc::clone(&self.control_plane[server].name));
        let request = HttpRequest {
            port: to.port(),
            method: "POST".into(),
            path: path.into(),
            headers,
            body,
            from: sender.ip,
            weight: 1,
            tls: None,
        };
        // The API server's own timeout covers a lost request.
        self.open_connection(origin, &sender, to, Some(request), cause);
    }

    /// Programs do not speak TLS, so the certificate is the one on the command line. A webhook
    /// without one is trusted.
    fn serving_certificate(&mut self, to: SocketAddr) -> Option<Certificate> {
        let (node, sandbox) = self
            .nodes
            .indices()
            .find_map(|node| Some((node, self.nodes.find_sandbox(node, to)?)))?;

        let running = self.nodes[node].machine.containers().filter(|it| it.sandbox == sandbox);
        let (container, file) =
            running.filter(|it| self.nodes.is_running(node, it.id)).find_map(|container| {
                let mut words = container.argv.iter().flat_map(|word| word.splitn(2, '='));
                words.find(|word| *word == CERTIFICATE_FLAG)?;
                Some((container.id, words.next()?.to_owned()))
            })?;

        let pem = self.nodes[node].machine.read_file(self.now, container, &file).ok()?;
        let mut chain = Certificate::parse_chain(&pem).into_iter();
        let leaf = chain.next()?;
        // Behind intermediate authorities, it is the issuer of the last that must be trusted.
        Some(match chain.next_back() {
            Some(last) => Certificate { issuer: last.issuer, ..leaf },
            None => leaf,
        })
    }

    pub(crate) fn on_webhook_result(
        &mut self,
        server: ControlPlaneIndex,
        request: RequestId,
        number: u32,
        result: &OutgoingResult,
    ) {
        let outcome = match result {
            OutgoingResult::Http(response) => WebhookCallResult::Responded {
                status: response.status,
                body: response.body.clone(),
            },
            OutgoingResult::Refused => WebhookCallResult::Refused,
            OutgoingResult::NoRoute => WebhookCallResult::NoRoute,
            _ => WebhookCallResult::Reset,
        };

        if self.control_plane[server].is_server_running() {
            self.with_server(server, |server, ctx| {
                server.on_webhook_result(request, number, outcome, ctx)
            });
        }
    }
}

/// Source: Go's `crypto/x509/verify.go`.
fn verify_error(
    certificate: &Certificate,
    host: &str,
    ca_bundle: &[u8],
    now: SimTime,
) -> Option<String> {
    let out_of_date = |relation: &str, limit: i64| {
        let now = time::time(now).0;
        let limit = Timestamp::from_second(limit).unwrap_or(Timestamp::MAX);
        format!(
            "certificate has expired or is not yet valid: current time {now} is {relation} {limit}"
        )
    };
    Some(match certificate.verify_error(host, &Certificate::parse_chain(ca_bundle), now)? {
        VerifyError::SelfSigned | VerifyError::UnknownIssuer => {
            "certificate signed by unknown authority".to_owned()
        }
        VerifyError::Expired => out_of_date("after", certificate.valid.1),
        VerifyError::NotYetValid => out_of_date("before", certificate.valid.0),
        VerifyError::HostnameMismatch => {
            format!("certificate is valid for {}, not {host}", certificate.names.join(", "))
        }
    })
}
