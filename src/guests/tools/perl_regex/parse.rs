//! Reads a Perl pattern into a tree. The messages are those of PCRE2.

/// How deep groups may be nested. podlab's own limit; that of PCRE2 is 250.
const DEPTH_MAX: usize = 50;
const COUNT_MAX: u32 = 65_535;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum PatternError {
    #[error("missing closing parenthesis")]
    UnclosedGroup,
    #[error("unmatched closing parenthesis")]
    UnopenedGroup,
    #[error("missing terminating ] for character class")]
    UnclosedClass,
    #[error("range out of order in character class")]
    RangeOrder,
    #[error("unknown POSIX class name")]
    UnknownClass,
    #[error("quantifier does not follow a repeatable item")]
    NothingToRepeat,
    #[error("numbers out of order in {{}} quantifier")]
    CountOrder,
    #[error("number too big in {{}} quantifier")]
    CountTooBig,
    #[error("\\ at end of pattern")]
    LastBackslash,
    #[error("unrecognized character follows \\")]
    UnknownEscape,
    #[error("reference to non-existent subpattern")]
    NoSuchGroup,
    #[error("lookbehind assertion is not fixed length")]
    VariableLookbehind,
    #[error("parentheses are too deeply nested")]
    TooDeep,
    #[error("regular expression is too large")]
    TooLarge,
    #[error("podlab does not model {0} in patterns")]
    NotModelled(String),
}

#[derive(Clone, Debug)]
pub(super) enum Node {
    Class(Class),
    Assert(Assertion),
    /// `\K`
    KeepOut,
    Reference {
        group: usize,
        ignores_case: bool,
    },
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
pub(super) enum Assertion {
    Start,
    End,
    Boundary,
    NoBoundary,
}

/// A set of characters; a literal is one too.
#[derive(Clone, Debug, Default)]
pub(super) struct Class {
    pub(super) ranges: Vec<(char, char)>,
    is_negated: bool,
    ignores_case: bool,
}

impl Class {
    pub(super) fn contains(&self, c: char) -> bool {
        let is_listed = self.lists(c)
            || (self.ignores_case
                && (self.lists(c.to_ascii_lowercase()) || self.lists(c.to_ascii_uppercase())));
        is_listed != self.is_negated
    }

    fn lists(&self, c: char) -> bool {
        self.ranges.iter().any(|(first, last)| (*first..=*last).contains(&c))
    }
}

impl Node {
    /// Whether it begins with `.*` or `.*?`.
    pub(super) fn begins_with_anything(&self) -> bool {
        match self {
            Self::Either(nodes) => nodes.iter().all(Self::begins_with_anything),
            Self::Sequence(nodes) => nodes.first().is_some_and(Self::begins_with_anything),
            Self::Repeat { node, min: 0, max: None, .. } => {
                matches!(&**node, Self::Class(class) if class.is_negated && class.ranges.is_empty())
            }
            _ => false,
        }
    }
}

pub(super) fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// The tree, and the number of groups.
pub(super) fn parse(pattern: &str) -> Result<(Node, usize), PatternError> {
    let mut parser = Parser { rest: pattern, groups: 0, depth: 0, flags: Flags::default() };
    let node = Node::Either(parser.alternatives()?);
    if parser.rest.is_empty() {
        Ok((node, parser.groups))
    } else {
        Err(PatternError::UnopenedGroup)
    }
}

#[derive(Clone, Copy, Default)]
struct Flags {
    ignores_case: bool,
    /// `(?x)`
    ignores_blanks: bool,
}

struct Parser<'a> {
    rest: &'a str,
    groups: usize,
    depth: usize,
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

