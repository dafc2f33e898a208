//! Parses the expression of `find`: tests, actions and operators.

use podlab_engine::SimDuration;
use podlab_guest_regex::Regex;
use podlab_machine::image::executable::Flavour;

use super::find_format::{self, Piece};
use crate::posix_regex::{self, Reader, Syntax, translate};

/// How deeply parentheses may nest, since parsing and evaluation recurse.
const DEPTH_MAX: usize = 100;

/// The tests and options that take an argument.
const WITH_ARGUMENT: &str = "-name -iname -path -ipath -wholename -regex -type -size -perm -user \
    -group -uid -gid -mtime -mmin -newer -maxdepth -mindepth";

/// What the real programs have besides. Source: `--help` of GNU find 4.9, and busybox's `find.c`.
const GNU_OTHERS: &str = "-H -L -D -follow -daystart -nowarn -warn -regextype -files0-from -noleaf \
    -ignore_readdir_race -noignore_readdir_race -amin -anewer -atime -cmin -cnewer -context -ctime \
    -fstype -ilname -inum -iwholename -iregex -links -lname -nouser -nogroup -readable -writable \
    -executable -samefile -used -xtype -fprintf -fprint0 -fprint -ls -fls -ok -execdir -okdir";
const BUSYBOX_OTHERS: &str =
    "-H -L -follow -amin -atime -cmin -ctime -inum -links -executable -samefile -ok";

/// How `-perm` compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ModeMatch {
    /// `mode`
    Exact,
    /// `-mode`
    AllBits,
    /// `/mode`
    AnyBit,
}

