//! The lines of an attempt.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Not;
use std::sync::Arc;

use podlab_engine::hex;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

use podlab_cluster::Input;
use podlab_engine::SimDuration;
use podlab_scenario::Scenario;
use podlab_scenario::class_exam::is_class_exam;

use super::key_run::{RunError, RunLine};
use super::recorded::GoalEntry;

pub const FORMAT: &str = "podlab.dev/attempt";
/// Each version only adds to the one before, so the earlier ones are read as they are.
pub(crate) const VERSION: u32 = 3;
/// A run of keys is much smaller on disk than in memory, so the size of a file is not limit enough.
pub const ENTRIES_MAX: usize = 2_000_000;
/// The longest attempt that is read. It is far more than other files may have, since an attempt
/// holds downloads and every version of the learner's own files.
pub const BYTES_MAX: usize = 1 << 30;

pub(super) type Files = Arc<BTreeMap<String, String>>;

/// The first line.
#[derive(Clone, Serialize, Deserialize)]
pub struct Header {
    pub(super) format: String,
    pub(super) version: u32,
    pub podlab: String,
    pub seed: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub class: Option<ClassRecord>,
    /// Whether it was played as a [class's exam](podlab_scenario::class_exam). That holds for any
    /// text of the exam that it is replayed with.
    #[serde(default, rename = "classExam", skip_serializing_if = "Not::not")]
    pub(super) is_class_exam: bool,
    pub source: Arc<str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) sha256: Option<String>,
    /// See [`Scenario::ignored_files`].
    #[serde(rename = "ignoredFiles", skip_serializing_if = "Option::is_none")]
    pub(super) ignored_files: Option<Vec<String>>,
    pub scenario: Arc<str>,
}

/// What the server of a class has seen itself. A rewind removes hints and answers from the inputs,
/// but not from here.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ClassRecord {
    pub person: String,
    /// How many hints were handed out, by step.
    pub hints: BTreeMap<usize, usize>,
    /// The option that was chosen first, by step.
    pub answers: BTreeMap<usize, usize>,
}

/// Every other line, or one key of a run.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Entry {
    /// Since the learner's arrival.
    pub at: SimDuration,
    /// The learner's files from here on. The inputs leave them out, since they rarely change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub files: Option<Files>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub input: Option<Input>,
    /// The goals whose result has changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub goals: Vec<GoalEntry>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub paused: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<usize>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub finished: bool,
    /// The fingerprint of everything before `at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub history: Option<u32>,
}

/// Where an attempt says that it stands. It is good enough for a menu; grades come from a replay.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Summary {
    pub at: SimDuration,
    /// From 0.
    pub step: usize,
    pub finished: bool,
}

/// Why a line is not the header of an attempt.
#[derive(Debug, thiserror::Error)]
pub(super) enum HeaderError {
    #[error("this is not a podlab attempt")]
    NoAttempt,
    #[error("an attempt of version {0} needs a newer podlab")]
    Version(Value),
    #[error(transparent)]
    Fields(#[from] serde_json::Error),
    #[error("the scenario does not match its hash; the file was changed after podlab wrote it")]
    Changed,
}

/// Why a line is not an entry. The message begins with the number of the line.
#[derive(Debug, thiserror::Error)]
pub(super) enum EntryError {
    #[error("{0}: damaged line: {1}")]
    Damaged(usize, serde_json::Error),
    #[error("{0}: damaged line: {1}")]
    DamagedRun(usize, RunError),
    #[error("{0}: `at` is earlier than in the line before")]
    OutOfOrder(usize),
    #[error("{0}: an attempt can contain at most {ENTRIES_MAX} inputs")]
    TooMany(usize),
}

impl Header {
    #[must_use]
    pub fn new(scenario: &Scenario, seed: u64) -> Self {
        Self {
            format: FORMAT.to_owned(),
            version: VERSION,
            podlab: env!("CARGO_PKG_VERSION").to_owned(),
            seed,
            class: None,
            is_class_exam: is_class_exam(scenario),
            // Attempts are handed in, and folders tell of the learner's computer.
            source: scenario.source.rsplit(['/', '\\']).next().unwrap_or_default().into(),
            sha256: Some(scenario_hash(&scenario.text)),
            // An empty list says that the scenario's Secrets are its author's own.
            ignored_files: scenario
                .ignored_files
                .clone()
                .filter(|files| !files.is_empty() || !scenario.custom_secrets().is_empty()),
            scenario: Arc::clone(&scenario.text),
        }
    }

