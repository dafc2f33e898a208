//! `grep`, `egrep` and `fgrep`: print the lines that match a pattern.
//!
//! **Not modelled.** `GREP_COLORS` is not read. A file counts as binary only from its first line
//! with a NUL byte on.

use std::collections::VecDeque;

use podlab_guest_common::escaped_bytes;
use podlab_guest_regex::LimitExceeded;
use podlab_machine::guest::{CommandError, Context, Guest};
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::invocation::{Invocation, plain_open_error, values_of};
use super::matcher::Matcher;
use super::selection::FileSelection;
use super::{Demand, Filter, print_line};
use crate::run::Completed;
use crate::terminal::wants_colour;
use crate::usage::{CommandLine, Given, usage_error, with_arguments};
use crate::whole_input::read_option_file;

/// The exit code of an error; 1 means that nothing matched.
const TROUBLE: i32 = 2;

/// The default colours. Source: grep(1), `GREP_COLORS`.
const MATCH_COLOUR: &str = "01;31";
const NAME_COLOUR: &str = "35";
const NUMBER_COLOUR: &str = "32";
const SEPARATOR_COLOUR: &str = "36";

/// Settles the options that depend on files or on the terminal, and starts the filter.
pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let mut line = CommandLine::of(context);
    if line.operands.is_empty() && line.last_of(&["-e", "-f"]).is_none() {
        let text = "Usage: grep [OPTION]... PATTERNS [FILE]...";
        context.err.extend(format!("{}\n", usage_error(text, "grep", context.flavour)).bytes());
        return Ok(Completed::boxed(context, TROUBLE));
    }

    let mut has_no_pattern = false;
    for given in &mut line.options {
        match given.key {
            Given::DASHED => given.replace("-C", given.text().to_owned()),
            "-f" => {
                let patterns = read_option_file(given.text(), context)
                    .map_err(|error| (TROUBLE, format!("{}: {error}", given.text())))?;
                has_no_pattern |= patterns.is_empty();
                given.replace("-e", patterns.trim_suffix('\n').to_owned());
            }
            "--color" => {
                let when = given.value.as_deref().unwrap_or("auto");
                let is_wanted = wants_colour(when, context)
                    .ok_or_else(|| (TROUBLE, format!("invalid argument '{when}' for '--color'")))?;
                // busybox accepts the option, and has no colours.
                let is_shown = is_wanted && context.flavour == Flavour::Gnu;
                given.replace("--color", if is_shown { "always" } else { "never" }.to_owned());
            }
            _ => {}
        }
    }

    // No pattern matches no line, which is what the opposite of the empty pattern does.
    if has_no_pattern && line.values("-e").len() == 1 {
        line.toggle("-v");
        line.remove("-x");
        line.remove("-w");
    }
    with_arguments(&line.argv(context.name()), context, super::start::<Grep>)
}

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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum BinaryFiles {
    /// A match is reported, but not printed.
    Report,
    /// `-a`
    Text,
    /// `-I`
    Skip,
}

#[derive(Clone, Debug)]
pub(crate) struct Grep {
    matcher: Matcher,
    is_inverted: bool,
    mode: OutputMode,
    shows_line_numbers: bool,
    shows_file_names: bool,
    has_colours: bool,
    /// `--` is printed between groups of lines.
    separates_groups: bool,
    /// The one operand of `-r`, which is not named if it is a file.
    only_operand: Option<String>,
    /// `-r` without an operand, which shows paths without `./`.
    hides_dot: bool,
    /// `-m`
    max_count: u64,
    /// `-B`
    before: usize,
    /// `-A`
    after: usize,
    binary_files: BinaryFiles,
    is_binary: bool,
    /// Whether the rest of this binary file is of no interest.
    skips_rest: bool,
    file: String,
    /// Whether a file is being read.
    has_file: bool,
    line_number: u64,
    match_count: u64,
    has_found: bool,
    /// With busybox's `-L`, whose success is to name a file: whether it has named one.
    has_listed: Option<bool>,
    /// Recent lines with their numbers, for `-B`.
    before_context: VecDeque<(u64, String)>,
    after_context_left: usize,
    /// The number of the last line printed from this file, or 0.
    last_shown: u64,
    has_given_up: bool,
    error: Option<String>,
}

