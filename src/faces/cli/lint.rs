//! `podlab lint`: what is wrong with scenario files.

use std::io::Write;
use std::path::Path;

use serde_json::json;

use podlab_engine::Sort;
use podlab_explain::diagnosis::TEXTS;
use podlab_scenario::Scenario;
use podlab_scenario::course::Course;
use podlab_scenario::killercoda::Converted;
use podlab_scenario::lint::course::{Placed, lint_course};
use podlab_scenario::lint::{Finding, Severity};
use podlab_scenario::teaching::Teaching;

use super::BAD_INPUT;
use super::args::{Format, Paths};
use super::failure::Failure;
use super::killercoda;
use super::sources::LessonFile;

/// Returns 0 when no finding is an error.
///
/// # Errors
/// When a path does not exist or a file cannot be read.
pub fn lint(args: &Paths, out: &mut dyn Write) -> Result<u8, Failure> {
    let (converted, lessons) = killercoda::with_lessons(&args.paths)?;
    let mut findings: Vec<_> = converted.iter().flat_map(Converted::lint).collect();
    findings.extend(lessons.iter().flat_map(LessonFile::lint));
    findings.extend(course_findings(&lessons));
    findings.extend(lessons.iter().flat_map(unknown_reasons));

    for finding in &findings {
        print(finding, args.output, out)?;
    }

    if args.output == Format::Text {
        let noun = if converted.is_empty() { "file" } else { "scenario" };
        let files = match lessons.len() + converted.len() {
            1 => format!("1 {noun}"),
            count => format!("{count} {noun}s"),
        };
        match findings.len() {
            0 => writeln!(out, "{files}, nothing wrong")?,
            1 => writeln!(out, "{files}, 1 finding")?,
            count => writeln!(out, "{files}, {count} findings")?,
        }
    }

    Ok(if findings.iter().any(is_error) { BAD_INPUT } else { 0 })
}

/// The entries of `leaves` that *why* never gives. The crate of the other lints does not know *why*.
fn unknown_reasons(file: &LessonFile) -> Vec<Finding> {
    // One that does not load has its finding already.
    let Some(Ok(lesson)) = file.text.contains("leaves:").then(|| file.load()) else {
        return Vec::new();
    };
    let is_known = |reason: &str| {
        TEXTS
            .iter()
            .any(|it| it.english.lines().any(|line| line.starts_with(&format!("{reason} ="))))
    };

    let reasons = Teaching::of(&lesson).leaves.iter().enumerate();
    let findings = reasons.filter(|(_, reason)| !is_known(reason)).map(|(index, reason)| {
        let place = lesson.spans.nearest(&format!("/spec/leaves/{index}")).value.start;
        Finding {
            severity: Severity::Error,
            file: lesson.source.to_string(),
            line: place.line,
            column: place.column,
            path: format!("spec.leaves[{index}]"),
            message: format!("{reason} is not one of the reasons that `why` gives"),
            hint: Some("`podlab why -o json` prints the `reason` of each finding".to_owned()),
        }
    });
    findings.collect()
}

/// The lessons of a folder are a course, in the order of their labels `order`.
fn course_findings(files: &[LessonFile]) -> Vec<Finding> {
    let declaring =
        files.iter().filter(|it| it.text.contains("teaches") || it.text.contains("needs"));
    if declaring.count() < 2 {
        return Vec::new();
    }
    // One that does not load has its finding already.
    let mut lessons = Vec::from_iter(files.iter().filter_map(|file| file.load().ok()));

    let course = Course::get();
    let folder = |lesson: &Scenario| Path::new(&*lesson.source).parent().map(Path::to_owned);
    let place = |lesson: &Scenario| course.lessons().position(|name| name == lesson.name());
    lessons.stable_sort_by_key(|lesson| (folder(lesson), lesson.order(), place(lesson)));

    let in_folder = |lessons: &[Scenario]| {
        let placed = lessons
            .iter()
            .map(|lesson| Placed { lesson, is_extra: course.is_extra(lesson.name()) });
        lint_course(&Vec::from_iter(placed))
    };
    lessons.chunk_by(|one, other| folder(one) == folder(other)).flat_map(in_folder).collect()
}

fn is_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error
}

fn print(finding: &Finding, format: Format, out: &mut dyn Write) -> Result<(), Failure> {
    match format {
        Format::Text => writeln!(out, "{finding}")?,
        Format::Json => {
            let line = json!({
                "file": finding.file,
                "line": finding.line,
                "column": finding.column,
                "error": is_error(finding),
                "message": finding.message,
                "hint": finding.hint,
            });
            writeln!(out, "{line}")?;
        }
    }
    Ok(())
}
