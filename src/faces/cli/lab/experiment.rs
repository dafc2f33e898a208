//! `podlab run` and `podlab test` for an experiment: its cluster, an account of each failure, and
//! a closing table.

use std::io::{self, Write};
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_app::lab::report::Sentence;
use podlab_app::lab::results::{self, Summary};
use podlab_app::lab::{overview, words};
use podlab_app::locale::{Locale, LocaleExt};
use podlab_app::symbols::Meaning;
use podlab_app::text::{fit, width};
use podlab_lab::{Figure, Item, Programme, Verdict};
use podlab_scenario::schedule::Deed;
use podlab_scenario::test::{Check, Report, check_lint};
use podlab_scenario::{Language, Run, Scenario};
use podlab_session::quoted;

use super::account::{self, write_moments, write_paragraph};
use crate::args::{self, Format};
use crate::console::Console;
use crate::failure::Failure;
use crate::progress_line::Doing;
use crate::timeline::Timeline;
use crate::{BAD_INPUT, NOT_MET};

/// As wide as the clock of a moment.
const INDENT: &str = "        ";

/// Plays the timeline. Returns 1 if an expectation is missed, and 2 if a failure could not happen.
pub(crate) fn run(
    args: &args::Run,
    scenario: Arc<Scenario>,
    language: Language,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    let locale = &Locale::new(language);
    let _progress = out.progress(Doing::Simulating(language))?;
    let mut run = Run::open(scenario, args.seed).map_err(Failure::input)?;
    let mut programme = Programme::of(run.lesson());

    let is_text = args.output == Format::Text;
    if is_text {
        write_cluster(&run, locale, out)?;
    }

    let mut events =
        (args.events || !is_text).then(|| Timeline::without_secrets(args.output, &run));
    let end = args.until.map(|span| programme.started_at + span);
    let (mut now, mut printed) = (run.now(), 0);
    loop {
        if let Some(events) = &mut events {
            events.show(&run, out)?;
        }

        // Accounts may overlap. Each is printed whole, after those that began before it.
        let is_last = programme.is_over() || end.is_some_and(|end| now >= end);
        let is_due = |item: &&Item| is_text && (item.is_over() || is_last && item.has_begun());
        while let Some(item) = programme.items.get(printed).filter(is_due) {
            write_item(&programme, item, locale, out)?;
            printed += 1;
        }
        if is_last {
            break;
        }
        now = programme.step(&mut run, now, events.is_some());
    }

    let code = exit_code(&programme);
    if is_text {
        write_results(args, &programme, locale, out)?;
    } else {
        let failures = failures(&programme).map(|item| document(&programme, item, locale));
        let (at, failures) = (run.now().as_micros(), Value::from_iter(failures));
        let last =
            json!({"at": at, "solved": code == 0, "goals": 0, "reached": 0, "failures": failures});
        writeln!(out, "{last}")?;
    }
    Ok(code)
}

fn failures(programme: &Programme) -> impl Iterator<Item = &Item> {
    programme.items.iter().filter(|item| item.is_failure())
}

fn exit_code(programme: &Programme) -> u8 {
    if programme.items.iter().any(|item| item.error().is_some()) {
        BAD_INPUT
    } else if programme.items.iter().flat_map(Item::verdicts).all(|it| it.is_met()) {
        0
    } else {
        NOT_MET
    }
}

fn write_cluster(run: &Run, locale: &Locale, out: &mut Console<'_>) -> io::Result<()> {
    out.heading(locale.read(&run.scenario().spec().title))?;
    out.wrapped("", Meaning::Text, &overview::sentences(locale, run.scenario(), run.cluster()))?;

    let rows = overview::rows(locale, run.cluster()).into_iter();
    let rows = Vec::from_iter(rows.map(|row| vec![row.name, row.state, row.remarks]));
    for line in aligned(&rows) {
        writeln!(out, "  {line}")?;
    }
    for trouble in overview::troubles(locale, run.cluster()) {
        out.wrapped("", Meaning::Warning, &trouble)?;
    }
    out.flush()
}

fn write_item(
    programme: &Programme,
    item: &Item,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    let report = results::report(locale, programme, item);
    let (title, clock) = (results::title(locale, programme, item), results::clock(item));
    let clock = format!("{clock:>6}  ");
    writeln!(out)?;
    if !item.is_failure() {
        out.wrapped(&clock, Meaning::Accent, &format!("$ {title}"))?;
        return item.output().lines().try_for_each(|line| writeln!(out, "{INDENT}{line}"));
    }

    out.heading(title)?;
    write_moments(&report, out)?;

    let mut result = Vec::from_iter(report.wait.map(|wait| Sentence::new(wait, Meaning::Busy)));
    result.extend(report.result);
    write_paragraph(if report.moments.is_empty() { &clock } else { INDENT }, &result, out)?;
    for verdict in &report.verdicts {
        out.wrapped(INDENT, verdict.meaning, &signed(verdict))?;
    }

    let lasts =
        item.is_over() && item.account().is_some_and(|it| it.outcome().recovered_after.is_none());
    if let Some(plan) = item.plan().filter(|_| lasts && item.repaired_after().is_none()) {
        account::write_cure(INDENT, plan, locale, out)?;
    }
    out.flush()
}

