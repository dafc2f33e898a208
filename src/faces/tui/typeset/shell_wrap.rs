//! Wraps the lines of a shell script so that bash reads the rows as it would read the lines.
//!
//! Source: bash(1), "Quoting" and "Here Documents". A backslash at the end of a row joins it with
//! the next one, except in single quotes, in a comment, and in a here-document with a quoted
//! delimiter.

use std::ops::Range;

use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use podlab_app::guidance::here_document::{HereDocument, here_document};

use super::line_wrap::WORD_JOINTS;

/// The indentation of a row that begins with a new word.
const HANG: &str = "    ";
/// ` \`, or `'\`.
pub(super) const ENDING_WIDTH: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Quote {
    None,
    Single,
    /// Or the body of a here-document.
    Double,
}

/// A character of a line, and the quotes that are open before it.
#[derive(Clone, Copy)]
struct Letter {
    letter: char,
    quote: Quote,
    is_escaped: bool,
}

/// Takes the lines of one script in order.
#[derive(Default)]
pub(crate) struct ShellWrap {
    here_document: Option<HereDocument>,
}

impl ShellWrap {
    pub(super) fn is_in_here_document(&self) -> bool {
        self.here_document.is_some()
    }

    /// The rows of the next line; `None` if no backslash can continue it.
    pub(crate) fn rows(&mut self, line: &str, columns: usize) -> Option<Vec<String>> {
        let letters = match self.here_document.take_if(|it| it.end == line.trim()) {
            Some(_) => return None,
            None if let Some(document) = &self.here_document => {
                (!document.is_quoted).then(|| letters(line, true))?
            }
            None => {
                self.here_document = here_document(line);
                letters(line, false)
            }
        };

        let has_comment = letters.windows(2).any(|pair| is_gap(pair[0]) && pair[1].letter == '#');
        (!has_comment && !line.starts_with('#')).then(|| rows(&letters, columns))
    }
}

/// The bytes of each word of a line, with its quotations. A comment has none.
pub(super) fn words(line: &str) -> Vec<Range<usize>> {
    let mut start = 0;
    let mut words = Vec::new();
    for run in letters(line, false).chunk_by(|one, next| is_gap(*one) == is_gap(*next)) {
        let end = start + text(run).len();
        match run[0].letter {
            '#' => break,
            ' ' => {}
            _ => words.push(start..end),
        }
        start = end;
    }
    words
}

fn letters(line: &str, is_document: bool) -> Vec<Letter> {
    let mut quote = if is_document { Quote::Double } else { Quote::None };
    let mut is_escaped = false;

    let mut letters = Vec::new();
    for letter in line.chars() {
        letters.push(Letter { letter, quote, is_escaped });
        match (quote, letter) {
            _ if std::mem::take(&mut is_escaped) => {}
            (Quote::None | Quote::Double, '\\') => is_escaped = true,
            _ if is_document => {}
            (Quote::None, '\'') => quote = Quote::Single,
            (Quote::None, '"') => quote = Quote::Double,
            (Quote::Single, '\'') | (Quote::Double, '"') => quote = Quote::None,
            _ => {}
        }
    }
    letters
}

/// Whether it is a space between two words of the shell.
fn is_gap(Letter { letter, quote, is_escaped }: Letter) -> bool {
    letter == ' ' && quote == Quote::None && !is_escaped
}

fn width(letters: &[Letter]) -> usize {
    letters.iter().map(|it| it.letter.width().unwrap_or(0)).sum()
}

fn text(letters: &[Letter]) -> String {
    letters.iter().map(|it| it.letter).collect()
}

fn rows(mut rest: &[Letter], columns: usize) -> Vec<String> {
    let mut rows = Vec::new();
    let mut head = "";
    loop {
        let room = columns.saturating_sub(head.width());
        let count = fitting(rest, room.saturating_sub(ENDING_WIDTH));
        if fitting(rest, room) == rest.len() || count == rest.len() {
            rows.push(format!("{head}{}", text(rest)));
            return rows;
        }

        let indentation = rest.iter().take_while(|it| is_gap(**it)).count();
        if let Some(gap) = (indentation..=count).rfind(|at| is_gap(rest[*at])) {
            rows.push(format!("{head}{} \\", text(&rest[..gap]).trim_end()));
            rest = &rest[gap + rest[gap..].iter().take_while(|it| is_gap(**it)).count()..];
            head = hang_for(rest, columns);
            continue;
        }

        // Within a word, indentation would become part of the command.
        let cut = cut_in_word(rest, count);
        let quote = if rest[cut].quote == Quote::Single { "'" } else { "" };
        rows.push(format!("{head}{}{quote}\\", text(&rest[..cut])));
        rest = &rest[cut..];
        head = quote;
    }
}

/// How many letters fit into `columns`; one at least.
fn fitting(letters: &[Letter], columns: usize) -> usize {
    let mut used = 0;
    let fits = letters.iter().take_while(|it| {
        used += it.letter.width().unwrap_or(0);
        used <= columns
    });
    fits.count().max(1).min(letters.len())
}

/// A word that fits only without the indentation does without.
fn hang_for(rest: &[Letter], columns: usize) -> &'static str {
    let word = rest.iter().take_while(|it| !is_gap(**it)).count();
    let needed = width(&rest[..word]) + if word < rest.len() { ENDING_WIDTH } else { 0 };
    if needed <= columns && needed + HANG.len() > columns { "" } else { HANG }
}

/// After a space or a joint if there is one, and never between a backslash and what it escapes.
fn cut_in_word(letters: &[Letter], most: usize) -> usize {
    let cuts = (1..=most).filter(|at| !letters[*at].is_escaped);
    let best = cuts.max_by_key(|at| {
        let before = letters[at - 1].letter;
        (before == ' ', WORD_JOINTS.contains(&before))
    });
    best.unwrap_or(most)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PATCH: &str = r#"kubectl patch pv archive -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' -o "jsonpath={.a} \"節點\" {.b}" x\ y"#;

    fn wrapped(script: &str, columns: usize) -> String {
        let mut wrap = ShellWrap::default();
        let rows = script
            .lines()
            .flat_map(|line| wrap.rows(line, columns).unwrap_or_else(|| vec![line.to_owned()]));
        rows.collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn a_command_goes_on_behind_a_backslash() {
        let script = format!(
            "{PATCH}\ncat > a <<EOF\nspec: {{accessModes: [ReadWriteOnce], it's: long}}\nEOF\nls # a comment cannot go on in the next row at all"
        );
        insta::assert_snapshot!(wrapped(&script, 40), @r#"
        kubectl patch pv archive -p \
            '{"spec":{'\
        '"persistentVolumeReclaimPolicy":'\
        '"Retain"}}' -o \
            "jsonpath={.a} \"節點\" {.b}" x\ y
        cat > a <<EOF
        spec: {accessModes: [ReadWriteOnce], \
        it's: long}
        EOF
        ls # a comment cannot go on in the next row at all
        "#);
    }

    #[test]
    fn rows_fit_any_width() {
        for columns in 10..130 {
            let rows = wrapped(PATCH, columns);
            assert!(rows.lines().all(|row| row.width() <= columns), "{rows}");
        }
    }
}
