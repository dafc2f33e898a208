//! Where scenarios come from: by name from the binary, by path from the disk.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::suggest;
use podlab_scenario::bundle::is_lesson;
use podlab_scenario::catch_up::CatchUp;
use podlab_scenario::course::Course;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::built_in;
use podlab_scenario::incident::{self, IncidentName, LEVEL_MAX, Topic};
use podlab_scenario::load::LoadError;
use podlab_scenario::{Finding, Folder, Scenario, Size, catalog, course, lint, lint_in, load_in};

use super::disk_folder::{self, Visits};
use super::environment;
use super::failure::{Failure, warn};
use super::files::{folder_of, read_bytes, read_text};
use super::next_steps::NextSteps;
use super::{course_folder, disk_search, guesses, killercoda, mistakes};

/// The scenario of that name, or in that file. It has its full size, unless `PODLAB_SIZE` is small.
///
/// # Errors
/// When there is none, with the nearest name; when the file does not load, with the place in it.
pub fn scenario(name: &str) -> Result<Arc<Scenario>, Failure> {
    sized(&as_written(name)?, Size::Full)
}

/// Like [`scenario`], for a command that runs it many times: small, unless `PODLAB_SIZE` is full.
pub(super) fn small_scenario(name: &str) -> Result<Arc<Scenario>, Failure> {
    sized(&as_written(name)?, Size::Small)
}

/// The scenario in the size that `PODLAB_SIZE` asks for, or else in the `usual` one.
pub(super) fn sized(scenario: &Arc<Scenario>, usual: Size) -> Result<Arc<Scenario>, Failure> {
    scenario.in_size(environment::size_or(usual)?).map_err(Failure::input)
}

fn as_written(name: &str) -> Result<Arc<Scenario>, Failure> {
    let path = Path::new(name);
    if path.is_file() && course_folder::at(path).is_some() {
        return Err(Failure::input(format!("{name} is a course; specify one of its lesson files")));
    }
    if let Some(converted) = killercoda::scenario(path)? {
        return Ok(converted);
    }
    if is_readable(path) {
        return from_file(path);
    }

    match named(name)? {
        Some(Named::File(file)) => from_file(&file),
        Some(Named::Scenario(found)) => Ok(found),
        None if path.is_dir() && offers_lessons(path) => Err(Failure::input(format!(
            "{name} is a folder of scenarios; specify one of its files, or list them with `podlab \
             {name}`"
        ))),
        None if path.is_dir() => Err(Failure::input(format!(
            "{name}: this folder has no Killercoda index.json. To use its manifests, run:{}",
            NextSteps::for_manifests(name)
        ))),
        None if looks_like_path(name) => Err(Failure::input(format!("{name}: no such file"))),
        None => Err(no_scenario(name)),
    }
}

/// What a name stands for.
pub(super) enum Named {
    File(PathBuf),
    /// It has no file of its own on this computer.
    Scenario(Arc<Scenario>),
}

/// Looks among podlab's scenarios, then the user's own lessons, then for `NAME.yaml`.
pub(super) fn named(name: &str) -> Result<Option<Named>, Failure> {
    if let Some(asked) = IncidentName::parse(name) {
        let drawn = incident::scenario(&asked);
        let drawn = drawn.map_err(|error| Failure::input(format!("{name}: {error}")))?;
        return Ok(Some(Named::Scenario(drawn)));
    }
    if let Some(found) = catalog::find(name).map_err(Failure::input)? {
        return Ok(Some(Named::Scenario(found)));
    }
    if let Some(own) = own_lessons().into_iter().flatten().find(|lesson| lesson.name() == name) {
        let file = PathBuf::from(&*own.source);
        let is_file = file.is_file() && !file.ends_with("index.json");
        return Ok(Some(if is_file { Named::File(file) } else { Named::Scenario(own) }));
    }

    let files = ["yaml", "yml"].map(|ending| PathBuf::from(format!("{name}.{ending}")));
    Ok(files.into_iter().find(|file| file.is_file()).map(Named::File))
}

