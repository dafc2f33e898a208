//! `:substitute`. Source: `:help :s`, `:help sub-replace-special`.

use std::collections::VecDeque;

use podlab_guest_regex::Budget;

use super::Vim;
use super::buffer::REPORT;
use super::error::{Error, Outcome};
use super::pattern::{Match, Pattern, split_pattern};
use super::range::Lines;
use crate::key::{ESC, Key};
use crate::text::{Line, Position, TEXT_MAX, at, weight};

/// What `:s` without a pattern does again.
#[derive(Clone, Debug)]
pub(super) struct LastSubstitution {
    pattern: String,
    pub(super) replacement: String,
    flags: String,
}

/// A substitution under way.
#[derive(Clone, Debug)]
pub(super) struct Substitution {
    pattern: Pattern,
    pub(super) replacement: String,
    flags: String,
    /// Where the search goes on when `found` is used up, and the last line of the range.
    next: Position,
    last: usize,
    /// The matches that are left in one line.
    pub(super) found: VecDeque<Match>,
    has_matched: bool,
    count: usize,
    lines: usize,
    changed_line: Option<usize>,
}

impl Vim {
    /// Returns what follows a bar.
    pub(super) fn substitute<'a>(&mut self, mut lines: Lines, text: &'a str) -> Outcome<&'a str> {
        let previous = self.search.substitution.clone();
        let (source, replacement, rest) = match text.chars().next() {
            Some(delimiter) if !delimiter.is_alphanumeric() && !"&|\" ".contains(delimiter) => {
                let (source, rest) = split_pattern(&text[delimiter.len_utf8()..], delimiter);
                let (replacement, rest) = split_replacement(rest.unwrap_or(""), delimiter);
                let earlier = previous.as_ref().map_or("", |last| &last.replacement);
                (source.to_owned(), with_tilde(replacement, earlier)?, rest)
            }
            Some(letter) if letter.is_alphabetic() && !"cegiInp".contains(letter) => {
                return Err(Error::LetterAsDelimiter);
            }
            _ => {
                let last = previous.clone().ok_or(Error::NoSubstitution)?;
                (last.pattern, last.replacement, text)
            }
        };

        let (rest, following) = rest.split_once('|').unwrap_or((rest, ""));
        let count = rest.trim_start_matches(|letter| "&cegiIn ".contains(letter));
        let kept =
            previous.filter(|_| rest.starts_with('&')).map(|last| last.flags).unwrap_or_default();
        let flags = format!("{kept}{}", rest[..rest.len() - count.len()].trim_matches(['&', ' ']));
        if let Some(flag) = count.chars().next().filter(|flag| "p#lr".contains(*flag)) {
            return Err(Error::NotModelled(format!("the flag {flag} of :s")));
        }
        lines = self.counted(lines, count)?;

        let case = flags.chars().rfind(|flag| matches!(flag, 'i' | 'I')).map(|flag| flag == 'i');
        let pattern = self.use_pattern(&source, case)?;
        let source = self.search.pattern.clone().expect("it was just used");
        self.search.substitution = Some(LastSubstitution {
            pattern: source,
            replacement: replacement.clone(),
            flags: flags.clone(),
        });

        if flags.contains('c') && self.is_in_global {
            return Err(Error::NotModelled("the flag c within :global".to_owned()));
        }
        self.go_on_substituting(Substitution {
            pattern,
            replacement,
            flags,
            next: at(lines.first, 0),
            last: lines.last,
            found: VecDeque::new(),
            has_matched: false,
            count: 0,
            lines: 0,
            changed_line: None,
        })?;
        Ok(following)
    }

    /// Works to the end of the range, or to the next question.
    fn go_on_substituting(&mut self, mut job: Substitution) -> Outcome {
        loop {
            if let Some(first) = job.found.front() {
                if job.flags.contains('c') {
                    self.go(first.start);
                    self.confirming = Some(job);
                    return Ok(());
                }
                let count = job.found.len();
                self.replace_found(&mut job, count)?;
            }
            if job.next.line > job.last {
                return self.end_substitution(&job);
            }

            self.spend(job.pattern.work(&self.text, job.next.line))?;
            let limit = if job.flags.matches('g').count() % 2 == 1 { usize::MAX } else { 1 };
            let has_groups = job.replacement.contains(['&', '\\']);
            let mut budget = Budget::default();
            let found = job.pattern.matches(&self.text, job.next, limit, has_groups, &mut budget);
            self.spend(budget.take_work())?;
            job.found = found?.into();
            job.next = at(job.next.line + 1, 0);
            if !job.found.is_empty() && !std::mem::replace(&mut job.has_matched, true) {
                self.remember_jump();
            }
        }
    }

    /// Replaces the first `count` matches that were found, in one edit.
    fn replace_found(&mut self, job: &mut Substitution, count: usize) -> Outcome {
        let batch: Vec<Match> = job.found.drain(..count).collect();
        let start = batch[0].start;
        let end = batch[count - 1].end;
        job.count += count;
        job.lines += usize::from(job.changed_line != Some(start.line));
        if job.flags.contains('n') {
            return Ok(());
        }

        let mut pieces = vec![Vec::new()];
        let mut copied = start;
        let mut size = 0;
        for found in &batch {
            let between = self
                .text
                .line(copied.line)
                .get(copied.column..found.start.column)
                .unwrap_or_default();
            pieces.last_mut().expect("there is a piece").extend_from_slice(between);
            size += expand(&job.replacement, &found.groups, &mut pieces);
            self.reserve(size, 1)?;
            copied = found.end;
        }
        let pieces: Vec<Line> = pieces.into_iter().map(Line::from).collect();
        self.spend(weight(&pieces) as u64 + 20 * count as u64)?;

        if !job.flags.contains('c') {
            self.cursor = at(start.line, 0);
        }
        let behind = self.replace(start, end, &pieces);
        job.changed_line = Some(behind.line);

        // What is left to do has moved with the text after the edit.
        let goes_on = end.line > start.line && end.line <= job.last;
        job.next = if goes_on { behind } else { at(behind.line + 1, 0) };
        job.last = job.last.max(end.line) + behind.line - end.line;
        for position in job.found.iter_mut().flat_map(|found| [&mut found.start, &mut found.end]) {
            if position.line == end.line {
                position.column = position.column - end.column + behind.column;
            }
            position.line = position.line - end.line + behind.line;
        }
        Ok(())
    }

    /// Takes the answer to `replace with … (y/n/a/q/l)?`.
    pub(super) fn confirm(&mut self, key: Key) -> Outcome {
        let mut job = self.confirming.take().expect("a question was asked");
        match key {
            Key::Char('y' | 'l') => self.replace_found(&mut job, 1)?,
            Key::Char('n') => drop(job.found.pop_front()),
            Key::Char('a') => job.flags.retain(|flag| flag != 'c'),
            _ => {}
        }

        if matches!(key, Key::Char('q' | 'l') | ESC | Key::Ctrl('c')) {
            return self.end_substitution(&job);
        }
        self.go_on_substituting(job)
    }

    fn end_substitution(&mut self, job: &Substitution) -> Outcome {
        if !job.has_matched && !job.flags.contains('e') && !self.is_in_global {
            return Err(self.not_found());
        }
        if let Some(line) = job.changed_line.filter(|_| !job.flags.contains('c')) {
            self.go_to_text(line);
        }

        let is_counting = job.flags.contains('n');
        if is_counting && job.has_matched {
            self.go_to_text(self.cursor.line);
        }
        if !self.is_in_global && (job.count > REPORT || is_counting) {
            let noun = match (is_counting, job.count) {
                (true, 1) => "match",
                (true, _) => "matches",
                (false, _) => "substitutions",
            };
            self.say(&format!(
                "{} {noun} on {} line{}",
                job.count,
                job.lines,
                if job.lines == 1 { "" } else { "s" }
            ));
        }
        Ok(())
    }
}

