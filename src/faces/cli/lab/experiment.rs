//! `podlab run` and `podlab test` for an experiment: its cluster, a section for each failure, and
//! the whole run with its table.

use std::io::{self, Write};
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::outcome::report::Sentence;
use podlab_app::outcome::report_file::{self, junit};
use podlab_app::outcome::results::{self, CaseText, Summary};
use podlab_app::outcome::sections::{self, Entry, Section};
use podlab_app::outcome::variants::{self, Rows};
use podlab_app::outcome::{assumptions, closing, overview, verdict};
use podlab_app::private_values::PrivateValues;
use podlab_app::symbols::Meaning;
use podlab_app::text::{cut, fit, width};
use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_lab::variants::Variants;
use podlab_lab::{
    Case, CaseKind, Item, Mishap, Programme, RunStatus, RunVerdict, Series, Warning, suggestions,
};
use podlab_scenario::schedule::Deed;
use podlab_scenario::test::{Check, Report, check_lint};
use podlab_scenario::{Finding, Language, Run, Scenario, lint, run};
use podlab_session::quoted;

use super::page::Page;
use super::problems;
use super::report_path::ReportPath;
use super::{document, table, threads};
use crate::BAD_INPUT;
use crate::NOT_MET;
use crate::args::{self, Format};
use crate::console::Console;
use crate::failure::{Failure, warn};
use crate::mistakes::as_load_error;
use crate::names;
use crate::progress_line::Doing;
use crate::runnable::Runnable;
use crate::timeline::Timeline;

/// Plays the timeline. Returns 1 if the run fails, and 2 if a failure could not happen.
pub(crate) fn run(
    args: &args::Run,
    runnable: &Runnable,
    locale: &Locale,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    let scenario = &runnable.scenario;
    let reports: Vec<_> =
        args.report.iter().map(|it| ReportPath::new(it)).collect::<Result<_, _>>()?;
    let mut warnings = Vec::new();
    for finding in lint::before_run(scenario) {
        if finding.path.starts_with("spec.variants") {
            return Err(Failure::input(as_load_error(finding)));
        } else if let Some(warning) = lint_warning(&finding) {
            warnings.push(warning);
            warn(as_load_error(finding));
        }
    }

    let _progress = out.progress(Doing::Simulating(locale.language()))?;
    let start = run::settled(scenario, args.seed).map_err(Failure::input)?;
    let mut run = run::delayed(scenario, &start, SimDuration::ZERO);
    let mut programme = Programme::of(run.lesson(), run.cluster());

    let (page, is_text) = (&mut Page::new(out, locale), args.output == Format::Text);
    if is_text {
        write_cluster(&run, &runnable.notes, !programme.items.is_empty(), page)?;
    }

    let mut events = Timeline::of_experiment(args.output, &run);
    let end = args.until.map(|span| programme.started_at + span);
    loop {
        if args.events || !is_text {
            events.show(&run, page.out)?;
        }
        if programme.is_over() {
            break;
        } else if end.is_some_and(|end| run.now() >= end) {
            programme.stop(run.cluster());
        } else {
            programme.step(&mut run);
        }
    }

    // Without a timeline, the result is the state of the application.
    let found =
        if programme.items.is_empty() { podlab_lab::problems::in_run(&run) } else { Vec::new() };
    let problems =
        Vec::from_iter(found.iter().map(|problem| problems::Entry::new(problem, &run, locale)));
    if is_text {
        (1..).zip(&problems).try_for_each(|(number, problem)| problem.write(number, page))?;
        write_course(&programme, args.verbose, page)?;
        if args.verbose || needs_table(&programme, locale) {
            table::write(&programme, page)?;
        }
        page.out.flush()?;
    }
    let compared = compare(args, &programme, &start, locale)?;

    let mut verdict = RunVerdict::of(&programme, compared.as_ref());
    verdict.is_strict = args.strict;
    verdict.add(warnings);
    if runnable.is_of_manifests {
        verdict.require_start(run.cluster(), &found);
    }
    let conclusion = verdict::conclusion(locale, &verdict);

    if is_text {
        write_variants(args, &programme, compared.as_ref(), page)?;
        write_next_steps(args, &programme, runnable, page)?;
        let ending = if args.verbose { results::ending } else { results::brief_ending };
        let mut sentences = ending(locale, &programme);
        if !problems.is_empty() {
            let causes =
                Vec::from_iter(programme.last_causes.iter().map(|cause| locale.finding(cause)));
            sentences.retain(|sentence| !causes.contains(&sentence.text));
        }
        page.sentences("", &sentences)?;
        page.sentences("", conclusion.as_slice())?;
    } else {
        let mut fields = document::programme(&verdict, locale);
        fields["assumed"] =
            [runnable.notes.clone(), assumptions::sentences(locale, &start)].concat().into();
        if programme.items.is_empty() {
            fields["problems"] = problems.iter().map(problems::Entry::to_json).collect();
        }
        let columns =
            compared.iter().flat_map(|all| all.columns.iter().map(move |column| (column, all)));
        fields["variants"] = columns
            .map(|(column, all)| document::column(column, all, &programme, locale))
            .collect();
        writeln!(page.out, "{fields}")?;
    }

    for report in reports {
        let private = &PrivateValues::of_run(scenario, &start);
        if report.is_junit {
            report.write(&junit::of(locale, private, &verdict))?;
        } else {
            let mut html =
                report_file::of_experiment(locale, private, &programme, &start, compared.as_ref());
            report_file::write_source(&programme, &mut html);
            report.write(&html.with_verdict(conclusion.clone()).into_file(Some(&command(args))))?;
        }
        if is_text {
            let text =
                locale.sentence("report-written", &[("file", &report.path.to_string_lossy())]);
            page.say("", Meaning::Muted, &text)?;
        }
    }
    Ok(match verdict.status() {
        RunStatus::Passed => 0,
        RunStatus::Failed => NOT_MET,
        RunStatus::Invalid => BAD_INPUT,
    })
}