            let Some(c) = self.next_char() else { break };
            let node = self.atom(c)?;
            self.skip_blanks();
            nodes.push(self.repeated(node)?);
        }
        Ok(Node::Sequence(nodes))
    }

    fn skip_blanks(&mut self) {
        if self.flags.ignores_blanks {
            self.rest = self.rest.trim_start();
        }
    }

    fn repeated(&mut self, node: Node) -> Result<Node, PatternError> {
        let Some((min, max)) = self.quantifier()? else { return Ok(node) };
        let is_lazy = self.eat("?");
        let repeat = Node::Repeat { node: Box::new(node), min, max, is_lazy };
        Ok(if !is_lazy && self.eat("+") { Node::Atomic(Box::new(repeat)) } else { repeat })
    }

    /// The least and the most repetitions.
    fn quantifier(&mut self) -> Result<Option<(u32, Option<u32>)>, PatternError> {
        for (sign, bounds) in [("*", (0, None)), ("+", (1, None)), ("?", (0, Some(1)))] {
            if self.eat(sign) {
                return Ok(Some(bounds));
            }
        }

        // A brace that begins no quantifier is a literal.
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

    fn class_of(&self, ranges: Vec<(char, char)>, is_negated: bool) -> Node {
        Node::Class(Class { ranges, is_negated, ignores_case: self.flags.ignores_case })
    }

    fn atom(&mut self, c: char) -> Result<Node, PatternError> {
        Ok(match c {
            '.' => self.class_of(Vec::new(), true),
            '^' => Node::Assert(Assertion::Start),
            '$' => Node::Assert(Assertion::End),
            '[' => self.class()?,
            '(' => self.group()?,
            '\\' => self.escape()?,
            c => self.class_of(vec![(c, c)], false),
        })
    }

    fn group(&mut self) -> Result<Node, PatternError> {
        for (opening, is_behind, is_negated) in
            [("?=", false, false), ("?!", false, true), ("?<=", true, false), ("?<!", true, true)]
        {
            if self.eat(opening) {
                return Ok(Node::Look { is_behind, is_negated, alternatives: self.inside()? });
            }
        }
        if self.eat("?>") {
            return Ok(Node::Atomic(Box::new(Node::Either(self.inside()?))));
        }
        if self.eat("?#") {
            self.until(")").ok_or(PatternError::UnclosedGroup)?;
            return Ok(Node::Sequence(Vec::new()));
        }

        if self.eat("?P<") || self.eat("?<") {
            self.until(">").ok_or(PatternError::UnclosedGroup)?;
        } else if self.eat("?") {
            return self.group_with_flags();
        }
        self.groups += 1;
        let number = self.groups;
        Ok(Node::Capture(number, Box::new(Node::Either(self.inside()?))))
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
                // A line has no newline for these to make a difference to.
                'm' | 's' => {}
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

    fn escape(&mut self) -> Result<Node, PatternError> {
        Ok(match self.next_char().ok_or(PatternError::LastBackslash)? {
            'A' => Node::Assert(Assertion::Start),
            'z' | 'Z' => Node::Assert(Assertion::End),
            'b' => Node::Assert(Assertion::Boundary),
            'B' => Node::Assert(Assertion::NoBoundary),
            'K' => Node::KeepOut,
            'N' => self.class_of(Vec::new(), true),
            'Q' => {
                let text = self.until("\\E").unwrap_or_else(|| std::mem::take(&mut self.rest));
                Node::Sequence(text.chars().map(|c| self.class_of(vec![(c, c)], false)).collect())
            }
            digit @ '1'..='9' => Node::Reference {
                group: digit as usize - '0' as usize,
                ignores_case: self.flags.ignores_case,
            },
            other => {
                let ranges = self.escaped_set(other)?;
                self.class_of(ranges, false)
            }
        })
    }

    /// The characters that an escape stands for, inside brackets or outside.
    fn escaped_set(&mut self, letter: char) -> Result<Vec<(char, char)>, PatternError> {
        let name = match letter.to_ascii_lowercase() {
            'd' => "digit",
            'w' => "word",
            's' => "space",
            'h' => "blank",
            _ => return self.escaped_char(letter).map(|c| vec![(c, c)]),
        };
        named_set(name, letter.is_ascii_uppercase())
    }

    fn escaped_char(&mut self, letter: char) -> Result<char, PatternError> {
        Ok(match letter {
            '0' => '\0',
            'a' => '\x07',
            'b' => '\x08',
            'e' => '\x1b',
            'f' => '\x0c',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'x' => {
                let digits = if self.eat("{") { self.until("}") } else { Some(self.hex_digits()) };
                let code = digits.and_then(|digits| u32::from_str_radix(digits, 16).ok());
                code.and_then(char::from_u32).ok_or(PatternError::UnknownEscape)?
            }
            'c' | 'C' | 'g' | 'G' | 'k' | 'o' | 'p' | 'P' | 'R' | 'v' | 'V' | 'X' => {
                return Err(PatternError::NotModelled(format!("\\{letter}")));
            }
            _ if letter.is_ascii_alphanumeric() => return Err(PatternError::UnknownEscape),
            sign => sign,
        })
    }

    fn hex_digits(&mut self) -> &'a str {
        let length = self.rest.bytes().take(2).take_while(u8::is_ascii_hexdigit).count();
        let (digits, rest) = self.rest.split_at(length);
        self.rest = rest;
        digits
    }

    /// After the opening bracket.
    fn class(&mut self) -> Result<Node, PatternError> {
        let is_negated = self.eat("^");
        let mut ranges = Vec::new();

        // A closing bracket that comes first is a member.
        while ranges.is_empty() || !self.eat("]") {
            let set = self.member()?;
            match set[..] {
                [(first, only)]
                    if first == only && !self.rest.starts_with("-]") && self.eat("-") =>
                {
                    match self.member()?[..] {
                        [(_, last)] if first <= last => ranges.push((first, last)),
                        _ => return Err(PatternError::RangeOrder),
                    }
                }
                _ => ranges.extend(set),
            }
        }
        Ok(self.class_of(ranges, is_negated))
    }

    fn member(&mut self) -> Result<Vec<(char, char)>, PatternError> {
        if self.eat("[:") {
            let is_negated = self.eat("^");
            return named_set(self.until(":]").ok_or(PatternError::UnclosedClass)?, is_negated);
        }
        match self.next_char().ok_or(PatternError::UnclosedClass)? {
            '\\' => {
                let letter = self.next_char().ok_or(PatternError::LastBackslash)?;
                self.escaped_set(letter)
            }
            c => Ok(vec![(c, c)]),
        }
    }
}

