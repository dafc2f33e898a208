//! A session as text, and its replay. `docs/attempts.md` describes the format.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_cluster::Input;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::{Scenario, load};

use super::session::{Session, SessionError};

const FORMAT: &str = "podlab.dev/attempt";
const VERSION: u32 = 1;
/// The simulated time of one [`Replay::advance`].
const REPLAY_SLICE: SimDuration = SimDuration::from_secs(10);

type Files = Arc<BTreeMap<String, String>>;

/// The first line.
#[derive(Serialize, Deserialize)]
struct Header {
    format: String,
    version: u32,
    podlab: String,
    seed: u64,
    source: Arc<str>,
    scenario: Arc<str>,
}

/// Every other line.
#[derive(Default, Serialize, Deserialize)]
struct Entry {
    /// Since the learner's arrival.
    at: SimDuration,
    /// The learner's files from here on. The inputs leave them out, since they rarely change.
    #[serde(skip_serializing_if = "Option::is_none")]
    files: Option<Files>,
    #[serde(skip_serializing_if = "Option::is_none")]
    input: Option<Input>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    paused: bool,
}

/// What gives a session again: its scenario, its seed and the learner's inputs.
pub struct Attempt {
    scenario: Arc<Scenario>,
    seed: u64,
    entries: VecDeque<Entry>,
}

impl Session {
    /// The text that [`Attempt::parse`] reads.
    #[must_use]
    pub fn attempt_text(&self) -> String {
        let mut text = json_line(&Header {
            format: FORMAT.to_owned(),
            version: VERSION,
            podlab: env!("CARGO_PKG_VERSION").to_owned(),
            seed: self.seed,
            source: Arc::clone(&self.scenario.source),
            scenario: Arc::clone(&self.scenario.text),
        });
        let mut known = Arc::new(self.scenario.files().clone());
        let mut if_changed =
            |files: Files| (std::mem::replace(&mut known, Arc::clone(&files)) != files).then_some(files);
        for entry in self.learner_inputs() {
            let mut input = entry.input.clone();
            let files = match &mut input {
                Input::Kubectl { files, .. } | Input::AtTerminal { files, .. } => if_changed(std::mem::take(files)),
                _ => None,
            };
            text +=
                &json_line(&Entry { at: entry.at.since(self.arrived_at()), files, input: Some(input), paused: false });
        }
        let (at, files) = (self.present().since(self.arrived_at()), if_changed(Arc::clone(&self.files)));
        text + &json_line(&Entry { at, files, input: None, paused: self.pace.is_paused() })
    }
}

fn json_line(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings") + "\n"
}

impl Attempt {
    /// An attempt in which nothing was done yet.
    #[must_use]
    pub fn new(scenario: Arc<Scenario>, seed: u64) -> Self {
        Self { scenario, seed, entries: VecDeque::new() }
    }

    /// # Errors
    /// A message that begins with `file` and the line.
    pub fn parse(file: &str, text: &str) -> Result<Self, String> {
        let mut lines =
            text.trim_start_matches('\u{feff}').lines().zip(1..).filter(|(line, _)| !line.trim().is_empty());
        let first = lines.next().and_then(|(line, _)| serde_json::from_str::<serde_json::Value>(line).ok());
        let first =
            first.filter(|first| first["format"] == FORMAT).ok_or(format!("{file}:1: this is no attempt of podlab"))?;
        if first["version"] != VERSION {
            return Err(format!("{file}:1: an attempt of version {} needs a newer podlab", first["version"]));
        }
        let header = Header::deserialize(first).map_err(|error| format!("{file}:1: {error}"))?;
        let scenario = load(&header.source, &header.scenario).map_err(|error| format!("{file}:1: {error}"))?;
        let mut attempt = Self::new(Arc::new(scenario), header.seed);
        for (line, number) in lines {
            let entry: Entry =
                serde_json::from_str(line).map_err(|error| format!("{file}:{number}: damaged line: {error}"))?;
            if entry.at < attempt.duration() {
                return Err(format!("{file}:{number}: `at` is earlier than in the line before"));
            }
            attempt.entries.push_back(entry);
        }
        Ok(attempt)
    }

    #[must_use]
    pub fn duration(&self) -> SimDuration {
        self.entries.back().map_or(SimDuration::ZERO, |entry| entry.at)
    }

    /// Lets the attempt end at `at`, paused. Inputs from then on are dropped; the learner's files stay, as in a rewind.
    pub fn pause_at(&mut self, at: SimDuration) {
        let files = self.entries.iter().rev().find_map(|entry| entry.files.clone());
        self.entries.retain(|entry| entry.at < at);
        self.entries.push_back(Entry { at, files, input: None, paused: true });
    }

    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn replay(self) -> Result<Replay, SessionError> {
        let duration = self.duration();
        let session = Session::open(self.scenario, self.seed)?;
        Ok(Replay { files: Arc::clone(&session.files), session, entries: self.entries, duration })
    }
}

/// An attempt on its way to a session. It advances in slices, so that the caller can show progress.
pub struct Replay {
    session: Session,
    entries: VecDeque<Entry>,
    files: Files,
    duration: SimDuration,
}

impl Replay {
    /// Replays a slice; returns whether there is more.
    pub fn advance(&mut self) -> bool {
        let until = self.elapsed() + REPLAY_SLICE;
        while let Some(entry) = self.entries.pop_front_if(|entry| entry.at <= until) {
            self.apply(entry);
        }
        if !self.entries.is_empty() {
            self.session.advance(self.instant(until));
        }
        !self.entries.is_empty()
    }

    #[must_use]
    pub fn percent(&self) -> u64 {
        (self.elapsed().as_micros() * 100).checked_div(self.duration.as_micros()).unwrap_or(100)
    }

    #[must_use]
    pub fn finish(mut self) -> Session {
        while self.advance() {}
        self.session
    }

    fn elapsed(&self) -> SimDuration {
        self.session.present().since(self.session.arrived_at())
    }

    fn instant(&self, elapsed: SimDuration) -> SimTime {
        self.session.arrived_at() + elapsed
    }

    fn apply(&mut self, entry: Entry) {
        self.session.advance(self.instant(entry.at));
        let session = &mut self.session;
        if let Some(files) = entry.files {
            self.files = files;
        }
        session.files = Arc::clone(&self.files);
        if entry.paused {
            session.pace.pause();
        }
        let Some(mut input) = entry.input else { return };
        match &mut input {
            Input::Kubectl { invocation, files, .. } | Input::AtTerminal { invocation, files, .. } => {
                *files = Arc::clone(&self.files);
                session.next_invocation = invocation.saturating_add(1);
            }
            Input::Api { call, .. } => session.next_call = *call,
            _ => {}
        }
        session.submit(input);
    }
}