fn looks_like_path(name: &str) -> bool {
    name.contains(['/', '\\']) || name.ends_with(".yaml") || name.ends_with(".yml")
}

/// Says what may have been meant by a name that nothing has.
fn no_scenario(name: &str) -> Failure {
    if name.starts_with("incident") {
        return no_incident(name);
    }

    let scenarios = Course::get().lessons().chain(catalog::experiment_names());
    let failures = built_in().iter().map(|failure| failure.name.as_str());
    let close = suggest::closest(name, scenarios.chain(failures));

    // Not every command accepts a failure, so such a suggestion includes its commands.
    let close_failure = close.filter(|close| catalog::text_of(close).is_none());
    let hint = match (guesses::for_failure(close_failure.unwrap_or(name)), close) {
        (Some(steps), _) => format!("did you mean:{steps}"),
        (None, Some(close)) => format!("did you mean {close}?"),
        (None, None) => "`podlab list` shows them all".to_owned(),
    };
    Failure::input(format!("there is no scenario \"{name}\"; {hint}"))
}

/// The file that a path or a name stands for, for the commands that follow or change it.
pub(super) fn file_to_edit(given: PathBuf) -> Result<PathBuf, Failure> {
    let Some(name) = given.to_str().filter(|_| !given.exists()) else { return Ok(given) };
    match named(name)? {
        Some(Named::File(file)) => Ok(file),
        Some(Named::Scenario(_)) if catalog::text_of(name).is_some() => {
            Err(Failure::input(format!(
                "{name} is built in; `podlab new my-{name} --copy {name}` creates a copy to edit"
            )))
        }
        Some(Named::Scenario(_)) => Err(Failure::input(format!("{name} has no file to edit"))),
        None if looks_like_path(name) => Ok(given),
        None => Err(no_scenario(name)),
    }
}

/// Says how incidents are named.
pub(super) fn no_incident(name: &str) -> Failure {
    Failure::input(format!(
        "\"{name}\" is not a valid incident name. Use a name such as incident-7, \
         incident-network-7 or incident-network-level2-7. The levels go up to {LEVEL_MAX}, and \
         the topics are {}",
        Topic::ALL.map(Topic::as_str).join(", ")
    ))
}

/// Like [`scenario`]; without a name, the sandbox.
pub(super) fn scenario_or_sandbox(name: Option<&str>) -> Result<Arc<Scenario>, Failure> {
    name.map_or_else(|| catalog::sandbox().map_err(Failure::input), scenario)
}

/// For the commands that act on the one cluster of a scenario, and cannot log in to a host.
pub(super) fn with_one_cluster(scenario: Arc<Scenario>) -> Result<Arc<Scenario>, Failure> {
    if !scenario.has_hosts() {
        return Ok(scenario);
    }

    Err(Failure::input(format!(
        "{} has a cluster for each task; `podlab play` and `podlab run` reach them with `ssh HOST`",
        scenario.name()
    )))
}

/// The way to the step that `--step` names, if it is given.
pub(super) fn way_to(
    scenario: &Arc<Scenario>,
    step: Option<NonZeroUsize>,
    seed: u64,
) -> Result<Option<CatchUp>, Failure> {
    let way = step.map(|step| podlab_app::catch_up::way_to(scenario, step.get() - 1, seed));
    way.transpose().map_err(|error| Failure::input(format!("--step: {error}")))
}

/// A file, or a pipe such as `/dev/stdin`.
fn is_readable(path: &Path) -> bool {
    path.exists() && !path.is_dir()
}

/// The scenario in a file, with the files beside it that it names.
///
/// # Errors
/// When the file cannot be read or does not load.
pub fn from_file(path: &Path) -> Result<Arc<Scenario>, Failure> {
    LessonFile::read(path, None)?.scenario()
}

/// The text of a lesson, and the folder whose files it may name.
pub(super) struct LessonFile {
    name: String,
    pub(super) text: String,
    folder: Folder,
    pub(super) is_in_course: bool,
}

