//! Folders with a `course.yaml`, as the commands find them.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use podlab_app::state::attempt_key::CourseKeys;
use podlab_scenario::course::{self, CourseFolder, FILE_NAME};
use podlab_scenario::{Folder, Scenario};
use podlab_tui::TerminalApp;

use super::disk_folder::{self, Visits};
use super::disk_search;
use super::failure::{Failure, warn};
use super::files::folder_of;

/// The course that a path names, by its folder or by its file.
pub(super) fn at(path: &Path) -> Option<Folder> {
    disk_folder::open(own_folder(path)).ok().filter(course::is_in)
}

fn own_folder(path: &Path) -> &Path {
    if path.ends_with(FILE_NAME) { folder_of(path) } else { path }
}

/// `None` if the path names no course.
pub(super) fn load(path: &Path) -> Result<Option<CourseFolder>, Failure> {
    at(path).map(|folder| CourseFolder::load(&folder).map_err(Failure::input)).transpose()
}

/// The courses at these paths, and in the folders below them.
pub(super) fn all_in(paths: &[PathBuf]) -> Result<Vec<Folder>, Failure> {
    let mut files = Vec::new();
    for path in paths {
        if path.is_dir() {
            files.extend(disk_search::files(path, &["yaml"])?);
        } else {
            files.push(path.clone());
        }
    }
    Ok(files.iter().filter_map(|file| at(file)).collect())
}

/// The nearest course above the file of a lesson.
pub(super) fn around(lesson: &Path, visits: Option<Visits>) -> Option<Folder> {
    let real = lesson.canonicalize().ok().filter(|real| real.is_file())?;
    // The path as it was given comes first, since it is shorter in messages.
    let given = lesson.ancestors().map(folder_of);
    let found = real.ancestors().skip(1).find(|folder| at(folder).is_some())?;
    let mut names = given.filter(|it| it.canonicalize().is_ok_and(|it| it == found));
    disk_folder::open_with(names.next().unwrap_or(found), visits).ok()
}

/// A lesson that is opened by its file has the terms of its course, and leads on to the next one.
pub(super) fn open_around(app: &mut TerminalApp, lesson: &Path) {
    let Some(folder) = around(lesson, None) else { return };
    match CourseFolder::load(&folder) {
        Ok(loaded) => open(app, Path::new(&folder.display(FILE_NAME)), loaded),
        Err(error) => warn(format_args!("the lesson is played without its course: {error}")),
    }
}

pub(super) fn open(app: &mut TerminalApp, path: &Path, loaded: CourseFolder) {
    let all = [&loaded.lessons[..], &loaded.unlisted].concat();
    podlab_app::update::course::open(app, loaded.course, loaded.lessons);
    keep_attempts_apart(app, path, &all);
}

/// A course on the disk is known by its folder, since every new one has the same title.
pub(super) fn keep_attempts_apart(app: &mut TerminalApp, path: &Path, lessons: &[Arc<Scenario>]) {
    let folder = own_folder(path);
    let real = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    let keys = CourseKeys::new(&real.to_string_lossy(), lessons);
    podlab_app::update::course::keep_attempts_under(app, keys);
}

/// Earlier releases have ignored such a file, so its folder still opens.
pub(super) fn warn_if_unread(path: &Path) {
    if disk_folder::open(path).is_ok_and(|folder| course::is_meant(&folder)) {
        warn(format_args!(
            "{}:1: this file is ignored; a course begins with `apiVersion: podlab.dev/v1` and \
             `kind: Course`",
            path.join(FILE_NAME).display()
        ));
    }
}
