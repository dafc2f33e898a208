//! `podlab lint`: what is wrong with scenario files.

use std::io::Write;
use std::path::Path;

use serde_json::json;

use podlab_app::symbols::Meaning;
use podlab_engine::Sort;
use podlab_explain::diagnosis::TEXTS;
use podlab_scenario::Scenario;
use podlab_scenario::course::{self, Course};
use podlab_scenario::killercoda::Converted;
use podlab_scenario::lint::course::{Placed, lint_course, misspelt_needs, unknown_reviews};
use podlab_scenario::lint::story::warning;
use podlab_scenario::lint::{Finding, Severity};

use super::BAD_INPUT;
use super::args::{Format, Paths};
use super::console::Console;
use super::failure::Failure;
use super::progress_line::Doing;
use super::sources::{self, LessonFile};
use super::{course_folder, killercoda};

/// Returns 0 when no finding is an error.
///
/// # Errors
/// When a path does not exist or a file cannot be read.
pub(crate) fn lint(args: &Paths, out: &mut Console<'_>) -> Result<u8, Failure> {
    let paths = sources::or_current_folder(&args.paths)?;
    let (converted, lessons) = killercoda::with_lessons(&paths)?;
    let mut findings: Vec<_> = converted.iter().flat_map(Converted::lint).collect();
    for (number, lesson) in (1..).zip(&lessons) {
        let _progress = out.progress(Doing::Scenario { number, count: lessons.len() })?;
        let mut found = lesson.lint();
        found.extend(typos_in_story(lesson));
        // What lessons take from their course would be found once for each.
        found.retain(|new| {
            !new.file.ends_with(course::FILE_NAME)
                || findings.iter().all(|old| old.to_string() != new.to_string())
        });
        findings.append(&mut found);
    }
    for folder in course_folder::all_in(&paths)? {
        // A lesson that does not load has its finding already.
        let mut found = course::lint(&folder);
        found.retain(|finding| !findings.contains(finding));
        findings.append(&mut found);
    }
    findings.extend(course_findings(&lessons));
    findings.extend(review_findings(&lessons));
    findings.extend(lessons.iter().flat_map(unknown_reasons));

    // In a draft, the warnings about parts that are not written yet would bury the errors.
    if args.output == Format::Text {
        findings.stable_sort_by_key(|finding| finding.severity);
    }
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
            0 => out.line(Meaning::Good, format_args!("{files}, no problems"))?,
            1 => writeln!(out, "{files}, 1 finding")?,
            count => writeln!(out, "{files}, {count} findings")?,
        }
    }

    Ok(if findings.iter().any(is_error) { BAD_INPUT } else { 0 })
}

/// The crate of the other lints does not know which code of a story is a command.
fn typos_in_story(file: &LessonFile) -> Vec<Finding> {
    // One that does not load has its finding already.
    let Ok(lesson) = file.try_load() else { return Vec::new() };
    podlab_fuzz::story::typos(&lesson).iter().map(|flaw| flaw.warning(&lesson)).collect()
}

/// The entries of `leaves` that *why* never gives. The crate of the other lints does not know *why*.
fn unknown_reasons(file: &LessonFile) -> Vec<Finding> {
    // One that does not load has its finding already.
    let Some(Ok(lesson)) = file.text.contains("leaves:").then(|| file.try_load()) else {
        return Vec::new();
    };
    let is_known = |reason: &str| {
        TEXTS
            .iter()
            .any(|it| it.english.lines().any(|line| line.starts_with(&format!("{reason} ="))))
    };

    let reasons = lesson.spec().leaves.iter().enumerate();
    let findings = reasons.filter(|(_, reason)| !is_known(reason)).map(|(index, reason)| {
        let message = format!("{reason} is not a reason that `why` reports");
        Finding {
            severity: Severity::Error,
            hint: Some("`podlab why -o json` prints the `reason` of each finding".to_owned()),
            ..warning(&lesson, &format!("/spec/leaves/{index}"), "", message)
        }
    });
    findings.collect()
}

/// An exam that is checked alone may name any lesson of its author.
fn review_findings(files: &[LessonFile]) -> Vec<Finding> {
    if files.len() < 2 || files.iter().all(|file| !file.text.contains("assessment:")) {
        return Vec::new();
    }
    let lessons = Vec::from_iter(files.iter().filter_map(|file| file.try_load().ok()));
    let names = Vec::from_iter(lessons.iter().map(Scenario::name));
    lessons.iter().flat_map(|lesson| unknown_reviews(lesson, &names)).collect()
}

/// Without a `course.yaml`, the lessons of a folder are a course in the order of their labels `order`.
fn course_findings(files: &[LessonFile]) -> Vec<Finding> {
    let files = Vec::from_iter(files.iter().filter(|file| !file.is_in_course));
    let declaring =
        files.iter().filter(|it| it.text.contains("teaches") || it.text.contains("needs"));
    if declaring.clone().count() < 2 {
        return declaring
            .filter_map(|it| it.try_load().ok())
            .flat_map(|it| misspelt_needs(&it))
            .collect();
    }
    // One that does not load has its finding already.
    let mut lessons = Vec::from_iter(files.iter().filter_map(|file| file.try_load().ok()));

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

fn print(finding: &Finding, format: Format, out: &mut Console<'_>) -> Result<(), Failure> {
    match format {
        Format::Text => {
            let Finding { file, line, column, message, hint, .. } = finding;
            write!(out, "{file}:{line}:{column}: ")?;
            match finding.severity {
                Severity::Error => out.paint(Meaning::Bad, "error:")?,
                Severity::Warning => out.paint(Meaning::Warning, "warning:")?,
            }
            writeln!(out, " {message}")?;
            if let Some(hint) = hint {
                out.line(Meaning::Accent, format_args!("  {hint}"))?;
            }
        }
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