/// Lines of a timeline that race each other would otherwise look like a result.
fn lint_warning(finding: &Finding) -> Option<CaseKind> {
    let warning = CaseKind::Warning(Warning::Lint(finding.message.clone()));
    finding.path.contains("timeline").then_some(warning)
}

/// With one entry, the table would only repeat its headline. An entry that has not begun has none.
fn needs_table(programme: &Programme, locale: &Locale) -> bool {
    // The headings and the total are rows too, and so is what was broken from the start.
    let rows = closing::rows(programme, locale);
    let fixed = 2 + usize::from(closing::lost_by_dead_clients(programme) > 0);
    rows.iter().filter(|row| !row.result.is_empty()).count() > fixed + 1
        || !programme.items.iter().all(Item::has_begun)
}

/// The command that gives the same result again.
fn command(args: &args::Run) -> String {
    let mut command = format!("podlab run {}", place(args));
    command.extend(args.suggest.then_some(" --suggest"));
    command.extend(args.strict.then_some(" --strict"));
    command.extend(args.until.map(|span| format!(" --until {span}")));
    command
}

/// Plays the variants on all cores. `None` if there is nothing to compare.
fn compare(
    args: &args::Run,
    played: &Programme,
    start: &Cluster,
    locale: &Locale,
) -> io::Result<Option<Variants>> {
    if !args.suggest && played.scenario.spec().variants.is_empty() {
        return Ok(None);
    }
    if played.whole.is_none() {
        warn("no variants were run because no timeline ran to completion");
        return Ok(None);
    }

    let suggested =
        if args.suggest { variants::suggested(locale, played, start) } else { Vec::new() };
    let mut all = Variants::new(played, start, suggested);
    if all.columns.len() == 1 {
        return Ok(None);
    }
    threads::for_each(all.open_series(), Series::finish)?;
    all.combine();
    all.open_series().for_each(Series::finish);
    Ok(Some(all))
}

fn write_variants(
    args: &args::Run,
    played: &Programme,
    all: Option<&Variants>,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let locale = page.locale;
    if args.suggest && all.is_none_or(|all| all.columns.iter().all(|column| !column.is_suggested)) {
        page.say("", Meaning::Text, &locale.text("variants-none"))?;
        page.gap()?;
    }
    let Some(all) = all else { return Ok(()) };

    let compared = variants::compared(
        locale,
        played,
        all,
        if args.verbose { Rows::All } else { Rows::Differing },
    );
    page.out.heading(locale.text("variants-title"))?;
    for line in compared
        .table
        .iter()
        .flat_map(|table| table.lines(page.columns, page.symbols.ellipsis()))
        .collect::<Vec<_>>()
    {
        if line.is_empty() { page.gap()? } else { page.parts(&line)? }
    }
    page.sentences("  ", &compared.notes)?;
    for line in &compared.listing {
        page.out.line(Meaning::Muted, format_args!("  {line}"))?;
    }
    page.gap()
}

