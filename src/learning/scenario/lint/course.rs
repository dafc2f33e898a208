//! Checks lessons as a course: none may need a concept, or use one of its terms, before another has
//! taught it.

use podlab_model::suggest;

use super::{Finding, Lint};
use crate::course::Course;
use crate::markdown::{Document, Kind, prose};
use crate::recovery::Gaps;
use crate::scenario::Scenario;

/// A lesson in its place in a course.
#[derive(Clone, Copy)]
pub struct Placed<'s> {
    pub lesson: &'s Scenario,
    /// Only other extras may rely on what an extra teaches.
    pub is_extra: bool,
}

/// The English of a text, without its blocks of code and the targets of its links.
pub(super) struct Prose {
    pointer: String,
    words: String,
    /// The passages in bold, which is how a lesson introduces a term.
    bold: Vec<String>,
}

impl Prose {
    pub(super) fn new(pointer: &str, markdown: &str) -> Self {
        let document = Document::parse(markdown);
        let text = prose(&document.nodes);
        let words = text.split_whitespace().filter(|word| !word.contains("://"));
        let bold = document.elements().filter(|element| element.kind == Kind::Strong);

        Self {
            pointer: pointer.to_owned(),
            words: Vec::from_iter(words).join(" "),
            bold: bold.map(|element| prose(&element.children)).collect(),
        }
    }

    fn defines(&self, term: &str) -> bool {
        self.bold.iter().any(|bold| has_term(bold, term))
    }
}

/// Whoever plays a course is taken to know those of podlab's concepts that it does not teach.
#[must_use]
pub fn lint_course(lessons: &[Placed<'_>]) -> Vec<Finding> {
    lint_in_course(Course::get(), lessons)
}

pub(crate) fn lint_in_course(course: &Course, lessons: &[Placed<'_>]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (index, placed) in lessons.iter().enumerate() {
        let is_behind = |at: usize| at <= index && (placed.is_extra || !lessons[at].is_extra);
        let taught = lessons
            .iter()
            .enumerate()
            .flat_map(|(at, it)| it.lesson.spec().teaches.iter().map(move |concept| (concept, at)));
        let (known, mut unknown): (Vec<_>, Vec<_>) = taught.partition(|(_, at)| is_behind(*at));
        unknown.retain(|(concept, _)| known.iter().all(|(it, _)| it != concept));

        let gaps = Gaps::default();
        let mut lint = Lint::new(placed.lesson, &gaps);
        lint.texts();
        lint.findings.clear();

        for (number, need) in placed.lesson.spec().needs.iter().enumerate() {
            let message = match unknown.iter().find(|(concept, _)| *concept == need) {
                Some((_, at)) => format!("which {} teaches later", lessons[*at].lesson.name()),
                None if known.iter().any(|(concept, _)| *concept == need) => continue,
                None if course.concept(need).is_some() => continue,
                None => "which no lesson teaches".to_owned(),
            };
            let hint = match meant_concept(course, need) {
                Some(meant) => format!("did you mean {meant}?"),
                None => "an earlier lesson has to name it in `teaches`".to_owned(),
            };
            let message = format!("this lesson needs \"{need}\", {message}");
            lint.warning(&format!("/spec/needs/{number}"), message, hint);
        }
        for (concept, at) in unknown {
            lint.early_terms(course, concept, lessons[at].lesson.name());
        }
        findings.append(&mut lint.findings);
    }
    findings
}

/// For a lesson that is checked alone. Others may teach what it needs, so only a near miss is told.
#[must_use]
pub fn misspelt_needs(lesson: &Scenario) -> Vec<Finding> {
    let gaps = Gaps::default();
    let mut lint = Lint::new(lesson, &gaps);
    for (number, need) in lesson.spec().needs.iter().enumerate() {
        if let Some(meant) = meant_concept(Course::get(), need) {
            let message = format!("podlab's course has no concept \"{need}\"");
            lint.warning(
                &format!("/spec/needs/{number}"),
                message,
                format!("did you mean {meant}?"),
            );
        }
    }
    lint.findings
}

/// The lessons that the tasks of an exam recommend, and that are neither podlab's nor among `own`.
#[must_use]
pub fn unknown_reviews(exam: &Scenario, own: &[&str]) -> Vec<Finding> {
    let gaps = Gaps::default();
    let mut lint = Lint::new(exam, &gaps);
    let mut known = own.to_vec();
    known.extend(Course::get().lessons());

    for (index, step) in exam.spec().steps.iter().enumerate() {
        let names = step.task.iter().flat_map(|task| &task.review).enumerate();
        for (number, name) in names.filter(|(_, name)| !known.contains(&name.as_str())) {
            let hint = suggest::closest(name, known.iter().copied())
                .map(|it| format!("did you mean {it}?"));
            let at = format!("/spec/steps/{index}/task/review/{number}");
            lint.warning(&at, format!("there is no lesson \"{name}\""), hint);
        }
    }
    lint.findings
}

/// The concept that has an unknown name among its terms, or nearly as its own.
fn meant_concept<'c>(course: &'c Course, name: &str) -> Option<&'c str> {
    let letters = |word: &str| word.replace([' ', '-'], "").to_lowercase();
    let by_term = course
        .known_concepts()
        .find(|it| it.terms.iter().any(|term| letters(term) == letters(name)));
    let by_name = || suggest::closest(name, course.known_concepts().map(|it| it.name.as_str()));
    by_term.map(|it| it.name.as_str()).or_else(by_name).filter(|_| course.concept(name).is_none())
}

