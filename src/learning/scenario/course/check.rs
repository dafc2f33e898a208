//! Checks an author's course beyond its types: its names lead somewhere, and its cards can be drawn.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::SortedSet;
use podlab_model::yaml::span::pointer_of_field;

use super::file::{CourseFile, Part, Shared};
use super::{Course, CourseFolder};
use crate::catalog;
use crate::draw::card::{Card, Content};
use crate::folder::Folder;
use crate::lint::course::{Placed, lint_in_course};
use crate::lint::{Finding, Severity, is_valid_name};
use crate::load::LoadError;
use crate::load_failure::{Flaw, LoadFailure};
use crate::scenario::Scenario;

/// Each variant of a card is loaded once, when its course is.
const VARIANTS_MAX: usize = 20;
const CARD_FORMS: &str = "a card has `say`, and either a `question` with `because`, or a \
                          `goal` with `hint` and `solution`";

/// What is wrong with the course in a folder, beyond what each of its lessons shows alone.
#[must_use]
pub fn lint(folder: &Folder) -> Vec<Finding> {
    let CourseFolder { course, lessons, unlisted, .. } = match CourseFolder::load(folder) {
        Ok(loaded) => loaded,
        Err(LoadError { file, line, column, path, message, hint }) => {
            return vec![Finding {
                severity: Severity::Error,
                file,
                line,
                column,
                path,
                message,
                hint,
            }];
        }
    };

    let placed =
        lessons.iter().map(|lesson| Placed { lesson, is_extra: course.is_extra(lesson.name()) });
    let mut findings = lint_in_course(course, &Vec::from_iter(placed));
    // An author cannot change podlab's lessons.
    findings.retain(|it| {
        !lessons.iter().any(|lesson| *lesson.source == *it.file && catalog::has(lesson))
    });

    findings.extend(unused_failures(folder, course, &[&lessons[..], &unlisted].concat()));

    for lesson in unlisted {
        let message = "no chapter lists this lesson, so learners do not see it".to_owned();
        let unlisted = at_name(&lesson, message, "add its name to `lessons` in course.yaml");
        findings.push(Finding { severity: Severity::Warning, ..Finding::of_load_error(unlisted) });
    }
    findings
}

/// A warning for each failure of the course that neither a lesson nor a card takes.
fn unused_failures(folder: &Folder, course: &Course, lessons: &[Arc<Scenario>]) -> Vec<Finding> {
    let file = match CourseFile::read(folder) {
        Ok(file) => file,
        Err(error) => return vec![Finding::of_load_error(error)],
    };

    let written = course.failures.iter().zip(file.root.items(Shared::Failures.list()));
    let unused = written.filter(|(failure, part)| {
        let of_cards = course.cards.iter().filter_map(|it| it["setup"]["failures"].as_array());
        !lessons.iter().any(|lesson| lesson.spec().failures.contains(failure))
            && !of_cards.flatten().any(|taken| *taken == part.value)
    });
    let warnings = unused.map(|(failure, part)| {
        let message = "no lesson uses this failure".to_owned();
        let hint = format!("write `failures: [{}]` in the `spec` of a lesson", failure.name);
        let error = part.error("/name", message, Some(hint));
        Finding { severity: Severity::Warning, ..Finding::of_load_error(error) }
    });
    warnings.collect()
}

pub(super) fn at_name(lesson: &Scenario, message: String, hint: &str) -> LoadFailure {
    Flaw { pointer: "/metadata/name".to_owned(), message, hint: Some(hint.to_owned()) }
        .located(&lesson.origins)
}

pub(super) fn chapters(file: &CourseFile, course: &Course) -> Result<(), LoadFailure> {
    let empty = course.chapters.iter().position(|it| it.lessons.is_empty() && it.extras.is_empty());
    let Some(index) = empty.or(course.chapters.is_empty().then_some(0)) else { return Ok(()) };
    let hint = "write a chapter like {title: Basics, lessons: [first-pod]}".to_owned();
    Err(file.root.error(
        &format!("/chapters/{index}"),
        "there is no lesson here".to_owned(),
        Some(hint),
    ))
}

