//! Counts the server's responses, and gathers what its metrics are made of.

use podlab_etcd::Store;
use podlab_model::Kind;

use super::ApiServer;
use crate::metrics::{RequestLabels, Sources};
use crate::request::{Payload, Request, Verb};
use crate::status::{Reason, Status};
use crate::stored::Stored;

impl ApiServer {
    /// The body of `/metrics`. `custom_kinds` has one version of each definition.
    #[must_use]
    pub fn metrics(&self, store: &Store<Stored>, custom_kinds: &[Kind]) -> String {
        let verbs = self.pending.iter().map(|(_, pending)| pending.inbound.request.verb);
        let reads = verbs.filter(|verb| matches!(verb, Verb::Get | Verb::List)).count();

        let sources = Sources {
            requests: &self.request_counts,
            watches: self.watches.counts(),
            flow_control: &self.flow_control,
            reads_in_flight: reads,
            writes_in_flight: self.pending.len() - reads,
            store,
            custom_kinds,
        };
        sources.text()
    }

    pub(super) fn count_response(
        &mut self,
        request: &Request,
        outcome: Result<&Payload, &Status>,
        is_new: bool,
    ) {
        let code = match outcome {
            Ok(payload) => payload.http_status(request.verb, is_new),
            Err(status) => status.code,
        };
        self.request_counts.add(RequestLabels::of(request), code);
    }

    /// For a request that has ended before it got to storage. The real server counts only those
    /// that pass authentication and authorization.
    pub(super) fn count_refusal(&mut self, labels: RequestLabels, status: &Status) {
        if !matches!(status.code, 401 | 403) && !status.is(Reason::NoConnection) {
            self.request_counts.add(labels, status.code);
        }
    }
}
