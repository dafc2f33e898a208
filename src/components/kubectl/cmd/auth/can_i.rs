//! `kubectl auth can-i`. Source: `kubectl/pkg/cmd/auth/cani.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, Verb};
use podlab_model::authorization::{
    NonResourceAttributes, ResourceAttributes, SelfSubjectAccessReview,
    SelfSubjectAccessReviewSpec, SelfSubjectRulesReview, SelfSubjectRulesReviewSpec,
};
use podlab_model::{Object, Resource};

use super::rules;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::resources::find_kind;
use crate::session::{Session, into_object};

const VERBS: [&str; 16] = [
    "get",
    "list",
    "watch",
    "create",
    "update",
    "patch",
    "delete",
    "deletecollection",
    "use",
    "bind",
    "impersonate",
    "*",
    "approve",
    "sign",
    "escalate",
    "attest",
];
const NON_RESOURCE_VERBS: [&str; 8] =
    ["get", "put", "post", "head", "options", "delete", "patch", "*"];
/// Resources that exist only in authorization checks.
const VIRTUAL_RESOURCES: [&str; 2] = ["users", "groups"];

flags! {
    pub(crate) struct CanIFlags {
        args: Args,
        all_namespaces: bool as 'A',
        quiet: bool as 'q',
        list: bool,
        subresource: Text,
        no_headers: bool,
    }
}

/// Exits with code 1 if access is denied.
pub(crate) fn can_i(session: &mut Session<'_>, flags: &CanIFlags) -> Result<(), Failure> {
    if flags.list {
        return list_rules(session, flags);
    }

    let [verb, target] = &flags.args[..] else {
        let message = "you must specify two arguments: verb resource or verb \
            resource/resourceName.\n\
            See 'kubectl auth can-i -h' for help and examples.";
        return Err(Failure::client(message));
    };

    let subresource = flags.subresource.or_empty();
    // A target such as `/healthz` is a non-resource URL.
    let spec = if target.starts_with('/') {
        if !subresource.is_empty() {
            return Err(Failure::client("--subresource can not be used with NonResourceURL"));
        }
        check_verb(session, verb, &NON_RESOURCE_VERBS);
        let attributes = NonResourceAttributes { verb: non_empty(verb), path: non_empty(target) };
        SelfSubjectAccessReviewSpec {
            non_resource_attributes: Some(attributes),
            resource_attributes: None,
        }
    } else {
        // In `pods/web`, the second part is a name. A subresource needs `--subresource`.
        let (word, name) = target.split_once('/').unwrap_or((target, ""));
        let (group, resource) = resource_of(session, flags, word)?;
        if !flags.all_namespaces && !resource.is_empty() {
            check_verb(session, verb, &VERBS);
        }
        // An empty namespace asks about all namespaces.
        let namespace = if flags.all_namespaces { Arc::default() } else { session.namespace() };
        let attributes = ResourceAttributes {
            namespace: non_empty(&namespace),
            verb: non_empty(verb),
            group: non_empty(&group),
            resource: non_empty(&resource),
            subresource: non_empty(subresource),
            name: non_empty(name),
            ..ResourceAttributes::default()
        };
        SelfSubjectAccessReviewSpec {
            resource_attributes: Some(attributes),
            non_resource_attributes: None,
        }
    };

    if flags.no_headers {
        return Err(Failure::client("--no-headers cannot be set without --list specified"));
    }
    check_access(session, flags, spec)
}

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

fn check_access(
    session: &mut Session<'_>,
    flags: &CanIFlags,
    spec: SelfSubjectAccessReviewSpec,
) -> Result<(), Failure> {
    let review = SelfSubjectAccessReview { spec, ..SelfSubjectAccessReview::default() };
    let response = create_review(session, review.into())?;
    let status = SelfSubjectAccessReview::of(&response)
        .and_then(|review| review.status.clone())
        .unwrap_or_default();

    if !flags.quiet {
        let mut line = if status.allowed { "yes" } else { "no" }.to_owned();
        if !status.allowed {
            for detail in status.reason.iter().chain(&status.evaluation_error) {
                line += &format!(" - {detail}");
            }
        }
        session.line(&line);
    }

    if status.allowed { Ok(()) } else { Err(Failure::Exit(1)) }
}

fn list_rules(session: &mut Session<'_>, flags: &CanIFlags) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        return Err(Failure::client("list option must be specified with no arguments"));
    }
    if flags.quiet || flags.all_namespaces || flags.subresource.non_empty().is_some() {
        let message = "list option can't be specified with neither quiet, all-namespaces nor \
            subresource options";
        return Err(Failure::client(message));
    }

    let spec = SelfSubjectRulesReviewSpec { namespace: Some(session.namespace().to_string()) };
    let review = SelfSubjectRulesReview { spec, ..SelfSubjectRulesReview::default() };
    let response = create_review(session, review.into())?;
    let status = SelfSubjectRulesReview::of(&response)
        .and_then(|review| review.status.clone())
        .unwrap_or_default();

    if status.incomplete {
        let why = status.evaluation_error.as_deref().unwrap_or_default();
        session.warn(&format!("the list may be incomplete: {why}"));
    }
    session.out(&rules::table(&status, !flags.no_headers));
    Ok(())
}

/// A review is created like an object, but is not stored: the response carries the answer.
pub(super) fn create_review(session: &mut Session<'_>, review: Object) -> Result<Object, Failure> {
    let request = session.request(Verb::Create, review.kind(), "").body(Body::Object(review));
    into_object(session.call(request)?)
}

/// An unknown verb is only a warning, because a role may grant any word as a verb.
fn check_verb(session: &mut Session<'_>, verb: &str, known: &[&str]) {
    if !known.contains(&verb) {
        session.warn(&format!("verb '{verb}' is not a known verb\n"));
    }
}

/// Resolves `word` to an API group and plural name. An unknown resource is passed through.
fn resource_of(
    session: &mut Session<'_>,
    flags: &CanIFlags,
    word: &str,
) -> Result<(String, String), Failure> {
    if word == "*" {
        return Ok((String::new(), word.to_owned()));
    }

    let lower = word.to_lowercase();
    let (group, plural, is_namespaced) = match (find_kind(session, &lower)?, lower.as_str()) {
        (Some(kind), _) => {
            // Events are served by two groups.
            let info = kind.info();
            let mut others = info.also.iter().map(|(group, _)| *group);
            let named = others.find(|group| lower.ends_with(&format!(".{group}")));
            (named.unwrap_or(info.group), info.plural, kind.is_namespaced())
        }
        // podlab does not serve these two, but a role may name them.
        (None, "cs" | "componentstatus" | "componentstatuses") => ("", "componentstatuses", false),
        (None, "binding" | "bindings") => ("", "bindings", true),
        (None, _) => {
            if !VIRTUAL_RESOURCES.contains(&lower.as_str()) {
                let (resource, group) = lower.split_once('.').unwrap_or((&lower, ""));
                let group = group_suffix(group);
                session.warn(&format!(
                    "the server doesn't have a resource type '{resource}'{group}\n"
                ));
            }
            return Ok((String::new(), word.to_owned()));
        }
    };

    if !is_namespaced && !flags.all_namespaces {
        let group = group_suffix(group);
        session.warn(&format!("resource '{plural}' is not namespace scoped{group}\n"));
    }
    Ok((group.to_owned(), plural.to_owned()))
}

fn group_suffix(group: &str) -> String {
    if group.is_empty() { String::new() } else { format!(" in group '{group}'") }
}