impl LessonFile {
    pub(super) fn read(path: &Path, visits: Option<Visits>) -> Result<Self, Failure> {
        let text = read_text(path)?;

        // The folder of a link is that of its target. A pipe has none.
        let target = path.canonicalize().ok().filter(|target| target.is_file());
        let course = course_folder::around(path, visits.clone());
        let folder = match target {
            Some(target) if path.is_symlink() => {
                disk_folder::open_with(folder_of(&target), visits)?
            }
            Some(_) => disk_folder::open_with(folder_of(path), visits)?,
            None => no_files(),
        };
        let folder = match &course {
            Some(course) => course::lesson_folder(folder, course),
            None => folder,
        };
        Ok(Self { name: path.display().to_string(), text, folder, is_in_course: course.is_some() })
    }

    fn without_folder(name: &str, text: &str) -> Self {
        Self {
            name: name.to_owned(),
            text: text.to_owned(),
            folder: no_files(),
            is_in_course: false,
        }
    }

    /// The lessons with these names or at these paths, or else those that come with podlab.
    pub(super) fn all(paths: &[PathBuf]) -> Result<Vec<Self>, Failure> {
        if !paths.is_empty() {
            return Self::given(paths);
        }
        let built_in = catalog::FILES.iter().chain(catalog::EXPERIMENT_FILES);
        Ok(built_in.map(|(name, text)| Self::without_folder(name, text)).collect())
    }

    /// The lessons with these names or at these paths. A path with lessons comes before a name.
    pub(super) fn given(paths: &[PathBuf]) -> Result<Vec<Self>, Failure> {
        let mut lessons = Vec::new();
        for path in paths {
            let name = path.to_string_lossy();
            let files = match lesson_files(std::slice::from_ref(path)) {
                Ok(files) => files,
                Err(failure) => match named(&name)? {
                    Some(Named::File(file)) => vec![file],
                    Some(Named::Scenario(found)) => {
                        lessons.push(Self::without_folder(&found.source, &found.text));
                        continue;
                    }
                    None if path.exists() || looks_like_path(&name) => return Err(failure),
                    None => return Err(no_scenario(&name)),
                },
            };
            for file in files {
                lessons.push(Self::read(&file, None)?);
            }
        }
        Ok(lessons)
    }

    /// The error tells all mistakes of the file.
    pub(super) fn load(&self) -> Result<Scenario, Failure> {
        self.try_load().map_err(|first| match mistakes::of_manifests(&self.name, &self.text) {
            Some(finding) => Failure::input(mistakes::as_load_error(finding)),
            None => mistakes::all_at_once(first, self.lint()),
        })
    }

    /// Like [`Self::load`], for a command that plays it.
    pub(super) fn scenario(&self) -> Result<Arc<Scenario>, Failure> {
        let scenario = self.load()?;

        // A mistyped failure would otherwise show only when it is due.
        if is_stepless(&scenario) {
            mistakes::refuse_errors(lint(&scenario))?;
        }
        Ok(Arc::new(scenario))
    }

    /// Stops at the first mistake.
    pub(super) fn try_load(&self) -> Result<Scenario, LoadError> {
        load_in(&self.folder, &self.name, &self.text)
    }

    pub(super) fn lint(&self) -> Vec<Finding> {
        match mistakes::of_manifests(&self.name, &self.text) {
            Some(finding) => vec![finding],
            None => lint_in(&self.folder, &self.name, &self.text),
        }
    }
}

fn no_files() -> Folder {
    Folder::in_memory::<&str, &str>("", [])
}

