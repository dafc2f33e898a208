//! The kubeconfig of a served cluster, which lasts as long as the cluster: a file of its own, or
//! entries in one of the user's.
//!
//! While podlab has entries in a file `config`, only its owner can read it, and hidden files stand
//! beside it. `.config.podlab-original` is the file as it was, since writing YAML anew loses comments
//! and layout, and the empty `.config.podlab-permissions` has its permissions. `.config.podlab-ID`
//! is held by the podlab that marks its entries with that ID: if nobody holds it, they are left over
//! from one that was killed.

mod document;
mod lock;

use std::fs::{self, Permissions};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use podlab_class_server::secret::random_code;
use podlab_wire::kubeconfig::write as write_private;

use super::cleanup::Cleanup;
use super::held_file::HeldFile;
use super::{environment, files};
use document::Document;
use lock::Lock;

const ID_LENGTH: usize = 12;
/// No ID can be mistaken for these two: IDs have another length.
const ORIGINAL: &str = "original";
const PERMISSIONS: &str = "permissions";

/// Dropping it takes the cluster out of the file.
pub(crate) struct Kubeconfig {
    pub path: PathBuf,
    removal: Cleanup,
}

impl Kubeconfig {
    /// Writes `text` into a new folder, whose name nobody can know beforehand.
    pub(crate) fn temporary(text: &str) -> Result<Self> {
        let parent = environment::runtime_folder();
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let folder = fs::create_dir_all(&parent)
            .and_then(|()| builder.prefix("podlab-").tempdir_in(&parent));
        let folder = folder.with_context(|| format!("cannot write to {}", parent.display()))?;

        let path = folder.path().join("kubeconfig");
        write_private(&path, text).with_context(|| format!("cannot write {}", path.display()))?;

        let written = path.clone();
        let folder = folder.keep();
        let removal = Cleanup::new(move || {
            // The folder stays if the user has put something into it.
            drop(fs::remove_file(written));
            drop(fs::remove_dir(folder));
            Ok(())
        });
        Ok(Self { path, removal })
    }

    /// Adds the cluster, user and context of `text` to a file, and makes that context the current
    /// one. After an error the file is as it was.
    pub(crate) fn merged(path: &Path, text: &str) -> Result<Self> {
        let file = SharedFile { named: path.to_owned(), real: files::link_target(path) };
        let id = random_code(ID_LENGTH);

        let sign_of_life =
            file.add(&id, text).with_context(|| format!("{} was not changed", path.display()))?;
        let removal = Cleanup::new(move || {
            drop(sign_of_life);
            let removed = file.remove(&id);
            drop(fs::remove_file(file.beside(&id)));
            removed.with_context(|| {
                let path = file.named.display();
                format!(
                    "podlab's entries remain in {path} until the next `podlab serve --kubeconfig \
                    {path}` exits"
                )
            })
        });
        Ok(Self { path: path.to_owned(), removal })
    }

    pub(crate) fn remove(self) -> Result<()> {
        self.removal.run()
    }
}

/// A kubeconfig that kubectl and other podlabs write too.
struct SharedFile {
    named: PathBuf,
    /// Behind all links.
    real: PathBuf,
}

impl SharedFile {
    /// The path of a hidden file next to the kubeconfig.
    fn beside(&self, suffix: &str) -> PathBuf {
        let name = self.real.file_name().unwrap_or_default().display();
        self.real.with_file_name(format!(".{name}.podlab-{suffix}"))
    }

    /// kubectl locks the name that it was given, which may be either.
    fn lock(&self) -> Result<(Lock, Option<Lock>)> {
        let real = Lock::take(&self.real)?;
        let named = self.named.is_symlink().then(|| Lock::take(&self.named)).transpose()?;
        Ok((real, named))
    }

    fn add(&self, id: &str, own_text: &str) -> Result<Option<HeldFile>> {
        ensure!(self.real.is_file() || !self.real.exists(), "it is not a regular file");
        fs::create_dir_all(files::folder_of(&self.real))?;
        let _lock = self.lock()?;

        let text = read_if_present(&self.real)?;
        let mut document = Document::parse(text.as_deref().unwrap_or_default())?;
        let is_first = document.owners().is_empty();
        let killed = self.remove_leftovers(&mut document);
        document.add(id, own_text)?;

        let written = self.write_with_podlab(id, &document, text.as_deref(), is_first);
        if written.is_ok() {
            self.remove_beside(&killed);
        } else {
            self.remove_beside(&[id.to_owned()]);
            if is_first {
                self.remove_beside(&[ORIGINAL, PERMISSIONS].map(str::to_owned));
            }
        }
        written
    }