/// The file and its seed, as a command takes them.
fn place(args: &args::Run) -> String {
    let seed = if args.seed == 1 { String::new() } else { format!(" --seed {}", args.seed) };
    format!("{}{seed}", quoted(&args.scenario))
}

fn write_cluster(
    run: &Run,
    notes: &[String],
    has_timeline: bool,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let locale = page.locale;
    page.out.heading(locale.read(&run.scenario().spec().title))?;
    for sentence in overview::sentences(locale, run.scenario(), run.cluster()) {
        page.say("", Meaning::Text, &sentence)?;
    }

    let rows = overview::rows(locale, run.cluster()).into_iter();
    let rows = Vec::from_iter(rows.map(|row| vec![row.name, row.state, row.remarks]));
    for line in aligned(&rows) {
        writeln!(page.out, "  {line}")?;
    }
    page.assumptions(assumptions::sentences(locale, run.cluster()))?;
    let troubles =
        if has_timeline { overview::troubles(locale, run.cluster()) } else { Vec::new() };
    for text in notes.iter().chain(&troubles) {
        page.say("", Meaning::Warning, text)?;
    }
    page.gap()?;
    page.out.flush()
}

/// The sections. A full report ends with the chart of the whole run, unless one of them has it already.
fn write_course(
    programme: &Programme,
    is_verbose: bool,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let (locale, sections) = (page.locale, sections::of(programme));
    let charts =
        Vec::from_iter(sections.iter().map(|it| it.chart(locale, programme, page.columns)));
    let drawn = Vec::from_iter(charts.iter().flatten());

    // The first chart explains the signs of all.
    let mut unexplained = &drawn[..];
    for (section, chart) in sections.iter().zip(&charts) {
        let mut happenings = section.happenings(locale, programme);
        // A check that follows the section's failures must not come between them and their chart.
        let is_failure = |entry: &Entry<'_>| entry.number.is_some() && !is_check(entry);
        let last_deed = section.entries.iter().rposition(is_failure);
        let last_deed = last_deed.or(section.entries.iter().rposition(|entry| !is_check(entry)));
        let (leading, checks) = section.entries.split_at(last_deed.map_or(0, |last| last + 1));
        if is_verbose {
            write_headings(programme, section, page)?;
        } else {
            leading.iter().try_for_each(|entry| write_headline(programme, entry, page))?;
            if chart.is_some() {
                write_command_heading(programme, leading, page)?;
            }
            happenings.retain(|happening| !happening.is_detail());
        }
        if let Some(chart) = chart {
            page.chart(chart, std::mem::take(&mut unexplained))?;
        }

        page.happenings(&happenings, programme.started_at)?;
        if !happenings.is_empty() {
            page.gap()?;
        }
        if is_verbose {
            section
                .entries
                .iter()
                .try_for_each(|entry| write_result(programme, section, entry, page))?;
        } else {
            checks.iter().try_for_each(|entry| write_headline(programme, entry, page))?;
        }
    }

    if is_verbose
        && drawn.len() > 1
        && let Some(chart) = Section::whole(programme).chart(locale, programme, page.columns)
    {
        page.out.heading(locale.text("experiment-whole-run"))?;
        page.chart(&chart, &[&chart])?;
    }
    Ok(())
}

fn is_check(entry: &Entry<'_>) -> bool {
    matches!(entry.item.cue.deed, Deed::Check(_))
}

