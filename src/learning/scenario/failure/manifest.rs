//! What the manifest of a Pod says about it: its hook, its budget, and where it keeps its data.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_machine::image::Reference;
use podlab_model::core::Container;
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::{Meta, Pod, Selector};

/// The last part of the names of images whose programs keep data.
const DATABASES: &str = "cassandra clickhouse-server cockroach couchdb elasticsearch etcd influxdb kafka \
    mariadb minio mongo mongodb mysql neo4j opensearch postgis postgres postgresql rabbitmq redis \
    valkey zookeeper";

/// Whether it runs the server of a well-known database or queue. More replicas of that would each
/// have data of their own.
pub(super) fn is_database(pod: &Pod) -> bool {
    pod.spec.containers.iter().take(1).any(|container| {
        // The same images also serve as clients.
        let is_server = container.command.is_none() || container.ports.is_some();
        let image = container.image.as_deref().and_then(|it| Reference::parse(it).ok());
        let name = image.as_ref().and_then(|it| it.repository.rsplit('/').next());
        is_server && DATABASES.split_whitespace().any(|known| Some(known) == name)
    })
}

/// Whether it is a database that has no volume which outlasts the Pod.
#[must_use]
pub fn keeps_data_in_itself(pod: &Pod) -> bool {
    let mut volumes = pod.spec.volumes.iter().flatten();
    is_database(pod)
        && !volumes.any(|it| {
            it.persistent_volume_claim.is_some() || it.host_path.is_some() || it.nfs.is_some()
        })
}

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
