//! The journal of a machine's services, and how its entries are printed.

pub(super) mod journalctl;

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_kubelet::log::Line;
use podlab_machine::fs::path;
use podlab_model::{klog, time};

use super::systemd::unit_file::UnitFile;
use super::systemd::{Unit, title};

const ENTRIES_MAX: usize = 300;
/// How far back an equal message is looked for, to share its text.
const LOOK_BACK: usize = 8;
/// The longest wait between a kubelet's retries, which podlab's makes more often. Source:
/// `registerWithAPIServer`.
const REPEAT_AFTER: SimDuration = SimDuration::from_secs(7);

/// The priorities of syslog. All that a service writes to its output is `INFO`, errors too.
const ERROR: u8 = 3;
const WARNING: u8 = 4;
const NOTICE: u8 = 5;
const INFO: u8 = 6;

/// The newest entries.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    entries: VecDeque<Entry>,
    /// The number of reboots.
    boot: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) at: SimTime,
    pub(super) boot: u64,
    pub(super) message: Arc<Message>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) unit: Unit,
    /// The name of the process that has written it.
    identifier: String,
    pid: u32,
    priority: u8,
    /// The letter and the source of a line of klog.
    header: Option<(char, &'static str)>,
    text: String,
    explanation: Option<Explanation>,
}

/// A message that systemd's catalogue explains, for `journalctl -x`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Explanation {
    Started,
    Stopping,
    Stopped,
    Succeeded,
    ProcessExited(i32),
    Failed(&'static str),
    RestartScheduled,
}

impl Message {
    pub(super) fn of_process(unit: Unit, pid: u32, text: String) -> Self {
        let identifier = unit.name().to_owned();
        Self { unit, identifier, pid, priority: INFO, header: None, text, explanation: None }
    }

    pub(super) fn of_kubelet(pid: u32, line: Line) -> Self {
        let letter = if line.is_error { 'E' } else { 'I' };
        let header = (!line.source.is_empty()).then_some((letter, line.source));
        Self { header, ..Self::of_process(Unit::Kubelet, pid, line.text) }
    }

    pub(super) fn of_systemd(unit: Unit, text: String, explanation: Option<Explanation>) -> Self {
        let priority = match explanation {
            None | Some(Explanation::Failed(_)) => WARNING,
            Some(Explanation::ProcessExited(_)) => NOTICE,
            Some(_) => INFO,
        };
        let identifier = "systemd".to_owned();
        Self { identifier, priority, explanation, ..Self::of_process(unit, 1, text) }
    }

    /// From the process that was to become `program`.
    pub(super) fn of_executor(unit: Unit, pid: u32, program: &str, text: String) -> Self {
        let identifier = format!("({})", path::base_name(program));
        Self { identifier, priority: ERROR, ..Self::of_process(unit, pid, text) }
    }

    pub(super) fn started(unit: Unit, file: &UnitFile) -> Self {
        Self::of_systemd(
            unit,
            format!("Started {}.", title(unit, file)),
            Some(Explanation::Started),
        )
    }
}

impl Journal {
    pub(super) fn begin_boot(&mut self, boot: u64) {
        // Nothing has run before the first.
        if boot == 0 {
            self.entries.clear();
        }
        self.boot = boot;
    }

    pub(super) fn boot(&self) -> u64 {
        self.boot
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter()
    }

    fn recent(&self, message: &Message) -> Option<&Entry> {
        self.entries.iter().rev().take(LOOK_BACK).find(|entry| *entry.message == *message)
    }

    pub(super) fn push(&mut self, at: SimTime, message: Message) {
        let shared = self.recent(&message).map(|entry| Arc::clone(&entry.message));
        if self.entries.len() == ENTRIES_MAX {
            self.entries.pop_front();
        }
        let message = shared.unwrap_or_else(|| Arc::new(message));
        self.entries.push_back(Entry { at, boot: self.boot, message });
    }

    pub(super) fn push_unless_recent(&mut self, at: SimTime, message: Message) {
        if self.recent(&message).is_none_or(|entry| at.since(entry.at) >= REPEAT_AFTER) {
            self.push(at, message);
        }
    }
}

