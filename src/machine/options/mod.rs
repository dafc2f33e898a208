//! Command lines in the syntax of `getopt_long`: `-la`, `-n3`, `-n 3`, `--lines=3`, `--lines 3`.
//!
//! [`Parser`] yields the options one by one, for a tool that rejects wrong ones or cares about
//! their order. [`Arguments`] collects them all and never fails, so it is only for a command line
//! that has been checked, as those of the Unix tools are by `assets/tools.txt`.

mod parser;

pub use self::parser::{Arg, OptionError, Parser};

/// What [`Arguments`] has to know of a tool's options.
#[derive(Clone, Copy, Debug, Default)]
pub struct Syntax<'a> {
    /// The letters that take a value.
    pub with_value: &'a str,
    /// The letters whose value has to be attached, as in `sed -i.bak`. Without one it is empty.
    pub with_optional_value: &'a str,
    /// Long options and their letters, besides those that all tools share.
    pub long_options: &'a [(&'a str, char)],
    /// The first operand ends the options, as in tools that run a command.
    pub stops_at_operand: bool,
}

impl Syntax<'_> {
    /// Whether `-3` stands for `-n 3`.
    fn has_count_options(&self) -> bool {
        self.with_value.contains('n') && !self.stops_at_operand
    }
}

/// A parsed command line.
#[derive(Clone, Debug)]
pub struct Arguments {
    /// Short options without a value.
    pub letters: String,
    /// Short options with their values.
    pub values: Vec<(char, String)>,
    pub operands: Vec<String>,
}

/// Long options and their short equivalents, for all tools. Unlisted ones are skipped: the check
/// has refused them, or the tool reads them itself. Punctuation stands in for options without a
/// short form.
const LONG_OPTIONS: &[(&str, char)] = &[
    ("after-context", 'A'),
    ("all", 'a'),
    ("before-context", 'B'),
    ("bytes", 'c'),
    ("check", 'c'),
    ("context", 'C'),
    ("count", 'c'),
    ("date", 'd'),
    ("decode", 'd'),
    ("delimiter", 'd'),
    ("exclude", '!'),
    ("exclude-dir", '/'),
    ("expression", 'e'),
    ("extended-regexp", 'E'),
    ("fields", 'f'),
    ("files-with-matches", 'l'),
    ("fixed-strings", 'F'),
    ("follow", 'f'),
    ("human-readable", 'h'),
    ("ignore-case", 'i'),
    ("in-place", 'i'),
    ("include", '&'),
    ("invert-match", 'v'),
    ("key", 'k'),
    ("line-number", 'n'),
    ("line-regexp", 'x'),
    ("lines", 'n'),
    ("max-count", 'm'),
    ("max-depth", 'd'),
    ("name", 'n'),
    ("mode", 'm'),
    ("no-filename", 'h'),
    ("null", '0'),
    ("numeric-sort", 'n'),
    ("only-matching", 'o'),
    ("parents", 'p'),
    ("quiet", 'q'),
    ("recursive", 'r'),
    ("regexp", 'e'),
    ("regexp-extended", 'E'),
    ("repeated", 'd'),
    ("reverse", 'r'),
    ("silent", 'q'),
    ("size", 's'),
    ("summarize", 's'),
    ("tail", 'n'),
    ("total", 'c'),
    ("unique", 'u'),
    ("word-regexp", 'w'),
    ("words", 'w'),
    ("wrap", 'w'),
];

impl Arguments {
    /// Parses the arguments after the command name. The options in `with_value` take a value.
    #[must_use]
    pub fn parse(args: &[String], with_value: &str) -> Self {
        Self::parse_with(args, &Syntax { with_value, ..Syntax::default() })
    }

    /// Parses the arguments after the command name. A value that is missing counts as empty.
    #[must_use]
    pub fn parse_with(args: &[String], syntax: &Syntax<'_>) -> Self {
        let mut parsed = Self { letters: String::new(), values: Vec::new(), operands: Vec::new() };
        let mut parser = Parser::new(args);
        while let Some(arg) = parser.next() {
            match arg {
                Arg::Operand(operand) => {
                    parsed.operands.push(operand.to_owned());
                    if syntax.stops_at_operand {
                        parsed.operands.extend_from_slice(parser.rest());
                        break;
                    }
                }
                // `head -3`. In other tools digits are ordinary options, as in `comm -12` and
                // `xargs -0`.
                Arg::Short(_) if syntax.has_count_options() && is_count(parser.word()) => {
                    parsed.values.push(('n', parser.word()[1..].to_owned()));
                    parser.skip_word();
                }
                Arg::Short(letter) => parsed.add_option(letter, &mut parser, syntax),
                Arg::Long(name) => parsed.add_long_option(name, &mut parser, syntax),
            }
        }
        parsed
    }

    fn add_option(&mut self, letter: char, parser: &mut Parser<'_>, syntax: &Syntax<'_>) {
        if syntax.with_value.contains(letter) {
            self.values.push((letter, parser.value().unwrap_or("").to_owned()));
        } else if syntax.with_optional_value.contains(letter) {
            self.values.push((letter, parser.optional_value().unwrap_or("").to_owned()));
        } else {
            self.letters.push(letter);
        }
    }

    fn add_long_option(&mut self, name: &str, parser: &mut Parser<'_>, syntax: &Syntax<'_>) {
        let mut known = syntax.long_options.iter().chain(LONG_OPTIONS);
        let Some(&(_, letter)) = known.find(|(long, _)| *long == name) else { return };
        self.add_option(letter, parser, syntax);

        // `tail --follow=name` is a flag that also has a value.
        if let Some(value) = parser.optional_value() {
            self.values.push((letter, value.to_owned()));
        }
    }

    /// The first value of an option.
    #[must_use]
    pub fn value(&self, letter: char) -> Option<String> {
        self.values.iter().find(|(name, _)| *name == letter).map(|(_, value)| value.clone())
    }

    /// The first value of an option, as a number.
    #[must_use]
    pub fn number(&self, letter: char) -> Option<usize> {
        self.value(letter)?.parse().ok()
    }
}

/// Whether an option is a dash and digits.
fn is_count(word: &str) -> bool {
    word[1..].bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests;
