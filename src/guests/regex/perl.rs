//! Rewrites what PCRE2, Oniguruma and Go allow, and the `regex` crate reads differently.

/// The ways to open a class. A `]` that comes first is a member.
const CLASS_STARTS: [&str; 4] = ["[^]", "[]", "[^", "["];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// That of `grep -P`, whose `\w`, `\d`, `\s` and `\b` know only ASCII.
    Pcre,
    /// Oniguruma with Perl's syntax, which jq uses.
    Perl,
    /// The same for a text that is all ASCII, where `\w` can be a class of a hundredth the size.
    PerlOnAscii,
    /// Go's `regexp`, whose `\w`, `\d`, `\s` and `\b` know only ASCII.
    Go,
}

#[derive(Clone, Debug)]
pub struct Translated {
    pub pattern: String,
    /// It has a quantifier such as `a++`, which the `regex` crate would take for `(a+)+`.
    pub is_possessive: bool,
}

/// What the piece before the next one was.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Previous {
    Repetition,
    /// A `-` after it cannot make a range: it is a class such as `\w`, or a `-` itself.
    NoRangeStart,
    Other,
}

struct Translator<'p> {
    dialect: Dialect,
    rest: &'p str,
    translated: String,
    is_possessive: bool,
    is_in_class: bool,
    previous: Previous,
}

#[must_use]
pub fn translate(pattern: &str, dialect: Dialect) -> Translated {
    let mut translator = Translator {
        dialect,
        rest: pattern,
        translated: String::new(),
        is_possessive: false,
        is_in_class: false,
        previous: Previous::Other,
    };

    while let Some(next) = translator.rest.chars().next() {
        translator.previous = match next {
            '\\' => translator.escape(),
            _ if translator.is_in_class => translator.member(next),
            _ => translator.piece(next),
        };
    }
    Translated { pattern: translator.translated, is_possessive: translator.is_possessive }
}

impl Translator<'_> {
    fn copy(&mut self, length: usize) {
        self.replace(length, &self.rest[..length]);
    }

    fn replace(&mut self, length: usize, text: &str) {
        self.translated += text;
        self.rest = &self.rest[length..];
    }

    /// Makes the next character, which is ASCII, stand for itself.
    fn quote(&mut self) {
        self.translated.push('\\');
        self.copy(1);
    }

    /// Translates what starts with `next` outside of a class.
    fn piece(&mut self, next: char) -> Previous {
        match next {
            '*' | '+' | '?' => {
                self.is_possessive |= next == '+' && self.previous == Previous::Repetition;
                self.copy(1);
                return Previous::Repetition;
            }
            '{' => match counted_length(self.rest) {
                Some(length) => {
                    self.copy(length);
                    return Previous::Repetition;
                }
                None => self.quote(),
            },
            '[' => {
                let start = CLASS_STARTS.iter().find(|start| self.rest.starts_with(**start));
                self.copy(start.expect("the last of them is `[`").len());
                self.is_in_class = true;
            }
            _ => self.copy(next.len_utf8()),
        }
        Previous::Other
    }

    /// Translates what starts with `next` inside a class.
    fn member(&mut self, next: char) -> Previous {
        if let Some(length) = named_class_length(self.rest) {
            self.copy(length);
            return Previous::NoRangeStart;
        }

        match next {
            '-' if self.previous == Previous::NoRangeStart => self.quote(),
            '-' => {
                self.copy(1);
                return Previous::NoRangeStart;
            }
            // The crate has operators for sets, and with the flag `x` skips spaces even here.
            '[' | '&' | '~' | ' ' | '#' => self.quote(),
            _ => {
                self.is_in_class = next != ']';
                self.copy(next.len_utf8());
            }
        }
        Previous::Other
    }

    /// Translates a backslash and what belongs to it.
    fn escape(&mut self) -> Previous {
        let Some(letter) = self.rest[1..].chars().next() else {
            self.copy(1);
            return Previous::Other;
        };
        let length = 1 + letter.len_utf8();
        let after = &self.rest[length..];
        let is_go = self.dialect == Dialect::Go;
        let is_pcre = self.dialect == Dialect::Pcre;

        match (letter, self.ascii_class(letter)) {
            (_, Some(class)) => self.replace(length, class),
            ('<' | '>', _) => self.replace(length, &self.rest[1..length]),
            ('b', _) if !is_go && self.is_in_class => self.replace(length, r"\x08"),
            ('b' | 'B', _) if (is_go || is_pcre) && !self.is_in_class => {
                self.replace(length, &format!(r"(?-u:\{letter})"));
            }
            ('0', _) if is_pcre && !after.starts_with(is_digit) => self.replace(length, r"\x00"),
            ('Z', _) if !is_go => self.replace(length, "$"),
            ('e', _) if !is_go => self.replace(length, r"\x1b"),
            ('Q', _) => {
                let (literal, rest) = after.split_once(r"\E").unwrap_or((after, ""));
                self.translated += &regex::escape(literal);
                self.rest = rest;
            }
            // The braces of `\p{Greek}` count nothing.
            ('p' | 'P' | 'x' | 'g' | 'k', _) if after.starts_with('{') => {
                self.copy(self.rest.find('}').map_or(self.rest.len(), |end| end + 1));
            }
            _ => self.copy(length),
        }

        if "dDwWsShH".contains(letter) { Previous::NoRangeStart } else { Previous::Other }
    }

    fn ascii_class(&self, letter: char) -> Option<&'static str> {
        Some(match (letter, self.dialect) {
            (_, Dialect::Perl) => return None,
            ('d', _) => "[0-9]",
            ('D', _) => "[^0-9]",
            ('w', _) => "[[:word:]]",
            ('W', _) => "[[:^word:]]",
            // Go's lacks the vertical tab.
            ('s', Dialect::Go) => r"[\t\n\f\r\x20]",
            ('S', Dialect::Go) => r"[^\t\n\f\r\x20]",
            ('s', Dialect::Pcre) => "[[:space:]]",
            ('S', Dialect::Pcre) => "[[:^space:]]",
            ('h', Dialect::Pcre) => "[[:blank:]]",
            ('H', Dialect::Pcre) => "[[:^blank:]]",
            ('v', Dialect::Pcre) => r"[\n-\r]",
            ('N', Dialect::Pcre) => r"[^\n]",
            _ => return None,
        })
    }
}

/// The length of the `{2}`, `{2,}` or `{2,5}` that `text` starts with. Any other brace is a
/// character.
fn counted_length(text: &str) -> Option<usize> {
    let inner = text.strip_prefix('{').filter(|inner| inner.starts_with(is_digit))?;
    let after_least = inner.trim_start_matches(is_digit);
    let after_most = after_least.trim_prefix(',');
    let rest = after_most.trim_start_matches(is_digit).strip_prefix('}')?;
    Some(text.len() - rest.len())
}

/// The length of the `[:alpha:]` or `[:^alpha:]` that `text` starts with.
fn named_class_length(text: &str) -> Option<usize> {
    let name = text.strip_prefix("[:")?;
    let after_name = name.trim_start_matches(|it: char| it.is_ascii_lowercase() || it == '^');
    Some(text.len() - after_name.strip_prefix(":]")?.len())
}

fn is_digit(character: char) -> bool {
    character.is_ascii_digit()
}
