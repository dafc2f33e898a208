//! Reads a command line by a tool's [`Usage`], as `getopt_long` does.

use podlab_engine::Sort;
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::{Arg, Parser};
use podlab_machine::signal::Signal;

use super::entry::{Dashed, KnownOption, Syntax, Usage, Value, Wording};

/// The options that have an effect, in their order, and the operands.
#[derive(Clone, Debug, Default)]
pub(crate) struct CommandLine {
    pub(crate) options: Vec<Given>,
    pub(crate) operands: Vec<String>,
    /// An option that takes all further words, and those words.
    rest: Vec<String>,
}

/// An option as it was given.
#[derive(Clone, Debug)]
pub(crate) struct Given {
    /// Its first spelling in the list, such as `-n`; [`Self::DASHED`] for a word like `-3`.
    pub(crate) key: &'static str,
    pub(crate) value: Option<String>,
    /// It is a further letter in the word of the option before it.
    is_bundled: bool,
}

impl Given {
    /// The key of a number or a signal after a dash, which is the value.
    pub(crate) const DASHED: &str = "-";

    fn new(key: &'static str, value: Option<&str>) -> Self {
        Self { key, value: value.map(str::to_owned), is_bundled: false }
    }

    /// Makes it another option, for a tool that settles some before it reads the others.
    pub(crate) fn replace(&mut self, key: &'static str, value: String) {
        *self = Self { key, value: Some(value), is_bundled: false };
    }

    pub(crate) fn text(&self) -> &str {
        self.value.as_deref().unwrap_or_default()
    }
}

pub(super) enum Request {
    /// The tool reads its command line itself.
    AsTyped,
    Run(CommandLine),
    Help,
    Version,
}

/// What is wrong with an option, which is spelled with its dashes.
#[derive(Debug)]
pub(super) enum Refusal {
    Unknown(String),
    /// With the options that begin like it.
    Ambiguous(String, Vec<&'static str>),
    MissingValue(String),
    UnwantedValue(String),
    NotANumber {
        value: String,
        gnu_error: Option<&'static str>,
    },
    NotModelled(String),
}

impl CommandLine {
    /// That of a running tool, which has been checked.
    pub(crate) fn of(context: &Context<'_, '_>) -> Self {
        Self::parse(context.name(), &context.argv[1..], context.flavour).unwrap_or_default()
    }

    /// `None` if the tool would not run with these arguments.
    pub(crate) fn parse(name: &str, args: &[String], flavour: Flavour) -> Option<Self> {
        let flavour = super::flavour_of(name, flavour);
        match Usage::of(name, flavour)?.read(args, flavour) {
            Ok(Request::Run(line)) => Some(line),
            _ => None,
        }
    }

    pub(crate) fn has(&self, key: &str) -> bool {
        self.options.iter().any(|given| given.key == key)
    }

    /// The last value of an option; empty if it was given without one.
    pub(crate) fn value(&self, key: &str) -> Option<&str> {
        self.last_of(&[key]).map(Given::text)
    }

    /// The last value of an option that takes a whole number.
    pub(crate) fn number(&self, key: &str) -> Option<usize> {
        // The digits have been checked, so only their amount can be too much.
        self.value(key).map(|digits| digits.parse().unwrap_or(usize::MAX))
    }

    pub(crate) fn values(&self, key: &str) -> Vec<&str> {
        self.options.iter().filter(|given| given.key == key).map(Given::text).collect()
    }

    /// Of options that override each other, the one that counts.
    pub(crate) fn last_of(&self, keys: &[&str]) -> Option<&Given> {
        self.options.iter().rfind(|given| keys.contains(&given.key))
    }

    /// Removes an option without a value if it is given, and adds it otherwise.
    pub(crate) fn toggle(&mut self, key: &'static str) {
        if !self.has(key) {
            return self.options.push(Given::new(key, None));
        }
        self.remove(key);
    }

    pub(crate) fn remove(&mut self, key: &str) {
        self.options.retain(|given| given.key != key);
        for given in &mut self.options {
            given.is_bundled = false;
        }
    }

