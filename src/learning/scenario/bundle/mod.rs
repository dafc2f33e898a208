//! Makes one scenario of a lesson and the files beside it that it names.
//!
//! **Invariants.** The text of the result names no file, and depends neither on where the folder is
//! nor on how its files were saved. A lesson that names no file keeps its text.
//!
//! Reading order: this file, `story`, `shared`, `files`, `solutions`, `manifests`, `kustomize`, `chart`.

mod chart;
mod files;
mod kustomize;
mod manifests;
pub mod references;
mod shared;
mod solutions;
mod story;
#[cfg(test)]
mod tests;

use serde_json::Value;

use podlab_engine::SortedMap;
use podlab_kubectl::file_content;
use podlab_model::limits::BUNDLE_BYTES;
use podlab_model::{suggest, text, yaml};

use crate::course::{self, file::Shared};
use crate::folder::{self, Folder, FolderError, FolderProblem};
use crate::lint::finding::{Finding, path_of};
use crate::load::{self, LoadError};
use crate::load_failure::LoadFailure;
use crate::origins::{Origin, SourceText, items, set_ups};
use crate::scenario::Scenario;
use crate::walk;

pub(crate) use manifests::ManifestSource;
pub(crate) use shared::with_shared;

/// Loads the lesson at `path` with the files beside it. [`Scenario::text`] needs none of them.
///
/// # Errors
/// With the place in the lesson, or in the file beside it.
pub fn bundle(folder: &Folder, path: &str) -> Result<Scenario, LoadError> {
    let text = folder.text(path).map_err(unreadable)?;
    let own = folder.subfolder(parent(path)).map_err(unreadable)?;
    load::load_in(&own, &folder.display(path), &text)
}

/// Returns the scenario's own file, without the files that it names. An attempt or a class stores
/// only the bundled text, so the result is `None` for their scenarios.
#[must_use]
pub fn authored_text(scenario: &Scenario) -> Option<&str> {
    scenario.authored.as_deref()
}

/// The objects of a folder, as `manifests` takes them: kustomizations and charts are built.
///
/// # Errors
/// With the place in the file that is wrong.
pub fn objects_in(folder: &Folder) -> Result<Vec<Value>, LoadError> {
    let lesson = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: objects}\n\
        spec: {title: Objects, steps: [], manifests: [.]}\n";
    Ok(load::load_in(folder, &folder.display(""), lesson)?.spec().manifests.clone())
}

/// The paths of the lessons in a folder, at any depth.
///
/// # Errors
/// When the folder cannot be listed.
pub(crate) fn lesson_paths(folder: &Folder) -> Result<Vec<String>, FolderError> {
    let mut paths = walk::files(folder, String::new())?;
    paths.retain(|path| {
        has_extension(path, &["yaml", "yml"]) && folder.bytes(path).is_ok_and(|it| is_lesson(&it))
    });
    paths.retain(|path| {
        file_name(path) != course::FILE_NAME
            || !folder.subfolder(parent(path)).is_ok_and(|it| course::is_in(&it))
    });
    Ok(paths)
}

/// Whether a file is meant to be a lesson. It need not load, so that a mistake in it is reported
/// and not passed over.
#[must_use]
pub fn is_lesson(bytes: &[u8]) -> bool {
    let signs = ascii_signs(bytes);
    signs.contains("apiVersion:podlab.dev/") || signs.contains("kind:Scenario")
}

/// Without blanks, quotes and its other bytes, the ASCII of any encoding can be searched.
pub(crate) fn ascii_signs(bytes: &[u8]) -> String {
    let signs = bytes.iter().filter(|byte| byte.is_ascii_graphic() && !b"\"'".contains(byte));
    signs.map(|byte| char::from(*byte)).collect()
}

/// Puts the contents of files in place of their names, and adds the other documents of the lesson's
/// file to its manifests. `None` if there are neither.
pub(crate) fn include(
    folder: Option<&Folder>,
    lesson: &SourceText,
    document: &mut Value,
) -> Result<Option<SortedMap<String, Origin>>, LoadFailure> {
    let mut bundler = Bundler { folder, lesson, moved: SortedMap::new(), bytes_read: None };

    bundler.story(document)?;
    for kind in Shared::ALL {
        bundler.shared(document, kind)?;
    }
    for set_up in set_ups(document) {
        bundler.files(document, &format!("{set_up}/files"))?;
        bundler.manifests(document, &format!("{set_up}/manifests"))?;
        for entry in items(document, &format!("{set_up}/timeline")) {
            bundler.manifests(document, &format!("{entry}/apply"))?;
        }
    }
    bundler.solution_files(document)?;
    bundler.objects_beside(document)?;
    Ok(bundler.bytes_read.map(|_| bundler.moved))
}

/// Whether a document is meant to be a scenario, and not a Kubernetes object.
pub(crate) fn is_scenario(document: &Value) -> bool {
    document["kind"] == "Scenario"
        || document["apiVersion"].as_str().is_some_and(|it| it.starts_with("podlab.dev/"))
}

/// The pictures that the texts of a document name and cannot show.
pub(crate) fn unshown_pictures(
    folder: Option<&Folder>,
    lesson: &SourceText,
    mut document: Value,
) -> Vec<Finding> {
    let mut bundler = Bundler { folder, lesson, moved: SortedMap::new(), bytes_read: None };
    bundler.story(&mut document).unwrap_or_else(|error| vec![Finding::of_load_error(error)])
}

