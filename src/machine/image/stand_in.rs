//! Stand-ins for images that the catalogue does not know: which names get one, and what it does.

use std::collections::BTreeMap;

use super::Reference;
use super::executable::{Dialect, Flavour};
use super::spec::{
    EndSpec, FileSpec, ImageSpec, ListenSpec, LogSpec, ProgramSpec, ReactionSpec, RouteSpec,
    Template,
};
use crate::cri::Expectations;
use crate::signal::Signal;

/// Tags without a number that projects commonly publish.
const NAMED_TAGS: [&str; 5] = ["latest", "stable", "alpine", "nightly", "staging"];
/// The start of the names of Docker's official images.
const LIBRARY: &str = "docker.io/library/";
/// Official images whose names begin with the name of another.
const LONGER_OFFICIAL_NAMES: [&str; 4] =
    ["mongo-express", "nats-streaming", "php-zendserver", "phpmyadmin"];
/// An empty list of admission rules, so that a stand-in for a webhook admits everything.
const RULES: &str = "/etc/stand-in/rules.yaml";
/// Parts of names that say that an image is meant not to exist.
const FAILING_WORDS: [&str; 8] =
    ["invalid", "nonexist", "notexist", "doesntexist", "nosuch", "notfound", "wrongtag", "badtag"];
const RESERVED_DOMAINS: [&str; 7] =
    [".example.com", ".example.net", ".example.org", ".example", ".invalid", ".local", ".test"];
/// How far a version may be ahead of the catalogue where there are stand-ins: about a year of a
/// busy project.
pub(super) const FUTURE_RELEASES: u32 = 9;
/// The path of a stand-in that was told of no port.
const ANY_PORT: &str = "/stand-in/any-port";

/// Compressed bytes; typical of a service written in Go.
const SIZE: u64 = 20_000_000;

/// Whether somebody could have published this. Mistyped names of `known` repositories, and names
/// that are meant to fail, are missing as they are in reality.
pub(super) fn is_plausible<'a>(
    reference: &Reference,
    mut known: impl Iterator<Item = &'a String>,
) -> bool {
    let name = reference.name();
    let tag = reference.tag.as_deref().unwrap_or_default();
    let plain = format!("{name}:{tag}").replace(['-', '_'], "");
    let without_number =
        name.trim_end_matches(|it: char| it.is_ascii_digit() || "-_.".contains(it));

    is_plausible_tag(tag)
        && !FAILING_WORDS.iter().any(|word| plain.contains(word))
        && !known.any(|known| known == without_number || is_typo(name.as_bytes(), known.as_bytes()))
}

/// Whether this is the name of an official image with more letters, such as `nginx-broken`. Nobody
/// can publish such a name, but people give it to the images that they build.
pub(super) fn extends_official<'a>(
    reference: &Reference,
    mut known: impl Iterator<Item = &'a String>,
) -> bool {
    let name = reference.name();
    let is_unofficial =
        name.strip_prefix(LIBRARY).is_some_and(|it| !LONGER_OFFICIAL_NAMES.contains(&it));
    is_unofficial && known.any(|known| name.starts_with(known.as_str()))
}

/// Whether the public DNS cannot have this registry. Source: RFC 2606 and RFC 6762.
pub(super) fn is_made_up(registry: &str) -> bool {
    let host = format!(".{}", registry.split(':').next().unwrap_or(registry));
    RESERVED_DOMAINS.iter().any(|domain| host.ends_with(domain))
}

fn is_plausible_tag(tag: &str) -> bool {
    let is_misspelt = |named: &str| tag != named && is_typo(tag.as_bytes(), named.as_bytes());
    tag != "404" && !NAMED_TAGS.into_iter().any(is_misspelt)
}

/// Whether one letter was added, dropped, changed or swapped with the next.
fn is_typo(one: &[u8], other: &[u8]) -> bool {
    let same = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    match (&one[same..], &other[same..]) {
        ([a, b, one @ ..], [c, d, other @ ..]) if (a, b) == (d, c) && one == other => true,
        (one, other) => {
            one.get(1..) == other.get(1..)
                || one.get(1..) == Some(other)
                || Some(one) == other.get(1..)
        }
    }
}

/// The image that all stand-ins share.
pub(super) fn image() -> ImageSpec {
    ImageSpec {
        size: SIZE,
        // A number other than 0 satisfies `runAsNonRoot`.
        user: "65532".into(),
        entrypoint: vec!["/stand-in".into()],
        shell: Some(Dialect::Ash),
        bash: true,
        tools: Some(Flavour::Busybox),
        extra_tools: vec!["curl".into()],
        files: BTreeMap::from([(RULES.to_owned(), FileSpec::Text("[]\n".into()))]),
        ..ImageSpec::default()
    }
}

/// What the user is told, in an Event and in the log.
pub(crate) fn note(image: &str, expected: &Expectations) -> String {
    let does = if expected.completes {
        "ends with 0 after a second"
    } else if expected.ports.is_empty() {
        "answers on any port and ends on SIGTERM"
    } else {
        "listens on the declared ports, answers probes and ends on SIGTERM"
    };
    format!(
        "the image \"{image}\" is not in the catalogue. A stand-in runs instead of its command: it {does}. Describe the image under spec.images of a scenario (docs/reference/images.md)."
    )
}

/// The main process.
pub(crate) fn program(image: &str, expected: &Expectations) -> ProgramSpec {
    let greeting =
        LogSpec { text: format!("podlab: {}", note(image, expected)), ..LogSpec::default() };
    let is_open = expected.ports.is_empty() && !expected.completes;
    let stop = ReactionSpec { exit: Some(0), drain: true, ..ReactionSpec::default() };
    let end = EndSpec { after: Template("1s".into()), ..EndSpec::default() };

    ProgramSpec {
        path: if is_open { ANY_PORT.to_owned() } else { String::new() },
        log: vec![greeting],
        listen: expected.ports.iter().map(|port| listener(image, *port)).collect(),
        signals: BTreeMap::from([(Signal::Term, stop.clone()), (Signal::Int, stop)]),
        ends: expected.completes.then_some(end),
        ..ProgramSpec::default()
    }
}

/// Whether this is a stand-in that answers on whatever port it is asked.
#[must_use]
pub fn takes_any_port(program: &ProgramSpec) -> bool {
    program.path == ANY_PORT
}

/// A port that passes gRPC and HTTP probes, and admits everything if it is called as a webhook.
#[must_use]
pub fn listener(image: &str, port: u16) -> ListenSpec {
    let health = RouteSpec {
        path: "/grpc.health.v1.Health/Check".into(),
        body: "SERVING".into(),
        ..RouteSpec::default()
    };
    let others = RouteSpec {
        body: format!("podlab stand-in for {image} in ${{hostname}}\n"),
        ..RouteSpec::default()
    };

    ListenSpec {
        port: Template(port.to_string()),
        routes: vec![health, others],
        admission: Some(RULES.into()),
        ..ListenSpec::default()
    }
}

/// Whether the API server calls a stand-in as a webhook. Any other request gets the usual answer.
#[must_use]
pub fn is_review(listen: &ListenSpec, body: &[u8]) -> bool {
    const KIND: &[u8] = b"\"AdmissionReview\"";
    listen.admission.as_deref() == Some(RULES) && body.windows(KIND.len()).any(|it| it == KIND)
}
