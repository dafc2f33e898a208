//! The options of bash's builtins.

use super::Outcome;
use crate::Shell;

pub(super) struct Syntax {
    /// As for getopt(3): a colon follows the letters that take a value.
    pub(super) letters: &'static str,
    pub(super) usage: &'static str,
}

pub(super) struct Arguments<'a> {
    /// In the order given, each with its value or an empty text.
    pub(super) options: Vec<(char, &'a str)>,
    pub(super) operands: &'a [String],
}

impl<'a> Arguments<'a> {
    pub(super) fn has(&self, letter: char) -> bool {
        self.value(letter).is_some()
    }

    /// The last one counts.
    pub(super) fn value(&self, letter: char) -> Option<&'a str> {
        self.options.iter().rfind(|(own, _)| *own == letter).map(|(_, value)| *value)
    }
}

impl Shell {
    /// Reads options up to the first operand. The error is the outcome of the builtin `argv[0]`.
    pub(super) fn parse_arguments<'a>(
        &self,
        argv: &'a [String],
        syntax: &Syntax,
    ) -> Result<Arguments<'a>, Outcome> {
        let mut options = Vec::new();
        let mut rest = argv[1..].iter();
        while let Some(word) =
            rest.as_slice().first().filter(|word| word.len() > 1 && word.starts_with('-'))
        {
            rest.next();
            if word == "--" {
                break;
            }

            let mut letters = word[1..].chars();
            while let Some(letter) = letters.next() {
                let Some(at) = syntax.letters.find(letter).filter(|_| letter != ':') else {
                    let text = format!("-{letter}: invalid option");
                    return Err(self.usage_error(&argv[0], &text, syntax));
                };
                if !syntax.letters[at + 1..].starts_with(':') {
                    options.push((letter, ""));
                    continue;
                }

                let attached = Some(letters.as_str()).filter(|value| !value.is_empty());
                let Some(value) = attached.or_else(|| rest.next().map(String::as_str)) else {
                    let text = format!("-{letter}: option requires an argument");
                    return Err(self.usage_error(&argv[0], &text, syntax));
                };
                options.push((letter, value));
                break;
            }
        }
        Ok(Arguments { options, operands: rest.as_slice() })
    }

    pub(super) fn usage_error(&self, builtin: &str, text: &str, syntax: &Syntax) -> Outcome {
        let error = self.state.format_builtin_error(builtin, text);
        Outcome::error(2, format!("{error}{builtin}: usage: {}\n", syntax.usage))
    }

    /// Fails with a message that only bash has.
    pub(super) fn bash_error(&self, builtin: &str, text: &str) -> Outcome {
        Outcome::error(1, self.state.format_builtin_error(builtin, text))
    }
}
