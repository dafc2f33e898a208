//! Holds responses and watch events back until conversion webhooks have converted their objects.

use podlab_model::Object;

use super::ApiServer;
use super::pending::{Pending, Stage};
use crate::conversion::{self, Converter};
use crate::effect::Ctx;
use crate::request::{Caller, Payload, Verb};
use crate::selection::Selection;
use crate::status::Status;
use crate::watch::Batch;

#[derive(Clone, Debug)]
pub(super) enum Unconverted {
    /// A response, or the objects that a `deletecollection` has found.
    Payload(Box<Payload>),
    Events(Batch),
}

impl ApiServer {
    /// Responds with the objects in the requested version.
    pub(super) fn respond_converted(
        &mut self,
        pending: Box<Pending>,
        payload: Result<Payload, Box<Status>>,
        ctx: &mut Ctx<'_>,
    ) {
        match payload {
            Ok(payload)
                if conversion::has_webhook(pending.inbound.request.kind)
                    && pending.inbound.caller != Caller::NOBODY =>
            {
                self.convert(pending, Unconverted::Payload(Box::new(payload)), ctx)
            }
            payload => self.respond(pending, payload, ctx),
        }
    }

    pub(super) fn convert_watch_events(&mut self, ctx: &mut Ctx<'_>) {
        while let Some(batch) = self.watches.next_batch() {
            let mut pending = Pending::internal(Stage::Read);
            pending.inbound.request.kind = batch.kind;
            self.convert(pending, Unconverted::Events(batch), ctx);
        }
    }

    /// Calls the webhook for the objects that need it; once all have their result, passes them on.
    pub(super) fn convert(
        &mut self,
        mut pending: Box<Pending>,
        mut unconverted: Unconverted,
        ctx: &mut Ctx<'_>,
    ) {
        let objects: Vec<&mut Object> = match &mut unconverted {
            Unconverted::Payload(payload) => payload.objects_mut().iter_mut().collect(),
            Unconverted::Events(batch) => batch.objects_mut().collect(),
        };

        // Go on after an error, so that the calls for all objects are queued at once.
        let mut converter =
            Converter { store: ctx.store, random: &mut self.random, calls: &mut pending.calls };
        let mut error = None;
        for object in objects {
            error = error.or(converter.convert(object, pending.inbound.request.kind).err());
        }

        if !pending.calls.queued.is_empty() {
            pending.unconverted = Some(Box::new(unconverted));
            return self.call_webhooks(pending, true, ctx);
        }

        match (unconverted, error) {
            (Unconverted::Events(batch), error) => {
                self.watches.finish_batch(batch, error, ctx.effects)
            }
            (Unconverted::Payload(_), Some(status)) => self.reject(&pending, status, ctx),
            (Unconverted::Payload(payload), None) => self.on_converted(pending, *payload, ctx),
        }
    }

    fn on_converted(&mut self, pending: Box<Pending>, payload: Payload, ctx: &mut Ctx<'_>) {
        let Payload::List(mut list) = payload else {
            return self.respond(pending, Ok(payload), ctx);
        };

        // A field selector can be applied only to the converted objects.
        let selection = Selection::from_request(&pending.inbound.request)
            .expect("the list was read with this selection");
        list.items.retain(|item| selection.matches(item));
        match pending.inbound.request.verb {
            Verb::DeleteCollection => self.delete_items(&pending, &list, ctx),
            _ => self.respond(pending, Ok(Payload::List(list)), ctx),
        }
    }
}
