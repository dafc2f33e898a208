//! Files on their way from the app to the user's computer.
//!
//! Everything that writes such a file takes an [`OutgoingFile`], which only [`SecretFilter`] can
//! create. A new way to save therefore cannot skip the filter.

use std::sync::Arc;

use podlab_import::export::ForeignSecrets;
use podlab_lab::referring;
use podlab_scenario::bundle::{authored_text, is_lesson, references};
use podlab_scenario::experiment::{is_experiment, is_stepless};
use podlab_scenario::{Scenario, catalog};
use podlab_session::Cluster;

pub use podlab_lab::referring::SaveFolder;

use super::origin::Origin;

/// Keeps what a scenario took from other files, such as a git-ignored `.env`, out of saved files.
/// An experiment refers to those files if it can. Otherwise the Secret values are withheld.
pub struct SecretFilter {
    secrets: ForeignSecrets,
    opened: Arc<Scenario>,
    seed: u64,
}

#[derive(Clone)]
pub struct OutgoingFile {
    path: String,
    content: Vec<u8>,
    has_placeholders: bool,
    has_copies: bool,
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
        Self {
            secrets: ForeignSecrets::of(&[opened, first_played], own_file, cluster),
            opened: Arc::clone(opened),
            seed: cluster.seed().0,
        }
    }

    /// `replaced` is the content of the file that will be overwritten. It keeps its own values.
    /// `folder` is the one that the file goes to, if that is on a disk.
    #[must_use]
    pub fn apply(
        &self,
        path: &str,
        content: &[u8],
        replaced: &[u8],
        folder: Option<&SaveFolder>,
    ) -> OutgoingFile {
        let path = path.to_owned();
        // A replacement would corrupt a binary file, such as a packaged chart.
        let Ok(text) = str::from_utf8(content) else {
            let content = content.to_vec();
            return OutgoingFile { path, content, has_placeholders: false, has_copies: false };
        };

        let is_scenario = is_lesson(content);
        let referring = folder
            .filter(|_| is_scenario)
            .and_then(|folder| referring::rewrite(text, &self.opened, folder, self.seed));
        let mut known = String::from_utf8_lossy(replaced).into_owned();
        // A Secret may have a value such as `production`, which must stay in a path.
        for named in referring.iter().flat_map(|referring| &referring.paths) {
            known.extend(["\n", named]);
        }

        let text = referring.as_ref().map_or(text, |referring| &referring.text);
        let filtered = self.secrets.remove_from(text, &known);
        OutgoingFile {
            path,
            has_placeholders: filtered != text,
            has_copies: is_scenario && referring.is_none() && self.has_other_sources(),
            content: filtered.into_bytes(),
        }
    }

    /// Whether the cluster may have been built from more than a built-in scenario or a single file.
    fn has_other_sources(&self) -> bool {
        let opened = &self.opened;
        if references::has_folder(opened) {
            return !references::paths(opened).is_empty();
        }
        let is_one_file = is_stepless(opened) && authored_text(opened).is_some();
        !is_one_file && catalog::text_of(opened.name()).is_none()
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

    /// Whether it is an experiment that contains the user's files instead of referring to them.
    #[must_use]
    pub fn has_copies(&self) -> bool {
        self.has_copies
    }
}
