//! `journalctl`: chooses entries by unit, boot, time, priority and text, and follows the journal.
//!
//! Source: journalctl(1), systemd.time(7).

use regex::{Regex, RegexBuilder};

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::options::{Arg, Parser};
use podlab_model::time;

use super::{Entry, Format, Page, matches_pattern};
use crate::run::{Progress, Reply};
use crate::systemd::options::KnownOptions;
use crate::systemd::syntax::parse_span;

const HELP: &str = "\
journalctl [OPTIONS...]

  -u --unit=UNIT  -t --identifier=NAME  -p --priority=LEVEL  -g --grep=PATTERN
  -S --since=DATE  -U --until=DATE  -b --boot[=OFFSET]
  -n --lines[=N]  -e --pager-end  -f --follow  -r --reverse
  -o --output=short|short-iso|short-precise|cat  -x --catalog  -q --quiet
  -l --full  --no-pager  --utc

This is podlab's model of journalctl. It has the units kubelet, containerd and kube-proxy.
";

const OPTIONS: KnownOptions = KnownOptions {
    tool: "journalctl",
    modelled: "all boot catalog follow full grep help identifier lines no-pager output pager-end \
        priority quiet reverse since system unit until utc",
    others: "after-cursor case-sensitive cursor cursor-file directory disk-usage dmesg dump-catalog \
        facility field fields file flush force header image image-policy interval list-boots \
        list-catalog machine merge namespace new-id128 no-full no-hostname no-tail output-fields \
        relinquish-var root rotate setup-keys show-cursor smart-relinquish-var sync this-boot \
        truncate-newline update-catalog user user-unit vacuum-files vacuum-size vacuum-time verify \
        verify-key version",
    other_letters: "DFMNckm",
};
/// The real formats that podlab lacks.
const OTHER_FORMATS: &str = "export json json-pretty json-seq json-sse short-delta short-full \
    short-iso-precise short-monotonic short-unix verbose with-unit";
const PRIORITIES: [&str; 8] =
    ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];

/// What `-n` and `-f` show unless they are told; and `-e`.
const DEFAULT_LINES: usize = 10;
const PAGER_END_LINES: usize = 1_000;
const DAY: SimDuration = SimDuration::from_secs(86_400);

#[derive(Default)]
struct Query<'a> {
    units: Vec<&'a str>,
    identifiers: Vec<&'a str>,
    priority: Option<u8>,
    pattern: Option<Regex>,
    since: Option<SimTime>,
    until: Option<SimTime>,
    /// Counted from the first, which is 0.
    boot: Option<u64>,
    lines: Option<usize>,
    format: Format,
    explains: bool,
    follows: bool,
    is_reversed: bool,
    is_quiet: bool,
    wants_help: bool,
}

/// One call of `journalctl` on a machine.
pub(crate) struct Journalctl<'a> {
    pub(crate) machine: &'a str,
    /// Oldest first.
    pub(crate) entries: Vec<Entry>,
    pub(crate) boot: u64,
    pub(crate) now: SimTime,
}

