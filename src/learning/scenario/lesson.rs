//! The progress of a learner in a scenario. Observing the cluster never changes it; the inputs of
//! the timeline and the replies to words are returned to the caller.

use std::ops::Range;
use std::sync::Arc;

use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime};

use super::before_after::States;
use super::board::{self, Checks};
use super::format::{Goal, Predict, Step};
use super::goal::{ObservedObjects, Verdict};
use super::host::Hosts;
use super::lesson_action::LessonAction;
use super::mistakes::WrongAnswerState;
use super::pages::{PageAction, PageProgress};
use super::scenario::Scenario;
use super::schedule::Schedule;
use super::setback::Deletions;
use super::step_progress::{Answer, GoalState, Miss, StepProgress};
use super::step_scripts::StepScripts;
use super::teaching;
use super::timed_steps::{Pacing, TimedSteps};
use super::tries::Tries;
use super::waiver::Waiver;
use super::words::Words;

pub(crate) const OBSERVE_INTERVAL: SimDuration = SimDuration::from_millis(100);

/// The progress of a learner in a scenario.
#[derive(Clone)]
pub struct Lesson {
    pub(super) scenario: Arc<Scenario>,
    pub(super) observed: ObservedObjects,
    arrived_at: SimTime,
    /// The step that is being worked on; the number of steps once the lesson is solved.
    pub(super) current: usize,
    /// The step on the screen, which may lag behind `current`.
    pub(super) shown: usize,
    /// Whether nothing was done to the cluster since the last answer: the learner may still be
    /// reading the explanation.
    has_just_answered: bool,
    /// Whether the present step stays on the screen when its goal is reached.
    stays: bool,
    pub(super) steps: Vec<StepProgress>,
    /// The steps that were left with their goals open.
    pub(super) skipped: Vec<usize>,
    pub(super) wrong: Vec<WrongAnswerState>,
    pub(super) schedule: Schedule,
    pub(super) timed: TimedSteps,
    pub(super) scripts: StepScripts,
    pub(super) words: Words,
    pub(super) tries: Tries,
    pub(super) deletions: Deletions,
    pub(super) waiver: Waiver,
    pub(super) hosts: Hosts,
    pub(super) pages: PageProgress,
    pub(super) checks: Checks,
    pub(super) states: States,
    /// When the learner opened the cluster of the finished lesson in the dashboard.
    pub(super) explored_at: Option<SimTime>,
}

impl Lesson {
    #[must_use]
    pub fn begin(scenario: Arc<Scenario>, cluster: &Cluster) -> Self {
        let goals = Arc::clone(scenario.goals());
        let steps = goals.steps.iter().map(StepProgress::ahead).collect();
        let wrong = goals.wrong.iter().cloned().map(WrongAnswerState::new).collect();

        let mut lesson = Self {
            observed: ObservedObjects::of(goals.kinds()),
            arrived_at: cluster.now(),
            current: 0,
            shown: 0,
            has_just_answered: false,
            stays: false,
            steps,
            skipped: Vec::new(),
            wrong,
            schedule: Schedule::new(&scenario),
            timed: TimedSteps::default(),
            scripts: StepScripts::default(),
            words: Words::default(),
            tries: Tries::new(cluster),
            deletions: Deletions::default(),
            waiver: Waiver::default(),
            hosts: Hosts::default(),
            pages: PageProgress::default(),
            checks: Checks::default(),
            states: States::default(),
            explored_at: None,
            scenario,
        };

        match lesson.assessment() {
            Some(assessment) => lesson.begin_tasks(assessment),
            None if lesson.is_timed() => lesson.begin_timeline(cluster.now()),
            None => lesson.begin_step(cluster.now()),
        }
        lesson
    }

    #[must_use]
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    #[must_use]
    pub fn arrived_at(&self) -> SimTime {
        self.arrived_at
    }

    #[must_use]
    pub fn current(&self) -> usize {
        self.current
    }

    #[must_use]
    pub fn step(&self) -> Option<&Step> {
        self.scenario.spec().steps.get(self.current)
    }