/// `+n`, `-n` or `n`.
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
    /// `-iname`, with the pattern in lower case.
    NameIgnoringCase(String),
    /// `-ipath`, with the pattern in lower case.
    PathIgnoringCase(String),
    Regex(Regex),
    /// Any of these letters: `f`, `d`, `l`
    Kind(String),
    Empty,
    /// The count, and the unit in bytes.
    Size(Comparison, u64, u64),
    Permissions(ModeMatch, u16),
    Owner(u32),
    Group(u32),
    /// The time since modification: a count of minutes or days.
    Age(Comparison, u64, SimDuration),
    Newer(String),
    Prune,
    /// With the character that ends the name.
    Print(char),
    /// `-printf`
    Format(Vec<Piece>),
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
    // `-P` asks for what find does anyway.
    let args = &args[args.iter().take_while(|word| *word == "-P").count()..];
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
        let is_gnu = self.flavour == Flavour::Gnu;
        let others = if is_gnu { GNU_OTHERS } else { BUSYBOX_OTHERS };
        // GNU has a family of tests such as `-newermt`.
        let is_real = others.split(' ').any(|other| other == word)
            || is_gnu
                && (word == "," || word.strip_prefix("-newer").is_some_and(|it| it.len() == 2));

        match self.flavour {
            _ if is_real => format!("podlab does not model {word}"),
            Flavour::Gnu if !word.starts_with('-') => {
                format!("paths must precede expression: `{word}'")
            }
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
                    is_negated.toggle();
                }

                let inner = self.test_or_action()?;
                Ok(if is_negated { Expression::Not(Box::new(inner)) } else { inner })
            }
            "(" => {
                self.depth += 1;
                if self.depth > DEPTH_MAX {
                    return Err("too many parentheses".to_owned());
                }
                let inner = self.or_expression()?;
                self.depth -= 1;
                if self.eat(&[")"]) { Ok(inner) } else { Err("expected `)'".to_owned()) }
            }
            "-exec" => self.exec_action(),
            "-printf" if self.flavour == Flavour::Gnu => {
                self.has_action = true;
                let format = self.next().ok_or("missing argument to `-printf'")?;
                find_format::parse(format).map(Expression::Format)
            }
            "-false" if self.flavour == Flavour::Gnu => {
                Ok(Expression::Not(Box::new(Expression::True)))
            }
            "-print" | "-print0" | "-delete" | "-quit" => {
                self.has_action = true;
                // A directory can only be deleted after its content.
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
            "-true" | "-xdev" | "-mount" => Ok(Expression::True),
            "-depth" => {
                self.options.is_depth_first = true;
                Ok(Expression::True)
            }
            _ => self.primary_with_argument(word),
        }
    }

    fn primary_with_argument(&mut self, word: &str) -> Result<Expression, String> {
        if !WITH_ARGUMENT.split(' ').any(|known| known == word) {
            return Err(self.unknown_predicate(word));
        }

        let Some(value) = self.next() else { return Err(format!("missing argument to `{word}'")) };
        let invalid = || format!("invalid argument `{value}' to `{word}'");

        Ok(match word {
            "-name" => Expression::Name(value.clone()),
            "-path" | "-wholename" => Expression::Path(value.clone()),
            "-iname" => Expression::NameIgnoringCase(value.to_lowercase()),
            "-ipath" => Expression::PathIgnoringCase(value.to_lowercase()),
            "-regex" => {
                // The pattern has to match the whole path.
                Expression::Regex(
                    translate(value, Syntax::Basic, Reader::Grep)
                        .and_then(|pattern| posix_regex::compile(&format!("^(?:{pattern})$")))
                        .map_err(|_| format!("invalid regular expression `{value}'"))?,
                )
            }
            "-type" => match value.chars().find(|letter| !"bcdflps,".contains(*letter)) {
                Some(other) => return Err(format!("Unknown argument to -type: {other}")),
                None => Expression::Kind(value.clone()),
            },
            "-size" => {
                parse_size(value).ok_or_else(|| format!("Invalid argument `{value}' to -size"))?
            }
            "-perm" => parse_permissions(value).ok_or_else(|| format!("invalid mode '{value}'"))?,
            "-user" | "-uid" => Expression::Owner(parse_id(value)),
            "-group" | "-gid" => Expression::Group(parse_id(value)),
            "-mtime" => parse_age(value, SimDuration::from_secs(86_400)).ok_or_else(invalid)?,
            "-mmin" => parse_age(value, SimDuration::from_secs(60)).ok_or_else(invalid)?,
            "-newer" => Expression::Newer(value.clone()),
            // These two apply to the whole walk, wherever they stand.
            "-maxdepth" => {
                self.options.max_depth = value.parse().map_err(|_| invalid())?;
                Expression::True
            }
            _ => {
                self.options.min_depth = value.parse().map_err(|_| invalid())?;
                Expression::True
            }
        })
    }

    /// Reads the arguments up to `;` or `+`.
    fn exec_action(&mut self) -> Result<Expression, String> {
        self.has_action = true;

        // `+` ends the command only straight after `{}`; elsewhere it is an argument.
        let end = (0..self.args.len()).find(|at| match &self.args[..=*at] {
            [.., last] if last == ";" => true,
            [.., before, last] => before == "{}" && last == "+",
            _ => false,
        });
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

/// `+10M`. Without a unit, it counts blocks of 512 bytes.
fn parse_size(text: &str) -> Option<Expression> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match &text[digits.len()..] {
        "c" => 1,
        "k" => 1 << 10,
        "M" => 1 << 20,
        "G" => 1 << 30,
        _ => 512,
    };
    let (comparison, count) = parse_comparison(digits)?;
    Some(Expression::Size(comparison, count, unit))
}

/// `644`, `-644`, `/644`
fn parse_permissions(text: &str) -> Option<Expression> {
    let (how, digits) = match text.split_at_checked(1) {
        Some(("-", digits)) => (ModeMatch::AllBits, digits),
        Some(("/", digits)) => (ModeMatch::AnyBit, digits),
        _ => (ModeMatch::Exact, text),
    };
    Some(Expression::Permissions(how, u16::from_str_radix(digits, 8).ok()?))
}

fn parse_age(text: &str, unit: SimDuration) -> Option<Expression> {
    let (comparison, count) = parse_comparison(text)?;
    Some(Expression::Age(comparison, count, unit))
}

/// A user or group. Names other than `root` are not looked up, and match no file.
fn parse_id(text: &str) -> u32 {
    if text == "root" { 0 } else { text.parse().unwrap_or(u32::MAX) }
}

/// `+3`, `-3`, `3`
fn parse_comparison(text: &str) -> Option<(Comparison, u64)> {
    let (comparison, digits) = match text.split_at_checked(1) {
        Some(("+", digits)) => (Comparison::Greater, digits),
        Some(("-", digits)) => (Comparison::Less, digits),
        _ => (Comparison::Equal, text),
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
