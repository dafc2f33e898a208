//! Folders in Killercoda's format, as the commands find them.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use podlab_scenario::Scenario;
use podlab_scenario::killercoda::{self, Converted, Refusal};

use super::failure::{Failure, warn};
use super::files::read_text;
use super::sources::LessonFile;
use super::{disk_folder, fetch, sources};

/// What is at some paths, by its format.
#[derive(Default)]
struct Sorted {
    converted: Vec<Converted>,
    /// The paths with lessons in podlab's own format.
    others: Vec<PathBuf>,
}

/// What `lint` and `test` look at: the scenarios in Killercoda's format, and the other lessons.
pub(super) fn with_lessons(
    paths: &[PathBuf],
) -> Result<(Vec<Converted>, Vec<LessonFile>), Failure> {
    let Sorted { converted, others } = sort(paths)?;
    if !converted.is_empty() {
        let courses = paths.iter().filter(|path| !others.contains(path));
        courses.for_each(|course| sources::warn_of_unreadable(course));
    }

    let is_all = others.is_empty() && !converted.is_empty();
    Ok((converted, if is_all { Vec::new() } else { LessonFile::all(&others)? }))
}

fn sort(paths: &[PathBuf]) -> Result<Sorted, Failure> {
    let mut sorted = Sorted::default();
    for path in paths {
        let converted = convert(path)?;
        if converted.is_empty() {
            sorted.others.push(path.clone());
        } else {
            sorted.others.extend(lessons_beside(path));
        }
        sorted.converted.extend(converted);
    }
    Ok(sorted)
}

/// The folder of a scenario may be named by its index.
fn folder_of(path: &Path) -> Option<&Path> {
    if path.is_file() && path.ends_with("index.json") {
        return path.parent().map(|it| if it.as_os_str().is_empty() { Path::new(".") } else { it });
    }
    path.is_dir().then_some(path)
}

/// Whether a folder has an index of Killercoda, at any depth.
pub(super) fn is_meant(path: &Path) -> bool {
    disk_folder::open(path).is_ok_and(|folder| killercoda::has_scenarios(&folder))
}

pub(super) fn convert(path: &Path) -> Result<Vec<Converted>, Failure> {
    let Some(folder) = folder_of(path) else { return Ok(Vec::new()) };
    let folder = disk_folder::open(folder)?;

    let mut converted = if path.is_file() {
        Vec::from_iter(killercoda::convert_one(&folder))
    } else if killercoda::has_scenarios(&folder) {
        killercoda::convert(&folder).map_err(Failure::input)?
    } else {
        Vec::new()
    };
    converted.iter_mut().for_each(fetch::add_kept);
    Ok(converted)
}

/// The files in podlab's own format among those of a course.
fn lessons_beside(path: &Path) -> Vec<PathBuf> {
    // It is no mistake that there is no YAML.
    let mut files = sources::files(&[path.to_owned()]).unwrap_or_default();
    files.retain(|file| read_text(file).is_ok_and(|text| text.contains("podlab.dev/")));
    files
}

fn loaded(converted: &Converted) -> Result<Arc<Scenario>, Failure> {
    let scenario = converted.load().map_err(Failure::input)?;
    fetch::warn_of_missing(&scenario);
    Ok(Arc::new(scenario))
}

/// Whether the folder has scenarios only below it.
pub(super) fn is_course(path: &Path) -> bool {
    disk_folder::open(path)
        .is_ok_and(|folder| !folder.is_file("index.json") && killercoda::has_scenarios(&folder))
}

/// The one scenario at a path; `None` if that is not in Killercoda's format.
pub(super) fn scenario(path: &Path) -> Result<Option<Arc<Scenario>>, Failure> {
    let Some(folder) = folder_of(path) else { return Ok(None) };
    if let Some(mut converted) = killercoda::convert_one(&disk_folder::open(folder)?) {
        fetch::add_kept(&mut converted);
        return loaded(&converted).map(Some);
    }

    match &convert(path)?[..] {
        [] => Ok(None),
        [only] => loaded(only).map(Some),
        all @ [first, ..] => Err(Failure::input(format!(
            "{} is a course of {} scenarios; specify one, such as {}",
            path.display(),
            all.len(),
            first.source
        ))),
    }
}

/// The scenarios of a course in their order, and the other lessons in its folder. None, if there is
/// nothing in Killercoda's format.
pub(super) fn lessons_in(path: &Path) -> Result<Vec<Result<Arc<Scenario>, Failure>>, Failure> {
    let Sorted { mut converted, others } = sort(&[path.to_owned()])?;
    if converted.is_empty() {
        return Ok(Vec::new());
    }

    // A course on Kubernetes may well have a scenario on Linux.
    let is_foreign = |it: &Converted| matches!(it.text, Err(Refusal::NotKubernetes { .. }));
    if converted.iter().all(is_foreign) && others.is_empty() {
        loaded(&converted[0])?;
    }
    for foreign in converted.extract_if(.., |it| is_foreign(it)) {
        warn(format_args!("{} was skipped: it is not about Kubernetes", foreign.source));
    }

    let others = others.iter().map(|file| sources::from_file(file));
    Ok(converted.iter().map(loaded).chain(others).collect())
}
