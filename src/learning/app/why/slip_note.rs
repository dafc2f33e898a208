//! podlab's note below kubectl's own message about a refused manifest.
//!
//! It is no output of the command, so no script, pipe or saved attempt ever has it.

use podlab_engine::SimTime;
use podlab_explain::diagnosis::{Slip, slips};
use podlab_session::Session;
use podlab_terminal::Command;

use super::listing::{self, Line};
use super::row::Row;
use crate::action::Action;
use crate::guidance::assessment;
use crate::locale::Locale;
use crate::symbols::Meaning;

/// Older notes are forgotten.
const NOTES_MAX: usize = 20;

/// A note is made when its command ends, since the file will change.
#[derive(Default)]
pub struct SlipNotes {
    examined: Option<Command>,
    notes: Vec<Note>,
}

struct Note {
    command: Command,
    slips: Vec<Slip>,
}

impl SlipNotes {
    /// `tab` is the terminal in the pane.
    pub(crate) fn follow(&mut self, session: &Session, tab: u8) {
        let terminal = session.cluster().workstation().terminal(tab);
        let ended =
            terminal.and_then(|it| it.screen().commands().iter().rfind(|it| it.ending.is_some()));
        let Some(command) = ended.filter(|it| self.examined.as_ref() != Some(it)) else { return };
        self.examined = Some(command.clone());

        // A script that is called by its name gets only the real message.
        let names_file = [" -f", " --filename"].iter().any(|it| command.line.contains(it));
        if !names_file || assessment::forbids(session, &Action::Why) || self.find(command).is_some()
        {
            return;
        }

        let end = command.ending.map_or(SimTime::ZERO, |ending| ending.at);
        let slips = slips(session.cluster(), command.started_at..=end);
        if !slips.is_empty() {
            self.notes.insert(0, Note { command: command.clone(), slips });
            self.notes.truncate(NOTES_MAX);
        }
    }

    fn find(&self, command: &Command) -> Option<&Note> {
        self.notes.iter().find(|note| note.command == *command)
    }

    /// What follows the output of a command.
    #[must_use]
    pub fn after(&self, command: &Command, locale: &Locale) -> Vec<Line> {
        let say =
            |message| Line::new(&format!("podlab: {}", locale.finding(message)), Meaning::Accent);
        let mut lines = Vec::new();
        for slip in self.find(command).iter().flat_map(|note| &note.slips) {
            lines.push(say(&slip.finding));
            lines.extend(listing::of_slip(slip));
            lines.extend(slip.obstacle.as_ref().map(say));
        }
        lines
    }
}

/// The same for *why* and `podlab check`, which show no line of a Secret.
#[must_use]
pub fn rows(slips: &[Slip], locale: &Locale) -> Vec<Row> {
    let mut rows = Vec::new();
    for slip in slips {
        rows.push(Row::Paragraph(locale.finding(&slip.finding), Meaning::Bad));
        rows.extend((!slip.is_secret).then(|| Row::Listing(listing::of_slip(slip))));
        rows.extend(
            slip.obstacle.iter().map(|it| Row::Paragraph(locale.finding(it), Meaning::Warning)),
        );
    }
    rows
}
