//! `podlab break --all`: one table of what each workload survives.

use std::io::{self, Write};

use podlab_app::locale::Locale;
use podlab_app::outcome::report::Sentence;
use podlab_app::outcome::survival::cell;
use podlab_app::outcome::table::Table;
use podlab_app::outcome::words::target as name;
use podlab_app::outcome::{assumptions, report_file};
use podlab_app::private_values::PrivateValues;
use podlab_app::symbols::Meaning;
use podlab_app::text::{fit, width};
use podlab_engine::SortedSet;
use podlab_lab::production::{self, FAILURES, RATE, Testbed};
use podlab_lab::{Account, LabError};
use podlab_model::ObjectKey;
use serde_json::{Value, json};

use super::document::with_costs;
use super::page::Page;
use super::{Break, Stage, threads};
use crate::args::Format;
use crate::console::Console;
use crate::failure::Failure;
use crate::progress_line::{self, Doing};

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
    let assumed = assumptions::sentences(locale, &stage.cluster);
    let names = workloads.iter().map(|it| name(it).len()).max().unwrap_or(0);
    let is_text = args.output != Format::Json;
    if is_text {
        print_head(assumed.clone(), names, locale, out)?;
    }

    let testbed = Testbed::new(&stage.scenario, &stage.cluster, args.path.as_deref());
    let tests = Vec::from_iter(
        workloads.iter().flat_map(|workload| FAILURES.map(|failure| (workload, failure))),
    );
    let mut results = Vec::new();
    let count_done = |done| {
        progress_line::say(Doing::Testing { language: locale.language(), done, count: tests.len() })
    };
    count_done(0);
    threads::in_order(
        &tests,
        |(workload, failure)| testbed.test(workload, failure)?.finish(),
        |result| {
            results.push(result);
            count_done(results.len());
            match results.as_chunks() {
                (rows @ [.., row], []) if is_text => {
                    print_row(&workloads[rows.len() - 1], row, names, locale, out)
                }
                _ => Ok(()),
            }
        },
    )?;

    let rows = workloads.iter().zip(results.as_chunks().0);
    let private = PrivateValues::of_run(&stage.scenario, &stage.cluster);
    args.write_report(report(&mut rows.clone(), locale, &private), &assumed, &stage.ways)?;
    if !is_text {
        let rows = Value::from_iter(rows.map(|(workload, results)| document(workload, results)));
        return Ok(writeln!(out, "{}", json!({"workloads": rows, "assumed": assumed}))?);
    }

    let mut notes = SortedSet::new();
    for ((workload, _), result) in tests.iter().zip(&results) {
        match result {
            Ok(account) if account.unreached.is_some() => {
                _ = notes.insert(locale.text("lab-all-unmeasured"))
            }
            Ok(_) => {}
            Err(error) => _ = notes.insert(format!("{}: {error}", name(workload))),
        }
    }

    writeln!(out)?;
    out.wrapped("", Meaning::Text, &locale.with("lab-all-legend", &[("rate", RATE.into())]))?;
    notes.iter().try_for_each(|note| out.wrapped("", Meaning::Text, note))?;

    let options = args.options(&stage.ways);
    Ok(writeln!(
        out,
        "\n{}\n  $ podlab break node-down {}{options}",
        locale.text("lab-all-more"),
        name(first)
    )?)
}

/// `names` is the width of the first column.
fn print_head(
    assumed: Vec<String>,
    names: usize,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    if !assumed.is_empty() {
        Page::new(out, locale).assumptions(assumed)?;
        writeln!(out)?;
    }
    let headings = FAILURES.map(|failure| locale.text(&format!("lab-all-{failure}")));
    let headings = String::from_iter(headings.iter().enumerate().map(|(at, it)| padded(at, it)));
    out.heading(fit(&locale.text("lab-all-workload"), names, "") + &headings)?;
    out.flush()
}

fn print_row(
    workload: &ObjectKey,
    results: &[Tried; 4],
    names: usize,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    write!(out, "{}", fit(&name(workload), names, ""))?;
    for (column, result) in results.iter().enumerate() {
        let Sentence { meaning, text } = cell(result, locale);
        out.paint(meaning, padded(column, &text))?;
    }
    writeln!(out)?;
    // The row must be out before ctrl-c, also in a pipe.
    out.flush()
}

/// A cell with the gap before it. A line does not end in blanks.
fn padded(column: usize, text: &str) -> String {
    let least = if column + 1 == FAILURES.len() { 0 } else { CELL_COLUMNS };
    format!("  {}", fit(text, width(text).max(least), ""))
}

fn report<'l>(
    rows: &mut dyn Iterator<Item = (&ObjectKey, &[Tried; 4])>,
    locale: &'l Locale,
    private: &'l PrivateValues,
) -> report_file::Page<'l> {
    let headings =
        ["workload"].iter().chain(&FAILURES).map(|it| locale.text(&format!("lab-all-{it}")));
    let rows = rows.map(|(workload, results)| {
        [Sentence::new(name(workload), Meaning::Text)]
            .into_iter()
            .chain(results.iter().map(|it| cell(it, locale)))
            .collect()
    });

    let mut page = report_file::Page::new(locale, private, &locale.text("report-survival"), None);
    page.table(&Table { headings: headings.collect(), rows: rows.collect() });
    page.sentences(&[Sentence::new(
        locale.with("lab-all-legend", &[("rate", RATE.into())]),
        Meaning::Muted,
    )]);
    page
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
