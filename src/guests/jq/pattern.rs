//! Regular expressions, compiled once for each use in a loop.

use std::sync::Arc;

use podlab_guest_regex::perl::Translated;
use podlab_guest_regex::{Budget, PatternError, Regex, Syntax};

/// Expressions that are kept compiled.
const CACHED_MAX: usize = 16;
/// The size of one compiled expression.
const COMPILED_BYTES: usize = 4 << 20;
/// Units of work for compiling one.
const COMPILE_WORK: u64 = 200;
/// Steps of backtracking that make one unit of work.
const STEPS_PER_WORK: u64 = 10;

/// The expressions that were compiled last.
#[derive(Clone, Debug)]
pub(crate) struct Patterns<R> {
    compiled: Vec<(String, Arc<R>)>,
    pub(crate) budget: Budget,
    work: u64,
}

impl<R> Default for Patterns<R> {
    fn default() -> Self {
        Self { compiled: Vec::new(), budget: Budget::default(), work: 0 }
    }
}

impl<R> Patterns<R> {
    /// The work of compiling and backtracking since the last call.
    pub(crate) fn take_work(&mut self) -> u64 {
        std::mem::take(&mut self.work) + self.budget.take_work().div_ceil(STEPS_PER_WORK)
    }

    fn cached<E>(
        &mut self,
        pattern: &str,
        compile: impl FnOnce() -> Result<R, E>,
    ) -> Result<Arc<R>, E> {
        if let Some((_, regex)) = self.compiled.iter().find(|(known, _)| known == pattern) {
            return Ok(Arc::clone(regex));
        }

        self.work += COMPILE_WORK;
        let regex = Arc::new(compile()?);

        if self.compiled.len() == CACHED_MAX {
            self.compiled.remove(0);
        }
        self.compiled.push((pattern.to_owned(), Arc::clone(&regex)));
        Ok(regex)
    }
}

/// jq's, which may backtrack.
impl Patterns<Regex> {
    pub(crate) fn compile(&mut self, translated: &Translated) -> Result<Arc<Regex>, PatternError> {
        let Translated { pattern, is_possessive } = translated;
        self.cached(pattern, || {
            if *is_possessive {
                Regex::backtracking(pattern, Syntax::Perl)
            } else {
                Regex::with_size_limit(pattern, Syntax::Perl, COMPILED_BYTES)
            }
        })
    }
}

/// yq's, which like Go's never do.
impl Patterns<regex::Regex> {
    pub(crate) fn compile(&mut self, pattern: &str) -> Result<Arc<regex::Regex>, regex::Error> {
        self.cached(pattern, || {
            regex::RegexBuilder::new(pattern).size_limit(COMPILED_BYTES).build()
        })
    }
}

/// Converts byte offsets to offsets in characters, cheaply if they lie close together.
#[derive(Debug, Default)]
pub(crate) struct CharOffsets {
    byte: usize,
    chars: usize,
}

impl CharOffsets {
    pub(crate) fn at(&mut self, text: &str, byte: usize) -> usize {
        if byte >= self.byte {
            self.chars += text[self.byte..byte].chars().count();
        } else {
            self.chars -= text[byte..self.byte].chars().count();
        }
        self.byte = byte;
        self.chars
    }
}
