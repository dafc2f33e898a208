//! Auditing: the policy chooses requests, and each stage of a chosen request becomes a line. The
//! server's driver takes the lines and writes the log.
//!
//! Source: `apiserver/pkg/endpoints/filters/{audit,authn_audit,authorization}.go`.
//!
//! Reading order: `options`, `policy`, this file, `event`, `http`.

mod event;
mod http;
mod options;
mod policy;

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{Seed, SimTime, SortedMap, Stream};

use crate::authorization::{Attributes, Decision};
use crate::effect::Inbound;
use crate::options::ServerOptions;
use crate::request::{CallId, Caller, Credentials, Payload, User, Verb};
use crate::status::Status;
use event::{Details, Event, ObjectRef};
use policy::Stage;

pub(crate) use event::Annotations;
pub use options::LogOptions;
pub(crate) use options::{Flags, Options};

/// One-way requests all have the same call ID, so they get new ones from here on.
const ONE_WAY_ID_BASE: u64 = 1 << 63;

/// A request for a path that is no resource, such as `/version`, which the driver has answered.
#[derive(Clone, Copy, Debug)]
pub struct PathRequest<'a> {
    pub credentials: &'a Credentials,
    /// The method, in lower case.
    pub verb: &'a str,
    /// With the query.
    pub uri: &'a str,
    pub agent: &'a str,
    pub source: IpAddr,
    /// The HTTP status of the answer, provided that the request is authorised.
    pub code: u16,
}

/// What the authorisers have said about the user as whom a request acts.
pub(crate) struct Authorization {
    pub(crate) impersonated: Option<Arc<User>>,
    pub(crate) decision: Decision,
    pub(crate) reason: String,
}

/// The audit events of one server process.
#[derive(Clone, Debug)]
pub(crate) struct Auditor {
    options: Arc<ServerOptions>,
    /// A stream of its own, so that auditing changes nothing else.
    ids: Stream,
    one_way_count: u64,
    /// The requests that are logged and have not ended.
    open: SortedMap<(Caller, CallId), Box<Event>>,
    lines: String,
}

impl Auditor {
    /// `None` if the options ask for no log.
    pub(crate) fn new(options: &Arc<ServerOptions>, server: &str, now: SimTime) -> Option<Self> {
        (options.audit.log.is_some() && options.audit.policy.is_some()).then(|| Self {
            options: Arc::clone(options),
            ids: Seed(now.as_micros()).stream(server),
            one_way_count: 0,
            open: SortedMap::new(),
            lines: String::new(),
        })
    }

    /// `user` is the result of authentication.
    pub(crate) fn on_request(
        &mut self,
        inbound: &mut Inbound,
        user: Result<Arc<User>, Box<Status>>,
        source: IpAddr,
        now: SimTime,
    ) {
        let request = &inbound.request;
        let known = user.clone().unwrap_or_default();
        let mut attributes = Attributes::from_request(request, &known);
        if http::name(request) != &*request.name {
            attributes.name = "";
        }
        let Some(mut event) = self.new_event(&attributes, &request.agent, source, now) else {
            return;
        };
        event.uri = http::uri(request);
        event.details.object = Some(ObjectRef::new(&attributes, request.kind.info().version));

        if self.begin(&mut event, user.err().as_deref(), now) {
            if inbound.caller == Caller::NOBODY {
                self.one_way_count += 1;
                inbound.ticket = CallId(ONE_WAY_ID_BASE + self.one_way_count);
            }
            self.open.insert(key(inbound), Box::new(event));
        }
    }

    pub(crate) fn is_open(&self, inbound: &Inbound) -> bool {
        self.open.contains_key(&key(inbound))
    }

    pub(crate) fn on_authorization(&mut self, inbound: &Inbound, authorization: Authorization) {
        let Some(event) = self.open.get_mut(&key(inbound)) else { return };
        if authorization.decision == Decision::Allow {
            event.add_request(&inbound.request);
        }
        authorization.add_to(event);
    }

    /// Where admission notes what it has found, if the request is logged.
    pub(crate) fn annotations(&mut self, inbound: &Inbound) -> Option<&mut Annotations> {
        Some(&mut self.open.get_mut(&key(inbound))?.details.annotations)
    }

