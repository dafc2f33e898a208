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

const FORMAT: &str = "podlab.dev/attempt";
/// Version 2 adds the inputs of the workstation, so it reads version 1 as it is.
const VERSION: u32 = 2;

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
    pub source: Arc<str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) sha256: Option<String>,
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

/// Every other line.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Entry {
    /// Since the learner's arrival.
    pub at: SimDuration,
    /// The learner's files from here on. The inputs leave them out, since they rarely change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub files: Option<Files>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub input: Option<Input>,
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
    #[error("this is no attempt of podlab")]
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
    #[error("{0}: `at` is earlier than in the line before")]
    OutOfOrder(usize),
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
            // Attempts are handed in, and folders tell of the learner's computer.
            source: scenario.source.rsplit(['/', '\\']).next().unwrap_or_default().into(),
            sha256: Some(scenario_hash(&scenario.text)),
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
        serde_json::to_string(self).expect("all keys are strings or numbers") + "\n"
    }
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
            let entry: Self =
                serde_json::from_str(line).map_err(|error| EntryError::Damaged(number, error))?;

            if entries.back().is_some_and(|before| entry.at < before.at) {
                return Err(EntryError::OutOfOrder(number));
            }
            entries.push_back(entry);
        }

        Ok(entries)
    }

    pub(super) fn line(&self) -> String {
        serde_json::to_string(self).expect("all keys are strings") + "\n"
    }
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
