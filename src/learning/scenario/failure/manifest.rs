//! What the manifest of a Pod says about it: its hook and its budget.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_machine::image::Reference;
use podlab_model::core::Container;
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::{Meta, Pod, Selector};

/// The disruption budgets that count a Pod.
#[must_use]
pub fn budgets_of(cluster: &Cluster, pod: &Pod) -> Vec<Arc<PodDisruptionBudget>> {
    let mut budgets = cluster.all::<PodDisruptionBudget>();
    budgets.retain(|budget| {
        let selector = budget.spec.as_ref().and_then(|it| it.selector.as_ref());
        budget.metadata.namespace() == pod.metadata.namespace()
            && selector.is_some()
            && Selector::from_typed(selector).is_ok_and(|it| it.matches(pod.metadata.label_map()))
    });
    budgets
}

/// Whether its preStop hook is a command, and its image has neither a shell nor the usual tools.
#[must_use]
pub fn hook_lacks_shell(cluster: &Cluster, pod: &Pod, container: &Container) -> bool {
    let hook = container.lifecycle.as_ref().and_then(|it| it.pre_stop.as_ref()?.exec.as_ref());
    let program = hook.and_then(|it| it.command.as_ref()?.first()?.rsplit('/').next());
    let image = container.image.as_deref().and_then(|name| {
        cluster.node(pod.node_name())?.machine.catalogue().get(&Reference::parse(name).ok()?)
    });
    matches!(program, Some("sh" | "bash" | "sleep"))
        && image.is_some_and(|it| it.spec.shell.is_none())
}
