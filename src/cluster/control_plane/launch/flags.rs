//! Parses the command line of a component against the list of its flags.
//!
//! Source: `spf13/pflag` for the programs of Kubernetes, and Go's `flag` for etcd.

use std::net::IpAddr;

use podlab_engine::go_parse;

use super::failure::{Failure, Form};
use crate::fault::ComponentName;

const TABLE: &str = include_str!("../../../../assets/kubernetes/component-flags.txt");

#[derive(Clone, Copy, PartialEq, Eq)]
enum ValueType {
    /// Needs no value.
    Switch,
    Integer,
    /// That of `-v`.
    Level,
    Duration,
    Address,
    Text,
}

struct Flag {
    name: String,
    value: String,
}

/// The flags of a command line, in their order.
pub(super) struct Flags(Vec<Flag>);

impl Flags {
    pub(super) fn parse(component: ComponentName, words: &[&str]) -> Result<Self, Failure> {
        match component {
            ComponentName::Etcd => Self::parse_as_go(words),
            _ => Self::parse_as_pflag(component, words),
        }
    }

    fn parse_as_pflag(component: ComponentName, words: &[&str]) -> Result<Self, Failure> {
        let mut flags = Vec::new();
        let mut operands = Vec::new();

        let mut words = words.iter().copied();
        while let Some(word) = words.next() {
            let (name, value) = match word.strip_prefix('-') {
                None | Some("") => {
                    operands.push(word);
                    continue;
                }
                Some("-") => {
                    operands.extend(words.by_ref());
                    break;
                }
                Some(rest) => split_pflag(rest)?,
            };

            // Kubernetes takes an underscore for a dash.
            let name = name.replace('_', "-");
            let Some(value_type) = ValueType::of(component, &name) else {
                return Err(usage(format!("unknown flag: --{name}")).of_flag(&name));
            };
            let Some(value) = value_type.complete(value, &mut words) else {
                return Err(usage(format!("flag needs an argument: {word}")).of_flag(&name));
            };

            if let Err(reason) = value_type.check(value) {
                let short = if value_type == ValueType::Level { "-v, " } else { "" };
                let text = format!("invalid argument {value:?} for \"{short}--{name}\" flag");
                return Err(usage(reason).behind(&text).of_flag(&name));
            }
            flags.push(Flag { name, value: value.to_owned() });
        }

        if operands.iter().all(|operand| operand.is_empty()) {
            return Ok(Self(flags));
        }
        let quoted: Vec<String> = operands.iter().map(|operand| format!("{operand:?}")).collect();
        let program = component.as_str();
        Err(usage(format!("{program:?} does not take any arguments, got [{}]", quoted.join(" "))))
    }

    fn parse_as_go(words: &[&str]) -> Result<Self, Failure> {
        let mut flags = Vec::new();

        let mut words = words.iter().copied();
        while let Some(word) = words.next() {
            // One dash is as good as two.
            let Some(rest) = word.strip_prefix("--").or_else(|| word.strip_prefix('-')) else {
                return Err(Failure::new(Form::EtcdFlags, format!("{word:?} is not a valid flag")));
            };
            let (name, value) = split_value(rest);
            let refuse = |text: String| Err(Failure::new(Form::EtcdUsage, text).of_flag(name));

            let Some(value_type) = ValueType::of(ComponentName::Etcd, name) else {
                return refuse(format!("flag provided but not defined: -{name}"));
            };
            let Some(value) = value_type.complete(value, &mut words) else {
                return refuse(format!("flag needs an argument: -{name}"));
            };

            if value_type.check(value).is_err() {
                return refuse(match value_type {
                    ValueType::Switch => {
                        format!("invalid boolean value {value:?} for -{name}: parse error")
                    }
                    _ => format!("invalid value {value:?} for flag -{name}: parse error"),
                });
            }
            flags.push(Flag { name: name.to_owned(), value: value.to_owned() });
        }
        Ok(Self(flags))
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|flag| flag.name.as_str())
    }

    /// If a flag is given twice, the last one counts. An empty value is as good as none.
    pub(super) fn last(&self, name: &str) -> Option<&str> {
        let flag = self.0.iter().rfind(|flag| flag.name == name)?;
        Some(flag.value.as_str()).filter(|value| !value.is_empty())
    }

    /// The items of a flag that takes a list, and may be repeated.
    pub(super) fn list(&self, name: &str) -> Vec<&str> {
        let given = self.0.iter().filter(|flag| flag.name == name && !flag.value.is_empty());
        given.flat_map(|flag| flag.value.split(',')).collect()
    }

    /// Each as `--name=value`.
    pub(super) fn words(&self) -> Vec<String> {
        self.0.iter().map(|Flag { name, value }| format!("--{name}={value}")).collect()
    }
}

impl ValueType {
    /// `None` if the program has no such flag.
    fn of(component: ComponentName, name: &str) -> Option<Self> {
        let heading = format!("[{}]", component.as_str());
        let lines = TABLE.lines().skip_while(|line| *line != heading).skip(1);
        let mut rows = lines.map_while(|line| line.split_once(": "));
        let (kind, _) = rows.find(|(_, names)| names.split(' ').any(|known| known == name))?;

        Some(match kind {
            "switch" => Self::Switch,
            "integer" => Self::Integer,
            "level" => Self::Level,
            "duration" => Self::Duration,
            "address" => Self::Address,
            "text" => Self::Text,
            _ => unreachable!("the table has no type {kind}"),
        })
    }

    /// Without `=`, the value is the next word, whatever that is.
    fn complete<'w>(
        self,
        value: Option<&'w str>,
        rest: &mut dyn Iterator<Item = &'w str>,
    ) -> Option<&'w str> {
        value.or_else(|| if self == Self::Switch { Some("true") } else { rest.next() })
    }

    /// Fails with the error of Go's parser for this type.
    fn check(self, value: &str) -> Result<(), String> {
        let function = match self {
            Self::Switch => return go_parse::boolean(value).map(drop),
            Self::Integer if value.parse::<i64>().is_err() => "ParseInt",
            Self::Level if value.parse::<u32>().is_err() => "ParseUint",
            Self::Address if value.parse::<IpAddr>().is_err() => {
                return Err(format!("failed to parse IP: {value:?}"));
            }
            Self::Duration => return go_parse::duration(value).map(drop),
            _ => return Ok(()),
        };
        Err(format!("strconv.{function}: parsing {value:?}: invalid syntax"))
    }
}

/// The name and the value in a word without its first dash.
fn split_pflag(word: &str) -> Result<(&str, Option<&str>), Failure> {
    if let Some(long) = word.strip_prefix('-') {
        if long.starts_with(['-', '=']) {
            return Err(usage(format!("bad flag syntax: -{word}")));
        }
        return Ok(split_value(long));
    }

    // Of the short flags only `-v` lets a program start.
    let Some(value) = word.strip_prefix('v') else {
        let letter = word.chars().next().unwrap_or_default();
        return Err(usage(format!("unknown shorthand flag: '{letter}' in -{word}")));
    };
    let value = value.strip_prefix('=').unwrap_or(value);
    Ok(("v", Some(value).filter(|value| !value.is_empty())))
}

fn split_value(flag: &str) -> (&str, Option<&str>) {
    flag.split_once('=').map_or((flag, None), |(name, value)| (name, Some(value)))
}

fn usage(message: String) -> Failure {
    Failure::new(Form::Usage, message)
}
