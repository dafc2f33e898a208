//! Tries answers that fix nothing, such as deleting the Pods, and finds the goals that accept them.

use std::sync::Arc;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Input, is_system_namespace};
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_model::Kind;

use crate::SolutionState;
use crate::goal::{CachedExpression, ObservedObjects, Verdict};
use crate::player::Player;
use crate::run::{Run, RunError};
use crate::scenario::Scenario;
use crate::script::AS_ADMINISTRATOR;
use crate::step_scripts::SCRIPT_TIME_MAX;
use crate::text::Language;

/// Long enough for a Pod to stop after its grace period, and for its replacement to start.
const REACHED_WITHIN: SimDuration = SimDuration::from_secs(90);
/// A goal that is reached must then stay true for this long.
const LASTING: SimDuration = SimDuration::from_secs(180);
const INTERVAL: SimDuration = SimDuration::from_millis(500);
/// Above the numbers of the scenario's own scripts.
const SCRIPT: u64 = 7 << 41;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LazyAnswer {
    Wait,
    DeletePods,
    Restart,
    ScaleToZero,
}

/// What becomes of a goal.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    NotReached,
    /// It is reached, and is false again this long after it became true.
    Brief(SimDuration),
    Lasting,
}

/// A copy of the cluster in which only one goal is watched.
struct Watch {
    player: Player,
    observed: ObservedObjects,
    arrived_at: SimTime,
    goal: CachedExpression,
    always: Option<CachedExpression>,
    hold: SimDuration,
}

/// One message for each goal that a lazy answer reaches, beginning with its place in the file.
///
/// # Errors
/// When the scenario does not start, or a command of its solution cannot be read.
pub fn weak_goals(scenario: &Arc<Scenario>, seed: u64) -> Result<Vec<String>, RunError> {
    let spec = scenario.spec();
    let mut messages = Vec::new();
    // The tasks of an exam count only if they hold at its end.
    if spec.assessment.is_some() || !(0..spec.steps.len()).any(|step| is_testable(scenario, step)) {
        return Ok(messages);
    }

    let mut run = Run::open(Arc::clone(scenario), seed)?;
    let mut solution = spec.solutions.first().into_iter().flat_map(|solution| &solution.run);
    for step in (0..spec.steps.len()).filter(|step| is_testable(scenario, *step)) {
        let has_begun = |run: &Run| match run.lesson().is_timed() {
            true => run.lesson().awaited_goal() == Some(step) || run.lesson().current() > step,
            false => run.lesson().current() >= step,
        };
        play_until(&mut run, &mut solution, has_begun)?;
        if run.lesson().current() != step {
            continue;
        }

        let start = run.clone();
        play_until(&mut run, &mut solution, |run| run.lesson().current() > step)?;
        messages.extend(brief_solution(&run, step).or_else(|| weakness(&start, &run, step)));
    }
    Ok(messages)
}

/// Whether the step has a goal about the cluster that can be evaluated without a workstation.
fn is_testable(scenario: &Scenario, step: usize) -> bool {
    let Some(goal) = &scenario.goals().steps[step].expr else { return false };
    let is_challenge = scenario.goal_parts(step).iter().any(|part| part.challenge.is_some());
    !is_challenge && !goal.may_read_files() && goal.scripts().next().is_none()
}

/// A timeline plays its solutions by itself, so it has no commands here.
fn play_until<'c>(
    run: &mut Run,
    commands: &mut impl Iterator<Item = &'c String>,
    is_done: impl Fn(&Run) -> bool,
) -> Result<(), RunError> {
    while !is_done(run)
        && let Some(command) = commands.next()
    {
        run.run_all([command])?;
    }

    let timeline = run.lesson().schedule.cues().last().map_or(SimDuration::ZERO, |cue| cue.at);
    run.run_while(timeline + SCRIPT_TIME_MAX, |run| !is_done(run));
    Ok(())
}

/// A timeline hands over for a fix, and a fix lasts. `solved` is just after the author's solution.
fn brief_solution(solved: &Run, step: usize) -> Option<String> {
    let (scenario, lesson) = (solved.scenario(), solved.lesson());
    if !lesson.is_timed() || lesson.steps()[step].solution != SolutionState::Worked {
        return None;
    }

    let span = Watch::of(solved, step).fails_within(LASTING)?.since(solved.cluster().now());
    let title = scenario.spec().steps[step].goal.as_ref()?.title.get(Language::English);
    Some(format!(
        "{}: the solution reaches \"{title}\", but {} later that is false again; correct the solution, or check the setting that it changes",
        scenario.goal_place(step, None),
        SimDuration::from_secs(span.as_secs().max(1))
    ))
}

