//! `kubectl logs`.
//!
//! Source: `kubectl/pkg/cmd/logs/logs.go`, `kubectl/pkg/polymorphichelpers/logsforobject.go`.

use std::sync::Arc;

use podlab_apiserver::{
    Body, LogOptions, Payload, Reason, Request, StreamChunk, Subresource, Verb,
};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::{Kind, Meta, Object, Pod, time};

use super::{containers, target_pods};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, SignedDuration, Text, flags};
use crate::journal::{Arrival, Handle};
use crate::resources::{self, Query};
use crate::session::Session;

const USAGE: &str = "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n\
    POD or TYPE/NAME is a required argument for the logs command";
/// How many lines of each Pod are shown when Pods are selected by label.
const SELECTOR_TAIL: usize = 10;
/// How many logs may be followed at once.
const FOLLOW_MAX: i64 = 5;
/// How long kubectl waits for a Pod to appear, and with `-f` for its container to start.
const RUNNING_TIMEOUT: SimDuration = SimDuration::from_secs(20);
const RETRY_INTERVAL: SimDuration = SimDuration::from_secs(1);

flags! {
    pub(crate) struct LogsFlags {
        args: Args,
        follow: bool as 'f',
        previous: bool as 'p',
        container: Text as 'c',
        all_containers: bool,
        all_pods: bool,
        selector: Text as 'l',
        tail: Option<i64>,
        since: Option<SignedDuration>,
        since_time: Text,
        timestamps: bool,
        prefix: bool,
        limit_bytes: Option<i64>,
        ignore_errors: bool,
        max_log_requests: Option<i64>,
        pod_running_timeout: Option<SimDuration>,
        _insecure_skip_tls_verify_backend: Ignored<bool>,
    }
}

impl LogsFlags {
    /// The container may also be the second argument: `logs POD CONTAINER`.
    fn container(&self) -> Option<&str> {
        self.args
            .get(1)
            .map(String::as_str)
            .or(self.container.get())
            .filter(|name| !name.is_empty())
    }

    /// Zero means no limit.
    fn since(&self) -> Option<SimDuration> {
        match self.since? {
            SignedDuration::NonNegative(since) if since != SimDuration::ZERO => Some(since),
            _ => None,
        }
    }

    fn timeout(&self) -> Result<SimDuration, Failure> {
        target_pods::running_timeout(self.pod_running_timeout, RUNNING_TIMEOUT)
    }
}

#[derive(Clone, Debug)]
struct LogSource {
    pod: Arc<Pod>,
    container: String,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &LogsFlags) -> Result<(), Failure> {
    validate(flags)?;

    let pods = select_pods(session, flags)?;
    let mut sources = Vec::new();
    for pod in pods {
        if flags.all_containers {
            for container in containers::in_log_order(&pod) {
                sources.push(LogSource { pod: Arc::clone(&pod), container });
            }
        } else {
            let container =
                containers::choose_for_logs(session, &pod, flags.container(), flags.all_pods)?;
            sources.push(LogSource { pod, container });
        }
    }

    if flags.follow {
        let allowed = flags.max_log_requests.unwrap_or(FOLLOW_MAX);
        let count = i64::try_from(sources.len()).unwrap_or(i64::MAX);
        if count > 1 && count > allowed {
            return Err(Failure::client(format!(
                "you are attempting to follow {count} log streams, but maximum allowed concurrency \
                 is {allowed}, use --max-log-requests to increase the limit"
            )));
        }
        return stream_logs(session, flags, &sources);
    }

    // Without `-f`, one log is finished before the next is asked for, so lines do not mix.
    for source in sources {
        stream_logs(session, flags, std::slice::from_ref(&source))?;
    }
    Ok(())
}

