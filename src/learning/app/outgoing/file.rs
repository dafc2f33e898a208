//! Files on their way from the app to the user's computer.
//!
//! Everything that writes such a file takes an [`OutgoingFile`], which only [`FileCheck`] can
//! create. A new way to save therefore cannot skip the check.

use podlab_cluster::Input;
use podlab_lab::referring::{self, SaveFolder};
use podlab_model::yaml;
use podlab_scenario::bundle::references;
use podlab_scenario::catalog;
use podlab_scenario::experiment::{COPIED_HEADING, is_experiment};
use podlab_session::Session;
use podlab_session::past::Past;
use podlab_session::recording::typed_lines;

use super::Consent;
use crate::outcome::report_file::Page;
use crate::private_values::parts::documents_in;
use crate::private_values::search::has_words;
use crate::private_values::{Material, PrivateValues, own_files};
use crate::state::lab::draft;
use crate::state::origin::Origin;

const PLACEHOLDER_HEADING: &str = "\
# Values that may be private have been replaced with placeholders. If a program needs a real one,
# remove that object here, and name your own file for it in `spec.manifests`.
";

#[derive(Clone)]
pub struct OutgoingFile {
    path: String,
    content: Vec<u8>,
    has_placeholders: bool,
}

/// A file of the simulated home folder that is about to be saved.
pub struct HomeFile<'f> {
    /// Its path in the home folder.
    pub source: &'f str,
    /// Its path in the destination.
    pub path: &'f str,
    pub content: &'f [u8],
    /// The content of the file at `source` on the computer, if there is one.
    pub original: Vec<u8>,
    /// The folder that it goes to, if that is on a disk.
    pub folder: Option<SaveFolder>,
}

/// Keeps what a session took from other files, such as a git-ignored `.env`, out of saved files.
pub struct FileCheck<'s> {
    origin: &'s Origin,
    session: &'s Session,
}

impl<'s> FileCheck<'s> {
    #[must_use]
    pub fn new(origin: &'s Origin, session: &'s Session) -> Self {
        Self { origin, session }
    }

    /// A page has hidden the private values in each of its texts.
    #[must_use]
    pub(crate) fn report(path: &str, page: Page<'_>) -> OutgoingFile {
        OutgoingFile::unchanged(path, page.into_file(None).as_bytes())
    }

    /// For an experiment that podlab has written from the session. `folder` is the one that the file
    /// goes to, if that is on a disk.
    #[must_use]
    pub fn recorded_experiment(
        &self,
        path: &str,
        text: &str,
        folder: Option<&SaveFolder>,
    ) -> OutgoingFile {
        let mut material = Material::in_text(text);
        material.add_cluster(self.session.cluster());
        self.experiment(path, text, folder, material)
    }

    /// For the open experiment, as the user has edited it. What they have added stays.
    #[must_use]
    pub(crate) fn edited_experiment(
        &self,
        path: &str,
        text: &str,
        folder: Option<&SaveFolder>,
    ) -> OutgoingFile {
        self.experiment(path, text, folder, Material::default())
    }

    /// For a file of the home folder. Returns `None` if it has credentials from other files, and the
    /// user has not agreed to that.
    #[must_use]
    pub fn home_file(&self, file: &HomeFile<'_>, consent: Consent) -> Option<OutgoingFile> {
        let HomeFile { source, path, content, original, folder } = file;
        let text = String::from_utf8_lossy(content);
        if *source == draft::FILE && is_experiment(self.session.scenario()) {
            return Some(self.edited_experiment(path, &text, folder.as_ref()));
        }

        let original = String::from_utf8_lossy(original);
        let needs_consent = consent == Consent::NotGiven
            && text != original
            && self.has_other_sources()
            && self.foreign_credentials(&original).are_in(&text);
        (!needs_consent).then(|| OutgoingFile::unchanged(path, content))
    }

