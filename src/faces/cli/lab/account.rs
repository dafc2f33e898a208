//! `podlab break NAME`: the account of one failure, and the comparison of its protections.

use std::io::{self, Write};
use std::sync::{Arc, Mutex};
use std::thread;

use serde_json::{Value, json};

use podlab_app::lab::chart::Chart;
use podlab_app::lab::overview;
use podlab_app::lab::report::{Report, Sentence};
use podlab_app::lab::words::{self, whole_seconds};
use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_lab::{Account, Comparison, Effect, Outcome, Range, Rehearsal, Series, production};
use podlab_scenario::failure::{self, Plan, Survey};

use super::{Break, Stage};
use crate::STACK_BYTES;
use crate::args::Format;
use crate::console::Console;
use crate::failure::Failure;

/// Each thread has two copies of the cluster, and a chart has about this many rows.
const THREADS_MAX: usize = 4;

pub(super) fn print(
    args: &Break,
    failure: &failure::Failure,
    stage: Stage,
    locale: &Locale,
    out: &mut Console<'_>,
) -> Result<(), Failure> {
    let target = args.target.as_deref();
    // A failure that needs visitors has no plan until they are there.
    let site = match Plan::new(failure, &stage.cluster, target) {
        Ok(plan) => plan.site,
        Err(_) => {
            let survey = Survey::named(&stage.cluster, target).map_err(Failure::input)?;
            survey.first_with_service().cloned().unwrap_or_default()
        }
    };
    let cluster = production::with_visitors(&stage.cluster, &site, args.path.as_deref());

    let plan = Arc::new(Plan::new(failure, &cluster, target).map_err(Failure::input)?);
    let account = Rehearsal::new(&cluster, &plan).finish();
    let account = account.map_err(|error| {
        Failure::input(format!("{} cannot be caused here: {error}", failure.name))
    })?;
    let comparison =
        Comparison::new(stage.scenario, &cluster, Arc::clone(&plan), account.outcome());
    if args.output == Format::Json {
        return Ok(writeln!(out, "{}", compared(&plan, &account, &finished(comparison)?, locale))?);
    }

    // It can be read while the protections are tried.
    let added = &cluster.loads()[stage.cluster.loads().len()..];
    let visitors = Vec::from_iter(added.iter().map(|it| overview::visitors(locale, &cluster, it)));
    write_account(&plan, &visitors, &account, locale, out)?;
    if account.unreached().is_some() && cluster.loads().is_empty() {
        out.wrapped("", Meaning::Text, &locale.text("lab-name-a-path"))?;
    }
    out.flush()?;

    if !failure.protections.is_empty() {
        write_chart(&Chart::new(locale, &plan, &finished(comparison)?), out)?;
    }
    if let Some(lesson) = &failure.lesson {
        writeln!(out, "\n{}", locale.with("lab-lesson", &[("name", lesson.into())]))?;
    }
    Ok(())
}

/// The rows do not depend on each other, so the result is the same on any number of threads.
fn finished(mut comparison: Comparison) -> io::Result<Comparison> {
    let open = Mutex::new(comparison.open_series());
    let next = || open.lock().expect("no thread panics").next();
    let work = || std::iter::from_fn(next).for_each(Series::finish);

    let threads = thread::available_parallelism().map_or(1, |it| it.get().min(THREADS_MAX));
    thread::scope(|scope| -> io::Result<()> {
        for _ in 1..threads {
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work)?;
        }
        work();
        Ok(())
    })?;
    drop(open);
    Ok(comparison)
}

fn write_chart(chart: &Chart, out: &mut Console<'_>) -> io::Result<()> {
    if !chart.is_needless {
        let lines = chart.lines(true);
        writeln!(out)?;
        out.heading(&lines[0])?;
        for (line, bar) in lines[1..].iter().zip(&chart.bars) {
            out.line(bar.meaning, line)?;
        }
    }
    writeln!(out)?;
    write_paragraph("", chart.conclusion.as_slice(), out)
}

fn write_account(
    plan: &Plan,
    visitors: &[String],
    account: &Account,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    out.heading(words::title(locale, &plan.failure))?;
    write_commands("", &plan.causes(), out)?;
    visitors.iter().try_for_each(|it| out.wrapped("  ", Meaning::Muted, it))?;
    writeln!(out)?;

    let report = Report::new(locale, Some(plan), account);
    write_moments(&report, out)?;
    writeln!(out)?;
    write_paragraph("", &report.result, out)?;

    if account.outcome().recovered_after.is_none() {
        write_cure("", plan, locale, out)?;
    }
    Ok(())
}

pub(super) fn write_moments(report: &Report, out: &mut Console<'_>) -> io::Result<()> {
    if let Some(earlier) = &report.earlier {
        out.wrapped(&format!("{:6}  ", ""), Meaning::Muted, earlier)?;
    }
    for moment in &report.moments {
        write_paragraph(&format!("{:>6}  ", moment.clock()), &moment.sentences, out)?;
    }
    Ok(())
}

