//! `podlab run`: a scenario without the app.

use std::io::Write;
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;
use podlab_scenario::command::Command;
use podlab_scenario::experiment::{is_experiment, is_stepless};
use podlab_scenario::run::{self, Run};
use podlab_scenario::{Language, ScriptReader, board};

use super::args::{self, Format};
use super::console::Console;
use super::disk_folder::Visits;
use super::failure::Failure;
use super::files::read_text;
use super::progress_line::Doing;
use super::run_story::{self, is_reached};
use super::runnable::Runnable;
use super::timeline::Timeline;
use super::{NOT_MET, lab};

/// How long a lesson runs without `--until`.
const LESSON_TIME: SimDuration = SimDuration::from_secs(10 * 60);
/// New events are printed after each slice of simulated time.
const SLICE: SimDuration = SimDuration::from_secs(1);

/// Runs a scenario; 0 when every goal is reached, or every expectation met.
///
/// # Errors
/// When there is no such scenario, solution or script, or the cluster cannot be built.
pub(crate) fn run(
    args: &args::Run,
    language: Option<Language>,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    run_scenario(args, language, out).inspect_err(|error| {
        lab::report_error(&args.report, &args.scenario, args.scenario.as_ref(), error, language)
    })
}

fn run_scenario(
    args: &args::Run,
    language: Option<Language>,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    let locale = Locale::new(language.unwrap_or(Language::English));
    let runnable = Runnable::open(&args.scenario, &locale, &Visits::default())?;
    let scenario = Arc::clone(&runnable.scenario);
    let has_commands = args.solution.is_some() || args.script.is_some();
    if has_commands && is_stepless(&scenario) {
        return Err(Failure::input(format!(
            "{} takes its commands and solutions from its timeline, as in \
             {{at: 5s, run: [kubectl scale deployment/web --replicas=3]}}",
            scenario.name()
        )));
    }
    if is_experiment(&scenario) && !has_commands {
        return lab::experiment::run(args, &runnable, &locale, out);
    }

    if args.suggest || !args.report.is_empty() {
        return Err(Failure::input(format!(
            "--suggest and --report are for scenarios with a timeline, and {} is run as a lesson; `podlab handout` prints one",
            scenario.name()
        )));
    }

    if args.verbose {
        return Err(Failure::input(
            "--verbose is for scenarios with a timeline; --events prints more of a lesson",
        ));
    }

    if args.strict {
        return Err(Failure::input(format!(
            "--strict is for scenarios with a timeline; to check a lesson, run `podlab test --strict {}`",
            args.scenario
        )));
    }

    let commands = commands(args, &scenario)?;
    let _progress = out.progress(Doing::Simulating(Language::English))?;
    let mut run = Run::open(scenario, args.seed).map_err(Failure::input)?;

    let mut timeline = Timeline::new(args.output, &run);
    if args.output == Format::Text {
        run_story::print_opening(run.scenario(), out)?;
        if !args.events {
            timeline.leave_out_routine();
        }
    }
    timeline.show(&run, out)?;

    for command in &commands {
        run.run(command);
        timeline.show(&run, out)?;
    }

    // A board changes only when it is checked, so there is nothing else to wait for.
    let has_board = board::is_open(run.lesson()) && !run.lesson().is_solved();
    if has_board {
        run::check(&mut run);
        timeline.show(&run, out)?;
    }

    let usual = if has_board { SimDuration::ZERO } else { LESSON_TIME };
    let end = run.lesson().arrived_at() + args.until.unwrap_or(usual);
    // Once a lesson is solved or lost, no more time passes.
    while run.now() < end && !run.lesson().is_solved() && !run.lesson().is_lost() {
        let left = end.since(run.now());
        run.run_until_solved(left.min(SLICE));
        timeline.show(&run, out)?;
    }

    if args.output == Format::Json {
        writeln!(out, "{}", verdict(&run))?;
    } else {
        if timeline.has_left_out() {
            out.line(Meaning::Muted, "Routine Events are hidden; --events shows them all.")?;
        }
        writeln!(out)?;
        run_story::print_ending(args, &run, out)?;
    }
    Ok(if run.lesson().is_solved() { 0 } else { NOT_MET })
}

/// The commands of `--do` or `--solution`; none without either.
fn commands(
    args: &args::Run,
    scenario: &podlab_scenario::Scenario,
) -> Result<Vec<Command>, Failure> {
    let mut reader = ScriptReader::of(scenario);
    if let Some(path) = &args.script {
        let text = read_text(path)?;
        return reader.read_file(&text).map_err(|error| {
            Failure::input(format!("{}:{}: {error}", path.display(), error.line))
        });
    }

    let Some(name) = &args.solution else { return Ok(Vec::new()) };
    let spec = scenario.spec();
    let solutions = spec.solutions.iter().map(|solution| (&solution.name, &solution.run));
    let wrong = spec.wrong.iter().map(|answer| (&answer.name, &answer.run));
    let all: Vec<_> = solutions.chain(wrong).collect();

    // `--solution` without a value is the empty name, and takes the first.
    let Some((_, lines)) = all.iter().find(|(known, _)| name.is_empty() || *known == name) else {
        let known: Vec<&str> = all.iter().map(|(name, _)| name.as_str()).collect();
        let message = format!(
            "{} has no solution \"{name}\"; available: {}",
            scenario.name(),
            known.join(", ")
        );
        return Err(Failure::input(message));
    };
    lines.iter().map(|line| reader.read_entry(line).map_err(Failure::input)).collect()
}

fn verdict(run: &Run) -> Value {
    let lesson = run.lesson();
    let mut verdict = json!({
        "at": run.now().as_micros(),
        "solved": lesson.is_solved(),
        "goals": lesson.tasks().count(),
        "reached": lesson.tasks().filter(|(_, _, state)| is_reached(state)).count(),
    });
    if let Some(survived) = board::trials(lesson).and_then(board::Trials::survived) {
        let rows = board::challenges(run.scenario()).zip(survived).map(|((_, it), survived)| {
            json!({"failure": it.wanted.failure, "target": it.wanted.target, "survived": survived})
        });
        verdict["board"] = rows.collect();
    }
    verdict
}
