//! The folder of `--files` on the disk. Nothing outside it is copied or written.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::model::folder::OwnFolder;
use podlab_app::outgoing::OutgoingFile;
use podlab_import::as_written;
use podlab_lab::referring::SaveFolder;
use podlab_scenario::Language;
use podlab_scenario::folder::FolderError;
use podlab_scenario::own_files::gitignore::Rules;
use podlab_scenario::own_files::{self, Files, OwnFiles};

use super::disk_folder::{self, Visits};
use super::failure::{Failure, warn};
use super::files::{read_file, replace};
use super::git_rules;

/// Which files are read.
pub(super) enum Selection {
    NotIgnored,
    /// Also what kubectl and helm would read for the folder at this path, such as an ignored `.env`.
    /// It is only for sessions that are not stored.
    WithManifestsOf(String),
}

pub(super) struct DiskFolder {
    name: String,
    /// Without links.
    pub(super) root: PathBuf,
    selection: Selection,
    /// The last reading, and the paths that it has looked at.
    own: OwnFiles,
    error: Option<String>,
    visits: Visits,
}

impl DiskFolder {
    pub(super) fn open(path: &Path) -> Result<Self, Failure> {
        Self::open_with(path, Selection::NotIgnored)
    }

    /// Warns of the files that are left out.
    pub(super) fn open_with(path: &Path, selection: Selection) -> Result<Self, Failure> {
        let visits = Visits::default();
        let own = read(path, &selection, &visits)?;
        let (name, root) = (path.display().to_string(), path.canonicalize()?);
        let folder = Self { name, root, selection, own, error: None, visits };
        folder.omissions(&Locale::new(Language::English)).iter().for_each(warn);
        Ok(folder)
    }

    /// A file that is left out now stays as it was last read, since the learner has not removed it.
    fn take_reading(&mut self, mut own: OwnFiles) {
        for (path, content) in &self.own.files {
            let is_unreadable = |error: &FolderError| Path::new(&error.path).ends_with(path);
            if own.too_large.contains(path) || own.unreadable.iter().any(is_unreadable) {
                own.files.entry(path.clone()).or_insert_with(|| Arc::clone(content));
            }
        }
        self.own = own;
    }

    /// Where a path is behind all links. The part of it that exists has to be in the folder.
    fn locate(&self, path: &str) -> io::Result<PathBuf> {
        let mut real = self.root.clone();
        for name in path.split_terminator('/') {
            real.push(name);
            if real.symlink_metadata().is_ok() {
                real = real.canonicalize()?;
            }
        }

        let inner = real.strip_prefix(&self.root).ok();
        match inner.filter(|inner| inner.iter().all(|name| !name.eq_ignore_ascii_case(".git"))) {
            Some(_) => Ok(real),
            None => Err(io::Error::other("a symlink points outside the folder, or into .git")),
        }
    }

    fn message(&self, path: &str, error: &io::Error) -> String {
        format!("{}: {error}", Path::new(&self.name).join(path).display())
    }
}

fn read(path: &Path, selection: &Selection, visits: &Visits) -> Result<OwnFiles, Failure> {
    let folder = disk_folder::open_with(path, Some(visits.clone()))?;
    let Selection::WithManifestsOf(part) = selection else {
        let inherited = git_rules::inherited(&path.canonicalize()?, visits)?;
        return own_files::read_with(&folder, inherited).map_err(Failure::input);
    };

    // The manifests are enough where the whole repository is too large, and a warning says so.
    let mut own =
        own_files::read_with(&folder, Rules::default()).unwrap_or_else(|error| OwnFiles {
            unreadable: vec![FolderError {
                path: "everything in the folder except the manifests".to_owned(),
                ..error
            }],
            ..OwnFiles::default()
        });

    let manifests = as_written::read(&folder, part).map_err(Failure::input)?;
    own.files.extend(manifests.files);
    for error in manifests.unreadable {
        if !own.unreadable.contains(&error) {
            own.unreadable.push(error);
        }
    }
    Ok(own)
}

impl OwnFolder for DiskFolder {
    fn name(&self) -> &str {
        &self.name
    }

    fn files(&mut self) -> Result<&Files, String> {
        // A folder that is gone leaves no visits.
        let seen = self.visits.then();
        if seen.is_empty() || seen != self.visits.now() {
            self.visits = Visits::default();
            let reading = read(Path::new(&self.name), &self.selection, &self.visits);
            self.error = reading.map(|own| self.take_reading(own)).err().map(|it| it.to_string());
        }
        self.error.clone().map_or(Ok(&self.own.files), Err)
    }

    fn omissions(&self, locale: &Locale) -> Vec<String> {
        let OwnFiles { unreadable, too_large, is_all_ignored, .. } = &self.own;
        let files = too_large.join(", ");
        let values = [("files", &*files), ("folder", &self.name)];

        let mut texts = Vec::new();
        texts.extend(is_all_ignored.then(|| locale.sentence("files-all-ignored", &values)));
        texts.extend((!too_large.is_empty()).then(|| locale.sentence("files-skipped", &values)));
        texts.extend(
            unreadable
                .iter()
                .map(|error| locale.sentence("files-unreadable", &[("error", &error.to_string())])),
        );
        texts
    }

    fn read(&self, path: &str) -> Result<Option<Vec<u8>>, String> {
        let content = self.locate(path).and_then(|real| match real.metadata() {
            Ok(metadata) if metadata.is_file() => read_file(&real).map(Some),
            Ok(_) => Err(io::Error::other("it is not a regular file")),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        });
        content.map_err(|error| self.message(path, &error))
    }

    fn write(&mut self, file: &OutgoingFile) -> Result<(), String> {
        let path = file.path();
        let written = self.locate(path).and_then(|real| {
            if path.ends_with('/') {
                return fs::create_dir_all(real);
            }
            fs::create_dir_all(real.parent().expect("it is in the folder"))?;
            replace(&real, file.content())
        });
        written.map_err(|error| self.message(path, &error))
    }

    fn folder_of(&self, path: &str) -> Option<SaveFolder> {
        disk_folder::open_for_saving(self.locate(path).ok()?.parent()?)
    }
}