    pub(super) fn parse(line: &str) -> Result<Self, HeaderError> {
        let value =
            serde_json::from_str::<Value>(line).ok().filter(|value| value["format"] == FORMAT);
        let value = value.ok_or(HeaderError::NoAttempt)?;
        // Checked before decoding, since another version may have other fields.
        if !(1..=VERSION).any(|version| value["version"] == version) {
            return Err(HeaderError::Version(value["version"].clone()));
        }

        let header = Self::deserialize(value)?;
        if header.sha256.as_ref().is_some_and(|hash| *hash != scenario_hash(&header.scenario)) {
            return Err(HeaderError::Changed);
        }

        Ok(header)
    }

    #[must_use]
    pub fn line(&self) -> String {
        json_line(self)
    }
}

/// The header of an attempt that a seat has played without the goals of its scenario.
#[must_use]
pub fn of_class_exam(header: Header) -> Header {
    Header { is_class_exam: true, ..header }
}

impl Entry {
    pub(super) fn parse_all(
        lines: &str,
        first_number: usize,
    ) -> Result<VecDeque<Self>, EntryError> {
        let mut entries = VecDeque::<Self>::new();
        for (line, number) in
            lines.lines().zip(first_number..).filter(|(line, _)| !line.trim().is_empty())
        {
            for entry in Self::parse_line(line, number)? {
                if entries.back().is_some_and(|before| entry.at < before.at) {
                    return Err(EntryError::OutOfOrder(number));
                }
                entries.push_back(entry);
            }

            if entries.len() > ENTRIES_MAX {
                return Err(EntryError::TooMany(number));
            }
        }

        Ok(entries)
    }

    fn parse_line(line: &str, number: usize) -> Result<Vec<Self>, EntryError> {
        let error = match serde_json::from_str(line) {
            Ok(entry) => return Ok(vec![entry]),
            Err(error) => error,
        };

        match serde_json::from_str::<RunLine>(line) {
            Ok(run) => run.into_entries().map_err(|error| EntryError::DamagedRun(number, error)),
            Err(of_run) if line.contains("\"keyRun\"") => Err(EntryError::Damaged(number, of_run)),
            Err(_) => Err(EntryError::Damaged(number, error)),
        }
    }

    /// Whether it has the fields that are read from the last line only.
    pub(super) fn is_clock(&self) -> bool {
        self.paused || self.step.is_some() || self.finished
    }

    pub(super) fn line(&self) -> String {
        json_line(self)
    }

    pub(super) fn lines<'e>(entries: impl IntoIterator<Item = &'e Self>) -> String {
        let entries: Vec<&Self> = entries.into_iter().collect();
        let mut rest = &entries[..];

        let mut lines = String::new();
        while let Some(first) = rest.first() {
            let (line, count) = match RunLine::leading(rest) {
                Some((run, count)) => (json_line(&run), count),
                None => (first.line(), 1),
            };
            lines += &line;
            rest = &rest[count..];
        }
        lines
    }
}

fn json_line(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings or numbers") + "\n"
}

impl Summary {
    /// Reads the last line.
    #[must_use]
    pub fn of(text: &str) -> Option<Self> {
        serde_json::from_str(text.trim_end().lines().next_back()?).ok()
    }
}

/// SHA-256 of a scenario file, whatever its line ends and byte order mark.
#[must_use]
pub fn scenario_hash(text: &str) -> String {
    hex::encode(&Sha256::digest(text.trim_start_matches('\u{feff}').replace("\r\n", "\n")))
}

/// The text without a last line that a crash or a full disk has cut short.
#[must_use]
pub fn complete_lines(text: &str) -> &str {
    match text.rsplit_once('\n') {
        Some((before, last)) if serde_json::from_str::<Value>(last).is_err() => {
            &text[..=before.len()]
        }
        _ => text,
    }
}
