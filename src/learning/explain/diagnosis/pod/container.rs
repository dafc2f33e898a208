//! Finds the container that keeps a Pod from being well, and the examiner for its state.

use podlab_kubelet::container::slot::Role;
use podlab_kubelet::pod::worker::Step;
use podlab_machine::ExitReason;
use podlab_machine::kernel::Container as Instance;

use super::site::{Member, Site};
use super::{command, crash, creation, data, guess, image, init, probe};
use crate::diagnosis::Health;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ContainerFinding {
        "container-starts" => Starts { container: String },
        "container-gets-image" => NewImage { container: String, image: String },
    }
}

/// The first container that is unwell, or else the first that is on its way.
pub(super) fn first_problem(site: Site<'_>) -> Option<Verdict> {
    let has_begun = site.members().any(|it| it.slot.role == Role::App && it.is_running());
    let mut on_its_way = None;
    for member in site.members().filter(|it| it.slot.role != Role::Init || !has_begun) {
        let Some(verdict) = examine(member) else { continue };
        if verdict.health == Health::Unwell {
            return Some(verdict);
        }

        on_its_way.get_or_insert(verdict);
        // Those after it have not had their turn.
        if member.slot.is_init() && !has_begun {
            break;
        }
    }
    on_its_way
}

/// `None` for a container that is well, or has done its work.
fn examine(member: Member<'_>) -> Option<Verdict> {
    if member.slot.is_done {
        return None;
    }
    if let Some(verdict) = image::examine(member).or_else(|| creation::examine(member)) {
        return Some(verdict);
    }

    let container = member.name();
    let Some(instance) = member.current() else {
        return Some(Verdict::progressing(ContainerFinding::Starts { container }));
    };
    if let Some(image) = member.spec.image.clone().filter(|it| **it != *instance.config.image) {
        return Some(Verdict::progressing(ContainerFinding::NewImage { container, image }));
    }

    if let Some(verdict) = data::locked(member) {
        return Some(verdict);
    }
    if instance.exit.is_some() {
        return ended(member, instance);
    }
    if !member.is_running() {
        let again = member.previous().and_then(|previous| crash::recurrence(member, previous));
        return Some(again.unwrap_or(Verdict::progressing(ContainerFinding::Starts { container })));
    }
    Some(running(member, instance)?.guessing(guess::of_program(member, instance)))
}

/// `None` if it has done its work, and stays ended.
pub(super) fn ended(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let exit = instance.exit.as_ref()?;
    match exit.reason {
        ExitReason::StartError => Some(command::examine(member, instance, exit)),
        _ => crash::examine(member, instance, exit),
    }
}

fn running(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    if let Some(Step::Hook(_)) = member.step() {
        return Some(creation::hook_runs(member, instance));
    }

    let again = member.previous().and_then(|previous| crash::recurrence(member, previous));
    if member.slot.role == Role::Init {
        return Some(again.unwrap_or_else(|| init::examine(member, instance)));
    }
    again.or_else(|| probe::of_running(member, instance))
}
