//! What a pager has read so far, and how its lines look.

use regex::{Regex, RegexBuilder};

use crate::glyph::{self, Tabs};
use crate::grid::{Row, Style};
use crate::key::ESCAPE;
use crate::styled;
use crate::vim::COMPILED_MAX;

/// What a pager keeps of its input. podlab's own limit.
pub(super) const CONTENT_MAX: usize = 16 << 20;
/// A longer line counts as several, so that showing one takes a bounded time.
const LINE_MAX: usize = 16 << 10;

#[derive(Clone, Debug, Default)]
pub(crate) struct Content {
    bytes: Vec<u8>,
    /// Where each complete line ends, after its newline.
    ends: Vec<u32>,
    pub(super) is_complete: bool,
}

impl Content {
    pub(crate) fn push(&mut self, bytes: &[u8]) {
        if self.is_complete {
            return;
        }

        for byte in bytes {
            // A character of UTF-8 stays whole, and has at most three bytes after its first.
            let slack = if byte & 0xc0 == 0x80 { 3 } else { 0 };
            let is_too_long = self.bytes.len() - self.start(self.ends.len()) >= LINE_MAX + slack;
            self.ends.extend(is_too_long.then_some(self.bytes.len() as u32));
            self.bytes.push(*byte);
            self.ends.extend((*byte == b'\n').then_some(self.bytes.len() as u32));
        }
        if self.bytes.len() > CONTENT_MAX {
            self.bytes.extend(
                format!("\npodlab: a pager keeps only the first {} MiB", CONTENT_MAX >> 20).bytes(),
            );
            self.ends.extend(
                self.bytes.iter().rposition(|byte| *byte == b'\n').map(|last| last as u32 + 1),
            );
            self.is_complete = true;
        }
    }

    pub(crate) fn end(&mut self) {
        self.is_complete = true;
    }

    /// Lets a file grow.
    pub(super) fn reopen(&mut self) {
        self.is_complete = self.bytes.len() > CONTENT_MAX;
    }

    /// The number of lines, with one that has no newline yet.
    pub(super) fn len(&self) -> usize {
        self.ends.len() + usize::from(self.start(self.ends.len()) < self.bytes.len())
    }

    /// The lines that will not change any more.
    pub(super) fn settled(&self) -> usize {
        if self.is_complete { self.len() } else { self.ends.len() }
    }

    pub(super) fn size(&self) -> usize {
        self.bytes.len()
    }

    pub(super) fn held_bytes(&self) -> u64 {
        (self.bytes.len() + 4 * self.ends.len()) as u64
    }

    /// The offset of a line.
    pub(super) fn start(&self, index: usize) -> usize {
        index
            .checked_sub(1)
            .map_or(0, |above| self.ends.get(above).map_or(self.bytes.len(), |end| *end as usize))
    }

    pub(super) fn line_at(&self, offset: usize) -> usize {
        self.ends.partition_point(|end| *end as usize <= offset)
    }

    fn letters(&self, index: usize, has_colours: bool) -> Vec<(char, Style)> {
        let line = &self.bytes[self.start(index)..self.start(index + 1)];
        let line = line.strip_suffix(b"\r\n").or_else(|| line.strip_suffix(b"\n")).unwrap_or(line);
        let letters = glyph::decode(line.trim_prefix("\u{feff}".as_bytes()));
        match has_colours {
            true => styled::interpret(&letters, &mut { Style::PLAIN }),
            false => letters.into_iter().map(|letter| (letter, Style::PLAIN)).collect(),
        }
    }

    pub(super) fn matches(&self, index: usize, pattern: &Regex, has_colours: bool) -> bool {
        pattern.is_match(
            &self.letters(index, has_colours).iter().map(|(letter, _)| letter).collect::<String>(),
        )
    }

    /// Matches and control characters stand out.
    pub(super) fn row(&self, index: usize, pattern: Option<&Regex>, has_colours: bool) -> Row {
        let letters = self.letters(index, has_colours);
        let text: String = letters.iter().map(|(letter, _)| letter).collect();
        let mut found = pattern.into_iter().flat_map(|pattern| pattern.find_iter(&text)).peekable();

        let mut row = Row::default();
        for ((offset, letter), (_, style)) in text.char_indices().zip(&letters) {
            while found.next_if(|found| found.end() <= offset).is_some() {}
            let is_found = found.peek().is_some_and(|found| found.start() <= offset);
            let stands_out = is_found || letter != '\t' && glyph::substitute(letter).is_some();
            let style = Style { is_reverse: style.is_reverse || stands_out, ..*style };
            match letter {
                ESCAPE => row.print("ESC", style),
                _ => row.push(letter, style, Tabs::Every(8)),
            }
        }
        row
    }
}

/// An extended regular expression.
pub(crate) fn compile(source: &str, ignores_case: bool) -> Option<Regex> {
    RegexBuilder::new(source).case_insensitive(ignores_case).size_limit(COMPILED_MAX).build().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_cut_between_characters_even_if_it_has_none() {
        let mut content = Content::default();
        content.push("世".repeat(LINE_MAX / 2).as_bytes());
        assert_eq!((content.len(), content.start(1) % 3), (2, 0));

        let mut content = Content::default();
        content.push(&[0x80; 2 * LINE_MAX]);
        assert_eq!(content.len(), 2);
    }
}
