//! Webhook calls from API servers to Pods, over the cluster network.

use std::sync::Arc;

use podlab_apiserver::{WebhookCall, WebhookCallResult};
use podlab_etcd::RequestId;
use podlab_machine::cri::{HttpRequest, OutgoingResult};

use crate::index::ControlPlaneIndex;
use crate::networking::traffic::Origin;
use crate::state::Cluster;

impl Cluster {
    /// Sends the call directly to the endpoint that the API server has picked.
    pub(crate) fn call_webhook(&mut self, server: ControlPlaneIndex, call: WebhookCall) {
        let WebhookCall { request, number, to, path, body, cause } = call;
        let origin = Origin::Webhook(server, request, number);
        let headers = vec![("content-type".to_owned(), "application/json".to_owned())];
        let sender = self.sender_on(&Arc::clone(&self.control_plane[server].name));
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

    pub(crate) fn on_webhook_result(
        &mut self,
        server: ControlPlaneIndex,
        request: RequestId,
        number: u32,
        result: &OutgoingResult,
    ) {
        let outcome = match result {
            OutgoingResult::Http(response) => {
                WebhookCallResult::Responded { status: response.status, body: response.body.clone() }
            }
            OutgoingResult::Refused => WebhookCallResult::Refused,
            OutgoingResult::NoRoute => WebhookCallResult::NoRoute,
            _ => WebhookCallResult::Reset,
        };
        if self.control_plane[server].is_server_running() {
            self.with_server(server, |server, ctx| server.on_webhook_result(request, number, outcome, ctx));
        }
    }
}
