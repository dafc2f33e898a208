//! Stand-ins: which unknown images get one, and the programs that stand in for a real one.

use podlab_engine::{SimDuration, SortedSet};

use super::Reference;
use super::executable::{Dialect, Flavour};
use super::spec::{
    EndSpec, ImageSpec, ListenSpec, LogSpec, ProgramSpec, ReactionSpec, RouteSpec, Template,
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
/// The admission rules of a stand-in. There is no such file, so as a webhook it admits everything.
pub const RULES: &str = "/etc/placeholder/rules.yaml";
/// Parts of names that say that an image is meant not to exist.
const FAILING_WORDS: [&str; 8] =
    ["invalid", "nonexist", "notexist", "doesntexist", "nosuch", "notfound", "wrongtag", "badtag"];
const RESERVED_DOMAINS: [&str; 7] =
    [".example.com", ".example.net", ".example.org", ".example", ".invalid", ".local", ".test"];
/// How far a version may be ahead of the catalogue where there are stand-ins: about a year of a
/// busy project.
pub(super) const FUTURE_RELEASES: u32 = 9;
/// The name in the description of every unknown image.
pub(super) const UNKNOWN: &str = "podlab's placeholder";
/// The user of an unknown image, if that must not be root.
pub const NON_ROOT: u32 = 65_532;
/// With one of these alone, a real program prints something and exits.
const QUESTIONS: [&str; 7] = ["--version", "-version", "-v", "-V", "--help", "-help", "-h"];
/// How many characters of a command a note quotes.
const SHOWN_MAX: usize = 60;
/// The path of a stand-in's program.
pub const PROGRAM: &str = "/placeholder";
/// The path of a stand-in that was told of no port.
const ANY_PORT: &str = "/placeholder/any-port";

/// Compressed bytes; typical of a service written in Go.
const SIZE: u64 = 20_000_000;
/// The CPU time of a request. It is a guess, and so small that 100m serve 50 requests a second.
pub const REQUEST_COST: SimDuration = SimDuration::from_millis(2);
/// The CPU time of a start, likewise.
pub const START_COST: SimDuration = SimDuration::from_millis(50);
/// With a CPU limit of this many millicores or more, a start takes no time, as without one.
pub const ORDINARY_LIMIT: u64 = 100;

/// Whether somebody could have published this. Mistyped names of `known` repositories, and names
/// that are meant to fail, are missing as they are in reality.
pub(super) fn is_plausible<'a>(
    reference: &Reference,
    mut known: impl Iterator<Item = &'a String>,
) -> bool {
    let name = reference.name();
    let tag = reference.tag.as_deref().unwrap_or_default();
    let without_number =
        name.trim_end_matches(|it: char| it.is_ascii_digit() || "-_.".contains(it));

    is_plausible_tag(tag)
        && !is_meant_to_fail(&format!("{name}:{tag}"))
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

pub(super) fn is_meant_to_fail(name: &str) -> bool {
    let plain = name.replace(['-', '_'], "");
    FAILING_WORDS.iter().any(|word| plain.contains(word))
}

pub(super) fn is_plausible_tag(tag: &str) -> bool {
    let is_misspelt = |named: &str| tag != named && is_typo(tag.as_bytes(), named.as_bytes());
    tag != "404" && !NAMED_TAGS.into_iter().any(is_misspelt)
}

/// Whether one letter was added, dropped, changed or swapped with the next.
pub(super) fn is_typo(one: &[u8], other: &[u8]) -> bool {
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
        name: UNKNOWN.into(),
        entrypoint: vec![PROGRAM.into()],
        shell: Some(Dialect::Ash),
        bash: true,
        tools: Some(Flavour::Busybox),
        extra_tools: vec!["curl".into()],
        ..ImageSpec::default()
    }
}

/// Whether this describes an unknown image, and not one that was built on such.
#[must_use]
pub fn is_unknown(image: &ImageSpec) -> bool {
    image.name == UNKNOWN && !image.stand_in
}

/// What a Dockerfile builds on in place of an unknown image. Only its name says what is in it.
pub(super) fn base(reference: &Reference) -> ImageSpec {
    let name = reference.to_string();
    let mut base =
        ImageSpec { stand_in: true, entrypoint: Vec::new(), cmd: vec![PROGRAM.into()], ..image() };
    if !name.contains("alpine") {
        base.shell = Some(Dialect::Dash);
        base.tools = Some(Flavour::Gnu);
    }
    if name.contains("nonroot") || name.contains("chiseled") {
        base.user = NON_ROOT.to_string();
    }
    // The Dockerfiles of .NET say `USER $APP_UID`.
    if name.contains("/dotnet/") {
        base.env.insert("APP_UID".into(), "1654".into());
    }
    base
}

