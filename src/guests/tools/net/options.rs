//! The command line of a network tool.

use podlab_machine::guest::CommandError;
use podlab_machine::options::{Arg, Parser};

/// The words of `dig` that have their effect, or hide what podlab never prints. The simulated name
/// servers answer alike by UDP and TCP.
const DIG_WORDS: &str = "+short +noshort +search +nosearch +noall +answer +tcp +notcp +nocmd +nostats +noedns +nocookie";
const NSLOOKUP_OPTIONS: [&str; 4] = ["-type", "-q", "-query", "-querytype"];

fn options_with_value(tool: &str) -> &'static [&'static str] {
    match tool {
        "wget" => &["-O", "-T", "-t", "-U", "--tries", "--post-data", "--header"],
        "host" => &["-t"],
        "nc" => &["-w", "-p", "-i", "-q", "-s", "-c", "--max-conns"],
        "dig" => &["-x", "-t", "-p", "-b"],
        _ => &[],
    }
}

/// Options are named by their letter if they have one. They have been checked.
pub(super) struct Options {
    letters: String,
    values: Vec<(String, String)>,
    pub(super) operands: Vec<String>,
}

impl Options {
    /// Parses the arguments after the command name.
    #[must_use]
    pub(super) fn parse(tool: &str, args: &[String]) -> Self {
        let mut options = Self { letters: String::new(), values: Vec::new(), operands: Vec::new() };
        let mut parser = Parser::new(args);
        while let Some(arg) = parser.next() {
            match arg {
                Arg::Operand(operand) => options.operands.push(operand.to_owned()),
                Arg::Short(letter) => match parser.word().split_once('=') {
                    // nslookup has whole words after one dash: `-type=SRV`.
                    Some((name, value)) if tool == "nslookup" => {
                        options.values.push((name.to_owned(), value.to_owned()));
                        parser.skip_word();
                    }
                    _ => options.add_short(tool, letter, &mut parser),
                },
                Arg::Long(name) => options.add_long(tool, format!("--{name}"), &mut parser),
            }
        }
        options
    }

    fn add_short(&mut self, tool: &str, letter: char, parser: &mut Parser<'_>) {
        let name = format!("-{letter}");
        if options_with_value(tool).contains(&name.as_str()) {
            self.values.push((name, parser.value().unwrap_or("").to_owned()));
        } else {
            self.letters.push(letter);
        }
    }

    fn add_long(&mut self, tool: &str, name: String, parser: &mut Parser<'_>) {
        let value = if options_with_value(tool).contains(&name.as_str()) {
            parser.value().ok()
        } else {
            parser.optional_value()
        };
        self.values.push((name, value.unwrap_or("").to_owned()));
    }

    /// Refuses what `dig` and `nslookup` take in a syntax of their own, unless it is modelled.
    pub(super) fn check_lookup(&self, tool: &str) -> Result<(), CommandError> {
        let mut words = self.operands.iter().filter(|word| word.starts_with('+'));
        let word =
            words.find(|word| !DIG_WORDS.split(' ').any(|own| own.eq_ignore_ascii_case(word)));
        let mut names = self.values.iter().map(|(name, _)| name);
        let name = names.find(|name| !NSLOOKUP_OPTIONS.contains(&name.as_str()));

        let unknown = match tool {
            "nslookup" if !self.letters.is_empty() => Some(format!("-{}", self.letters)),
            "nslookup" => name.cloned(),
            _ => word.cloned(),
        };
        unknown.map_or(Ok(()), |option| Err((1, format!("podlab does not model {option}"))))
    }

    #[must_use]
    pub(super) fn has(&self, letter: char) -> bool {
        self.letters.contains(letter)
    }

    #[must_use]
    pub(super) fn has_long(&self, name: &str) -> bool {
        self.values.iter().any(|(found, _)| found == name)
    }

    /// Whether a word such as dig's `+short` is given, in any case.
    #[must_use]
    pub(super) fn has_operand(&self, word: &str) -> bool {
        self.operands.iter().any(|operand| operand.eq_ignore_ascii_case(word))
    }

    #[must_use]
    pub(super) fn value(&self, name: &str) -> Option<String> {
        self.values.iter().find(|(found, _)| found == name).map(|(_, value)| value.clone())
    }

    #[must_use]
    pub(super) fn all_values(&self, name: &str) -> Vec<String> {
        self.values
            .iter()
            .filter(|(found, _)| found == name)
            .map(|(_, value)| value.clone())
            .collect()
    }
}
