//! Tests a scenario: its solutions solve it, doing nothing does not, its wrong answers are
//! recognised, and the same seed gives the same history.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};

use super::board;
use super::catch_up::CatchUp;
use super::experiment::{is_only_read, is_stepless};
use super::format::WrongAnswer;
use super::goal::{Breakdown, LookedAt, Part, fails_only_for_files, looked_at};
use super::history::history;
use super::host::RunningHost;
use super::lint::{self, Severity};
use super::run::Run;
use super::scenario::Scenario;
use super::shared_runs::SharedRuns;
use super::step_progress::{GoalState, Miss};
use super::step_scripts::troubles;
use super::text::Language;
use super::unmet::Unmet;

/// For how long nothing is done to see whether a scenario solves itself.
const IDLE_MAX: SimDuration = SimDuration::from_secs(300);
/// How long after the last command of a solution its goals have to be reached.
pub(super) const SOLVED_WITHIN: SimDuration = SimDuration::from_secs(300);
/// How long after the last command of a wrong answer the scenario must stay unsolved.
const WRONG_WAIT: SimDuration = SimDuration::from_secs(60);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub scenario: String,
    pub checks: Vec<Check>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// What was checked: `lint`, `solution lower-request`.
    pub name: String,
    /// A detail, or why the check failed.
    pub outcome: Result<String, String>,
}

impl Report {
    #[must_use]
    pub fn is_passed(&self) -> bool {
        self.checks.iter().all(|check| check.outcome.is_ok())
    }
}

/// A cluster in which a solution has not reached a goal.
#[non_exhaustive]
pub struct Stuck<'r> {
    pub cluster: &'r Cluster,
    pub arrived_at: SimTime,
    /// What the conditions that do not hold are about.
    pub looked_at: Vec<LookedAt>,
}

