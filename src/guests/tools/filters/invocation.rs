//! The command line of a filter, and what it says about the inputs.

use podlab_guest_common::operand;
use podlab_machine::fs::Errno;
use podlab_machine::fs::path::base_name;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::selection::FileSelection;
use crate::usage::{CommandLine, usage_error};

/// What [`Filter::parse`](super::Filter::parse) reads, and where it notes how to get its input.
#[derive(Debug)]
pub(crate) struct Invocation<'a> {
    pub(crate) name: &'a str,
    /// The arguments after the name.
    pub(crate) args: &'a [String],
    pub(crate) flavour: Flavour,
    pub(crate) inputs: Inputs,
}

impl<'a> Invocation<'a> {
    pub(crate) fn new(argv: &'a [String], flavour: Flavour) -> Self {
        Self {
            name: base_name(argv.first().map_or("", String::as_str)),
            args: argv.get(1..).unwrap_or_default(),
            flavour,
            inputs: Inputs::default(),
        }
    }

    /// Parses the options, of which those in `with_value` take a value. The operands become the
    /// files to read.
    pub(crate) fn options(&mut self, with_value: &str) -> Arguments {
        let arguments = Arguments::parse(self.args, with_value);
        self.inputs.files.clone_from(&arguments.operands);
        arguments
    }

    /// The options by the tool's entry in `assets/tools.txt`. The operands become the files to read.
    pub(crate) fn command_line(&mut self) -> Result<CommandLine, String> {
        let line = CommandLine::parse(self.name, self.args, self.flavour).ok_or("wrong options")?;
        self.inputs.files.clone_from(&line.operands);
        Ok(line)
    }

    /// The error for a command line that makes no sense.
    pub(crate) fn misuse(&self, text: &str) -> String {
        usage_error(text, self.name, self.flavour)
    }
}

/// The files that a filter reads, and how it reads them.
#[derive(Clone, Debug)]
pub(crate) struct Inputs {
    /// Without any, it reads standard input.
    pub(crate) files: Vec<String>,
    /// With several files, each gets a title and a fresh filter, as in `head`.
    pub(crate) has_titles: bool,
    /// `head -q`: they get the fresh filter without the title.
    pub(crate) hides_titles: bool,
    /// `tail -f`: the end of the input is only a pause.
    pub(crate) follows: bool,
    /// `grep -r`: directories stand for the files below them.
    pub(crate) is_recursive: bool,
    pub(crate) selection: FileSelection,
    /// `grep -s`: no messages about files that cannot be opened.
    pub(crate) is_silent: bool,
    /// The exit code for a wrong command line, or a file that cannot be opened.
    pub(crate) failure_code: i32,
    /// A file that cannot be opened ends the tool, without the output for the others.
    pub(crate) stops_at_open_error: bool,
    /// `cat *.yaml > all.yaml` would never end if it read what it writes.
    pub(crate) skips_own_output: bool,
    /// Words the message for a file that cannot be opened.
    pub(crate) open_error: fn(&str, Errno, Flavour) -> String,
    /// `tee`: files that get a copy of all input.
    pub(crate) copies: Vec<String>,
    /// `tee -a`
    pub(crate) appends_to_copies: bool,
    /// `sort -o`: the file that gets what the filter prints at the end.
    pub(crate) output: Option<String>,
}

impl Default for Inputs {
    fn default() -> Self {
        Self {
            files: Vec::new(),
            has_titles: false,
            hides_titles: false,
            follows: false,
            is_recursive: false,
            selection: FileSelection::default(),
            is_silent: false,
            failure_code: 1,
            stops_at_open_error: false,
            skips_own_output: false,
            open_error: usual_open_error,
            copies: Vec::new(),
            appends_to_copies: false,
            output: None,
        }
    }
}

/// The message of most tools.
pub(super) fn usual_open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match flavour {
        Flavour::Busybox => format!("can't open '{file}': {error}"),
        Flavour::Gnu => format!("{}: {error}", operand::quoted_if_needed(file)),
    }
}

/// The message of tools that never put the name in quotes.
pub(super) fn plain_open_error(file: &str, error: Errno, _flavour: Flavour) -> String {
    format!("{file}: {error}")
}

/// The widest line of `fold`, or number of `nl`.
const WIDTH_MAX: usize = 10_000;

/// Parses a width. `what` names it in GNU's messages.
pub(super) fn parse_width(text: &str, what: &str, flavour: Flavour) -> Result<usize, String> {
    match (text.parse::<usize>(), flavour) {
        (Ok(width @ 1..=WIDTH_MAX), _) => Ok(width),
        (Ok(width), Flavour::Busybox) => {
            Err(format!("number {width} is not in 1..{WIDTH_MAX} range"))
        }
        (Ok(_), Flavour::Gnu) => {
            Err(format!("invalid {what}: '{text}': Numerical result out of range"))
        }
        (Err(_), Flavour::Busybox) => Err(format!("invalid number '{text}'")),
        (Err(_), Flavour::Gnu) => Err(format!("invalid {what}: '{text}'")),
    }
}

/// All values of an option that may be repeated.
pub(super) fn values_of(arguments: &Arguments, letter: char) -> Vec<&str> {
    let values = arguments.values.iter().filter(|(name, _)| *name == letter);
    values.map(|(_, value)| value.as_str()).collect()
}
