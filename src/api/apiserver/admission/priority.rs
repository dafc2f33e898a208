//! Priority: resolves a Pod's PriorityClass to `spec.priority`, and allows only one default class.
//!
//! Source: `plugin/pkg/admission/priority/admission.go`.

use podlab_model::scheduling::PriorityClass;
use podlab_model::{Kind, Meta, Pod};

use super::{AdmissionCtx, display_name, lookup, lookup_all};
use crate::registry::SYSTEM_CLASSES;
use crate::request::{Request, Verb};
use crate::status::Status;

const DEFAULT_PREEMPTION_POLICY: &str = "PreemptLowerPriority";

pub(super) fn admit(pod: &mut Pod, ctx: &mut AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    let class = match pod.spec.priority_class_name.as_deref().unwrap_or_default() {
        "" => default_class(ctx),
        name => match lookup::<PriorityClass>(ctx.store, "", name) {
            None => {
                ctx.note_missing(Kind::PriorityClass, "", name);
                return Err(forbidden(
                    pod,
                    &format!("no PriorityClass with name {name} was found"),
                ));
            }
            found => found,
        },
    };
    let class = class.as_deref();
    let value = class.and_then(|class| class.value).unwrap_or(0);
    let policy = class
        .and_then(|class| class.preemption_policy.as_deref())
        .unwrap_or(DEFAULT_PREEMPTION_POLICY);

    // A Pod may repeat what its class says, but not contradict it.
    if let Some(given) = pod.spec.priority.filter(|given| *given != value) {
        return Err(forbidden(
            pod,
            &format!(
                "the integer value of priority ({given}) must not be provided in pod spec; priority \
             admission controller computed {value} from the given PriorityClass name"
            ),
        ));
    }
    if let Some(given) = pod.spec.preemption_policy.as_deref().filter(|given| *given != policy) {
        return Err(forbidden(
            pod,
            &format!(
                "the string value of PreemptionPolicy ({given}) must not be provided in pod spec; \
             priority admission controller computed {policy} from the given PriorityClass name"
            ),
        ));
    }

    let spec = pod.spec_mut();
    spec.priority = Some(value);
    spec.preemption_policy = Some(policy.into());
    if let Some(class) = class {
        spec.priority_class_name = Some(class.metadata.name().to_owned());
    }
    Ok(())
}

fn forbidden(pod: &Pod, reason: &str) -> Box<Status> {
    Box::new(Status::forbidden(Kind::Pod, display_name(pod.metadata.expanded()), reason))
}

pub(super) fn validate_class(
    class: &PriorityClass,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if class.global_default != Some(true)
        || !matches!(ctx.request.verb, Verb::Create | Verb::Update | Verb::Patch)
    {
        return Ok(());
    }

    match default_class(ctx).filter(|default| default.metadata.name() != class.metadata.name()) {
        None => Ok(()),
        Some(default) => {
            let reason = format!(
                "PriorityClass {} is already marked as default. Only one default can exist",
                default.metadata.name()
            );
            Err(Box::new(Status::forbidden(Kind::PriorityClass, class.metadata.name(), &reason)))
        }
    }
}

/// Source: `pkg/registry/scheduling/priorityclass/storage/storage.go`, `Delete`.
pub(super) fn admit_delete(request: &Request) -> Result<(), Box<Status>> {
    if request.kind == Kind::PriorityClass
        && SYSTEM_CLASSES.iter().any(|(name, ..)| **name == *request.name)
    {
        let reason = "this is a system priority class and cannot be deleted";
        return Err(Box::new(Status::forbidden(Kind::PriorityClass, &request.name, reason)));
    }
    Ok(())
}

/// The default class; of several the one with the lowest value.
fn default_class(ctx: &AdmissionCtx<'_>) -> Option<std::sync::Arc<PriorityClass>> {
    let classes = lookup_all::<PriorityClass>(ctx.store, "");
    classes
        .into_iter()
        .filter(|class| class.global_default == Some(true))
        .min_by_key(|class| class.value.unwrap_or(0))
}
