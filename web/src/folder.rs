//! A folder that was dropped on the page, and the lessons in it.

use std::collections::BTreeMap;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_engine::Sort;
use podlab_scenario::bundle::is_lesson;
use podlab_scenario::killercoda::{self, Refusal};
use podlab_scenario::own_files::Files;
use podlab_scenario::{Folder, FolderError, Scenario, load_in};

/// A lesson, or why it cannot be played.
type Loaded = Result<Arc<Scenario>, String>;

/// `files` has the contents in base64, by path.
pub(crate) fn decode(name: &str, files: BTreeMap<String, String>) -> Folder {
    Folder::in_memory(name, files.into_iter().map(|(path, contents)| (path, bytes_of(&contents))))
}

pub(crate) fn bytes_of(base64: &str) -> Vec<u8> {
    STANDARD.decode(base64).expect("the page sends base64")
}

pub(crate) fn encode(files: Files) -> BTreeMap<String, String> {
    files.into_iter().map(|(path, contents)| (path, STANDARD.encode(&*contents))).collect()
}

/// The scenarios of a Killercoda course come first, in its order; then the other lessons by their
/// label `order`, then by path.
pub(crate) fn lessons(folder: &Folder) -> Result<Vec<Loaded>, FolderError> {
    let mut own = Vec::new();
    for path in folder.files()? {
        let is_yaml = path.ends_with(".yaml") || path.ends_with(".yml");
        if is_yaml && is_lesson(&folder.bytes(&path)?) {
            own.push(lesson(folder, &path));
        }
    }
    own.stable_sort_by_key(|lesson| lesson.as_deref().map_or(u64::MAX, Scenario::order));

    // A course on Kubernetes may well have a scenario on Linux. That is told only if it is alone.
    let mut course = killercoda::convert(folder)?;
    if course.len() + own.len() > 1 {
        course.retain(|it| !matches!(it.text, Err(Refusal::NotKubernetes { .. })));
    }
    Ok(course.iter().map(|converted| converted.load().map(Arc::new)).chain(own).collect())
}

fn lesson(folder: &Folder, path: &str) -> Loaded {
    let parent = path.rsplit_once('/').map_or("", |(parent, _)| parent);
    let beside = folder.subfolder(parent).expect("it has the lesson");
    let text = folder.text(path).map_err(|error| error.to_string())?;
    load_in(&beside, &folder.display(path), &text).map(Arc::new).map_err(|error| error.to_string())
}
