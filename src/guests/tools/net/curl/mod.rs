//! `curl`, for HTTP and HTTPS. Messages are from recordings of curl 8.5.0, which Ubuntu 24.04 has,
//! and of 7.88.1, which Debian 12 has.
//!
//! **Not modelled.** The progress meter, HTTP/2, and connections that are used again. A request
//! reaches the server even if its certificate is then rejected.

mod form;
mod glob;
mod request;
mod response;
mod settings;
mod trace;
mod write_out;

use std::collections::VecDeque;
use std::net::{Ipv4Addr, SocketAddr};

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::stdio::terminal;
use podlab_machine::cri::HttpResponse;
use podlab_machine::guest::{Guest, GuestContext, Step};
use podlab_machine::kernel::Kernel;

use self::settings::{Job, Settings};
use super::CONNECT_TIMEOUT;
use super::exchange::{Deadlines, Event, Exchange, Transcript};
use super::url::{Url, UrlError};
use crate::interface::{Interface, interfaces};
use crate::usage::CommandLine;
use crate::whole_input::InputReader;

pub(crate) const TRY_HELP: &str = "curl: try 'curl --help' or 'curl --manual' for more information";

/// The longest wait before a retry. Source: curl, `src/tool_main.h`, `RETRY_SLEEP_MAX`.
const RETRY_DELAY_MAX: SimDuration = SimDuration::from_secs(600);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Version {
    /// In images.
    Debian,
    /// On nodes and the workstation.
    Ubuntu,
}

impl Version {
    pub(crate) fn of(kernel: &Kernel<'_>) -> Self {
        if kernel.sandbox.is_login() { Self::Ubuntu } else { Self::Debian }
    }

    pub(crate) fn number(self) -> &'static str {
        match self {
            Self::Debian => "7.88.1",
            Self::Ubuntu => "8.5.0",
        }
    }
}

/// Why a transfer has failed: curl's exit code and its message.
#[derive(Clone, Debug)]
struct Error {
    code: i32,
    text: String,
}

impl Error {
    fn new(code: i32, text: impl Into<String>) -> Self {
        Self { code, text: text.into() }
    }
}

