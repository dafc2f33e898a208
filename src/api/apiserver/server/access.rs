//! Runs authentication, impersonation and authorisation, and holds a request back while the
//! authorisation webhook is asked.

use std::cell::OnceCell;
use std::sync::Arc;

use serde_json::Value;

use podlab_engine::{SimDuration, SimTime};
use podlab_etcd::Store;

use super::ApiServer;
use super::pending::Pending;
use crate::admission::webhook::calls::CallKey;
use crate::admission::{self, Plugin};
use crate::authentication::{authenticate, impersonation::impersonate};
use crate::authorization::{Attributes, Decision, Opinion};
use crate::custom_resources;
use crate::effect::Ctx;
use crate::flow_control::Classification;
use crate::request::{Credentials, Request, User, Verb};
use crate::status::Status;
use crate::storage_key;
use crate::stored::Stored;
use crate::verbs::review::{self, ReviewCtx};

/// Source: `defaultRequestTimeout` in `apiserver/pkg/util/webhook`.
const WEBHOOK_TIMEOUT: SimDuration = SimDuration::from_secs(30);

impl ApiServer {
    /// The user that a request with these credentials acts as. The user in `attrs` is ignored.
    ///
    /// # Errors
    /// 401, and 403 for impersonation.
    pub fn identify(
        &self,
        credentials: &Credentials,
        attrs: &Attributes<'_>,
        store: &Store<Stored>,
        now: SimTime,
    ) -> Result<Arc<User>, Box<Status>> {
        let bearer = credentials.bearer.as_deref();
        let user =
            authenticate(&credentials.user, bearer, &self.tokens, self.options(), store, now)?;
        let Some(target) = &credentials.impersonate else { return Ok(user) };
        impersonate(target, &Attributes { user: &user, ..*attrs }, &|attrs| {
            self.authorizer.authorize(attrs, store)
        })
    }

    /// Authenticates and authorises a non-resource request, or a resource request that could not be
    /// fully parsed. The user in `attrs` is ignored. A webhook is not called: its last answer
    /// counts, if there is one.
    ///
    /// # Errors
    /// 401 and 403.
    pub fn authorize(
        &self,
        credentials: &Credentials,
        attrs: &Attributes<'_>,
        store: &Store<Stored>,
        now: SimTime,
    ) -> Result<(), Box<Status>> {
        let user = self.identify(credentials, attrs, store, now)?;
        self.authorizer.authorize(&Attributes { user: &user, ..*attrs }, store)
    }

    /// The FlowSchema and priority level of a request. The user in `attrs` is ignored.
    #[must_use]
    pub fn classify(
        &self,
        credentials: &Credentials,
        attrs: &Attributes<'_>,
        store: &Store<Stored>,
        now: SimTime,
    ) -> Option<Classification> {
        let user = self.identify(credentials, attrs, store, now).ok()?;
        self.flow_control.classify(&Attributes { user: &user, ..*attrs }, store)
    }

    /// What the modes say, up to the one that decides. No mode is asked about `system:masters`.
    #[must_use]
    pub fn opinions(&self, attrs: &Attributes<'_>, store: &Store<Stored>) -> Vec<Opinion> {
        self.authorizer.opinions(attrs, store)
    }

