//! `podlab break NAME`: the account of one failure, and the comparison of its protections.

use std::io::{self, Write};
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::outcome::chart::Chart;
use podlab_app::outcome::report::{self, Report};
use podlab_app::outcome::sections::Happening;
use podlab_app::outcome::time_chart::{Frame, Mark, TimeChart};
use podlab_app::outcome::{assumptions, headline, report_file, words};
use podlab_app::private_values::PrivateValues;
use podlab_app::symbols::Meaning;
use podlab_cluster::stand_ins;
use podlab_engine::SimDuration;
use podlab_lab::recording::{Period, Recording};
use podlab_lab::{Account, Comparison, Outcome, Range, Recipe, Series, production};
use podlab_model::Kind;
use podlab_scenario::failure::{self, Group, Plan, Target, find_object};
use serde_json::{Value, json};

use super::page::Page;
use super::{Break, Stage, document, threads};
use crate::args::Format;
use crate::console::Console;
use crate::failure::Failure;
use crate::names;

pub(super) fn print(
    args: &Break,
    failure: &failure::Failure,
    mut stage: Stage,
    locale: &Locale,
    out: &mut Console<'_>,
) -> Result<(), Failure> {
    let target = args.target.as_deref();
    let supplied = stage.supply(args, failure, locale)?;
    let cluster = production::with_visitors(&stage.cluster, target, args.path.as_deref());
    let mut assumed = assumptions::sentences(locale, &cluster);
    let has_added_quota = supplied.is_some() && failure.group == Group::Quotas;
    assumed.extend(supplied);

    // Its error says what the cluster lacks, and how to get it.
    let mut plan = Arc::new(Plan::new(failure, &cluster, target).map_err(Failure::input)?);
    let impossible =
        |error| Failure::input(format!("{} cannot be injected here: {error}", failure.name));
    let wanted = failure::Break {
        failure: failure.name.clone(),
        target: args.target.clone(),
        ..Default::default()
    };
    let trial =
        Recipe::of_failure(&stage.scenario, wanted, None).start(&cluster, SimDuration::ZERO);
    let played = trial.map_err(impossible)?.finish().programme;
    let (account, recording) = (played.only_account().map_err(impossible)?, played.recording());

    let is_of_node = failure.target == Target::Node
        && target
            .is_none_or(|name| find_object(&cluster, name).is_ok_and(|key| key.kind == Kind::Node));
    let mut baseline = account.clone();
    if is_of_node
        && stand_ins::assumed(&cluster).is_some()
        && let Some(better) = production::for_worst_hit(failure, &cluster, &plan, &baseline.outcome)
    {
        baseline.outcome.seconds_without_target = baseline.outcome.seconds_without_pod.own;
        plan = Arc::new(better);
    }

    let private = PrivateValues::of_run(&stage.scenario, &cluster);
    let comparison = Comparison::new(stage.scenario, &cluster, Arc::clone(&plan), &baseline);
    let is_own_application = args.from.is_some();
    let chart = |comparison: &Comparison| match Chart::new(locale, &plan, comparison) {
        chart if has_added_quota || is_own_application && plan.is_demonstration() => {
            chart.withheld(locale)
        }
        chart => chart,
    };
    let finish = |mut comparison: Comparison| {
        threads::for_each(comparison.open_series(), Series::finish)?;
        let page = report_file::of_failure(
            locale,
            &private,
            &plan,
            account,
            recording,
            &chart(&comparison),
        );
        args.write_report(page, &assumed, &stage.ways).map(|()| comparison)
    };
    if args.output == Format::Json {
        let comparison = finish(comparison)?;
        let mut fields = compared(&plan, account, &comparison, chart(&comparison), locale);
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
    let title = words::title(locale, &plan.failure);
    let heading = match &plan.target {
        Some(target) => format!("{title}: {}", words::target(target)),
        None => title.to_owned(),
    };
    page.out.heading(if report::lacks_premise(account) {
        locale.sentence("lab-title-untrue", &[("title", &heading)])
    } else {
        heading
    })?;
    write_account(&plan, account, recording, args.verbose, page)?;
    if account.unreached.is_some() && cluster.loads().is_empty() && !plan.site.has_database() {
        page.say("", Meaning::Text, &locale.text("lab-name-a-path"))?;
    }
    page.out.flush()?;

    let comparison = finish(comparison)?;
    if !failure.protections.is_empty() || !comparison.alternatives.is_empty() {
        write_comparison(&chart(&comparison), page)?;
    }
    Ok(write_related(failure, locale, out)?)
}

fn write_related(
    failure: &failure::Failure,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    if let Some(lesson) = &failure.lesson {
        writeln!(out, "\n{}", locale.with("lab-lesson", &[("name", lesson.into())]))?;
    }
    if let Some(subject) = names::subject_of(&failure.name).filter(|it| it.failure == failure.name)
    {
        writeln!(out, "{}", locale.with("lab-experiment", &[("name", subject.experiment.into())]))?;
    }
    Ok(())
}

fn write_comparison(chart: &Chart, page: &mut Page<'_, '_>) -> io::Result<()> {
    if !chart.is_needless {
        let lines = chart.lines(true);
        page.out.heading(&lines[0])?;
        for (line, bar) in lines[1..].iter().zip(&chart.bars) {
            page.out.line(bar.meaning, line.replace('█', page.symbols.pick("█", "#")))?;
        }
        chart.remarks.iter().try_for_each(|text| page.say("  ", Meaning::Muted, text))?;
        page.gap()?;
    }
    page.sentences("", chart.conclusion.as_slice())
}

fn write_account(
    plan: &Plan,
    account: &Account,
    recording: &Recording,
    is_verbose: bool,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let (locale, zero) = (page.locale, account.began_at);
    let report = Report::new(locale, Some(plan), account);
    if !is_verbose {
        for paragraph in headline::of(locale, Some(plan), account, recording) {
            page.paragraph("  ", &paragraph)?;
        }
    }
    page.commands(
        "  ",
        &Vec::from_iter(plan.causes().iter().map(|command| recording.secrets.hide(command))),
    )?;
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
    let chart = TimeChart::new(locale, recording, &frame);
    match &chart {
        Some(chart) => page.chart(chart, &[chart])?,
        None => page.gap()?,
    }

    let mut lines = report::lines(locale, Some(plan), account, zero);
    lines.retain(|line| is_verbose || !line.is_detail);
    let has_lines = !lines.is_empty();
    page.happenings(&Vec::from_iter(lines.into_iter().map(Happening::Fact)), zero)?;
    if has_lines {
        page.gap()?;
    }
    if is_verbose {
        page.sentences("", &report.result)?;
        page.gap()?;
    }

    if account.outcome.recovered_after.is_none() && !plan.failure.undo.is_empty() {
        page.cure("", plan)?;
        page.gap()?;
    }
    Ok(())
}

fn compared(
    plan: &Plan,
    account: &Account,
    comparison: &Comparison,
    chart: Chart,
    locale: &Locale,
) -> Value {
    let scale = comparison.scale();
    let row = |mut fields: Value, outcomes: &[Outcome]| {
        let Range { least, most } = scale.range(outcomes);
        fields["range"] = json!({"least": least, "most": most});
        document::with_costs(fields, &scale.typical(outcomes))
    };

    let mut alternatives = Vec::new();
    let mut not_tried = Vec::new();
    for (alternative, bar) in comparison.alternatives.iter().zip(&chart.bars[1..]) {
        match alternative.row.result().expect("the comparison is complete") {
            Ok(outcomes) => {
                let commands = plan.commands(&alternative.protection.run);
                let effect = document::effect(scale.effect(outcomes));
                let fields = json!({"title": bar.title, "commands": commands, "effect": effect});
                alternatives.push(row(fields, outcomes));
            }
            Err(error) => not_tried.push(json!({"title": bar.title, "error": error.to_string()})),
        }
    }

    let mut fields = document::account(Some(plan), account, locale);
    fields["comparedBy"] = json!(scale.cost);
    fields["unchanged"] = row(json!({}), scale.reference);
    fields["conclusion"] = chart.conclusion.map(|it| it.text).into();
    fields["alternatives"] = alternatives.into();
    fields["notTried"] = not_tried.into();
    fields
}
