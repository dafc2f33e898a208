//! Finds the files that a scenario was built from, and those among them that git ignores.

use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use podlab_engine::SortedSet;

use crate::bundle::parent;
use crate::folder::{self, EntryKind, FileStore, Folder, FolderEntry, FolderProblem};
use crate::secrets::SecretValues;

/// With more ignored files, building once without each of them would take too long.
const TRIALS_MAX: usize = 32;
const CHART_FILE: &str = "Chart.yaml";

/// A folder that notes which of its files are read.
pub(crate) struct Sources<'f> {
    original: &'f Folder,
    view: Arc<View>,
}

/// The files of a store, without the hidden ones.
struct View {
    store: Arc<dyn FileStore>,
    hidden: Vec<String>,
    read: Mutex<SortedSet<String>>,
}

impl<'f> Sources<'f> {
    pub(crate) fn in_folder(original: &'f Folder) -> Self {
        Self::without(original, &[])
    }

    fn without(original: &'f Folder, hidden: &[String]) -> Self {
        let store = Arc::clone(&original.store);
        let view = View { store, hidden: hidden.to_vec(), read: Mutex::default() };
        Self { original, view: Arc::new(view) }
    }

    /// The folder to build from.
    pub(crate) fn folder(&self) -> Folder {
        let mut folder = self.original.clone();
        folder.store = Arc::<View>::clone(&self.view);
        folder
    }

    fn paths_read(&self) -> Vec<String> {
        self.view.read.lock().expect("nothing panics with the lock").iter().cloned().collect()
    }

    /// The Secret values in the files that were read.
    pub(crate) fn secret_values(&self) -> SecretValues {
        let paths = self.paths_read();
        let contents = Vec::from_iter(paths.iter().filter_map(|path| {
            let content = self.view.store.read(path).ok()?;
            Some((path.as_str(), content))
        }));
        SecretValues::in_files(contents.iter().map(|(path, content)| (*path, content.as_slice())))
    }

    /// Returns the git-ignored files that `result` depends on, by their paths in the folder. `build`
    /// makes the result again, since a file can be read without being used, as in a chart. Files
    /// with one of the `own_names` describe the scenario itself, and are exempt.
    pub(crate) fn ignored(
        &self,
        result: &str,
        own_names: &[&str],
        build: &dyn Fn(&Folder) -> Option<String>,
    ) -> Vec<String> {
        let store = &*self.view.store;
        let mut ignored = self.paths_read();
        ignored.retain(|path| {
            !own_names.iter().any(|name| path.rsplit('/').next() == Some(name))
                && store.is_git_ignored(path)
                && !is_of_chart_dependency(store, path)
        });

        let depends_on = |paths: &[String]| {
            build(&Self::without(self.original, paths).folder()).as_deref() != Some(result)
        };
        if ignored.is_empty() || !depends_on(&ignored) {
            return Vec::new();
        }

        if (2..=TRIALS_MAX).contains(&ignored.len()) {
            let mut needed = ignored.clone();
            needed.retain(|path| depends_on(std::slice::from_ref(path)));
            // Two files may stand in for each other.
            if !needed.is_empty() {
                ignored = needed;
            }
        }

        let root = self.original.root.len();
        ignored.iter().map(|path| path[root..].trim_start_matches('/').to_owned()).collect()
    }
}

/// Whether an ignored file is one that `helm dependency build` has put into a chart's `charts/`.
fn is_of_chart_dependency(store: &dyn FileStore, path: &str) -> bool {
    let is_file = |path: &str| store.kind(path) == Some(EntryKind::File);
    let names = Vec::from_iter(path.split('/'));

    (1..names.len()).filter(|index| names[index - 1] == "charts").any(|index| {
        let dependency = names[..=index].join("/");
        let metadata = folder::join(&dependency, CHART_FILE);
        let is_whole =
            names[index].ends_with(".tgz") || is_file(&metadata) && store.is_git_ignored(&metadata);
        is_whole && is_file(&folder::join(parent(parent(&dependency)), CHART_FILE))
    })
}

impl View {
    fn hides(&self, path: &str) -> bool {
        self.hidden.iter().any(|hidden| hidden == path)
    }
}

impl FileStore for View {
    fn kind(&self, path: &str) -> Option<EntryKind> {
        self.store.kind(path).filter(|_| !self.hides(path))
    }

    fn entries(&self, path: &str) -> Result<Vec<FolderEntry>, FolderProblem> {
        let mut entries = self.store.entries(path)?;
        entries.retain(|entry| !self.hides(&folder::join(path, &entry.name)));
        Ok(entries)
    }

    fn read(&self, path: &str) -> Result<Vec<u8>, FolderProblem> {
        self.read.lock().expect("nothing panics with the lock").insert(path.to_owned());
        self.store.read(path)
    }

    fn is_git_ignored(&self, path: &str) -> bool {
        self.store.is_git_ignored(path)
    }

    fn is_link(&self, path: &str) -> bool {
        self.store.is_link(path)
    }

    fn real_path(&self, path: &str) -> Option<PathBuf> {
        self.store.real_path(path)
    }

    fn broken_manifests(&self, folder: &str) -> Vec<folder::BrokenLink> {
        self.store.broken_manifests(folder)
    }
}