    #[must_use]
    pub fn steps(&self) -> &[StepProgress] {
        &self.steps
    }

    /// Steps with a goal: their index, the goal, its state.
    pub fn goals(&self) -> impl Iterator<Item = (usize, &Goal, &GoalState)> {
        let steps = self.scenario.spec().steps.iter().zip(&self.steps).enumerate();
        steps.filter_map(|(index, (step, state))| {
            step.goal.as_ref().map(|goal| (index, goal, &state.goal))
        })
    }

    /// The unanswered question of the present step.
    #[must_use]
    pub(crate) fn question(&self) -> Option<&Predict> {
        self.unanswered(self.current)
    }

    fn unanswered(&self, step: usize) -> Option<&Predict> {
        // The questions of an exam are answered in any order, and more than once.
        let question = self.scenario.spec().steps.get(step)?.predict.as_ref();
        let is_asked =
            if self.is_timed() { self.is_asking(step) } else { self.assessment().is_none() };
        question.filter(|_| self.steps[step].answer.is_none() && is_asked)
    }

    /// The step on the learner's screen. It stays behind [`Lesson::current`] until its question is
    /// answered and the explanation read. Goals do not wait for it, so a script that answers
    /// nothing is graded like a person.
    #[must_use]
    pub fn shown(&self) -> usize {
        self.shown
    }

    /// Keeps the present step on the screen when its goal is reached, until the learner
    /// [continues](LessonAction::Continue). A timeline waits before each of its steps from now on.
    pub fn stay(&mut self) {
        if self.is_timed() {
            self.set_pacing(Pacing::Guided);
        } else {
            self.stays = true;
        }
    }

    #[must_use]
    pub fn stays(&self) -> bool {
        self.stays || self.pacing() == Pacing::Guided
    }

    /// Whether the goal of the shown step is reached already.
    #[must_use]
    pub fn is_behind(&self) -> bool {
        self.shown < self.current
    }

