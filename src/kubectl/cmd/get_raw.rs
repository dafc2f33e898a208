//! `kubectl get --raw`: one GET request, whose body is printed as it comes.

use podlab_apiserver::endpoints::path::{self, ResourcePath};
use podlab_apiserver::endpoints::query::Query;
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::{Reason, Status, Verb};
use podlab_model::Kind;

use super::get::GetFlags;
use crate::failure::Failure;
use crate::session::{Session, USER_AGENT};

pub(super) fn run(session: &mut Session<'_>, flags: &GetFlags, uri: &str) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        return Err(Failure::client("arguments may not be passed when --raw is specified"));
    }
    if flags.watch || flags.watch_only || flags.selector.is_given() {
        return Err(Failure::client(
            "--raw may not be specified with other flags that filter the server request or alter \
             the output",
        ));
    }
    if flags.output.is_given() {
        return Err(Failure::client("--raw and --output are mutually exclusive"));
    }
    if !uri.starts_with('/') {
        return Err(Failure::client(format!(
            "--raw must be a valid URL path: parse {uri:?}: invalid URI for request"
        )));
    }

    if session.is_process()
        && let Some(body) = super::process::proxy::get_through_proxy(session, uri)?
    {
        session.out(&body);
        return Ok(());
    }

    let (path, query) = uri.split_once('?').unwrap_or((uri, ""));
    let body = match path::parse(path).filter(|target| target.subresource != "proxy") {
        Some(target) => resource(session, target, Query::parse(Some(query)))?,
        None => session.document(uri)?,
    };
    session.out(&body);
    Ok(())
}

/// The error for a path that is not served.
#[must_use]
pub fn not_found() -> Failure {
    Failure::from_status(&Status::new(
        404,
        Reason::NotFound,
        "the server could not find the requested resource",
    ))
}

pub(super) fn kind_at(session: &mut Session<'_>, target: &ResourcePath) -> Result<Kind, Failure> {
    let is_meant = |kind: &Kind| {
        kind.plural() == target.resource && kind.info().is_served_as(&target.group, &target.version)
    };
    match Kind::all().find(is_meant) {
        Some(kind) => Ok(kind),
        None => session.custom_kinds()?.into_iter().find(is_meant).ok_or_else(not_found),
    }
}

fn resource(
    session: &mut Session<'_>,
    target: ResourcePath,
    query: Query,
) -> Result<String, Failure> {
    let kind = kind_at(session, &target)?;
    let subresource = path::subresource(&target.subresource).ok_or_else(not_found)?;

    let route = Route {
        credentials: session.credentials(),
        target,
        query,
        user_agent: USER_AGENT.to_owned(),
    };
    let verb = route.verb("GET").map_err(Failure::Server)?;
    if verb == Verb::Watch || subresource.is_stream() {
        return Err(Failure::not_modelled("a watch or stream with --raw"));
    }

    let (accept, rendering) =
        route.negotiate(kind, subresource, "application/json").map_err(Failure::Server)?;
    let response = session
        .call(route.build_request(kind, verb, subresource, "", &[]).map_err(Failure::Server)?)?;
    Ok(accept.encoding.encode(&rendering.payload(&response.payload, session.now())))
}