/// Says what is wrong there, in lines that each begin with a line feed.
pub type Explain<'e> = &'e dyn Fn(&Stuck<'_>) -> String;

#[must_use]
pub fn test(scenario: &Arc<Scenario>, seed: u64) -> Report {
    test_explained(scenario, seed, &|_| String::new())
}

/// Like [`test()`], for a caller that has the texts of *why*.
#[must_use]
pub fn test_explained(scenario: &Arc<Scenario>, seed: u64, explain: Explain<'_>) -> Report {
    let mut report = test_one_paper(scenario, seed, explain);
    let Some(papers) = crate::paper::Source::varied(scenario) else { return report };

    // The scenario itself is the first paper.
    for number in 1..papers.count() {
        let paper = format!("paper {}", number + 1);
        let checks = match crate::load(&paper, &papers.text(number)) {
            Ok(own) => test_one_paper(&Arc::new(own), seed, explain).checks,
            Err(error) => vec![Check { name: "load".into(), outcome: Err(error.to_string()) }],
        };
        let named = |check: Check| Check { name: format!("{paper}: {}", check.name), ..check };
        report.checks.extend(checks.into_iter().map(named));
    }
    report
}

fn test_one_paper(scenario: &Arc<Scenario>, seed: u64, explain: Explain<'_>) -> Report {
    let mut report = Report { scenario: scenario.name().to_owned(), checks: Vec::new() };
    let mut add = |name: String, outcome| report.checks.push(Check { name, outcome });
    add("lint".into(), check_lint(scenario));

    if is_stepless(scenario) {
        let reason =
            "this is a scenario with a timeline, whose results only `podlab test` can check";
        add("timeline".into(), Err(reason.to_owned()));
        return report;
    }

    let start = match Run::open(Arc::clone(scenario), seed) {
        Ok(start) => start,
        Err(error) => {
            add("start".into(), Err(error.to_string()));
            return report;
        }
    };
    if is_only_read(scenario) {
        add("only read".into(), check_reading(start));
        return report;
    }

    add("unsolved while nothing is done".into(), check_unsolved(start.clone()));
    if let Some(outcome) = check_step_solutions(&start) {
        add("steps can be skipped".into(), outcome);
    }

    let spec = scenario.spec();
    let scripts = spec
        .solutions
        .iter()
        .map(|one| &one.run[..])
        .chain(spec.wrong.iter().map(|one| &one.run[..]));
    let mut runs = SharedRuns::new(start, scripts.collect());
    let mut after = |script| runs.after(script).map_err(|error| error.to_string());

    let mut first_run = None;
    for solution in &spec.solutions {
        let outcome = after(&solution.run).and_then(|mut run| {
            let outcome = check_solution_explained(&mut run, explain);
            first_run.get_or_insert((run, &solution.run));
            outcome
        });
        add(format!("solution {}", solution.name), outcome);
    }

    for wrong in &spec.wrong {
        add(
            format!("wrong answer {}", wrong.name),
            after(&wrong.run).and_then(|run| check_wrong_answer(run, wrong)),
        );
    }

    if let Some((run, commands)) = first_run {
        add("same seed, same history".into(), check_determinism(scenario, seed, &run, commands));
    }

    report
}

/// # Errors
/// With the first error that the lint finds.
pub fn check_lint(scenario: &Scenario) -> Result<String, String> {
    let findings = lint::lint(scenario);
    match findings.iter().find(|finding| finding.severity == Severity::Error) {
        Some(finding) => Err(finding.to_string()),
        None if findings.is_empty() => Ok("clean".into()),
        None => {
            let mistakes = lint::mistakes(scenario).into_iter();
            let noun = if findings.len() == 1 { "warning" } else { "warnings" };
            let hint = if mistakes.len() < findings.len() {
                "; `podlab lint` shows what is not written yet"
            } else {
                ""
            };
            Ok(mistakes.fold(format!("{} {noun}{hint}", findings.len()), |text, finding| {
                format!("{text}\n{finding}")
            }))
        }
    }
}

fn check_reading(mut run: Run) -> Result<String, String> {
    if run.lesson().is_sandbox() {
        let trouble = troubles(run.lesson()).first().cloned();
        return trouble.map_or(Ok("it is a sandbox, which has no end".into()), Err);
    }
    check_solution(&mut run).map(|_| "it has no goal, and can be read to its end".into())
}

fn check_unsolved(mut run: Run) -> Result<String, String> {
    let idle = SimDuration::from_secs(u64::from(run.scenario().spec().minutes) * 60).min(IDLE_MAX);
    run.enter_all_hosts()?;
    let is_solved = run.run_until_solved(idle);
    // Each try of a setup that has failed would be listed as a script of the timeline.
    let failures = match troubles(run.lesson()) {
        [] => run.timeline_failures(),
        troubles => troubles.to_vec(),
    };
    let missed: String = failures.iter().map(|why| format!("\n{why}")).collect();

    let lesson = run.lesson();
    let mut on_hosts = lesson.hosts().map(|(step, _)| step);
    if let Some(step) = on_hosts.find(|step| lesson.points_earned(*step) > 0) {
        let place = run.scenario().goal_place(step, None);
        return Err(format!("{place}: this task solves itself; nothing has to be done{missed}"));
    }

    if is_solved {
        // A setup that has failed has left nothing to repair, so the goal is not to blame.
        if let Some(trouble) = troubles(lesson).first() {
            return Err(trouble.clone());
        }

        let took = run.now().since(run.lesson().arrived_at());
        let last =
            run.lesson().goals().last().map(|(_, goal, _)| Breakdown::of(goal)).unwrap_or_default();
        return Err(format!(
            "it solves itself; nothing has to be done\nthe last goal after {took}:{}{missed}",
            parts_text(&last, &run, None)
        ));
    }

    if let Some((wrong, _)) = run.lesson().mistakes().next() {
        return Err(format!(
            "the wrong answer {} is recognised although nothing was done",
            wrong.name
        ));
    }

    Ok(format!("still unsolved after {idle}{missed}{}", exceeded_limits(&run)))
}

/// `None` unless a step before the last has a `solution`. Each runs in a shell of its own here.
fn check_step_solutions(start: &Run) -> Option<Result<String, String>> {
    let (_, skippable) = start.scenario().spec().steps.split_last()?;
    let step = skippable.iter().rposition(|step| !step.solution.is_empty())? + 1;
    let Some(way) = CatchUp::as_written(start.scenario(), step) else {
        return Some(Err(format!(
            "step {step} has a `solution`, so each goal before it needs one"
        )));
    };

    let mut run = start.clone();
    run.catch_up(&way);
    Some(
        troubles(run.lesson())
            .first()
            .cloned()
            .map_or(Ok(format!("it opens at step {}", step + 1)), Err),
    )
}

/// Waits for the goals after the last command of a solution.
///
/// # Errors
/// Why the scenario is not solved.
pub fn check_solution(run: &mut Run) -> Result<String, String> {
    check_solution_explained(run, &|_| String::new())
}

fn check_solution_explained(run: &mut Run, explain: Explain<'_>) -> Result<String, String> {
    let began_at = run.lesson().arrived_at();
    let is_solved = run.run_until_solved(SOLVED_WITHIN);
    if let Some(trouble) = troubles(run.lesson()).first() {
        return Err(trouble.clone());
    }

    if is_solved {
        if let Some((wrong, _)) = run.lesson().mistakes().find(|(_, mistake)| mistake.is_present) {
            return Err(format!("it is detected as the wrong answer {}", wrong.name));
        }
        return Ok(format!("solved in {}{}", run.now().since(began_at), exceeded_limits(run)));
    }
    Err(format!("not solved: {}", progress_text(run, explain)))
}

fn check_wrong_answer(mut run: Run, wrong: &WrongAnswer) -> Result<String, String> {
    if run.run_until_solved(WRONG_WAIT) {
        return Err("the wrong answer solves the scenario".into());
    }
    if run.lesson().mistakes().any(|(caught, _)| caught.name == wrong.name) {
        return Ok("recognised".into());
    }

    let parts = parts_text(&Breakdown::of_expressions([&wrong.detect]), &run, None);
    Err(format!("it is not recognised: `detect` was never true{parts}{}", failed_commands(&run)))
}

/// The present step and the output of failed commands, for the author of the scenario.
fn progress_text(run: &Run, explain: Explain<'_>) -> String {
    let lesson = run.lesson();
    let mut text = format!("step {} of {}", lesson.current() + 1, lesson.steps().len());
    text += &failed_commands(run);
    let missed = lesson.goals().find(|(_, _, state)| matches!(state, GoalState::Missed { .. }));

    let open = lesson.goals().find(|(index, _, state)| match lesson.assessment() {
        Some(_) => !matches!(state, GoalState::Reached { .. }),
        None => *index == lesson.current(),
    });
    text += &questions_text(run);

    // A goal that is lost says more than the one at which the run stands.
    if let Some((index, goal, state)) = missed.or(open) {
        let verdict = match state {
            GoalState::Missed { why: Miss::TooLate, .. } => {
                "was not reached `within` its time".to_owned()
            }
            GoalState::Missed { why: Miss::Interrupted, .. } => {
                "is lost because `always` became false".to_owned()
            }
            GoalState::Missed { why: Miss::Broken(error), .. } => {
                format!("cannot be evaluated: {error}")
            }
            GoalState::Holding { .. } => {
                "has not been true for as long as `hold` requires".to_owned()
            }
            GoalState::Reached { .. } => "is reached".to_owned(),
            _ => "is not reached".to_owned(),
        };
        let place = run.scenario().goal_place(index, None);
        text += &format!("\n{place}: \"{}\" {verdict}", goal.title.get(Language::English));
        text += &learner_text(run, index, state);
        if board::step_of(run.scenario()) == Some(index) {
            return text + &board_text(run, index);
        }
        text += &parts_text(&Breakdown::of(goal), run, lesson.host(index));
        text += &stuck(&Breakdown::of(goal), run, lesson.host(index))
            .map_or_else(String::new, |stuck| explain(&stuck));
    }
    text
}

/// The guards of a board with their values, and what each of its failures has cost.
fn board_text(run: &Run, step: usize) -> String {
    let parts = run.scenario().goal_parts(step).iter();
    let guards = parts.filter(|part| part.challenge.is_none()).map(|part| &part.expr);
    let mut text = parts_text(&Breakdown::of_expressions(guards), run, None);

    match board::trials(run.lesson()) {
        None => text += "\n  no failure was tried; end the solution with `check`",
        Some(trials) => text.extend(trials.costs().iter().map(|line| format!("\n  {line}"))),
    }
    text
}

/// A line for each question of an exam that has earned nothing.
fn questions_text(run: &Run) -> String {
    let lesson = run.lesson();
    let steps = 0..lesson.steps().len();
    let missed =
        steps.filter(|it| lesson.exam_question(*it).is_some() && lesson.points_earned(*it) == 0);

    let lines = missed.map(|step| {
        let place = run.scenario().place(&format!("/spec/steps/{step}/predict"));
        let cause = match lesson.steps()[step].answer {
            None => "has no `answer`",
            Some(answer) if answer.is_right => "counts only after `finish`",
            Some(_) => "has a wrong `answer`",
        };
        format!("\n{place}: this question {cause}")
    });
    lines.collect()
}

/// What a learner would read below the goal.
fn learner_text(run: &Run, step: usize, state: &GoalState) -> String {
    let scenario = run.scenario();
    let (place, text) = match (state, run.lesson().unmet(step)) {
        (GoalState::Missed { why: Miss::Interrupted, .. }, _) => {
            (scenario.place(&format!("/spec/steps/{step}/goal/broken")), scenario.broken_text(step))
        }
        (_, Some(Unmet::Part(part))) => {
            (scenario.goal_place(step, Some(part)), run.lesson().unmet_text(step))
        }
        _ => return String::new(),
    };
    text.map_or_else(String::new, |text| {
        format!("\n{place}: {}", text.get(Language::English).trim())
    })
}

fn parts_text(breakdown: &Breakdown, run: &Run, host: Option<&RunningHost>) -> String {
    let cluster = host.map_or(run.cluster(), RunningHost::cluster);
    let lesson = host.map_or(run.lesson(), RunningHost::lesson);

    let mut text = String::new();
    for Part { value, depth, source, .. } in breakdown.evaluate(cluster, lesson) {
        text += &format!("\n  {value:<7}  {}{source}", "  ".repeat(depth));
    }
    text
}

/// `None` if only the workstation's files are wrong, for which nothing in the cluster is to blame.
fn stuck<'r>(
    breakdown: &Breakdown,
    run: &'r Run,
    host: Option<&'r RunningHost>,
) -> Option<Stuck<'r>> {
    let cluster = host.map_or(run.cluster(), RunningHost::cluster);
    let lesson = host.map_or(run.lesson(), RunningHost::lesson);

    let parts = breakdown.evaluate(cluster, lesson);
    let stuck =
        Stuck { cluster, arrived_at: lesson.arrived_at(), looked_at: looked_at(&parts, cluster) };
    (!fails_only_for_files(&parts)).then_some(stuck)
}