/// Terms, cards and failures have names of their own, and what they refer to exists.
pub(super) fn names(file: &CourseFile, course: &Course) -> Result<(), LoadFailure> {
    let cards = file.parts("/cards")?;
    let mut terms = Vec::new();
    for part in file.parts("/terms")? {
        terms.extend(if part.value.get("entries").is_some() {
            part.items("/entries")
        } else {
            vec![part]
        });
    }

    // The history of the review knows a card by its name alone.
    are_free(&cards, Card::all().iter().map(|card| card.name.clone()).collect())?;
    are_free(&terms, SortedSet::new())?;
    are_free(&file.root.items(Shared::Failures.list()), SortedSet::new())?;

    let lessons = Vec::from_iter(course.lessons());
    let entries = Vec::from_iter(course.glossary().entries().map(|entry| entry.name.as_str()));
    let concepts = Vec::from_iter(course.known_concepts().map(|concept| concept.name.as_str()));
    for (parts, list, noun, known) in [
        (&cards, "/lessons", "lesson of this course", &lessons),
        (&terms, "/lessons", "lesson of this course", &lessons),
        (&terms, "/see", "term", &entries),
        (&file.root.items("/concepts"), "/needs", "concept", &concepts),
    ] {
        let mut named = parts.iter().flat_map(|part| part.items(list));
        if let Some(wrong) = named.find(|it| known.iter().all(|name| it.value != *name)) {
            return Err(wrong.unknown(noun, known.iter().copied()));
        }
    }
    Ok(())
}

fn are_free(parts: &[Part], mut taken: SortedSet<String>) -> Result<(), LoadFailure> {
    for part in parts {
        let name = &part.value["name"];
        let (message, hint) = match name.as_str().filter(|name| is_valid_name(name)) {
            Some(name) if taken.insert(name.to_owned()) => continue,
            Some(_) => (format!("the name {name} is taken"), "choose another"),
            None => {
                (format!("{name} is not a valid name"), "use lower case letters, digits and '-'")
            }
        };
        return Err(part.error("/name", message, Some(hint.to_owned())));
    }
    Ok(())
}

/// Reads a card, and draws each of its variants.
pub(super) fn card(part: &Part) -> Result<Card, LoadFailure> {
    let card: Card = part.decode()?;
    let length = |list: &Value| list.as_array().map_or(0, Vec::len);
    let variants = card.vary.values().next().map_or(1, length);
    if !(1..=VARIANTS_MAX).contains(&variants)
        || card.vary.values().any(|it| length(it) != variants)
    {
        let message =
            format!("`vary` takes lists of equal length, with 1 to {VARIANTS_MAX} values");
        return Err(part.error("/vary", message, None));
    }
    if card.lessons.is_empty() {
        return Err(part.error(
            "/lessons",
            "a card without a lesson never comes up".to_owned(),
            None,
        ));
    }

    for seed in (0..variants as u64).filter(|_| !card.is_incident()) {
        if !part.decode_as::<Content>(&card.filled(seed))?.is_whole() {
            return Err(part.error(
                "",
                "this card is neither a task nor a question".to_owned(),
                Some(CARD_FORMS.to_owned()),
            ));
        }
        card.load(&card.name, seed)
            .map_err(|it| part.error(&pointer_in_card(&it.path), it.message, it.hint))?;
    }
    Ok(card)
}

/// Where a card has what its scenario has at this path.
fn pointer_in_card(path: &str) -> String {
    let pointer = pointer_of_field(path);
    match pointer.strip_prefix("/spec/steps/0") {
        Some(in_step) => in_step.replacen("/predict", "/question", 1),
        None => pointer.replacen("/spec", "/setup", 1),
    }
}
