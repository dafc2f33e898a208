//! The scenario list: the files in the current folder, the experiments by subject, and the sandboxes.

use std::sync::{Arc, LazyLock};

use podlab_scenario::{Scenario, catalog};

use super::rows::{self, Row};
use crate::state::lesson_list::LessonList;
use crate::state::scenario_folder::FolderListing;

static SANDBOXES: LazyLock<[Arc<Scenario>; 3]> = LazyLock::new(|| {
    [catalog::sandbox(), catalog::empty_sandbox(), catalog::hall()]
        .map(|loaded| loaded.expect("a test loads them"))
});

/// The text id of the heading above a built-in experiment. Its label `order` keeps a subject together.
#[must_use]
pub fn subject_heading(experiment: &Scenario) -> &'static str {
    match experiment.label("subject") {
        Some("pending") => "home-subject-pending",
        Some("sigterm") => "home-subject-sigterm",
        Some("services") => "home-subject-services",
        Some("volumes") => "home-subject-volumes",
        Some("masters") => "home-subject-masters",
        Some("quotas") => "home-subject-quotas",
        _ => "home-subject-several",
    }
}

/// The user's own files come first.
pub(super) fn rows<'l>(list: &'l LessonList, folder: &FolderListing) -> Vec<Row<'l>> {
    let folder_note = if folder.is_partial { "home-files-partial" } else { "home-files-note" };
    let mut rows = section("home-files", folder_note, files(folder));

    let mut heading = None;
    for row in rows::experiments(list) {
        if let Row::Experiment(experiment) = row {
            let title = subject_heading(experiment);
            if heading.replace(title) != Some(title) {
                rows.push(Row::Heading { title, note: None });
            }
        }
        rows.push(row);
    }

    rows.extend(section("home-sandboxes", "home-sandboxes-note", sandboxes(list)));
    rows
}

/// A section without entries has no heading either.
fn section<'l>(title: &'static str, note: &'static str, mut entries: Vec<Row<'l>>) -> Vec<Row<'l>> {
    if !entries.is_empty() {
        entries.insert(0, Row::Heading { title, note: Some(note) });
    }
    entries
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
