//! The scenario files in the folder where podlab was started.

use std::sync::Arc;

use podlab_scenario::{Scenario, Text};

/// Home lists files by their titles, and loads a file only when it is opened.
pub trait ScenarioFolder {
    fn list(&self) -> FolderListing;

    /// # Errors
    /// A message that says what is wrong with the file.
    fn load(&self, file: &ScenarioFile) -> Result<Arc<Scenario>, String>;
}

#[derive(Clone, Debug, Default)]
pub struct FolderListing {
    /// Sorted by file name.
    pub files: Vec<Arc<ScenarioFile>>,
    /// Whether the search stopped at a limit, so that there may be more.
    pub is_partial: bool,
}

/// All but the file name is empty if the YAML is invalid.
#[derive(Debug, Default)]
pub struct ScenarioFile {
    pub file_name: String,
    /// Its `metadata.name`.
    pub name: String,
    pub title: Text,
    pub summary: Text,
}
