//! `kubectl create priorityclass NAME --value=N`.

use serde_json::json;

use super::{name_arg, submit};
use crate::failure::Failure;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::Kind;

pub const PRIORITY_CLASS_FLAGS: &[&str] = &[
    "#value",
    "!global-default",
    ":description",
    ":preemption-policy",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
];

pub fn priority_class(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create priorityclass")?;
    let value = json!({
        "apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name},
        "value": flags.number("value").unwrap_or(0),
        "globalDefault": flags.is_true("global-default"),
        "description": flags.text_or_empty("description"),
        "preemptionPolicy": flags.text("preemption-policy").unwrap_or("PreemptLowerPriority"),
    });
    submit(session, flags, Kind::PriorityClass, value, Some("failed to create priorityclass"))
}
