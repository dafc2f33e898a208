//! Reads of a repository what kubectl and helm would read, even if git ignores it, and nothing else.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::SortedSet;
use podlab_kubectl::workspace::{self, Reading};
use podlab_model::limits::BUNDLE_BYTES;
use podlab_scenario::folder::{self, EntryKind, Folder, FolderError, FolderProblem};
use podlab_scenario::own_files::Files;
use podlab_scenario::own_files::gitignore::{self, Rules};
use podlab_scenario::walk::{self, Listing, Walk};

use super::object::{decoded, documents, is_for_kubectl};
use crate::json::{self, text};
use crate::read::{KUSTOMIZATION_FILES, is_manifest};

pub(super) const CHART_FILE: &str = "Chart.yaml";
/// The manifests in these are other people's, or broken on purpose.
const FOREIGN_FOLDERS: [&str; 3] = ["vendor", "testdata", "fixtures"];
/// An ignored folder is searched if its path has one of these. It may hold the Secrets, or have the
/// name of a program that is ignored.
const WORDS_OF_DEPLOYING: [&str; 7] =
    ["k8s", "kube", "kustom", "helm", "chart", "manifest", "deploy"];
/// No other hidden folder is searched.
const HIDDEN_FOLDERS: [&str; 4] = [".k8s", ".kubernetes", ".helm", ".deploy"];

#[derive(Default)]
pub struct Manifests {
    pub files: Files,
    /// The paths of the manifests, kustomization files and `Chart.yaml`s that the search has found.
    pub(super) found: SortedSet<String>,
    /// Whether something above the folder is named, as an overlay does with its base.
    pub leads_out: bool,
    /// What may be a manifest and cannot be read, such as a link that is broken or leads out of
    /// the folder.
    pub unreadable: Vec<FolderError>,
}

struct Reader<'f> {
    folder: &'f Folder,
    manifests: Manifests,
    bytes: usize,
}

/// Searches the folder at the path `part`. What is found there may name files anywhere in `folder`.
///
/// # Errors
/// When there are too many folders or bytes.
pub fn read(folder: &Folder, part: &str) -> Result<Manifests, FolderError> {
    let mut reader = Reader { folder, manifests: Manifests::default(), bytes: 0 };
    reader.search(part)?;

    let mut unread = Vec::from_iter(reader.manifests.found.iter().cloned());
    while let Some(path) = unread.pop() {
        if !reader.add(&path)? {
            continue;
        }
        if file_name(&path) == CHART_FILE {
            let inside = folder.subfolder(parent(&path))?.files()?;
            unread.extend(inside.iter().map(|inner| folder::join(parent(&path), inner)));
        }
        for named in named_by(&reader.manifests.files, &path) {
            reader.manifests.leads_out |= named.starts_with("../");
            unread.extend(folder.is_file(&named).then_some(named));
        }
    }

    let Manifests { found, files, .. } = &mut reader.manifests;
    found.retain(|path| files.contains_key(path));
    Ok(reader.manifests)
}

impl Reader<'_> {
    fn search(&mut self, part: &str) -> Result<(), FolderError> {
        let folder = self.folder;
        let mut walk = Walk::new(folder, part.to_owned(), Rules::default());

        while let Some(Listing { path: parent, entries, state: mut rules }) = walk.next_folder()? {
            let has = |name| entries.iter().any(|entry| entry.name == name);
            if has(CHART_FILE) {
                self.manifests.found.insert(folder::join(&parent, CHART_FILE));
                self.manifests.unreadable.extend(walk::broken_manifests(folder, &parent));
                continue;
            }

            self.manifests.unreadable.extend(folder.broken_manifests(&parent));
            if has(gitignore::FILE) {
                rules.add(&folder.bytes(&folder::join(&parent, gitignore::FILE))?);
            }

            for entry in entries {
                let name = entry.name.as_str();
                let path = entry.path;
                if entry.kind == EntryKind::Folder {
                    let is_wanted =
                        || WORDS_OF_DEPLOYING.iter().any(|it| path.to_lowercase().contains(it));
                    if is_searched(name) && (!rules.ignore(name, entry.kind) || is_wanted()) {
                        walk.enter(path, rules.inside(name));
                    }
                } else if is_kustomization(name)
                    || is_manifest(name)
                        && self.noted(folder.bytes(&path)).is_some_and(|it| is_for_kubectl(&it))
                {
                    self.manifests.found.insert(path);
                }
            }
        }

        self.manifests.unreadable.append(&mut walk.unreadable);
        Ok(())
    }

    /// Returns whether the file is new.
    fn add(&mut self, path: &str) -> Result<bool, FolderError> {
        if self.manifests.files.contains_key(path) {
            return Ok(false);
        }
        let Some(content) = self.noted(self.folder.bytes(path)) else { return Ok(false) };

        self.bytes += content.len();
        if self.bytes > BUNDLE_BYTES {
            let problem = FolderProblem::Unreadable(format!(
                "with it, the manifests and charts exceed {} MiB; specify a smaller folder",
                BUNDLE_BYTES >> 20
            ));
            return Err(FolderError { path: self.folder.display(path), problem });
        }
        self.manifests.files.insert(path.to_owned(), Arc::new(content));
        Ok(true)
    }

    fn noted<T>(&mut self, result: Result<T, FolderError>) -> Option<T> {
        result.map_err(|error| self.manifests.unreadable.push(error)).ok()
    }
}

fn is_searched(name: &str) -> bool {
    HIDDEN_FOLDERS.contains(&name) || !name.starts_with('.') && !FOREIGN_FOLDERS.contains(&name)
}

/// The files that a kustomization or a `Chart.yaml` may lead to. Not all of them exist.
pub(super) fn named_by(files: &Files, path: &str) -> Vec<String> {
    if file_name(path) == CHART_FILE {
        let dependencies = dependencies(files, parent(path));
        let local = dependencies.iter().filter_map(local_path);
        return local.map(|it| workspace::clean(&format!("{path}/../{it}/{CHART_FILE}"))).collect();
    }

    let content = files.get(path).filter(|_| is_kustomization(path)).and_then(|it| decoded(it));
    let mut paths = Vec::new();
    for (named, _) in content.iter().flat_map(|it| Reading::Kustomization.paths_in(path, it)) {
        paths.extend(KUSTOMIZATION_FILES.map(|name| workspace::join(&named, name)));
        paths.push(named);
    }
    paths
}

/// Those of the chart in a folder. Helm 2 had a file for them, which helm still reads.
pub(super) fn dependencies(files: &Files, chart: &str) -> Vec<Value> {
    let lists =
        [CHART_FILE, "requirements.yaml"].map(|it| document(files, &folder::join(chart, it)));
    lists.iter().flat_map(|it| json::items(&it["dependencies"])).cloned().collect()
}

pub(super) fn local_path(dependency: &Value) -> Option<&str> {
    text(&dependency["repository"]).strip_prefix("file://")
}

/// `Null` for what cannot be read, which the command that needs it reports.
pub(super) fn document(files: &Files, path: &str) -> Value {
    files.get(path).and_then(|it| documents(it)?.pop()).unwrap_or(Value::Null)
}

pub(super) fn is_kustomization(path: &str) -> bool {
    KUSTOMIZATION_FILES.contains(&file_name(path))
}

pub(super) fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

pub(super) fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

/// The rest of a path that is in the folder, at any depth.
pub(super) fn below<'p>(folder: &str, path: &'p str) -> Option<&'p str> {
    if folder.is_empty() { Some(path) } else { path.strip_prefix(folder)?.strip_prefix('/') }
}
