//! The learner's files as a map of texts, which [`Input::Kubectl`] and attempts of version 1 have.
//!
//! The shell knows only the workstation's files, so changes of the map are copied there.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_cluster::Input;
use podlab_kubectl::file_content;

use super::session::Session;

impl Session {
    #[must_use]
    pub fn files(&self) -> &BTreeMap<String, String> {
        &self.files
    }

    pub fn write_file(&mut self, name: &str, text: &str) {
        Arc::make_mut(&mut self.files).insert(name.to_owned(), text.to_owned());
    }

    /// Journals a write of each file that has changed since the workstation last got it.
    pub(super) fn copy_files_to_workstation(&mut self) {
        if Arc::ptr_eq(&self.files, &self.copied_files) {
            return;
        }
        self.copied_files = Arc::clone(&self.files);

        for (name, text) in Arc::clone(&self.files).iter() {
            let bytes = file_content::bytes(text);
            if self.last_copy(name) != Some(&bytes) {
                self.submit(Input::WriteFile { name: name.clone(), bytes: bytes.into_owned() });
            }
        }
    }

    /// What the workstation was given under this name, whatever the learner has made of it there.
    fn last_copy(&self, wanted: &str) -> Option<&[u8]> {
        let written = self.journal.entries().iter().rev().find_map(|entry| match &entry.input {
            Input::WriteFile { name, bytes } if name == wanted => Some(bytes.as_slice()),
            _ => None,
        });
        written.or_else(|| self.scenario.files().get(wanted).map(String::as_bytes))
    }
}