fn exceeded_limits(run: &Run) -> String {
    let limits = run.clusters().flat_map(Cluster::exceeded_limits);
    limits.map(|exceeded| format!("\n  {} {exceeded}", exceeded.at)).collect()
}

fn failed_commands(run: &Run) -> String {
    let mut text = exceeded_limits(run);
    let failed = run.transcript().iter().filter(|entry| entry.code != 0);
    for entry in failed {
        text.push_str(&format!(
            "\n  {} `{}` exit {}: {}",
            entry.at,
            entry.command,
            entry.code,
            entry.output.trim()
        ));
    }
    text
}

fn check_determinism(
    scenario: &Arc<Scenario>,
    seed: u64,
    first: &Run,
    commands: &[String],
) -> Result<String, String> {
    // From a new boot: a copy of the first run would hide what differs in booting.
    let mut second = Run::open(Arc::clone(scenario), seed).map_err(|error| error.to_string())?;
    second.run_all(commands).map_err(|error| error.to_string())?;
    second.run_until_solved(SOLVED_WITHIN);

    let mut events = 0;
    for (one, other) in first.clusters().map(history).zip(second.clusters().map(history)) {
        if let Some(divergence) = one.first_divergence(&other) {
            return Err(divergence.to_string());
        }
        events += one.entries().len();
    }
    Ok(format!("{events} events"))
}