    /// The command line in its plainest spelling: options first, with their values attached.
    pub(crate) fn argv(&self, program: &str) -> Vec<String> {
        let mut argv = vec![program.to_owned()];
        for Given { key, value, is_bundled } in &self.options {
            let mut word = match argv.pop_if(|_| *is_bundled) {
                Some(letters) => letters + &key[1..],
                None => (*key).to_owned(),
            };
            match value.as_deref() {
                Some(value) if key.starts_with("--") => word += &format!("={value}"),
                Some("") => argv.push(std::mem::take(&mut word)),
                Some(value) => word += value,
                None => {}
            }
            argv.push(word);
        }

        if self.operands.iter().any(|operand| operand.len() > 1 && operand.starts_with('-')) {
            argv.push("--".to_owned());
        }
        argv.extend(self.operands.iter().chain(&self.rest).cloned());
        argv
    }
}

impl Usage {
    pub(super) fn read(&self, args: &[String], flavour: Flavour) -> Result<Request, Refusal> {
        if self.syntax == Syntax::Own {
            return Ok(if args == ["--help"] { Request::Help } else { Request::AsTyped });
        }

        let mut line = CommandLine::default();
        let mut parser = Parser::new(args);
        // How many words were left when a letter was last noted, which identifies its word.
        let mut last_letter = None;

        while let Some(arg) = parser.next() {
            let word = parser.word();
            let words_left = parser.rest().len();
            let (option, spelling) = match arg {
                Arg::Short(_) if self.takes_dashed(word) => {
                    parser.skip_word();
                    if matches!(self.dashed, Some(Dashed::Number | Dashed::Signal)) {
                        line.options.push(Given::new(Given::DASHED, Some(&word[1..])));
                        continue;
                    }
                    (None, word.to_owned())
                }
                Arg::Operand(operand) => (None, operand.to_owned()),
                Arg::Long("help") => return Ok(Request::Help),
                // Of busybox's tools, only sed answers.
                Arg::Long("version")
                    if flavour == Flavour::Gnu
                        || self.version.is_some_and(|it| it.starts_with("(GNU sed)")) =>
                {
                    return Ok(Request::Version);
                }
                Arg::Short(letter) => (Some(self.short(letter, flavour)?), format!("-{letter}")),
                Arg::Long(name) => {
                    let (option, spelling) = self.long(name, word, flavour)?;
                    (Some(option), spelling.to_owned())
                }
            };

            let Some(option) = option else {
                line.operands.push(spelling);
                if self.syntax == Syntax::OptionsFirst {
                    line.operands.extend_from_slice(parser.rest());
                    break;
                }
                continue;
            };

            match option.notation {
                "-h --help" => return Ok(Request::Help),
                "-V --version" => return Ok(Request::Version),
                _ if option.value(false) == Value::Rest => {
                    line.rest.push(spelling);
                    line.rest.extend(parser.attached().map(str::to_owned));
                    line.rest.extend_from_slice(parser.rest());
                    break;
                }
                _ => {}
            }

            let mut given = read_value(option, spelling, &mut parser)?;
            if option.has_effect {
                given.is_bundled = last_letter.replace(words_left) == Some(words_left);
                line.options.push(given);
            }
        }
        Ok(Request::Run(line))
    }

    fn takes_dashed(&self, word: &str) -> bool {
        let text = &word[1..];
        match self.dashed {
            None => false,
            Some(Dashed::Number) => text.bytes().all(|byte| byte.is_ascii_digit()),
            Some(Dashed::Negative) => text.starts_with(|c: char| c.is_ascii_digit() || c == '.'),
            Some(Dashed::Signal) => text.parse::<Signal>().is_ok(),
            Some(Dashed::Mode) => text.starts_with(['r', 'w', 'x', 'X', 's', 't']),
        }
    }

    fn other_options(&self) -> impl Iterator<Item = &'static str> {
        self.others.iter().flat_map(|list| list.split(' '))
    }

