//! `podlab break --all`: one table of what each workload survives.

use std::io::Write;

use serde_json::{Value, json};

use podlab_app::lab::words::{count, target as name, time};
use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_app::text::{fit, width};
use podlab_engine::SortedSet;
use podlab_kubectl::words::quoted;
use podlab_lab::production::{self, FAILURES, RATE};
use podlab_lab::{Account, LabError};
use podlab_model::ObjectKey;

use super::account::with_costs;
use super::{Break, Stage};
use crate::args::Format;
use crate::console::Console;
use crate::failure::Failure;

const CELL_COLUMNS: usize = 18;

type Tried = Result<Account, LabError>;

pub(super) fn print(
    args: &Break,
    stage: &Stage,
    locale: &Locale,
    out: &mut Console<'_>,
) -> Result<(), Failure> {
    let workloads = production::workloads(&stage.cluster);
    let Some(first) = workloads.first() else {
        return Err(Failure::input("there is no Deployment or StatefulSet to break"));
    };
    let path = args.path.as_deref();
    let rows = workloads.iter().map(|it| (it, production::try_all(&stage.cluster, it, path)));
    if args.output == Format::Json {
        let rows = Value::from_iter(rows.map(|(workload, results)| document(workload, &results)));
        return Ok(writeln!(out, "{}", json!({"workloads": rows}))?);
    }

    let names = workloads.iter().map(|it| name(it).len()).max().unwrap_or(0);
    let headings = FAILURES.map(|failure| locale.text(&format!("lab-all-{failure}")));
    let headings = String::from_iter(headings.iter().enumerate().map(|(at, it)| padded(at, it)));
    out.heading(fit(&locale.text("lab-all-workload"), names, "") + &headings)?;

    // A row takes seconds, so each is printed when it is known.
    let mut notes = SortedSet::new();
    let mut stand_ins = SortedSet::new();
    for (workload, results) in rows {
        write!(out, "{}", fit(&name(workload), names, ""))?;
        for (column, result) in results.iter().enumerate() {
            let Cell { meaning, text } = cell(result, locale);
            out.paint(meaning, padded(column, &text))?;
        }
        writeln!(out)?;
        out.flush()?;
        for result in &results {
            match result {
                Ok(account) => {
                    stand_ins.extend(account.stand_ins().map(str::to_owned));
                    notes.extend(account.unreached().map(|_| locale.text("lab-all-unmeasured")));
                }
                Err(error) => _ = notes.insert(format!("{}: {error}", name(workload))),
            }
        }
    }

    writeln!(out)?;
    out.wrapped("", Meaning::Text, &locale.with("lab-all-legend", &[("rate", RATE.into())]))?;
    notes.iter().try_for_each(|note| out.wrapped("", Meaning::Text, note))?;
    if !stand_ins.is_empty() {
        let images = Vec::from_iter(stand_ins).join(", ");
        out.wrapped("", Meaning::Text, &locale.with("lab-stand-in", &[("images", images.into())]))?;
    }

    let place = match (&args.from, &args.scenario) {
        (Some(path), _) => format!(" --from {}", quoted(&path.to_string_lossy())),
        (_, Some(scenario)) => format!(" --in {}", quoted(scenario)),
        (None, None) => String::new(),
    };
    let ways = String::from_iter(stage.ways.iter().map(|it| format!(" --way {}", quoted(it))));
    let path = String::from_iter(path.map(|it| format!(" --path {}", quoted(it))));
    Ok(writeln!(
        out,
        "\n{}\n  $ podlab break node-down {}{place}{ways}{path}",
        locale.text("lab-all-more"),
        name(first)
    )?)
}

/// A cell with the gap before it. A line does not end in blanks.
fn padded(column: usize, text: &str) -> String {
    let least = if column + 1 == FAILURES.len() { 0 } else { CELL_COLUMNS };
    format!("  {}", fit(text, width(text).max(least), ""))
}

struct Cell {
    meaning: Meaning,
    text: String,
}

/// The worst that has happened.
fn cell(result: &Tried, locale: &Locale) -> Cell {
    let Ok(account) = result else {
        return Cell { meaning: Meaning::Muted, text: locale.text("lab-all-untried") };
    };
    let outcome = account.outcome();

    let harm = if account.is_focus_unwell() {
        Some(locale.text(if account.is_focus_down() { "lab-all-lasts" } else { "lab-all-stuck" }))
    } else if outcome.has_check_failed {
        Some(locale.text("lab-all-blocked"))
    } else if outcome.requests_lost > 0 && account.bystander().is_none() {
        Some(locale.with("lab-all-lost", &[("lost", count(outcome.requests_lost).into())]))
    } else {
        let is_felt = outcome.outage.as_millis() >= 500;
        is_felt
            .then(|| locale.with("lab-all-down", &[("time", time(locale, outcome.outage).into())]))
    };
    let others = [
        (outcome.has_lost_data, "lab-all-data"),
        (outcome.stop.is_some_and(|stop| stop.was_killed), "lab-all-killed"),
        (outcome.has_failed_stop, "lab-all-failed-stop"),
    ];
    let others = others.into_iter().filter(|(is_so, _)| *is_so).map(|(_, id)| locale.text(id));

    let all = Vec::from_iter(harm.into_iter().chain(others));
    let (meaning, id) = match account.unreached().or(account.bystander()) {
        _ if !all.is_empty() => return Cell { meaning: Meaning::Bad, text: all.join(", ") },
        Some(_) => (Meaning::Warning, "experiment-not-measured"),
        None if outcome.has_measured_requests => (Meaning::Good, "lab-all-survives"),
        None => (Meaning::Text, "lab-all-stays-ready"),
    };
    Cell { meaning, text: locale.text(id) }
}

fn document(workload: &ObjectKey, results: &[Tried; 4]) -> Value {
    let failures = FAILURES.iter().zip(results).map(|(failure, result)| match result {
        Ok(account) => {
            let stand_ins = Value::from_iter(account.stand_ins());
            with_costs(json!({"failure": failure, "standIns": stand_ins}), &account.outcome())
        }
        Err(error) => json!({"failure": failure, "error": error.to_string()}),
    });
    json!({"target": workload.to_string(), "namespace": *workload.namespace, "failures": Value::from_iter(failures)})
}
