//! The related objects (events, Pods, EndpointSlices, …) that `kubectl describe` shows with an
//! object.

use std::sync::Arc;

use podlab_engine::{SimTime, Sort};
use podlab_model::core::{Event, PersistentVolumeClaim};
use podlab_model::discovery::EndpointSlice;
use podlab_model::metav1::{LabelSelector, ObjectMeta};
use podlab_model::selector::Selector;
use podlab_model::{Kind, Meta, Object, Pod, Resource, well_known};

use crate::field::OptionalField;

/// The context of a description. Extra objects are harmless: each describer filters them.
#[derive(Clone, Debug)]
pub struct Related<'o> {
    pub now: SimTime,
    /// The results of [`related_queries`], or all objects of the cluster.
    pub objects: &'o [Object],
    /// `--show-events`.
    pub with_events: bool,
}

/// A get or list request for related objects. An empty selector matches everything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RelatedQuery {
    pub kind: Kind,
    /// Empty for all namespaces.
    pub namespace: String,
    /// Empty for a list.
    pub name: String,
    pub label_selector: String,
    pub field_selector: String,
}

impl RelatedQuery {
    fn list(kind: Kind, namespace: &str) -> Self {
        Self {
            kind,
            namespace: namespace.to_owned(),
            name: String::new(),
            label_selector: String::new(),
            field_selector: String::new(),
        }
    }

    fn with_labels(self, label_selector: String) -> Self {
        Self { label_selector, ..self }
    }

    fn with_fields(self, field_selector: String) -> Self {
        Self { field_selector, ..self }
    }
}

impl<'o> Related<'o> {
    /// All objects of one kind, in the order given.
    pub(crate) fn of_kind<R: Resource>(&self) -> impl Iterator<Item = &'o Arc<R>> + use<'o, R> {
        self.objects.iter().filter_map(R::of)
    }

    pub(super) fn get<R: Resource>(&self, namespace: &str, name: &str) -> Option<&'o Arc<R>> {
        self.of_kind::<R>()
            .find(|object| object.meta().namespace() == namespace && object.meta().name() == name)
    }

    /// Sorted by name.
    pub(super) fn in_namespace<R: Resource>(&self, namespace: &str) -> Vec<&'o Arc<R>> {
        let mut objects: Vec<_> = self.of_kind::<R>().collect();
        objects.retain(|object| object.meta().namespace() == namespace);
        objects.stable_sort_by(|one, other| one.meta().name().cmp(other.meta().name()));
        objects
    }

    pub(super) fn slices_of(&self, namespace: &str, service: &str) -> Vec<&'o Arc<EndpointSlice>> {
        let mut slices: Vec<_> = self.of_kind::<EndpointSlice>().collect();
        slices.retain(|slice| {
            slice.metadata.namespace() == namespace
                && slice.metadata.label(SERVICE_NAME_LABEL) == Some(service)
        });
        slices
    }

    /// The events about `object`, oldest first.
    #[must_use]
    pub(crate) fn events_of(&self, object: &Object) -> Vec<&'o Arc<Event>> {
        let mut events: Vec<_> =
            self.of_kind::<Event>().filter(|event| is_about(event, object)).collect();
        events.stable_sort_by_key(|event| event.last_timestamp.as_ref().map(|at| at.0));
        events
    }

    /// The Pods that `owner` manages.
    pub(super) fn pods_of(
        &self,
        owner: &ObjectMeta,
    ) -> impl Iterator<Item = &'o Arc<Pod>> + use<'o> {
        let uid = owner.uid().to_owned();
        self.of_kind::<Pod>()
            .filter(move |pod| pod.metadata.controller().is_some_and(|owner| owner.uid == uid))
    }

    /// Sorted by name.
    pub(super) fn pods_using(&self, claim: &PersistentVolumeClaim) -> Vec<&'o Arc<Pod>> {
        let mut pods: Vec<_> = self.of_kind::<Pod>().filter(|pod| uses_claim(pod, claim)).collect();
        pods.stable_sort_by(|one, other| one.metadata.name().cmp(other.metadata.name()));
        pods
    }
}

