//! Attempts that have ended podlab: where that happened, the text that makes it happen again, and
//! where to go on.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_cluster::Input;
use podlab_engine::{SimDuration, SimTime};

use super::format::{Entry, Summary, complete_lines};
use super::recorder::take_files_and_cookies;
use super::{Attempt, Replay};
use crate::note::Note;
use crate::session::Session;

/// How far an attempt goes back from a crash that no input came before.
const STEP_BACK: SimDuration = SimDuration::from_secs(10);

/// How far a session has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    /// Since the learner's arrival.
    pub at: SimDuration,
    /// How many of the learner's inputs it has taken.
    pub inputs: usize,
}

/// A listener that is told what a session is about to do.
/// After a crash the session itself cannot be asked.
pub trait Witness: Send + Sync {
    fn heads_for(&self, position: Position);

    fn takes(&self, input: TakenInput);
}

/// An input of the learner.
pub struct TakenInput {
    at: SimDuration,
    input: Input,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Crash {
    pub position: Position,
    /// How often in a row going back has not helped: the crash came again at the same instant.
    pub repeats: u32,
}

/// Where an attempt stands after [`Attempt::go_back_before`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    BeforeInput,
    /// The learner had done nothing yet, so the scenario led to the crash.
    BeforeCrash,
}

impl Attempt {
    /// Lets the attempt end, paused, just before the last input that came before a crash. A crash
    /// can come long after its cause, so each repeat drops twice as many inputs. The learner's
    /// files stay, as in a rewind.
    pub fn go_back_before(&mut self, crash: Crash) -> Recovery {
        let inputs: Vec<(usize, &Input)> = self
            .entries
            .iter()
            .enumerate()
            .filter_map(|(index, entry)| Some((index, entry.input.as_ref()?)))
            .collect();

        // The keys of a line count as one input, or the line would wait at the prompt.
        let mut suspects = Vec::new();
        let mut is_within_line = false;
        for (index, input) in inputs.iter().take(crash.position.inputs) {
            let keys = match input {
                Input::Keys { bytes, .. } => Some(bytes),
                _ if Note::of(input).is_some_and(|note| !matches!(note, Note::Action(_))) => {
                    continue;
                }
                _ => None,
            };
            if !is_within_line || keys.is_none() {
                suspects.push(*index);
            }
            is_within_line = keys.is_some_and(|bytes| !bytes.ends_with(b"\r"));
        }

        // The last input has crashed before it was saved: its place is at the end.
        if crash.position.inputs > inputs.len() && !is_within_line {
            suspects.push(self.entries.len());
        }

        let count = 2_usize.saturating_pow(crash.repeats);
        let Some(&first_dropped) = suspects.get(suspects.len().saturating_sub(count)) else {
            self.pause_at(crash.position.at.min(self.duration()).saturating_sub(STEP_BACK));
            return Recovery::BeforeCrash;
        };

        // Not `pause_at`: earlier inputs of the same instant stay.
        let at = self.entries.get(first_dropped).map_or(self.duration(), |entry| entry.at);
        let files = self.entries.iter().rev().find_map(|entry| entry.files.clone());
        self.entries.truncate(first_dropped);
        self.entries.push_back(Entry { at, files, paused: true, ..Entry::default() });
        Recovery::BeforeInput
    }

    /// Lets the attempt end later, unless it ends paused.
    pub fn run_on(&mut self, span: SimDuration) {
        if self.entries.back().is_some_and(|last| !last.paused) {
            self.entries.push_back(Entry { at: self.duration() + span, ..Entry::default() });
        }
    }
}

/// The text of an attempt with what was not saved when it crashed at `at`, so that its replay
/// crashes too.
#[must_use]
pub fn text_up_to_crash(saved: &str, unsaved: Vec<TakenInput>, at: SimDuration) -> String {
    let mut text = complete_lines(saved).to_owned();
    let mut end = Summary::of(&text).map_or(SimDuration::ZERO, |summary| summary.at);

    for TakenInput { at, mut input } in unsaved {
        // After a rewind that a full disk has kept from being saved, the inputs do not belong to
        // this text.
        if at < end {
            break;
        }
        let files = take_files_and_cookies(&mut input);
        text += &Entry { at, files, input: Some(input), ..Entry::default() }.line();
        end = at;
    }

    text + &Entry { at: at.max(end), ..Entry::default() }.line()
}

impl Session {
    pub fn set_witness(&mut self, witness: Option<Arc<dyn Witness>>) {
        self.witness = witness;
        self.tell_position(self.present());
    }

    pub(crate) fn tell_position(&self, heads_for: SimTime) {
        if let Some(witness) = &self.witness {
            let inputs = self.journal.len() - self.timeline_entries.len();
            witness.heads_for(Position { at: heads_for.since(self.arrived_at()), inputs });
        }
    }

    /// Tells of the input that was journalled last, unless it is the scenario's.
    pub(crate) fn tell_input(&self, input: &Input) {
        let Some(witness) = &self.witness else { return };
        if !self.timeline_entries.contains(&(self.journal.len() - 1)) {
            witness.takes(TakenInput { at: self.elapsed(), input: input.clone() });
            self.tell_position(self.present());
        }
    }
}

impl Replay {
    /// The witness stays with the session that the replay gives.
    pub fn set_witness(&mut self, witness: Option<Arc<dyn Witness>>) {
        self.session.set_witness(witness);
    }
}
