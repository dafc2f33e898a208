//! `podlab run`: a scenario without the app.

use std::io::Write;

use serde_json::json;

use podlab_engine::SimDuration;
use podlab_scenario::command::Command;
use podlab_scenario::run::Run;
use podlab_scenario::{GoalState, Language, ScriptReader};

use super::args::{self, Format};
use super::failure::Failure;
use super::files::read_text;
use super::timeline::Timeline;
use super::{NOT_MET, sources};

/// New events are printed after each slice of simulated time.
const SLICE: SimDuration = SimDuration::from_secs(1);

/// Runs a scenario; 0 when every goal is reached.
///
/// # Errors
/// When there is no such scenario, solution or script, or the cluster cannot be built.
pub fn run(args: &args::Run, out: &mut dyn Write) -> Result<u8, Failure> {
    let scenario = sources::scenario(&args.scenario)?;
    let commands = commands(args, &scenario)?;
    let mut run = Run::open(scenario, args.seed).map_err(Failure::input)?;

    let mut timeline = Timeline::new(args.output, &run);
    timeline.print(&run, out)?;

    for command in &commands {
        run.run(command);
        timeline.print(&run, out)?;
    }

    let end = run.lesson().arrived_at() + args.until;
    // Once a lesson is solved or lost, no more time passes.
    while run.now() < end && !run.lesson().is_solved() && !run.lesson().is_lost() {
        let left = end.since(run.now());
        run.run_until_solved(left.min(SLICE));
        timeline.print(&run, out)?;
    }

    summarise(&run, args.output, out)?;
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
        let message =
            format!("{} has no solution \"{name}\"; it has {}", scenario.name(), known.join(", "));
        return Err(Failure::input(message));
    };
    lines.iter().map(|line| reader.read_entry(line).map_err(Failure::input)).collect()
}

fn is_reached(state: &GoalState) -> bool {
    matches!(state, GoalState::Reached { .. })
}

fn summarise(run: &Run, format: Format, out: &mut dyn Write) -> Result<(), Failure> {
    let lesson = run.lesson();
    let goals: Vec<_> = lesson.tasks().collect();
    let reached = goals.iter().filter(|(_, _, state)| is_reached(state)).count();

    if format == Format::Json {
        let now = run.now().as_micros();
        let solved = lesson.is_solved();
        let line = json!({"at": now, "solved": solved, "goals": goals.len(), "reached": reached});
        writeln!(out, "{line}")?;
        return Ok(());
    }

    writeln!(out)?;
    for (_, title, state) in &goals {
        let sign = if is_reached(state) { "reached    " } else { "not reached" };
        writeln!(out, "  {sign}  {}", title.get(Language::English))?;
    }
    for (answer, _) in lesson.mistakes() {
        writeln!(
            out,
            "  caught       {}: {}",
            answer.name,
            answer.because.get(Language::English).trim_end()
        )?;
    }

    if goals.is_empty() && !lesson.is_solved() {
        return Ok(writeln!(out, "This scenario has no goals. It has run until {}.", run.now())?);
    }
    let verdict = if lesson.is_solved() { "solved" } else { "not solved" };
    writeln!(out, "{verdict}: {reached} of {} goals reached at {}", goals.len(), run.now())?;
    Ok(())
}
