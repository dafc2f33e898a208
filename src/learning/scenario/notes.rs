//! The trainer's notes on the steps of a lesson.
//!
//! **Invariants.** [`Scenario::text`] has none, so they are in no attempt, link, site or seat. Only
//! whoever asks for [`text_with_notes`] passes them on.

use std::sync::Arc;

use serde_json::Value;

use super::scenario::Scenario;
use super::text::Text;

const FIELD: &str = "notes";

/// `None` if the step has none.
#[must_use]
pub fn of_step(scenario: &Scenario, step: usize) -> Option<&Text> {
    scenario.spec().steps.get(step).map(|step| &step.notes).filter(|notes| !notes.is_empty())
}

/// The text that a class keeps for its teacher.
#[must_use]
pub fn text_with_notes(scenario: &Scenario) -> &Arc<str> {
    scenario.text_with_notes.as_ref().unwrap_or(&scenario.text)
}

/// The document of a scenario without its notes. `None` if it has none.
pub(crate) fn removed_from(document: &Value) -> Option<Value> {
    let mut rest = document.clone();
    if let Some(steps) = rest.pointer_mut("/spec/steps") {
        remove_from_steps(steps);
    }

    // The small size may replace notes, a step, or all steps.
    if let Some(Value::Object(set)) = rest.pointer_mut("/spec/small/set") {
        set.retain(|pointer, value| {
            match Vec::from_iter(pointer.split('/'))[..] {
                ["", "steps", _, FIELD, ..] => return false,
                ["", "steps", _] => remove_from_step(value),
                ["", "steps"] => remove_from_steps(value),
                _ => {}
            }
            true
        });
    }
    (rest != *document).then_some(rest)
}

fn remove_from_steps(steps: &mut Value) {
    steps.as_array_mut().into_iter().flatten().for_each(remove_from_step);
}

fn remove_from_step(step: &mut Value) {
    if let Some(fields) = step.as_object_mut() {
        fields.remove(FIELD);
    }
}
