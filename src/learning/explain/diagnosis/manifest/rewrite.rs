//! Changes as few lines of a file as it takes to give one of its documents another value.

use podlab_model::yaml::{self, Document};
use serde_json::{Value, json};

use super::draft::{Draft, Hunk, indented};
use super::judge::line_of;
use super::shape::{Type, children};
use crate::diagnosis::field::{escape, unescape};

/// `None` if the file is written in a way that this cannot follow, as with anchors.
pub(in crate::diagnosis) fn rewrite(
    text: &str,
    document: &Document,
    wanted: &Value,
) -> Option<Vec<Hunk>> {
    let hunks = Rewrite { draft: Draft::new(text), document }.value("", &document.value, wanted)?;
    let after = yaml::read("", &Hunk::apply_all(&hunks, text)).ok()?;
    (!hunks.is_empty() && after.iter().any(|it| it.value == *wanted)).then_some(hunks)
}

struct Rewrite<'a> {
    draft: Draft<'a>,
    document: &'a Document,
}

impl Rewrite<'_> {
    fn value(&self, pointer: &str, old: &Value, new: &Value) -> Option<Vec<Hunk>> {
        if old == new {
            return Some(Vec::new());
        }
        self.inside(pointer, old, new).or_else(|| Some(vec![self.whole(pointer, new)?]))
    }

    /// Changes, removes and adds fields or items.
    fn inside(&self, pointer: &str, old: &Value, new: &Value) -> Option<Vec<Hunk>> {
        let below = |step: &str| format!("{pointer}/{}", escape(step));
        let (before, after) = (children(old), children(new));
        let is_shorter_list = old.is_array() && after.len() < before.len();
        if Type::of(old) != Type::of(new) || after.is_empty() || is_shorter_list {
            return None;
        }

        let mut hunks = Vec::new();
        for (step, value) in &before {
            match after.iter().find(|(other, _)| other == step) {
                Some((_, wanted)) => hunks.extend(self.value(&below(step), value, wanted)?),
                None => {
                    let index = self
                        .own_line(&below(step))
                        .filter(|it| !self.draft.lines[*it].is_item())?;
                    hunks.push(self.draft.hunk(self.draft.entry(index), Vec::new()));
                }
            }
        }

        let last = before
            .iter()
            .map(|(step, _)| below(step))
            .max_by_key(|it| line_of(self.document, it))?;
        for (step, value) in
            after.iter().filter(|(step, _)| before.iter().all(|(it, _)| it != step))
        {
            let index = self.own_line(&last)?;
            let line = self.draft.lines[index];
            let (end, added) = match old.is_array() {
                true => (self.draft.block(index).end, lines(&json!([value]), line.indent)),
                false => (self.draft.entry(index).end, lines(&json!({step: value}), line.column)),
            };
            hunks.push(self.draft.hunk(end..end, added));
        }

        let share_a_line =
            hunks.windows(2).any(|it| it[0].start == it[1].start && !it[0].old.is_empty());
        (!share_a_line).then_some(hunks)
    }

    fn whole(&self, pointer: &str, new: &Value) -> Option<Hunk> {
        let span = self.document.spans.find(pointer)?;
        let is_word =
            |text: &&str| yaml::write(new).trim_end() == *text && !text.contains([',', ' ']);
        let Some(index) = self.own_line(pointer).filter(|_| span.key.is_some()) else {
            let word = new.as_str().filter(is_word);
            return self
                .draft
                .replace(span.value, &word.map_or_else(|| new.to_string(), str::to_owned));
        };

        let line = self.draft.lines[index];
        let mut entry = lines(&json!({unescape(pointer.rsplit('/').next()?): new}), line.column);
        let first = entry.first_mut()?;
        *first = line.with_code(first.trim_start());
        Some(self.draft.hunk(self.draft.entry(index), entry))
    }

    /// The line that begins with this field or item. There is none between brackets.
    fn own_line(&self, pointer: &str) -> Option<usize> {
        let span = self.document.spans.find(pointer)?;
        let start = span.key.unwrap_or(span.value).start;
        (self.draft.lines.get(start.line - 1)?.column + 1 == start.column).then_some(start.line - 1)
    }
}

fn lines(value: &Value, spaces: usize) -> Vec<String> {
    yaml::write(value).lines().map(|line| indented(spaces, line)).collect()
}