impl From<UrlError> for Error {
    fn from(error: UrlError) -> Self {
        let why = match error {
            UrlError::Scheme(name) if ["file", "ftp", "sftp", "telnet"].contains(&&*name) => {
                return Self::new(1, format!("podlab models HTTP and HTTPS only, not {name}"));
            }
            UrlError::Scheme(name) => {
                let text = format!("Protocol \"{name}\" not supported or disabled in libcurl");
                return Self::new(1, text);
            }
            UrlError::NoHost => "No host part in the URL",
            UrlError::Port => "Port number was not a decimal number between 0 and 65535",
            UrlError::Malformed => "Malformed input to a URL function",
        };
        Self::new(3, format!("URL rejected: {why}"))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Curl {
    line: CommandLine,
    stage: Stage,
    transcript: Transcript,
}

#[derive(Clone, Debug)]
enum Stage {
    /// The files that the options name.
    Reading(InputReader),
    Running(Box<Session>),
    Done(i32),
}

/// The transfers of one command line.
#[derive(Clone, Debug)]
struct Session {
    settings: Settings,
    jobs: VecDeque<Job>,
    current: Option<Transfer>,
    /// How many connections have been tried.
    connections: u32,
    /// That of the last transfer.
    exit_code: i32,
    log: Transcript,
}

/// One URL, with its redirects and retries.
#[derive(Clone, Debug)]
struct Transfer {
    job: Job,
    first_started_at: SimTime,
    retries: u32,
    attempt: Attempt,
    /// `None` while it waits for the attempt to start.
    exchange: Option<Exchange>,
}

/// One try of a transfer.
#[derive(Clone, Debug)]
struct Attempt {
    started_at: SimTime,
    /// Where the redirects have led; `None` if the URL is wrong.
    url: Option<Url>,
    redirects: u32,
    /// A redirect has turned POST into GET.
    has_dropped_body: bool,
    peer: Option<SocketAddr>,
    resolved_at: Option<SimTime>,
    response: Option<HttpResponse>,
    /// The heads of all responses.
    heads: String,
    request_bytes: usize,
    uploaded_bytes: usize,
    downloaded_bytes: usize,
}

impl Attempt {
    fn new(started_at: SimTime) -> Self {
        Self {
            started_at,
            url: None,
            redirects: 0,
            has_dropped_body: false,
            peer: None,
            resolved_at: None,
            response: None,
            heads: String::new(),
            request_bytes: 0,
            uploaded_bytes: 0,
            downloaded_bytes: 0,
        }
    }

    fn url(&self) -> &Url {
        self.url.as_ref().expect("a request has been made")
    }

    fn status(&self) -> u16 {
        self.response.as_ref().map_or(0, |response| response.status)
    }
}

/// The source of a request is decided by its destination, so it only has to be one's own.
fn check_source(source: &str, kernel: &Kernel<'_>) -> Result<(), Error> {
    let address = source.parse::<Ipv4Addr>().ok();
    let is_named =
        |card: &Interface| card.name == source || address.is_some() && card.address == address;
    let is_loopback = source == "lo" || address.is_some_and(|address| address.is_loopback());
    if is_loopback || interfaces(kernel).iter().any(is_named) {
        return Ok(());
    }

    let text = match address {
        Some(_) => "bind failed with errno 99: Cannot assign requested address".to_owned(),
        None => format!("Couldn't bind to '{source}'"),
    };
    Err(Error::new(45, format!("curl: (45) {text}")))
}

impl Curl {
    pub(crate) fn new(line: CommandLine) -> Self {
        let stage = Stage::Reading(InputReader::new(settings::files_to_read(&line)));
        Self { line, stage, transcript: Transcript::default() }
    }

    /// Reads the files, and with them the command line.
    fn prepare(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        let Stage::Reading(reader) = &mut self.stage else { return Ok(()) };
        let files = reader.read(ctx)?;

        let version = Version::of(ctx.kernel);
        let is_terminal = terminal(1, ctx.host, ctx.kernel).is_some();
        let settings = Settings::new(&self.line, &files, version, is_terminal);
        let source = self.line.value("--interface");
        let is_bound = source.map_or(Ok(()), |source| check_source(source, ctx.kernel));
        self.stage = match settings.and_then(|settings| is_bound.map(|()| settings)) {
            Ok((settings, jobs)) => Stage::Running(Box::new(Session {
                settings,
                jobs,
                current: None,
                connections: 0,
                exit_code: 0,
                log: Transcript::default(),
            })),
            Err(Error { code, text }) => {
                self.transcript.eprintln(&text);
                Stage::Done(code)
            }
        };
        Ok(())
    }
}

impl Guest for Curl {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        podlab_machine::ready!(self.prepare(ctx));

        let (step, transcript) = match &mut self.stage {
            Stage::Reading(_) => unreachable!("the files have been read"),
            Stage::Done(code) => (Step::exit(*code), &mut self.transcript),
            // What is left to say comes before anything new.
            Stage::Running(session) if !session.log.is_empty() => (Step::Again, &mut session.log),
            Stage::Running(session) => (session.advance(ctx), &mut session.log),
        };
        if transcript.hand_over(&mut ctx.out) { Step::Again } else { step }
    }
}

impl Session {
    /// Works on the current transfer until it has to wait or ends.
    fn advance(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let now = ctx.now();
        let next = self.current.take().or_else(|| {
            let job = self.jobs.pop_front()?;
            let attempt = Attempt::new(now);
            Some(Transfer { job, first_started_at: now, retries: 0, attempt, exchange: None })
        });
        let Some(mut transfer) = next else { return Step::exit(self.exit_code) };

        let result = match self.run_attempt(&mut transfer, ctx) {
            Ok(result) => result,
            Err(wait) => {
                self.current = Some(transfer);
                return wait;
            }
        };

        if let Err(Error { code, text }) = &result
            && self.settings.shows_errors
        {
            self.log.eprintln(&format!("curl: ({code}) {text}"));
        }
        if self.plan_retry(&mut transfer, &result, now) {
            self.current = Some(transfer);
            return Step::Again;
        }

        self.exit_code = result.as_ref().map_or_else(|error| error.code, |()| 0);
        self.write_out(&transfer, result.err().as_ref(), now);
        if self.jobs.is_empty() { Step::exit(self.exit_code) } else { Step::Again }
    }

