//! The scenario list: the files in the current folder, the experiments and the sandboxes.

use std::sync::{Arc, LazyLock};

use podlab_scenario::{Scenario, catalog};

use super::rows::{self, Row};
use crate::state::lesson_list::{LessonList, LessonListExt};
use crate::state::scenario_folder::FolderListing;

static SANDBOXES: LazyLock<[Arc<Scenario>; 3]> = LazyLock::new(|| {
    [catalog::sandbox(), catalog::empty_sandbox(), catalog::hall()]
        .map(|loaded| loaded.expect("a test loads them"))
});

/// The user's own files come first.
pub(super) fn rows<'l>(list: &'l LessonList, folder: &FolderListing) -> Vec<Row<'l>> {
    let folder_note = if folder.is_partial { "home-files-partial" } else { "home-files-note" };
    let sections = [
        ("home-files", folder_note, files(folder)),
        ("home-experiments", "home-experiments-note", rows::experiments(list)),
        ("home-sandboxes", "home-sandboxes-note", sandboxes(list)),
    ];

    let mut rows = Vec::new();
    for (title, note, entries) in sections {
        if !entries.is_empty() {
            rows.push(Row::Heading { title, note });
            rows.extend(entries);
        }
    }
    rows
}

pub(super) fn files<'l>(folder: &FolderListing) -> Vec<Row<'l>> {
    folder.files.iter().cloned().map(Row::File).collect()
}

pub(super) fn sandboxes(list: &LessonList) -> Vec<Row<'_>> {
    if list.course().is_own() {
        return Vec::new();
    }
    SANDBOXES
        .iter()
        .filter(|sandbox| list.get(sandbox.name()).is_none())
        .map(Row::Sandbox)
        .collect()
}

/// Whether the scenario with this name is in the list. A lesson of the same name takes precedence.
pub fn contain(list: &LessonList, folder: &FolderListing, name: &str) -> bool {
    list.get(name).is_none() && rows(list, folder).iter().any(|row| row.is_scenario(name))
}
