//! The runs of a failure side by side, and what has been changed between them.

use podlab_lab::{Difference, LiveRun, Range, RunRow, RunTable, Runs};
use podlab_model::ObjectKey;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::{Cost, Plan};
use podlab_session::Cluster;

use super::chart::{self, Bar, Chart};
use super::report::Sentence;
use super::words;
use crate::locale::Locale;
use crate::symbols::Meaning;

/// The first run is shown, and so many of the last.
const LAST_RUNS_MAX: usize = 5;

/// `None` until the last failure has been run twice.
#[must_use]
pub(crate) fn chart(locale: &Locale, runs: &Runs, plan: &Plan) -> Option<Chart> {
    let RunTable { cost, rows } = runs.table(&plan.failure.name).filter(|it| it.rows.len() > 1)?;
    let longest = rows.iter().map(|row| row.size).fold(1, u64::max);

    let shown = rows
        .iter()
        .enumerate()
        .filter(|(index, _)| *index == 0 || index + LAST_RUNS_MAX >= rows.len());
    let bars = shown.map(|(index, row)| {
        let changes = match &row.differences[..] {
            _ if index == 0 => locale.text("lab-unchanged"),
            [] => locale.text("lab-no-edit"),
            all => differences(locale, all, plan),
        };
        let is_stuck = row.outcome.recovered_after.is_none() && cost != Cost::Recovery;
        Bar {
            title: locale
                .with("lab-run", &[("number", (index + 1).into()), ("changes", changes.into())]),
            figure: figure(locale, cost, row),
            percent: (row.size * 100).div_ceil(longest).try_into().expect("none is longer"),
            note: if is_stuck { locale.text("lab-needed-repair") } else { String::new() },
            cells: Vec::new(),
            meaning: if row.is_harmless { Meaning::Good } else { Meaning::Bad },
        }
    });

    let is_harmless = rows.last().is_some_and(|row| row.is_harmless);
    Some(Chart {
        heading: locale.text("lab-your-runs"),
        measure: locale.text(chart::measure(cost)),
        other_measures: Vec::new(),
        bars: bars.collect(),
        remarks: Vec::new(),
        conclusion: is_harmless.then(|| Sentence::new(locale.text("lab-unharmed"), Meaning::Good)),
        is_needless: false,
    })
}

/// The last result of a failure, in a few words for the list.
pub(crate) fn last_result(locale: &Locale, runs: &Runs, failure: &str) -> Option<String> {
    let RunTable { cost, rows } = runs.table(failure)?;
    let last = rows.last()?;
    Some(match last.outcome.requests_lost.own {
        _ if last.is_harmless => locale.text("lab-no-harm"),
        0 if last.outcome.recovered_after.is_none() => locale.text("lab-needed-repair"),
        0 => figure(locale, cost, last),
        lost => locale.sentence("lab-all-lost", &[("lost", &words::count(lost))]),
    })
}

/// What the user has changed since the last run, and how to try it.
pub(crate) fn edits(locale: &Locale, live: &LiveRun, cluster: &Cluster) -> Option<String> {
    let is_running = live.last_failure().is_none_or(|item| !item.is_over())
        || live.last_repair().is_some_and(|item| !item.is_final());
    // There, `again` would restart the experiment without the changes.
    let plays_timeline = live
        .timeline()
        .is_some_and(|played| is_stepless(&played.scenario) && !played.items.is_empty());
    let plan = live.runs().last_plan().filter(|_| !is_running && !plays_timeline)?;
    let changes = differences(locale, &live.runs().edits(cluster), plan);
    (!changes.is_empty()).then(|| locale.sentence("lab-edited", &[("changes", &changes)]))
}

fn figure(locale: &Locale, cost: Cost, row: &RunRow) -> String {
    chart::figure(locale, cost, Range { least: row.size, most: row.size }, &row.outcome)
}

/// `readinessProbe, db replicas: 2`. The workload that the failure hits is not named.
pub(crate) fn differences(locale: &Locale, all: &[Difference], plan: &Plan) -> String {
    // After the field of another object, one without a name would seem to belong to that.
    let is_about_focus = all.iter().all(|difference| match difference {
        Difference::Set { object, .. } | Difference::Unset { object, .. } => {
            plan.site.focus().as_ref() == Some(object)
        }
        _ => true,
    });
    let of = |object: &ObjectKey, text: &str| {
        if is_about_focus { text.to_owned() } else { format!("{object} {text}") }
    };
    let without = |what: &str| locale.sentence("lab-without", &[("what", what)]);

    let texts = all.iter().map(|difference| match difference {
        Difference::Masters(count) => locale.with("lab-masters", &[("count", (*count).into())]),
        Difference::Added(object) => object.to_string(),
        Difference::Removed(object) => without(&object.to_string()),
        Difference::Set { object, path, value: Some(value) } => {
            of(object, &format!("{path}: {value}"))
        }
        Difference::Set { object, path, value: None } => of(object, path),
        Difference::Unset { object, path } => without(&of(object, path)),
    });
    Vec::from_iter(texts).join(", ")
}
