//! The Services that the programs of a workload call. They are observed, and stand in no manifest.

use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::trace::{CallResult, Contact, contacts_of};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Pod};

use crate::mark::Id;
use crate::source::Source;

/// A lookup that has brought no address after this time has failed.
const LOOKUP_MAX: SimDuration = SimDuration::from_millis(10);
/// A program that calls less often may have given up.
const CALL_INTERVAL_MAX: SimDuration = SimDuration::from_secs(15);
/// A row has room for no more.
const CALLS_MAX: usize = 2;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Call {
    /// The name of a Service in the namespace of the workload.
    pub service: Arc<str>,
    /// Whether the latest call has failed.
    pub is_failing: bool,
    /// That call, if it has failed recently.
    #[serde(skip)]
    pub failed: Option<FailedCall>,
}

#[derive(Clone, Debug)]
pub struct FailedCall {
    pub pod: Id,
    pub service: Id,
    /// As *why* takes it.
    pub url: String,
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
        sandboxes.filter_map(move |sandbox| Some((pod, contacts_of(cluster, node, sandbox.id)?)))
    });
    let contacts = Vec::from_iter(
        known.flat_map(|(pod, own)| own.contacts.iter().map(move |contact| (pod, contact))),
    );

    let calls = source.all::<Service>(namespace).filter_map(|service| {
        let own = contacts.iter().filter(|(_, contact)| is_to(contact, service));
        let (pod, latest) = own.max_by_key(|(_, contact)| contact.at)?;
        let is_failing = has_failed(latest, cluster.now());

        let name = service.metadata.name();
        let port = latest.to.map(|to| i32::from(to.port()));
        let port = port.or_else(|| Some(service.spec.as_ref()?.ports.as_ref()?.first()?.port));
        let is_recent = is_failing && cluster.now().since(latest.at) <= CALL_INTERVAL_MAX;
        let failed = port.filter(|_| is_recent).map(|port| FailedCall {
            pod: Id::new(Kind::Pod, namespace, pod.metadata.name()),
            service: Id::new(Kind::Service, namespace, name),
            url: format!("tcp://{}:{port}", latest.host.as_deref().unwrap_or(name)),
        });
        Some(Call { service: service.metadata.shared_name(), is_failing, failed })
    });

    let mut calls = Vec::from_iter(calls);
    while calls.len() > CALLS_MAX {
        calls.remove(calls.iter().rposition(|call| !call.is_failing).unwrap_or(CALLS_MAX));
    }
    calls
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