struct Bundler<'b> {
    /// `None` for a text that has come alone.
    folder: Option<&'b Folder>,
    lesson: &'b SourceText,
    moved: SortedMap<String, Origin>,
    /// `None` until the lesson names something.
    bytes_read: Option<usize>,
}

/// A file or folder that is there, and where the lesson names it.
struct Named<'b> {
    folder: &'b Folder,
    path: String,
    pointer: String,
}

impl<'b> Bundler<'b> {
    fn find(&mut self, name: &str, pointer: &str) -> Result<Named<'b>, LoadFailure> {
        let Some(folder) = self.folder else {
            let message = format!("the lesson needs {name}, but was opened without its folder");
            return Err(self.error(pointer, message, "open the folder that it is in"));
        };
        self.bytes_read.get_or_insert(0);

        if name.contains("://") {
            let message = format!("{name} is a URL, and a lesson cannot download files");
            return Err(self.error(pointer, message, "save a copy beside the lesson"));
        }
        let Some(path) = folder::normalize(name) else {
            let message = format!("{name} is outside the lesson's folder");
            return Err(self.error(pointer, message, OUTSIDE_HINT));
        };
        if !folder.is_file(&path) && !folder.is_folder(&path) {
            let message = format!("there is no file or folder {name} beside the lesson");
            return Err(self.error(pointer, message, &missing_hint(folder, &path)));
        }
        Ok(Named { folder, path, pointer: pointer.to_owned() })
    }

    /// The paths of the files in a folder, at any depth, within the lesson's folder.
    fn list(&self, named: &Named<'_>) -> Result<Vec<String>, LoadFailure> {
        let inner = named.folder.subfolder(&named.path).and_then(|inner| inner.files());
        let inner = inner.map_err(|error| self.unreadable(named, error))?;
        Ok(inner.iter().map(|file| folder::join(&named.path, file)).collect())
    }

    /// `path` is `named`, or a file that is read because of it.
    fn text(&mut self, named: &Named<'_>, path: &str) -> Result<String, LoadFailure> {
        let text = named.folder.text(path).map_err(|error| self.unreadable(named, error))?;
        self.count(named, text.len())?;
        Ok(text)
    }

    /// Like [`Self::text`], but a file that is no text is [held](file_content::hold) as it is.
    fn contents(&mut self, named: &Named<'_>, path: &str) -> Result<String, LoadFailure> {
        let bytes = named.folder.bytes(path).map_err(|error| self.unreadable(named, error))?;
        self.count(named, bytes.len())?;

        Ok(match text::decode(&bytes) {
            Ok(text) if !text.contains('\0') => text::with_line_feeds(&text),
            _ => file_content::hold(bytes),
        })
    }

    fn count(&mut self, named: &Named<'_>, bytes: usize) -> Result<(), LoadFailure> {
        let total = self.bytes_read.as_mut().expect("the file was found before");
        *total += bytes;
        if *total <= BUNDLE_BYTES {
            return Ok(());
        }

        let message = format!("the lesson's files exceed {} MiB", BUNDLE_BYTES >> 20);
        Err(self.error(&named.pointer, message, "name only those that it needs"))
    }

    fn unreadable(&self, named: &Named<'_>, error: FolderError) -> LoadFailure {
        match error.problem {
            FolderProblem::NotText(_) => unreadable(error),
            _ => self.error(&named.pointer, error.to_string(), ""),
        }
    }

    /// At a value of the lesson. The hint may be empty.
    fn error(&self, pointer: &str, message: String, hint: &str) -> LoadFailure {
        let place = self.lesson.spans.nearest(pointer).value.start;
        let hint = (!hint.is_empty()).then(|| hint.to_owned());
        LoadFailure::at(&self.lesson.file, place, &path_of(pointer), message, hint)
    }

    /// The path in `{from: PATH}`; `None` for any other value.
    fn path_in<'v>(&self, value: &'v Value, pointer: &str) -> Result<Option<&'v str>, LoadFailure> {
        let Some(from) = value.get("from") else { return Ok(None) };
        match from.as_str() {
            Some(path) if value.as_object().is_some_and(|all| all.len() == 1) => Ok(Some(path)),
            _ => {
                let message = "`from` takes one path here, and no other field beside it".to_owned();
                Err(self.error(pointer, message, "for example: {from: notes/one.md}"))
            }
        }
    }
}

pub(crate) const OUTSIDE_HINT: &str =
    "copy it into the folder, or move the lesson to a folder that has both";

fn missing_hint(folder: &Folder, path: &str) -> String {
    let files = folder.files().unwrap_or_default();
    let folders =
        files.iter().flat_map(|file| file.match_indices('/').map(|(end, _)| &file[..end]));
    match suggest::closest(path, files.iter().map(String::as_str).chain(folders)) {
        Some(close) => format!("did you mean {close}?"),
        None => "paths are relative to the folder of the lesson file".to_owned(),
    }
}

pub(crate) fn unreadable(error: FolderError) -> LoadFailure {
    let FolderError { path, problem } = error;
    match problem {
        FolderProblem::NotText(error) => {
            let hint = Some("save it as UTF-8".to_owned());
            LoadFailure::at(&path, error.place, "", error.problem.to_string(), hint)
        }
        other => LoadFailure::at(&path, yaml::Place::START, "", other.to_string(), None),
    }
}

pub(crate) fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

pub(crate) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    let own = path.rsplit_once('.').map_or("", |(_, own)| own);
    extensions.iter().any(|extension| extension.eq_ignore_ascii_case(own))
}
