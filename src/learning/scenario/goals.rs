//! The compiled expressions of a scenario, shared by all its sessions.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_model::Kind;

use super::format::{self, Hint, ScenarioSpec};
use super::goal::{Expression, ExpressionError};

#[derive(Clone, Debug, Default)]
pub struct Goals {
    pub steps: Vec<StepGoals>,
    /// The `detect` expression of each wrong answer.
    pub wrong: Vec<Option<Arc<Expression>>>,
    /// Every expression that compiles, with its JSON pointer.
    pub by_pointer: Vec<(String, Arc<Expression>)>,
    pub errors: Vec<GoalError>,
}

#[derive(Clone, Debug, Default)]
pub struct StepGoals {
    pub expr: Option<Arc<Expression>>,
    /// Must never have been false since the learner arrived.
    pub always: Option<Arc<Expression>>,
    /// The `when` of each hint, if it has one.
    pub hints: Vec<Option<Arc<Expression>>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalError {
    /// JSON pointer of the expression: `/spec/steps/0/goal/expr`.
    pub pointer: String,
    pub source: String,
    pub error: ExpressionError,
}

impl Goals {
    #[must_use]
    pub(crate) fn compile(spec: &ScenarioSpec) -> Self {
        let mut goals = Self::default();
        for (index, step) in spec.steps.iter().enumerate() {
            let at = spec.step_pointer(index);
            let mut compiled = StepGoals::default();
            if let Some(goal) = &step.goal {
                // With `parts`, each is compiled alone, so that an error has its place in the file.
                compiled.expr = if goal.parts.is_empty() {
                    goals.compile_expression(&format!("{at}/goal/expr"), &goal.expr)
                } else {
                    goals.compile_parts(&at, goal)
                };
                let always = goal.always.as_ref();
                compiled.always = always.and_then(|always| {
                    goals.compile_expression(&format!("{at}/goal/always"), always)
                });
            }

            for (number, hint) in step.hints.iter().enumerate() {
                compiled.hints.push(match hint {
                    Hint::Plain(_) => None,
                    Hint::When { when, .. } => {
                        goals.compile_expression(&format!("{at}/hints/{number}/when"), when)
                    }
                });
            }
            goals.steps.push(compiled);
        }

        for (index, wrong) in spec.wrong.iter().enumerate() {
            let compiled =
                goals.compile_expression(&format!("/spec/wrong/{index}/detect"), &wrong.detect);
            goals.wrong.push(compiled);
        }

        for (index, entry) in spec.timeline.iter().enumerate() {
            if let Some(check) = &entry.check {
                let pointer = format!("/spec/timeline/{index}/check");
                goals.compile_expression(&pointer, &check.expression());
            }
        }
        goals
    }

    fn compile_parts(&mut self, step: &str, goal: &format::Goal) -> Option<Arc<Expression>> {
        let format::Goal { parts, scoring, .. } = goal;

        // Each is compiled even after an error, so that all errors are reported.
        let mut compiled = Vec::new();
        for (number, part) in parts.iter().enumerate() {
            let pointer = format!("{step}/goal/parts/{number}/expr");
            compiled.extend(self.compile_expression(&pointer, &part.expr));
        }
        (compiled.len() == parts.len()).then(|| Arc::new(Expression::of_parts(&compiled, *scoring)))
    }

    fn compile_expression(&mut self, pointer: &str, source: &str) -> Option<Arc<Expression>> {
        match Expression::compile(source) {
            Ok(expression) => {
                let expression = Arc::new(expression);
                self.by_pointer.push((pointer.to_owned(), Arc::clone(&expression)));
                Some(expression)
            }
            Err(error) => {
                self.errors.push(GoalError {
                    pointer: pointer.to_owned(),
                    source: source.to_owned(),
                    error,
                });
                None
            }
        }
    }

    #[must_use]
    pub(crate) fn kinds(&self) -> BTreeSet<Kind> {
        let mut kinds = BTreeSet::new();
        for (_, expression) in &self.by_pointer {
            kinds.extend(expression.kinds());
        }
        kinds
    }
}
