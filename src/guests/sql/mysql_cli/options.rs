//! The command line of `mysql`, `mysqladmin` and `mysqldump`.

use podlab_engine::SortedMap;
use podlab_machine::options::{Arg, Parser};

const OPTIONS_WITH_VALUE: &str = "hPuDe";

/// The options that ask for what podlab does anyway, or for nothing that it can show.
const SAME: &str = "connect-timeout default-character-set no-auto-rehash no-defaults no-tablespaces \
    quick single-transaction";

/// The options that have an effect here.
const NAMES: [(char, &str); 15] = [
    ('h', "host"),
    ('P', "port"),
    ('u', "user"),
    ('D', "database"),
    ('e', "execute"),
    ('p', "password"),
    ('N', "skip-column-names"),
    ('s', "silent"),
    ('B', "batch"),
    ('B', "databases"),
    ('A', "all-databases"),
    ('t', "table"),
    ('E', "vertical"),
    ('f', "force"),
    ('V', "version"),
];

#[derive(Clone, Debug, Default)]
pub(super) struct Options {
    values: SortedMap<char, String>,
    pub(super) operands: Vec<String>,
    /// The options that are not modelled, as they were written.
    pub(super) others: Vec<String>,
}

impl Options {
    pub(super) fn parse(args: &[String]) -> Result<Self, String> {
        let mut options = Self::default();
        let mut parser = Parser::new(args);
        while let Some(arg) = parser.next() {
            match arg {
                Arg::Operand(operand) => options.operands.push(operand.to_owned()),
                Arg::Short(letter) if NAMES.iter().all(|(known, _)| *known != letter) => {
                    options.others.push(format!("-{letter}"));
                }
                Arg::Short(letter) => options.set(letter, &mut parser)?,
                // Unlike `--password`, `--password=` does not ask for one.
                Arg::Long("password") if parser.attached() == Some("") => {}
                Arg::Long(name) => {
                    if let Some((letter, _)) = NAMES.iter().find(|(_, known)| *known == name) {
                        options.set(*letter, &mut parser)?;
                    } else if SAME.split(' ').all(|same| same != name) {
                        options.others.push(format!("--{name}"));
                    }
                }
            }
        }
        Ok(options)
    }

    fn set(&mut self, letter: char, parser: &mut Parser<'_>) -> Result<(), String> {
        let value = if OPTIONS_WITH_VALUE.contains(letter) {
            let word = parser.word();
            parser.value().map_err(|_| format!("option '{word}' requires an argument."))?
        } else if letter == 'p' {
            // A password has to be attached: in `-p shop`, the second word is the database.
            parser.optional_value().unwrap_or("")
        } else {
            ""
        };
        self.values.insert(letter, value.to_owned());
        Ok(())
    }

    pub(super) fn get(&self, letter: char) -> Option<&String> {
        self.values.get(&letter)
    }

    pub(super) fn has(&self, letter: char) -> bool {
        self.values.contains_key(&letter)
    }
}
