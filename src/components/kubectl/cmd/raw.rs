//! `--raw` of `get`, `create`, `replace` and `delete`: one request to a path, whose response is
//! printed as it comes.
//!
//! Source: `kubectl/pkg/rawhttp`.

use podlab_apiserver::endpoints::path::{self, ResourcePath};
use podlab_apiserver::endpoints::query::Query;
use podlab_apiserver::endpoints::route::Route;
use podlab_apiserver::{Reason, Status, Verb};
use podlab_model::Kind;

use super::get::GetFlags;
use crate::failure::Failure;
use crate::manifests::FileFlags;
use crate::session::{Session, USER_AGENT};

const JSON: &str = "application/json";

/// A command that sends a file to a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Write {
    Create,
    Replace,
    Delete,
}

impl Write {
    fn method(self) -> &'static str {
        match self {
            Self::Create => "POST",
            Self::Replace => "PUT",
            Self::Delete => "DELETE",
        }
    }
}

pub(super) fn get(session: &mut Session<'_>, flags: &GetFlags, uri: &str) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        return Err(Failure::client("arguments may not be passed when --raw is specified"));
    }
    if flags.watch || flags.watch_only || flags.selector.non_empty().is_some() {
        return Err(Failure::client(
            "--raw may not be specified with other flags that filter the server request or alter \
             the output",
        ));
    }
    validate(flags.output.get(), uri)?;

    if let Some(body) = super::proxy::get_through_proxy(session, uri)? {
        session.out(&body);
        return Ok(());
    }

    let body = match resource_at(uri) {
        Some((target, query)) => call(session, "GET", target, query, &[])?,
        None => session.document(uri)?,
    };
    session.out(&body);
    Ok(())
}

/// `output` is the value of `--output`, which is refused.
pub(super) fn write(
    session: &mut Session<'_>,
    write: Write,
    uri: &str,
    files: &FileFlags,
    output: Option<&str>,
) -> Result<(), Failure> {
    let file = match files.filename.split()[..] {
        [] if write == Write::Delete => None,
        [file] if file.starts_with("http://") || file.starts_with("https://") => {
            return Err(Failure::client("--raw cannot read from a url"));
        }
        [file] => Some(file),
        _ => return Err(Failure::client("--raw can only use a single local file or stdin")),
    };
    if files.recursive {
        return Err(Failure::client("--raw and --recursive are mutually exclusive"));
    }
    validate(output, uri)?;

    let body = match file {
        Some("-") => {
            crate::file_content::bytes(session.workspace().stdin.as_deref().unwrap_or_default())
                .into_owned()
        }
        Some(file) => session.read_file(file)?.to_vec(),
        None => Vec::new(),
    };

    let Some((target, query)) = resource_at(uri) else {
        return Err(Failure::not_modelled(&format!("{} {uri}", write.method())));
    };
    let response = call(session, write.method(), target, query, &body)?;
    session.out(&response);
    Ok(())
}

fn validate(output: Option<&str>, uri: &str) -> Result<(), Failure> {
    if output.is_some_and(|format| !format.is_empty()) {
        return Err(Failure::client("--raw and --output are mutually exclusive"));
    }
    if uri.contains("://") && !uri.starts_with('/') {
        return Err(Failure::not_modelled("--raw with a whole URL instead of its path"));
    }
    if !uri.starts_with('/') {
        return Err(Failure::client(format!(
            "--raw must be a valid URL path: parse {uri:?}: invalid URI for request"
        )));
    }

    let path = uri.split_once('?').map_or(uri, |(path, _)| path);
    for (at, _) in path.match_indices('%') {
        let escape: String = path[at..].chars().take(3).collect();
        if escape.chars().filter(char::is_ascii_hexdigit).count() < 2 {
            return Err(Failure::client(format!(
                "--raw must be a valid URL path: parse {uri:?}: invalid URL escape {escape:?}"
            )));
        }
    }
    Ok(())
}

fn resource_at(uri: &str) -> Option<(ResourcePath, Query)> {
    let (path, query) = uri.split_once('?').unwrap_or((uri, ""));
    let target = path::parse(path).filter(|target| target.subresource != "proxy")?;
    Some((target, Query::parse(Some(query))))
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

fn call(
    session: &mut Session<'_>,
    method: &str,
    target: ResourcePath,
    query: Query,
    body: &[u8],
) -> Result<String, Failure> {
    query.validate_timeout(Some(&target)).map_err(Failure::Server)?;
    let kind = kind_at(session, &target)?;
    let subresource = path::subresource(&target.subresource).ok_or_else(not_found)?;

    let route = Route {
        credentials: session.credentials(),
        target,
        query,
        user_agent: USER_AGENT.to_owned(),
    };
    let verb = route.verb(method).map_err(Failure::Server)?;
    if verb == Verb::Watch || subresource.is_stream() {
        return Err(Failure::not_modelled("a watch or stream with --raw"));
    }

    let (accept, rendering) = route.negotiate(kind, subresource, JSON).map_err(Failure::Server)?;
    let request = route.build_request(kind, verb, subresource, JSON, body);
    let response = session.call(request.map_err(Failure::Server)?)?;
    Ok(accept.encoding.encode(&rendering.payload(&response.payload, session.now())))
}
