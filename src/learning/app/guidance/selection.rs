//! The object to which keys apply.

use podlab_model::{Kind, ObjectKey};
use podlab_picture::{Mark, Picture};

use super::availability;
use crate::command::Command;
use crate::context::Context;
use crate::dashboard::scene::{Scene, node_key};
use crate::picture::look::Vocabulary;
use crate::picture::scene;
use crate::state::active_session::ActiveSession;
use crate::topology_item::TopologyItem;

/// Whether a lesson, an exam or a narration leads through the session.
#[must_use]
pub fn has_guide(active: &ActiveSession) -> bool {
    !active.session.lesson().is_sandbox() || active.session.lesson().is_timed()
}

/// Whether the keys that break and repair have an object. With a guide, the user has to choose it.
#[must_use]
pub fn can_act(active: &ActiveSession) -> bool {
    active.view.dashboard.selection.is_some() || !has_guide(active)
}

/// Whether the selection's actions are shown. The first chapter has not introduced them.
#[must_use]
pub fn has_actions(context: &Context<'_>) -> bool {
    context.session().is_some_and(|session| Vocabulary::of(session.scenario()) == Vocabulary::Whole)
        && availability::is_available(context, &Command::Numbered(1))
}

/// What the user has selected, or what has replaced it.
#[must_use]
pub fn chosen(context: &Context<'_>) -> Option<TopologyItem> {
    let selection = context.active?.view.dashboard.selection.as_ref()?;
    selection.component.clone().or_else(|| Scene::of(context)?.selected.as_ref().map(item_of))
}

/// What the user has selected, or else what most needs attention.
#[must_use]
pub fn current(context: &Context<'_>) -> Option<TopologyItem> {
    let first = || Scene::of(context)?.selected.as_ref().map(item_of);
    chosen(context).or_else(|| in_lesson(context)).or_else(first)
}

fn in_lesson(context: &Context<'_>) -> Option<TopologyItem> {
    let session = context.session().filter(|_| !context.is_sandbox())?;
    let mut options = scene::options(context, session);
    let named = Vec::from_iter(options.named().cloned());
    most_urgent(&scene::picture(context, session, &mut options, None), &named)
}

/// A Pod that is not well, a workload whose Pods are missing, a Pod that the goal names, or any.
#[must_use]
pub fn most_urgent(picture: &Picture, named: &[ObjectKey]) -> Option<TopologyItem> {
    let pods = picture
        .pods()
        .map(|pod| ((pod.mark.is_well(), !named.contains(&pod.id.0), pod.lane), &pod.id.0));
    let lacking = picture.workloads().filter(|workload| workload.mark == Mark::Missing);
    let workloads = lacking.map(|workload| ((false, true, Some(usize::MAX)), &workload.id.0));
    pods.chain(workloads).min_by_key(|(rank, _)| *rank).map(|(_, key)| item_of(key))
}

#[must_use]
pub fn item_of(key: &ObjectKey) -> TopologyItem {
    match key.kind {
        Kind::Node => TopologyItem::Node(key.name.clone()),
        _ => TopologyItem::Pod(key.clone()),
    }
}

/// A component stands for its node.
#[must_use]
pub fn key_of(item: &TopologyItem) -> Option<ObjectKey> {
    match item {
        TopologyItem::Component { node, .. } => Some(node_key(node)),
        _ => item.key(),
    }
}
