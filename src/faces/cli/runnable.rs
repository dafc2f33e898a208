//! What `podlab run`, `podlab play` and `podlab lab` open: a scenario, or plain manifests as an experiment.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_import::as_written::{self, Experiment, Machines, Way, is_for_kubectl};
use podlab_scenario::bundle::is_lesson;
use podlab_scenario::experiment::is_stepless_text;
use podlab_scenario::lint::{Severity, lint_manifests};
use podlab_scenario::{Scenario, Size, catalog};

use super::disk_folder::{self, Visits};
use super::failure::Failure;
use super::files::read_text;
use super::repository::{self, Repository};
use super::sources::{self, LessonFile, Named};
use super::{course_folder, mistakes};

/// Of the other ways to deploy a folder, so many are named.
const WAYS_NAMED_MAX: usize = 5;

pub(super) struct Runnable {
    pub(super) scenario: Arc<Scenario>,
    /// Whether podlab has made the scenario of plain manifests.
    pub(super) is_of_manifests: bool,
    /// What it has added, chosen or left out for that.
    pub(super) notes: Vec<String>,
    /// The manifest files, if the user has named more than one.
    pub(super) several_files: Vec<PathBuf>,
}

impl Runnable {
    /// The files that are read are noted in `visits`.
    pub(super) fn open(name: &str, locale: &Locale, visits: &Visits) -> Result<Self, Failure> {
        let Some(path) = own_path(name)? else { return Ok(Self::of(sources::scenario(name)?)) };
        Self::at(&path, Machines::Default, locale, visits)
    }

    /// Opens one file or folder, or several manifest files, on the lab's machines.
    pub(super) fn in_lab(
        paths: &[PathBuf],
        locale: &Locale,
        visits: &Visits,
    ) -> Result<Self, Failure> {
        if let [path] = paths {
            return Self::at(path, Machines::Lab, locale, visits);
        }

        paths.iter().for_each(|path| visits.note(path));
        let repository = Repository::of_files(paths)?;
        let shown = PathBuf::from(listed(paths));
        let runnable = Self::of_manifests(&shown, &repository, Machines::Lab, locale, visits)?;
        Ok(Self { several_files: paths.to_vec(), ..runnable })
    }

    /// Opens a file or folder, even if a built-in scenario has its name. A scenario file brings its
    /// own machines.
    fn at(
        path: &Path,
        machines: Machines,
        locale: &Locale,
        visits: &Visits,
    ) -> Result<Self, Failure> {
        visits.note(path);
        if path.is_dir() {
            let mut runnable = Self::of_folder(path, machines, locale, visits)?;
            if let Some(files) = experiments_beside_manifests(path) {
                let names = files.join(", ");
                runnable.notes.push(locale.sentence("manifests-experiments", &[("names", &names)]));
            }
            return Ok(runnable);
        }

        // A pipe can be read only once.
        let file = LessonFile::read(path, Some(visits.clone()))?;
        // The lab fills as the user writes the file.
        let is_empty_lab = machines == Machines::Lab && as_written::is_blank(&file.text);
        if repository::stands_for_folder(path) && !is_lesson(file.text.as_bytes()) {
            Self::of_folder(path, machines, locale, visits)
        } else if is_empty_lab
            || is_for_kubectl(file.text.as_bytes()) && !mistakes::is_of_chaos_tool(&file.text)
        {
            let repository = Repository::of_file(path, file.text.into_bytes());
            Self::of_manifests(path, &repository, machines, locale, visits)
        } else {
            Ok(Self::of(sources::sized(&file.scenario()?, Size::Full)?))
        }
    }

    fn of(scenario: Arc<Scenario>) -> Self {
        Self { scenario, is_of_manifests: false, notes: Vec::new(), several_files: Vec::new() }
    }

    fn of_folder(
        path: &Path,
        machines: Machines,
        locale: &Locale,
        visits: &Visits,
    ) -> Result<Self, Failure> {
        let repository = Repository::open_with(path, Some(visits));
        visits.keep_only(may_get_manifests);
        visits.note(path);
        Self::of_manifests(path, &repository?, machines, locale, visits)
    }

