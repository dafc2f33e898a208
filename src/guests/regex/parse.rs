//! Reads a pattern into a tree. Source: pcre2pattern(3).
//!
//! `regex-syntax` reads each class, escape and assertion, so that these mean the same whether or not
//! a pattern backtracks.

use std::sync::Arc;

use regex_syntax::ast::ClassAsciiKind;
use regex_syntax::hir::{self, HirKind, Look};

use crate::{PatternError, Syntax};

/// How deep groups may be nested. podlab's own limit; that of PCRE2 is 250.
const DEPTH_MAX: usize = 50;
/// How many quantifiers may follow each other, as in `a{2}*`. podlab's own limit.
const QUANTIFIERS_MAX: usize = 2;
const COUNT_MAX: u32 = 65_535;
/// The most ranges of characters in all the classes of a pattern. podlab's own limit.
const RANGES_MAX: usize = 200_000;

#[derive(Clone, Debug)]
pub(crate) enum Node {
    Class(Class),
    Assert(Look),
    /// `\K`
    KeepOut,
    Reference(Reference),
    Sequence(Vec<Node>),
    Either(Vec<Node>),
    Capture(usize, Box<Node>),
    Atomic(Box<Node>),
    Look {
        is_behind: bool,
        is_negated: bool,
        alternatives: Vec<Node>,
    },
    Repeat {
        node: Box<Node>,
        min: u32,
        max: Option<u32>,
        is_lazy: bool,
    },
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Reference {
    pub(crate) group: usize,
    pub(crate) ignores_case: bool,
    pub(crate) is_empty_if_unset: bool,
}

/// A set of characters, as ranges in ascending order; a literal is one too.
#[derive(Clone, Debug)]
pub(crate) struct Class(Arc<[(char, char)]>);

impl Class {
    pub(crate) fn contains(&self, c: char) -> bool {
        let index = self.0.partition_point(|(_, last)| *last < c);
        index < self.0.len() && self.0[index].0 <= c
    }
}

impl Node {
    /// Whether it begins with `.*` or `.*?`.
    pub(crate) fn begins_with_anything(&self) -> bool {
        match self {
            Self::Either(nodes) => nodes.iter().all(Self::begins_with_anything),
            Self::Sequence(nodes) => nodes.first().is_some_and(Self::begins_with_anything),
            Self::Repeat { node, min: 0, max: None, .. } => {
                const DOT: [(char, char); 2] = [('\0', '\t'), ('\x0b', char::MAX)];
                matches!(&**node, Self::Class(class) if *class.0 == DOT)
            }
            _ => false,
        }
    }
}

/// The tree, and the name of each group, beginning with the whole match.
pub(crate) fn parse(
    pattern: &str,
    syntax: Syntax,
) -> Result<(Node, Vec<Option<String>>), PatternError> {
    let mut parser = Parser {
        rest: pattern,
        syntax,
        names: vec![None],
        open_groups: Vec::new(),
        depth: 0,
        ranges: 0,
        flags: Flags::default(),
    };
    let node = Node::Either(parser.alternatives()?);
    if parser.rest.is_empty() { Ok((node, parser.names)) } else { Err(PatternError::UnopenedGroup) }
}

#[derive(Clone, Copy, Default)]
struct Flags {
    ignores_case: bool,
    /// `(?x)`
    ignores_blanks: bool,
    /// `(?m)`
    has_lines: bool,
    /// `(?s)`
    dot_matches_newline: bool,
    /// `(?-u)`
    is_ascii: bool,
}

struct Parser<'a> {
    rest: &'a str,
    syntax: Syntax,
    names: Vec<Option<String>>,
    open_groups: Vec<usize>,
    depth: usize,
    ranges: usize,
    flags: Flags,
}

impl<'a> Parser<'a> {
    fn eat(&mut self, text: &str) -> bool {
        let rest = self.rest.strip_prefix(text);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn next_char(&mut self) -> Option<char> {
        let c = self.rest.chars().next()?;
        self.rest = &self.rest[c.len_utf8()..];
        Some(c)
    }

    /// The text up to `end`, which is skipped.
    fn until(&mut self, end: &str) -> Option<&'a str> {
        let (text, rest) = self.rest.split_once(end)?;
        self.rest = rest;
        Some(text)
    }

    fn alternatives(&mut self) -> Result<Vec<Node>, PatternError> {
        let mut alternatives = vec![self.sequence()?];
        while self.eat("|") {
            alternatives.push(self.sequence()?);
        }
        Ok(alternatives)
    }

    fn sequence(&mut self) -> Result<Node, PatternError> {
        let mut nodes = Vec::new();
        loop {
            self.skip_blanks();
            if self.rest.starts_with(['|', ')']) {
                break;
            }
            if self.quantifier()?.is_some() {
                return Err(PatternError::NothingToRepeat);
            }

            let from = self.rest;
            let Some(c) = self.next_char() else { break };
            let node = self.atom(c, from)?;
            // Flags and comments are nothing that a quantifier could repeat.
            if matches!(&node, Node::Sequence(inner) if inner.is_empty()) {
                continue;
            }
            self.skip_blanks();
            nodes.push(self.repeated(node)?);
        }
        Ok(Node::Sequence(nodes))
    }

