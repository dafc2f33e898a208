//! The Services that the programs of a workload call. They are observed, and stand in no manifest.

use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::trace::{CallResult, Contact, contacts_of};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::Service;
use podlab_model::{Meta, Pod};

use crate::source::Source;

/// A lookup that has brought no address after this time has failed.
const LOOKUP_MAX: SimDuration = SimDuration::from_millis(10);
/// A row has room for no more.
const CALLS_MAX: usize = 2;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Call {
    /// The name of a Service in the namespace of the workload.
    pub service: Arc<str>,
    /// Whether the latest call has failed.
    pub is_failing: bool,
}

/// `pods` are those of one workload.
pub(crate) fn all(source: &Source<'_>, namespace: &str, pods: &[&Arc<Pod>]) -> Vec<Call> {
    if !source.options.show.calls {
        return Vec::new();
    }

    let cluster = source.cluster;
    let placed = pods.iter().filter_map(|pod| Some((pod, cluster.node(pod.node_name())?)));
    let known = placed.flat_map(|(pod, node)| {
        let sandboxes = node.machine.sandboxes_of(pod.metadata.uid());
        sandboxes.filter_map(move |sandbox| contacts_of(cluster, node, sandbox.id))
    });
    let contacts = Vec::from_iter(known.flat_map(|it| &it.contacts));

    let calls = source.all::<Service>(namespace).filter_map(|service| {
        let latest = contacts.iter().filter(|it| is_to(it, service)).max_by_key(|it| it.at)?;
        let is_failing = has_failed(latest, cluster.now());
        Some(Call { service: service.metadata.shared_name(), is_failing })
    });
    calls.take(CALLS_MAX).collect()
}

/// The name counts too, since a lookup may fail and a headless Service has no address.
fn is_to(contact: &Contact, service: &Service) -> bool {
    let address = service.spec.as_ref().and_then(|it| it.cluster_ip.as_deref()?.parse().ok());
    let mut labels = contact.host.iter().flat_map(|host| host.split('.'));

    contact.to.is_some_and(|to| Some(to.ip()) == address)
        || labels.next() == Some(service.metadata.name())
            && labels.next().is_none_or(|it| it == service.metadata.namespace())
}

fn has_failed(contact: &Contact, now: SimTime) -> bool {
    match contact.result(now) {
        CallResult::Fine => false,
        CallResult::NoAddress => now.since(contact.at) > LOOKUP_MAX,
        CallResult::NoAnswer | CallResult::NoConnection | CallResult::Status(_) => true,
    }
}
