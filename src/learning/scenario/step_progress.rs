//! The progress of a learner in one step: question, hints, goal.

use podlab_engine::SimTime;

use super::goal::{CachedExpression, Mismatch};
use super::goals::StepGoals;
use super::text::Text;
use super::unmet::UnmetWatch;

#[derive(Clone, Debug)]
pub struct StepProgress {
    /// `None` before the step begins.
    pub began_at: Option<SimTime>,
    /// For a step without a goal: whether it was read.
    pub goal: GoalState,
    pub answer: Option<Answer>,
    /// The hints that were taken.
    pub hints: Vec<Text>,
    pub solution: SolutionState,
    /// Whether the learner has marked this task of an exam, to come back to it.
    pub is_flagged: bool,
    /// Whether the learner has asked *why* while its goal was open.
    pub(super) has_asked_why: bool,
    /// `None` until the task is missed.
    pub(super) mismatches: Option<Vec<Mismatch>>,
    /// For each hint that was taken, whether its condition held then.
    pub(super) hint_conditions_held: Vec<bool>,
    /// When each of the hints was taken.
    pub(super) hints_at: Vec<SimTime>,
    pub(super) expr: Option<CachedExpression>,
    pub(super) always: Option<CachedExpression>,
    pub(super) hint_conditions: Vec<Option<CachedExpression>>,
    pub(super) watch: UnmetWatch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// From 0.
    pub option: usize,
    pub is_right: bool,
}

/// What has become of the solution of a timeline's goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SolutionState {
    Hidden,
    Shown,
    Running,
    /// The goal was reached after it had been shown or played.
    Worked,
    /// It was played, and the goal was not reached.
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GoalState {
    Ahead,
    Open,
    /// True, but not yet for as long as `hold` asks.
    Holding {
        since: SimTime,
    },
    Reached {
        at: SimTime,
    },
    /// It can no longer be reached, unless time is rewound.
    Missed {
        at: SimTime,
        why: Miss,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Miss {
    /// It took longer than `within`.
    TooLate,
    /// The `always` expression was false.
    Interrupted,
    /// The expression cannot be evaluated: a mistake of the scenario's author.
    Broken(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mistake {
    pub at: SimTime,
    /// Whether it is still recognised.
    pub is_present: bool,
}

impl StepProgress {
    pub(super) fn ahead(goals: &StepGoals) -> Self {
        Self {
            began_at: None,
            goal: GoalState::Ahead,
            answer: None,
            hints: Vec::new(),
            solution: SolutionState::Hidden,
            is_flagged: false,
            has_asked_why: false,
            mismatches: None,
            hint_conditions_held: Vec::new(),
            hints_at: Vec::new(),
            expr: goals.expr.clone().map(CachedExpression::new),
            always: goals.always.clone().map(CachedExpression::new),
            hint_conditions: goals
                .hints
                .iter()
                .map(|hint| hint.clone().map(CachedExpression::new))
                .collect(),
            watch: UnmetWatch::default(),
        }
    }
}
