//! The regular expressions of Ingresses and routes, which are compiled once and not for each request.

use std::sync::Arc;

use podlab_engine::Memo;
use regex::Regex;

/// A request is matched against every path of its host, so all of those have to fit.
const PATTERNS_MAX: usize = 1_024;

static COMPILED: Memo<String, Option<Arc<Regex>>> = Memo::new(PATTERNS_MAX);

/// `None` if the pattern is not valid.
pub(super) fn compiled(pattern: String) -> Option<Arc<Regex>> {
    COMPILED.get(&pattern).unwrap_or_else(|| {
        let regex = Regex::new(&pattern).ok().map(Arc::new);
        COMPILED.insert(pattern, regex.clone());
        regex
    })
}