pub(super) fn write_paragraph(
    head: &str,
    sentences: &[Sentence],
    out: &mut Console<'_>,
) -> io::Result<()> {
    let text = Vec::from_iter(sentences.iter().map(|it| it.text.as_str())).join(" ");
    if text.is_empty() { Ok(()) } else { out.wrapped(head, gravest(sentences), &text) }
}

pub(super) fn write_cure(
    indent: &str,
    plan: &Plan,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    if !plan.failure.undo.is_empty() {
        writeln!(out, "{indent}{}", locale.text("lab-cure"))?;
    }
    write_commands(indent, &plan.commands(&plan.failure.undo), out)
}

fn write_commands(indent: &str, commands: &[String], out: &mut Console<'_>) -> io::Result<()> {
    let mut lines = commands.iter().flat_map(|it| it.lines());
    lines.try_for_each(|line| out.line(Meaning::Accent, format_args!("{indent}  $ {line}")))
}

/// The colour of a paragraph.
fn gravest(sentences: &[Sentence]) -> Meaning {
    let mut meanings = [Meaning::Bad, Meaning::Warning, Meaning::Good].into_iter();
    let found = meanings.find(|meaning| sentences.iter().any(|it| it.meaning == *meaning));
    found.unwrap_or(Meaning::Text)
}

fn compared(plan: &Plan, account: &Account, comparison: &Comparison, locale: &Locale) -> Value {
    let chart = Chart::new(locale, plan, comparison);
    let row = |mut fields: Value, outcomes: &[Outcome]| {
        let Range { least, most } = comparison.range(outcomes);
        fields["range"] = json!({"least": least, "most": most});
        with_costs(fields, &comparison.typical(outcomes))
    };

    let mut alternatives = Vec::new();
    let mut not_tried = Vec::new();
    for (alternative, bar) in comparison.alternatives.iter().zip(&chart.bars[1..]) {
        match alternative.series.result.as_ref().expect("the comparison is complete") {
            Ok(outcomes) => {
                let commands = plan.commands(&alternative.protection.run);
                let effect = match comparison.effect(outcomes) {
                    Effect::Better => "better",
                    Effect::Same => "same",
                    Effect::Worse => "worse",
                };
                let fields = json!({"title": bar.title, "commands": commands, "effect": effect});
                alternatives.push(row(fields, outcomes));
            }
            Err(error) => not_tried.push(json!({"title": bar.title, "error": error.to_string()})),
        }
    }

    let mut fields = document(Some(plan), account, locale);
    fields["comparedBy"] = json!(comparison.cost());
    fields["unchanged"] = row(json!({}), comparison.reference());
    fields["conclusion"] = chart.conclusion.map(|it| it.text).into();
    fields["alternatives"] = alternatives.into();
    fields["notTried"] = not_tried.into();
    fields
}

/// `plan` is `None` for a single fault or a command.
pub(super) fn document(plan: Option<&Plan>, account: &Account, locale: &Locale) -> Value {
    let report = Report::new(locale, plan, account);
    let moments =
        report.moments.iter().map(|it| json!({"seconds": it.after.as_secs(), "text": it.text()}));
    let target = plan.and_then(|it| it.target.as_ref());

    let fields = json!({
        "failure": plan.map(|it| &it.failure.name),
        "title": plan.map(|it| words::title(locale, &it.failure)),
        "target": target.map_or("cluster".to_owned(), ToString::to_string),
        "namespace": target.map(|it| &*it.namespace).filter(|it| !it.is_empty()),
        "commands": plan.map_or_else(Vec::new, Plan::causes),
        "undo": plan.map_or_else(Vec::new, |it| it.commands(&it.failure.undo)),
        "earlier": report.earlier,
        "moments": Value::from_iter(moments),
        "result": Value::from_iter(report.result.iter().map(|it| it.text.as_str())),
        "missingSymptom": account.missing_symptom(),
        "standIns": Value::from_iter(account.stand_ins()),
        "lesson": plan.and_then(|it| it.failure.lesson.as_ref()),
    });
    with_costs(fields, &Outcome { outage: account.longest_outage(), ..account.outcome() })
}

pub(super) fn with_costs(mut fields: Value, outcome: &Outcome) -> Value {
    fields["requestsSent"] = outcome.requests_sent.into();
    fields["requestsLost"] = outcome.requests_lost.into();
    fields["requestsLostAnyway"] = outcome.anyway.requests_lost.into();
    fields["recovered"] = outcome.recovered_after.is_some().into();
    fields["secondsToRecover"] = outcome.recovered_after.map(whole_seconds).into();
    fields["secondsWatched"] = whole_seconds(outcome.watched).into();
    fields["secondsWithoutPod"] = whole_seconds(outcome.outage).into();
    fields["secondsWithoutChanges"] = whole_seconds(outcome.read_only).into();
    fields["secondsToStop"] = outcome.stop.map(|stop| whole_seconds(stop.took)).into();
    fields["exitCode"] = outcome.stop.map(|stop| stop.code).into();
    fields["requestsMeasured"] = outcome.has_measured_requests.into();
    fields["dataLost"] = outcome.has_lost_data.into();
    fields["stopFailed"] = outcome.has_failed_stop.into();
    fields["checkFailed"] = outcome.has_check_failed.into();
    fields
}
