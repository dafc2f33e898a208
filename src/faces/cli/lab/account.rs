//! `podlab break NAME`: the account of one failure, and the comparison of its protections.

use std::io::{self, Write};
use std::sync::{Arc, Mutex};
use std::thread;

use serde_json::{Value, json};

use podlab_app::lab::chart::Chart;
use podlab_app::lab::overview;
use podlab_app::lab::report::{self, Report};
use podlab_app::lab::sections::Happening;
use podlab_app::lab::time_chart::{Frame, Mark, TimeChart};
use podlab_app::lab::words;
use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_lab::recording::{Period, Recording};
use podlab_lab::{Account, Comparison, Effect, Outcome, Range, Rehearsal, Series, production};
use podlab_scenario::failure::{self, Plan, Survey};

use super::page::Page;
use super::{Break, Stage, document};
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
    let mut rehearsal = Rehearsal::new(&cluster, &plan).patient();
    let account = rehearsal.finish().map_err(|error| {
        Failure::input(format!("{} cannot be caused here: {error}", failure.name))
    })?;
    let recording = rehearsal.recording().expect("the failure has begun");
    let comparison =
        Comparison::new(stage.scenario, &cluster, Arc::clone(&plan), account.outcome.clone());
    if args.output == Format::Json {
        let mut fields = compared(&plan, &account, &finished(comparison)?, locale);
        fields["lanes"] = document::lanes(recording, account.began_at, locale);
        return Ok(writeln!(out, "{fields}")?);
    }

    // It can be read while the protections are tried.
    let page = &mut Page::new(out, locale);
    page.out.heading(words::title(locale, &plan.failure))?;
    page.commands("  ", &plan.causes())?;
    for added in &cluster.loads()[stage.cluster.loads().len()..] {
        page.say("  ", Meaning::Muted, &overview::visitors(locale, &cluster, added))?;
    }
    write_account(&plan, &account, recording, page)?;
    if account.is_focus_unreached && cluster.loads().is_empty() {
        page.say("", Meaning::Text, &locale.text("lab-name-a-path"))?;
    }
    page.out.flush()?;

    if !failure.protections.is_empty() {
        write_comparison(&Chart::new(locale, &plan, &finished(comparison)?), page)?;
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

fn write_comparison(chart: &Chart, page: &mut Page<'_, '_>) -> io::Result<()> {
    if !chart.is_needless {
        let lines = chart.lines(true);
        page.gap()?;
        page.out.heading(&lines[0])?;
        for (line, bar) in lines[1..].iter().zip(&chart.bars) {
            page.out.line(bar.meaning, line.replace('█', page.symbols.pick("█", "#")))?;
        }
    }
    page.gap()?;
    page.sentences("", chart.conclusion.as_slice())
}

fn write_account(
    plan: &Plan,
    account: &Account,
    recording: &Recording,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let (locale, zero) = (page.locale, account.began_at);
    let report = Report::new(locale, Some(plan), account);
    if let Some(earlier) = &report.earlier {
        page.say("  ", Meaning::Muted, earlier)?;
    }

    let marks = &[Mark { at: zero, text: page.symbols.pick("▼", "v").to_owned() }];
    let frame = Frame {
        period: Period { from: zero, ..recording.period() },
        zero,
        marks,
        columns: page.columns,
    };
    match TimeChart::new(locale, recording, &frame) {
        Some(chart) => page.chart(&chart, &[&chart])?,
        None => page.gap()?,
    }

    let lines = report::lines(locale, Some(plan), account, zero).into_iter();
    page.happenings(&Vec::from_iter(lines.map(Happening::Fact)), zero)?;
    page.gap()?;
    page.sentences("", &report.result)?;

    if account.outcome.recovered_after.is_none() {
        page.cure("", plan)?;
    }
    Ok(())
}

fn compared(plan: &Plan, account: &Account, comparison: &Comparison, locale: &Locale) -> Value {
    let chart = Chart::new(locale, plan, comparison);
    let row = |mut fields: Value, outcomes: &[Outcome]| {
        let Range { least, most } = comparison.range(outcomes);
        fields["range"] = json!({"least": least, "most": most});
        document::with_costs(fields, &comparison.typical(outcomes))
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

    let mut fields = document::account(Some(plan), account, locale);
    fields["comparedBy"] = json!(comparison.cost());
    fields["unchanged"] = row(json!({}), comparison.reference());
    fields["conclusion"] = chart.conclusion.map(|it| it.text).into();
    fields["alternatives"] = alternatives.into();
    fields["notTried"] = not_tried.into();
    fields
}
