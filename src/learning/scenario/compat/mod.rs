//! What earlier releases exported, and how it is made from today's types.

pub(crate) mod edits;
pub(crate) mod errata;
pub mod spec;
pub(crate) mod timeline;

use crate::lint::finding::{Finding, MISSING_TRANSLATIONS, NO_PARTS};
use crate::load_failure::LoadFailure;

/// Why a text is no scenario.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{file}:{line}:{column}: {message}{}", .hint.as_ref().map(|hint| format!("\n  {hint}")).unwrap_or_default())]
pub struct LoadError {
    pub file: String,
    /// From 1.
    pub line: usize,
    /// From 1, in characters.
    pub column: usize,
    /// Where in the document: `spec.steps[0].goal`.
    pub path: String,
    pub message: String,
    pub hint: Option<String>,
}

impl From<LoadFailure> for LoadError {
    fn from(failure: LoadFailure) -> Self {
        let LoadFailure { file, line, column, path, message, hint, .. } = failure;
        Self { file, line, column, path, message, hint }
    }
}

impl crate::Scenario {
    /// # Errors
    /// When an image of the scenario cannot be laid over the catalogue.
    #[deprecated(note = "renamed to `image_catalogue`")]
    pub fn catalogue(&self) -> Result<std::sync::Arc<podlab_machine::Catalogue>, String> {
        self.image_catalogue()
    }
}

/// The type cannot get a field for its kind, so only its message tells. podlab itself asks
/// [`mistakes`](crate::lint::mistakes).
impl Finding {
    #[must_use]
    pub fn is_about_translations(&self) -> bool {
        self.message.starts_with(MISSING_TRANSLATIONS)
    }

    /// Whether it only says that a part is not written yet: translations, the parts of a goal,
    /// hints, solutions, wrong answers, the debrief.
    #[must_use]
    pub fn is_about_unwritten_part(&self) -> bool {
        self.is_about_translations()
            || self.message.starts_with(NO_PARTS)
            || self.is_about_outline()
    }
}
