//! A problem as a row of Now.

use podlab_explain::diagnosis::{Diagnosis, Subject};
use podlab_lab::problems::{Evidence, Problem};
use podlab_model::Kind;

use super::StatusRow;
use super::wording::{self, first_sentence, list};
use crate::dashboard::scene::Scene;
use crate::outcome::problem;

pub(super) fn of(scene: &Scene<'_>, problem: Problem) -> StatusRow {
    let mut row = alone(scene, &problem);
    let mut others = Vec::new();
    for other in &problem.alike {
        let other_row = alone(scene, other);
        let workload = other
            .group()
            .and(other.subject(scene.cluster))
            .and_then(|subject| subject.key().cloned());
        others.extend(
            workload
                .filter(|key| key.kind != Kind::Service && !row.causes.contains(key))
                .map(|key| key.name.to_string()),
        );
        row.affected.extend(other_row.causes.into_iter().chain(other_row.affected));
    }
    others.dedup();

    let (context, sight) = (&scene.context, scene.sight());
    let also = (!others.is_empty())
        .then(|| context.sentence("status-also", &[("names", &list(scene, others))]));
    let doubt =
        problem.doubt.as_ref().map(|doubt| first_sentence(&problem::doubt(context.locale, doubt)));
    let details = [row.detail.take(), also, doubt].into_iter().flatten();
    let detail = details.reduce(|summary, detail| {
        context.sentence("status-with-detail", &[("summary", &summary), ("detail", &detail)])
    });

    row.detail = match (problem::place(sight.own, &problem), detail) {
        (Some(place), Some(detail)) => Some(format!("{place}: {detail}")),
        (place, detail) => detail.or(place),
    }
    .map(|detail| scene.printable(&detail));
    StatusRow {
        severity: problem.severity,
        clients: problem.clients().cloned().collect(),
        problem: Some(problem),
        ..row
    }
}

/// Without the problems that are like it.
fn alone(scene: &Scene<'_>, problem: &Problem) -> StatusRow {
    let locale = scene.context.locale;
    let row = |summary: String, detail| {
        let summary = scene.printable(&first_sentence(&summary));
        StatusRow { fact: summary.clone(), summary, detail, ..StatusRow::default() }
    };
    match &problem.evidence {
        Evidence::Seen(group) => wording::row(scene, problem, group),
        Evidence::Rejected(_) | Evidence::Overwritten(_) => {
            let (summary, reason) =
                problem::of_file(locale, problem).expect("it is a mistake in a file");
            row(summary, Some(reason.trim_end_matches(['.', '。']).replace('`', "")))
        }
        Evidence::Diagnosed(found) | Evidence::Risk(found) => {
            let symptom = problem::symptom(locale, problem, found);
            let cause = locale.finding(&found.cause().finding);
            // What follows the first sentence of a finding says why.
            let detail = if cause == symptom {
                cause.split_once(". ").or(cause.split_once('。')).map(|(_, rest)| rest)
            } else {
                Some(&*cause)
            };
            let detail = detail.map(first_sentence).filter(|detail| !detail.is_empty());

            let subject = problem.subject(scene.cluster).and_then(|subject| subject.key().cloned());
            let roots = Vec::from_iter(problem.root_object());
            StatusRow {
                causes: subject.into_iter().chain(roots.clone()).collect(),
                roots,
                affected: objects_in(found),
                ..row(symptom, detail)
            }
        }
    }
}

fn objects_in(found: &Diagnosis) -> Vec<podlab_model::ObjectKey> {
    found.links.iter().map(|link| &link.subject).filter_map(Subject::key).cloned().collect()
}