impl Grep {
    /// Without `-e`, the pattern is removed from the front of `files`.
    fn of_flavour(
        arguments: &Arguments,
        files: &mut Vec<String>,
        flavour: Flavour,
    ) -> Result<Self, String> {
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
            matcher: Matcher::new(&patterns.join("\n"), letters, flavour)?,
            is_inverted: letters.contains('v'),
            mode: OutputMode::from_letters(letters),
            shows_line_numbers: letters.contains('n'),
            shows_file_names: letters.contains('H') || (has_many_files && !letters.contains('h')),
            has_colours: false,
            separates_groups: true,
            only_operand: None,
            hides_dot: false,
            max_count: arguments.number('m').map_or(u64::MAX, |max_count| max_count as u64),
            before: arguments.number('B').unwrap_or(around),
            after: arguments.number('A').unwrap_or(around),
            binary_files: match flavour {
                Flavour::Gnu if letters.contains('I') => BinaryFiles::Skip,
                Flavour::Gnu if !letters.contains('a') => BinaryFiles::Report,
                _ => BinaryFiles::Text,
            },
            is_binary: false,
            skips_rest: false,
            file: "(standard input)".to_owned(),
            has_file: false,
            line_number: 0,
            match_count: 0,
            has_found: false,
            has_listed: None,
            before_context: VecDeque::new(),
            after_context_left: 0,
            last_shown: 0,
            has_given_up: false,
            error: None,
        })
    }

    /// Prints what `-c` and `-L` say about the file that has ended.
    fn end_file(&mut self, out: &mut Vec<u8>) {
        if !std::mem::take(&mut self.has_file) {
            return;
        }

        let name = self.name_prefix(':');
        match self.mode {
            OutputMode::Count => print_line(format!("{name}{}", self.match_count), out),
            OutputMode::FilesWithoutMatch if self.match_count == 0 => {
                self.has_listed = self.has_listed.and(Some(true));
                print_line(self.paint(&self.file, NAME_COLOUR), out)
            }
            _ => {}
        }
    }

    /// Returns `false` if no more input is needed.
    fn search(&mut self, line: &str, out: &mut Vec<u8>) -> Result<bool, LimitExceeded> {
        self.line_number += 1;
        self.is_binary |= self.binary_files != BinaryFiles::Text && line.contains('\0');
        self.skips_rest |= self.is_binary && self.binary_files == BinaryFiles::Skip;
        if self.skips_rest {
            return Ok(self.shows_file_names);
        }

        if self.match_count >= self.max_count {
            // The `-m` limit is reached, but trailing context is still printed.
            self.print_after_context(line, out);
            return Ok(self.after_context_left > 0 || self.shows_file_names);
        }

        if self.matcher.is_match(line)? == self.is_inverted {
            if !self.print_after_context(line, out) && self.before > 0 {
                self.before_context.push_back((self.line_number, line.to_owned()));
                if self.before_context.len() > self.before {
                    self.before_context.pop_front();
                }
            }
            return Ok(true);
        }

        self.match_count += 1;
        let had_found = std::mem::replace(&mut self.has_found, true);
        match self.mode {
            OutputMode::Quiet => return Ok(false),
            OutputMode::FilesWithMatches if self.match_count == 1 => {
                print_line(self.paint(&self.file, NAME_COLOUR), out)
            }
            OutputMode::FilesWithMatches => {}
            OutputMode::Matches | OutputMode::Lines if self.is_binary => {
                self.error = Some(format!("{}: binary file matches", self.file));
                self.skips_rest = true;
            }
            OutputMode::Matches if !self.is_inverted => {
                for found in self.matcher.find_all(line)? {
                    let text = self.paint(&line[found], MATCH_COLOUR);
                    self.print_line(self.line_number, &text, ':', out);
                }
            }
            OutputMode::Lines => {
                let before_context = std::mem::take(&mut self.before_context);
                let first = before_context.front().map_or(self.line_number, |(number, _)| *number);
                // `last_shown == 0`: the previous match was in another file.
                let has_gap = had_found && (self.last_shown == 0 || first > self.last_shown + 1);
                if (self.before > 0 || self.after > 0) && has_gap && self.separates_groups {
                    print_line(self.paint("--", SEPARATOR_COLOUR), out);
                }

                for (number, line) in &before_context {
                    self.print_line(*number, line, '-', out);
                }
                let marked = self.mark_matches(line)?;
                self.print_line(self.line_number, &marked, ':', out);
                self.after_context_left = self.after;
            }
            _ => {}
        }

        // With several files, reaching `-m` in one must not end the input.
        Ok(self.match_count < self.max_count
            || self.after_context_left > 0
            || self.shows_file_names)
    }

    fn paint(&self, text: &str, colour: &str) -> String {
        if self.has_colours {
            format!("\x1b[{colour}m\x1b[K{text}\x1b[m\x1b[K")
        } else {
            text.into()
        }
    }

    fn mark_matches(&mut self, line: &str) -> Result<String, LimitExceeded> {
        let found = if self.has_colours { self.matcher.find_all(line)? } else { Vec::new() };
        let mut marked = String::new();
        let mut done = 0;
        for range in found {
            marked += &line[done..range.start];
            marked += &self.paint(&line[range.clone()], MATCH_COLOUR);
            done = range.end;
        }
        Ok(marked + &line[done..])
    }

    /// A name or a number, and the mark after it.
    fn prefix(&self, text: &str, colour: &str, mark: char) -> String {
        self.paint(text, colour) + &self.paint(&mark.to_string(), SEPARATOR_COLOUR)
    }

    fn name_prefix(&self, mark: char) -> String {
        if self.shows_file_names && self.only_operand.as_ref() != Some(&self.file) {
            self.prefix(&self.file, NAME_COLOUR, mark)
        } else {
            String::new()
        }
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
        let name = self.name_prefix(mark);
        let number = if self.shows_line_numbers {
            self.prefix(&number.to_string(), NUMBER_COLOUR, mark)
        } else {
            String::new()
        };
        print_line(format!("{name}{number}{line}"), out);
    }
}

