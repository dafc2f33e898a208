//! Exams and on-call nights: scenarios whose goals are open at the same time and are scored at the
//! end.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedMap};

use super::class_exam::is_class_exam;
use super::format::GoalPart;
pub use super::format::Task;
use super::format::{Duration, Predict, Step};
use super::goal::Verdict;
use super::lesson::Lesson;
use super::step_progress::{Answer, GoalState, Miss};
use super::text::Text;
use super::unmet::Unmet;

/// The rules of an exam or of a night on call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Assessment {
    /// When a step is shown.
    pub kind: AssessmentKind,
    /// When it ends at the latest. Goals count if they hold at the end.
    pub time_limit: Duration,
    /// The percentage of the points that passes.
    pub pass_mark: u32,
}

/// When the steps of an assessment are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum AssessmentKind {
    /// All from the start. Whether a goal holds is told only at the end.
    Exam,
    /// Each when its goal first stops holding, as a page.
    OnCall,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Score {
    pub points: u32,
    pub points_max: u32,
}

impl Score {
    #[must_use]
    pub fn percent(self) -> u64 {
        (u64::from(self.points) * 100).checked_div(self.points_max.into()).unwrap_or(0)
    }

    fn add(&mut self, other: Self) {
        self.points = self.points.saturating_add(other.points);
        self.points_max = self.points_max.saturating_add(other.points_max);
    }
}

impl Step {
    #[must_use]
    pub fn competency(&self) -> Option<&str> {
        self.task.as_ref()?.competency.as_deref()
    }

    #[must_use]
    pub fn points(&self) -> u32 {
        self.task.as_ref().map_or(1, |task| task.points)
    }
}

impl Lesson {
    #[must_use]
    pub fn assessment(&self) -> Option<Assessment> {
        self.scenario.spec().assessment
    }

    /// The steps that earn points, each with its index, its title and its state: those with a goal,
    /// and the questions of an exam.
    pub fn tasks(&self) -> impl Iterator<Item = (usize, &Text, &GoalState)> {
        let steps = self.scenario.spec().steps.iter().zip(&self.steps).enumerate();
        steps.filter_map(|(index, (step, state))| {
            let question = self.exam_question(index).map(|question| &question.ask);
            Some((index, step.goal.as_ref().map(|goal| &goal.title).or(question)?, &state.goal))
        })
    }

    /// The question that a step of an exam has in place of a goal.
    #[must_use]
    pub fn exam_question(&self, step: usize) -> Option<&Predict> {
        let step = self.scenario.spec().steps.get(step).filter(|step| step.goal.is_none())?;
        self.assessment().and(step.predict.as_ref())
    }

    /// When an assessment was solved, handed in, or out of time.
    #[must_use]
    pub fn ended_at(&self) -> Option<SimTime> {
        let mut missed = self.tasks().filter_map(|(_, _, state)| {
            if let GoalState::Missed { at, .. } = state { Some(*at) } else { None }
        });
        missed.next().or(self.solved_at())
    }

    #[must_use]
    pub fn score(&self) -> Score {
        let mut score = Score::default();
        for (index, ..) in self.tasks() {
            score.add(self.score_of(index));
        }
        score
    }

    /// The tasks that name no competency are left out.
    #[must_use]
    pub fn scores_by_competency(&self) -> SortedMap<&str, Score> {
        let mut scores = SortedMap::<&str, Score>::new();
        for (index, ..) in self.tasks() {
            if let Some(competency) = self.scenario.spec().steps[index].competency() {
                scores.entry(competency).or_default().add(self.score_of(index));
            }
        }
        scores
    }

    fn score_of(&self, step: usize) -> Score {
        let points_max = self.scenario.spec().steps[step].points();
        Score { points: self.points_earned(step), points_max }
    }

    /// All points of a step whose goal is reached. A task that was missed gets the share of its
    /// parts that count by its `scoring`, rounded down.
    #[must_use]
    pub fn points_earned(&self, step: usize) -> u32 {
        let worth = self.scenario.spec().steps[step].points();
        let parts = self.scenario.goal_parts(step);
        let earning: Vec<&GoalPart> = match (&self.steps[step].goal, self.unmet(step)) {
            (GoalState::Reached { .. }, _) => return worth,
            _ if let Some(earning) = self.earning_on_board(step) => earning,
            (GoalState::Missed { .. }, Some(Unmet::Part(failing))) => {
                match self.independent_parts(step) {
                    Some(independent) => independent.earning(),
                    None => parts[..failing].iter().collect(),
                }
            }
            // It was true, but not for long enough to be sure of its last part.
            (GoalState::Missed { .. }, Some(Unmet::Hold)) => {
                parts[..parts.len().saturating_sub(1)].iter().collect()
            }
            _ => return 0,
        };

        let earned: u128 = earning.iter().map(|part| u128::from(part.points)).sum();
        let all: u128 = parts.iter().map(|part| u128::from(part.points)).sum();
        let share = (u128::from(worth) * earned).checked_div(all).unwrap_or(0);
        // The failing part may have no points of its own.
        (share as u32).min(worth.saturating_sub(1))
    }

