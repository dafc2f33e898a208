//! The file that `--report` names. It is checked before anything is simulated.

use std::fs::{self, File};
use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};

use podlab_app::locale::Locale;
use podlab_app::outcome::report_file::{self, MARK, junit};
use podlab_app::private_values::PrivateValues;
use podlab_model::text;
use podlab_scenario::Language;

use crate::disk_folder::Visits;
use crate::failure::{Failure, warn};
use crate::files::{read_file, replace};
use crate::repository::Repository;
use crate::sources::LessonFile;

/// Writes an error into each report, so that CI does not publish the result of an earlier run.
/// `input` is the scenario or the manifests that the error may quote.
pub(crate) fn report_error(
    paths: &[PathBuf],
    title: &str,
    input: &Path,
    error: &Failure,
    language: Option<Language>,
) {
    if paths.is_empty() {
        return;
    }

    let (message, private) = (error.to_string(), PrivateValues::of_files(files_at(input)));
    // A path that is refused holds no report of podlab's.
    for report in paths.iter().filter_map(|path| ReportPath::new(path).ok()) {
        let locale = Locale::new(language.unwrap_or(Language::English));
        let text = if report.is_junit {
            junit::of_error(&locale, &private, title, &message)
        } else {
            report_file::of_error(&locale, &private, title, &message)
        };
        if let Err(unwritten) = report.write(&text)
            && unwritten.to_string() != message
        {
            warn(unwritten);
        }
    }
}

/// Returns the names and texts of the files that are read for a scenario or for manifests. What
/// cannot be read cannot have been quoted either.
fn files_at(input: &Path) -> Vec<(String, String)> {
    let mut files = Vec::new();
    if input.is_file() {
        let visits = Visits::default();
        visits.note(input);
        drop(LessonFile::read(input, Some(visits.clone())).map(|file| file.try_load()));
        let paths = visits.then().into_keys().filter(|path| path.is_file());
        files.extend(paths.filter_map(|path| Some((read_file(&path).ok()?, path))));
    }
    if (input.is_file() || input.is_dir())
        && let Ok(repository) = Repository::open_readable(input, None)
    {
        for (name, content) in repository.ways.all.iter().flat_map(|way| way.files()) {
            files.push((content.to_vec(), repository.root.join(name)));
        }
    }

    let named = files.into_iter().map(|(content, path)| {
        (path.display().to_string(), text::decode_lossy(&content).into_owned())
    });
    named.collect()
}

pub(super) struct ReportPath<'p> {
    pub(super) path: &'p Path,
    pub(super) is_junit: bool,
}

impl<'p> ReportPath<'p> {
    pub(super) fn new(path: &'p Path) -> Result<Self, Failure> {
        let has_ending =
            |ending| path.extension().is_some_and(|it| it.eq_ignore_ascii_case(ending));
        let report = Self { path, is_junit: has_ending("xml") };
        if !report.is_junit && !has_ending("html") && !has_ending("htm") {
            return Err(report.refusal(&"a report must be named FILE.html, or FILE.xml for JUnit"));
        }
        if path.parent().is_some_and(|it| !it.as_os_str().is_empty() && !it.is_dir()) {
            return Err(report.refusal(&"its folder does not exist"));
        }
        report.check_is_free()?;
        Ok(report)
    }

    fn check_is_free(&self) -> Result<(), Failure> {
        let mut beginning = Vec::new();
        match fs::symlink_metadata(self.path) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            Ok(found) if !found.is_file() => {}
            Ok(found) if found.len() == 0 => return Ok(()),
            _ => {
                _ = File::open(self.path)
                    .and_then(|it| it.take(100).read_to_end(&mut beginning))
                    .map_err(|it| self.refusal(&it))?
            }
        }

        if String::from_utf8_lossy(&beginning).lines().nth(1) == Some(MARK) {
            return Ok(());
        }
        Err(self.refusal(
            &"it exists and is not a podlab report, so it was not overwritten; choose another \
                name",
        ))
    }

    pub(super) fn write(&self, text: &str) -> Result<(), Failure> {
        // A run may take minutes.
        self.check_is_free()?;
        replace(self.path, text.as_bytes()).map_err(|error| self.refusal(&error))
    }

    pub(super) fn refusal(&self, reason: &dyn std::fmt::Display) -> Failure {
        Failure::input(format!("{}: {reason}", self.path.display()))
    }
}
