//! What *why* says of the things that a goal looks at, for a solution that has not reached it.

use podlab_app::locale::Locale;
use podlab_app::why::Reader;
use podlab_explain::diagnosis::{self, Diagnosis, Health, Subject};
use podlab_scenario::Language;
use podlab_scenario::goal::LookedAt;
use podlab_scenario::test::Stuck;

/// Of a long list of Pods, no more are examined.
const EXAMINED_MAX: usize = 50;
/// More problems than these would bury the first.
const SHOWN_MAX: usize = 3;

/// Lines to append to the failure; none if all is well with the cluster.
pub(super) fn explain(stuck: &Stuck<'_>) -> String {
    let cluster = stuck.cluster;
    let subjects = stuck.looked_at.iter().take(EXAMINED_MAX).filter_map(|thing| match thing {
        LookedAt::Object(key) => Some(Subject::Object(key.clone())),
        LookedAt::Load(name) => Some(Subject::Load(name.as_str().into())),
        _ => None,
    });

    // Pods that were never created are in no list, and a script does not say what it looks at.
    let mut problems = distinct_problems(stuck, subjects);
    if problems.is_empty() {
        problems = distinct_problems(stuck, diagnosis::unwell(cluster, EXAMINED_MAX));
    }

    let locale = Locale::new(Language::English);
    let reader = Reader { cluster, locale: &locale, arrived_at: stuck.arrived_at };
    problems.iter().map(|problem| text(&reader, problem)).collect()
}

/// The Pods of a Deployment mostly have the same problem, which is told once.
fn distinct_problems(
    stuck: &Stuck<'_>,
    subjects: impl IntoIterator<Item = Subject>,
) -> Vec<Diagnosis> {
    let mut problems: Vec<Diagnosis> = Vec::new();
    for subject in subjects {
        let found = diagnosis::diagnose(stuck.cluster, &subject);
        let is_told = problems.iter().any(|told| match (&told.root, &found.root) {
            (Some(one), Some(other)) if one.culprit == other.culprit => true,
            _ => told.cause().finding.id == found.cause().finding.id,
        });

        if found.health != Health::Healthy && !is_told && problems.len() < SHOWN_MAX {
            problems.push(found);
        }
    }
    problems
}

fn text(reader: &Reader<'_>, problem: &Diagnosis) -> String {
    let notes = problem.notes.iter().filter(|note| !note.is_about_root());
    let findings = problem.links.iter().map(|link| &link.finding).chain(notes);
    let sentences = findings.map(|finding| reader.locale.finding(finding));
    let root = problem.root.as_ref().map(|root| format!("root: {}", reader.root_sentence(root)));

    let lines: String = sentences.chain(root).map(|line| format!("\n  {line}")).collect();
    format!("\nwhy {}{lines}", problem.symptom().subject)
}
