//! podlab's note below a command in which the learner has made a slip.
//!
//! It is no output of the command, so no script, pipe or saved attempt ever has it. A rule only
//! guesses. A corrected command is shown once it has worked in a copy of the cluster.
//!
//! | file | its job |
//! |---|---|
//! | `ended` | the command and its surroundings; tries a line in a copy |
//! | `line`, `call` | a line as words, and as kubectl's verb, flags and operands |
//! | `refused` | looks for the fewest guesses that make a failed command work |
//! | `spelling`, `options`, `names` | the guesses about its characters, its flags and its objects |
//! | `chart` | the same for the files of a chart |
//! | `accepted`, `service` | what kubectl has accepted although it was hardly meant |
//! | `forwarding` | a local port that is not forwarded, or is taken |
//! | `quantity` | amounts in the wrong unit, wherever they stand |

mod accepted;
mod call;
mod chart;
mod ended;
mod finding;
mod forwarding;
mod line;
mod names;
mod options;
mod quantity;
mod refused;
mod service;
mod spelling;

use podlab_explain::diagnosis::{Message, Slip, slips};
use podlab_session::Session;
use podlab_terminal::Command;

use crate::listing::{self, Line};
use crate::locale::Locale;
use crate::secrets;
use crate::symbols::Meaning;
use ended::Ended;

/// Older notes are forgotten.
const NOTES_MAX: usize = 20;
/// More would push the command's own output out of sight.
const REMARKS_MAX: usize = 4;

/// A note is made when its command ends, since the files and the cluster will change.
#[derive(Default)]
pub struct SlipNotes {
    examined: Option<Command>,
    notes: Vec<Note>,
}

struct Note {
    command: Command,
    remarks: Vec<Remark>,
}

/// A sentence, and the lines that show or correct what it names.
struct Remark {
    finding: Message,
    lines: Vec<Line>,
}

impl Remark {
    fn new(finding: impl Into<Message>) -> Self {
        Self { finding: finding.into(), lines: Vec::new() }
    }

    fn with_commands(mut self, commands: &str) -> Self {
        let lines = commands.lines().map(|it| Line::new(&format!("  {it}"), Meaning::Good));
        self.lines.extend(lines);
        self
    }

    fn of_slip(slip: Slip) -> impl Iterator<Item = Self> {
        let own = Self { lines: listing::of_slip(&slip), finding: slip.finding };
        std::iter::once(own).chain(slip.obstacle.map(Self::new))
    }
}

impl SlipNotes {
    /// `tab` is the terminal in the pane.
    pub(crate) fn follow(&mut self, session: &Session, tab: u8) {
        let terminal = session.cluster().workstation().terminal(tab);
        let ended =
            terminal.and_then(|it| it.screen().commands().iter().rfind(|it| it.ending.is_some()));
        let Some(command) = ended.filter(|it| self.examined.as_ref() != Some(it)) else { return };
        self.examined = Some(command.clone());
        if secrets::is_in_exam(session) || self.find(command).is_some() {
            return;
        }

        let remarks = Ended::new(session, tab, command).map_or_else(Vec::new, |it| examine(&it));
        if !remarks.is_empty() {
            self.notes.insert(0, Note { command: command.clone(), remarks });
            self.notes.truncate(NOTES_MAX);
        }
    }

    fn find(&self, command: &Command) -> Option<&Note> {
        self.notes.iter().find(|note| note.command == *command)
    }

    /// What follows the output of a command.
    #[must_use]
    pub fn after(&self, command: &Command, locale: &Locale) -> Vec<Line> {
        let mut lines = Vec::new();
        let mut remarks = self.find(command).into_iter().flat_map(|note| &note.remarks).peekable();
        while let Some(remark) = remarks.next() {
            let sentence = format!("podlab: {}", locale.finding(&remark.finding));
            lines.push(Line::new(&sentence, Meaning::Accent));
            // Two slips in one line have one correction.
            if remarks.peek().is_none_or(|next| next.lines != remark.lines) {
                lines.extend(remark.lines.iter().cloned());
            }
        }
        lines
    }
}

/// The remarks of the first rule that has any.
fn examine(ended: &Ended<'_>) -> Vec<Remark> {
    let rules: &[fn(&Ended<'_>) -> Vec<Remark>] = if !ended.has_failed() {
        &[accepted::examine]
    } else if ended.is_meant_to_fail {
        &[refused_manifest]
    } else {
        &[
            refused_manifest,
            refused::existing,
            refused::examine,
            chart::examine,
            forwarding::examine,
        ]
    };
    rules.iter().map(|rule| rule(ended)).find(|it| !it.is_empty()).unwrap_or_default()
}

fn refused_manifest(ended: &Ended<'_>) -> Vec<Remark> {
    // A script that is called by its name gets only the real message.
    if !ended.names_file() && !ended.calls().any(|call| call.verb == "edit") {
        return Vec::new();
    }

    let mut found = slips(ended.cluster, ended.during.clone());
    // What stands in the way of a file need not stand in that of an edit.
    if !ended.names_file() {
        found.iter_mut().for_each(|slip| slip.obstacle = None);
    }
    // A request above its limit is what the server sees of a forgotten unit.
    let units = quantity::in_files(ended, &ended.sent_files());
    if !units.is_empty() {
        found.retain(|slip| !slip.correction.is_empty());
        found.retain(|slip| units.iter().all(|unit| unit.line != slip.line));
        found.splice(0..0, units);
    }
    found.into_iter().take(REMARKS_MAX).flat_map(Remark::of_slip).collect()
}