    /// Returns the held file that shows others that this podlab is alive. The first podlab also
    /// keeps the `old_text` as the original.
    fn write_with_podlab(
        &self,
        id: &str,
        document: &Document,
        old_text: Option<&str>,
        is_first: bool,
    ) -> Result<Option<HeldFile>> {
        if is_first {
            self.remove_beside(&[ORIGINAL, PERMISSIONS].map(str::to_owned));
            if let Some(text) = old_text {
                write_private(&self.beside(ORIGINAL), text)?;
                fs::File::create_new(self.beside(PERMISSIONS))?
                    .set_permissions(self.real.metadata()?.permissions())?;
            }
        }

        fs::File::create_new(self.beside(id))?;
        let sign_of_life = HeldFile::open(&self.beside(id))?;
        self.write(&document.text())?;
        Ok(sign_of_life)
    }

    fn remove(&self, id: &str) -> Result<()> {
        // The user has removed the whole folder.
        if !files::folder_of(&self.real).exists() {
            return Ok(());
        }
        let _lock = self.lock()?;
        let text = read_if_present(&self.real)?;
        let mut document = Document::parse(text.as_deref().unwrap_or_default())?;

        let has_entries = !document.owners().is_empty();
        document.remove(id);
        let mut unneeded = self.remove_leftovers(&mut document);

        if !document.owners().is_empty() {
            self.write(&document.text())?;
        } else {
            if has_entries {
                self.write_without_podlab(&document)?;
            }
            self.restore_permissions()?;
            unneeded.extend([ORIGINAL, PERMISSIONS].map(str::to_owned));
        }
        self.remove_beside(&unneeded);
        Ok(())
    }

    /// Brings back the original, if it says the same as `document`.
    fn write_without_podlab(&self, document: &Document) -> Result<()> {
        match read_if_present(&self.beside(ORIGINAL))? {
            Some(original)
                if Document::parse(&original)
                    .is_ok_and(|original| original.says_the_same(document)) =>
            {
                self.write(&original)
            }
            // There was no file before podlab, and nobody else has added anything.
            None if document.is_empty() => Ok(fs::remove_file(&self.real)?),
            _ => self.write(&document.text()),
        }
    }

    fn restore_permissions(&self) -> Result<()> {
        let restored = self
            .beside(PERMISSIONS)
            .metadata()
            .and_then(|kept| fs::set_permissions(&self.real, kept.permissions()));
        match restored {
            // There was no file before podlab, or the user has removed it.
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            restored => Ok(restored?),
        }
    }

    /// Removes the entries of podlabs that were killed; returns their IDs.
    fn remove_leftovers(&self, document: &mut Document) -> Vec<String> {
        let mut killed = document.owners();
        // If the file can be held, its podlab no longer does.
        killed.retain(|id| match HeldFile::open(&self.beside(id)) {
            Ok(held) => held.is_some_and(|held| held.is_exclusive),
            Err(error) => error.kind() == ErrorKind::NotFound,
        });

        for id in &killed {
            document.remove(id);
        }
        killed
    }

    /// What cannot be removed does no harm.
    fn remove_beside(&self, suffixes: &[String]) {
        for suffix in suffixes {
            drop(fs::remove_file(self.beside(suffix)));
        }
    }

    /// The file is private afterwards.
    fn write(&self, text: &str) -> Result<()> {
        // On Windows a replaced file would get the rights of its folder.
        if self.real.exists() && !cfg!(windows) {
            return Ok(files::replace_with(&self.real, text.as_bytes(), for_owner_only)?);
        }
        Ok(write_private(&self.real, text)?)
    }
}

#[cfg(unix)]
fn for_owner_only(permissions: Permissions) -> Permissions {
    use std::os::unix::fs::PermissionsExt;

    Permissions::from_mode(permissions.mode() & 0o700)
}

#[cfg(not(unix))]
fn for_owner_only(permissions: Permissions) -> Permissions {
    permissions
}

fn read_if_present(path: &Path) -> Result<Option<String>> {
    match fs::read_to_string(path) {
        Ok(text) => Ok(Some(text)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error.into()),
    }
}