impl Entry {
    /// The field `MESSAGE`.
    fn text(&self) -> String {
        let message = &self.message;
        let Some((letter, source)) = message.header else { return message.text.clone() };
        klog::line(letter, self.at, message.pid, source, &message.text)
    }
}

/// `journalctl -o`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Format {
    #[default]
    Short,
    ShortIso,
    ShortPrecise,
    Cat,
}

/// How entries are printed.
pub(super) struct Page<'a> {
    pub(super) machine: &'a str,
    pub(super) format: Format,
    pub(super) explains: bool,
}

impl Page<'_> {
    pub(super) fn print(&self, entries: &[Entry]) -> String {
        let mut text = String::new();
        let mut boot = entries.first().map(|entry| entry.boot);
        for entry in entries {
            if boot.replace(entry.boot) != Some(entry.boot) && self.format != Format::Cat {
                let id = podlab_kubelet::boot_id(self.machine, entry.boot).replace('-', "");
                text += &format!("-- Boot {id} --\n");
            }

            text += &format!("{}{}\n", self.prefix(entry), entry.text());
            if let Some(explanation) = entry.message.explanation.filter(|_| self.explains) {
                text += &explanation.text(entry.message.unit);
            }
        }
        text
    }

    fn prefix(&self, entry: &Entry) -> String {
        let time = time::timestamp(entry.at).strftime(match self.format {
            Format::Short => "%b %d %H:%M:%S",
            Format::ShortIso => "%Y-%m-%dT%H:%M:%S+00:00",
            Format::ShortPrecise => "%b %d %H:%M:%S%.6f",
            Format::Cat => return String::new(),
        });
        format!("{time} {} {}[{}]: ", self.machine, entry.message.identifier, entry.message.pid)
    }
}

impl Explanation {
    /// Source: systemd's message catalogue. The numbers of jobs are left out.
    fn text(self, unit: Unit) -> String {
        let (subject, body) = match self {
            Self::Started => job(unit, "start", "has finished successfully"),
            Self::Stopping => job(unit, "stop", "has begun execution"),
            Self::Stopped => job(unit, "stop", "has finished"),
            Self::Succeeded => (
                "Unit succeeded".to_owned(),
                format!("The unit {unit} has successfully entered the 'dead' state."),
            ),
            Self::ProcessExited(code) => (
                "Unit process exited".to_owned(),
                format!(
                    "An ExecStart= process belonging to unit {unit} has exited.\n\n\
                     The process' exit code is 'exited' and its exit status is {code}."
                ),
            ),
            Self::Failed(result) => (
                "Unit failed".to_owned(),
                format!("The unit {unit} has entered the 'failed' state with result '{result}'."),
            ),
            Self::RestartScheduled => (
                "Automatic restarting of a unit has been scheduled".to_owned(),
                format!(
                    "Automatic restarting of the unit {unit} has been scheduled, as the result for\n\
                     the configured Restart= setting for the unit."
                ),
            ),
        };

        let text = format!(
            "Subject: {subject}\nDefined-By: systemd\nSupport: http://www.ubuntu.com/support\n\n{body}"
        );
        text.lines().flat_map(|line| ["░░ ", line, "\n"]).collect()
    }
}

/// The subject and the text about a job.
fn job(unit: Unit, kind: &str, progress: &str) -> (String, String) {
    let subject = format!("A {kind} job for unit {unit} {progress}");
    let body = format!("{subject}.");
    (subject, body)
}

/// Whether a name fits a pattern in which `*` stands for anything.
pub(super) fn matches_pattern(pattern: &str, name: &str) -> bool {
    let Some((first, others)) = pattern.split_once('*') else { return pattern == name };
    let (middle, last) = others.rsplit_once('*').unwrap_or(("", others));
    let mut rest = name.strip_circumfix(first, last);
    for part in middle.split('*') {
        rest = rest.and_then(|rest| Some(&rest[rest.find(part)? + part.len()..]));
    }
    rest.is_some()
}
