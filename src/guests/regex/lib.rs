//! The regular expressions of grep, sed, expr, find, jq, vim and bash.
//!
//! Each program translates its patterns into the syntax of the `regex` crate, with the additions of
//! a [`Syntax`]. That crate runs what it can, in linear time. What it cannot, such as a back
//! reference, is searched by backtracking, and every step of that is taken from a [`Budget`].
//!
//! Not `fancy-regex` 0.22: it limits how often a search goes back, but not how far it reads in
//! between, so `(?=.*=)\w` takes time quadratic in the length of a line without reaching the limit.
//! Nor does it tell what a search has cost, which a guest needs in order to yield. It would also
//! add three crates to the build, and the feature `dfa-search` to `regex-automata`.
//!
//! **Not modelled.** Recursion, conditions and verbs, which are refused.

mod backtrack;
mod budget;
mod compile;
mod error;
mod parse;
pub mod perl;

use std::ops::Range;
use std::sync::Arc;

pub use regex::escape;
use regex_automata::{Anchored, Input, MatchKind, meta};

pub use self::budget::{Budget, LimitExceeded};
use self::compile::Program;
pub use self::error::PatternError;

/// The bytes of a compiled pattern that the `regex` crate allows by default.
const COMPILED_BYTES: usize = 10 << 20;

/// What a pattern may have beyond the syntax of the `regex` crate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    /// References to groups that have ended: `\1`, `\g{-1}` and `\k<name>`. Without one, the
    /// longest alternative wins.
    Posix,
    /// The same references, but one to a group that took no part matches the empty text.
    Vim,
    /// References to any group, look-around, atomic groups, possessive quantifiers and `\K`.
    Perl,
}

#[derive(Clone, Debug)]
pub struct Regex {
    engine: Engine,
    /// Finds the longest match at a place, for a POSIX pattern whose alternatives may differ there.
    longest: Option<meta::Regex>,
    /// For each group, beginning with the whole match.
    names: Arc<[Option<String>]>,
}

#[derive(Clone, Debug)]
enum Engine {
    Linear(regex::Regex),
    Backtracking(Arc<Program>),
}

impl Regex {
    pub fn new(pattern: &str, syntax: Syntax) -> Result<Self, PatternError> {
        Self::with_size_limit(pattern, syntax, COMPILED_BYTES)
    }

    /// Backtracks only if the `regex` crate cannot read the pattern. `bytes` is that crate's limit.
    pub fn with_size_limit(
        pattern: &str,
        syntax: Syntax,
        bytes: usize,
    ) -> Result<Self, PatternError> {
        match regex::RegexBuilder::new(pattern).size_limit(bytes).build() {
            Ok(regex) => Ok(Self {
                names: regex.capture_names().map(|name| name.map(str::to_owned)).collect(),
                engine: Engine::Linear(regex),
                longest: (syntax == Syntax::Posix && pattern.contains('|'))
                    .then(|| compile_longest(pattern, bytes))
                    .transpose()?,
            }),
            Err(regex::Error::Syntax(_)) => Self::backtracking(pattern, syntax),
            Err(_) => Err(PatternError::TooLarge),
        }
    }

    /// Backtracks in any case. The `regex` crate would take `a++` for `(a+)+`.
    pub fn backtracking(pattern: &str, syntax: Syntax) -> Result<Self, PatternError> {
        let (node, names) = parse::parse(pattern, syntax)?;
        let program = compile::compile(&node, names.len())?;
        Ok(Self {
            engine: Engine::Backtracking(Arc::new(program)),
            longest: None,
            names: names.into(),
        })
    }

    #[must_use]
    pub fn backtracks(&self) -> bool {
        matches!(self.engine, Engine::Backtracking(_))
    }

    /// The name of each group, beginning with the whole match.
    #[must_use]
    pub fn group_names(&self) -> &[Option<String>] {
        &self.names
    }

    pub fn is_match(&self, text: &str, budget: &mut Budget) -> Result<bool, LimitExceeded> {
        match &self.engine {
            Engine::Linear(regex) => Ok(regex.is_match(text)),
            Engine::Backtracking(_) => Ok(self.search(text, budget).first_from(0)?.is_some()),
        }
    }

    /// Where the matches are, which is cheaper to find than their groups.
    pub fn find_all(
        &self,
        text: &str,
        budget: &mut Budget,
    ) -> Result<Vec<Range<usize>>, LimitExceeded> {
        match &self.engine {
            Engine::Linear(regex) if self.longest.is_none() => {
                Ok(regex.find_iter(text).map(|it| it.range()).collect())
            }
            _ => self.search(text, budget).map(|it| Ok(it?.whole())).collect(),
        }
    }

