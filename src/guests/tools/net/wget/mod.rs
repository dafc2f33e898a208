//! GNU `wget`, for HTTP and HTTPS. Messages are from recordings of 1.21.3.
//!
//! **Not modelled.** Recursion, cookies, the progress bar, and connections that are used again.
//! Credentials are sent at once, without waiting for a 401. A request reaches the server even if
//! its certificate is then rejected.

mod response;
mod settings;

use std::collections::VecDeque;
use std::net::{IpAddr, SocketAddr};

use podlab_engine::SimTime;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step, format_time};
use podlab_machine::kernel::descriptor::OpenMode;

use self::settings::{Settings, Verbosity};
use super::CONNECT_TIMEOUT;
use super::exchange::{Deadlines, Event, Exchange, Transcript};
use super::url::{Url, UrlError};
use crate::usage::CommandLine;
use crate::whole_input::write_file;

/// Why a download has failed, by its exit code. Source: wget(1), "Exit Status".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Problem {
    Generic = 1,
    File = 3,
    Network = 4,
    Certificate = 5,
    Authentication = 6,
    Server = 8,
}

/// What follows a request.
enum Next {
    Done(Result<(), Problem>),
    /// The download has a new URL, or a time for another try.
    Again,
}

#[derive(Clone, Debug)]
pub(crate) struct Wget {
    settings: Settings,
    urls: VecDeque<String>,
    current: Option<Download>,
    /// The lowest code of any download.
    problem: Option<Problem>,
    log: Transcript,
}

#[derive(Clone, Debug)]
struct Download {
    /// The name of the file, unless `-O` gives one.
    name: String,
    url: Url,
    /// Counted from 1.
    attempt: u32,
    starts_at: SimTime,
    redirects: u32,
    /// A redirect has turned POST into GET.
    has_dropped_body: bool,
    exchange: Option<Exchange>,
}

impl Wget {
    /// The text of the error is printed as it is.
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let line = CommandLine::of(context);
        let urls = line.operands.iter().cloned().collect();
        let mut ctx = GuestContext::new(context.host, context.kernel);
        let settings = Settings::new(line, &mut ctx)?;

