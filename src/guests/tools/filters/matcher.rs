//! The patterns of `grep`.

use std::ops::Range;

use regex::Regex;

use crate::perl_regex::{LimitExceeded, PerlRegex};
use crate::posix_regex::{Syntax, translate_regex};

#[derive(Clone, Debug)]
pub(super) enum Matcher {
    Linear(Regex),
    Backtracking(PerlRegex),
}

impl Matcher {
    /// Matches any of the patterns, which are one to a line. `letters` are the options.
    pub(super) fn new(patterns: &str, letters: &str) -> Result<Self, String> {
        let is_perl = letters.contains('P');
        if is_perl && patterns.contains('\n') {
            return Err("the -P option only supports a single pattern".to_owned());
        }

        let syntax = if letters.contains('E') { Syntax::Extended } else { Syntax::Basic };
        let mut backtracks = is_perl;
        let mut alternatives = Vec::new();
        for pattern in patterns.split('\n') {
            alternatives.push(if is_perl {
                // The parentheses that are added below must not make up for a missing one.
                PerlRegex::new(pattern).map_err(|error| error.to_string())?;
                pattern.to_owned()
            } else if letters.contains('F') {
                regex::escape(pattern)
            } else {
                translate_with_references(pattern, syntax, &mut backtracks)
            });
        }

        let mut pattern = alternatives.join("|");
        if letters.contains('x') {
            pattern = format!("^(?:{pattern})$");
        } else if letters.contains('w') && backtracks {
            pattern = format!(r"(?<!\w)(?:{pattern})(?!\w)");
        } else if letters.contains('w') {
            pattern = format!(r"\b{{start-half}}(?:{pattern})\b{{end-half}}");
        }
        if letters.contains('i') {
            pattern = format!("(?i){pattern}");
        }

        if backtracks {
            PerlRegex::new(&pattern).map(Self::Backtracking).map_err(|error| error.to_string())
        } else {
            Regex::new(&pattern).map(Self::Linear).map_err(|_| format!("bad regex '{patterns}'"))
        }
    }

    pub(super) fn is_match(&mut self, line: &str) -> Result<bool, LimitExceeded> {
        match self {
            Self::Linear(regex) => Ok(regex.is_match(line)),
            Self::Backtracking(regex) => Ok(!regex.find(line, 1)?.is_empty()),
        }
    }

    /// The steps of backtracking since the last call.
    pub(super) fn take_work(&mut self) -> u64 {
        match self {
            Self::Linear(_) => 0,
            Self::Backtracking(regex) => std::mem::take(&mut regex.work),
        }
    }

    /// The matches that are not empty.
    pub(super) fn find_all(&mut self, line: &str) -> Result<Vec<Range<usize>>, LimitExceeded> {
        let mut found = match self {
            Self::Linear(regex) => regex.find_iter(line).map(|found| found.range()).collect(),
            Self::Backtracking(regex) => regex.find(line, usize::MAX)?,
        };
        found.retain(|range| !range.is_empty());
        Ok(found)
    }
}

/// Keeps `\1` to `\9`, which the translation would turn into digits, and notes if there are any.
fn translate_with_references(pattern: &str, syntax: Syntax, has_references: &mut bool) -> String {
    // A pattern is one line, so a newline can stand for the backslash meanwhile.
    let mut marked = String::new();
    let mut is_escaped = false;
    for c in pattern.chars() {
        if is_escaped && matches!(c, '1'..='9') {
            marked.pop();
            marked.push('\n');
            *has_references = true;
        }
        marked.push(c);
        is_escaped = !is_escaped && c == '\\';
    }
    translate_regex(&marked, syntax).replace('\n', "\\")
}