    /// `is_new` says that an update has created its object.
    pub(crate) fn on_response(
        &mut self,
        inbound: &Inbound,
        outcome: Result<&Payload, &Status>,
        is_new: bool,
        now: SimTime,
    ) {
        let Some(mut event) = self.open.remove(&key(inbound)) else { return };
        let request = &inbound.request;
        match outcome {
            Ok(payload) => event.add_response(request, payload, is_new, now),
            Err(status) => event.add_failure(status),
        }

        if request.verb == Verb::Watch || request.subresource.is_stream() {
            self.write(&mut event, Stage::ResponseStarted, now);
        }
        // A stream passes the server by, so its end is not known here.
        if matches!(outcome, Ok(Payload::Watching)) {
            self.open.insert(key(inbound), event);
        } else {
            self.write(&mut event, Stage::ResponseComplete, now);
        }
    }

    pub(crate) fn on_watch_closed(&mut self, caller: Caller, call_id: CallId, now: SimTime) {
        if let Some(mut event) = self.open.remove(&(caller, call_id)) {
            self.write(&mut event, Stage::ResponseComplete, now);
        }
    }

    /// Logs all stages at once. `authorize` is given the authenticated user.
    pub(crate) fn on_path_request(
        &mut self,
        request: &PathRequest<'_>,
        user: Result<Arc<User>, Box<Status>>,
        authorize: &dyn Fn(&Attributes<'_>) -> Result<Authorization, Box<Status>>,
        now: SimTime,
    ) {
        let known = user.clone().unwrap_or_default();
        let path = request.uri.split_once('?').map_or(request.uri, |(path, _)| path);
        let attributes = Attributes::path(&known, request.verb, path);
        let Some(mut event) = self.new_event(&attributes, request.agent, request.source, now)
        else {
            return;
        };
        request.uri.clone_into(&mut event.uri);
        if !self.begin(&mut event, user.err().as_deref(), now) {
            return;
        }

        match authorize(&attributes) {
            Err(status) => event.add_failure(&status),
            Ok(authorization) => {
                if authorization.decision == Decision::Allow {
                    event.add_code(request.code);
                } else {
                    let user = authorization.impersonated.as_ref().unwrap_or(&known);
                    let refused = Attributes { user, ..attributes };
                    event.add_failure(&refused.forbidden(&authorization.reason));
                }
                authorization.add_to(&mut event);
            }
        }
        self.write(&mut event, Stage::ResponseComplete, now);
    }

    pub(crate) fn take_lines(&mut self) -> String {
        std::mem::take(&mut self.lines)
    }

    /// `None` if the policy does not log the request.
    fn new_event(
        &mut self,
        request: &Attributes<'_>,
        program: &str,
        source: IpAddr,
        now: SimTime,
    ) -> Option<Event> {
        Some(Event {
            treatment: self.options.audit.policy.as_ref()?.treatment(request)?,
            id: self.ids.uuid(),
            uri: String::new(),
            verb: request.verb.to_owned(),
            user: Arc::new(request.user.clone()),
            source,
            agent: http::user_agent(program),
            received: now,
            details: Details::default(),
        })
    }

    /// Logs the first stage, and says whether others follow. A request that authentication has
    /// refused has only one.
    fn begin(&mut self, event: &mut Event, refusal: Option<&Status>, now: SimTime) -> bool {
        match refusal {
            None => self.write(event, Stage::RequestReceived, now),
            Some(status) => {
                event.add_failure(status);
                self.write(event, Stage::ResponseStarted, now);
            }
        }
        refusal.is_none()
    }

    fn write(&mut self, event: &mut Event, stage: Stage, now: SimTime) {
        let log = self.options.audit.log.as_ref().expect("an auditor has a log");
        if event.treatment.logs(stage) {
            self.lines.push_str(&event.line(stage, log.format, now));
            self.lines.push('\n');
        }
    }
}

impl Authorization {
    fn add_to(self, event: &mut Event) {
        let details = &mut event.details;
        let decision = if self.decision == Decision::Allow { "allow" } else { "forbid" };
        details.impersonated = self.impersonated;
        details.annotations.insert("authorization.k8s.io/decision", decision.into());
        details.annotations.insert("authorization.k8s.io/reason", self.reason);
    }
}

fn key(inbound: &Inbound) -> (Caller, CallId) {
    (inbound.caller, inbound.ticket)
}
