//! Parses the expression of `find`: tests, actions and operators.

use regex::Regex;

use crate::posix_regex::{Syntax, translate_regex};
use podlab_engine::SimDuration;
use podlab_machine::image::executable::Flavour;

/// `+n`, `-n` or `n`. For `-perm`: `-mode` (all bits), `/mode` (any bit) or `mode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Comparison {
    Greater,
    Less,
    Equal,
}

/// A test, an action, or a combination of them.
#[derive(Clone, Debug)]
pub(super) enum Expression {
    And(Vec<Expression>),
    Or(Vec<Expression>),
    Not(Box<Expression>),
    True,
    Name(String),
    Path(String),
    /// `-iname`, `-ipath`
    IgnoreCase(Box<Expression>),
    Regex(Regex),
    /// `f`, `d`, `l`
    Kind(char),
    Empty,
    /// The count, and the unit in bytes.
    Size(Comparison, u64, u64),
    Permissions(Comparison, u16),
    Owner(u32),
    Group(u32),
    /// The time since modification: a count of minutes or days.
    Age(Comparison, u64, SimDuration),
    Newer(String),
    Prune,
    Print(char),
    Delete,
    Quit,
    /// `-exec … ;`
    Exec(Vec<String>),
    /// `-exec … +`, with the index of its batch of files.
    ExecBatch(usize, Vec<String>),
}

/// The parsed command line.
#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) roots: Vec<String>,
    pub(super) expression: Expression,
    pub(super) min_depth: usize,
    pub(super) max_depth: usize,
    pub(super) is_depth_first: bool,
    pub(super) batch_count: usize,
}

struct Parser<'w> {
    args: &'w [String],
    flavour: Flavour,
    options: Options,
    has_action: bool,
    depth: usize,
}

pub(super) fn parse_options(args: &[String], flavour: Flavour) -> Result<Options, String> {
    let count = args.iter().take_while(|word| !starts_expression(word)).count();
    let roots = if count == 0 { vec![".".to_owned()] } else { args[..count].to_vec() };

    let options = Options {
        roots,
        expression: Expression::True,
        min_depth: 0,
        max_depth: usize::MAX,
        is_depth_first: false,
        batch_count: 0,
    };
    let mut parser = Parser { args: &args[count..], flavour, options, has_action: false, depth: 0 };

    let expression =
        if parser.args.is_empty() { Expression::True } else { parser.or_expression()? };
    if let Some(word) = parser.args.first() {
        return Err(parser.unknown_predicate(word));
    }

    // Without an action, find prints what matches.
    let Parser { has_action, mut options, .. } = parser;
    options.expression = if has_action {
        expression
    } else {
        Expression::And(vec![expression, Expression::Print('\n')])
    };
    Ok(options)
}

fn starts_expression(word: &str) -> bool {
    word.starts_with('-') || word == "(" || word == "!"
}

