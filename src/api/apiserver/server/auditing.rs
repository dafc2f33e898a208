//! Tells the auditor about requests, and hands its lines to the driver.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::SimTime;

use super::ApiServer;
use crate::audit::{Authorization, PathRequest};
use crate::authentication::authenticate;
use crate::authorization::Attributes;
use crate::effect::{Ctx, Inbound};
use crate::request::{Payload, User};
use crate::status::Status;

impl ApiServer {
    /// Whether it has an audit policy and a log.
    #[must_use]
    pub fn is_auditing(&self) -> bool {
        self.auditor.is_some()
    }

    /// The lines for the audit log since the last call.
    pub fn take_audit_lines(&mut self, now: SimTime) -> String {
        let Some(auditor) = &mut self.auditor else { return String::new() };
        for (caller, call_id) in self.watches.take_closed() {
            auditor.on_watch_closed(caller, call_id, now);
        }
        auditor.take_lines()
    }

    /// Logs a request that the driver has answered, if the policy says so.
    pub fn audit_path(&mut self, request: &PathRequest<'_>, ctx: &Ctx<'_>) {
        let Some(mut auditor) = self.auditor.take() else { return };
        let credentials = request.credentials;
        let user = self.authenticated(&credentials.user, credentials.bearer.as_deref(), ctx);
        let authorize = &|attributes: &Attributes<'_>| {
            let user = self.identify(credentials, attributes, ctx.store, ctx.now)?;
            let (decision, reason) =
                self.authorizer.decide(&Attributes { user: &user, ..*attributes }, ctx.store);
            let impersonated = credentials.impersonate.is_some().then_some(user);
            Ok(Authorization { impersonated, decision, reason })
        };

        auditor.on_path_request(request, user, authorize, ctx.now);
        self.auditor = Some(auditor);
    }

    pub(super) fn audit_request(&mut self, inbound: &mut Inbound, source: IpAddr, ctx: &Ctx<'_>) {
        let request = &inbound.request;
        let user = self.authenticated(&request.user, request.bearer.as_deref(), ctx);
        if let Some(auditor) = &mut self.auditor {
            auditor.on_request(inbound, user, source, ctx.now);
        }
    }

    /// The user of the request is the one as whom it acts by now.
    pub(super) fn audit_authorization(
        &mut self,
        inbound: &Inbound,
        is_impersonated: bool,
        ctx: &Ctx<'_>,
    ) {
        let Some(auditor) = self.auditor.as_mut().filter(|auditor| auditor.is_open(inbound)) else {
            return;
        };

        // The authoriser's cache of decisions has no reasons, so the chain is asked.
        let request = &inbound.request;
        let attributes = Attributes::from_request(request, &request.user);
        let (decision, reason) = self.authorizer.decide(&attributes, ctx.store);
        let impersonated = is_impersonated.then(|| Arc::clone(&request.user));
        auditor.on_authorization(inbound, Authorization { impersonated, decision, reason });
    }

    pub(super) fn audit_response(
        &mut self,
        inbound: &Inbound,
        outcome: Result<&Payload, &Status>,
        is_new: bool,
        now: SimTime,
    ) {
        if let Some(auditor) = &mut self.auditor {
            auditor.on_response(inbound, outcome, is_new, now);
        }
    }

    pub(super) fn is_audited(&self, inbound: &Inbound) -> bool {
        self.auditor.as_ref().is_some_and(|auditor| auditor.is_open(inbound))
    }

    fn authenticated(
        &self,
        user: &Arc<User>,
        bearer: Option<&str>,
        ctx: &Ctx<'_>,
    ) -> Result<Arc<User>, Box<Status>> {
        authenticate(user, bearer, &self.tokens, self.options(), ctx.store, ctx.now)
    }
}
