//! The verdict of an experiment as JUnit XML.

use podlab_engine::SortedSet;
use podlab_lab::{RunStatus, RunVerdict};

use super::{MARK, safe_text};
use crate::locale::Locale;
use crate::outcome::results::CaseText;
use crate::outcome::standing;
use crate::private_values::PrivateValues;

struct Case {
    name: String,
    status: RunStatus,
    detail: String,
}

#[must_use]
pub fn of(locale: &Locale, private: &PrivateValues, verdict: &RunVerdict<'_>) -> String {
    let played = verdict.played;
    let mut cases = Vec::new();
    for case in &verdict.cases {
        let CaseText { name, detail } = CaseText::of(locale, played, case);
        cases.push(Case { name, status: verdict.status_of(case), detail });
    }

    // Jenkins rejects a report without test cases.
    if cases.is_empty() {
        let detail = standing::sentence(locale, played.recording()).text;
        cases.push(Case {
            name: locale.text("experiment-whole-run"),
            status: RunStatus::Passed,
            detail,
        });
    }
    document(private, played.scenario.name(), cases)
}

/// Returns the report of a run that ended with an error instead of a result.
#[must_use]
pub fn of_error(locale: &Locale, private: &PrivateValues, suite: &str, error: &str) -> String {
    let name = locale.text("experiment-whole-run");
    document(
        private,
        suite,
        vec![Case { name, status: RunStatus::Invalid, detail: error.to_owned() }],
    )
}

fn document(private: &PrivateValues, suite: &str, cases: Vec<Case>) -> String {
    // XML forbids two more characters than HTML.
    let escaped =
        |text: &str| safe_text(private, text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}");
    let suite = escaped(suite);
    let [failures, errors] = [RunStatus::Failed, RunStatus::Invalid]
        .map(|status| cases.iter().filter(|it| it.status == status).count());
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
        let content = match case.status {
            RunStatus::Passed => format!("<system-out>{detail}</system-out>"),
            RunStatus::Failed => format!(r#"<failure message="{detail}">{detail}</failure>"#),
            RunStatus::Invalid => format!(r#"<error message="{detail}">{detail}</error>"#),
        };
        xml += &format!("<testcase classname=\"{suite}\" name=\"{name}\">{content}</testcase>\n");
    }
    xml + "</testsuite>\n</testsuites>\n"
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
