//! `podlab break --all`: one table of what each workload survives.

use std::io::Write;

use serde_json::{Value, json};

use podlab_app::lab::harms;
use podlab_app::lab::words::{count, target as name, time};
use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_app::text::{fit, width};
use podlab_engine::{SimDuration, SortedSet};
use podlab_kubectl::words::quoted;
use podlab_lab::production::{self, FAILURES, RATE};
use podlab_lab::{Account, HarmKind, LabError};
use podlab_model::ObjectKey;

use super::document::with_costs;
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
        return Err(Failure::input("there is no Deployment, StatefulSet or DaemonSet to break"));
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
                    stand_ins.extend(account.stand_ins.iter().cloned());
                    if account.is_focus_unreached {
                        notes.insert(locale.text("lab-all-unmeasured"));
                    }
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
    let (outcome, mut worst, mut others) = (&account.outcome, None, Vec::new());
    let is_down = outcome.seconds_without_pod.still_grows && outcome.seconds_without_target > 0;

    // A row is about one workload. Of its outages, the gravest stands last among the harms.
    for harm in outcome.damage().filter(|it| it.object.is_none() || it.object == account.focus) {
        match harm.kind {
            HarmKind::NoReadyPod { seconds } => {
                let time = time(locale, SimDuration::from_secs(seconds));
                worst = Some(locale.with("lab-all-down", &[("time", time.into())]));
            }
            HarmKind::RequestsLost { count: lost } if !account.is_focus_unreached => {
                worst = Some(locale.with("lab-all-lost", &[("lost", count(lost).into())]))
            }
            HarmKind::Lasts if harm.object.is_some() => {
                worst = Some(locale.text(if is_down { "lab-all-lasts" } else { "lab-all-stuck" }))
            }
            HarmKind::RequestsLost { .. } | HarmKind::Lasts => {}
            HarmKind::CommandFailed => others.push(locale.text("lab-all-blocked")),
            HarmKind::Killed { .. } => others.push(locale.text("lab-all-killed")),
            HarmKind::Crashed { .. } => others.push(locale.text("lab-all-crashes")),
            _ => others.push(harms::phrase(locale, harm)),
        }
    }

    let all = Vec::from_iter(worst.into_iter().chain(others));
    if !all.is_empty() {
        return Cell { meaning: Meaning::Bad, text: all.join(", ") };
    }
    let (meaning, id) = if account.is_focus_unreached || outcome.requests_lost.anyway > 0 {
        (Meaning::Warning, "experiment-not-measured")
    } else if outcome.requests_lost.value().is_ok() {
        (Meaning::Good, "lab-all-survives")
    } else {
        (Meaning::Text, "lab-all-stays-ready")
    };
    Cell { meaning, text: locale.text(id) }
}

fn document(workload: &ObjectKey, results: &[Tried; 4]) -> Value {
    let failures = FAILURES.iter().zip(results).map(|(failure, result)| match result {
        Ok(account) => {
            let stand_ins = &account.stand_ins;
            with_costs(json!({"failure": failure, "standIns": stand_ins}), &account.outcome)
        }
        Err(error) => json!({"failure": failure, "error": error.to_string()}),
    });
    json!({"target": workload.to_string(), "namespace": *workload.namespace, "failures": Value::from_iter(failures)})
}