impl<'w> Parser<'w> {
    fn next(&mut self) -> Option<&'w String> {
        let (first, rest) = self.args.split_first()?;
        self.args = rest;
        Some(first)
    }

    fn eat(&mut self, names: &[&str]) -> bool {
        let found = self.args.first().is_some_and(|word| names.contains(&word.as_str()));
        if found {
            self.next();
        }
        found
    }

    fn unknown_predicate(&self, word: &str) -> String {
        match self.flavour {
            Flavour::Gnu => format!("unknown predicate `{word}'"),
            Flavour::Busybox => format!("unrecognized: {word}"),
        }
    }

    fn or_expression(&mut self) -> Result<Expression, String> {
        let mut all = vec![self.and_expression()?];
        while self.eat(&["-o", "-or"]) {
            all.push(self.and_expression()?);
        }
        Ok(if all.len() == 1 { all.remove(0) } else { Expression::Or(all) })
    }

    fn and_expression(&mut self) -> Result<Expression, String> {
        let mut all = vec![self.test_or_action()?];
        loop {
            self.eat(&["-a", "-and"]);
            if self.args.first().is_none_or(|word| ["-o", "-or", ")"].contains(&word.as_str())) {
                return Ok(if all.len() == 1 { all.remove(0) } else { Expression::And(all) });
            }
            all.push(self.test_or_action()?);
        }
    }

    fn test_or_action(&mut self) -> Result<Expression, String> {
        let Some(word) = self.next() else { return Err("expected an expression".to_owned()) };
        match word.as_str() {
            "!" | "-not" => {
                // A loop, so that no number of them overflows the stack.
                let mut is_negated = true;
                while self.eat(&["!", "-not"]) {
                    is_negated = !is_negated;
                }

                let inner = self.test_or_action()?;
                Ok(if is_negated { Expression::Not(Box::new(inner)) } else { inner })
            }
            "(" => {
                self.depth += 1;
                if self.depth > 100 {
                    return Err("too many parentheses".to_owned());
                }
                let inner = self.or_expression()?;
                if self.eat(&[")"]) { Ok(inner) } else { Err("expected `)'".to_owned()) }
            }
            "-exec" | "-ok" | "-execdir" => self.exec_action(),
            "-print" | "-print0" | "-delete" | "-quit" => {
                self.has_action = true;
                self.options.is_depth_first |= word == "-delete";
                Ok(match word.as_str() {
                    "-delete" => Expression::Delete,
                    "-quit" => Expression::Quit,
                    "-print0" => Expression::Print('\0'),
                    _ => Expression::Print('\n'),
                })
            }
            "-prune" => Ok(Expression::Prune),
            "-empty" => Ok(Expression::Empty),
            "-true" | "-xdev" | "-mount" | "-follow" | "-L" | "-H" | "-P" => Ok(Expression::True),
            "-depth" => {
                self.options.is_depth_first = true;
                Ok(Expression::True)
            }
            _ => self.primary_with_argument(word),
        }
    }

    fn primary_with_argument(&mut self, word: &str) -> Result<Expression, String> {
        let known = [
            "-name",
            "-iname",
            "-path",
            "-ipath",
            "-wholename",
            "-regex",
            "-type",
            "-size",
            "-perm",
            "-user",
            "-group",
            "-uid",
            "-gid",
            "-mtime",
            "-mmin",
            "-newer",
            "-maxdepth",
            "-mindepth",
        ];
        if !known.contains(&word) {
            return Err(self.unknown_predicate(word));
        }

        let Some(value) = self.next() else { return Err(format!("missing argument to `{word}'")) };
        let number = || {
            parse_comparison(value).ok_or_else(|| format!("invalid argument `{value}' to `{word}'"))
        };
        let plain = || {
            value.parse::<usize>().map_err(|_| format!("invalid argument `{value}' to `{word}'"))
        };
        let owner = || if value == "root" { 0 } else { value.parse().unwrap_or(u32::MAX) };

        Ok(match word {
            "-name" => Expression::Name(value.clone()),
            "-path" | "-wholename" => Expression::Path(value.clone()),
            "-iname" => Expression::IgnoreCase(Box::new(Expression::Name(value.to_lowercase()))),
            "-ipath" => Expression::IgnoreCase(Box::new(Expression::Path(value.to_lowercase()))),
            "-regex" => {
                let pattern = format!("^(?:{})$", translate_regex(value, Syntax::Basic));
                Expression::Regex(
                    Regex::new(&pattern)
                        .map_err(|_| format!("invalid regular expression `{value}'"))?,
                )
            }
            "-type" => Expression::Kind(value.chars().next().unwrap_or('f')),
            "-size" => {
                let (digits, unit) =
                    value.split_at(value.trim_end_matches(|c: char| c.is_ascii_alphabetic()).len());
                let unit = match unit {
                    "c" => 1,
                    "k" => 1 << 10,
                    "M" => 1 << 20,
                    "G" => 1 << 30,
                    _ => 512,
                };
                let (comparison, count) = parse_comparison(digits)
                    .ok_or_else(|| format!("Invalid argument `{value}' to -size"))?;
                Expression::Size(comparison, count, unit)
            }
            "-perm" => {
                let (comparison, digits) = match value.strip_prefix(['-', '/']) {
                    Some(digits) if value.starts_with('-') => (Comparison::Greater, digits),
                    Some(digits) => (Comparison::Less, digits),
                    None => (Comparison::Equal, value.as_str()),
                };
                let bits = u16::from_str_radix(digits, 8)
                    .map_err(|_| format!("invalid mode '{value}'"))?;
                Expression::Permissions(comparison, bits)
            }
            "-user" | "-uid" => Expression::Owner(owner()),
            "-group" | "-gid" => Expression::Group(owner()),
            "-mtime" => number().map(|(comparison, days)| {
                Expression::Age(comparison, days, SimDuration::from_secs(86_400))
            })?,
            "-mmin" => number().map(|(comparison, minutes)| {
                Expression::Age(comparison, minutes, SimDuration::from_secs(60))
            })?,
            "-newer" => Expression::Newer(value.clone()),
            "-maxdepth" => {
                self.options.max_depth = plain()?;
                Expression::True
            }
            _ => {
                self.options.min_depth = plain()?;
                Expression::True
            }
        })
    }

    /// Reads the arguments up to `;` or `+`.
    fn exec_action(&mut self) -> Result<Expression, String> {
        self.has_action = true;
        // `+` is a terminator only after `{}`.
        // `+` ends the command only straight after `{}`; elsewhere it is an argument.
        let is_batch = |at: usize| self.args[at] == "+" && at > 0 && self.args[at - 1] == "{}";
        let end = (0..self.args.len()).find(|at| self.args[*at] == ";" || is_batch(*at));
        let Some(end) = end.filter(|end| *end > 0) else {
            return Err("missing argument to `-exec'".to_owned());
        };
        let argv = self.args[..end].to_vec();
        let is_batch = self.args[end] == "+";
        self.args = &self.args[end + 1..];
        if !is_batch {
            return Ok(Expression::Exec(argv));
        }
        self.options.batch_count += 1;
        Ok(Expression::ExecBatch(self.options.batch_count - 1, argv))
    }
}

/// `+3`, `-3`, `3`
fn parse_comparison(text: &str) -> Option<(Comparison, u64)> {
    let (comparison, digits) = match text.strip_prefix(['+', '-']) {
        Some(digits) if text.starts_with('+') => (Comparison::Greater, digits),
        Some(digits) => (Comparison::Less, digits),
        None => (Comparison::Equal, text),
    };
    digits.parse().ok().map(|number| (comparison, number))
}

impl Comparison {
    pub(super) fn holds(self, found: u64, wanted: u64) -> bool {
        match self {
            Self::Greater => found > wanted,
            Self::Less => found < wanted,
            Self::Equal => found == wanted,
        }
    }
}
