//! `podlab break NAME`: the account of one failure, and the comparison of its protections.

use std::io::{self, Write};
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_app::lab::chart::Chart;
use podlab_app::lab::report::{self, Report};
use podlab_app::lab::sections::Happening;
use podlab_app::lab::time_chart::{Frame, Mark, TimeChart};
use podlab_app::lab::words;
use podlab_app::lab::{assumptions, report_file};
use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_cluster::{Cluster, stand_ins};
use podlab_lab::recording::{Period, Recording};
use podlab_lab::{Account, Comparison, Effect, Outcome, Range, Rehearsal, Series, production};
use podlab_model::Kind;
use podlab_scenario::failure::{self, Plan, Site, Survey, Target, find_object};

use super::page::Page;
use super::{Break, Stage, document, threads};
use crate::args::Format;
use crate::console::Console;
use crate::failure::Failure;

pub(super) fn print(
    args: &Break,
    failure: &failure::Failure,
    mut stage: Stage,
    locale: &Locale,
    out: &mut Console<'_>,
) -> Result<(), Failure> {
    let target = args.target.as_deref();
    let supplied = stage.supply(args, failure, locale)?;
    let is_of_node = failure.target == Target::Node
        && target
            .is_none_or(|it| find_object(&stage.cluster, it).is_ok_and(|it| it.kind == Kind::Node));
    let cluster = if is_of_node || matches!(failure.target, Target::Master | Target::Cluster) {
        production::with_all_visitors(&stage.cluster, args.path.as_deref())
    } else if failure.target == Target::Node {
        let site = site_of(failure, &stage.cluster, target)?;
        production::with_visitors_of_node(&stage.cluster, &site, args.path.as_deref())
    } else {
        let site = site_of(failure, &stage.cluster, target)?;
        production::with_visitors(&stage.cluster, &site, args.path.as_deref())
    };
    let mut assumed = assumptions::sentences(locale, &cluster);
    assumed.extend(supplied);

    let impossible =
        |error| Failure::input(format!("{} cannot be caused here: {error}", failure.name));
    let mut plan = Arc::new(Plan::new(failure, &cluster, target).map_err(Failure::input)?);
    let mut rehearsal = Rehearsal::new(&cluster, &plan).patient();
    let mut account = rehearsal.finish().map_err(impossible)?;
    if is_of_node
        && stand_ins::assumed(&cluster).is_some()
        && let Some(better) = production::for_worst_hit(failure, &cluster, &plan, &account.outcome)
    {
        plan = Arc::new(better);
        rehearsal = Rehearsal::new(&cluster, &plan).patient();
        account = rehearsal.finish().map_err(impossible)?;
    }

    let recording = rehearsal.recording().expect("the failure has begun");
    let comparison =
        Comparison::new(stage.scenario, &cluster, Arc::clone(&plan), account.outcome.clone());
    let finish = |mut comparison: Comparison| {
        threads::for_each(comparison.open_series(), Series::finish)?;
        let page = report_file::of_failure(
            locale,
            &plan,
            &account,
            recording,
            &Chart::new(locale, &plan, &comparison),
        );
        args.write_report(page, &assumed, &stage.ways).map(|()| comparison)
    };
    if args.output == Format::Json {
        let mut fields = compared(&plan, &account, &finish(comparison)?, locale);
        fields["assumed"] = assumed.into();
        fields["lanes"] = document::lanes(recording, account.began_at, locale);
        return Ok(writeln!(out, "{fields}")?);
    }

    // It can be read while the protections are tried.
    let page = &mut Page::new(out, locale);
    if !assumed.is_empty() {
        page.assumptions(assumed.clone())?;
        page.gap()?;
    }
    page.out.heading(words::title(locale, &plan.failure))?;
    page.commands("  ", &plan.causes())?;
    write_account(&plan, &account, recording, page)?;
    if account.is_focus_unreached && cluster.loads().is_empty() && !plan.site.has_database() {
        page.say("", Meaning::Text, &locale.text("lab-name-a-path"))?;
    }
    page.out.flush()?;

    let comparison = finish(comparison)?;
    if !failure.protections.is_empty() {
        write_comparison(&Chart::new(locale, &plan, &comparison), page)?;
    }
    if let Some(lesson) = &failure.lesson {
        writeln!(out, "\n{}", locale.with("lab-lesson", &[("name", lesson.into())]))?;
    }
    Ok(())
}

/// A failure that needs visitors has no plan until they are there.
fn site_of(
    failure: &failure::Failure,
    cluster: &Cluster,
    target: Option<&str>,
) -> Result<Site, Failure> {
    if let Ok(plan) = Plan::new(failure, cluster, target) {
        return Ok(plan.site);
    }
    let survey = Survey::named(cluster, target).map_err(Failure::input)?;
    Ok(survey.first_with_service().cloned().unwrap_or_default())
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