impl Journalctl<'_> {
    pub(crate) fn run(
        mut self,
        args: &[String],
        started_at: SimTime,
        printed_until: Option<SimTime>,
    ) -> Reply {
        let query = match self.parse(args, started_at) {
            Ok(query) if query.wants_help => return Reply::done(HELP),
            Ok(query) => query,
            Err(error) => return Reply::failed(1, &error),
        };
        self.entries.retain(|entry| query.accepts(entry));

        // More entries may come in this millisecond, so a follower leaves it to its next round.
        let horizon = SimTime::ZERO + SimDuration::from_millis(self.now.as_micros() / 1_000);
        if query.follows {
            self.entries.retain(|entry| entry.at < horizon);
        }
        let skipped = if let Some(printed) = printed_until {
            self.entries.partition_point(|entry| entry.at < printed)
        } else {
            let lines =
                query.lines.or((query.follows && query.since.is_none()).then_some(DEFAULT_LINES));
            lines.map_or(0, |lines| self.entries.len().saturating_sub(lines))
        };

        let entries = &mut self.entries[skipped..];
        if query.is_reversed {
            entries.reverse();
        }
        let page = Page { machine: self.machine, format: query.format, explains: query.explains };
        let mut reply = Reply::done(page.print(entries));

        if query.follows {
            reply.next = Some(Progress::Following(horizon));
        } else if entries.is_empty() {
            reply.stdout += if query.is_quiet { "" } else { "-- No entries --\n" };
            reply.exit_code = i32::from(query.pattern.is_some());
        }
        reply
    }

    /// Relative times count from `start`.
    fn parse<'a>(&self, args: &'a [String], start: SimTime) -> Result<Query<'a>, String> {
        let mut query = Query::default();
        let mut goes_to_end = false;
        let mut names_boot = false;
        let mut parser = Parser::new(args);
        while let Some(arg) = parser.next() {
            let arg = OPTIONS.complete(arg)?;
            match arg {
                Arg::Short('u') | Arg::Long("unit") => query.units.push(value(&mut parser)?),
                Arg::Short('t') | Arg::Long("identifier") => {
                    query.identifiers.push(value(&mut parser)?);
                }
                Arg::Short('p') | Arg::Long("priority") => {
                    query.priority = Some(priority(value(&mut parser)?)?);
                }
                Arg::Short('g') | Arg::Long("grep") => {
                    query.pattern = Some(pattern(value(&mut parser)?)?);
                }
                Arg::Short('S') | Arg::Long("since") => {
                    query.since = Some(timestamp(value(&mut parser)?, start)?);
                }
                Arg::Short('U') | Arg::Long("until") => {
                    query.until = Some(timestamp(value(&mut parser)?, start)?);
                }
                Arg::Short('o') | Arg::Long("output") => {
                    query.format = format(value(&mut parser)?)?
                }
                Arg::Short('b') | Arg::Long("boot") => {
                    names_boot = true;
                    query.boot = match optional_number(&mut parser) {
                        Some("all") => None,
                        offset => Some(self.find_boot(offset)?),
                    };
                }
                Arg::Short('n') | Arg::Long("lines") => {
                    query.lines = Some(lines(optional_number(&mut parser))?);
                }
                Arg::Short('e') | Arg::Long("pager-end") => goes_to_end = true,
                Arg::Short('x') | Arg::Long("catalog") => query.explains = true,
                Arg::Short('f') | Arg::Long("follow") => query.follows = true,
                Arg::Short('r') | Arg::Long("reverse") => query.is_reversed = true,
                Arg::Short('q') | Arg::Long("quiet") => query.is_quiet = true,
                Arg::Short('h') | Arg::Long("help") => query.wants_help = true,
                // podlab never shortens a line or pages, and its machines keep UTC.
                Arg::Short('l' | 'a')
                | Arg::Long("full" | "all" | "no-pager" | "utc" | "system") => {}
                Arg::Operand(word) => match word.split_once('=') {
                    Some(("_SYSTEMD_UNIT", unit)) => query.units.push(unit),
                    Some(("SYSLOG_IDENTIFIER" | "_COMM", name)) => query.identifiers.push(name),
                    Some((field, _)) => {
                        return Err(format!(
                            "podlab's journalctl does not model the field {field}"
                        ));
                    }
                    None => return Err(format!("Failed to add match '{word}': Invalid argument")),
                },
                _ => return Err(OPTIONS.refusal(arg)),
            }
        }

        if query.since.zip(query.until).is_some_and(|(since, until)| since > until) {
            return Err("--since= must be before --until=.".to_owned());
        }
        if query.follows && query.is_reversed {
            return Err("Please specify either --reverse or --follow, not both.".to_owned());
        }
        if goes_to_end {
            query.lines.get_or_insert(PAGER_END_LINES);
            if !names_boot {
                query.boot = Some(self.boot);
            }
        }
        Ok(query)
    }

    /// 0 is this boot and -1 the one before; 1 is the first.
    fn find_boot(&self, offset: Option<&str>) -> Result<u64, String> {
        let text = offset.unwrap_or("0");
        let offset: i64 =
            text.parse().map_err(|_| format!("Failed to parse boot descriptor '{text}'"))?;
        let boot = match offset {
            ..=0 => self.boot.checked_add_signed(offset),
            _ => Some(offset.unsigned_abs() - 1).filter(|boot| *boot <= self.boot),
        };
        boot.ok_or_else(|| {
            format!(
                "Data from the specified boot ({offset:+}) is not available: No such boot ID in journal"
            )
        })
    }
}

