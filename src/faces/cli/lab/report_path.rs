//! The file that `--report` names. It is checked before anything is simulated.

use std::fs::{self, File};
use std::io::{ErrorKind, Read};
use std::path::Path;

use podlab_app::lab::report_file::MARK;

use crate::failure::Failure;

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
            return Err(report.refusal(&"a report is called FILE.html, or FILE.xml for JUnit"));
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
            &"it exists and is no report of podlab's, so it is left as it is; choose another name",
        ))
    }

    pub(super) fn write(&self, text: &str) -> Result<(), Failure> {
        // A run may take minutes.
        self.check_is_free()?;
        fs::write(self.path, text).map_err(|error| self.refusal(&error))
    }

    pub(super) fn refusal(&self, reason: &dyn std::fmt::Display) -> Failure {
        Failure::input(format!("{}: {reason}", self.path.display()))
    }
}