/// Names the command that a chart is about, unless a numbered entry heads it already.
fn write_command_heading(
    programme: &Programme,
    entries: &[Entry<'_>],
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let deeds = || entries.iter().filter(|entry| !is_check(entry));
    let change = deeds().find(|entry| !entry.item.only_looks());
    let Some(command) = change.filter(|_| deeds().all(|entry| entry.number.is_none())) else {
        return Ok(());
    };

    let title =
        programme.recording().secrets.hide(&results::title(page.locale, programme, command.item));
    page.out.heading(cut(&format!("$  {title}"), page.columns, page.symbols.ellipsis()))
}

fn write_say(programme: &Programme, item: &Item, page: &mut Page<'_, '_>) -> io::Result<()> {
    let texts =
        [results::say, results::answered_question].map(|text| text(page.locale, programme, item));
    let text = Vec::from_iter(texts.into_iter().flatten()).join(" ");
    if text.is_empty() {
        return Ok(());
    }
    let text = format!("{} {text}", results::clock(item));
    page.paragraph("", &[Sentence::new(text, Meaning::Accent)])?;
    page.gap()
}

fn write_headline(
    programme: &Programme,
    entry: &Entry<'_>,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    write_say(programme, entry.item, page)?;
    let Entry { number: Some(number), item } = *entry else { return Ok(()) };
    let (locale, head) = (page.locale, format!("{number}  "));
    let title = format!("{head}{}", results::title_with_target(locale, programme, item));
    page.out.heading(cut(&title, page.columns, page.symbols.ellipsis()))?;

    let report = results::report(locale, programme, item);
    let earlier = report.earlier.filter(|_| item.error().is_some());
    let mut paragraphs =
        Vec::from_iter(earlier.map(|text| vec![Sentence::new(text, Meaning::Muted)]));
    paragraphs.extend(results::brief(locale, programme, item));
    paragraphs.extend(report.wait.map(|wait| vec![Sentence::new(wait, Meaning::Busy)]));

    let indent = " ".repeat(head.len());
    paragraphs.iter().try_for_each(|sentences| page.paragraph(&indent, sentences))?;
    for Sentence { text, meaning } in &report.verdicts {
        page.say(&format!("{indent}{} ", page.symbols.symbol(*meaning)), *meaning, text)?;
    }
    page.gap()
}

fn write_headings(
    programme: &Programme,
    section: &Section<'_>,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    for Entry { number, item } in &section.entries {
        write_say(programme, item, page)?;
        let Some(number) = number else { continue };
        let title = format!("{number} {}", results::title(page.locale, programme, item));
        page.out.heading(cut(&title, page.columns, page.symbols.ellipsis()))?;
        if let Some(plan) = item.plan() {
            let secrets = &programme.recording().secrets;
            page.commands("  ", &Vec::from_iter(plan.causes().iter().map(|it| secrets.hide(it))))?;
        }
    }
    Ok(())
}

fn write_result(
    programme: &Programme,
    section: &Section<'_>,
    entry: &Entry<'_>,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let Entry { number: Some(number), item } = *entry else { return Ok(()) };
    let report = results::report(page.locale, programme, item);

    // What was broken before stands above, and is repeated only as the reason for an error.
    let mut sentences = Vec::new();
    if item.error().is_some() {
        sentences.extend(report.earlier.map(|it| Sentence::new(it, Meaning::Muted)));
    }
    sentences.extend(report.wait.map(|wait| Sentence::new(wait, Meaning::Busy)));
    sentences.extend(report.result);
    let head = format!("  {number}  ");
    page.sentences(&head, &sentences)?;

    let indent = " ".repeat(head.len());
    let lasts =
        item.is_over() && item.account().is_some_and(|it| it.outcome.recovered_after.is_none());
    // After other entries, its own repair may not be enough, or may have been made already.
    let is_alone = item.earlier().is_none()
        && section.entries.iter().filter(|it| !it.item.only_looks()).count() == 1;
    if let Some(plan) = item.plan()
        && is_alone
        && lasts
        && item.repaired_after().is_none()
    {
        page.cure(&indent, plan)?;
    }
    for Sentence { text, meaning } in &report.verdicts {
        page.say(&format!("{indent}{} ", page.symbols.symbol(*meaning)), *meaning, text)?;
    }
    page.gap()
}

