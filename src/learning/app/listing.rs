//! Lines of the learner's file with their numbers: as they are, and as they should be.

use podlab_explain::diagnosis::{Hunk, Slip};

use crate::symbols::Meaning;

/// Of a block that is only moved sideways, or that goes away, so many lines are shown.
const BLOCK_LINES_MAX: usize = 3;
const LINE_CHARACTERS_MAX: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub text: String,
    pub meaning: Meaning,
}

impl Line {
    /// A file may hold anything, and none of it is for the terminal to obey.
    pub(crate) fn new(text: &str, meaning: Meaning) -> Self {
        Self { text: text.replace('\t', "\\t").replace(char::is_control, "?"), meaning }
    }

    fn numbered(number: usize, sign: char, text: &str, meaning: Meaning) -> Self {
        let text = crate::text::cut(text, LINE_CHARACTERS_MAX, "...");
        Self::new(&format!("{number:>3} {sign} {text}"), meaning)
    }
}

#[must_use]
pub fn as_text(lines: &[Line]) -> String {
    Vec::from_iter(lines.iter().map(|line| line.text.as_str())).join("\n")
}

pub(crate) fn of_slip(slip: &Slip) -> Vec<Line> {
    match &slip.correction[..] {
        [] => vec![Line::numbered(slip.line, '|', &slip.text, Meaning::Text)],
        hunks => of_hunks(hunks),
    }
}

pub(crate) fn of_hunks(hunks: &[Hunk]) -> Vec<Line> {
    let mut lines = Vec::new();
    for Hunk { start, old, new } in hunks {
        let mut add = |texts: &[String], shown: usize, sign, meaning| {
            let numbered = (start + 1..).zip(texts).take(shown);
            lines
                .extend(numbered.map(|(number, text)| Line::numbered(number, sign, text, meaning)));
            lines.extend((texts.len() > shown).then(|| Line::new(&format!("... {sign}"), meaning)));
        };

        // The shell's pane is small, and the sentence says by how much a block moves.
        let is_shift =
            old.len() > 1 && old.iter().map(|it| it.trim()).eq(new.iter().map(|it| it.trim()));
        if is_shift {
            add(new, BLOCK_LINES_MAX, '+', Meaning::Good);
        } else {
            add(old, BLOCK_LINES_MAX, '-', Meaning::Bad);
            add(new, new.len(), '+', Meaning::Good);
        }
    }
    lines
}

/// The part in which two YAML texts differ, below the keys that it stands under.
pub(crate) fn of_difference(old: &str, new: &str) -> Vec<Line> {
    let (old, new) = (Vec::from_iter(old.lines()), Vec::from_iter(new.lines()));
    let start = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
    let end = old[start..]
        .iter()
        .rev()
        .zip(new[start..].iter().rev())
        .take_while(|(old, new)| old == new)
        .count();
    let (removed, added) = (&old[start..old.len() - end], &new[start..new.len() - end]);

    let depth = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
    let mut inner = added.first().or(removed.first()).map_or(0, |line| depth(line));
    let mut lines = Vec::new();
    for line in old[..start].iter().rev() {
        if depth(line) < inner {
            inner = depth(line);
            lines.insert(0, Line::new(&format!("  {line}"), Meaning::Muted));
        }
    }

    lines.extend(removed.iter().map(|line| Line::new(&format!("- {line}"), Meaning::Bad)));
    lines.extend(added.iter().map(|line| Line::new(&format!("+ {line}"), Meaning::Good)));
    lines
}