impl Filter for Grep {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.inputs.failure_code = TROUBLE;
        invocation.inputs.open_error = plain_open_error;

        let line = invocation.command_line()?;
        let is_gnu = invocation.flavour == Flavour::Gnu;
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
        let mut grep = Self::of_flavour(&arguments, &mut inputs.files, invocation.flavour)?;
        grep.has_colours = line.value("--color") == Some("always");
        grep.separates_groups = !line.has("--no-group-separator");
        grep.has_listed = (!is_gnu && grep.mode == OutputMode::FilesWithoutMatch).then_some(false);

        inputs.is_silent = arguments.letters.contains('s');
        inputs.is_recursive = arguments.letters.contains(['r', 'R']);
        inputs.selection = FileSelection::new(&arguments, invocation.flavour);
        match &inputs.files[..] {
            [] if inputs.is_recursive => {
                inputs.files.push(".".to_owned());
                grep.hides_dot = is_gnu;
            }
            [only] if is_gnu && !line.has("-H") => grep.only_operand = Some(only.clone()),
            _ => {}
        }
        Ok(grep)
    }

    fn on_open(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.end_file(out);

        self.has_file = true;
        let file = file.filter(|file| *file != "-").unwrap_or("(standard input)");
        self.file = file.strip_prefix("./").filter(|_| self.hides_dot).unwrap_or(file).to_owned();
        self.is_binary = false;
        self.skips_rest = false;
        self.line_number = 0;
        self.match_count = 0;
        self.after_context_left = 0;
        self.last_shown = 0;
        self.before_context.clear();
    }

    fn on_input(&mut self, line: &[u8], out: &mut Vec<u8>) -> Demand {
        let wants_more = self.search(&escaped_bytes::decode(line), out);
        if let Err(error) = wants_more {
            self.has_given_up = true;
            self.error = Some(if self.matcher.is_perl {
                format!("{}: exceeded PCRE's backtracking limit", self.file)
            } else {
                format!("{}: {error}", self.file)
            });
        }
        Demand::more_if(wants_more == Ok(true))
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        self.end_file(out);
        if self.has_given_up {
            TROUBLE
        } else {
            i32::from(!self.has_listed.unwrap_or(self.has_found))
        }
    }

    fn take_work(&mut self) -> u64 {
        self.matcher.take_work()
    }

    fn take_error(&mut self) -> Option<String> {
        self.error.take()
    }
}

/// Whether an argument is one of the options of [`FileSelection`], which busybox lacks.
fn selects_files(arg: &str) -> bool {
    arg.starts_with("--include") || arg.starts_with("--exclude")
}
