//! The folder of `--files` on the disk. Nothing outside it is copied or written.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use podlab_scenario::own_files::gitignore::Rules;
use podlab_scenario::own_files::{self, Files, OwnFiles};
use podlab_tui::app::computer::OwnFolder;

use super::disk_folder::{self, Visits};
use super::failure::{Failure, warn};
use super::files::{read_file, replace};
use super::git_rules;

/// Which files are left out.
#[derive(Clone, Copy)]
pub(super) enum Ignored {
    ByGit,
    /// Only by the `.gitignore` files inside the folder. `podlab check rendered/` has to see
    /// generated manifests, and stores nothing.
    ByOwnRules,
}

pub(super) struct DiskFolder {
    name: String,
    /// Without links.
    pub(super) root: PathBuf,
    ignored: Ignored,
    /// The last reading, and the paths that it has looked at.
    files: Result<Files, String>,
    visits: Visits,
}

impl DiskFolder {
    pub(super) fn open(path: &Path) -> Result<Self, Failure> {
        Self::open_without(path, Ignored::ByGit)
    }

    /// Warns of the files that cannot be read.
    pub(super) fn open_without(path: &Path, ignored: Ignored) -> Result<Self, Failure> {
        let visits = Visits::default();
        let OwnFiles { files, unreadable } = read(path, ignored, &visits)?;
        for error in unreadable {
            warn(format_args!("left out {error}"));
        }
        Ok(Self {
            name: path.display().to_string(),
            root: path.canonicalize()?,
            ignored,
            files: Ok(files),
            visits,
        })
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
            None => Err(io::Error::other("a link leads out of the folder, or into .git")),
        }
    }

    fn message(&self, path: &str, error: &io::Error) -> String {
        format!("{}: {error}", Path::new(&self.name).join(path).display())
    }
}

fn read(path: &Path, ignored: Ignored, visits: &Visits) -> Result<OwnFiles, Failure> {
    let folder = disk_folder::open_with(path, Some(visits.clone()))?;
    let inherited = match ignored {
        Ignored::ByGit => git_rules::inherited(&path.canonicalize()?, visits)?,
        Ignored::ByOwnRules => Rules::default(),
    };
    own_files::read_with(&folder, inherited).map_err(Failure::input)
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
            let reading = read(Path::new(&self.name), self.ignored, &self.visits);
            self.files = reading.map(|own| own.files).map_err(|error| error.to_string());
        }
        self.files.as_ref().map_err(Clone::clone)
    }

    fn read(&self, path: &str) -> Result<Option<Vec<u8>>, String> {
        let content = self.locate(path).and_then(|real| match real.metadata() {
            Ok(metadata) if metadata.is_file() => read_file(&real).map(Some),
            Ok(_) => Err(io::Error::other("it is not an ordinary file")),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        });
        content.map_err(|error| self.message(path, &error))
    }

    fn write(&mut self, path: &str, content: &[u8]) -> Result<(), String> {
        let written = self.locate(path).and_then(|real| {
            if path.ends_with('/') {
                return fs::create_dir_all(real);
            }
            fs::create_dir_all(real.parent().expect("it is in the folder"))?;
            replace(&real, content)
        });
        written.map_err(|error| self.message(path, &error))
    }
}
