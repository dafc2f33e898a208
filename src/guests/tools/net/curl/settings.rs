//! What the command line of `curl` asks for.

use std::collections::VecDeque;
use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_engine::percent;
use podlab_machine::cri::Certificate;
use podlab_machine::image::spec::parse_duration;
use podlab_model::limits::TOOL_INPUT_BYTES;

use super::form::{Field, Form};
use super::glob::UrlPattern;
use super::{Error, TRY_HELP, Version, warning};
use crate::usage::{CommandLine, Given};
use crate::whole_input::Input;

/// The default of `--max-redirs`.
const REDIRECTS: u32 = 50;
/// What `--max-redirs -1` stands for. podlab's own limit.
const REDIRECTS_MAX: u32 = 1_000;

/// A job in the host's memory, without its texts.
const JOB_BYTES: usize = 64;

const DATA_OPTIONS: [&str; 5] = ["-d", "--data-binary", "--data-raw", "--data-urlencode", "--json"];

#[derive(Clone, Debug)]
pub(super) struct Settings {
    pub(super) version: Version,
    /// For the options that are used as they are.
    pub(super) line: CommandLine,
    pub(super) is_silent: bool,
    pub(super) shows_errors: bool,
    pub(super) is_verbose: bool,
    /// Standard output is a terminal.
    pub(super) is_terminal: bool,
    /// `None` if redirects are not followed.
    pub(super) max_redirects: Option<u32>,
    pub(super) max_time: Option<SimDuration>,
    pub(super) connect_timeout: Option<SimDuration>,
    pub(super) retry: Retry,
    /// The lines of `-H`.
    pub(super) headers: Vec<String>,
    /// What `-d` and its like post.
    pub(super) data: Option<Vec<u8>>,
    /// What `-F` posts.
    pub(super) form: Option<Form>,
    /// What `-T` puts.
    pub(super) upload: Option<Vec<u8>>,
    pub(super) write_out: Option<String>,
    /// `--cert` and `--key`, one after the other.
    pub(super) identity: String,
    /// `--cacert`.
    pub(super) trusted: Vec<Certificate>,
    pub(super) pins: Vec<Pin>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Retry {
    pub(super) count: u32,
    pub(super) delay: Option<SimDuration>,
    pub(super) max_time: Option<SimDuration>,
    pub(super) after_refusal: bool,
    pub(super) after_any_error: bool,
}

/// `--resolve`
#[derive(Clone, Debug)]
pub(super) struct Pin {
    /// `*` is any.
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) address: IpAddr,
}

/// A URL, and where its body goes.
#[derive(Clone, Debug)]
pub(super) struct Job {
    pub(super) url: String,
    pub(super) output: Destination,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Destination {
    /// Unless it is a terminal and the body is no text.
    StandardOutput,
    File(String),
    RemoteName,
}

/// The file that an option reads, if any; `-` is standard input.
fn file_of(given: &Given) -> Option<&str> {
    let text = given.text();
    match given.key {
        "-T" | "--cacert" | "-E" | "--key" => Some(text),
        "-d" | "--data-binary" | "--json" | "-H" | "-w" => text.strip_prefix('@'),
        "-F" => Field::parse(text).ok()?.file(),
        "--data-urlencode" if !text.contains('=') => text.split_once('@').map(|(_, file)| file),
        _ => None,
    }
}

pub(super) fn files_to_read(line: &CommandLine) -> Vec<String> {
    line.options.iter().filter_map(file_of).map(str::to_owned).collect()
}

impl Settings {
    /// `files` are those of [`files_to_read`]. The text of the error is printed as it is.
    pub(super) fn new(
        line: &CommandLine,
        files: &[Input],
        version: Version,
        is_terminal: bool,
    ) -> Result<(Self, VecDeque<Job>), Error> {
        let max_redirects = match line.value("--max-redirs") {
            Some("-1") => REDIRECTS_MAX,
            _ => count(line, "--max-redirs")?.unwrap_or(REDIRECTS).min(REDIRECTS_MAX),
        };
        let mut settings = Self {
            version,
            line: line.clone(),
            is_silent: line.has("-s"),
            shows_errors: line.has("-S") || !line.has("-s"),
            is_verbose: line.has("-v"),
            is_terminal,
            max_redirects: line.has("-L").then_some(max_redirects),
            max_time: duration(line, "-m")?,
            connect_timeout: duration(line, "--connect-timeout")?,
            retry: Retry {
                count: count(line, "--retry")?.unwrap_or(0),
                delay: duration(line, "--retry-delay")?,
                max_time: duration(line, "--retry-max-time")?,
                after_refusal: line.has("--retry-connrefused"),
                after_any_error: line.has("--retry-all-errors"),
            },
            headers: Vec::new(),
            data: None,
            form: None,
            upload: None,
            write_out: None,
            identity: String::new(),
            trusted: Vec::new(),
            pins: Vec::new(),
        };

        let mut files = files.iter();
        for given in &line.options {
            let file = file_of(given).and_then(|_| files.next());
            settings.apply(given, file)?;
        }
        settings.check_conflicts()?;
        Ok((settings, jobs(line)?))
    }

