//! The admission plug-in NamespaceAutoProvision: creates the namespace of a new object. It is a part
//! of the server, because it makes a request of its own and waits for it.
//!
//! Source: `plugin/pkg/admission/namespace/autoprovision/admission.go`.

use podlab_engine::SimDuration;
use podlab_model::Kind;
use podlab_model::core::Namespace;

use super::ApiServer;
use super::pending::{Pending, Stage};
use super::timers::Timer;
use crate::admission::{self, Plugin};
use crate::effect::Ctx;
use crate::request::{Body, Verb};

/// podlab's own: how often and how long a request looks for the namespace that it has asked for.
const WAITS_MAX: u32 = 20;
const WAIT: SimDuration = SimDuration::from_millis(20);

impl ApiServer {
    pub(super) fn needs_namespace(&self, pending: &Pending, ctx: &Ctx<'_>) -> bool {
        let request = &pending.inbound.request;
        self.options().plugins.has(Plugin::NamespaceAutoProvision)
            && request.verb == Verb::Create
            && !request.options.dry_run
            && !request.namespace.is_empty()
            && pending.namespace_waits < WAITS_MAX
            && admission::lookup::<Namespace>(ctx.store, "", &request.namespace).is_none()
    }

    pub(super) fn provision_namespace(&mut self, mut pending: Box<Pending>, ctx: &mut Ctx<'_>) {
        if pending.namespace_waits == 0 {
            let mut namespace = Namespace::default();
            namespace.metadata.name = Some(pending.inbound.request.namespace.to_string());

            let mut creation = Pending::internal(Stage::Recheck);
            creation.inbound.cause = pending.inbound.cause;
            creation.inbound.request.verb = Verb::Create;
            creation.inbound.request.kind = Kind::Namespace;
            creation.inbound.request.body = Body::Object(namespace.into());
            self.start_write(creation, ctx);
        }

        pending.namespace_waits += 1;
        pending.stage = Stage::Backoff;
        let id = self.suspend(pending);
        self.timers.insert((ctx.now + WAIT, Timer::Retry(id)));
    }
}
