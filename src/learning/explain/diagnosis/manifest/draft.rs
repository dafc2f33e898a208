//! A text as indented lines, whether it is YAML yet or not, and changes of those lines.

use std::ops::Range;

use podlab_engine::Sort;
use podlab_model::yaml::Span;

/// Lines that take the place of others. Either may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hunk {
    /// How many lines of the file stand before it.
    pub start: usize,
    pub old: Vec<String>,
    pub new: Vec<String>,
}

impl Hunk {
    /// A file with these changes, in which every other byte stays: its encoding, its byte order mark
    /// and its line ends. `None` unless it has the old lines.
    #[must_use]
    pub fn apply_to_file(hunks: &[Self], bytes: &[u8]) -> Option<Vec<u8>> {
        let text = podlab_model::text::decode(bytes).ok()?;
        let mut lines = Vec::from_iter(text.split_inclusive('\n').map(str::to_owned));
        let ending = |line: &str| line[line.trim_end_matches(['\r', '\n']).len()..].to_owned();
        let usual = lines
            .first()
            .map(|line| ending(line))
            .filter(|own| !own.is_empty())
            .unwrap_or_else(|| "\n".to_owned());

        // Every line gets an end for now, and the last one loses it again below.
        let lacks_end = !text.ends_with('\n');
        lines.last_mut().filter(|_| lacks_end).into_iter().for_each(|last| last.push_str(&usual));

        let mut ordered = Vec::from_iter(hunks);
        ordered.stable_sort_by_key(|hunk| hunk.start);
        for hunk in ordered.into_iter().rev() {
            let range = hunk.start..hunk.start + hunk.old.len();
            let old = lines.get(range.clone())?;
            if !old.iter().map(|line| line.trim_end_matches(['\r', '\n'])).eq(&hunk.old) {
                return None;
            }
            let end = old.first().map_or(usual.clone(), |line| ending(line));
            lines.splice(range, hunk.new.iter().map(|line| format!("{line}{end}")));
        }

        let changed = lines.concat();
        Some(podlab_model::text::encode_like(
            if lacks_end { changed.trim_end_matches(['\r', '\n']) } else { &changed },
            bytes,
        ))
    }

    /// A text with these changes.
    #[must_use]
    pub fn apply_all(hunks: &[Self], text: &str) -> String {
        let mut ordered: Vec<&Self> = hunks.iter().collect();
        ordered.stable_sort_by_key(|hunk| hunk.start);

        let mut lines: Vec<&str> = text.lines().collect();
        for hunk in ordered.into_iter().rev() {
            let end = (hunk.start + hunk.old.len()).min(lines.len());
            lines.splice(hunk.start.min(end)..end, hunk.new.iter().map(String::as_str));
        }
        lines.join("\n") + "\n"
    }
}

#[derive(Clone, Copy)]
pub(super) struct Line<'t> {
    pub(super) text: &'t str,
    /// In characters.
    pub(super) indent: usize,
    /// What follows the indentation and the dash of an item.
    pub(super) body: &'t str,
    /// Where the body begins.
    pub(super) column: usize,
}

impl<'t> Line<'t> {
    fn new(text: &'t str) -> Self {
        let content = text.trim_start();
        let body = content.strip_prefix("- ").map_or(content, str::trim_start);
        let column_of = |rest: &str| text[..text.len() - rest.len()].chars().count();
        Self { text, indent: column_of(content), body, column: column_of(body) }
    }

    pub(super) fn is_item(self) -> bool {
        self.column > self.indent
    }

    pub(super) fn is_blank(self) -> bool {
        !self.is_item() && (self.body.is_empty() || self.body.starts_with('#'))
    }

    /// The body without its comment.
    pub(super) fn code(self) -> &'t str {
        self.body.split_once(" #").map_or(self.body, |(code, _)| code).trim_end()
    }

    /// The key and the value.
    pub(super) fn entry(self) -> Option<(&'t str, &'t str)> {
        let code = self.code();
        let (key, value) = code.split_once(": ").or_else(|| Some((code.strip_suffix(':')?, "")))?;
        Some((key, value.trim_start()))
    }

    /// What a sentence calls it.
    pub(super) fn name(self) -> String {
        let first_word = self.code().split([' ', ':', '=']).next();
        first_word.unwrap_or(self.body).to_owned()
    }

    /// Whether its value stands in the lines below.
    pub(super) fn opens_block(self) -> bool {
        self.entry().is_some_and(|(_, value)| value.is_empty() || value.starts_with(['|', '>']))
    }

    /// Whether it is indented with anything but plain spaces.
    pub(super) fn has_tab(self) -> bool {
        !self.is_blank() && self.text.trim_start_matches(' ').starts_with(char::is_whitespace)
    }

    pub(super) fn with_code(self, code: &str) -> String {
        let head = &self.text[..self.text.len() - self.body.len()];
        format!("{head}{code}{}", &self.body[self.code().len()..])
    }
}