    /// Takes an option that adds to others, or may read a file.
    fn apply(&mut self, given: &Given, file: Option<&Input>) -> Result<(), Error> {
        let text = given.text();
        let bytes = match file {
            None => text.as_bytes(),
            Some(Input { bytes: Ok(bytes), .. }) => bytes,
            // It is missed only when a certificate has to be verified.
            Some(_) if given.key == "--cacert" => &[],
            Some(Input { name, .. }) if given.key == "-E" => {
                let text = format!("curl: (58) could not load PEM client certificate from {name}");
                return Err(Error::new(58, text));
            }
            Some(Input { name, .. }) if given.key == "--key" => {
                let text = format!("curl: (58) unable to set private key file: '{name}' type PEM");
                return Err(Error::new(58, text));
            }
            Some(_) if given.key == "-F" => {
                let text = "curl: (26) Failed to open/read local data from file/application";
                return Err(Error::new(26, text));
            }
            Some(Input { name, .. }) => {
                let why = option_error(given.key, "error encountered when reading a file").text;
                return Err(Error::new(26, format!("curl: Failed to open {name}\n{why}")));
            }
        };

        match given.key {
            "-H" => self.headers.extend(String::from_utf8_lossy(bytes).lines().map(str::to_owned)),
            "-w" => self.write_out = Some(String::from_utf8_lossy(bytes).into_owned()),
            "-T" => self.upload = Some(bytes.to_vec()),
            "-F" => self.add_field(&Field::parse(text)?, bytes),
            "--form-string" => self.add_field(&Field::literal(text)?, bytes),
            "-E" | "--key" => self.identity += &format!("{}\n", String::from_utf8_lossy(bytes)),
            "--cacert" => self.trusted = Certificate::parse_chain(bytes),
            "--resolve" => self.pins.push(parse_pin(text).ok_or_else(|| {
                Error::new(49, format!("curl: (49) Couldn't parse CURLOPT_RESOLVE entry '{text}'"))
            })?),
            key if DATA_OPTIONS.contains(&key) => self.add_data(given, file.is_some(), bytes),
            _ => {}
        }
        Ok(())
    }

    fn add_field(&mut self, field: &Field<'_>, file: &[u8]) {
        self.form.get_or_insert_with(|| Form::new(&self.line, self.version)).add(field, file);
    }

    fn add_data(&mut self, given: &Given, is_from_file: bool, bytes: &[u8]) {
        let data = self.data.get_or_insert_default();
        if !data.is_empty() && given.key != "--json" {
            data.push(b'&');
        }

        match given.key {
            "-d" if is_from_file => {
                data.extend(bytes.iter().filter(|byte| !b"\r\n".contains(byte)))
            }
            "--data-urlencode" => {
                let text = given.text();
                let separator = if is_from_file { '@' } else { '=' };
                let (name, value) = text.split_once(separator).unwrap_or(("", text));
                if !name.is_empty() {
                    data.extend(format!("{name}=").bytes());
                }
                let plain = if is_from_file { bytes } else { value.as_bytes() };
                data.extend(percent::encode_query(plain).bytes());
            }
            _ => data.extend_from_slice(bytes),
        }
    }

