//! Redis configuration, from the command line, the config file and `CONFIG SET`.

use std::sync::{Arc, OnceLock};

use podlab_engine::SortedMap;
use podlab_machine::fs::Errno;

use super::VERSION;
use super::resp::parse_integer;
use super::split::split_args;

/// Source: `CONFIG GET *` of 8.8, with the image's directory and unrestricted network access.
const DEFAULTS: &str = include_str!("settings.txt");

/// Settings that behave as in Redis, or have no observable effect in either.
const SUPPORTED: &str = "appendonly appendfilename appenddirname appendfsync bind databases dbfilename dir loglevel maxmemory \
maxmemory-policy maxmemory-samples port protected-mode requirepass save stop-writes-on-bgsave-error tcp-backlog tcp-keepalive \
timeout daemonize pidfile rdbcompression rdbchecksum always-show-logo hz dynamic-hz maxclients replicaof slaveof masterauth";

const MEMORY_SETTINGS: &str = "maxmemory auto-aof-rewrite-min-size client-query-buffer-limit proto-max-bulk-len repl-backlog-size";

const POLICIES: &str = "volatile-lru, volatile-lfu, volatile-random, volatile-ttl, volatile-lrm, allkeys-lru, allkeys-lfu, \
allkeys-random, allkeys-lrm, noeviction";

#[derive(Clone, Debug)]
pub(crate) struct Settings {
    values: Arc<SortedMap<&'static str, String>>,
    /// The path of the config file.
    pub(super) file: Option<String>,
}

impl Default for Settings {
    fn default() -> Self {
        static DEFAULT_VALUES: OnceLock<Arc<SortedMap<&'static str, String>>> = OnceLock::new();
        let values = DEFAULT_VALUES.get_or_init(|| {
            let pairs = DEFAULTS.lines().map(|line| line.split_once(' ').unwrap_or((line, "")));
            Arc::new(pairs.map(|(name, value)| (name, value.to_owned())).collect())
        });
        Self { values: Arc::clone(values), file: None }
    }
}

/// Why the server does not start. The messages are lines of its log.
#[derive(Debug, thiserror::Error)]
pub(super) enum ConfigError {
    #[error("# Fatal error, can't open config file '{file}': {error}")]
    Unreadable { file: String, error: Errno },
    #[error(
        "\n*** FATAL CONFIG FILE ERROR (Redis {VERSION}) ***\n\
         Reading the configuration file, at line {number}\n>>> '{text}'\n{reason}"
    )]
    Line { number: usize, text: String, reason: String },
}

/// A line of the config file, or an option of the command line.
struct Directive {
    number: usize,
    text: String,
    args: Vec<String>,
}

impl Directive {
    fn error(&self, reason: &str) -> ConfigError {
        ConfigError::Line {
            number: self.number,
            text: self.text.clone(),
            reason: reason.to_owned(),
        }
    }
}

pub(super) struct ParsedConfig {
    pub(super) settings: Settings,
    /// Directives that Redis does not know.
    pub(super) unknown: Vec<String>,
    /// Settings that podlab accepts but ignores.
    pub(super) ignored: Vec<&'static str>,
}

impl Settings {
    pub(crate) fn text(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    pub(crate) fn number(&self, name: &str) -> u64 {
        self.text(name).parse().unwrap_or(0)
    }

    pub(crate) fn is_on(&self, name: &str) -> bool {
        self.text(name) == "yes"
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.values.iter().map(|(name, value)| (*name, value.as_str()))
    }

    /// (seconds, minimum number of changes) pairs.
    pub(super) fn save_points(&self) -> Vec<(u64, u64)> {
        let numbers: Vec<u64> =
            self.text("save").split(' ').filter_map(|number| number.parse().ok()).collect();
        numbers.as_chunks::<2>().0.iter().map(|pair| (pair[0], pair[1])).collect()
    }

    /// Fails with Redis's message if the value is invalid. Unknown names are ignored.
    pub(super) fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let Some((name, default)) =
            Self::default().values.get_key_value(name).map(|(name, value)| (*name, value.clone()))
        else {
            return Ok(());
        };
        let value = normalize_value(name, &default, value)?;
        Arc::make_mut(&mut self.values).insert(name, value);
        Ok(())
    }

