//! A session as text: written as it happens by a [`Recorder`], read as an [`Attempt`], and played
//! again by a [`Replay`]. `docs/reference/formats.md` describes the format.

mod crash;
mod fingerprint;
mod format;
mod key_run;
mod lines;
mod own_files;
mod recorded;
mod recorder;
mod renamed_pods;
mod replay;
mod store;

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_cluster::Input;
use podlab_engine::SimDuration;
use podlab_scenario::class_exam::is_class_exam;
use podlab_scenario::{Scenario, load_stored};

pub use crash::{Crash, Position, Recovery, TakenInput, Witness, text_up_to_crash};
use format::Entry;
pub(crate) use format::VERSION;
pub use format::{
    BYTES_MAX, ClassRecord, ENTRIES_MAX, FORMAT, Header, Summary, complete_lines, of_class_exam,
    scenario_hash,
};
pub use lines::{HandIn, WorkWatch, last_work, with_key_runs, without_last_input};
pub use own_files::{OwnFile, own_files};
pub use recorded::{RecordedGoal, RecordedResult};
pub use recorder::{Change, Recorder};
pub use renamed_pods::TypingAlong;
pub use replay::Replay;
pub use store::{AttemptStore, Ending};

/// All that is needed to replay a session: its scenario, its seed and the learner's inputs.
pub struct Attempt {
    pub header: Header,
    /// The scenario in the header, unless the inputs are to be played in another one.
    pub scenario: Arc<Scenario>,
    entries: VecDeque<Entry>,
}

impl Attempt {
    /// An attempt in which nothing was done yet.
    #[must_use]
    pub fn new(scenario: Arc<Scenario>, seed: u64) -> Self {
        Self { header: Header::new(&scenario, seed), scenario, entries: VecDeque::new() }
    }

    /// # Errors
    /// A message that begins with `file` and the line.
    pub fn parse(file: &str, text: &str) -> Result<Self, String> {
        let text = text.trim_start_matches('\u{feff}');
        // Blank lines may come first, and errors have to count them.
        let start = text.len() - text.trim_start().len();
        let (first, rest) = text[start..].split_once('\n').unwrap_or((text, ""));
        let number = 1 + text[..start].matches('\n').count();

        let mut header =
            Header::parse(first).map_err(|error| format!("{file}:{number}: {error}"))?;
        let mut scenario = load_stored(&header.source, &header.scenario)
            .map_err(|error| format!("{file}:{number}: {error}"))?;
        scenario.ignored_files.clone_from(&header.ignored_files);
        let entries =
            Entry::parse_all(rest, number + 1).map_err(|error| format!("{file}:{error}"))?;

        // Versions only add to the format, so what is written from here on is of the current one.
        header.version = VERSION;
        // The header of an older class exam has only the label in its text.
        header.is_class_exam |= is_class_exam(&scenario);
        Ok(Self { header, scenario: Arc::new(scenario), entries })
    }

    #[must_use]
    pub fn duration(&self) -> SimDuration {
        self.entries.back().map_or(SimDuration::ZERO, |entry| entry.at)
    }

    pub fn inputs(&self) -> impl Iterator<Item = &Input> {
        self.entries.iter().filter_map(|entry| entry.input.as_ref())
    }

    /// Every version of the files that are stored beside the inputs, as version 1 did it.
    pub fn stored_files(&self) -> impl Iterator<Item = (&String, &String)> {
        self.entries.iter().filter_map(|entry| entry.files.as_deref()).flatten()
    }

    /// Lets the attempt end at `at`, paused. Inputs from then on are dropped; the learner's files
    /// stay, as in a rewind.
    pub fn pause_at(&mut self, at: SimDuration) {
        let files = self.entries.iter().rev().find_map(|entry| entry.files.clone());
        self.entries.retain(|entry| entry.at < at);
        self.entries.push_back(Entry { at, files, paused: true, ..Entry::default() });
    }

    /// The lines after the first, without those that only say that time has passed.
    #[must_use]
    pub fn lines(&self) -> String {
        // The last line stays in any case: it says where the attempt ends.
        let kept = self.entries.iter().zip(1..).filter(|(entry, number)| {
            let has_news =
                entry.input.is_some() || entry.files.is_some() || !entry.goals.is_empty();
            has_news || *number == self.entries.len()
        });
        Entry::lines(kept.map(|(entry, _)| entry))
    }

    /// The text to share: without the learner's name, the name of the scenario's file, and
    /// what clients tell of themselves.
    #[must_use]
    pub fn into_anonymous_text(mut self) -> String {
        for input in self.entries.iter_mut().filter_map(|entry| entry.input.as_mut()) {
            match input {
                Input::Api { request, .. } => {
                    // What follows the name tells of the version and the operating system.
                    request.agent = request.agent.split('/').next().unwrap_or_default().into()
                }
                Input::Forward { request: Some(request), .. } => {
                    request.headers.retain(|(name, _)| {
                        ["host", "accept", "content-type"].contains(&name.as_str())
                    });
                }
                _ => {}
            }
        }

        let source = format!("{}.yaml", self.scenario.name()).into();
        Header { source, class: None, ..self.header.clone() }.line() + &self.lines()
    }

    /// Whether the app wrote a file with this name to the workstation during an attempt.
    #[must_use]
    pub fn writes_file(&self, file: &str) -> bool {
        self.entries.iter().any(|entry| matches!(&entry.input, Some(Input::WriteFile { name, .. }) if name.rsplit('/').next() == Some(file)))
    }
}
