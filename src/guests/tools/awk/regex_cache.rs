//! Compiles and caches the regular expressions of awk.

use std::ops::Range;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_guest_regex::{Budget, Captures, Regex};
use podlab_machine::image::executable::Flavour;

use crate::posix_regex::{Syntax, translate_for_awk};

/// The cache is cleared when it reaches this many entries.
const CACHED_MAX: usize = 64;
/// The maximum size of a compiled regex, in bytes.
const SIZE_MAX: usize = 1 << 20;

/// A regex that does not backtrack, so a search needs no limit.
#[derive(Debug)]
pub(super) struct Pattern(Regex);

const UNLIMITED: &str = "only backtracking has a limit";

impl Pattern {
    pub(super) fn is_match(&self, text: &str) -> bool {
        self.0.is_match(text, &mut Budget::default()).expect(UNLIMITED)
    }

    pub(super) fn find(&self, text: &str) -> Option<Range<usize>> {
        self.search(text, &mut Budget::default()).next().map(|found| found.whole())
    }

    pub(super) fn find_all(&self, text: &str) -> Vec<Range<usize>> {
        self.0.find_all(text, &mut Budget::default()).expect(UNLIMITED)
    }

    pub(super) fn search<'t>(
        &'t self,
        text: &'t str,
        budget: &mut Budget,
    ) -> impl Iterator<Item = Captures<'t>> {
        self.0.search(text, budget).map(|found| found.expect(UNLIMITED))
    }
}

/// Entries are shared, because a cloned [`Regex`] has to warm up again, which takes longer than
/// most matches.
#[derive(Clone, Debug, Default)]
pub(super) struct RegexCache(SortedMap<Arc<str>, Arc<Pattern>>);

impl RegexCache {
    /// Returns the cached regex, or compiles it.
    pub(super) fn get(
        &mut self,
        text: &Arc<str>,
        flavour: Flavour,
    ) -> Result<Arc<Pattern>, String> {
        if let Some(cached) = self.0.get(text) {
            return Ok(Arc::clone(cached));
        }

        let syntax = podlab_guest_regex::Syntax::Posix;
        let compiled = match Regex::with_size_limit(&translate(text, flavour)?, syntax, SIZE_MAX) {
            Ok(regex) if !regex.backtracks() => Arc::new(Pattern(regex)),
            _ => return Err(compile_error(text)),
        };

        if self.0.len() == CACHED_MAX {
            self.0.clear();
        }
        self.0.insert(Arc::clone(text), Arc::clone(&compiled));
        Ok(compiled)
    }
}

fn compile_error(text: &str) -> String {
    format!("regular expression compile failed\n{text}")
}

fn translate(text: &str, flavour: Flavour) -> Result<String, String> {
    let syntax = if flavour == Flavour::Gnu { Syntax::WithoutBraces } else { Syntax::Extended };
    translate_for_awk(text, syntax).map_err(|_| compile_error(text))
}

/// Compiles a regex for the record separator `RS`.
pub(super) fn compile_bytes_regex(
    text: &str,
    flavour: Flavour,
) -> Result<regex::bytes::Regex, String> {
    regex::bytes::Regex::new(&translate(text, flavour)?).map_err(|_| compile_error(text))
}
