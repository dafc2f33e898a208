//! Which files make up the kubeconfig of a process, and which of them gets a change.
//!
//! Source: `client-go/tools/clientcmd/loader.go`, `config.go`.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::{SortedMap, SortedSet};

use super::document::{Document, Entry, Section};
use super::error::{ConfigError, FileError};

/// The machine on which a client runs. Paths may be relative to its working directory.
pub trait Host {
    /// The working directory.
    fn folder(&self) -> String;

    fn variable(&self, name: &str) -> Option<String>;

    /// # Errors
    /// If the process cannot read the file.
    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError>;

    /// # Errors
    /// If the process could not write the file, or make the folders above it.
    fn check_writable(&mut self, path: &str) -> Result<(), FileError>;
}

/// `--kubeconfig`, or else the list in `$KUBECONFIG`, or else `~/.kube/config`.
fn precedence(host: &dyn Host, explicit: &str) -> Vec<String> {
    if !explicit.is_empty() {
        return vec![explicit.to_owned()];
    }

    let listed = host.variable("KUBECONFIG").unwrap_or_default();
    if listed.is_empty() {
        let home = host.variable("HOME").filter(|home| !home.is_empty());
        return vec![crate::workspace::join(home.as_deref().unwrap_or("."), ".kube/config")];
    }

    let mut seen = SortedSet::new();
    let paths = listed.split(':').filter(|path| !path.is_empty() && seen.insert(*path));
    paths.map(str::to_owned).collect()
}

/// The file that `$KUBERC` names, or else `~/.kube/kuberc` if it exists. Source: `LoadKuberc`.
pub(super) fn kuberc(host: &mut dyn Host) -> Option<String> {
    if let Some(named) = host.variable("KUBERC").filter(|named| !named.is_empty()) {
        return (named != "off").then_some(named);
    }
    let path = crate::workspace::join(&host.variable("HOME")?, ".kube/kuberc");
    host.read(&path).is_ok().then_some(path)
}

/// The files that exist, each with its path.
fn read_all(host: &mut dyn Host, paths: &[String]) -> Result<Vec<(String, Document)>, ConfigError> {
    let mut documents = Vec::new();
    let mut errors = Vec::new();
    for path in paths {
        let parsed = match host.read(path) {
            Ok(bytes) => Document::parse(path, &bytes),
            Err(FileError::NotFound) => continue,
            Err(error) => Err(error.on_reading(path)),
        };
        match parsed {
            Ok(document) => documents.push((path.clone(), document)),
            Err(error) => errors.push(format!("error loading config file \"{path}\": {error}")),
        }
    }
    if errors.is_empty() { Ok(documents) } else { Err(ConfigError::Unreadable(errors)) }
}

/// A command runs without a pause, so nobody can see its own lock, and none is made.
fn lock_error(host: &mut dyn Host, path: &str) -> Option<String> {
    let lock = format!("{path}.lock");
    match host.read(&lock) {
        Ok(_) | Err(FileError::IsDirectory) => Some(format!("open {lock}: file exists")),
        Err(_) => host.check_writable(&lock).err().map(|error| format!("open {lock}: {error}")),
    }
}

/// The merged kubeconfig, for a client.
pub(super) fn merged(host: &mut dyn Host, explicit: &str) -> Result<Document, ConfigError> {
    let paths = precedence(host, explicit);
    let mut documents = read_all(host, &paths)?.into_iter().map(|(_, document)| document);
    let mut merged = match documents.next() {
        Some(first) => first,
        None if explicit.is_empty() => Document::default(),
        None => {
            return Err(ConfigError::Other(format!("stat {explicit}: {}", FileError::NotFound)));
        }
    };

    documents.for_each(|later| merged.merge(later));
    Ok(merged)
}

/// All that `kubectl config` needs of a machine. It is read when the command starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Files {
    pub(crate) merged: Document,
    /// The working directory.
    pub(crate) folder: String,
    /// Whether `--kubeconfig` named the file.
    pub(crate) is_explicit: bool,
    /// The value of `--context`.
    pub(crate) context: String,
    /// The file that gets what is new: the first that exists, or else the last.
    pub(crate) default_file: String,
    existing: Vec<(String, Document)>,
    unwritable: SortedMap<String, FileError>,
    /// Why one of the files cannot be locked, which every change does to all of them.
    lock_error: Option<String>,
    /// The files that entries and flags name, by absolute path.
    contents: SortedMap<String, Result<Arc<Vec<u8>>, FileError>>,
}

/// How the paths in a changed entry are written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Paths {
    AsTheyAre,
    /// Relative to the folder of the kubeconfig, if they are below it.
    Relative,
}