fn uses_claim(pod: &Pod, claim: &PersistentVolumeClaim) -> bool {
    if pod.metadata.namespace() != claim.metadata.namespace() {
        return false;
    }

    let mut sources = pod
        .spec
        .volumes
        .or_empty()
        .iter()
        .filter_map(|volume| volume.persistent_volume_claim.as_ref());
    let is_named = sources.any(|source| source.claim_name == claim.metadata.name());

    // The claim of a generic ephemeral volume is not named in its Pod, which owns it instead.
    is_named || claim.metadata.owners().iter().any(|owner| owner.uid == pod.metadata.uid())
}

/// An Event about an earlier object of the same name does not count.
fn is_about(event: &Event, object: &Object) -> bool {
    let involved = &event.involved_object;
    let uid = involved.uid.or_empty();

    // The kubelet reports about its node under the node's name, not its UID.
    let same_uid = uid.is_empty()
        || uid == object.uid()
        || object.kind() == Kind::Node && uid == object.name();
    involved.kind.as_deref() == Some(object.kind().name())
        && involved.name.or_empty() == object.name()
        && involved.namespace.or_empty() == object.namespace()
        && same_uid
}

/// The requests whose results [`describe`](super::describe) needs for `object`.
#[must_use]
pub fn related_queries(object: &Object) -> Vec<RelatedQuery> {
    let namespace = object.namespace();
    let mut queries = match object {
        Object::Namespace(_) => vec![
            RelatedQuery::list(Kind::ResourceQuota, object.name()),
            RelatedQuery::list(Kind::LimitRange, object.name()),
        ],
        Object::Node(_) => {
            let name = object.name().to_owned();
            let running =
                format!("spec.nodeName={name},status.phase!=Failed,status.phase!=Succeeded");
            let lease =
                RelatedQuery { name, ..RelatedQuery::list(Kind::Lease, NODE_LEASE_NAMESPACE) };
            vec![RelatedQuery::list(Kind::Pod, "").with_fields(running), lease]
        }
        Object::Deployment(deployment) => {
            let labels = selector_text(deployment.spec.as_ref().map(|spec| &spec.selector));
            vec![RelatedQuery::list(Kind::ReplicaSet, namespace).with_labels(labels)]
        }
        Object::ReplicaSet(set) => {
            vec![pods_query(namespace, set.spec.as_ref().map(|spec| &spec.selector))]
        }
        Object::StatefulSet(set) => {
            vec![pods_query(namespace, set.spec.as_ref().map(|spec| &spec.selector))]
        }
        Object::DaemonSet(set) => {
            vec![pods_query(namespace, set.spec.as_ref().map(|spec| &spec.selector))]
        }
        Object::ReplicationController(controller) => {
            let labels =
                controller.spec.as_ref().and_then(|spec| spec.selector.clone()).unwrap_or_default();
            let labels = Selector::from_labels(&labels).to_string();
            vec![RelatedQuery::list(Kind::Pod, namespace).with_labels(labels)]
        }
        Object::Service(_) => {
            let labels = format!("{SERVICE_NAME_LABEL}={}", object.name());
            vec![RelatedQuery::list(Kind::EndpointSlice, namespace).with_labels(labels)]
        }
        Object::Ingress(_) => vec![
            RelatedQuery::list(Kind::Service, namespace),
            RelatedQuery::list(Kind::EndpointSlice, namespace),
        ],
        Object::PersistentVolumeClaim(_) => vec![RelatedQuery::list(Kind::Pod, namespace)],
        _ => Vec::new(),
    };

    // The UID is not in the selector; `is_about` compares it.
    if super::has_events(object.kind()) {
        let kind = object.kind().name();
        let name = object.name();
        let fields = format!("involvedObject.kind={kind},involvedObject.name={name}");
        queries.push(RelatedQuery::list(Kind::Event, namespace).with_fields(fields));
    }
    queries
}

fn pods_query(namespace: &str, selector: Option<&LabelSelector>) -> RelatedQuery {
    RelatedQuery::list(Kind::Pod, namespace).with_labels(selector_text(selector))
}

/// An invalid selector, which the API server does not store, would select everything. That is
/// harmless, as the describers filter by owner.
fn selector_text(selector: Option<&LabelSelector>) -> String {
    Selector::from_typed(selector).map_or_else(|_| String::new(), |parsed| parsed.to_string())
}

pub(super) const NODE_LEASE_NAMESPACE: &str = "kube-node-lease";

pub(super) const SERVICE_NAME_LABEL: &str = well_known::SERVICE_NAME_LABEL;
