//! Questions and changes that need only the text of an attempt's lines, and no replay.

use podlab_cluster::Input;
use podlab_engine::SimDuration;
use podlab_scenario::LessonAction;

use super::format::Entry;
use crate::note::Note;

/// The same lines with their keys joined into runs; if they cannot be read, as they are. A
/// [`Recorder`](super::Recorder) joins only the keys that it records in one call, and a learner
/// types one at a time.
#[must_use]
pub fn with_key_runs(lines: &str) -> String {
    match Entry::parse_all(lines, 1) {
        Ok(entries) => Entry::lines(&entries),
        Err(_) => lines.to_owned(),
    }
}

/// The lines before the last input. Of a run, only the last key is dropped.
#[must_use]
pub fn without_last_input(lines: &str) -> String {
    let mut rest = lines.trim_end();
    while !rest.is_empty() {
        let start = rest.rfind('\n').map_or(0, |end| end + 1);
        // A damaged line counts as one input.
        let Ok(mut entries) = Entry::parse_all(&rest[start..], 1) else {
            return rest[..start].to_owned();
        };

        if entries.pop_back().is_some_and(|last| last.input.is_some()) {
            return rest[..start].to_owned() + &Entry::lines(&entries);
        }
        rest = rest[..start].trim_end();
    }
    String::new()
}

/// The lines with which somebody other than the learner hands an exam in.
pub struct HandIn {
    pub line: String,
    /// The new last line.
    pub clock: String,
}

impl HandIn {
    /// `delay` after the instant of the last line, which is `clock` unless that is empty.
    #[must_use]
    pub fn after(inputs: &str, clock: &str, delay: SimDuration) -> Self {
        // With a damaged line the attempt cannot be replayed, whatever follows it.
        let last_lines = [inputs, clock].into_iter().filter_map(|text| text.lines().next_back());
        let last_entries = last_lines.filter_map(|line| Entry::parse_all(line, 1).ok()?.pop_back());
        let last = last_entries.map(|entry| entry.at.as_micros()).max().unwrap_or(0);
        let at = SimDuration::from_micros(last.saturating_add(delay.as_micros()));

        let input = Some(LessonAction::HandIn.to_input());
        Self {
            line: Entry { at, input, ..Entry::default() }.line(),
            clock: Entry { at, finished: true, ..Entry::default() }.line(),
        }
    }

    /// Whether one of the lines hands the exam in.
    #[must_use]
    pub fn is_in(lines: &str) -> bool {
        let entries = Entry::parse_all(lines, 1).into_iter().flatten();
        let mut actions = entries.filter_map(|entry| LessonAction::of_input(&entry.input?));
        actions.any(|action| action == LessonAction::HandIn)
    }
}

/// Tells whether the learner has worked on an attempt, from what is written to its store. An app
/// that is only left open writes too, and must not take the place of one in which work was done.
#[derive(Clone, Copy, Default)]
pub struct WorkWatch {
    /// `None` before the first text.
    last: Option<LastWork>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct LastWork(Option<SimDuration>);

impl WorkWatch {
    /// Whether the whole text of the attempt has other work than the one before: more, or after a
    /// rewind less.
    pub fn on_replace(&mut self, text: &str) -> bool {
        let now = LastWork(last_work(text));
        self.last.replace(now).is_some_and(|before| before != now)
    }

    /// Whether the lines hold work.
    pub fn on_append(&mut self, lines: &str) -> bool {
        let Some(at) = last_work(lines) else { return false };
        self.last = Some(LastWork(Some(at)));
        true
    }
}

/// The instant of the last input that the learner has given, as opposed to the app.
#[must_use]
pub fn last_work(lines: &str) -> Option<SimDuration> {
    lines.lines().rev().find_map(|line| {
        // The header is no entry.
        let entry = Entry::parse_all(line, 1).ok()?.pop_back()?;
        let input = entry.input?;
        // A resumed session hangs up on the clients of the one before.
        let is_work = !Note::is_apps_own(&input) && !matches!(input, Input::Hangup { .. });
        is_work.then_some(entry.at)
    })
}