fn write_results(
    args: &args::Run,
    programme: &Programme,
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    writeln!(out)?;
    if programme.items.is_empty() {
        out.wrapped("", Meaning::Text, &locale.text("experiment-nothing"))?;
    }
    write_table(programme, locale, out)?;
    if let Some(Sentence { text, meaning }) = results::conclusion(locale, programme) {
        writeln!(out)?;
        out.line(meaning, text)?;
    }

    let seed = if args.seed == 1 { String::new() } else { format!(" --seed {}", args.seed) };
    let place = format!("{}{seed}", quoted(&args.scenario));
    let help = worst(programme).and_then(Item::plan).map(|plan| {
        let target = plan.target.iter().map(|key| format!(" {}", quoted(&words::target(key))));
        let failure = format!("{}{}", plan.failure.name, String::from_iter(target));
        vec![locale.text("experiment-help"), format!("podlab break {failure} --in {place}")]
    });
    let watch = vec![locale.text("experiment-watch"), format!("podlab play {place}")];

    writeln!(out)?;
    let lines = aligned(&Vec::from_iter(help.into_iter().chain([watch])));
    lines.iter().try_for_each(|line| writeln!(out, "{line}"))
}

/// The failure whose protections are most worth comparing: one that has missed an expectation, or
/// else the one that has lost most requests although nobody had to repair it.
fn worst(programme: &Programme) -> Option<&Item> {
    let harms = programme.items.iter().rev().filter_map(|item| {
        let has_missed = item.verdicts().iter().any(|it| !it.is_met());
        let lost = item.account()?.outcome().requests_lost;
        let is_worth_it = (has_missed || lost > 0) && !item.plan()?.failure.protections.is_empty();
        is_worth_it.then(|| ((has_missed, item.repaired_after().is_none(), lost), item))
    });
    harms.max_by_key(|(harm, _)| *harm).map(|(_, item)| item)
}

fn write_table(programme: &Programme, locale: &Locale, out: &mut Console<'_>) -> io::Result<()> {
    let summaries = Vec::from_iter(failures(programme).map(|item| Summary::of(locale, item)));
    if summaries.is_empty() {
        return Ok(());
    }

    let has_expectations = summaries.iter().any(|it| !it.expected.text.is_empty());
    let headings = [
        locale.text("experiment-column-failure"),
        locale.text("experiment-column-target"),
        locale.text("lab-by-requests"),
        locale.text("experiment-column-recovery"),
        if has_expectations { locale.text("experiment-column-expected") } else { String::new() },
    ];
    let rows = summaries.iter().map(|summary| {
        let Summary { name, target, requests_lost, recovery, expected } = summary;
        let verdict = (!expected.text.is_empty()).then(|| signed(expected));
        [name, target, requests_lost, recovery].into_iter().cloned().chain(verdict).collect()
    });

    let lines = aligned(&Vec::from_iter([headings.to_vec()].into_iter().chain(rows)));
    out.heading(&lines[0])?;
    for (line, Summary { expected, .. }) in lines[1..].iter().zip(&summaries) {
        out.line(if expected.text.is_empty() { Meaning::Text } else { expected.meaning }, line)?;
    }
    Ok(())
}

fn signed(verdict: &Sentence) -> String {
    format!("{} {}", if verdict.meaning == Meaning::Good { "✔" } else { "✘" }, verdict.text)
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

/// What `podlab break -o json` prints, without the comparison, and with the entry's expectations.
fn document(programme: &Programme, item: &Item, locale: &Locale) -> Value {
    let mut fields = match item.account() {
        Some(account) => account::document(item.plan(), account, locale),
        None => json!({}),
    };
    if item.plan().is_none() {
        let Summary { name, target, .. } = Summary::of(locale, item);
        fields["failure"] = name.into();
        fields["title"] = results::title(locale, programme, item).into();
        fields["target"] = target.into();
        fields["commands"] = match &item.cue.deed {
            Deed::Break(_) => json!([]),
            Deed::Fault(_) => json!([fields["title"]]),
            Deed::Change(commands) => json!(commands),
        };
    }

    fields["atSeconds"] = item.cue.at.as_secs().into();
    fields["complete"] = (item.is_over() && item.error().is_none()).into();
    fields["error"] = item.error().map(ToString::to_string).into();
    fields["expectations"] = item.verdicts().iter().map(verdict_document).collect();
    fields
}

fn verdict_document(verdict: &Verdict) -> Value {
    let value = |figure| match figure {
        Figure::Amount(amount) => json!(amount),
        Figure::Code(code) => json!(code),
        Figure::Flag(flag) => json!(flag),
    };
    json!({
        "cost": verdict.cost,
        "expected": value(verdict.expected),
        "measured": verdict.measured.ok().map(value),
        "met": verdict.is_met(),
    })
}

/// The checks of `podlab test`: each failure happens, and meets its expectations.
pub(crate) fn test(scenario: &Arc<Scenario>, seed: u64) -> Report {
    let mut checks = vec![Check { name: "lint".to_owned(), outcome: check_lint(scenario) }];
    match Run::open(Arc::clone(scenario), seed).map(Programme::finished) {
        Ok(programme) => {
            let locale = Locale::new(Language::English);
            checks.extend(failures(&programme).map(|item| check(&programme, item, &locale)));
        }
        Err(error) => {
            checks.push(Check { name: "start".to_owned(), outcome: Err(error.to_string()) })
        }
    }
    Report { scenario: scenario.name().to_owned(), checks }
}

fn check(programme: &Programme, item: &Item, locale: &Locale) -> Check {
    let report = results::report(locale, programme, item);
    let sentences = report.result.into_iter().chain(report.verdicts);
    let detail = Vec::from_iter(sentences.map(|it| it.text)).join(" ");
    let has_passed = item.error().is_none() && item.verdicts().iter().all(Verdict::is_met);
    Check {
        name: format!("{} {}", results::clock(item), Summary::of(locale, item).name),
        outcome: if has_passed { Ok(detail) } else { Err(detail) },
    }
}
