//! `grep`, `egrep` and `fgrep`: print the lines that match a pattern.
//!
//! **Not modelled.** `-f`, `-z`, colours; `-P` is read like `-E`.

use std::collections::VecDeque;

use super::invocation::{Invocation, plain_open_error, values_of};
use super::selection::FileSelection;
use super::{Demand, Filter, print_line};
use podlab_machine::image::executable::Flavour;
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

impl OutputMode {
    fn from_letters(letters: &str) -> Self {
        // Of several, the one that prints least wins.
        let modes = [
            ('q', Self::Quiet),
            ('l', Self::FilesWithMatches),
            ('L', Self::FilesWithoutMatch),
            ('c', Self::Count),
            ('o', Self::Matches),
        ];
        let chosen = modes.into_iter().find(|(letter, _)| letters.contains(*letter));
        chosen.map_or(Self::Lines, |(_, mode)| mode)
    }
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
    /// `-B`
    before: usize,
    /// `-A`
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
    /// The number of the last line printed from this file, or 0.
    last_shown: u64,
}

impl Grep {
    /// Without `-e`, the pattern is removed from the front of `files`.
    pub fn new(arguments: &Arguments, files: &mut Vec<String>) -> Result<Self, String> {
        let mut patterns: Vec<String> =
            values_of(arguments, 'e').into_iter().map(str::to_owned).collect();
        if patterns.is_empty() {
            if files.is_empty() {
                return Err("no pattern".to_owned());
            }
            patterns.push(files.remove(0));
        }

        let letters = &arguments.letters;
        let around = arguments.number('C').unwrap_or(0);
        let has_many_files = files.len() > 1 || letters.contains(['r', 'R']);

        Ok(Self {
            regex: compile(&patterns.join("\n"), letters)?,
            is_inverted: letters.contains('v'),
            mode: OutputMode::from_letters(letters),
            shows_line_numbers: letters.contains('n'),
            shows_file_names: letters.contains('H') || (has_many_files && !letters.contains('h')),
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

    /// Prints what `-c` and `-L` say about the file that has ended.
    fn end_file(&mut self, out: &mut Vec<u8>) {
        if !std::mem::take(&mut self.has_file) {
            return;
        }

        let name = if self.shows_file_names { format!("{}:", self.file) } else { String::new() };
        match self.mode {
            OutputMode::Count => print_line(format!("{name}{}", self.match_count), out),
            OutputMode::FilesWithoutMatch if self.match_count == 0 => print_line(&self.file, out),
            _ => {}
        }
    }

    /// Returns `false` if no more input is needed.
    fn search(&mut self, line: &str, out: &mut Vec<u8>) -> bool {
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
            OutputMode::FilesWithMatches if self.match_count == 1 => print_line(&self.file, out),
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

                for (number, line) in &before_context {
                    self.print_line(*number, line, '-', out);
                }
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
        print_line(format!("{name}{number}{line}"), out);
    }
}

impl Filter for Grep {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        // 1 means that nothing matched.
        invocation.inputs.failure_code = 2;
        invocation.inputs.open_error = plain_open_error;

        let mut arguments = match invocation.flavour {
            Flavour::Gnu => invocation.options(&format!("emABC{}", FileSelection::OPTIONS)),
            Flavour::Busybox => {
                if let Some(arg) = invocation.args.iter().find(|arg| selects_files(arg)) {
                    return Err(format!("unrecognized option '{arg}'"));
                }
                invocation.options("emABC")
            }
        };
        match invocation.name {
            "egrep" => arguments.letters.push('E'),
            "fgrep" => arguments.letters.push('F'),
            _ => {}
        }

        let inputs = &mut invocation.inputs;
        let grep = Self::new(&arguments, &mut inputs.files)?;
        inputs.is_silent = arguments.letters.contains('s');
        inputs.is_recursive = arguments.letters.contains(['r', 'R']);
        inputs.selection = FileSelection::new(&arguments);
        if inputs.is_recursive && inputs.files.is_empty() {
            inputs.files.push(".".to_owned());
        }
        Ok(grep)
    }

    fn on_open(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.end_file(out);

        self.has_file = true;
        self.file = file.unwrap_or("(standard input)").to_owned();
        self.line_number = 0;
        self.match_count = 0;
        self.after_context_left = 0;
        self.last_shown = 0;
        self.before_context.clear();
    }

    fn on_input(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        Demand::more_if(self.search(&String::from_utf8_lossy(line), out))
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        self.end_file(out);
        i32::from(!self.has_found)
    }
}

/// Whether an argument is one of the options of [`FileSelection`], which busybox lacks.
fn selects_files(arg: &str) -> bool {
    arg.starts_with("--include") || arg.starts_with("--exclude")
}

/// Compiles patterns, one to a line, into a regular expression that matches any of them.
fn compile(patterns: &str, letters: &str) -> Result<Regex, String> {
    let syntax = if letters.contains(['E', 'P']) { Syntax::Extended } else { Syntax::Basic };
    let mut alternatives = Vec::new();
    for pattern in patterns.split('\n') {
        alternatives.push(if letters.contains('F') {
            regex::escape(pattern)
        } else {
            translate_regex(pattern, syntax)
        });
    }

    let mut pattern = alternatives.join("|");
    if letters.contains('w') {
        pattern = format!(r"\b(?:{pattern})\b");
    }
    if letters.contains('x') {
        pattern = format!("^(?:{pattern})$");
    }
    if letters.contains('i') {
        pattern = format!("(?i){pattern}");
    }
    Regex::new(&pattern).map_err(|_| format!("bad regex '{patterns}'"))
}
