//! The patterns of `grep`.

use std::ops::Range;

use podlab_guest_regex::perl::{self, Dialect};
use podlab_guest_regex::{Budget, LimitExceeded, PatternError, Regex, Syntax as RegexSyntax};
use podlab_machine::image::executable::Flavour;

use crate::posix_regex::{self, Reader, Syntax, translate};

#[derive(Clone, Debug)]
pub(super) struct Matcher {
    regex: Regex,
    budget: Budget,
    /// `-P`
    pub(super) is_perl: bool,
}

impl Matcher {
    /// Matches any of the patterns, which are one to a line. `letters` are the options.
    pub(super) fn new(patterns: &str, letters: &str, flavour: Flavour) -> Result<Self, String> {
        let is_perl = letters.contains('P');
        if is_perl && patterns.contains('\n') {
            return Err("the -P option only supports a single pattern".to_owned());
        }

        let refusal = |error: PatternError| match flavour {
            Flavour::Gnu => posix_regex::message(&error).to_owned(),
            Flavour::Busybox => format!("bad regex '{patterns}'"),
        };
        if flavour == Flavour::Gnu && !letters.contains(['F', 'P']) && has_bare_class(patterns) {
            return Err("character class syntax is [[:space:]], not [:space:]".to_owned());
        }

        let syntax = if letters.contains('E') { Syntax::Extended } else { Syntax::Basic };
        let mut alternatives = Vec::new();
        for pattern in patterns.split('\n') {
            alternatives.push(if is_perl {
                // The parentheses that are added below must not make up for a missing one.
                let pattern = perl::translate(pattern, Dialect::Pcre).pattern;
                compile_perl(&pattern)?;
                pattern
            } else if letters.contains('F') {
                regex::escape(pattern)
            } else {
                translate(pattern, syntax, Reader::Grep).map_err(refusal)?
            });
        }

        let mut pattern = alternatives.join("|");
        if letters.contains('x') {
            pattern = format!("^(?:{pattern})$");
        } else if letters.contains('w') && is_perl {
            pattern = format!("(?<![[:word:]])(?:{pattern})(?![[:word:]])");
        } else if letters.contains('w') {
            pattern = format!(r"\b{{start-half}}(?:{pattern})\b{{end-half}}");
        }
        if letters.contains('i') {
            pattern = format!("(?i){pattern}");
        }

        let regex = if is_perl {
            compile_perl(&pattern)?
        } else {
            posix_regex::compile(&pattern).map_err(refusal)?
        };
        Ok(Self { regex, budget: Budget::default(), is_perl })
    }

    pub(super) fn is_match(&mut self, line: &str) -> Result<bool, LimitExceeded> {
        self.regex.is_match(line, &mut self.budget)
    }

    /// The steps of backtracking since the last call.
    pub(super) fn take_work(&mut self) -> u64 {
        self.budget.take_work()
    }

    /// The matches that are not empty.
    pub(super) fn find_all(&mut self, line: &str) -> Result<Vec<Range<usize>>, LimitExceeded> {
        let mut found = self.regex.find_all(line, &mut self.budget)?;
        found.retain(|range| !range.is_empty());
        Ok(found)
    }
}

/// Whether the first brackets are a class without the brackets around it, as in `[:digit:]`.
fn has_bare_class(pattern: &str) -> bool {
    let Some((before, rest)) = pattern.split_once('[') else { return false };
    let inside = rest.strip_prefix(':').and_then(|rest| rest.split_once(']')?.0.strip_suffix(':'));
    !before.ends_with('\\') && inside.is_some_and(|name| name.contains(char::is_alphabetic))
}

/// It always backtracks, so that a pattern explodes where it does in PCRE2.
fn compile_perl(pattern: &str) -> Result<Regex, String> {
    Regex::backtracking(pattern, RegexSyntax::Perl).map_err(|error| error.to_string())
}
