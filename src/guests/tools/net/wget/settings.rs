//! What the command line of GNU `wget` asks for, and the requests that follow from it.

use podlab_engine::SimDuration;
use podlab_machine::cri::{Certificate, HttpRequest};
use podlab_machine::guest::{CommandError, GuestContext};
use podlab_machine::http::{decode_path, parse_header, split_target};
use podlab_machine::image::spec::parse_duration;

use crate::net::basic_authorization;
use crate::net::url::Url;
use crate::usage::CommandLine;

/// The defaults of `--tries`, `--max-redirect`, `--read-timeout` and `--waitretry`. Source: wget(1).
const TRIES: u32 = 20;
const REDIRECTS: usize = 20;
const READ_TIMEOUT: SimDuration = SimDuration::from_secs(900);
const RETRY_WAIT: SimDuration = SimDuration::from_secs(10);

/// The most that `--max-redirect` can ask for. podlab's own limit.
const REDIRECTS_MAX: usize = 1_000;

const USAGE: &str = "Usage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verbosity {
    Quiet,
    /// `-nv`
    Terse,
    Verbose,
}

#[derive(Clone, Debug)]
pub(super) struct Settings {
    /// For the options that are used as they are.
    pub(super) line: CommandLine,
    pub(super) verbosity: Verbosity,
    pub(super) is_spider: bool,
    /// `-nc`
    pub(super) keeps_files: bool,
    /// 0 is no limit.
    pub(super) tries: u32,
    pub(super) max_redirects: u32,
    pub(super) connect_timeout: Option<SimDuration>,
    pub(super) read_timeout: Option<SimDuration>,
    pub(super) longest_wait: SimDuration,
    pub(super) trusted: Vec<Certificate>,
    body: Option<Vec<u8>>,
}

impl Settings {
    pub(super) fn new(
        line: CommandLine,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Self, CommandError> {
        let negated = line.values("-n").concat();
        if let Some(letter) = negated.chars().find(|letter| !"vc".contains(*letter)) {
            return Err((2, format!("podlab: wget -n{letter} is not modelled")));
        }
        if line.operands.is_empty() {
            return Err((1, format!("wget: missing URL\n{USAGE}")));
        }

        let is_terse = line.has("--no-verbose") || negated.contains('v');
        let verbosity = match (line.has("-q"), is_terse) {
            (true, _) => Verbosity::Quiet,
            (false, true) => Verbosity::Terse,
            (false, false) => Verbosity::Verbose,
        };
        let tries = match line.value("-t") {
            None => TRIES,
            Some("inf") => 0,
            Some(text) => {
                text.parse().map_err(|_| (2, format!("wget: --tries: Invalid number '{text}'.")))?
            }
        };

        let timeout = duration(&line, "-T")?;
        let connect_timeout = duration(&line, "--connect-timeout")?.or(timeout);
        let read_timeout = duration(&line, "--read-timeout")?.or(timeout).or(Some(READ_TIMEOUT));
        let max_redirects = line.number("--max-redirect").unwrap_or(REDIRECTS).min(REDIRECTS_MAX);
        let authorities = line.value("--ca-certificate").and_then(|file| ctx.read(file).ok());

        Ok(Self {
            verbosity,
            is_spider: line.has("--spider"),
            keeps_files: line.has("--no-clobber") || negated.contains('c'),
            tries,
            max_redirects: max_redirects as u32,
            connect_timeout: connect_timeout.filter(|limit| *limit > SimDuration::ZERO),
            read_timeout: read_timeout.filter(|limit| *limit > SimDuration::ZERO),
            longest_wait: duration(&line, "--waitretry")?.unwrap_or(RETRY_WAIT),
            trusted: Certificate::parse_chain(&authorities.unwrap_or_default()),
            body: body(&line, ctx)?,
            line,
        })
    }

    /// The file for a URL, which is named after the last segment of its path and its query.
    pub(super) fn file_name(&self, url: &Url) -> String {
        let name = decode_path(url.file_name()).replace('/', "%2F");
        let name = if name.is_empty() { "index.html" } else { &name };
        let query = match split_target(&url.target) {
            (_, "") => String::new(),
            (_, query) => format!("?{}", query.replace('/', "%2F")),
        };

        match self.line.value("-P") {
            Some(directory) => format!("{}/{name}{query}", directory.trim_end_matches('/')),
            None => format!("{name}{query}"),
        }
    }

    pub(super) fn request(&self, url: &Url, has_dropped_body: bool) -> HttpRequest {
        let body = self.body.as_ref().filter(|_| !has_dropped_body);
        let method = match self.line.value("--method").filter(|_| !has_dropped_body) {
            Some(method) => method,
            None if body.is_some() => "POST",
            None if self.is_spider => "HEAD",
            None => "GET",
        };

        HttpRequest {
            method: method.to_uppercase().into(),
            headers: self.headers(url, body.map(Vec::len)),
            body: body.cloned().unwrap_or_default(),
            tls: url.is_secure.then(|| url.host.as_str().into()),
            ..HttpRequest::get(url.port, &url.target)
        }
    }

    fn headers(&self, url: &Url, length: Option<usize>) -> Vec<(String, String)> {
        let line = &self.line;
        let mut own = vec![
            ("Host", url.authority()),
            ("User-Agent", line.value("-U").unwrap_or("Wget/1.21.3").to_owned()),
            ("Accept", "*/*".to_owned()),
            ("Accept-Encoding", "identity".to_owned()),
        ];

        let password = line.value("--password").unwrap_or_default();
        let given = line.value("--user").map(|user| format!("{user}:{password}"));
        if let Some(credentials) = url.credentials.as_ref().or(given.as_ref()) {
            own.push(("Authorization", basic_authorization(credentials)));
        }
        own.push(("Connection", "Keep-Alive".to_owned()));
        if let Some(length) = length {
            own.push(("Content-Type", "application/x-www-form-urlencoded".to_owned()));
            own.push(("Content-Length", length.to_string()));
        }

        // A header of the user's takes the place of wget's own.
        let mut headers: Vec<_> =
            own.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        for header in line.values("--header").into_iter().filter_map(parse_header) {
            match headers.iter_mut().find(|(name, _)| name.eq_ignore_ascii_case(&header.0)) {
                Some(old) => *old = header,
                None => headers.push(header),
            }
        }
        headers
    }
}

fn duration(line: &CommandLine, key: &str) -> Result<Option<SimDuration>, CommandError> {
    let Some(text) = line.value(key) else { return Ok(None) };
    let name = if key == "-T" { "--timeout" } else { key };
    let duration = parse_duration(text);
    duration.map(Some).ok_or_else(|| (2, format!("wget: {name}: Invalid time period '{text}'")))
}

fn body(
    line: &CommandLine,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<Option<Vec<u8>>, CommandError> {
    let Some(file) = line.value("--post-file") else {
        return Ok(line.last_of(&["--post-data", "--body-data"]).map(|given| given.text().into()));
    };
    match ctx.read(file) {
        Ok(bytes) => Ok(Some(bytes.to_vec())),
        Err(error) => Err((3, format!("BODY data file '{file}' missing: {error}"))),
    }
}
