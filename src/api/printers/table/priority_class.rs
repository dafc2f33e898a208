//! Rows of PriorityClasses.

use podlab_engine::SimTime;
use podlab_model::scheduling::PriorityClass;

use super::{Column, age, column, name, text_or};

pub(super) const COLUMNS: &[Column] = &[
    column("Name"),
    column("Value"),
    column("Global-Default"),
    column("Age"),
    column("PreemptionPolicy"),
];

pub(super) fn cells(class: &PriorityClass, now: SimTime) -> Vec<String> {
    vec![
        name(&class.metadata),
        class.value.unwrap_or(0).to_string(),
        class.global_default.unwrap_or(false).to_string(),
        age(&class.metadata, now),
        text_or(class.preemption_policy.as_deref(), "PreemptLowerPriority"),
    ]
}