    fn of_manifests(
        path: &Path,
        repository: &Repository,
        machines: Machines,
        locale: &Locale,
        visits: &Visits,
    ) -> Result<Self, Failure> {
        let way = &repository.ways.all[0];
        let files = way.files();
        // The time stamp of a folder changes when a file is added to it.
        for file in files.keys().map(|name| repository.root.join(name)) {
            visits.note(&file);
            file.parent()
                .filter(|_| path.is_dir())
                .into_iter()
                .for_each(|parent| visits.note(parent));
        }

        let shown = path.display().to_string();
        let mut name = scenario_name(path);
        // The app recognises the shop by this name.
        if machines == Machines::Lab && name == catalog::LAB {
            name = "my-lab".to_owned();
        }
        let root = repository.root.display().to_string();
        let scenario = way.scenario(machines, &name, &shown, &root).map_err(Failure::input)?;

        // The API server rejects what has an error, and the list of problems says why.
        let mut findings = lint_manifests(&scenario);
        findings.retain(|finding| finding.severity == Severity::Warning);
        let mut notes = notes(repository, way, &way.experiment_on(machines, &name, ""), locale);
        notes.extend(
            findings.into_iter().map(|finding| mistakes::as_load_error(finding).to_string()),
        );
        Ok(Self { is_of_manifests: true, notes, ..Self::of(Arc::new(scenario)) })
    }
}

/// What stands for several files where a scenario has its path.
pub(super) fn listed(paths: &[PathBuf]) -> String {
    Vec::from_iter(paths.iter().map(|path| path.to_string_lossy())).join(", ")
}

/// The file or folder that a name stands for, unless that is a course, is in Killercoda's format, or
/// is a folder of scenarios.
pub(super) fn own_path(name: &str) -> Result<Option<PathBuf>, Failure> {
    let path = Path::new(name);
    if path.exists() && !path.is_dir() {
        return Ok((!is_index(path)).then(|| path.to_owned()));
    }

    if path.is_dir() && super::killercoda::is_meant(path) {
        return Ok(None);
    }
    Ok(match sources::named(name)? {
        Some(Named::File(file)) => Some(file),
        Some(Named::Scenario(_)) => None,
        None if path.is_dir() && experiments_beside_manifests(path).is_some() => {
            Some(path.to_owned())
        }
        None => (path.is_dir() && !sources::offers_lessons(path)).then(|| path.to_owned()),
    })
}

/// Whether a file stands for a course, or for a folder in Killercoda's format.
pub(super) fn is_index(file: &Path) -> bool {
    file.ends_with("index.json") || course_folder::at(file).is_some()
}

/// Returns the scenario files of a folder of manifests, if all of them are experiments. Saving an
/// experiment beside the manifests does not change what the folder is.
fn experiments_beside_manifests(folder: &Path) -> Option<Vec<String>> {
    if course_folder::at(folder).is_some() {
        return None;
    }

    let mut experiments = Vec::new();
    for file in sources::files(&[folder.to_owned()]).ok()? {
        let Ok(text) = read_text(&file) else { continue };
        if is_lesson(text.as_bytes()) {
            if !is_stepless_text(&text) {
                return None;
            }
            experiments.push(file.trim_prefix(".").display().to_string());
        }
    }
    if experiments.is_empty() {
        return None;
    }

    let manifests = as_written::read(&disk_folder::open(folder).ok()?, "").ok()?;
    (!manifests.files.is_empty()).then_some(experiments)
}

/// Whether a change at this path may add a manifest, as when an empty file is filled.
fn may_get_manifests(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known))
        || path.is_dir() && !path.ends_with(".git")
}

/// The name of the file or folder, as far as a scenario may have it.
fn scenario_name(path: &Path) -> String {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
    let name = stem.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
    match name.trim_matches('-') {
        "" => "manifests".to_owned(),
        name => name.to_owned(),
    }
}

/// Says how the cluster differs from what the files alone would give.
pub(super) fn notes(
    repository: &Repository,
    way: &Way,
    experiment: &Experiment,
    locale: &Locale,
) -> Vec<String> {
    let list = |id: &str, names: Vec<&str>| {
        (!names.is_empty())
            .then(|| locale.sentence(id, &[("names", &names.join(", ")), ("way", &way.name)]))
    };
    let others = repository.ways.all.iter().filter(|other| other.name != way.name);
    let lists = [
        list(
            "manifests-other-ways",
            others.map(|other| &*other.name).take(WAYS_NAMED_MAX).collect(),
        ),
        list("manifests-supplied", experiment.supplied.iter().map(String::as_str).collect()),
        list(
            "manifests-skipped-kinds",
            experiment.skipped_kinds.iter().map(String::as_str).collect(),
        ),
        list("manifests-unused-files", repository.ways.unused.iter().map(String::as_str).collect()),
    ];

    lists.into_iter().flatten().collect()
}