    fn skip_blanks(&mut self) {
        while self.flags.ignores_blanks {
            self.rest = self.rest.trim_start();
            if !self.eat("#") {
                break;
            }
            self.rest = self.rest.trim_start_matches(|c| c != '\n');
        }
    }

    fn repeated(&mut self, mut node: Node) -> Result<Node, PatternError> {
        for _ in 0..QUANTIFIERS_MAX {
            let Some((min, max)) = self.quantifier()? else { break };
            node = Node::Repeat { node: Box::new(node), min, max, is_lazy: self.eat("?") };

            // Only to Perl does a second quantifier not repeat the first.
            if self.syntax == Syntax::Perl {
                return Ok(if self.eat("+") { Node::Atomic(Box::new(node)) } else { node });
            }
        }
        Ok(node)
    }

    /// The least and the most repetitions.
    fn quantifier(&mut self) -> Result<Option<(u32, Option<u32>)>, PatternError> {
        for (sign, bounds) in [("*", (0, None)), ("+", (1, None)), ("?", (0, Some(1)))] {
            if self.eat(sign) {
                return Ok(Some(bounds));
            }
        }

        // A brace that begins no quantifier is left to `atom`.
        let Some(inner) = self.rest.strip_prefix('{') else { return Ok(None) };
        let rest = inner.trim_start_matches(|c: char| c.is_ascii_digit() || c == ',');
        let inner = &inner[..inner.len() - rest.len()];
        let (min, max) = inner.split_once(',').unwrap_or((inner, inner));
        let Some(rest) = rest.strip_prefix('}').filter(|_| !min.is_empty() && !max.contains(','))
        else {
            return Ok(None);
        };

        self.rest = rest;
        let min = count(min)?;
        let max = if max.is_empty() { None } else { Some(count(max)?) };
        if max.is_some_and(|max| max < min) {
            return Err(PatternError::CountOrder);
        }
        Ok(Some((min, max)))
    }

    /// Reads what begins with `c`, which was the first character of `from`.
    fn atom(&mut self, c: char, from: &'a str) -> Result<Node, PatternError> {
        let is_perl = self.syntax == Syntax::Perl;
        match c {
            '(' => return self.group(),
            // To Perl, the text also ends before a final newline.
            '$' if is_perl && !self.flags.has_lines => {
                let end = Node::Assert(Look::End);
                let alternatives = vec![end.clone(), Node::Sequence(vec![self.leaf("\n")?, end])];
                return Ok(Node::Look { is_behind: false, is_negated: false, alternatives });
            }
            '[' => self.skip_class()?,
            '\\' => match self.next_char().ok_or(PatternError::LastBackslash)? {
                'K' if is_perl => return Ok(Node::KeepOut),
                letter @ ('1'..='9' | 'g' | 'k') => return self.reference(letter),
                letter @ ('c' | 'C' | 'G' | 'h' | 'H' | 'o' | 'R' | 'V' | 'X') => {
                    return Err(PatternError::NotModelled(format!("\\{letter}")));
                }
                letter if !letter.is_ascii() => return self.leaf(&letter.to_string()),
                letter => self.skip_argument(letter),
            },
            _ => {}
        }
        self.leaf(&from[..from.len() - self.rest.len()])
    }

    /// Has `regex-syntax` read what stands for one character or for an assertion.
    fn leaf(&mut self, text: &str) -> Result<Node, PatternError> {
        let hir = regex_syntax::ParserBuilder::new()
            .case_insensitive(self.flags.ignores_case)
            .multi_line(self.flags.has_lines)
            .dot_matches_new_line(self.flags.dot_matches_newline)
            .unicode(!self.flags.is_ascii)
            .build()
            .parse(text)?;

        let ranges: Arc<[(char, char)]> = match hir.kind() {
            HirKind::Look(look) => return Ok(Node::Assert(*look)),
            HirKind::Literal(hir::Literal(bytes)) => {
                String::from_utf8_lossy(bytes).chars().map(|c| (c, c)).collect()
            }
            HirKind::Class(hir::Class::Unicode(class)) => {
                class.iter().map(|range| (range.start(), range.end())).collect()
            }
            HirKind::Class(hir::Class::Bytes(class)) => {
                class.iter().map(|range| (range.start().into(), range.end().into())).collect()
            }
            _ => return Err(PatternError::NotModelled(text.to_owned())),
        };

        self.ranges += ranges.len();
        if self.ranges > RANGES_MAX {
            return Err(PatternError::TooLarge);
        }
        Ok(Node::Class(Class(ranges)))
    }

    /// Skips the rest of an escape such as `\x41`, `\pL` or `\b{start}`.
    fn skip_argument(&mut self, letter: char) {
        let length = match letter {
            'x' | 'p' | 'P' | 'b' if self.rest.starts_with('{') => {
                self.rest.find('}').map_or(0, |end| end + 1)
            }
            'x' => 2,
            'p' | 'P' => 1,
            _ => 0,
        };
        self.rest = self.rest.get(length..).unwrap_or(self.rest);
    }

