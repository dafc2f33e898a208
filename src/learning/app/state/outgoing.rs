//! Files on their way from the app to the user's computer.
//!
//! Everything that writes such a file takes an [`OutgoingFile`], which only [`SecretFilter`] can
//! create. A new way to save therefore cannot skip the filter.

use podlab_import::export::ForeignSecrets;
use podlab_scenario::bundle::authored_text;
use podlab_scenario::experiment::is_experiment;
use podlab_session::Cluster;

use super::origin::Origin;

/// Withholds the Secret values that a scenario took from other files, such as a git-ignored `.env`.
pub struct SecretFilter {
    secrets: ForeignSecrets,
}

pub struct OutgoingFile {
    path: String,
    content: Vec<u8>,
    has_placeholders: bool,
}

impl SecretFilter {
    #[must_use]
    pub fn new(origin: &Origin, cluster: &Cluster) -> Self {
        let Origin { opened, first_played } = origin;
        let own_file = match authored_text(opened) {
            Some(text) => text,
            // Without the file, any of its Secrets may have come from another one.
            None if is_experiment(opened) => "",
            // The Secrets in a lesson of a class are teaching material.
            None => &opened.text,
        };
        Self { secrets: ForeignSecrets::of(&[opened, first_played], own_file, cluster) }
    }

    /// `replaced` is the content of the file that will be overwritten. It keeps its own values.
    #[must_use]
    pub fn apply(&self, path: &str, content: &[u8], replaced: &[u8]) -> OutgoingFile {
        let known = String::from_utf8_lossy(replaced);
        let filtered = match str::from_utf8(content) {
            Ok(text) => self.secrets.remove_from(text, &known).into_bytes(),
            // A replacement would corrupt a binary file, such as a packaged chart.
            Err(_) => content.to_vec(),
        };
        OutgoingFile {
            path: path.to_owned(),
            has_placeholders: filtered != content,
            content: filtered,
        }
    }
}

impl OutgoingFile {
    /// Relative to the destination. The path of a folder ends with `/`.
    #[must_use]
    pub fn path(&self) -> &str {
        &self.path
    }

    #[must_use]
    pub fn content(&self) -> &[u8] {
        &self.content
    }

    #[must_use]
    pub fn has_placeholders(&self) -> bool {
        self.has_placeholders
    }
}