fn validate(flags: &LogsFlags) -> Result<(), Failure> {
    match flags.args.len() {
        0 if flags.selector.non_empty().is_none() => return Err(Failure::usage("logs", USAGE)),
        1 if flags.selector.non_empty().is_some() => {
            return Err(Failure::usage("logs", "only a selector (-l) or a POD name is allowed"));
        }
        3.. => return Err(Failure::usage("logs", USAGE)),
        2 if flags.container.is_given() => {
            return Err(Failure::client("only one of -c or an inline [CONTAINER] arg is allowed"));
        }
        2 if flags.selector.non_empty().is_some() => {
            return Err(Failure::client(
                "selectors and the all flag cannot be used when passing resource/name arguments",
            ));
        }
        _ => {}
    }

    flags.timeout()?;
    if let Some(text) = flags.since_time.non_empty() {
        check_rfc_3339(text)?;
        if flags.since().is_some() || matches!(flags.since, Some(SignedDuration::Negative)) {
            return Err(Failure::client(
                "at most one of `sinceTime` or `sinceSeconds` may be specified",
            ));
        }
    }
    if let Some(name) = flags.container().filter(|_| flags.all_containers) {
        let message =
            format!("--all-containers=true should not be specified with container name {name}");
        return Err(Failure::client(message));
    }
    if flags.limit_bytes.is_some_and(|bytes| bytes < 0) {
        return Err(Failure::client("--limit-bytes must be greater than 0"));
    }
    if matches!(flags.since, Some(SignedDuration::Negative)) {
        return Err(Failure::client("--since must be greater than 0"));
    }
    if flags.tail.is_some_and(|tail| tail < -1) {
        return Err(Failure::client("--tail must be greater than or equal to -1"));
    }
    Ok(())
}

/// Unlike jiff, Go takes only this one layout.
fn check_rfc_3339(text: &str) -> Result<(), Failure> {
    const LAYOUT: [&str; 11] = ["2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05"];
    let mismatch = |rest: &str, part: &str| {
        Failure::client(format!(
            "parsing time {text:?} as \"2006-01-02T15:04:05Z07:00\": cannot parse {rest:?} as \
             {part:?}"
        ))
    };
    // A digit of the layout stands for any digit.
    let fits = |given: &str, part: &str| {
        let is_alike =
            |(one, other): (u8, u8)| one == other || one.is_ascii_digit() && other.is_ascii_digit();
        given.len() == part.len() && given.bytes().zip(part.bytes()).all(is_alike)
    };

    let padded = with_padded_hour(text);
    let mut rest = padded.as_str();
    for part in LAYOUT {
        let split = rest.split_at_checked(part.len()).filter(|(given, _)| fits(given, part));
        rest = split.ok_or_else(|| mismatch(rest, part))?.1;
    }
    if let Some(fraction) = rest.strip_prefix(['.', ',']) {
        rest = fraction.trim_start_matches(|ch: char| ch.is_ascii_digit());
    }
    if !["Z", "+07:00", "-07:00"].into_iter().any(|zone| fits(rest, zone)) {
        return Err(mismatch(rest, "Z07:00"));
    }

    // jiff allows a leap second.
    if &padded[17..19] == "60" || padded.parse::<time::Timestamp>().is_err() {
        return Err(Failure::client(format!("parsing time {text:?}: value out of range")));
    }
    Ok(())
}

/// Of all parts of a time, Go lets only the hour have one digit.
fn with_padded_hour(text: &str) -> String {
    let mut padded = text.to_owned();
    if matches!(text.as_bytes().get(10..13), Some([b'T', b'0'..=b'9', b':'])) {
        padded.insert(11, '0');
    }
    padded
}

fn select_pods(session: &mut Session<'_>, flags: &LogsFlags) -> Result<Vec<Arc<Pod>>, Failure> {
    let Some(target) = flags.args.first() else {
        let namespace = session.namespace();
        let list = Query { selector: flags.selector.get(), ..Query::default() }
            .list(session, Kind::Pod)?;
        if list.items.is_empty() {
            session.err_line(&format!("No resources found in {namespace} namespace."));
        }
        return Ok(list.items.iter().filter_map(Object::get::<Pod>).cloned().collect());
    };

    if target.is_empty() {
        return Err(resources::no_resources_error());
    }
    let key = target_pods::resolve_key(session, target)?;
    let object = resources::get_named(session, &key).map_err(|failure| match failure {
        failure if failure.is(Reason::NotFound) => Failure::client(format!(
            "error from server (NotFound): {} in namespace {:?}",
            failure.message(),
            session.namespace()
        )),
        failure => failure,
    })?;

    let mut pods =
        target_pods::wait_for_pods(session, &object, "get the logs from", flags.timeout()?)?;
    target_pods::sort_for_logs(&mut pods);
    if flags.all_pods || pods.len() == 1 {
        return Ok(pods);
    }

    // For a workload with several Pods, kubectl picks one and says which.
    let count = pods.len();
    let best = pods.into_iter().next();
    if let Some(best) = &best {
        session.err_line(&format!("Found {count} pods, using pod/{}", best.metadata.name()));
    }
    Ok(best.into_iter().collect())
}

