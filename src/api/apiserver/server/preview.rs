//! Runs a request through the pipeline without any effect.

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{CauseId, Seed, SimTime, Trace};
use podlab_etcd::Store;

use super::{ApiServer, routes, write};
use crate::admission::Plugin;
use crate::admission::webhook::calls::Calls;
use crate::authentication::ISSUER;
use crate::authorization::Attributes;
use crate::effect::Inbound;
use crate::pod_interner::PodInterner;
use crate::preview::{Objection, Preview};
use crate::request::{CallId, Caller, Credentials, Request, Subresource, User, Verb};
use crate::status::{Reason, Status};
use crate::stored::Stored;
use crate::verbs::WriteCtx;
use crate::{admission, aggregation, custom_resources};

impl ApiServer {
    /// What this server would say to a request, even if it does not run. Flow control, etcd and
    /// webhooks are taken to agree, and of a read only the access is checked.
    #[must_use]
    pub fn preview(&self, request: &Request, store: &Store<Stored>, now: SimTime) -> Preview {
        let preview = RefCell::new(Preview::default());
        let refusal = self.run_preview(request.clone(), store, now, &preview).err();
        Preview { refusal, ..preview.into_inner() }
    }

    fn run_preview(
        &self,
        mut request: Request,
        store: &Store<Stored>,
        now: SimTime,
        preview: &RefCell<Preview>,
    ) -> Result<(), Box<Status>> {
        request.user = self.preview_user(&request, store, now, preview)?;
        preview.borrow_mut().user = Some(Arc::clone(&request.user));

        custom_resources::resolve_kind(&mut request, store)?;
        self.authorizer
            .authorize(&Attributes::from_request(&request, &request.user), store)
            .inspect_err(|_| preview.borrow_mut().objection = Some(Objection::Authorization))?;
        if aggregation::route(&request, store)?.is_some() {
            return Ok(());
        }
        self.check_flags(&request, store).inspect_err(|status| {
            preview.borrow_mut().objection =
                status.is(Reason::Forbidden).then(|| Plugin::AlwaysDeny.objection());
        })?;
        if !is_write(&request) {
            return Ok(());
        }

        request.options.dry_run = true;
        if !request.kind.is_namespaced() {
            request.namespace = Arc::default();
        }
        let actor = Arc::default();
        let inbound = Inbound {
            caller: Caller::NOBODY,
            ticket: CallId(0),
            actor,
            cause: CauseId::NONE,
            request,
        };
        routes::check_served(&inbound)?;
        self.preview_write(&inbound, store, now, preview)
    }

    fn preview_user(
        &self,
        request: &Request,
        store: &Store<Stored>,
        now: SimTime,
        preview: &RefCell<Preview>,
    ) -> Result<Arc<User>, Box<Status>> {
        let credentials = Credentials {
            user: Arc::clone(&request.user),
            bearer: request.bearer.clone(),
            impersonate: request.impersonate.clone(),
        };
        let attributes = Attributes::from_request(request, &request.user);

        self.identify(&credentials, &attributes, store, now).inspect_err(|status| {
            if let Some(token) = request.bearer.as_ref().filter(|_| status.is(Reason::Unauthorized))
            {
                let verified = self.tokens.authenticate(token, &[ISSUER.to_owned()], store, now);
                preview.borrow_mut().objection = verified.err().map(Objection::Token);
            }
        })
    }

    fn preview_write(
        &self,
        inbound: &Inbound,
        store: &Store<Stored>,
        now: SimTime,
        preview: &RefCell<Preview>,
    ) -> Result<(), Box<Status>> {
        let mut calls = Calls::default();
        let result = write::run_verb(
            &mut WriteCtx {
                now,
                store,
                inbound,
                random: &mut Seed(0).stream("preview"),
                warnings: &mut Vec::new(),
                owned_body: None,
                trace: &mut Trace::default(),
                cause: &mut None,
                lease: None,
                interner: &mut PodInterner::default(),
                gates: self.gates,
                tainted_nodes: self.tainted_nodes,
                authorizer: &self.authorizer,
                tokens: &self.tokens,
                encryption: &self.encryption,
                annotations: None,
                has_dynamic_admission: admission::has_webhooks_or_policies(store),
                calls: &mut calls,
                admission_cache: None,
                preview: Some(preview),
            },
            &write::entry_in(store, inbound),
        );

        // The attempt stopped at a conversion webhook, so its error is only a placeholder.
        if calls.queued.is_empty() { result.map(drop) } else { Ok(()) }
    }
}

/// Whether the server would hand it to `run_verb`.
fn is_write(request: &Request) -> bool {
    let is_change =
        matches!(request.verb, Verb::Create | Verb::Update | Verb::Patch | Verb::Delete);
    let is_stored = request.kind.is_stored() && request.subresource != Subresource::Token;
    request.subresource.is_upgraded() || (is_change && is_stored)
}