    pub(super) fn begin_tasks(&mut self, assessment: Assessment) {
        // The steps of a night begin one by one, with their pages.
        if assessment.kind != AssessmentKind::Exam {
            return;
        }

        let now = self.arrived_at();
        for state in &mut self.steps {
            state.began_at = Some(now);
            state.goal = GoalState::Open;
        }
    }

    pub(super) fn check_tasks(&mut self, assessment: Assessment, cluster: &Cluster) {
        if self.is_finished() {
            return self.note_mismatches(cluster);
        }

        if self.scenario.has_hosts() {
            self.follow_goals_on_hosts();
        } else {
            self.check_goals(cluster);
        }

        // It is for the exam to say when the task of a host ends.
        let is_over = self.is_all_reached() && !is_class_exam(&self.scenario)
            || cluster.now().since(self.arrived_at()) >= assessment.time_limit.0;
        if is_over && !self.scenario.is_of_host() {
            self.hand_in(cluster.now());
        }
        self.note_mismatches(cluster);
    }

    fn is_all_reached(&self) -> bool {
        self.tasks().all(|(_, _, state)| matches!(state, GoalState::Reached { .. }))
    }

    /// Unlike in a lesson, a goal that stops holding is open again.
    fn check_goals(&mut self, cluster: &Cluster) {
        let now = cluster.now();
        let arrived_at = self.arrived_at();
        for (step, state) in self.scenario.spec().steps.iter().zip(&mut self.steps) {
            let (Some(goal), Some(expr)) = (&step.goal, &mut state.expr) else { continue };
            let hold = goal.hold.map_or(SimDuration::ZERO, |hold| hold.0);
            let holds = *expr.evaluate(cluster, &self.observed, arrived_at) == Verdict::Holds;

            state.goal = match state.goal {
                // Even a goal that was reached: it counts only if it holds at the end.
                _ if !holds => GoalState::Open,
                GoalState::Open => GoalState::Holding { since: now },
                GoalState::Holding { since } if now.since(since) >= hold => {
                    GoalState::Reached { at: now }
                }
                _ => continue,
            };

            // On call, a step begins when its goal first fails: that is the page.
            state.began_at.get_or_insert(now);
        }

        for step in 0..self.steps.len() {
            self.watch_unmet(step, cluster);
        }
    }

    /// The first question of an exam without an answer.
    pub(super) fn first_open_question(&self) -> Option<usize> {
        let mut steps = 0..self.steps.len();
        steps.find(|step| self.exam_question(*step).is_some() && self.steps[*step].answer.is_none())
    }

    /// Whether the answer is right decides nothing before the end: a seat of a class is not told.
    pub(super) fn choose(&mut self, step: usize, option: usize) -> bool {
        let question = self.exam_question(step).filter(|_| !self.is_finished());
        let Some(question) = question.filter(|question| option < question.options.len()) else {
            return false;
        };

        self.steps[step].answer = Some(Answer { option, is_right: option == question.answer });
        true
    }

    pub(super) fn flag(&mut self, step: usize) -> bool {
        let is_open = self.assessment().is_some() && !self.is_finished();
        let Some(state) = self.steps.get_mut(step).filter(|_| is_open) else { return false };
        state.is_flagged ^= true;
        true
    }

    pub(super) fn hand_in(&mut self, now: SimTime) -> bool {
        if self.assessment().is_none() || self.is_finished() {
            return false;
        }

        self.hosts.hand_in();
        self.end_tasks(now);
        true
    }

    /// To be called when the right answers may have become known.
    pub(super) fn score_again(&mut self) {
        if let Some(at) = self.ended_at().filter(|_| self.assessment().is_some()) {
            self.end_tasks(at);
        }
    }

    fn end_tasks(&mut self, at: SimTime) {
        for step in self.tasks().map(|(step, ..)| step).collect::<Vec<_>>() {
            let is_question = self.exam_question(step).is_some();
            let state = &mut self.steps[step];
            if is_question && state.answer.is_some_and(|answer| answer.is_right) {
                state.goal = GoalState::Reached { at };
            } else if is_question || !matches!(state.goal, GoalState::Reached { .. }) {
                state.goal = GoalState::Missed { at, why: Miss::TooLate };
            }
        }

        self.current = if self.is_all_reached() { self.steps.len() } else { 0 };
        self.shown = self.current;
    }
}
