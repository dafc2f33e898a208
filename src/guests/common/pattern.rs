//! Shell pattern matching: `*`, `?`, `[a-z]` and backslash escapes.

/// Which match of a pattern is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    Shortest,
    Longest,
}

/// The most steps for one match; beyond it the match fails.
const EFFORT_MAX: usize = 8_000_000;

/// Whether `text` as a whole matches `pattern`.
#[must_use]
pub fn matches(pattern: &str, text: &str) -> bool {
    let pattern: Vec<char> = pattern.chars().collect();
    let text: Vec<char> = text.chars().collect();
    match_whole(&pattern, &text)
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Element {
    /// `*`
    Star,
    /// Matches one character; holds the element's source text.
    One(Vec<char>),
}

/// A pattern compiled for single-pass prefix matching.
#[derive(Clone, Debug)]
pub struct Pattern(Vec<Element>);

impl Pattern {
    #[must_use]
    pub fn new(pattern: &str) -> Self {
        let chars: Vec<char> = pattern.chars().collect();
        // A `[` after the last `]` is literal. Knowing this avoids a scan to the end for each one.
        let last = chars.iter().rposition(|c| *c == ']').unwrap_or(0);

        let mut elements = Vec::new();
        let mut at = 0;
        while let Some(c) = chars.get(at) {
            if *c == '*' {
                elements.push(Element::Star);
                at += 1;
                continue;
            }

            let next = match c {
                '\\' if at + 1 < chars.len() => at + 2,
                '[' if at < last => {
                    match_bracket(&chars, at, '\0').map_or(at + 1, |(_, next)| next)
                }
                _ => at + 1,
            };
            elements.push(Element::One(chars[at..next].to_vec()));
            at = next;
        }
        Self(elements)
    }

    /// For matching suffixes against reversed text.
    #[must_use]
    pub fn reversed(mut self) -> Self {
        self.0.reverse();
        self
    }

    /// The length in characters of the shortest or longest matching prefix. Adds the steps taken to
    /// `effort`.
    pub fn match_prefix(
        &self,
        text: impl Iterator<Item = char>,
        extent: Extent,
        effort: &mut usize,
    ) -> Option<usize> {
        // NFA states: the reachable positions in the pattern, ascending.
        let mut states = Vec::new();
        let mut next = Vec::new();
        self.add_state(0, &mut states);
        let mut found = self.accepts(&states).then_some(0);

        for (index, c) in text.enumerate() {
            if (found.is_some() && extent == Extent::Shortest) || states.is_empty() {
                break;
            }
            *effort += states.len();
            next.clear();
            for at in &states {
                match self.0.get(*at) {
                    Some(Element::Star) => self.add_state(*at, &mut next),
                    Some(Element::One(pattern)) if match_char(pattern, 0, c).is_some() => {
                        self.add_state(at + 1, &mut next)
                    }
                    _ => {}
                }
            }

            std::mem::swap(&mut states, &mut next);
            if self.accepts(&states) {
                found = Some(index + 1);
            }
        }
        found
    }

    fn accepts(&self, states: &[usize]) -> bool {
        states.last() == Some(&self.0.len())
    }

    /// Adds a state and those after any stars at it, since a star may match nothing.
    fn add_state(&self, state: usize, states: &mut Vec<usize>) {
        if states.last().is_some_and(|last| *last >= state) {
            return;
        }
        let stars = self.0[state..].iter().take_while(|element| **element == Element::Star).count();
        states.extend(state..=state + stars);
    }
}

/// Whether `pattern` has unescaped wildcards.
#[must_use]
pub fn is_pattern(pattern: &str) -> bool {
    // An unclosed `[` is literal, as in the command `[`.
    let last = pattern.rfind(']').unwrap_or(0);
    let mut chars = pattern.char_indices();
    while let Some((at, c)) = chars.next() {
        match c {
            '\\' => drop(chars.next()),
            '*' | '?' => return true,
            '[' if at < last => return true,
            _ => {}
        }
    }
    false
}

/// A pattern that matches only `text`.
#[must_use]
pub fn escape(text: &str) -> String {
    if !text.contains(['*', '?', '[', ']', '\\']) {
        return text.to_owned();
    }
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if matches!(c, '*' | '?' | '[' | ']' | '\\') {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

/// Backtracks to the last star only, which is sufficient.
fn match_whole(pattern: &[char], text: &[char]) -> bool {
    let mut p = 0;
    let mut t = 0;
    let mut effort = 0;
    // The place in the pattern after the last star, and where in the text that star ends.
    let mut star: Option<(usize, usize)> = None;

    while t < text.len() {
        effort += 1;
        if effort > EFFORT_MAX {
            return false;
        }

        if pattern.get(p) == Some(&'*') {
            star = Some((p + 1, t));
            p += 1;
        } else if let Some(next) = match_char(pattern, p, text[t]) {
            p = next;
            t += 1;
        } else if let Some((after, from)) = star {
            star = Some((after, from + 1));
            p = after;
            t = from + 1;
        } else {
            return false;
        }
    }

    pattern[p..].iter().all(|c| *c == '*')
}

/// The next pattern index, if the element at `p` matches `c`.
fn match_char(pattern: &[char], p: usize, c: char) -> Option<usize> {
    match pattern.get(p)? {
        '?' => Some(p + 1),
        '\\' => (pattern.get(p + 1) == Some(&c)).then_some(p + 2),
        '[' => match match_bracket(pattern, p, c) {
            Some((true, next)) => Some(next),
            Some((false, _)) => None,
            None => (c == '[').then_some(p + 1),
        },
        literal => (*literal == c).then_some(p + 1),
    }
}

/// Whether the bracket expression at `p` matches `c`, and where it ends; `None` if it is unclosed.
fn match_bracket(pattern: &[char], p: usize, c: char) -> Option<(bool, usize)> {
    let mut at = p + 1;
    let is_negated = matches!(pattern.get(at), Some('!' | '^'));
    at += usize::from(is_negated);
    let mut found = false;
    let first = at;

    loop {
        match pattern.get(at)? {
            // A `]` in the first place is an ordinary character.
            ']' if at > first => return Some((found != is_negated, at + 1)),
            '[' if pattern.get(at + 1) == Some(&':') => {
                let end = (at + 2..pattern.len()).find(|end| pattern[*end] == ':')?;
                let name: String = pattern[at + 2..end].iter().collect();
                found |= in_named_class(&name, c);
                at = end + 2;
            }
            _ => {
                let (low, next) = bracket_member(pattern, at)?;
                let is_range = pattern.get(next) == Some(&'-')
                    && pattern.get(next + 1).is_some_and(|high| *high != ']');
                let (high, next) =
                    if is_range { bracket_member(pattern, next + 1)? } else { (low, next) };
                found |= (low..=high).contains(&c);
                at = next;
            }
        }
    }
}

/// The character at `at`, which a backslash may escape, and where the next one begins.
fn bracket_member(pattern: &[char], at: usize) -> Option<(char, usize)> {
    let at = at + usize::from(pattern.get(at) == Some(&'\\'));
    Some((*pattern.get(at)?, at + 1))
}

fn in_named_class(name: &str, c: char) -> bool {
    match name {
        "digit" => c.is_ascii_digit(),
        "alpha" => c.is_alphabetic(),
        "alnum" => c.is_alphanumeric(),
        "upper" => c.is_uppercase(),
        "lower" => c.is_lowercase(),
        "space" => c.is_whitespace(),
        "punct" => c.is_ascii_punctuation(),
        "blank" => matches!(c, ' ' | '\t'),
        "cntrl" => c.is_control(),
        "graph" => c.is_ascii_graphic(),
        "print" => !c.is_control(),
        "xdigit" => c.is_ascii_hexdigit(),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_match_as_in_a_shell() {
        for (pattern, text, expected) in [
            ("a*c", "abbc", true),
            ("*.tar.*", "x.tar.gz", true),
            ("[a-c]?", "bz", true),
            ("[!a-c]", "b", false),
            ("[[:digit:]]*", "7up", true),
            ("\\*", "*", true),
            ("\\*", "x", false),
            ("", "", true),
        ] {
            assert_eq!(matches(pattern, text), expected, "{pattern} {text}");
        }
        assert!(is_pattern("a*") && !is_pattern("a\\*"));
    }
}