    /// The outer error is the step that waits.
    fn run_attempt(
        &mut self,
        transfer: &mut Transfer,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Result<(), Error>, Step> {
        let Transfer { job, attempt, exchange: slot, .. } = transfer;
        if ctx.now() < attempt.started_at {
            return Err(Step::until(Some(attempt.started_at)));
        }

        loop {
            let exchange = match slot {
                Some(exchange) => exchange,
                None => match self.start_exchange(job, attempt, ctx) {
                    Ok(exchange) => slot.insert(exchange),
                    Err(error) => return Ok(Err(error)),
                },
            };

            match exchange.poll(ctx)? {
                Event::Sent(to) => {
                    self.trace_trying(exchange.host(), to);
                    self.connections += 1;
                    attempt.peer = Some(to);
                    attempt.resolved_at = Some(ctx.now());
                }
                Event::Ended(outcome) => {
                    let exchange = slot.take().expect("it has just been polled");
                    if let Some(result) = self.conclude(outcome, &exchange, job, attempt, ctx) {
                        return Ok(result);
                    }
                }
            }
        }
    }

    fn start_exchange(
        &mut self,
        job: &Job,
        attempt: &mut Attempt,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Exchange, Error> {
        if attempt.url.is_none() {
            attempt.url = Some(self.settings.first_url(job)?);
            self.trace_start();
        }

        let url = attempt.url();
        let (host, port) = self.settings.destination(url);
        let pinned = self.settings.pinned_address(host, port);
        let host = host.to_owned();
        self.trace_destination(url, &host, port, pinned.is_some());

        // A server that redirects to itself is not looked up again.
        let known = attempt.peer.take().map(|peer| peer.ip());
        let request = self.settings.request(job, attempt, port);
        let deadlines = self.deadlines(attempt, ctx.now());
        Ok(Exchange::new(&host, pinned.or(known), request, deadlines, ctx))
    }

    fn deadlines(&self, attempt: &Attempt, now: SimTime) -> Deadlines {
        let Settings { max_time, connect_timeout, is_verbose, version, .. } = self.settings;
        let end = max_time.map(|limit| attempt.started_at + limit);
        // A container's curl does not ask twice just to choose the words of its message.
        let probes = is_verbose || connect_timeout.is_some() || version == Version::Ubuntu;

        let connection = match (connect_timeout, end) {
            (None, Some(end)) if !probes => end,
            (None, None) => attempt.started_at + CONNECT_TIMEOUT,
            _ => {
                (now + connect_timeout.unwrap_or(CONNECT_TIMEOUT)).min(end.unwrap_or(SimTime::MAX))
            }
        };
        Deadlines { lookup: connection, connection, response: end, probes }
    }

    /// Starts another attempt later if `--retry` asks for it. Source: curl, `src/tool_operate.c`,
    /// `post_per_transfer`.
    fn plan_retry(
        &mut self,
        transfer: &mut Transfer,
        result: &Result<(), Error>,
        now: SimTime,
    ) -> bool {
        let retry = self.settings.retry;
        let is_late =
            retry.max_time.is_some_and(|limit| now.since(transfer.first_started_at) >= limit);
        let left = retry.count.saturating_sub(transfer.retries);
        if left == 0 || is_late {
            return false;
        }

        let is_transient = matches!(transfer.attempt.status(), 408 | 429 | 500 | 502..=504);
        let problem = match result.as_ref().map_err(|error| error.code) {
            Err(6 | 28) => ": timeout",
            Err(7) if retry.after_refusal => ": connection refused",
            Ok(()) | Err(22) if is_transient => ": HTTP error",
            Err(_) if retry.after_any_error => "(retrying all errors)",
            _ => return false,
        };

        let doubled = SimDuration::from_secs(1 << transfer.retries.min(10)).min(RETRY_DELAY_MAX);
        let delay = retry.delay.unwrap_or(doubled);
        let seconds = delay.as_secs();
        self.warn(&format!(
            "Problem {problem}. Will retry in {seconds} seconds. {left} retries left."
        ));

        transfer.retries += 1;
        transfer.attempt = Attempt::new(now + delay);
        true
    }

    fn warn(&mut self, text: &str) {
        if !self.settings.is_silent {
            self.log.eprintln(&warning(text));
        }
    }
}

/// Source: curl, `src/tool_msgs.c`, `voutf`.
fn warning(mut text: &str) -> String {
    const PREFIX: &str = "Warning: ";
    const WIDTH: usize = 79 - PREFIX.len();

    let mut lines = String::new();
    while text.len() > WIDTH
        && let Some(blank) = text.as_bytes()[..WIDTH].iter().rposition(|byte| *byte == b' ')
    {
        lines += &format!("{PREFIX}{}\n", &text[..=blank]);
        text = &text[blank + 1..];
    }
    format!("{lines}{PREFIX}{text}")
}