/// The paths for `lint` and `test`. They stay empty, which stands for the built-in scenarios, only
/// if the current folder has nothing that the user could have meant.
pub(super) fn or_current_folder(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> {
    if !paths.is_empty() {
        return Ok(paths.to_vec());
    }

    let current = Path::new(".");
    if !disk_search::files(current, &["yaml", "yml"])?.is_empty() || killercoda::is_meant(current) {
        return Ok(vec![current.to_owned()]);
    }
    warn("this folder contains no YAML file, so podlab checks its built-in scenarios");
    Ok(Vec::new())
}

/// Like [`files`], without the manifests and other YAML beside the lessons of a folder.
pub(super) fn lesson_files(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> {
    let mut lessons = Vec::new();
    for given in paths {
        course_folder::warn_if_unread(given);
        let is_course = course_folder::at(given).is_some();
        let given =
            &if is_course && given.is_file() { folder_of(given).to_owned() } else { given.clone() };
        let mut found = files(std::slice::from_ref(given))?;
        // One that cannot be read is kept, to be reported.
        found.retain(|path| !given.is_dir() || read_bytes(path).map_or(true, |it| is_lesson(&it)));

        found.retain(|path| course_folder::at(path).is_none());
        if found.is_empty() && !is_course {
            return Err(Failure::input(format!(
                "{}: it contains no lessons; `podlab new NAME` creates one, and these commands \
                 accept manifests:{}",
                given.display(),
                NextSteps::for_manifests(&given.to_string_lossy())
            )));
        }
        lessons.append(&mut found);
    }
    Ok(lessons)
}

/// The scenario files at these paths; folders are searched for `.yaml` and `.yml`, in the order of
/// their names.
///
/// # Errors
/// When a path does not exist or a folder holds no scenario.
pub(crate) fn files(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> {
    files_ending_in(paths, &["yaml", "yml"])
}

/// The lessons of a folder in the order of its course, or else by their label `order`, then by file
/// name. Manifests and other YAML beside them are left out.
///
/// # Errors
/// When there is none.
pub(crate) fn lessons_in(folder: &Path) -> Result<Vec<Result<Arc<Scenario>, Failure>>, Failure> {
    if let Some(course) = course_folder::load(folder)? {
        return Ok(course.lessons.into_iter().map(Ok).collect());
    }
    let course = killercoda::lessons_in(folder)?;
    if !course.is_empty() {
        return Ok(course);
    }

    let paths = lesson_files(&[folder.to_owned()])?;
    let mut lessons: Vec<_> = paths.iter().map(|path| from_file(path)).collect();

    lessons.stable_sort_by_key(|lesson| lesson.as_deref().map_or(u64::MAX, Scenario::order));
    Ok(lessons)
}

/// For a course, which opens without the YAML files that cannot be read.
pub(super) fn warn_of_unreadable(course: &Path) {
    for file in files(&[course.to_owned()]).into_iter().flatten() {
        if let Err(error) = read_bytes(&file) {
            warn(format_args!("{error:#}"));
        }
    }
}

/// Whether `podlab PATH` has something to list, even if that has mistakes.
pub(super) fn offers_lessons(path: &Path) -> bool {
    if !path.is_dir() {
        return path.exists();
    }

    // A file that cannot be read is reported with the folder's manifests.
    let may_be_lesson = |file: &PathBuf| read_bytes(file).is_ok_and(|bytes| is_lesson(&bytes));
    course_folder::at(path).is_some()
        || killercoda::convert(path).is_ok_and(|converted| !converted.is_empty())
        || files(&[path.to_owned()]).is_ok_and(|found| found.iter().any(may_be_lesson))
}

/// The lessons in `lessons` of the data folder, which need not exist.
#[must_use]
pub(crate) fn own_lessons() -> Vec<Result<Arc<Scenario>, Failure>> {
    environment::data_folder()
        .and_then(|data| lessons_in(&data.join("lessons")).ok())
        .unwrap_or_default()
}

pub(super) fn files_ending_in(
    paths: &[PathBuf],
    extensions: &[&str],
) -> Result<Vec<PathBuf>, Failure> {
    let mut found = Vec::new();
    for path in paths {
        if path.is_dir() {
            let before = found.len();
            found.extend(disk_search::files(path, extensions)?);
            if found.len() == before {
                return Err(Failure::input(format!(
                    "{}: it contains no .{} file",
                    path.display(),
                    extensions[0]
                )));
            }
        } else if is_readable(path) {
            found.push(path.clone());
        } else {
            return Err(Failure::input(format!("{}: no such file or folder", path.display())));
        }
    }
    Ok(found)
}
