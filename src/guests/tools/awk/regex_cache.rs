//! Compiles and caches the regular expressions of awk.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_machine::image::executable::Flavour;
use regex::{Regex, RegexBuilder};

use crate::posix_regex::{Syntax, translate_for_awk};

/// The cache is cleared when it reaches this many entries.
const CACHED_MAX: usize = 64;
/// The maximum size of a compiled regex, in bytes.
const SIZE_MAX: usize = 1 << 20;

/// Entries are shared, because a cloned [`Regex`] has to warm up again, which takes longer than
/// most matches.
#[derive(Clone, Debug, Default)]
pub(super) struct RegexCache(SortedMap<Arc<str>, Arc<Regex>>);

impl RegexCache {
    /// Returns the cached regex, or compiles it.
    pub(super) fn get(&mut self, text: &Arc<str>, flavour: Flavour) -> Result<Arc<Regex>, String> {
        if let Some(cached) = self.0.get(text) {
            return Ok(Arc::clone(cached));
        }

        let compiled = RegexBuilder::new(&translate(text, flavour)?).size_limit(SIZE_MAX).build();
        let compiled = Arc::new(compiled.map_err(|_| compile_error(text))?);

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