fn write_next_steps(
    args: &args::Run,
    programme: &Programme,
    runnable: &Runnable,
    page: &mut Page<'_, '_>,
) -> io::Result<()> {
    let locale = page.locale;
    let step = |id: &str, arguments: String| vec![locale.text(id), format!("podlab {arguments}")];
    let (place, path) = (place(args), quoted(&args.scenario));

    let mut steps = Vec::new();
    if runnable.is_of_manifests {
        steps.push(step("manifests-break", format!("break sigterm --from {place}")));
        steps.push(step("manifests-new", format!("new my-test --experiment --from {path}")));
    } else if programme.items.is_empty() && programme.scenario.spec().variants.is_empty() {
        page.say("", Meaning::Text, &locale.text("experiment-nothing"))?;
    }
    // The solution of a goal has shown what helps.
    let has_goal = programme.items.iter().any(|item| item.cue.goal.is_some());
    if !args.suggest
        && !runnable.is_of_manifests
        && !has_goal
        && suggestions::are_worthwhile(programme)
    {
        steps.push(step("experiment-help", format!("run {place} --suggest")));
    }
    steps.push(step("experiment-watch", format!("play {place}")));
    if let Some(subject) = names::subject_of(&args.scenario) {
        let siblings = format!("break {}, or podlab play {}", subject.failure, subject.lesson);
        steps.push(step("experiment-related", siblings));
    }

    let lines = aligned(&steps);
    lines.iter().try_for_each(|line| page.out.line(Meaning::Muted, line))?;
    page.gap()
}

/// Rows of cells as lines whose columns stand below each other.
fn aligned(rows: &[Vec<String>]) -> Vec<String> {
    let widest = |column: usize| {
        rows.iter().filter_map(|row| row.get(column)).map(|cell| width(cell)).max().unwrap_or(0)
    };
    let line = |row: &Vec<String>| {
        let cells = row.iter().enumerate().map(|(column, cell)| fit(cell, widest(column), ""));
        Vec::from_iter(cells).join("   ").trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}

/// The checks of `podlab test`: the verdict of `podlab run`, for each entry and for the whole run.
pub(crate) fn test(scenario: &Arc<Scenario>, seed: u64, is_strict: bool) -> Report {
    let mut checks = vec![Check { name: "lint".to_owned(), outcome: check_lint(scenario) }];
    match run::settled(scenario, seed) {
        Ok(start) => {
            let played = Programme::finished(run::delayed(scenario, &start, SimDuration::ZERO));
            let variants = (!scenario.spec().variants.is_empty()).then(|| {
                let mut variants = Variants::new(&played, &start, Vec::new());
                variants.set_up();
                variants
            });

            let mut verdict = RunVerdict::of(&played, variants.as_ref());
            verdict.is_strict = is_strict;
            verdict.add(lint::before_run(scenario).iter().filter_map(lint_warning));
            checks.extend(checks_of(&verdict));
        }
        Err(error) => {
            checks.push(Check { name: "start".to_owned(), outcome: Err(error.to_string()) })
        }
    }
    Report { scenario: scenario.name().to_owned(), checks }
}

fn checks_of(verdict: &RunVerdict<'_>) -> Vec<Check> {
    let (locale, played) = (&Locale::new(Language::English), verdict.played);
    let has_passed = |case: &Case<'_>| verdict.status_of(case) == RunStatus::Passed;
    let is_warning = |case: &&Case<'_>| matches!(case.kind, CaseKind::Warning(_));
    let check = |name: String, has_passed: bool, detail: String| Check {
        name,
        outcome: if has_passed { Ok(detail) } else { Err(detail) },
    };

    let mut checks = Vec::new();
    for item in &played.items {
        let is_own = |case: &&Case<'_>| case.item.is_some_and(|own| std::ptr::eq(own, item));
        let mut cases = verdict.cases.iter().filter(is_own).filter(|case| !is_warning(case));
        let is_good = cases.all(has_passed);
        if item.is_failure() || !is_good {
            let report = results::report(locale, played, item);
            let sentences = report.result.into_iter().chain(report.verdicts);
            let detail = Vec::from_iter(sentences.map(|sentence| sentence.text)).join(" ");
            let name = format!("{} {}", results::clock(item), Summary::of(locale, item).name);
            checks.push(check(name, is_good, detail));
        }
    }

    for case in &verdict.cases {
        let name = match case.kind {
            CaseKind::Warning(_) if verdict.is_strict => "strict",
            CaseKind::Mishap(Mishap::VariantRefused { .. }) => "variants",
            CaseKind::Expectation(_) | CaseKind::Mishap(_) if case.item.is_none() => {
                "the whole run"
            }
            _ => continue,
        };
        let detail = CaseText::of(locale, played, case).detail;
        checks.push(check(name.to_owned(), has_passed(case), detail));
    }
    checks
}