fn split_replacement(text: &str, delimiter: char) -> (&str, &str) {
    let mut is_escaped = false;
    let parts = text.split_once(|letter| {
        let ends = letter == delimiter && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        ends
    });
    parts.unwrap_or((text, ""))
}

/// Puts the earlier replacement in the place of each `~`.
fn with_tilde(replacement: &str, earlier: &str) -> Outcome<String> {
    if replacement.starts_with("\\=") {
        return Err(Error::NotModelled("expressions".to_owned()));
    }

    let mut out = String::new();
    let mut letters = replacement.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '~' if out.len() > TEXT_MAX / 64 => return Err(Error::TooLarge),
            '~' => out.push_str(earlier),
            '\\' => out.extend(std::iter::once(letter).chain(letters.next())),
            _ => out.push(letter),
        }
    }
    Ok(out)
}

/// Adds the replacement for one match to the lines in `pieces`, and returns its size.
fn expand(replacement: &str, groups: &[String], pieces: &mut Vec<Vec<char>>) -> usize {
    // Whether the next letter, and whether all letters, become capitals.
    let mut next_case = None;
    let mut case = None;
    let mut size = 0;

    let mut letters = replacement.chars();
    while let Some(first) = letters.next().filter(|_| size <= TEXT_MAX) {
        let mut buffer = [0; 4];
        let escaped = if first == '\\' { letters.next() } else { None };
        let text: &str = match (first, escaped) {
            ('&', _) => &groups[0],
            (_, Some(digit @ '0'..='9')) => &groups[usize::from(digit as u8 - b'0')],
            (_, Some('r')) | ('\r', _) => "\n",
            (_, Some('n')) => "\0",
            (_, Some('t')) => "\t",
            (_, Some(letter @ ('u' | 'l'))) => {
                next_case = Some(letter == 'u');
                continue;
            }
            (_, Some(letter @ ('U' | 'L' | 'E' | 'e'))) => {
                case = matches!(letter, 'U' | 'L').then_some(letter == 'U');
                continue;
            }
            _ => escaped.unwrap_or(first).encode_utf8(&mut buffer),
        };

        size += text.len();
        for letter in text.chars() {
            let piece = pieces.last_mut().expect("there is a piece");
            match next_case.take().or(case) {
                _ if letter == '\n' => pieces.push(Vec::new()),
                Some(true) => piece.extend(letter.to_uppercase()),
                Some(false) => piece.extend(letter.to_lowercase()),
                None => piece.push(letter),
            }
        }
    }
    size
}