    fn check_conflicts(&self) -> Result<(), Error> {
        let line = &self.line;
        // Source: curl, `src/tool_helpers.c`, `SetHTTPrequest`.
        let methods = [
            (self.upload.is_some(), "PUT (-T, --upload-file)"),
            (self.data.is_some() && !line.has("-G"), "POST (-d, --data)"),
            (line.has("-I"), "HEAD (-I, --head)"),
            (self.form.is_some(), "multipart formpost (-F, --form)"),
        ];
        let mut asked = methods.iter().filter(|(is_asked, _)| *is_asked);
        if let (Some((_, one)), Some((_, other))) = (asked.next(), asked.next()) {
            let text = format!(
                "You can only select one HTTP request method! You asked for both {one} and {other}."
            );
            return Err(Error::new(2, warning(&text)));
        }

        if line.value("-b").is_some_and(|cookies| !cookies.contains('=')) {
            return Err(Error::new(2, "podlab: curl -b FILE is not modelled; give NAME=VALUE"));
        }
        if line.value("-u").is_some_and(|user| !user.contains(':')) {
            let text = "podlab: curl does not ask for passwords here; give -u USER:PASSWORD";
            return Err(Error::new(2, text));
        }
        Ok(())
    }
}

/// Pairs the URLs with `-o` and `-O`, in their order.
fn jobs(line: &CommandLine) -> Result<VecDeque<Job>, Error> {
    let mut outputs = line.options.iter().filter_map(|given| match given.key {
        "-o" => Some(Destination::File(given.text().to_owned())),
        "-O" => Some(Destination::RemoteName),
        _ => None,
    });

    let mut jobs = VecDeque::new();
    let mut bytes = 0;
    for pattern in line.values("--url").into_iter().chain(line.operands.iter().map(String::as_str))
    {
        let output = outputs.next().unwrap_or(Destination::StandardOutput);
        let urls = if line.has("-g") {
            Ok(UrlPattern::literal(pattern))
        } else {
            UrlPattern::parse(pattern)
        };
        let urls = urls.map_err(|error| Error::new(3, format!("curl: (3) {}", error.text)))?;

        for index in 0..urls.count() {
            let url = urls.url(index);
            let output = match &output {
                Destination::File(name) => Destination::File(urls.file_name(name, index)),
                other => other.clone(),
            };

            bytes += url.len() + JOB_BYTES;
            if let Destination::File(name) = &output {
                bytes += name.len();
            }
            if bytes as u64 > TOOL_INPUT_BYTES {
                return Err(Error::new(3, "curl: (3) these URLs are more than podlab stores"));
            }
            jobs.push_back(Job { url, output });
        }
    }

    if jobs.is_empty() {
        return Err(Error::new(2, format!("curl: (2) no URL specified\n{TRY_HELP}")));
    }
    Ok(jobs)
}

pub(super) fn option_error(key: &str, text: &str) -> Error {
    Error::new(2, format!("curl: option {key}: {text}\n{TRY_HELP}"))
}

fn number_error(key: &str, text: &str) -> Error {
    let is_negative = text.strip_prefix('-').is_some_and(is_decimal);
    let kind = if is_negative { "positive" } else { "proper" };
    option_error(key, &format!("expected a {kind} numerical parameter"))
}

fn is_decimal(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
}

fn count(line: &CommandLine, key: &str) -> Result<Option<u32>, Error> {
    line.value(key).map(|text| text.parse().map_err(|_| number_error(key, text))).transpose()
}

/// Seconds, of which 0 is no limit.
fn duration(line: &CommandLine, key: &str) -> Result<Option<SimDuration>, Error> {
    let Some(text) = line.value(key) else { return Ok(None) };
    let parsed = parse_duration(text).filter(|_| is_decimal(text));
    let duration = parsed.ok_or_else(|| number_error(key, text))?;
    Ok(Some(duration).filter(|duration| *duration > SimDuration::ZERO))
}

/// `HOST:PORT:ADDRESS[,ADDRESS]...`, of which the first address is used.
fn parse_pin(text: &str) -> Option<Pin> {
    let (host, rest) = text.trim_start_matches('+').split_once(':')?;
    let (port, addresses) = rest.split_once(':')?;
    let address = addresses.split(',').next()?.trim_matches(['[', ']']).parse().ok()?;
    Some(Pin { host: host.to_owned(), port: port.parse().ok()?, address })
}
