//! Sends webhook calls, collects their results or timeouts, and then resumes the request.

use podlab_etcd::RequestId;

use super::ApiServer;
use super::pending::{Pending, Stage};
use super::timers::Timer;
use super::write;
use crate::admission;
use crate::admission::webhook::calls::Call;
use crate::admission::webhook::response;
use crate::effect::{Ctx, Effect, WebhookCall, WebhookCallResult};

impl ApiServer {
    /// Whether any admission webhook or policy exists.
    pub(super) fn has_dynamic_admission(&mut self, ctx: &Ctx<'_>) -> bool {
        *self
            .dynamic_admission_cache
            .get_or_insert_with(|| admission::has_webhooks_or_policies(ctx.store))
    }

    /// Sends the calls that the last attempt queued.
    pub(super) fn call_webhooks(
        &mut self,
        mut pending: Box<Pending>,
        is_live: bool,
        ctx: &mut Ctx<'_>,
    ) {
        // A call without an address has failed already.
        let mut in_flight = Vec::new();
        for (number, call) in (0_u32..).zip(std::mem::take(&mut pending.calls.queued)) {
            match &call.to {
                Ok(_) => in_flight.push((number, call)),
                Err(error) => {
                    let result = Err(call.error_message(error));
                    pending.calls.record_result(call.key, result);
                }
            }
        }

        if in_flight.is_empty() {
            return self.resume_after_webhooks(pending, is_live, ctx);
        }

        let cause = pending.inbound.cause;
        pending.stage = Stage::Webhooks { in_flight: in_flight.clone(), is_live };
        let request = self.suspend(pending);

        for (number, call) in in_flight {
            let Ok(to) = call.to else { continue };
            self.timers.insert((ctx.now + call.timeout, Timer::WebhookTimeout(request, number)));
            let body = call.body.to_string().into_bytes();
            ctx.effects.push(Effect::CallWebhook(Box::new(WebhookCall {
                request,
                number,
                to,
                host: call.host,
                ca_bundle: call.ca_bundle,
                path: call.path,
                body,
                cause,
            })));
        }
    }

    /// Handles the result of [`Effect::CallWebhook`].
    pub fn on_webhook_result(
        &mut self,
        id: RequestId,
        number: u32,
        result: WebhookCallResult,
        ctx: &mut Ctx<'_>,
    ) {
        self.finish_webhook_call(id, number, ctx, |call| match (result, &call.to) {
            (WebhookCallResult::Responded { status, body }, _) => {
                response::parse(status, &body, call)
            }
            (WebhookCallResult::Refused, Ok(to)) => {
                Err(call.error_message(&format!("dial tcp {to}: connect: connection refused")))
            }
            (WebhookCallResult::NoRoute, Ok(to)) => {
                Err(call.error_message(&format!("dial tcp {to}: connect: no route to host")))
            }
            (WebhookCallResult::Untrusted(why), _) => {
                Err(call.error_message(&format!("tls: failed to verify certificate: x509: {why}")))
            }
            _ => Err(call.error_message("EOF")),
        });
    }

    pub(super) fn on_webhook_timeout(&mut self, id: RequestId, number: u32, ctx: &mut Ctx<'_>) {
        self.finish_webhook_call(id, number, ctx, |call| {
            Err(call.error_message("context deadline exceeded"))
        });
    }

    fn finish_webhook_call(
        &mut self,
        id: RequestId,
        number: u32,
        ctx: &mut Ctx<'_>,
        make_result: impl FnOnce(&Call) -> Result<serde_json::Value, String>,
    ) {
        let Some(pending) = self.pending.get_mut(id.0) else { return };
        let Stage::Webhooks { in_flight, is_live } = &mut pending.stage else { return };
        let Some(index) = in_flight.iter().position(|(one, _)| *one == number) else { return };

        let (_, call) = in_flight.remove(index);
        let is_done = in_flight.is_empty();
        let is_live = *is_live;
        let result = make_result(&call);
        self.timers.retain(|(_, timer)| *timer != Timer::WebhookTimeout(id, number));
        pending.calls.record_result(call.key, result);

        if is_done && let Some(pending) = self.take_pending(id) {
            self.resume_after_webhooks(pending, is_live, ctx);
            self.finish_collection_deletions(ctx);
            self.convert_watch_events(ctx);
        }
    }

    fn resume_after_webhooks(
        &mut self,
        mut pending: Box<Pending>,
        is_live: bool,
        ctx: &mut Ctx<'_>,
    ) {
        // The calls were made by one of three: authorisation, conversion or a write attempt.
        if pending.calls.authorization_results().next().is_some() {
            return self.ask_authorization_webhook(pending, ctx);
        }
        if let Some(unconverted) = pending.unconverted.take() {
            return self.convert(pending, *unconverted, ctx);
        }

        // An attempt that stopped for webhooks does not count.
        pending.attempts -= 1;
        let cached = write::cached_entry(&pending.inbound, ctx);
        self.attempt_write(pending, &cached, is_live, ctx);
    }
}
