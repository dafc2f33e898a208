//! The parser that programs in Go had before `podlab-pflag`.

use std::str::FromStr;

use crate::flags::{Flag, Flags, split};

/// The flags of a program. The long ones are listed without their dashes, with spaces between them.
#[derive(Clone, Copy, Debug)]
pub struct Syntax {
    /// Those that are `true` without a value.
    pub switches: &'static str,
    pub with_value: &'static str,
    /// Short forms and what they stand for: `("-w", "--write-out")`.
    pub short: &'static [(&'static str, &'static str)],
}

/// A wrong command line, in the words of pflag.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FlagError {
    #[error("unknown flag: {0}")]
    Unknown(String),
    #[error("flag needs an argument: {0}")]
    NoValue(String),
}

impl<'a> Flags<'a> {
    /// Reads the arguments of a program whose flags are all known. A flag with `=` need not be
    /// listed, since it is clear where it ends.
    pub fn parse(args: &'a [String], syntax: &Syntax) -> Result<Self, FlagError> {
        let mut parsed = Self { args, ..Self::default() };
        let mut words = args.iter().map(String::as_str);
        while let Some(word) = words.next() {
            let long = syntax.short.iter().find(|(short, _)| *short == word);
            let word = long.map_or(word, |(_, long)| long);
            if !word.starts_with("--") {
                parsed.operands.push(word);
                continue;
            }

            let (name, attached) = split(word);
            let value = match attached {
                Some(value) => value,
                None if is_listed(name, syntax.switches) => "true",
                None if is_listed(name, syntax.with_value) => {
                    words.next().ok_or_else(|| FlagError::NoValue(name.to_owned()))?
                }
                None => return Err(FlagError::Unknown(name.to_owned())),
            };
            parsed.flags.push(Flag { name, attached: Some(value), next: None });
        }
        Ok(parsed)
    }

    /// The last value, as pflag takes it; an empty one counts as none.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<&'a str> {
        self.last(name).filter(|value| !value.is_empty())
    }

    #[must_use]
    pub fn number<T: FromStr>(&self, name: &str) -> Option<T> {
        self.text(name)?.parse().ok()
    }

    /// The last of `--name`, `--name=true` and `--name=false`.
    #[must_use]
    pub fn switch(&self, name: &str) -> Option<bool> {
        let mut named = self.flags.iter().rev().filter(|flag| flag.name == name);
        named.find_map(|flag| flag.attached.unwrap_or("true").parse().ok())
    }
}

fn is_listed(name: &str, list: &str) -> bool {
    list.split_whitespace().any(|listed| name.strip_prefix("--") == Some(listed))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SYNTAX: Syntax =
        Syntax { switches: "all", with_value: "key output", short: &[("-o", "--output")] };

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn only_a_flag_with_a_value_takes_the_next_word() {
        let args = words("get --all one --key=a --key b -o json two");
        let flags = Flags::parse(&args, &SYNTAX).unwrap();

        assert_eq!(flags.operands, ["get", "one", "two"]);
        assert_eq!(flags.switch("--all"), Some(true));
        assert_eq!((flags.first(&["--key"]), flags.text("--key")), (Some("a"), Some("b")));
        assert_eq!(flags.text("--output"), Some("json"));
    }

    #[test]
    fn a_wrong_flag_is_named() {
        let error = |line| Flags::parse(&words(line), &SYNTAX).unwrap_err().to_string();
        assert_eq!(error("--keys"), "unknown flag: --keys");
        assert_eq!(error("get -o"), "flag needs an argument: --output");
    }

    #[test]
    fn a_scanned_flag_is_a_switch_or_has_a_value_as_it_is_asked() {
        let args = words("--udp --http=false --port 80 -f a -f b=c");
        let flags = Flags::scan(&args);

        assert_eq!((flags.switch("--udp"), flags.switch("--http")), (Some(true), Some(false)));
        assert_eq!(flags.number("--port"), Some(80));
        assert_eq!(flags.values(&["-f"]).collect::<Vec<_>>(), ["a", "b=c"]);
    }
}
