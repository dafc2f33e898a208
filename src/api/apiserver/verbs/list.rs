//! The `list` verb: selectors, pagination and past revisions.
//!
//! Source: `apiserver/pkg/endpoints/handlers/get.go`, `apiserver/pkg/storage/etcd3/store.go`,
//! `apiserver/pkg/storage/continue.go`,
//! `apimachinery/pkg/apis/meta/internalversion/validation/validation.go`.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use podlab_etcd::{KeyRange, KeyValue, Revision, Store};
use podlab_model::Kind;
use serde_json::Value;

use crate::field_errors::Errors;
use crate::request::{List, Options, Request, Verb, VersionMatch};
use crate::selection::Selection;
use crate::status::{Details, Reason, Status};
use crate::storage_key;
use crate::stored::Stored;

const CONTINUE_EXPIRED: &str = "The provided continue parameter is too old to display a consistent \
    list result. You can start a new list without the continue parameter, or use the continue \
    token in this response to retrieve the remainder of the results. Continuing with the provided \
    token results in an inconsistent list - objects that were created, modified, or deleted \
    between the time the first chunk was returned and now may show up in the list.";
const REVISION_EXPIRED: &str = "The resourceVersion for the provided list is too old.";

/// The revision of the list (`None`: the latest), and the last key returned, without the kind's
/// prefix.
struct ContinueToken {
    revision: Option<Revision>,
    last: String,
}

/// Why a continue token is invalid, in the words of Kubernetes.
#[derive(Debug, thiserror::Error)]
enum TokenError {
    #[error("{}", base64_error(.0))]
    Base64(base64::DecodeError),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error("server does not recognize this encoded version {0}")]
    Version(String),
    #[error("incorrect encoded start resourceVersion (version meta.k8s.io/v1)")]
    NoRevision,
    #[error("encoded start key empty (version meta.k8s.io/v1)")]
    NoStart,
    #[error("{0}")]
    Start(String),
}

/// Validates the options of a list or watch.
///
/// # Errors
/// 422 about `ListOptions`.
pub(crate) fn check_options(verb: Verb, options: &Options) -> Result<(), Box<Status>> {
    let mut errors = Errors::default();
    let field = "resourceVersionMatch";
    let continues = options.continue_token.as_ref().is_some_and(|token| !token.is_empty());
    let matching = options.resource_version_match;

    if verb == Verb::Watch {
        if options.send_initial_events.is_some() && matching != Some(VersionMatch::NotOlderThan) {
            errors.forbidden(
                field,
                "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
            );
        }
        if options.send_initial_events.is_none() && matching.is_some() {
            errors.forbidden(
                field,
                "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided",
            );
        }
        if matching == Some(VersionMatch::Exact) {
            errors.unsupported(field, "Exact", &["NotOlderThan"]);
        }
    } else {
        if matching.is_some() && options.resource_version.is_none() {
            errors.forbidden(
                field,
                "resourceVersionMatch is forbidden unless resourceVersion is provided",
            );
        }
        if matching == Some(VersionMatch::Exact) && options.resource_version == Some(0) {
            errors.forbidden(
                field,
                "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"",
            );
        }
        if options.send_initial_events.is_some() {
            errors.forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list");
        }
    }

    if matching.is_some() && continues {
        errors.forbidden(field, "resourceVersionMatch is forbidden when continue is provided");
    }

    errors.into_result("ListOptions.meta.k8s.io")
}

/// Reads the objects that a request selects.
///
/// # Errors
/// 400 for an invalid selector or token, 410 for a compacted revision.
pub(crate) fn read(request: &Request, store: &Store<Stored>) -> Result<List, Box<Status>> {
    let selection = Selection::from_request(request)?;
    let options = &request.options;
    let limit = options.limit.filter(|limit| *limit > 0);
    let from = options
        .continue_token
        .as_deref()
        .filter(|token| !token.is_empty())
        .map(parse_token)
        .transpose()
        .map_err(|error| {
            Box::new(Status::bad_request(format!(
                "invalid continue token: continue key is not valid: {error}"
            )))
        })?;

    let range = selection.key_range();
    let paginator = Paginator { request, selection, store, limit };
    match from {
        // The token carries the revision already.
        Some(_) if options.resource_version.is_some_and(|revision| revision != 0) => Err(Box::new(
            Status::bad_request("specifying resource version is not allowed when using continue"),
        )),
        Some(from) => paginator.next_page(from),
        None => match exact_revision(options) {
            Some(revision) => paginator
                .page_at(revision, &range)
                .ok_or_else(|| Box::new(Status::new(410, Reason::Expired, REVISION_EXPIRED))),
            None => Ok(paginator.latest_page(&range)),
        },
    }
}

/// Whether the options ask for the latest state in one piece, as an informer does.
pub(crate) fn is_whole_and_latest(options: &Options) -> bool {
    options.limit.is_none() && options.continue_token.is_none() && exact_revision(options).is_none()
}

/// The revision to read at, if the options require an exact match.
fn exact_revision(options: &Options) -> Option<Revision> {
    let revision = options.resource_version.filter(|revision| *revision > 0)?;
    // Legacy behaviour: without `resourceVersionMatch`, a limit implies an exact match.
    let is_exact = options.resource_version_match == Some(VersionMatch::Exact)
        || (options.resource_version_match.is_none()
            && options.limit.is_some_and(|limit| limit > 0));
    is_exact.then_some(Revision(revision))
}