    fn find(&self, spelling: &str) -> Option<&KnownOption> {
        self.options.iter().find(|option| option.spellings().any(|own| own == spelling))
    }

    fn short(&self, letter: char, flavour: Flavour) -> Result<&KnownOption, Refusal> {
        let spelling = format!("-{letter}");
        let is_in_busybox = self.is_in_busybox(&spelling, flavour);
        let is_real = || {
            is_in_busybox.unwrap_or_else(|| {
                self.other_options().any(|other| other == spelling || other == "?")
            })
        };

        match self.find(&spelling) {
            Some(option) if is_in_busybox != Some(false) => Ok(option),
            None if is_real() => Err(Refusal::NotModelled(spelling)),
            _ => Err(Refusal::Unknown(spelling)),
        }
    }

    /// Whether busybox has a short option; `None` if that is not the question.
    pub(super) fn is_in_busybox(&self, spelling: &str, flavour: Flavour) -> Option<bool> {
        let letters = self.busybox_letters.filter(|_| flavour == Flavour::Busybox)?;
        (spelling.len() == 2).then(|| letters.contains(&spelling[1..]))
    }

    /// A long option may be abbreviated. Returns its full spelling too.
    fn long(
        &self,
        name: &str,
        word: &str,
        flavour: Flavour,
    ) -> Result<(&KnownOption, &'static str), Refusal> {
        let typed = format!("--{name}");
        // curl takes no value after an equals sign.
        if self.wording == Wording::Curl && typed != word {
            return Err(Refusal::Unknown(word.to_owned()));
        }

        let all = self.options.iter().flat_map(KnownOption::spellings).chain(self.other_options());
        let mut candidates: Vec<&str> = all.filter(|full| full.starts_with(&typed)).collect();
        if candidates.contains(&typed.as_str()) {
            candidates.retain(|full| *full == typed);
        }
        candidates.stable_sort();
        candidates.dedup_by_key(|full| self.find(full).map_or(*full, KnownOption::key));

        match candidates[..] {
            [] if self.is_unlisted(name) => Err(Refusal::NotModelled(typed)),
            [] => Err(Refusal::Unknown(word.to_owned())),
            [full] => match self.find(full) {
                Some(option) if self.is_in_busybox(option.key(), flavour) == Some(false) => {
                    Err(Refusal::Unknown(word.to_owned()))
                }
                Some(option) => Ok((option, full)),
                None => Err(Refusal::NotModelled(full.to_owned())),
            },
            _ => Err(Refusal::Ambiguous(word.to_owned(), candidates)),
        }
    }

    /// Whether the real tool may have a long option that the list lacks.
    fn is_unlisted(&self, name: &str) -> bool {
        let negates = matches!(self.wording, Wording::Curl | Wording::Wget);
        let positive = name.strip_prefix("no-").filter(|_| negates).map(|name| format!("--{name}"));
        self.others == ["?"] || positive.is_some_and(|positive| self.find(&positive).is_some())
    }
}

fn read_value(
    option: &KnownOption,
    spelling: String,
    parser: &mut Parser<'_>,
) -> Result<Given, Refusal> {
    let is_long = spelling.starts_with("--");
    let value = match option.value(is_long) {
        Value::None if is_long && parser.attached().is_some() => {
            return Err(Refusal::UnwantedValue(spelling));
        }
        Value::None | Value::Rest => None,
        Value::Optional => parser.optional_value().filter(|value| !value.is_empty()),
        Value::Required => Some(parser.value().map_err(|_| Refusal::MissingValue(spelling))?),
    };

    if option.takes_number()
        && let Some(text) = value
        && (text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_digit()))
    {
        return Err(Refusal::NotANumber { value: text.to_owned(), gnu_error: option.error });
    }

    // The letter of `--follow=name` takes no value, so that one keeps its long spelling.
    let needs_long = value.is_some() && option.value(false) == Value::None;
    let long = option.spellings().find(|spelling| needs_long && spelling.starts_with("--"));
    Ok(Given::new(long.unwrap_or(option.key()), value))
}