/// The option with which a command line asks for a version or for help, and for nothing else.
#[must_use]
pub fn question(argv: &[String]) -> Option<&str> {
    let mut arguments = argv.iter().skip(1).map(String::as_str);
    arguments.find(|it| QUESTIONS.contains(it) && (argv.len() == 2 || *it == "--help"))
}

/// The beginning of a command, in one line and in quotes.
pub(crate) fn shown(argv: &[String]) -> String {
    let words: Vec<&str> = argv.iter().flat_map(|word| word.split_whitespace()).collect();
    let line = words.join(" ");
    match line.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("\"{}...\"", &line[..end]),
        None => format!("\"{line}\""),
    }
}

fn conduct(expected: &Expectations, ports: &str) -> String {
    if expected.completes {
        "ends with 0 after a second".to_owned()
    } else if expected.ports.is_empty() {
        "answers on any port and ends on SIGTERM".to_owned()
    } else {
        format!("listens on {ports}, answers probes and ends on SIGTERM")
    }
}

/// What the user is told of an unknown image, in an Event and in the log.
pub(crate) fn note_on_image(image: &str, expected: &Expectations) -> String {
    let does = conduct(expected, "the declared ports");
    format!(
        "the image \"{image}\" is not in the catalogue. A placeholder runs instead of its command: it {does}. Describe the image under spec.images of a scenario (docs/reference/images.md)."
    )
}

/// The same for one program of an image.
pub(crate) fn note_on_command(argv: &[String], expected: &Expectations) -> String {
    let ports: SortedSet<u16> = expected.ports.iter().copied().collect();
    let ports: Vec<String> = ports.iter().map(u16::to_string).collect();
    let does = conduct(expected, &format!("port {}", ports.join(" and ")));
    let what = if argv == [PROGRAM] { "the base's command".to_owned() } else { shown(argv) };
    format!("{what} cannot run here. A placeholder runs in its place: it {does}.")
}

fn remark(note: &str) -> LogSpec {
    LogSpec { text: format!("podlab: {note}"), stderr: true, ..LogSpec::default() }
}

fn end(after: &str, code: u8) -> EndSpec {
    EndSpec { after: Template(after.into()), exit: Template(code.to_string()), log: Vec::new() }
}

/// In place of a container's program.
pub(crate) fn serving(
    image: &str,
    note: &str,
    expected: &Expectations,
    stop_signal: Signal,
) -> ProgramSpec {
    let is_open = expected.ports.is_empty() && !expected.completes;
    let stop = ReactionSpec { exit: Some(0), drain: true, ..ReactionSpec::default() };
    let signals = [Signal::Term, Signal::Int, stop_signal].map(|signal| (signal, stop.clone()));

    ProgramSpec {
        path: if is_open { ANY_PORT } else { PROGRAM }.to_owned(),
        log: vec![remark(note)],
        listen: expected.ports.iter().map(|port| listener(image, *port)).collect(),
        signals: signals.into(),
        ends: expected.completes.then(|| end("1s", 0)),
        ..ProgramSpec::default()
    }
}

/// In place of a command that only has to succeed.
pub(crate) fn skipping(note: Option<&str>) -> ProgramSpec {
    ProgramSpec {
        path: PROGRAM.to_owned(),
        log: note.map(remark).into_iter().collect(),
        ends: Some(end("0s", 0)),
        ..ProgramSpec::default()
    }
}

/// In place of a command whose answer somebody wants. It fails as a missing one does.
pub(crate) fn refusing(program: &str) -> ProgramSpec {
    let note = format!("{program} cannot run here, although the real image may have it.");
    failing(&note, 127)
}

pub(crate) fn failing(note: &str, code: u8) -> ProgramSpec {
    ProgramSpec { log: vec![remark(note)], ends: Some(end("0s", code)), ..ProgramSpec::default() }
}

/// Whether this program pretends to do the work of another. What it logs is podlab's own remark.
#[must_use]
pub fn is_program(program: &ProgramSpec) -> bool {
    program.path == PROGRAM || takes_any_port(program)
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
        body: format!("podlab placeholder for {image} in ${{hostname}}\n"),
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

/// Whether a repository is one of Docker's official images, whose names are few and known.
#[must_use]
pub fn is_official(repository: &str) -> bool {
    repository.starts_with(LIBRARY)
}