    /// Skips to the end of a class whose opening bracket has been read. Classes may be nested.
    fn skip_class(&mut self) -> Result<(), PatternError> {
        let mut depth = 0;
        let mut c = '[';
        loop {
            match c {
                '[' if depth > 0 && self.eat(":") => {
                    let name = self.until(":]").ok_or(PatternError::UnclosedClass)?;
                    ClassAsciiKind::from_name(name.trim_start_matches('^'))
                        .ok_or(PatternError::UnknownClass)?;
                }
                '[' => {
                    // A closing bracket that comes first is a member.
                    self.eat("^");
                    self.eat("]");
                    depth += 1;
                }
                ']' if depth == 1 => return Ok(()),
                ']' => depth -= 1,
                '\\' => _ = self.next_char(),
                _ => {}
            }
            c = self.next_char().ok_or(PatternError::UnclosedClass)?;
        }
    }

    /// `\1`, `\g{-1}` or `\k<name>`, after the character that follows the backslash.
    fn reference(&mut self, letter: char) -> Result<Node, PatternError> {
        let is_perl = self.syntax == Syntax::Perl;
        let target = match letter {
            'g' | 'k' if self.eat("{") => self.until("}").map(str::to_owned),
            'k' if self.eat("<") => self.until(">").map(str::to_owned),
            'g' | 'k' => return Err(PatternError::NotModelled(format!("this form of \\{letter}"))),
            _ if is_perl && self.rest.starts_with(|c: char| c.is_ascii_digit()) => {
                return Err(PatternError::NotModelled("a backslash before two digits".to_owned()));
            }
            digit => Some(digit.to_string()),
        };
        let target = target.ok_or(PatternError::NoSuchGroup)?;

        let group = match target.parse::<i32>() {
            Ok(number @ ..0) => self.names.len().checked_add_signed(number as isize),
            Ok(number) => Some(number as usize),
            Err(_) => self.names.iter().position(|name| name.as_ref() == Some(&target)),
        };
        let has_ended = |group| group < self.names.len() && !self.open_groups.contains(&group);
        let group = group.filter(|group| *group > 0 && (is_perl || has_ended(*group)));

        Ok(Node::Reference(Reference {
            group: group.ok_or(PatternError::NoSuchGroup)?,
            ignores_case: self.flags.ignores_case,
            is_empty_if_unset: self.syntax == Syntax::Vim,
        }))
    }

    fn group(&mut self) -> Result<Node, PatternError> {
        let is_perl = self.syntax == Syntax::Perl;
        for (opening, is_behind, is_negated) in
            [("?=", false, false), ("?!", false, true), ("?<=", true, false), ("?<!", true, true)]
        {
            if self.eat(opening) {
                let look = Node::Look { is_behind, is_negated, alternatives: self.inside()? };
                return if is_perl { Ok(look) } else { Err(PatternError::NothingToRepeat) };
            }
        }
        if is_perl && self.eat("?>") {
            return Ok(Node::Atomic(Box::new(Node::Either(self.inside()?))));
        }
        if is_perl && self.eat("?#") {
            self.until(")").ok_or(PatternError::UnclosedGroup)?;
            return Ok(Node::Sequence(Vec::new()));
        }

        let name = if self.eat("?P<") || self.eat("?<") {
            Some(self.until(">").ok_or(PatternError::UnclosedGroup)?.to_owned())
        } else if self.eat("?") {
            return self.group_with_flags();
        } else {
            None
        };

        let number = self.names.len();
        self.names.push(name);
        self.open_groups.push(number);
        let inner = Node::Either(self.inside()?);
        self.open_groups.pop();
        Ok(Node::Capture(number, Box::new(inner)))
    }

    /// `(?i)`, `(?-i:…)` and `(?:…)`, after the question mark.
    fn group_with_flags(&mut self) -> Result<Node, PatternError> {
        let outer = self.flags;
        let mut is_on = true;
        loop {
            match self.next_char().ok_or(PatternError::UnclosedGroup)? {
                '-' => is_on = false,
                'i' => self.flags.ignores_case = is_on,
                'x' => self.flags.ignores_blanks = is_on,
                'm' => self.flags.has_lines = is_on,
                's' => self.flags.dot_matches_newline = is_on,
                'u' => self.flags.is_ascii = !is_on,
                ')' => return Ok(Node::Sequence(Vec::new())),
                ':' => break,
                other => return Err(PatternError::NotModelled(format!("(?{other}"))),
            }
        }

        let node = Node::Either(self.inside()?);
        self.flags = outer;
        Ok(node)
    }

    /// The alternatives up to the closing parenthesis, where flags end too.
    fn inside(&mut self) -> Result<Vec<Node>, PatternError> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(PatternError::TooDeep);
        }

        let outer = self.flags;
        let alternatives = self.alternatives()?;
        self.flags = outer;
        self.depth -= 1;
        if self.eat(")") { Ok(alternatives) } else { Err(PatternError::UnclosedGroup) }
    }
}

fn count(digits: &str) -> Result<u32, PatternError> {
    digits.parse().ok().filter(|count| *count <= COUNT_MAX).ok_or(PatternError::CountTooBig)
}