/// `start` is at the beginning of the goal, and `solved` just after the author's solution.
fn weakness(start: &Run, solved: &Run, step: usize) -> Option<String> {
    let scenario = start.scenario();
    let written = &scenario.spec().steps[step];
    let scales_to_zero = written.solution.iter().any(|line| line.contains("--replicas=0"));

    let (answer, fate) = LazyAnswer::ALL.into_iter().find_map(|answer| {
        let fate = Watch::of(start, step).after(answer.script(start)?);
        let is_weak = match (fate, answer) {
            (Fate::NotReached, _) => false,
            (Fate::Brief(_), _) => true,
            // A lesson may ask its learner only to watch.
            (Fate::Lasting, LazyAnswer::Wait) => start.lesson().is_timed(),
            (Fate::Lasting, LazyAnswer::ScaleToZero) => {
                start.lesson().is_timed() && !scales_to_zero
            }
            // New Pods are the right fix for some failures.
            (Fate::Lasting, LazyAnswer::DeletePods | LazyAnswer::Restart) => false,
        };
        is_weak.then_some((answer, fate))
    })?;

    let advice = match (fate, answer) {
        // A goal such as "the Pod is Terminating" is meant to be true only for a moment.
        (Fate::Brief(_), _) if Watch::of(solved, step).fails_within(LASTING).is_some() => return None,
        (Fate::Brief(span), _) => {
            let hold = SimDuration::from_secs((span.as_secs() * 3 / 2 + 10) / 10 * 10);
            format!(
                ", but only for {}; check the setting that the solution changes, or add `hold: {hold}` to the goal",
                SimDuration::from_secs(span.as_secs())
            )
        }
        (_, LazyAnswer::Wait) => {
            "; check something that only a fix makes true, or set the goal later, when the failure has taken effect".to_owned()
        }
        _ => "; also require ready Pods, as in {ready: 2}".to_owned(),
    };
    let title = written.goal.as_ref()?.title.get(Language::English);
    let place = scenario.goal_place(step, None);
    Some(format!("{place}: {} reaches \"{title}\"{advice}", answer.description()))
}

impl LazyAnswer {
    const ALL: [Self; 4] = [Self::Wait, Self::DeletePods, Self::Restart, Self::ScaleToZero];

    fn description(self) -> &'static str {
        match self {
            Self::Wait => "waiting",
            Self::DeletePods => "deleting the Pods",
            Self::Restart => "restarting the workloads",
            Self::ScaleToZero => "scaling to zero",
        }
    }

    /// `None` if the cluster has nothing to apply it to.
    fn script(self, run: &Run) -> Option<String> {
        let (kinds, command): (&[Kind], _) = match self {
            Self::Wait => return Some(String::new()),
            Self::DeletePods => (&[Kind::Pod], "delete --all --wait=false"),
            Self::Restart => {
                (&[Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet], "rollout restart")
            }
            Self::ScaleToZero => {
                (&[Kind::Deployment, Kind::StatefulSet], "scale --all --replicas=0")
            }
        };

        let mut lines = SortedSet::new();
        for object in kinds.iter().flat_map(|kind| run.cluster().objects(*kind)) {
            let (kind, namespace) = (object.kind().plural(), object.namespace());
            if !is_system_namespace(namespace) {
                lines.insert(format!("kubectl -n {namespace} {command} {kind}"));
            }
        }
        (!lines.is_empty()).then(|| Vec::from_iter(lines).join("\n"))
    }
}

impl Watch {
    fn of(run: &Run, step: usize) -> Self {
        let (lesson, scenario) = (run.lesson(), run.scenario());
        let compiled = &scenario.goals().steps[step];
        let goal = compiled.expr.clone().expect("only a step with a goal is watched");
        let hold = scenario.spec().steps[step].goal.as_ref().and_then(|goal| goal.hold);
        Self {
            player: Player::continuing(lesson, run.cluster()),
            observed: lesson.observed().clone(),
            arrived_at: lesson.arrived_at(),
            goal: CachedExpression::new(goal),
            always: compiled.always.clone().map(CachedExpression::new),
            hold: hold.unwrap_or_default().0,
        }
    }

    fn now(&self) -> SimTime {
        self.player.cluster().now()
    }

    /// Lets some time pass, and returns whether the goal holds then.
    fn advance(&mut self) -> bool {
        self.player.run_for(INTERVAL);
        self.observed.sync(self.player.cluster());
        *self.goal.evaluate(self.player.cluster(), &self.observed, self.arrived_at)
            == Verdict::Holds
    }

    fn is_lost(&mut self) -> bool {
        let Some(always) = &mut self.always else { return false };
        *always.evaluate(self.player.cluster(), &self.observed, self.arrived_at) != Verdict::Holds
    }

    fn after(mut self, script: String) -> Fate {
        let text = format!("{AS_ADMINISTRATOR}\n{script}");
        self.player.submit(Input::Script(ScriptInput {
            number: SCRIPT,
            text,
            ..ScriptInput::default()
        }));

        let end = self.now() + REACHED_WITHIN;
        let mut true_since = None;
        while self.now() < end || true_since.is_some() {
            true_since = self.advance().then(|| true_since.unwrap_or(self.now()));
            if self.is_lost() {
                break;
            }
            if let Some(since) = true_since.filter(|since| self.now().since(*since) >= self.hold) {
                let ended_at = self.fails_within(LASTING);
                return ended_at.map_or(Fate::Lasting, |at| Fate::Brief(at.since(since)));
            }
        }
        Fate::NotReached
    }

    /// When the goal is false for the first time.
    fn fails_within(&mut self, span: SimDuration) -> Option<SimTime> {
        let end = self.now() + span;
        while self.now() < end {
            if !self.advance() {
                return Some(self.now());
            }
        }
        None
    }
}
