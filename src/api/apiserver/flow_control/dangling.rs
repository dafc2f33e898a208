//! The condition `Dangling` of a FlowSchema: whether its priority level is missing.
//!
//! Source: `presyncFlowSchemaStatus`. **Simplified:** a new FlowSchema has the condition at once,
//! not after a second write.

use podlab_engine::SimTime;
use podlab_model::flowcontrol::{FlowSchema, FlowSchemaCondition};
use podlab_model::time;

use super::configuration::is_default_level;

/// The name of its priority level.
#[must_use]
pub fn level_of(schema: &FlowSchema) -> &str {
    schema.spec.as_ref().map_or("", |spec| &spec.priority_level_configuration.name)
}

/// Sets the condition, and returns whether that has changed it.
pub fn update(schema: &mut FlowSchema, is_level_stored: bool, now: SimTime) -> bool {
    let level = level_of(schema);
    let wanted = condition(level, is_level_stored || is_default_level(level), now);

    let conditions = schema.status.get_or_insert_default().conditions.get_or_insert_default();
    match conditions.iter_mut().find(|one| one.type_ == wanted.type_) {
        Some(present) if present.message == wanted.message => return false,
        Some(present) => *present = wanted,
        None => conditions.push(wanted),
    }
    true
}

fn condition(level: &str, exists: bool, now: SimTime) -> FlowSchemaCondition {
    let (status, reason, ending) = if exists {
        ("False", "Found", "and it exists")
    } else {
        ("True", "NotFound", "but there is no such object")
    };

    FlowSchemaCondition {
        type_: Some("Dangling".to_owned()),
        status: Some(status.to_owned()),
        reason: Some(reason.to_owned()),
        message: Some(format!(
            "This FlowSchema references the PriorityLevelConfiguration object named {level:?} \
             {ending}"
        )),
        last_transition_time: Some(time::time(now)),
    }
}