impl Lint<'_> {
    fn early_terms(&mut self, course: &Course, concept: &str, teacher: &str) {
        let own_term = [concept.replace('-', " ")];
        let terms = course.concept(concept).map_or(own_term.as_slice(), |it| &it.terms);

        for term in terms {
            let Some(first) = self.prose.iter().find(|it| has_term(&it.words, term)) else {
                continue;
            };
            if !self.prose.iter().any(|prose| prose.defines(term)) {
                let message = format!("\"{term}\" is used before {teacher} introduces it");
                let hint = "do without it, or explain it here and write it in **bold**".to_owned();
                self.warning(&first.pointer.clone(), message, hint);
            }
        }
    }
}

/// As a whole word, or its plural. A term with a capital, such as `Job`, has to be written so.
fn has_term(text: &str, term: &str) -> bool {
    let lowered = (!term.contains(char::is_uppercase)).then(|| text.to_lowercase());
    let text = lowered.as_deref().unwrap_or(text);
    let is_of_word = |letter: char| letter.is_alphanumeric() || "-_".contains(letter);

    text.match_indices(term).any(|(at, _)| {
        let ending = text[at + term.len()..].split(|letter| !is_of_word(letter)).next();
        !text[..at].ends_with(is_of_word) && matches!(ending, Some("" | "s" | "es"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{catalog, load};

    fn findings(lessons: &[&Scenario]) -> String {
        let is_extra = |lesson: &Scenario| Course::get().is_extra(lesson.name());
        let placed = lessons.iter().map(|lesson| Placed { lesson, is_extra: is_extra(lesson) });
        lint_course(&Vec::from_iter(placed)).iter().map(|it| format!("{it}\n")).collect()
    }

    fn lesson(name: &str, fields: &str, say: &str) -> Scenario {
        let text = format!(
            "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: {name}}}\nspec:\n  \
             title: A\n  {fields}\n  steps:\n  - say: '{say}'\n"
        );
        load(&format!("{name}.yaml"), &text).unwrap()
    }

    #[test]
    fn no_lesson_of_podlab_uses_a_term_before_the_course_has_introduced_it() {
        let lessons = catalog::all().unwrap();
        assert_eq!(findings(&Vec::from_iter(lessons.iter().map(AsRef::as_ref))), "");
    }

    #[test]
    fn an_author_is_told_what_comes_too_early() {
        let early = lesson("one", "needs: [tea-pot, pod, milk]", "Fill the Tea pots and Jobs.");
        let defined = lesson("two", "needs: []", "A **tea pot** holds tea. It is a good job.");
        let teacher = lesson("three", "teaches: [tea-pot, job]", "A tea pot and a Job.");

        let found = findings(&[&early, &defined, &teacher]);
        assert_eq!(
            Vec::from_iter(found.lines().step_by(2)),
            [
                "one.yaml:6:11: warning: this lesson needs \"tea-pot\", which three teaches later",
                "one.yaml:6:25: warning: this lesson needs \"milk\", which no lesson teaches",
                "one.yaml:8:10: warning: \"tea pot\" is used before three introduces it",
                "one.yaml:8:10: warning: \"Job\" is used before three introduces it",
            ]
        );
    }
}