fn request(session: &Session<'_>, flags: &LogsFlags, source: &LogSource) -> Request {
    let tail = match flags.tail {
        Some(-1) => None,
        Some(lines) => usize::try_from(lines).ok(),
        None => flags.selector.non_empty().map(|_| SELECTOR_TAIL),
    };

    let options = LogOptions {
        container: Some(source.container.as_str().into()),
        previous: flags.previous,
        follow: flags.follow,
        tail,
        since_seconds: flags
            .since()
            .map(|duration| (duration + SimDuration::from_millis(500)).as_secs()),
        timestamps: flags.timestamps,
        since_time: flags.since_time.non_empty().map(|text| with_padded_hour(text).into()),
        limit_bytes: flags
            .limit_bytes
            .and_then(|bytes| usize::try_from(bytes).ok())
            .filter(|bytes| *bytes > 0),
    };

    let namespace = source.pod.metadata.namespace();
    let name = source.pod.metadata.name();
    session
        .request(Verb::Get, Kind::Pod, namespace)
        .named(name)
        .part(Subresource::Log)
        .body(Body::Log(options))
}

#[derive(Clone)]
struct OpenStream {
    source: LogSource,
    /// What is printed before each line.
    prefix: String,
    /// The last line so far, which has no newline yet.
    rest: String,
}

/// By the handle of the request, or of the timer after which it is repeated.
type OpenStreams = SortedMap<Handle, OpenStream>;

/// Prints several logs as they arrive.
fn stream_logs(
    session: &mut Session<'_>,
    flags: &LogsFlags,
    sources: &[LogSource],
) -> Result<(), Failure> {
    let mut open: OpenStreams = SortedMap::new();
    for source in sources {
        let handle = session.send(request(session, flags, source));
        let prefix = if flags.prefix || flags.all_pods {
            format!("[pod/{}/{}] ", source.pod.metadata.name(), source.container)
        } else {
            String::new()
        };
        open.insert(handle, OpenStream { source: source.clone(), prefix, rest: String::new() });
    }

    let started = session.now();
    let timeout = flags.timeout()?;
    let mut open = session.restore_checkpoint().unwrap_or(open);
    while !open.is_empty() {
        let handles: Vec<Handle> = open.keys().copied().collect();
        let (handle, arrival) = session.next(&handles)?;
        let is_finished = match &*arrival {
            // With `-f`, a container that has not started yet gets some time.
            Arrival::Outcome(Err(status))
                if flags.follow && !flags.ignore_errors && !status.is(Reason::NoConnection) =>
            {
                session.err_line(&status.message);
                if let Some(stream) = open.remove(&handle) {
                    open.insert(session.timer(RETRY_INTERVAL), stream);
                }
                false
            }
            Arrival::Timer => {
                if session.now().since(started) >= timeout {
                    return Err(Failure::client("context deadline exceeded"));
                }
                if let Some(stream) = open.remove(&handle) {
                    let retry = session.send(request(session, flags, &stream.source));
                    open.insert(retry, stream);
                }
                false
            }
            Arrival::Outcome(Err(status)) => {
                if !flags.ignore_errors {
                    return Err(Failure::from_status(status));
                }
                session.line(&format!("error: {}", status.message));
                true
            }
            Arrival::Outcome(Ok(response)) => match &response.payload {
                Payload::Stream(chunk) => print_chunk(session, &mut open, handle, chunk),
                _ => false,
            },
            Arrival::Chunk(chunk) => print_chunk(session, &mut open, handle, chunk),
            _ => true,
        };

        if is_finished {
            // Flush a last line that has no newline.
            if let Some(OpenStream { prefix, rest, .. }) = open.remove(&handle)
                && !rest.is_empty()
            {
                session.out(&format!("{prefix}{rest}"));
            }
        }
        session.save_checkpoint(&open);
    }
    Ok(())
}

/// Prints the complete lines of a chunk. Returns whether the stream has ended.
fn print_chunk(
    session: &mut Session<'_>,
    open: &mut OpenStreams,
    handle: Handle,
    chunk: &StreamChunk,
) -> bool {
    if let Some(OpenStream { prefix, rest, .. }) = open.get_mut(&handle) {
        // A chunk may end inside a line, whose rest is held back so that each line gets one prefix.
        rest.push_str(&chunk.stdout_text());
        let whole = rest.rfind('\n').map_or(0, |at| at + 1);
        let lines: String =
            rest[..whole].split_inclusive('\n').map(|line| format!("{prefix}{line}")).collect();
        rest.drain(..whole);
        session.out(&lines);
    }
    session.err(&chunk.stderr_text());
    chunk.exit_code.is_some()
}