    /// Sets `request.user` to the effective user. `on_action` sees every action that impersonation
    /// has to authorise.
    pub(super) fn authenticate_and_impersonate(
        &self,
        request: &mut Request,
        on_action: &dyn Fn(&Attributes<'_>),
        ctx: &Ctx<'_>,
    ) -> Result<(), Box<Status>> {
        let bearer = request.bearer.take();
        request.user = authenticate(
            &request.user,
            bearer.as_deref(),
            &self.tokens,
            self.options(),
            ctx.store,
            ctx.now,
        )?;

        if let Some(target) = request.impersonate.take() {
            request.user = impersonate(
                &target,
                &Attributes::from_request(request, &request.user),
                &|attrs| {
                    on_action(attrs);
                    self.authorizer.authorize(attrs, ctx.store)
                },
            )?;
        }
        Ok(())
    }

    /// Refuses a WebSocket for exec, attach or port-forward to a user who may only `get` it.
    /// Source: `ensureAuthorizedForVerb` in `pkg/registry/core/pod/rest/authorize.go`.
    pub(super) fn authorize_connection(
        &self,
        request: &Request,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        let Some(attrs) = as_creation(request) else { return Ok(()) };
        match self.authorizer.decide(&attrs, store) {
            (Decision::Allow, _) => Ok(()),
            (_, reason) => Err(Box::new(Status::forbidden_resource(
                attrs.group,
                attrs.resource,
                attrs.name,
                &reason,
            ))),
        }
    }

    /// Fails if the server lacks a key that the request needs, or if AlwaysDeny refuses it.
    pub(super) fn check_flags(
        &self,
        request: &Request,
        store: &Store<Stored>,
    ) -> Result<(), Box<Status>> {
        self.encryption.check(request)?;
        if !self.options().plugins.has(Plugin::AlwaysDeny) {
            return Ok(());
        }

        // The deletion of an object that does not exist fails before admission.
        let key = storage_key::text(request.kind, &request.namespace, &request.name);
        let is_admitted = match request.verb {
            Verb::Get | Verb::List | Verb::Watch => request.subresource.is_upgraded(),
            Verb::Delete => store.get(&key).is_some(),
            _ => true,
        };
        if is_admitted { Err(admission::denial(request)) } else { Ok(()) }
    }

    /// Sends the next review that the request needs, or lets it continue when all are answered.
    pub(super) fn ask_authorization_webhook(
        &mut self,
        mut pending: Box<Pending>,
        ctx: &mut Ctx<'_>,
    ) {
        let options = Arc::clone(&self.authorizer.options);
        let config =
            options.webhook.as_ref().expect("requests wait only for a webhook that is configured");
        // The call that has just ended may have brought the answer that was missing.
        self.authorizer.webhook_answers.record(
            pending.calls.authorization_results(),
            config,
            ctx.now,
        );

        // One review at a time: its answer decides which further checks the request gets to.
        let Some(spec) = self.first_missing_review(pending.inbound.request.clone(), ctx) else {
            return self.run_stage(Self::dispatch, pending.inbound, ctx);
        };

        let key = CallKey::Authorization(spec.to_string());
        let body = config.version.review(spec);
        pending.calls.enqueue_review(
            key,
            &config.client,
            WEBHOOK_TIMEOUT,
            body,
            ctx.store,
            &mut self.random,
        );
        self.call_webhooks(pending, true, ctx);
    }

    /// A dry run of the checks. Their errors are dropped, because the real run reports them.
    fn first_missing_review(&self, mut request: Request, ctx: &Ctx<'_>) -> Option<Value> {
        let first = OnceCell::new();
        let store = ctx.store;
        let now = ctx.now;
        let on_action = &|attrs: &Attributes<'_>| {
            if let Some(spec) = self.authorizer.missing_review(attrs, store, now) {
                first.get_or_init(|| spec);
            }
        };

        if self.authenticate_and_impersonate(&mut request, on_action, ctx).is_ok()
            && custom_resources::resolve_kind(&mut request, store).is_ok()
        {
            // The checks of impersonation were seen above; this is the request's own.
            on_action(&Attributes::from_request(&request, &request.user));
            if let Some(attrs) = as_creation(&request) {
                on_action(&attrs);
            }
            // A SubjectAccessReview makes checks of its own, which may need the webhook too.
            if !request.kind.is_stored() {
                let authorizer = &self.authorizer;
                let tokens = &self.tokens;
                drop(review::handle(
                    &ReviewCtx { request: &request, authorizer, on_action, tokens, store, now },
                    &mut Vec::new(),
                ));
            }
        }
        first.into_inner()
    }
}

/// The second check of a connection that was not requested with POST.
fn as_creation(request: &Request) -> Option<Attributes<'_>> {
    (request.subresource.is_upgraded() && request.verb != Verb::Create)
        .then(|| Attributes { verb: "create", ..Attributes::from_request(request, &request.user) })
}