    fn experiment(
        &self,
        path: &str,
        copy: &str,
        folder: Option<&SaveFolder>,
        mut material: Material,
    ) -> OutgoingFile {
        let seed = self.session.cluster().seed().0;
        let referring =
            folder.and_then(|folder| referring::rewrite(copy, &self.origin.opened, folder, seed));
        let text = referring.as_ref().map_or(copy, |referring| &referring.text);

        // A value such as `production` must stay in a path.
        let paths = referring.iter().flat_map(|referring| &referring.paths).map(String::as_str);
        let public = Vec::from_iter(paths.chain([self.own_text()])).join("\n");
        let typed = typed_lines(self.session).join("\n");
        let has_other_sources = self.has_other_sources();

        material.add(self.played());
        let own = Material::in_text(self.own_text());
        let mut private = PrivateValues::new(material.without_commands(), own, &public, &|it| {
            let is_users_word = has_words(&public, &it.value) || has_words(&typed, &it.value);
            it.is_credential || has_other_sources && !is_users_word
        });

        match with_placeholders(text, &mut private) {
            Some(text) => OutgoingFile {
                has_placeholders: true,
                ..OutgoingFile::unchanged(path, text.as_bytes())
            },
            None => OutgoingFile::unchanged(path, text.as_bytes()),
        }
    }

    /// The credentials that the scenario has from other files than its own, and `known` lacks.
    fn foreign_credentials(&self, known: &str) -> PrivateValues {
        let mut material = self.played();
        // A sandbox applies its files with commands.
        material.add_cluster(Past::at_arrival(self.session).cluster());

        let own = Material::in_text(self.own_text());
        PrivateValues::new(material.without_commands(), own, self.own_text(), &|withheld| {
            withheld.is_credential && !known.contains(&withheld.value)
        })
    }

    fn played(&self) -> Material {
        let Origin { opened, first_played } = self.origin;
        let mut material = Material::in_scenario(opened, &[]);
        if first_played.text != opened.text {
            material.add(Material::in_scenario(first_played, &[]));
        }
        material
    }

    /// The scenario's own file, whose values are its author's to pass on.
    fn own_text(&self) -> &str {
        let opened = &self.origin.opened;
        match references::own_text(opened) {
            Some(text) => text,
            // Without the file, any of its values may have come from another one.
            None if is_experiment(opened) => catalog::text_of(opened.name()).unwrap_or_default(),
            // The values in a lesson of a class are teaching material.
            None => &opened.text,
        }
    }

    /// Whether the cluster may have objects from more than the scenario's own file and the keyboard.
    fn has_other_sources(&self) -> bool {
        let mut inputs = self.session.learner_inputs();
        !references::paths(&self.origin.opened).is_empty()
            || self.own_text().is_empty()
            || own_files(self.session).next().is_some()
            || inputs.any(|entry| matches!(entry.input, Input::Api { .. }))
    }
}

/// Returns `None` if the text has no private value.
fn with_placeholders(text: &str, private: &mut PrivateValues) -> Option<String> {
    let Some(written) = documents_in(text) else {
        // The user's edit has a syntax error, and is saved to be corrected.
        return private.are_in(text).then(|| private.with_placeholders(text));
    };

    let mut documents = written.clone();
    private.replace_in(&mut documents);
    let text = text.replacen(COPIED_HEADING, "", 1);
    let comments = String::from_iter(text.split_inclusive('\n').filter(|it| it.starts_with('#')));
    if documents == written && !private.are_in(&comments) {
        return None;
    }

    let comments = private.with_placeholders(&comments);
    let documents = Vec::from_iter(documents.iter().map(yaml::write)).join("---\n");
    let line_end = if comments.is_empty() || comments.ends_with('\n') { "" } else { "\n" };
    Some(format!("{PLACEHOLDER_HEADING}{comments}{line_end}{documents}"))
}

impl OutgoingFile {
    fn unchanged(path: &str, content: &[u8]) -> Self {
        Self { path: path.to_owned(), content: content.to_vec(), has_placeholders: false }
    }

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
