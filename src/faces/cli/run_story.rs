//! What the text of `podlab run` tells around the timeline: what the lesson is about, its goals,
//! what is wrong in the cluster, and what to type next.

use std::io::{self, Write};

use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_app::why::{Answer, Intended, Reader, command_for};
use podlab_scenario::run::Run;
use podlab_scenario::{GoalState, Language, Scenario};
use podlab_session::quoted;

use super::console::Console;
use super::next_steps::NextSteps;
use super::{args, names};

/// More would push the goals off the screen.
const PROBLEMS_MAX: usize = 3;

pub(super) fn print_opening(scenario: &Scenario, out: &mut Console<'_>) -> io::Result<()> {
    let spec = scenario.spec();
    out.heading(spec.title.get(Language::English))?;
    out.wrapped("", Meaning::Text, spec.summary.get(Language::English))?;
    writeln!(out)
}

/// A solved lesson ends with its verdict, and any other with what to type next.
pub(super) fn print_ending(args: &args::Run, run: &Run, out: &mut Console<'_>) -> io::Result<()> {
    let board = podlab_app::lab::board::lines(&Locale::new(Language::English), run.lesson());
    for line in &board {
        let indent = if line.meaning == Meaning::Muted { "    " } else { "" };
        out.wrapped(indent, line.meaning, &line.text)?;
    }
    if run.lesson().is_solved() {
        return print_goals(run, out);
    }

    // In an exam or on call, finding out what is wrong is the task.
    let may_tell = run.scenario().spec().assessment.is_none();
    let answers = if may_tell { problems(run) } else { Vec::new() };
    if may_tell && board.is_empty() {
        print_problems(run, &answers, out)?;
    }
    print_goals(run, out)?;

    let seed = if args.seed == 1 { String::new() } else { format!(" --seed {}", args.seed) };
    let place = format!("{}{seed}", quoted(&args.scenario));
    let mut steps = NextSteps::default().and(format!("play {place}"), "try it yourself in the app");

    // `podlab why` would not see what a script has changed.
    let is_untouched = args.solution.is_none() && args.script.is_none();
    let question = answers.first().and_then(|it| command_for(&it.subject, run.cluster()));
    if let Some(question) = question.filter(|_| is_untouched) {
        let at = run.now().since(run.lesson().arrived_at());
        steps = steps.and(format!("{question} --in {place} --at {at}"), "see how to fix it");
    }
    if may_tell && !run.scenario().spec().solutions.is_empty() {
        steps = steps.and(format!("run {place} --solution"), "watch a solution");
    }

    let subject = names::subject_of(&args.scenario);
    if let Some(failure) = subject.map(|it| it.failure).or_else(|| names::failure(&args.scenario)) {
        steps = steps.and(format!("break {failure}"), "inject the related failure");
    }
    if let Some(subject) = subject {
        steps = steps.and(format!("run {}", subject.experiment), "run the related scenario");
    }
    steps.print(out)
}

/// What *why* finds, once for each root.
fn problems(run: &Run) -> Vec<Answer> {
    let mut answers: Vec<Answer> = Vec::new();
    for subject in Intended::default().survey(run.cluster()).problems {
        let answer = Answer::new(run.cluster(), subject);
        let root = &answer.diagnosis.root;
        if root.is_none() || answers.iter().all(|told| told.diagnosis.root != *root) {
            answers.push(answer);
        }
    }
    answers
}

fn print_problems(run: &Run, answers: &[Answer], out: &mut Console<'_>) -> io::Result<()> {
    if answers.is_empty() {
        let Some((_, task, _)) = run.lesson().tasks().find(|(_, _, state)| !is_reached(state))
        else {
            return Ok(());
        };
        let task = task.get(Language::English);
        let text = format!("podlab found nothing broken in the cluster. The task is: {task}");
        out.wrapped("", Meaning::Text, &text)?;
        return writeln!(out);
    }

    let locale = Locale::new(Language::English);
    let arrived_at = run.lesson().arrived_at();
    let reader = Reader { cluster: run.cluster(), locale: &locale, arrived_at };
    out.heading("What is wrong")?;
    for answer in answers.iter().take(PROBLEMS_MAX) {
        out.line(Meaning::Bad, format_args!("  {}", answer.subject))?;
        let root = answer.diagnosis.root.as_ref().map(|root| reader.root_sentence(root));
        for sentence in answer.summary(&reader).into_iter().chain(root) {
            out.wrapped("    ", Meaning::Text, &sentence)?;
        }
    }

    let others = Vec::from_iter(answers.iter().skip(PROBLEMS_MAX).map(|it| it.subject.to_string()));
    if !others.is_empty() {
        out.wrapped("  ", Meaning::Text, &format!("Also unhealthy: {}.", others.join(", ")))?;
    }
    writeln!(out)
}

pub(super) fn is_reached(state: &GoalState) -> bool {
    matches!(state, GoalState::Reached { .. })
}

fn print_goals(run: &Run, out: &mut Console<'_>) -> io::Result<()> {
    let lesson = run.lesson();
    for (_, title, state) in lesson.tasks() {
        match is_reached(state) {
            true => out.paint(Meaning::Good, "  reached    ")?,
            false => out.paint(Meaning::Warning, "  not reached")?,
        }
        writeln!(out, "  {}", title.get(Language::English))?;
    }
    for (answer, _) in lesson.mistakes() {
        out.paint(Meaning::Bad, "  caught     ")?;
        writeln!(out, "  {}: {}", answer.name, answer.because.get(Language::English).trim_end())?;
    }

    let goals = lesson.tasks().count();
    if goals == 0 && !lesson.is_solved() {
        return writeln!(out, "This scenario has no goals. It ran until {}.", run.now());
    }
    match lesson.is_solved() {
        true => out.paint(Meaning::Good, "solved")?,
        false => out.paint(Meaning::Warning, "not solved")?,
    }
    let reached = lesson.tasks().filter(|(_, _, state)| is_reached(state)).count();
    writeln!(out, ": {reached} of {goals} goals reached at {}", run.now())
}