    /// The settings of a command line: the file that it names, then its options. `read` opens a
    /// file.
    pub(super) fn read(
        argv: &[String],
        read: impl FnOnce(&str) -> Result<Arc<Vec<u8>>, Errno>,
    ) -> Result<ParsedConfig, ConfigError> {
        let mut lines = Vec::new();
        let mut settings = Self::default();
        let mut options = argv.get(1..).unwrap_or_default();

        if let Some((file, rest)) =
            options.split_first().filter(|(first, _)| !first.starts_with('-'))
        {
            let bytes = read(file)
                .map_err(|error| ConfigError::Unreadable { file: file.clone(), error })?;
            lines = parse_file(&String::from_utf8_lossy(&bytes))?;
            settings.file = Some(file.clone());
            options = rest;
        }

        // Options count as further lines of the file, so they override it, and errors have line
        // numbers.
        let mut number = lines.last().map_or(1, |line| line.number + 1);
        for arg in options {
            match (arg.strip_prefix("--"), lines.last_mut()) {
                (Some(name), _) => {
                    number += 1;
                    lines.push(Directive {
                        number,
                        text: name.to_owned(),
                        args: vec![name.to_owned()],
                    });
                }
                (None, Some(line)) => {
                    line.text += &format!(" \"{arg}\"");
                    line.args.push(arg.clone());
                }
                (None, None) => {}
            }
        }

        settings.apply_lines(lines)
    }

    fn apply_lines(mut self, lines: Vec<Directive>) -> Result<ParsedConfig, ConfigError> {
        let mut unknown = Vec::new();
        let mut ignored = Vec::new();
        let mut saves = Vec::new();
        for line in lines {
            let Some((name, values)) = line.args.split_first() else { continue };
            let name = name.to_lowercase();
            let Some(name) = self.values.get_key_value(name.as_str()).map(|(name, _)| *name) else {
                unknown.push(line.text);
                continue;
            };

            let takes_many = ["save", "bind", "client-output-buffer-limit", "oom-score-adj-values"]
                .contains(&name);
            let value = match values {
                [] => return Err(line.error("wrong number of arguments")),
                [value] => value.clone(),
                _ if takes_many || name == "replicaof" || name == "slaveof" => values.join(" "),
                _ => return Err(line.error("wrong number of arguments")),
            };

            let value = if name == "save" {
                normalize_value(name, "", &value).map_err(|reason| line.error(&reason))?;
                // Each line adds a save point; an empty one clears them all.
                if value.is_empty() {
                    saves.clear()
                } else {
                    saves.push(value)
                }
                saves.join(" ")
            } else {
                value
            };

            self.set(name, &value).map_err(|reason| line.error(&reason))?;
            if !SUPPORTED.split(' ').any(|supported| supported == name) {
                ignored.push(name);
            }
        }
        Ok(ParsedConfig { settings: self, unknown, ignored })
    }
}

fn parse_file(text: &str) -> Result<Vec<Directive>, ConfigError> {
    let mut directives = Vec::new();
    for (line, number) in text.lines().map(str::trim).zip(1..) {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }

        let mut directive = Directive { number, text: line.to_owned(), args: Vec::new() };
        let args = split_args(line)
            .ok_or_else(|| directive.error("Unbalanced quotes in configuration line"))?;
        directive.args = args.iter().map(|arg| String::from_utf8_lossy(arg).into_owned()).collect();
        directives.push(directive);
    }
    Ok(directives)
}

/// Validates and normalizes a value. The setting's type is inferred from its default.
fn normalize_value(name: &str, default: &str, value: &str) -> Result<String, String> {
    if MEMORY_SETTINGS.split(' ').any(|memory| memory == name) {
        return parse_memory(value)
            .map(|bytes| bytes.to_string())
            .ok_or_else(|| "argument must be a memory value".into());
    }

    match (name, default) {
        ("save", _) => {
            let numbers: Vec<&str> = value.split(' ').filter(|arg| !arg.is_empty()).collect();
            let is_valid = numbers.len().is_multiple_of(2)
                && numbers.iter().all(|text| text.parse::<u32>().is_ok());
            if is_valid { Ok(numbers.join(" ")) } else { Err("Invalid save parameters".into()) }
        }
        ("maxmemory-policy", _) if !POLICIES.split(", ").any(|policy| policy == value) => {
            Err(format!("argument(s) must be one of the following: {POLICIES}"))
        }
        (_, "yes" | "no") if value != "yes" && value != "no" => {
            Err("argument must be 'yes' or 'no'".into())
        }
        (_, default)
            if parse_integer(default.as_bytes()).is_some()
                && parse_integer(value.as_bytes()).is_none() =>
        {
            Err("argument couldn't be parsed into an integer".into())
        }
        _ => Ok(value.to_owned()),
    }
}

/// Parses sizes such as `100mb`; one-letter units are powers of 1000. Source: `memtoull` in
/// `util.c`.
fn parse_memory(text: &str) -> Option<u64> {
    let text = text.to_lowercase();
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let unit = match &text[end..] {
        "" | "b" => 1,
        "k" => 1_000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return None,
    };
    text[..end].parse::<u64>().ok()?.checked_mul(unit)
}
