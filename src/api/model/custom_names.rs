//! Which of its names a CustomResourceDefinition gets. Within a group, a name belongs to the
//! definition that had it first.
//!
//! Source: `apiextensions-apiserver/pkg/controller/{status,establish}`.

use podlab_engine::SimTime;

use super::apiextensions::{
    CustomResourceDefinition, CustomResourceDefinitionCondition, CustomResourceDefinitionNames,
    CustomResourceDefinitionStatus,
};
use super::custom_kind::is_established;
use super::time;

/// Why a name was not accepted.
struct Conflict {
    reason: &'static str,
    message: String,
}

/// The names that the other definitions of a group have.
#[derive(Default)]
struct Taken<'a> {
    resources: Vec<&'a str>,
    kinds: Vec<&'a str>,
}

/// Updates `status.acceptedNames` and the conditions `NamesAccepted` and `Established`, given `all`
/// stored definitions.
pub fn accept(
    definition: &mut CustomResourceDefinition,
    all: &[&CustomResourceDefinition],
    now: SimTime,
) {
    let taken = Taken::beside(definition, all);
    let was_established = is_established(definition);
    let status = definition.status.get_or_insert_default();
    let accepted = status.accepted_names.get_or_insert_default();

    match accept_free_names(&definition.spec.names, accepted, &taken) {
        None => {
            set(
                status,
                condition("NamesAccepted", "True", "NoConflicts", "no conflicts found", now),
            );

            let message = "the initial names have been accepted";
            set(status, condition("Established", "True", "InitialNamesAccepted", message, now));
        }
        Some(Conflict { reason, message }) => {
            set(status, condition("NamesAccepted", "False", reason, &message, now));

            // A definition that is being served stays so, under the names that it had.
            if !was_established {
                let message = "not all names are accepted";
                set(status, condition("Established", "False", "NotAccepted", message, now));
            }
        }
    }
}

/// Whether a definition has all the names that it asks for.
#[must_use]
pub fn has_all(definition: &CustomResourceDefinition) -> bool {
    accepted(definition) == Some(&definition.spec.names)
}

pub(super) fn accepted(
    definition: &CustomResourceDefinition,
) -> Option<&CustomResourceDefinitionNames> {
    definition.status.as_ref()?.accepted_names.as_ref()
}

impl<'a> Taken<'a> {
    fn beside(own: &CustomResourceDefinition, all: &[&'a CustomResourceDefinition]) -> Self {
        let others = all.iter().filter(|other| {
            other.spec.group == own.spec.group && other.metadata.name != own.metadata.name
        });

        let mut taken = Self::default();
        for names in others.filter_map(|other| accepted(other)) {
            taken.resources.push(&names.plural);
            taken.resources.extend(names.singular.as_deref());
            taken.resources.extend(names.short_names.iter().flatten().map(String::as_str));
            taken.kinds.push(&names.kind);
            taken.kinds.extend(names.list_kind.as_deref());
        }
        taken
    }
}

/// Copies the names that are free to `accepted`, and returns the last conflict.
fn accept_free_names(
    wanted: &CustomResourceDefinitionNames,
    accepted: &mut CustomResourceDefinitionNames,
    taken: &Taken<'_>,
) -> Option<Conflict> {
    let mut conflict = None;
    let mut are_free = |names: &[String], taken: &[&str], reason| {
        let message = in_use(names, taken);
        let is_free = message.is_none();
        conflict = message.map(|message| Conflict { reason, message }).or(conflict.take());
        is_free
    };

    if are_free(std::slice::from_ref(&wanted.plural), &taken.resources, "PluralConflict") {
        accepted.plural.clone_from(&wanted.plural);
    }
    if are_free(wanted.singular.as_slice(), &taken.resources, "SingularConflict") {
        accepted.singular.clone_from(&wanted.singular);
    }
    let short_names = wanted.short_names.as_deref().unwrap_or_default();
    if are_free(short_names, &taken.resources, "ShortNamesConflict") {
        accepted.short_names.clone_from(&wanted.short_names);
    }
    if are_free(std::slice::from_ref(&wanted.kind), &taken.kinds, "KindConflict") {
        accepted.kind.clone_from(&wanted.kind);
    }
    if are_free(wanted.list_kind.as_slice(), &taken.kinds, "ListKindConflict") {
        accepted.list_kind.clone_from(&wanted.list_kind);
    }

    accepted.categories.clone_from(&wanted.categories);
    conflict
}

/// The message about those of `names` that are taken, if any are.
fn in_use(names: &[String], taken: &[&str]) -> Option<String> {
    let used = names.iter().filter(|name| taken.contains(&name.as_str()));
    let messages: Vec<String> = used.map(|name| format!("{name:?} is already in use")).collect();
    match &messages[..] {
        [] => None,
        [only] => Some(only.clone()),
        _ => Some(format!("[{}]", messages.join(", "))),
    }
}

fn condition(
    type_: &str,
    status: &str,
    reason: &str,
    message: &str,
    now: SimTime,
) -> CustomResourceDefinitionCondition {
    CustomResourceDefinitionCondition {
        type_: type_.into(),
        status: status.into(),
        reason: Some(reason.into()),
        message: Some(message.into()),
        last_transition_time: Some(time::time(now)),
        ..CustomResourceDefinitionCondition::default()
    }
}

/// A condition keeps its transition time while its status stays.
fn set(status: &mut CustomResourceDefinitionStatus, new: CustomResourceDefinitionCondition) {
    let conditions = status.conditions.get_or_insert_default();
    match conditions.iter_mut().find(|old| old.type_ == new.type_) {
        Some(old) if old.status == new.status => {
            old.reason = new.reason;
            old.message = new.message;
        }
        Some(old) => *old = new,
        None => conditions.push(new),
    }
}
