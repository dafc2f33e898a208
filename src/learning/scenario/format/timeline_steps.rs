//! Makes a step of each entry of a timeline that has `say`, `predict` or `goal`.

use std::mem::take;

use podlab_engine::Sort;

use super::{ScenarioSpec, Step};

/// Moves those fields out of the entries. The steps are in the order of their times.
pub(crate) fn steps_from_timeline(spec: &mut ScenarioSpec) {
    let mut steps = Vec::new();
    for (index, entry) in spec.timeline.iter_mut().enumerate() {
        if entry.say.is_empty() && entry.predict.is_none() && entry.goal.is_none() {
            continue;
        }
        let step = Step {
            say: take(&mut entry.say),
            predict: entry.predict.take(),
            goal: entry.goal.take(),
            hints: take(&mut entry.hints),
            solution: take(&mut entry.solution),
            entry: Some(index),
            ..Step::default()
        };
        steps.push((entry.at.span, step));
    }

    if !steps.is_empty() {
        steps.stable_sort_by_key(|(at, _)| *at);
        spec.steps = steps.into_iter().map(|(_, step)| step).collect();
    }
}
