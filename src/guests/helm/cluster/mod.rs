//! All that talks to the API server.
//!
//! A command is replayed for every reply. What takes more than constant time therefore happens in a
//! [`stage`] or in a loop of the session, whose results are remembered.

pub(crate) mod hooks;
pub(crate) mod manifest;
pub(crate) mod objects;
mod readiness;
pub(crate) mod storage;
pub(crate) mod wait;

use std::sync::Arc;

use jiff::Timestamp;
use podlab_apiserver::{List, Payload, Reason, Request, Response, Verb};
use podlab_kubectl::{Failure, Session};
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::{Value as Json, json};

use crate::error::{Result, bail, caught, wrap};
use crate::functions::Lookup;

/// The user agent, and so the manager of fields where a request names none.
const USER_AGENT: &str = "Helm";
pub(crate) const UNREACHABLE: &str = "kubernetes cluster unreachable";

/// helm asks for the server's version before all else. Here the first request stands in for that.
pub(crate) fn is_unreachable(failure: &Failure) -> bool {
    failure.message().starts_with(UNREACHABLE)
}

pub(crate) fn now(session: &Session<'_>) -> Timestamp {
    podlab_model::time::timestamp(session.now())
}

/// Runs `body` until it has a result or an error; replays then take that.
pub(crate) fn stage<T: Clone + Send + Sync + 'static>(
    session: &mut Session<'_>,
    body: &dyn Fn(&mut Session<'_>) -> Result<T>,
) -> Result<T> {
    session.once(|session| caught(body(session)))?
}

fn request(session: &Session<'_>, verb: Verb, key: &ObjectKey) -> Request {
    let mut request = session.request(verb, key.kind, &key.namespace);
    if verb != Verb::Create {
        request.name = Arc::clone(&key.name);
    }
    request.agent = USER_AGENT.into();
    request
}

/// Sends a request, which is built only once, and waits for the response.
fn call(
    session: &mut Session<'_>,
    verb: Verb,
    key: &ObjectKey,
    fill: &dyn Fn(&mut Request),
) -> Result<Response> {
    let handle = session.once(|session| {
        let mut request = request(session, verb, key);
        fill(&mut request);
        Ok(session.send(request))
    })?;

    session.outcome(handle).map_err(|failure| {
        if failure.is(Reason::NoConnection) { wrap(UNREACHABLE, failure) } else { failure }
    })
}

/// `None` if there is no such object.
pub(crate) fn get(session: &mut Session<'_>, key: &ObjectKey) -> Result<Option<Object>> {
    match call(session, Verb::Get, key, &|_| {}) {
        Ok(response) => Ok(response.object().cloned()),
        Err(failure) if failure.is(Reason::NotFound) => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// An empty namespace means all, and an empty selector everything.
pub(crate) fn list(
    session: &mut Session<'_>,
    kind: Kind,
    namespace: &str,
    labels: &str,
    fields: &str,
) -> Result<List> {
    let response = call(session, Verb::List, &ObjectKey::new(kind, namespace, ""), &|request| {
        request.options.label_selector = (!labels.is_empty()).then(|| labels.into());
        request.options.field_selector = (!fields.is_empty()).then(|| fields.into());
    })?;

    match response.payload {
        Payload::List(list) => Ok(list),
        _ => bail!("the server answered a list with something else"),
    }
}

/// The kinds that the cluster serves.
#[derive(Clone)]
pub(crate) struct Discovery {
    pub(crate) custom_kinds: Arc<Vec<Kind>>,
    version: podlab_model::version::Version,
}

impl Discovery {
    pub(crate) fn ask(session: &mut Session<'_>) -> Result<Self> {
        let custom_kinds = session.once(|session| session.custom_kinds().map(Arc::new))?;
        Ok(Self { custom_kinds, version: session.defaults().server_version })
    }

    /// Such as `v1.36.2`.
    pub(crate) fn kube_version(&self) -> String {
        format!("v{}", self.version.number())
    }

    fn kind(&self, api_version: &str, name: &str) -> Option<Kind> {
        let custom = self.custom_kinds.iter().copied().find(|kind| kind.decodes(api_version, name));
        let outdated = || {
            podlab_model::removed_api::still_served(api_version, name, self.version)
                .map(|(kind, _)| kind)
        };
        custom.or_else(|| Kind::from_gvk(api_version, name)).or_else(outdated)
    }

    /// What the template function `lookup` returns.
    pub(crate) fn look_up(&self, session: &mut Session<'_>, lookup: &Lookup) -> Result<Json> {
        let Lookup { api_version, kind: kind_name, namespace, name } = lookup;
        let Some(kind) = self.kind(api_version, kind_name) else {
            let mut served = Kind::all().chain(self.custom_kinds.iter().copied());
            if served.any(|kind| kind.api_version() == *api_version) {
                return Ok(json!({}));
            }
            bail!(
                "unable to get apiresource from unstructured: {}: the server could not find the \
                 requested resource",
                type_label(api_version, kind_name)
            )
        };

        let namespace = if kind.is_namespaced() { namespace } else { "" };
        if !name.is_empty() {
            return Ok(get(session, &ObjectKey::new(kind, namespace, name.as_str()))?
                .map_or_else(|| json!({}), |object| object.to_value()));
        }

        let list = list(session, kind, namespace, "", "")?;
        let items: Json = list.items.iter().map(Object::to_value).collect();
        Ok(json!({
            "apiVersion": api_version,
            "kind": format!("{kind_name}List"),
            "metadata": {"resourceVersion": list.revision.to_string()},
            "items": items,
        }))
    }
}

/// `apps/v1, Kind=Deployment`, and `/v1, Kind=Pod`.
fn type_label(api_version: &str, kind: &str) -> String {
    format!("{}{api_version}, Kind={kind}", if api_version.contains('/') { "" } else { "/" })
}