    /// Whether the lesson is solved and every step was shown, or an assessment has ended.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.shown >= self.steps.len() || self.assessment().is_some() && self.is_lost()
    }

    /// The unanswered question of the shown step.
    #[must_use]
    pub fn shown_question(&self) -> Option<&Predict> {
        self.unanswered(self.shown)
    }

    /// The action that answers [`Lesson::shown_question`].
    #[must_use]
    pub fn answer_action(&self, option: usize) -> LessonAction {
        if self.is_behind() {
            LessonAction::AnswerLate(option)
        } else {
            LessonAction::Answer(option)
        }
    }

    /// The action that leaves the shown step, if nothing but reading is left to do there.
    #[must_use]
    pub fn next_action(&self) -> Option<LessonAction> {
        match self.shown_question() {
            _ if self.is_timed() => self.is_waiting().then_some(LessonAction::Continue),
            Some(_) => None,
            None if self.is_behind() => Some(LessonAction::Continue),
            None => self.awaits_reading().then_some(LessonAction::Advance),
        }
    }

    /// Whether this is a cluster to play with, and no lesson: it has a timeline at most. So is that of
    /// a finished lesson, once the learner has opened it in the dashboard.
    #[must_use]
    pub fn is_sandbox(&self) -> bool {
        self.explored_at.is_some()
            || self.is_timed()
            || self.scenario.is_free_play()
                && self.steps.len() == 1
                && self.goals().next().is_none()
    }

    /// Whether the present step has no goal and is done when the learner has read it.
    #[must_use]
    pub fn awaits_reading(&self) -> bool {
        let is_story = !self.is_sandbox() && self.assessment().is_none();
        is_story && self.step().is_some_and(|step| step.goal.is_none())
    }

    #[must_use]
    pub fn is_solved(&self) -> bool {
        // The last step of a timeline is done as soon as it has begun.
        let done = if self.is_timed() { self.shown } else { self.current };
        done >= self.steps.len() && self.skipped_count() == 0
    }

    #[must_use]
    pub fn solved_at(&self) -> Option<SimTime> {
        let reached_at = |step: &StepProgress| {
            if let GoalState::Reached { at } = step.goal { Some(at) } else { None }
        };
        self.steps.iter().filter_map(reached_at).max().filter(|_| self.is_solved())
    }

    /// Whether a goal can no longer be reached, unless time is rewound.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.goal, GoalState::Missed { .. }))
    }

    /// Asking *why* counts as the first of its step.
    #[must_use]
    pub fn hints_taken(&self) -> usize {
        self.steps.iter().map(teaching::help_taken).sum()
    }

    #[must_use]
    pub fn hints_left(&self) -> usize {
        if self.is_timed() && self.awaited_goal().is_none() {
            return 0;
        }
        let taken = self.steps.get(self.current).map_or(0, |state| state.hints.len());
        self.step().map_or(0, |step| step.hints.len() - taken)
    }

    /// The objects and container exits that goals read.
    #[must_use]
    pub(crate) fn observed(&self) -> &ObservedObjects {
        &self.observed
    }

    /// Switches to a scenario that differs only in texts and in the answers to its questions. The
    /// server of a class hands these out only when they are due.
    pub fn set_texts(&mut self, scenario: &Arc<Scenario>) {
        for (step, state) in scenario.spec().steps.iter().zip(&mut self.steps) {
            // A hint keeps the wording that its condition chose when it was taken.
            let taken = step.hints.iter().zip(&state.hint_conditions_held);
            state.hints = taken.map(|(hint, held)| hint.text(*held).clone()).collect();
            if let (Some(answer), Some(question)) = (&mut state.answer, &step.predict) {
                answer.is_right = answer.option == question.answer;
            }
        }
        self.scenario = Arc::clone(scenario);
        self.score_again();
    }

    /// Evaluates the goals; returns the inputs of the timeline that are due, and those that answer
    /// words such as `hint`. Called every 100 ms of simulated time. The caller gives each input to
    /// [`Self::apply_input`] and to the cluster.
    pub(crate) fn observe(&mut self, cluster: &Cluster) -> Vec<Input> {
        let step = self.current;
        self.observed.sync(cluster);
        self.tries.observe(cluster);
        self.run_goal_scripts(cluster);
        let replies_to_checks = self.follow_board(cluster);
        let hand_in = self.evaluate_hosts(cluster.now());
        if let Some(assessment) = self.assessment() {
            self.check_tasks(assessment, cluster);
        } else if !self.is_timed() {
            self.follow_step_script(cluster);
            self.watch_deletions(cluster);
            self.check_always(self.current..self.steps.len(), cluster);
            // One observation may complete several steps whose goals hold already.
            while !self.is_goal_held_back() && self.check_goal(cluster) {}
            self.watch_unmet(self.current, cluster);
            self.evaluate_hint_conditions(cluster);
            if !self.is_skipping() {
                self.check_mistakes(cluster);
            }
        }

        let elapsed = cluster.now().since(self.arrived_at);
        let halt =
            if self.is_timed() { self.follow_timeline(cluster) } else { self.halt_after_step() };
        self.schedule.set_halt(halt);
        self.schedule.clock(elapsed);
        self.record_before_and_after(cluster);
        let mut inputs = self.schedule.due(elapsed, &self.scenario, cluster);
        self.tries.expect_from_timeline(&inputs);
        inputs.extend(self.next_step_script(cluster));
        inputs.extend(self.observe_pages(cluster));
        inputs.extend(replies_to_checks);
        // A reply would go to the host on which the learner is.
        if self.visited_step().is_none() {
            inputs.extend(self.answer_words(step, cluster));
        }
        inputs.extend(hand_in);
        inputs
    }

    /// Applies an action; returns whether that changed anything. The caller has to journal
    /// [`LessonAction::to_input`] as well, so that a replay repeats it.
    pub fn act(&mut self, act: LessonAction, now: SimTime) -> bool {
        let is_done = match act {
            LessonAction::AnswerLate(option) => return self.answer(self.shown, option),
            LessonAction::Continue if self.is_timed() => return self.go_on(),
            LessonAction::Continue => return self.show_next(now),
            LessonAction::ShowSolution => return self.show_solution(),
            LessonAction::PlayThrough => {
                self.set_pacing(Pacing::Unattended);
                return true;
            }
            LessonAction::Choose { step, option } => return self.choose(step, option),
            LessonAction::Flag(step) => return self.flag(step),
            LessonAction::Advance => self.advance(now),
            LessonAction::Answer(option) => self.answer(self.current, option),
            LessonAction::Hint => self.give_hint(now),
            LessonAction::HandIn => self.hand_in(now),
        };
        // Scripts and recorded attempts may skip questions.
        if is_done {
            self.shown = self.current;
        }
        is_done
    }

    /// Applies an input if it stands for a [`LessonAction`].
    pub(crate) fn apply_input(&mut self, input: &Input, now: SimTime) {
        self.tries.note_input(input, now);
        self.waiver.note_input(input);
        if let Some(act) = LessonAction::of_input(input) {
            self.act(act, now);
        } else if PageAction::of_input(input) == Some(PageAction::Check) && board::is_open(self) {
            self.checks.ask();
        } else if let Some(action) = PageAction::of_input(input) {
            self.act_on_page(action, now);
        } else if matches!(input, Input::AtTerminal { .. } | Input::Fault(_))
            || matches!(input, Input::Keys { bytes, .. } if bytes.contains(&b'\r'))
        {
            self.has_just_answered = false;
        }
    }

    fn advance(&mut self, now: SimTime) -> bool {
        // A timeline has been watched to its end.
        if self.is_timed() {
            return self.current == self.steps.len() && !self.is_finished();
        }

        let is_experiment = crate::experiment::is_stepless(&self.scenario) && self.step().is_some();
        if !self.awaits_reading() && !is_experiment || self.is_skipping() {
            return false;
        }
        self.complete_step(now);
        true
    }

    fn answer(&mut self, step: usize, option: usize) -> bool {
        let Some(predict) = self.unanswered(step).filter(|predict| option < predict.options.len())
        else {
            return false;
        };

        self.steps[step].answer = Some(Answer { option, is_right: option == predict.answer });
        self.has_just_answered = step == self.current;
        if self.is_timed() {
            self.go_on();
        }
        true
    }

    fn show_next(&mut self, now: SimTime) -> bool {
        if self.next_action() != Some(LessonAction::Continue) {
            return false;
        }

        self.shown += 1;
        self.tries.forget();
        // A time limit counts from when the learner sees the task.
        if !self.is_behind() && self.step().and_then(|step| step.goal.as_ref()?.within).is_some() {
            let state = &mut self.steps[self.current];
            state.began_at = Some(now);
            if matches!(state.goal, GoalState::Missed { why: Miss::TooLate, .. }) {
                state.goal = GoalState::Open;
            }
        }
        true
    }

    fn give_hint(&mut self, now: SimTime) -> bool {
        if self.hints_left() == 0 {
            return false;
        }
        let state = &mut self.steps[self.current];
        let number = state.hints.len();
        let hint = &self.scenario.spec().steps[self.current].hints[number];

        // The condition is not evaluated here: `observe` has done that, and has the cluster.
        let holds = state.hint_conditions.get(number).is_some_and(|when| {
            when.as_ref().is_some_and(|when| when.last() == Some(&Verdict::Holds))
        });

        state.hints.push(hint.text(holds).clone());
        state.hint_conditions_held.push(holds);
        state.hints_at.push(now);
        true
    }

    pub(super) fn begin_step(&mut self, now: SimTime) {
        self.observed.step_began_at = now;
        self.tries.forget();
        if let Some(state) = self.steps.get_mut(self.current) {
            state.began_at = Some(now);
            if state.goal == GoalState::Ahead {
                state.goal = GoalState::Open;
            }
        }
    }

    /// Leaves the present step with its goal open.
    pub(super) fn skip_step(&mut self, now: SimTime) {
        self.skipped.push(self.current);
        self.current += 1;
        self.shown = self.current;
        self.begin_step(now);
    }

    pub(super) fn complete_step(&mut self, now: SimTime) {
        if self.is_timed() {
            return self.complete_timed_step(now);
        }

        // The screen stays on a step whose question is open or whose explanation is being read.
        let is_reading = std::mem::take(&mut self.has_just_answered) || self.question().is_some();
        let stays = std::mem::take(&mut self.stays);
        if self.is_skipping() && !self.awaits_reading() {
            self.steps[self.current].goal = GoalState::Open;
            return self.skip_step(now);
        }
        if self.is_skipping() || !self.is_behind() && !is_reading && !stays {
            self.shown += 1;
        }

        if let Some(state) = self.steps.get_mut(self.current) {
            state.goal = GoalState::Reached { at: now };
        }

        self.current += 1;
        self.begin_step(now);
    }

    /// In a lesson, a later step can be lost before it begins: `always` counts from the arrival.
    pub(super) fn check_always(&mut self, steps: Range<usize>, cluster: &Cluster) {
        for step in steps {
            let state = &mut self.steps[step];
            let Some(always) = &mut state.always else { continue };
            let is_lost = matches!(state.goal, GoalState::Missed { .. });
            let why = match always.evaluate(cluster, &self.observed, self.arrived_at) {
                Verdict::Holds => continue,
                Verdict::Fails if !is_lost && self.waiver.saves(step) => continue,
                Verdict::Fails => Miss::Interrupted,
                Verdict::Broken(why) => Miss::Broken(why.clone()),
            };
            // The first reason for the loss stays.
            if !is_lost {
                state.goal = GoalState::Missed { at: cluster.now(), why };
            }
        }
    }

    /// Checks the goal of the present step; returns whether the step is done.
    pub(super) fn check_goal(&mut self, cluster: &Cluster) -> bool {
        let now = cluster.now();
        let Some(state) = self.steps.get_mut(self.current) else { return false };
        let Some(goal) =
            self.scenario.spec().steps.get(self.current).and_then(|step| step.goal.as_ref())
        else {
            return false;
        };

        if matches!(state.goal, GoalState::Missed { .. }) {
            return false;
        }
        let Some(expr) = &mut state.expr else { return false };

        let verdict = expr.evaluate(cluster, &self.observed, self.arrived_at);
        let is_unsurvived =
            self.checks.unsurvived(self.scenario.goal_parts(self.current)).count() > 0;
        // A goal has to hold without a break: once it fails, its time starts again.
        let since = match (verdict, &state.goal) {
            (Verdict::Broken(why), _) => {
                state.goal = GoalState::Missed { at: now, why: Miss::Broken(why.clone()) };
                return false;
            }
            _ if is_unsurvived => None,
            (Verdict::Holds, GoalState::Holding { since }) => Some(*since),
            (Verdict::Holds, _) => Some(now),
            (Verdict::Fails, _) => None,
        };

        let hold = goal.hold.map_or(SimDuration::ZERO, |hold| hold.0);
        // A goal that is done in this instant counts, even if its time is up.
        let is_done = since.is_some_and(|since| now.since(since) >= hold);
        let elapsed = now.since(state.began_at.unwrap_or(now));
        let is_late = !is_done && goal.within.is_some_and(|within| elapsed > within.0);
        if is_late && !self.waiver.saves(self.current) {
            state.goal = GoalState::Missed { at: now, why: Miss::TooLate };
            return false;
        }

        state.goal = since.map_or(GoalState::Open, |since| GoalState::Holding { since });
        if is_done {
            self.complete_step(now);
        }
        is_done
    }

    pub(super) fn evaluate_hint_conditions(&mut self, cluster: &Cluster) {
        let Some(state) = self.steps.get_mut(self.current) else { return };
        for when in state.hint_conditions.iter_mut().flatten() {
            when.evaluate(cluster, &self.observed, self.arrived_at);
        }
    }

    /// Turns a finished lesson into a sandbox.
    pub fn explore(&mut self, now: SimTime) {
        if self.is_finished() {
            self.explored_at.get_or_insert(now);
        }
    }

    /// When [`Self::explore`] took effect.
    #[must_use]
    pub fn explored_at(&self) -> Option<SimTime> {
        self.explored_at
    }
}
