//! `grep`.
//!
//! **Not modelled.** `-f`, `-z`, colours; `-P` is read like `-E`.

use std::collections::VecDeque;

use regex::Regex;

use crate::posix_regex::{Syntax, translate_regex};
use podlab_machine::options::Arguments;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum OutputMode {
    Lines,
    /// `-o`
    Matches,
    /// `-c`
    Count,
    /// `-l`
    FilesWithMatches,
    /// `-L`
    FilesWithoutMatch,
    /// `-q`
    Quiet,
}

#[derive(Clone, Debug)]
pub struct Grep {
    regex: Regex,
    is_inverted: bool,
    mode: OutputMode,
    shows_line_numbers: bool,
    shows_file_names: bool,
    /// `-m`
    max_count: u64,
    before: usize,
    after: usize,
    file: String,
    /// Whether a file is being read.
    has_file: bool,
    line_number: u64,
    match_count: u64,
    has_found: bool,
    /// Recent lines with their numbers, for `-B`.
    before_context: VecDeque<(u64, String)>,
    after_context_left: usize,
    last_shown: u64,
}

impl Grep {
    /// Without `-e`, the pattern is removed from the front of `files`.
    pub fn new(arguments: &Arguments, files: &mut Vec<String>) -> Result<Self, String> {
        let mut patterns: Vec<String> = arguments
            .values
            .iter()
            .filter(|(letter, _)| *letter == 'e')
            .map(|(_, text)| text.clone())
            .collect();
        if patterns.is_empty() {
            patterns.extend((!files.is_empty()).then(|| files.remove(0)));
        }
        if patterns.is_empty() {
            return Err("no pattern".to_owned());
        }

        let has = |letter: char| arguments.letters.contains(letter);
        let syntax = if has('E') || has('P') { Syntax::Extended } else { Syntax::Basic };
        let one = |pattern: &str| match has('F') {
            true => regex::escape(pattern),
            false => translate_regex(pattern, syntax),
        };
        // Each line of a pattern is an alternative.
        let all: Vec<String> = patterns.iter().flat_map(|text| text.split('\n')).map(one).collect();
        let mut pattern = all.join("|");
        if has('w') {
            pattern = format!(r"\b(?:{pattern})\b");
        }
        if has('x') {
            pattern = format!("^(?:{pattern})$");
        }
        let case = if has('i') { "(?i)" } else { "" };
        let regex = Regex::new(&format!("{case}{pattern}"))
            .map_err(|_| format!("bad regex '{}'", patterns.join("\n")))?;

        let around = arguments.number('C').unwrap_or(0);
        let mode = match () {
            () if has('q') => OutputMode::Quiet,
            () if has('l') => OutputMode::FilesWithMatches,
            () if has('L') => OutputMode::FilesWithoutMatch,
            () if has('c') => OutputMode::Count,
            () if has('o') => OutputMode::Matches,
            () => OutputMode::Lines,
        };

        Ok(Self {
            regex,
            is_inverted: has('v'),
            mode,
            shows_line_numbers: has('n'),
            shows_file_names: has('H') || (!has('h') && (files.len() > 1 || has('r') || has('R'))),
            max_count: arguments.number('m').map_or(u64::MAX, |max_count| max_count as u64),
            before: arguments.number('B').unwrap_or(around),
            after: arguments.number('A').unwrap_or(around),
            file: "(standard input)".to_owned(),
            has_file: false,
            line_number: 0,
            match_count: 0,
            has_found: false,
            before_context: VecDeque::new(),
            after_context_left: 0,
            last_shown: 0,
        })
    }

    pub fn start_file(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.end_file(out);
        self.has_file = true;
        self.file = file.unwrap_or("(standard input)").to_owned();
        (self.line_number, self.match_count, self.after_context_left, self.last_shown) =
            (0, 0, 0, 0);
        self.before_context.clear();
    }

    fn end_file(&mut self, out: &mut Vec<u8>) {
        if !std::mem::take(&mut self.has_file) {
            return;
        }

        let name = if self.shows_file_names { format!("{}:", self.file) } else { String::new() };
        match self.mode {
            OutputMode::Count => {
                out.extend_from_slice(format!("{name}{}\n", self.match_count).as_bytes())
            }
            OutputMode::FilesWithoutMatch if self.match_count == 0 => {
                out.extend_from_slice(format!("{}\n", self.file).as_bytes())
            }
            _ => {}
        }
    }

    /// Prints the count, if requested, and returns the exit code.
    pub fn finish(&mut self, out: &mut Vec<u8>) -> i32 {
        self.end_file(out);
        i32::from(!self.has_found)
    }

    /// Returns `false` if no more input is needed.
    pub fn feed_line(&mut self, line: &str, out: &mut Vec<u8>) -> bool {
        self.line_number += 1;

        if self.match_count >= self.max_count {
            // The `-m` limit is reached, but trailing context is still printed.
            self.print_after_context(line, out);
            return self.after_context_left > 0 || self.shows_file_names;
        }

        if self.regex.is_match(line) == self.is_inverted {
            if !self.print_after_context(line, out) && self.before > 0 {
                self.before_context.push_back((self.line_number, line.to_owned()));
                if self.before_context.len() > self.before {
                    self.before_context.pop_front();
                }
            }
            return true;
        }

        self.match_count += 1;
        let had_found = std::mem::replace(&mut self.has_found, true);
        match self.mode {
            OutputMode::Quiet => return false,
            OutputMode::FilesWithMatches if self.match_count == 1 => {
                out.extend_from_slice(format!("{}\n", self.file).as_bytes())
            }
            OutputMode::FilesWithMatches => {}
            OutputMode::Matches if !self.is_inverted => {
                let found = self.regex.find_iter(line).filter(|found| !found.is_empty());
                for found in found.map(|found| found.range()).collect::<Vec<_>>() {
                    self.print_line(self.line_number, &line[found], ':', out);
                }
            }
            OutputMode::Lines => {
                let before_context = std::mem::take(&mut self.before_context);
                let first = before_context.front().map_or(self.line_number, |(number, _)| *number);
                // `last_shown == 0`: the previous match was in another file.
                let has_gap = had_found && (self.last_shown == 0 || first > self.last_shown + 1);
                if (self.before > 0 || self.after > 0) && has_gap {
                    out.extend_from_slice(b"--\n");
                }
                before_context
                    .iter()
                    .for_each(|(number, line)| self.print_line(*number, line, '-', out));
                self.print_line(self.line_number, line, ':', out);
                self.after_context_left = self.after;
            }
            _ => {}
        }

        // With several files, reaching `-m` in one must not end the input.
        self.match_count < self.max_count || self.after_context_left > 0 || self.shows_file_names
    }

    /// Prints the line if it is within `-A` of a match, and returns whether it was.
    fn print_after_context(&mut self, line: &str, out: &mut Vec<u8>) -> bool {
        let is_wanted = self.after_context_left > 0;
        if is_wanted {
            self.after_context_left -= 1;
            self.print_line(self.line_number, line, '-', out);
        }
        is_wanted
    }

    fn print_line(&mut self, number: u64, line: &str, mark: char, out: &mut Vec<u8>) {
        self.last_shown = number;
        let name =
            if self.shows_file_names { format!("{}{mark}", self.file) } else { String::new() };
        let number =
            if self.shows_line_numbers { format!("{number}{mark}") } else { String::new() };
        out.extend_from_slice(format!("{name}{number}{line}\n").as_bytes());
    }
}
