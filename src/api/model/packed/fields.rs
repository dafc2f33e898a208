//! The fields in which similar objects differ. A field that is missing here costs memory, but is
//! never lost: objects that differ in it get different templates.

use std::sync::Arc;

use crate::Object;
use crate::apps::{DeploymentStatus, ReplicaSetStatus};
use crate::coordination::LeaseSpec;
use crate::core::{Event, Node};
use crate::metav1::{MicroTime, ObjectMeta, Time};
use crate::time::Timestamp;

/// Takes values out of an object, or puts them back.
pub(super) trait Visitor {
    fn text(&mut self, text: &mut String);
    fn time(&mut self, time: &mut Timestamp);
    fn count(&mut self, count: &mut i32);
}

/// Calls `visitor` with each such field that is set. The order does not depend on the values.
pub(super) fn visit(object: &mut Object, visitor: &mut impl Visitor) {
    metadata(object.meta_mut(), visitor);
    match object {
        Object::Deployment(one) => {
            if let Some(status) = &mut Arc::make_mut(one).status {
                deployment_status(status, visitor);
            }
        }
        Object::ReplicaSet(one) => {
            if let Some(status) = &mut Arc::make_mut(one).status {
                replica_set_status(status, visitor);
            }
        }
        Object::Lease(one) => {
            if let Some(spec) = &mut Arc::make_mut(one).spec {
                lease_spec(spec, visitor);
            }
        }
        Object::Event(one) => event(Arc::make_mut(one), visitor),
        Object::Node(one) => node(Arc::make_mut(one), visitor),
        _ => {}
    }
}

fn metadata(meta: &mut ObjectMeta, visitor: &mut impl Visitor) {
    texts(
        [
            &mut meta.name,
            &mut meta.generate_name,
            &mut meta.namespace,
            &mut meta.uid,
            &mut meta.resource_version,
        ],
        visitor,
    );
    times([&mut meta.creation_timestamp, &mut meta.deletion_timestamp], visitor);

    // Only the values: the keys are the same in similar objects, and stay in the template.
    for map in [&mut meta.labels, &mut meta.annotations].into_iter().flatten() {
        for value in map.values_mut() {
            visitor.text(value);
        }
    }
    for owner in meta.owner_references.iter_mut().flatten() {
        visitor.text(&mut owner.name);
        visitor.text(&mut owner.uid);
    }
}

fn deployment_status(status: &mut DeploymentStatus, visitor: &mut impl Visitor) {
    counts(
        [&mut status.replicas, &mut status.updated_replicas, &mut status.ready_replicas],
        visitor,
    );
    counts(
        [
            &mut status.available_replicas,
            &mut status.unavailable_replicas,
            &mut status.terminating_replicas,
        ],
        visitor,
    );
    for condition in status.conditions.iter_mut().flatten() {
        times([&mut condition.last_transition_time, &mut condition.last_update_time], visitor);
    }
}

fn replica_set_status(status: &mut ReplicaSetStatus, visitor: &mut impl Visitor) {
    visitor.count(&mut status.replicas);
    counts([&mut status.fully_labeled_replicas, &mut status.ready_replicas], visitor);
    counts([&mut status.available_replicas, &mut status.terminating_replicas], visitor);
}

fn lease_spec(spec: &mut LeaseSpec, visitor: &mut impl Visitor) {
    texts([&mut spec.holder_identity], visitor);
    micro_times([&mut spec.acquire_time, &mut spec.renew_time], visitor);
}

fn event(event: &mut Event, visitor: &mut impl Visitor) {
    let about = &mut event.involved_object;
    texts(
        [&mut about.name, &mut about.namespace, &mut about.uid, &mut about.resource_version],
        visitor,
    );
    texts([&mut event.message, &mut event.reporting_instance], visitor);
    times([&mut event.first_timestamp, &mut event.last_timestamp], visitor);
    micro_times([&mut event.event_time], visitor);
    counts([&mut event.count], visitor);
    if let Some(source) = &mut event.source {
        texts([&mut source.host], visitor);
    }
    if let Some(series) = &mut event.series {
        counts([&mut series.count], visitor);
        micro_times([&mut series.last_observed_time], visitor);
    }
}

fn node(node: &mut Node, visitor: &mut impl Visitor) {
    if let Some(spec) = &mut node.spec {
        for range in spec.pod_cidr.iter_mut().chain(spec.pod_cidrs.iter_mut().flatten()) {
            visitor.text(range);
        }
        for taint in spec.taints.iter_mut().flatten() {
            times([&mut taint.time_added], visitor);
        }
    }

    let Some(status) = &mut node.status else { return };
    for address in status.addresses.iter_mut().flatten() {
        visitor.text(&mut address.address);
    }
    for condition in status.conditions.iter_mut().flatten() {
        times([&mut condition.last_heartbeat_time, &mut condition.last_transition_time], visitor);
    }
    for image in status.images.iter_mut().flatten() {
        for name in image.names.iter_mut().flatten() {
            visitor.text(name);
        }
    }
    if let Some(info) = &mut status.node_info {
        for id in [&mut info.boot_id, &mut info.machine_id, &mut info.system_uuid] {
            visitor.text(id);
        }
    }
}

fn texts<const N: usize>(fields: [&mut Option<String>; N], visitor: &mut impl Visitor) {
    for text in fields.into_iter().flatten() {
        visitor.text(text);
    }
}

fn times<const N: usize>(fields: [&mut Option<Time>; N], visitor: &mut impl Visitor) {
    for time in fields.into_iter().flatten() {
        visitor.time(&mut time.0);
    }
}

fn micro_times<const N: usize>(fields: [&mut Option<MicroTime>; N], visitor: &mut impl Visitor) {
    for time in fields.into_iter().flatten() {
        visitor.time(&mut time.0);
    }
}

fn counts<const N: usize>(fields: [&mut Option<i32>; N], visitor: &mut impl Visitor) {
    for count in fields.into_iter().flatten() {
        visitor.count(count);
    }
}