pub(super) fn indented(spaces: usize, text: &str) -> String {
    " ".repeat(spaces) + text
}

/// Lines are counted from 0 here.
pub(super) struct Draft<'t> {
    pub(super) lines: Vec<Line<'t>>,
    /// By how many spaces its author indents.
    pub(super) step: usize,
}

impl<'t> Draft<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        let lines: Vec<Line<'_>> = text.lines().map(Line::new).collect();
        let count =
            |step| lines.windows(2).filter(|it| it[1].indent == it[0].column + step).count();
        let step = if count(4) > count(2) + 1 { 4 } else { 2 };
        Self { lines, step }
    }

    /// The lines above that are not blank, the nearest first.
    pub(super) fn above(&self, index: usize) -> impl Iterator<Item = usize> {
        (0..index).rev().filter(|it| !self.lines[*it].is_blank())
    }

    /// The line with the following ones, as long as those belong to it.
    pub(super) fn run(&self, index: usize, belongs: &dyn Fn(Line<'_>) -> bool) -> Range<usize> {
        let below = (index + 1..self.lines.len()).filter(|it| !self.lines[*it].is_blank());
        index..below.take_while(|it| belongs(self.lines[*it])).last().unwrap_or(index) + 1
    }

    /// The key in this line with its value. A list may stand in the column of its key.
    pub(super) fn entry(&self, index: usize) -> Range<usize> {
        let own = self.lines[index];
        self.run(index, &|it| {
            it.indent > own.column || it.indent == own.column && it.is_item() && own.opens_block()
        })
    }

    /// The same, or the whole item if the line begins one.
    pub(super) fn block(&self, index: usize) -> Range<usize> {
        let own = self.lines[index];
        if own.is_item() {
            self.run(index, &|it| it.indent > own.indent)
        } else {
            self.entry(index)
        }
    }

    /// The block, and the further entries or items beside it.
    pub(super) fn with_siblings(&self, index: usize) -> Range<usize> {
        let own = self.lines[index];
        self.run(index, &|it| {
            it.indent > own.indent || it.indent == own.indent && (it.is_item() || !own.is_item())
        })
    }

    /// The key under which a line would stand if its body began in this column.
    pub(super) fn parent(&self, index: usize, column: usize) -> Option<usize> {
        self.above(index).find(|it| self.lines[*it].column < column)
    }

    /// These lines, moved sideways so that what was in the column `from` is in `to`.
    pub(super) fn shifted(&self, range: Range<usize>, from: usize, to: usize) -> Vec<String> {
        let shift = |line: &Line<'_>| match line.text.trim_start() {
            "" => String::new(),
            content => indented((line.indent + to).saturating_sub(from), content),
        };
        self.lines[range].iter().map(shift).collect()
    }

    /// Lines that stay the same at either end are left out.
    pub(super) fn hunk(&self, mut range: Range<usize>, new: Vec<String>) -> Hunk {
        let mut new = &new[..];
        while !range.is_empty() && new.last().is_some_and(|it| it == self.lines[range.end - 1].text)
        {
            range.end -= 1;
            new = &new[..new.len() - 1];
        }
        while !range.is_empty() && new.first().is_some_and(|it| it == self.lines[range.start].text)
        {
            range.start += 1;
            new = &new[1..];
        }

        let old = self.lines[range.clone()].iter().map(|line| line.text.to_owned()).collect();
        Hunk { start: range.start, old, new: new.to_vec() }
    }

    /// The line of a span that has only one, and its bytes there.
    fn locate(&self, span: Span) -> Option<(usize, Range<usize>)> {
        let index = span.start.line - 1;
        let text = self.lines.get(index).filter(|_| span.end.line == span.start.line)?.text;
        let start = text.char_indices().nth(span.start.column - 1)?.0;
        let bytes = start..start + span.bytes().len();
        text.get(bytes.clone()).map(|_| (index, bytes))
    }

    pub(super) fn written(&self, span: Span) -> Option<&'t str> {
        self.locate(span).map(|(index, bytes)| &self.lines[index].text[bytes])
    }

    pub(super) fn replace(&self, span: Span, new: &str) -> Option<Hunk> {
        let (index, bytes) = self.locate(span)?;
        let mut line = self.lines[index].text.to_owned();
        line.replace_range(bytes, new);
        Some(self.hunk(index..index + 1, vec![line]))
    }
}
