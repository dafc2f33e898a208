//! What earlier releases exported, and how it is made from today's types.

pub(crate) mod errata;
pub mod spec;
pub(crate) mod timeline;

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