    /// The budget earns the steps for `text` once, however many matches are asked for.
    pub fn search<'t, 'b>(&'t self, text: &'t str, budget: &'b mut Budget) -> Search<'t, 'b> {
        if self.backtracks() {
            budget.earn(text.len());
        }
        Search { regex: self, text, budget, last_end: None }
    }
}

/// A search in one text. As an iterator, it gives the matches that do not overlap.
#[derive(Debug)]
pub struct Search<'t, 'b> {
    regex: &'t Regex,
    text: &'t str,
    budget: &'b mut Budget,
    last_end: Option<usize>,
}

impl<'t> Search<'t, '_> {
    /// The first match that begins at the byte `from` or later.
    pub fn first_from(&mut self, from: usize) -> Result<Option<Captures<'t>>, LimitExceeded> {
        let (regex, text) = (self.regex, self.text);
        let groups = match &regex.engine {
            _ if from > text.len() => None,
            Engine::Linear(first) => first.captures_at(text, from).map(|captures| {
                let found = captures.get_match().range();
                let longer = regex.longest.as_ref().and_then(|all| longer_match(all, text, found));
                longer.unwrap_or(Groups::Linear(captures))
            }),
            Engine::Backtracking(program) => {
                backtrack::find(program, text, from, self.budget)?.map(Groups::Slots)
            }
        };
        let Some(groups) = groups else { return Ok(None) };
        let whole = groups.range(0).expect("group 0 takes part in every match");
        Ok(Some(Captures { regex, text, whole, groups }))
    }
}

impl<'t> Iterator for Search<'t, '_> {
    type Item = Result<Captures<'t>, LimitExceeded>;

    fn next(&mut self) -> Option<Self::Item> {
        let from = self.last_end.unwrap_or(0);
        let mut found = self.first_from(from);

        // An empty match where the last one ended does not count.
        if matches!(&found, Ok(Some(it)) if Some(it.whole.end) == self.last_end) {
            found = self.first_from(after_character(self.text, from));
        }
        if let Ok(Some(captures)) = &found {
            self.last_end = Some(captures.whole.end);
        }
        found.transpose()
    }
}

fn compile_longest(pattern: &str, bytes: usize) -> Result<meta::Regex, PatternError> {
    let config = meta::Config::new().match_kind(MatchKind::All).nfa_size_limit(Some(bytes));
    meta::Builder::new().configure(config).build(pattern).map_err(|_| PatternError::TooLarge)
}

/// POSIX wants the longest of the matches that begin first: `http|https` finds all of `https`.
fn longer_match<'t>(all: &meta::Regex, text: &str, found: Range<usize>) -> Option<Groups<'t>> {
    let input = Input::new(text).range(found.start..).anchored(Anchored::Yes);
    all.search_half(&input).filter(|longest| longest.offset() > found.end)?;

    let mut captures = all.create_captures();
    all.search_captures(&input, &mut captures);
    let slots = captures.slots().iter().map(|slot| slot.map(|offset| offset.get()));
    captures.is_match().then(|| Groups::Slots(slots.collect()))
}

/// The offset after the character at `at`. At the end of the text, it lies beyond that end.
fn after_character(text: &str, at: usize) -> usize {
    at + text[at..].chars().next().map_or(1, char::len_utf8)
}

/// A match and its groups. Group 0 is the whole match.
#[derive(Debug)]
pub struct Captures<'t> {
    regex: &'t Regex,
    text: &'t str,
    whole: Range<usize>,
    groups: Groups<'t>,
}

#[derive(Debug)]
enum Groups<'t> {
    Linear(regex::Captures<'t>),
    /// The start and the end of each group.
    Slots(Vec<Option<usize>>),
}

impl Groups<'_> {
    fn range(&self, group: usize) -> Option<Range<usize>> {
        match self {
            Self::Linear(captures) => captures.get(group).map(|found| found.range()),
            Self::Slots(slots) => Some((*slots.get(2 * group)?)?..slots[2 * group + 1]?),
        }
    }
}

impl<'t> Captures<'t> {
    #[must_use]
    pub fn whole(&self) -> Range<usize> {
        self.whole.clone()
    }

    /// `None` if the group took no part in the match.
    #[must_use]
    pub fn range(&self, group: usize) -> Option<Range<usize>> {
        self.groups.range(group)
    }

    /// The last group of this name that took part.
    #[must_use]
    pub fn named(&self, name: &str) -> Option<Range<usize>> {
        let groups = self.regex.names.iter().enumerate().rev();
        groups
            .filter(|(_, it)| it.as_deref() == Some(name))
            .find_map(|(group, _)| self.range(group))
    }

    /// The text of a group, which is empty if it took no part.
    #[must_use]
    pub fn text(&self, group: usize) -> &'t str {
        self.range(group).map_or("", |range| &self.text[range])
    }
}