impl Query<'_> {
    fn accepts(&self, entry: &Entry) -> bool {
        let message = &entry.message;
        let unit = message.unit.to_string();
        let mut units = self.units.iter();

        (self.units.is_empty()
            || units.any(|name| *name == message.unit.name() || matches_pattern(name, &unit)))
            && (self.identifiers.is_empty() || self.identifiers.contains(&&*message.identifier))
            && self.priority.is_none_or(|priority| message.priority <= priority)
            && self.since.is_none_or(|since| entry.at >= since)
            && self.until.is_none_or(|until| entry.at <= until)
            && self.boot.is_none_or(|boot| entry.boot == boot)
            && self.pattern.as_ref().is_none_or(|pattern| pattern.is_match(&entry.text()))
    }
}

fn value<'a>(parser: &mut Parser<'a>) -> Result<&'a str, String> {
    parser.value().map_err(|error| format!("journalctl: {error}"))
}

/// The value of `-n` or `-b`, which take the next word only if that can be one.
fn optional_number<'a>(parser: &mut Parser<'a>) -> Option<&'a str> {
    let next = parser.rest().first();
    let is_number = next.is_some_and(|word| word == "all" || word.parse::<i64>().is_ok());
    parser.optional_value().or_else(|| if is_number { parser.next_word() } else { None })
}

fn lines(text: Option<&str>) -> Result<usize, String> {
    match text {
        None => Ok(DEFAULT_LINES),
        Some("all") => Ok(usize::MAX),
        Some(text) if text.starts_with('+') => {
            Err(format!("podlab's journalctl does not model --lines={text}"))
        }
        Some(text) => text.parse().map_err(|_| format!("Failed to parse --lines='{text}'.")),
    }
}

fn priority(text: &str) -> Result<u8, String> {
    if text.contains("..") {
        return Err("podlab's journalctl does not model ranges of priorities".to_owned());
    }
    let mut levels = (0_u8..).zip(PRIORITIES);
    let found = levels.find(|(number, name)| *name == text || number.to_string() == text);
    found.map(|(number, _)| number).ok_or_else(|| format!("Unknown log level {text}"))
}

/// A pattern without capitals ignores case.
fn pattern(text: &str) -> Result<Regex, String> {
    let ignores_case = !text.contains(char::is_uppercase);
    let built = RegexBuilder::new(text).case_insensitive(ignores_case).build();
    built.map_err(|error| format!("Bad pattern \"{text}\": {error}"))
}

fn format(text: &str) -> Result<Format, String> {
    match text {
        "short" => Ok(Format::Short),
        "short-iso" => Ok(Format::ShortIso),
        "short-precise" => Ok(Format::ShortPrecise),
        "cat" => Ok(Format::Cat),
        _ if OTHER_FORMATS.split(' ').any(|other| other == text) => {
            Err(format!("podlab's journalctl does not model --output={text}"))
        }
        _ => Err(format!("Unknown output format '{text}'.")),
    }
}

fn timestamp(text: &str, now: SimTime) -> Result<SimTime, String> {
    parse_timestamp(text.trim().trim_end_matches(" UTC"), now)
        .ok_or_else(|| format!("Failed to parse timestamp: {text}"))
}

/// `5 min ago`, `-1h`, `today`, `08:05` or `2026-01-05 08:05:30`.
fn parse_timestamp(text: &str, now: SimTime) -> Option<SimTime> {
    if let Some(span) = text.strip_suffix(" ago").or(text.strip_prefix('-')) {
        return Some(now.saturating_sub(parse_span(span)?));
    }
    if let Some(span) = text.strip_prefix('+') {
        return Some(now + parse_span(span)?);
    }

    let (date, clock) = match text {
        "now" => return Some(now),
        "today" => (date_of(now), "00:00"),
        "yesterday" => (date_of(now.saturating_sub(DAY)), "00:00"),
        "tomorrow" => (date_of(now + DAY), "00:00"),
        _ => match text.split_once([' ', 'T']) {
            Some((date, clock)) => (date.to_owned(), clock.trim_end_matches('Z')),
            None if text.contains(':') => (date_of(now), text),
            None => (text.to_owned(), "00:00"),
        },
    };
    format!("{date}T{clock}Z").parse().ok().map(time::sim_time)
}

fn date_of(at: SimTime) -> String {
    time::timestamp(at).strftime("%Y-%m-%d").to_string()
}