        // The file is emptied at once, and gets the bodies of all URLs.
        if let Some(file) = settings.line.value("-O").filter(|file| *file != "-") {
            write_file(file, OpenMode::Write, &[], &mut ctx)
                .map_err(|error| (Problem::Generic as i32, format!("{file}: {error}")))?;
        }
        Ok(Self { settings, urls, current: None, problem: None, log: Transcript::default() })
    }

    /// Prints what `-nv` leaves out.
    fn say(&mut self, text: &str) {
        if self.settings.verbosity == Verbosity::Verbose {
            self.log.eprint(text);
        }
    }

    /// Prints what only `-q` leaves out.
    fn report(&mut self, text: &str) {
        if self.settings.verbosity != Verbosity::Quiet {
            self.log.eprint(text);
        }
    }

    fn advance(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let mut download = match self.current.take() {
            Some(download) => download,
            None => {
                let Some(url) = self.urls.pop_front() else {
                    return Step::exit(self.problem.map_or(0, |problem| problem as i32));
                };
                let Some(download) = self.start_download(&url, ctx) else { return Step::Again };
                download
            }
        };

        let step = match self.request(&mut download, ctx) {
            Ok(Next::Done(result)) => {
                self.note(result.err());
                return Step::Again;
            }
            Ok(Next::Again) => Step::Again,
            Err(wait) => wait,
        };
        self.current = Some(download);
        step
    }

    fn note(&mut self, problem: Option<Problem>) {
        self.problem = self.problem.into_iter().chain(problem).min();
    }

    /// `None` if there is nothing to download.
    fn start_download(&mut self, text: &str, ctx: &mut GuestContext<'_, '_>) -> Option<Download> {
        let url = self.check_url(text, Url::parse(&text.replace(' ', "%20")));
        self.note(url.as_ref().err().copied());
        let url = url.ok()?;

        let name = self.settings.file_name(&url);
        if self.settings.keeps_files && exists(&name, ctx) {
            self.say(&format!("File '{name}' already there; not retrieving.\n\n"));
            return None;
        }

        Some(Download {
            name,
            url,
            attempt: 1,
            starts_at: ctx.now(),
            redirects: 0,
            has_dropped_body: false,
            exchange: None,
        })
    }

    fn check_url(&mut self, text: &str, parsed: Result<Url, UrlError>) -> Result<Url, Problem> {
        let why = match parsed {
            Ok(url) => return Ok(url),
            Err(UrlError::Scheme(name)) if name == "ftp" => "podlab does not model FTP".to_owned(),
            Err(UrlError::Scheme(name)) => format!("Unsupported scheme '{name}'"),
            Err(UrlError::Port) => "Bad port number".to_owned(),
            Err(UrlError::NoHost | UrlError::Malformed) => "Invalid host name".to_owned(),
        };
        self.report(&format!("{text}: {why}.\n"));
        Err(Problem::Generic)
    }

    /// Makes the next request of a download. The error is the step that waits.
    fn request(
        &mut self,
        download: &mut Download,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Next, Step> {
        if ctx.now() < download.starts_at {
            return Err(Step::until(Some(download.starts_at)));
        }

        let mut exchange = match download.exchange.take() {
            Some(exchange) => exchange,
            None => self.start_exchange(download, ctx),
        };
        loop {
            match exchange.poll(ctx) {
                Ok(Event::Sent(to)) => self.say_connecting(&download.url.host, to),
                Ok(Event::Ended(Ok(response))) => {
                    return Ok(self.on_response(&response, download, ctx));
                }
                Ok(Event::Ended(Err(failure))) => {
                    return Ok(self.on_failure(failure, download, ctx.now()));
                }
                Err(wait) => {
                    download.exchange = Some(exchange);
                    return Err(wait);
                }
            }
        }
    }

    fn start_exchange(&mut self, download: &Download, ctx: &mut GuestContext<'_, '_>) -> Exchange {
        let Download { url, attempt, .. } = download;
        if self.settings.is_spider {
            self.say("Spider mode enabled. Check if remote file exists.\n");
        }
        let count = if *attempt > 1 { format!("(try:{attempt:2})  ") } else { String::new() };
        self.say(&format!("--{}--  {count}{url}\n", clock(ctx)));

        let host = &url.host;
        if host.parse::<IpAddr>().is_err() {
            self.say(&format!("Resolving {host} ({host})... "));
        }

        let now = ctx.now();
        let connection = now + self.settings.connect_timeout.unwrap_or(CONNECT_TIMEOUT);
        let response = self.settings.read_timeout.map(|limit| now + limit);
        let deadlines = Deadlines { lookup: connection, connection, response, probes: true };
        let request = self.settings.request(url, download.has_dropped_body);
        Exchange::new(host, None, request, deadlines, ctx)
    }

    fn say_connecting(&mut self, host: &str, to: SocketAddr) {
        let address = to.ip();
        let port = to.port();
        if host.parse::<IpAddr>().is_ok() {
            self.say(&format!("Connecting to {to}... "));
        } else {
            self.say(&format!("{address}\nConnecting to {host} ({host})|{address}|:{port}... "));
        }
    }
}

impl Guest for Wget {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        // What is left to say comes before anything new.
        let step = if self.log.is_empty() { self.advance(ctx) } else { Step::Again };
        if self.log.hand_over(&mut ctx.out) { Step::Again } else { step }
    }
}

fn clock(ctx: &GuestContext<'_, '_>) -> String {
    format_time(ctx.unix_millis(), "%Y-%m-%d %H:%M:%S")
}

fn exists(file: &str, ctx: &mut GuestContext<'_, '_>) -> bool {
    let path = ctx.absolute_path(file);
    ctx.view().is_ok_and(|view| view.find(&path).is_ok())
}