fn count(digits: &str) -> Result<u32, PatternError> {
    digits.parse().ok().filter(|count| *count <= COUNT_MAX).ok_or(PatternError::CountTooBig)
}

fn named_set(name: &str, is_negated: bool) -> Result<Vec<(char, char)>, PatternError> {
    // The first and the last character of each range, in ascending order.
    let bounds: &[u8] = match name {
        "alnum" => b"09AZaz",
        "alpha" => b"AZaz",
        "blank" => b"\t\t  ",
        "digit" => b"09",
        "graph" => b"!~",
        "lower" => b"az",
        "print" => b" ~",
        "punct" => b"!/:@[`{~",
        "space" => b"\t\r  ",
        "upper" => b"AZ",
        "word" => b"09AZ__az",
        "xdigit" => b"09AFaf",
        _ => return Err(PatternError::UnknownClass),
    };

    let mut ranges = Vec::new();
    let mut gap_start = '\0';
    for pair in bounds.chunks(2) {
        let own = (char::from(pair[0]), char::from(pair[1]));
        ranges.push(if is_negated { (gap_start, char::from(pair[0] - 1)) } else { own });
        gap_start = char::from(pair[1] + 1);
    }
    ranges.extend(is_negated.then_some((gap_start, char::MAX)));
    Ok(ranges)
}