impl Files {
    /// `named` are the paths that the command's flags name.
    pub(super) fn read(
        host: &mut dyn Host,
        explicit: &str,
        context: &str,
        named: &[&str],
    ) -> Result<Self, ConfigError> {
        let paths = precedence(host, explicit);
        let existing = read_all(host, &paths)?;
        let default_file = existing.first().map(|(path, _)| path).or(paths.last());
        let mut files = Self {
            merged: Document::default(),
            folder: host.folder(),
            is_explicit: !explicit.is_empty(),
            context: context.to_owned(),
            default_file: default_file.cloned().unwrap_or_default(),
            existing,
            unwritable: SortedMap::new(),
            lock_error: paths.iter().find_map(|path| lock_error(host, path)),
            contents: SortedMap::new(),
        };

        for (_, document) in &files.existing {
            files.merged.merge(document.clone());
        }
        for path in paths {
            if let Err(error) = host.check_writable(&path) {
                files.unwritable.insert(path, error);
            }
        }

        let mut wanted: Vec<String> = named.iter().map(|path| files.absolute(path)).collect();
        for section in Section::ALL {
            for (_, entry) in files.merged.entries(section) {
                let keys = section.path_keys().iter().filter(|key| entry.has(key));
                wanted.extend(keys.map(|key| entry.absolute_path(key, &files.folder)));
            }
        }
        for path in wanted {
            let content = host.read(&path);
            files.contents.insert(path, content);
        }
        Ok(files)
    }

    pub(crate) fn absolute(&self, path: &str) -> String {
        crate::workspace::join(&self.folder, path)
    }

    /// A file that an entry or a flag names.
    pub(crate) fn content(&self, path: &str) -> Result<&[u8], &FileError> {
        let content = self.contents.get(&self.absolute(path)).expect("all such files were read");
        content.as_ref().map(|bytes| bytes.as_slice())
    }

    /// The files that have to be written, with their texts, for the merged kubeconfig to be `new`.
    pub(crate) fn changes(
        &self,
        new: &Document,
        paths: Paths,
    ) -> Result<Vec<(String, String)>, ConfigError> {
        if let Some(error) = &self.lock_error {
            return Err(ConfigError::Other(error.clone()));
        }

        let mut changed = ChangedFiles { files: self, documents: SortedMap::new() };
        let old = &self.merged;

        if new.current != old.current {
            // It is unset where it was set, since an earlier file without one would not hide it.
            let setter = self.existing.iter().find(|(_, document)| !document.current.is_empty());
            let file = setter.filter(|_| new.current.is_empty()).map(|(path, _)| path.as_str());
            changed.document(file).current.clone_from(&new.current);
        }

        let preferences = new.others.get("preferences");
        if preferences != old.others.get("preferences") {
            let value = preferences.cloned().unwrap_or_default();
            changed.document(None).others.insert("preferences".to_owned(), value);
        }

        for section in Section::ALL {
            for (name, entry) in new.entries(section) {
                let mut entry = entry.clone();
                section.shape().normalize(&mut entry.fields);
                if old.entries(section).get(name) != Some(&entry) {
                    changed.put(section, name, entry, paths);
                }
            }

            for (name, entry) in old.entries(section) {
                if !new.entries(section).contains_key(name) {
                    changed.document(entry.origin.as_deref()).entries_mut(section).remove(name);
                }
            }
        }
        changed.into_texts()
    }
}

struct ChangedFiles<'f> {
    files: &'f Files,
    documents: SortedMap<String, Document>,
}

impl ChangedFiles<'_> {
    /// `None` is the default file.
    fn document(&mut self, file: Option<&str>) -> &mut Document {
        let Files { default_file, existing, .. } = self.files;
        let file = file.unwrap_or(default_file);
        self.documents.entry(file.to_owned()).or_insert_with(|| {
            let found = existing.iter().find(|(path, _)| path == file);
            found.map(|(_, document)| document.clone()).unwrap_or_default()
        })
    }

    fn put(&mut self, section: Section, name: &str, mut entry: Entry, paths: Paths) {
        let Files { default_file, folder, .. } = self.files;
        let file = Arc::clone(entry.origin.get_or_insert_with(|| default_file.as_str().into()));

        if paths == Paths::Relative {
            let base = entry.base(folder);
            for key in section.path_keys() {
                if entry.has(key) {
                    entry.set(key, &relative_to(&base, entry.text(key)));
                }
            }
            // A command without a slash is looked for in `$PATH`.
            if let Some(Value::String(command)) =
                entry.fields.get_mut("exec").and_then(|exec| exec.get_mut("command"))
                && command.contains('/')
            {
                *command = relative_to(&base, command);
            }
        }
        self.document(Some(&file)).entries_mut(section).insert(name.to_owned(), entry);
    }

    fn into_texts(self) -> Result<Vec<(String, String)>, ConfigError> {
        let mut texts = Vec::new();
        for (path, document) in self.documents {
            if let Some(error) = self.files.unwritable.get(&path) {
                return Err(ConfigError::Other(format!("open {path}: {error}")));
            }
            texts.push((path, document.to_text()));
        }
        Ok(texts)
    }
}

/// Absolute, unless it is in the folder `base`.
fn relative_to(base: &str, path: &str) -> String {
    let absolute = crate::workspace::join(base, path);
    if absolute == base {
        return ".".to_owned();
    }
    let prefix = format!("{}/", base.trim_end_matches('/'));
    absolute.trim_prefix(&prefix).to_owned()
}
