//! Expands the aliases of bash. Source: bash(1), "Aliases".
//!
//! The parser tells where the names of commands stand. All that are aliases are replaced at once,
//! and the text is parsed again, until none is left.

use std::ops::Range;

use podlab_engine::Sort;
use podlab_model::limits::SHELL_TEXT_BYTES;

use crate::State;
use crate::builtin::shopt::Shopt;
use crate::parse::{Parser, SyntaxError, SyntaxErrorKind};

/// How deep aliases may be made of aliases.
const DEPTH_MAX: usize = 32;
/// How many the aliases of a command may be, those within others included.
const EXPANSIONS_MAX: usize = 100_000;

/// A text in which aliases have been replaced.
struct Expanded<'a> {
    text: String,
    /// For each byte, the index of the expansion that has made it.
    origins: Vec<Option<u32>>,
    expansions: Vec<Expansion<'a>>,
}

struct Expansion<'a> {
    name: &'a str,
    /// The expansion that has made the name.
    parent: Option<u32>,
}

impl State {
    pub(crate) fn expands_aliases(&self) -> bool {
        !self.aliases.is_empty() && self.bash.shopts.has(Shopt::ExpandAliases)
    }

    /// `None` if the commands, which begin in line `line`, have no alias.
    pub(crate) fn expand_aliases(
        &self,
        text: &str,
        line: usize,
    ) -> Result<Option<String>, SyntaxError> {
        if !self.expands_aliases() {
            return Ok(None);
        }

        let mut expanded = Expanded {
            text: text.to_owned(),
            origins: vec![None; text.len()],
            expansions: Vec::new(),
        };
        for _ in 0..DEPTH_MAX {
            let known = expanded.expansions.len();
            let Some(next) = self.replace_aliases(expanded) else { break };
            // bash would read the document from the lines after the command, and run its text.
            let mut values = next.expansions[known..].iter().map(|it| &self.aliases[it.name]);
            if values.any(|value| has_here_document(value)) {
                let kind = SyntaxErrorKind::NotModelled("a here-document inside an alias");
                return Err(SyntaxError { line, kind, source: String::new() });
            }
            if next.expansions.len() == known {
                return Ok((known > 0).then_some(next.text));
            }
            expanded = next;
        }

        let kind = SyntaxErrorKind::NotModelled("aliases that are this deep or this long");
        Err(SyntaxError { line, kind, source: String::new() })
    }

    /// Replaces one level. `None` if the result is too large.
    fn replace_aliases<'a>(&'a self, old: Expanded<'a>) -> Option<Expanded<'a>> {
        let candidates = old.candidates();
        let Expanded { text, origins, expansions } = old;
        let mut new = Expanded { text: String::new(), origins: Vec::new(), expansions };
        let mut copied = 0;
        for word in candidates {
            let parent = origins[word.start];
            let found = self.aliases.get_key_value(&text[word.clone()]);
            let Some((name, value)) = found else { continue };
            if word.start < copied || new.is_within(name, parent) {
                continue;
            }
            if new.expansions.len() >= EXPANSIONS_MAX || new.text.len() > SHELL_TEXT_BYTES {
                return None;
            }

            new.text.push_str(&text[copied..word.start]);
            new.origins.extend(&origins[copied..word.start]);
            new.push(Expansion { name, parent }, value);
            copied = word.end;
        }

        new.text.push_str(&text[copied..]);
        new.origins.extend(&origins[copied..]);
        Some(new)
    }
}

impl<'a> Expanded<'a> {
    /// The words that may be aliases, in order: the names of commands, and what follows an alias
    /// that ends with a blank.
    fn candidates(&self) -> Vec<Range<usize>> {
        let mut words = Parser::command_names(&self.text);
        for (at, pair) in self.origins.windows(2).enumerate() {
            // Where several end together, the outermost decides, and the blank is not its own.
            let is_end = pair[0].is_some_and(|own| {
                let parent = self.expansions[own as usize].parent;
                !self.descends_from(pair[1], own)
                    && parent.is_none_or(|parent| self.descends_from(pair[1], parent))
            });
            if is_end && matches!(self.text.as_bytes()[at], b' ' | b'\t') {
                words.extend(next_word(&self.text, at));
            }
        }
        words.stable_sort_by_key(|word| word.start);
        words
    }

    /// An expansion, the one that has made its name, and so on.
    fn lineage(&self, origin: Option<u32>) -> impl Iterator<Item = u32> {
        std::iter::successors(origin, |index| self.expansions[*index as usize].parent)
    }

    fn descends_from(&self, origin: Option<u32>, ancestor: u32) -> bool {
        self.lineage(origin).any(|index| index == ancestor)
    }

    fn push(&mut self, expansion: Expansion<'a>, value: &str) {
        let index = u32::try_from(self.expansions.len()).expect("their number is limited");
        self.text.push_str(value);
        self.origins.resize(self.text.len(), Some(index));
        self.expansions.push(expansion);
    }

    /// An alias is not expanded within itself.
    fn is_within(&self, name: &str, origin: Option<u32>) -> bool {
        self.lineage(origin).any(|index| self.expansions[index as usize].name == name)
    }
}

fn has_here_document(value: &str) -> bool {
    let mut lines = value.lines();
    lines.any(|line| line.replace("<<<", "").contains("<<")) && lines.next().is_some()
}

fn next_word(text: &str, from: usize) -> Option<Range<usize>> {
    let mut rest = text[from..].trim_start_matches([' ', '\t']);
    while let Some(continued) = rest.strip_prefix("\\\n") {
        rest = continued.trim_start_matches([' ', '\t']);
    }
    let length = rest.find(|letter| " \t\n;&|()<>".contains(letter)).unwrap_or(rest.len());
    let start = text.len() - rest.len();
    (length > 0).then_some(start..start + length)
}
