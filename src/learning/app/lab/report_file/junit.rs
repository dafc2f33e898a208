//! The expectations of an experiment as JUnit XML, with one case for each.

use podlab_engine::SortedSet;
use podlab_lab::{Programme, Verdict};

use super::MARK;
use crate::handout::html;
use crate::lab::results::{self, Summary};
use crate::lab::standing;
use crate::locale::Locale;

struct Case {
    name: String,
    ending: Ending,
    detail: String,
}

#[derive(PartialEq, Eq)]
enum Ending {
    Passed,
    Failure,
    /// The entry could not happen.
    Error,
}

/// Each warning is a case too, which fails if `is_strict`.
#[must_use]
pub fn of(locale: &Locale, played: &Programme, warnings: &[String], is_strict: bool) -> String {
    let mut cases = cases(locale, played);
    for warning in warnings {
        let ending = if is_strict { Ending::Failure } else { Ending::Passed };
        cases.push(Case { name: warning.clone(), ending, detail: warning.clone() });
    }

    // Jenkins rejects a report without test cases.
    if cases.is_empty() {
        let detail = standing::sentence(locale, played.recording()).text;
        cases.push(Case {
            name: locale.text("experiment-whole-run"),
            ending: Ending::Passed,
            detail,
        });
    }
    document(played.scenario.name(), cases)
}

/// Returns the report of a run that ended with an error instead of a result.
#[must_use]
pub fn of_error(locale: &Locale, suite: &str, error: &str) -> String {
    let name = locale.text("experiment-whole-run");
    document(suite, vec![Case { name, ending: Ending::Error, detail: error.to_owned() }])
}

fn document(suite: &str, cases: Vec<Case>) -> String {
    let suite = escaped(suite);
    let [failures, errors] = [Ending::Failure, Ending::Error]
        .map(|ending| cases.iter().filter(|it| it.ending == ending).count());
    let counts = format!(
        r#"name="{suite}" tests="{}" failures="{failures}" errors="{errors}""#,
        cases.len()
    );

    let mut xml = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{MARK}\n<testsuites {counts}>\n<testsuite {counts}>\n"
    );
    let mut names = SortedSet::new();
    for case in cases {
        let (name, detail) = (unique(&escaped(&case.name), &mut names), escaped(&case.detail));
        let content = match case.ending {
            Ending::Passed => format!("<system-out>{detail}</system-out>"),
            Ending::Failure => format!(r#"<failure message="{detail}">{detail}</failure>"#),
            Ending::Error => format!(r#"<error message="{detail}">{detail}</error>"#),
        };
        xml += &format!("<testcase classname=\"{suite}\" name=\"{name}\">{content}</testcase>\n");
    }
    xml + "</testsuite>\n</testsuites>\n"
}

fn cases(locale: &Locale, played: &Programme) -> Vec<Case> {
    let case = |place: &str, verdict: &Verdict| Case {
        name: format!("{place}: {}", results::expectation(locale, verdict)),
        ending: if verdict.is_met() { Ending::Passed } else { Ending::Failure },
        detail: results::verdict_sentence(locale, verdict).text,
    };

    let mut cases = Vec::new();
    for item in &played.items {
        let Summary { name, target, .. } = Summary::of(locale, item);
        let place = format!("{} {name} {target}", results::clock(item)).trim_end().to_owned();
        let detail = Vec::from_iter(
            results::report(locale, played, item).result.into_iter().map(|it| it.text),
        )
        .join("\n");
        if item.error().is_some() {
            cases.push(Case { name: place, ending: Ending::Error, detail });
        } else if item.checked().is_some() {
            let name = format!("{} {}", results::clock(item), results::title(locale, played, item));
            cases.push(Case { name, detail, ..case(&place, &item.verdicts()[0]) });
        } else {
            cases.extend(item.verdicts().iter().map(|it| case(&place, it)));
        }
    }
    cases.extend(
        played.verdicts_of_whole().iter().map(|it| case(&locale.text("experiment-whole-run"), it)),
    );
    cases
}

/// GitLab shows only the first of several cases with the same name.
fn unique(name: &str, taken: &mut SortedSet<String>) -> String {
    let mut candidate = name.to_owned();
    let mut number = 1;
    while !taken.insert(candidate.clone()) {
        number += 1;
        candidate = format!("{name} ({number})");
    }
    candidate
}

/// XML forbids two more characters than HTML.
fn escaped(text: &str) -> String {
    html::escaped(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}")
}