fn prefix_of(request: &Request) -> String {
    let prefix = storage_key::prefix(request.kind);
    match &*request.namespace {
        "" => prefix.to_owned(),
        namespace => format!("{prefix}{namespace}/"),
    }
}

struct Paginator<'a> {
    request: &'a Request,
    selection: Selection,
    store: &'a Store<Stored>,
    limit: Option<usize>,
}

impl Paginator<'_> {
    /// One page, or the whole range if there is no limit, at the current revision.
    fn latest_page(&self, range: &KeyRange) -> List {
        let mut list = List { revision: self.store.revision().0, ..List::default() };
        let mut entries = self.store.iter(range);
        let mut last = "";
        for entry in entries.by_ref() {
            // A token is made only once a further entry is known to exist.
            if self.limit == Some(list.items.len()) {
                list.continue_token =
                    Some(token_after(self.store.revision(), self.request.kind, last));
                // With a selector the number would need all the rest to be read.
                list.remaining = self.selection.is_everything().then(|| 1 + entries.count());
                break;
            }
            if self.selects(entry) {
                last = &entry.key;
                list.items
                    .extend(Stored::read_for_response(entry, self.request.options.managed_fields));
            }
        }

        list
    }

    /// `None` if the revision has been compacted.
    fn page_at(&self, revision: Revision, range: &KeyRange) -> Option<List> {
        let found = self.store.range(range, None, Some(revision)).ok()?;
        let entries: Vec<_> = found.kvs.iter().filter(|entry| self.selects(entry)).collect();
        let taken = entries.len().min(self.limit.unwrap_or(usize::MAX));

        let managed_fields = self.request.options.managed_fields;
        let items = entries[..taken]
            .iter()
            .filter_map(|entry| Stored::read_for_response(entry, managed_fields))
            .collect();
        let mut list = List { items, revision: revision.0, ..List::default() };

        if let Some(last) = entries.get(taken.saturating_sub(1)).filter(|_| taken < entries.len()) {
            list.continue_token = Some(token_after(revision, self.request.kind, &last.key));
            list.remaining = self.selection.is_everything().then(|| entries.len() - taken);
        }
        Some(list)
    }

    /// The page after a continue token, at the revision of the first page.
    fn next_page(&self, from: ContinueToken) -> Result<List, Box<Status>> {
        let last = format!("{}{}", storage_key::prefix(self.request.kind), from.last);
        let range = KeyRange::prefix_after(prefix_of(self.request), &last);
        let Some(revision) = from.revision else { return Ok(self.latest_page(&range)) };
        self.page_at(revision, &range).ok_or_else(|| {
            let mut status = Status::new(410, Reason::Expired, CONTINUE_EXPIRED);
            // The client may go on at the latest revision, which -1 stands for, if it accepts an
            // inconsistent list.
            let continue_token = Some(encode_token(-1, &from.last));
            status.details = Some(Box::new(Details { continue_token, ..Details::default() }));
            Box::new(status)
        })
    }

    fn selects(&self, entry: &KeyValue<Stored>) -> bool {
        self.selection.matches_entry(entry)
    }
}

fn token_after(revision: Revision, kind: Kind, last: &str) -> Arc<str> {
    let start = last.trim_prefix(storage_key::prefix(kind));
    encode_token(i64::try_from(revision.0).unwrap_or(i64::MAX), start)
}

fn encode_token(revision: i64, start: &str) -> Arc<str> {
    // The field order matches Go's.
    // The NUL makes it the first key after the last one returned.
    let start = Value::from(format!("{start}\0"));
    URL_SAFE_NO_PAD
        .encode(format!("{{\"v\":\"meta.k8s.io/v1\",\"rv\":{revision},\"start\":{start}}}"))
        .into()
}

fn parse_token(token: &str) -> Result<ContinueToken, TokenError> {
    let bytes = URL_SAFE_NO_PAD.decode(token).map_err(TokenError::Base64)?;
    let value: Value = serde_json::from_slice(&bytes)?;

    let version = value["v"].as_str().unwrap_or_default();
    if version != "meta.k8s.io/v1" {
        return Err(TokenError::Version(version.to_owned()));
    }

    let revision = value["rv"].as_i64().unwrap_or(0);
    let start = value["start"].as_str().unwrap_or_default();
    if revision == 0 {
        return Err(TokenError::NoRevision);
    }
    if start.is_empty() {
        return Err(TokenError::NoStart);
    }

    // Reject path traversal out of the kind's prefix.
    if start.split('/').any(|part| matches!(part, "." | "..")) || start.contains("//") {
        return Err(TokenError::Start(start.to_owned()));
    }

    Ok(ContinueToken {
        // A negative revision stands for the latest.
        revision: u64::try_from(revision).ok().map(Revision),
        last: start.trim_end_matches('\0').to_owned(),
    })
}

/// Go's message. Source: `encoding/base64`, `CorruptInputError`.
fn base64_error(error: &base64::DecodeError) -> String {
    let at = match error {
        base64::DecodeError::InvalidByte(at, _)
        | base64::DecodeError::InvalidLastSymbol { offset: at, .. } => *at,
        base64::DecodeError::InvalidLength(at) => *at,
        base64::DecodeError::InvalidPadding => 0,
    };
    format!("illegal base64 data at input byte {at}")
}

#[cfg(test)]
pub(crate) fn decode_token(token: &str) -> Value {
    let bytes = URL_SAFE_NO_PAD.decode(token).unwrap_or_default();
    serde_json::from_slice(&bytes).unwrap_or_default()
}
