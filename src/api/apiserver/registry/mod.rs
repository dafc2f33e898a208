//! Per-kind REST strategies: defaulting, fields that clients may not set, validation and
//! immutability. Each kind has a file that implements [`Strategy`].
//!
//! Source: `pkg/registry/*/strategy.go`, `pkg/apis/*/v1/defaults.go`,
//! `pkg/apis/*/validation/validation.go`.

/// Runs `$body` with the typed object behind an [`Object`].
macro_rules! each {
    ($object:expr, $typed:ident => $body:expr) => {
        with_kinds!(each_of, $object, $typed, $body)
    };
}

/// The `match` of [`each!`].
macro_rules! each_of {
    ({ $object:expr, $typed:ident, $body:expr } $($kind:ident($type:ty)),+ $(,)?) => {
        match $object { $(Object::$kind($typed) => $body,)+ Object::Custom($typed) => $body }
    };
}

/// Strategy methods for a status that only the `status` subresource may write. A new object has
/// none, or the one after `starts_as`.
macro_rules! has_status {
    () => {
        has_status!(@initial None);
    };
    (starts_as $status:expr) => {
        has_status!(@initial Some($status));
    };
    (@initial $status:expr) => {
        fn prepare_for_create(&mut self, _now: SimTime) {
            self.status = $status;
        }

        fn prepare_for_update(&mut self, old: &Self) {
            self.status.clone_from(&old.status);
        }

        fn take_status(&mut self, from: &Self) {
            self.status.clone_from(&from.status);
        }
    };
}

/// Strategy items for a `metadata.generation` that counts changes of the spec.
macro_rules! has_generation {
    () => {
        const HAS_GENERATION: bool = true;

        fn spec_differs(&self, old: &Self) -> bool {
            self.spec != old.spec
        }
    };
}

mod addresses;
mod admission_binding;
mod admission_match;
mod admission_policy;
mod admission_webhook;
mod api_service;
pub(super) mod certificate_signing_request;
mod config;
mod cron_job;
mod csi;
mod custom_resource;
mod custom_resource_definition;
mod daemon_set;
mod deployment;
mod devices;
mod endpoint_slice;
mod endpoints;
pub(crate) mod event;
mod flow_schema;
mod horizontal_pod_autoscaler;
mod ingress;
mod int_or_percent;
mod internal_form;
mod job;
mod job_spec;
mod label_selector;
mod lease;
mod limit_range;
mod metadata;
mod name_set;
mod namespace;
mod network_policy;
mod node;
mod persistent_volume;
mod persistent_volume_claim;
pub(super) mod pod;
mod pod_disruption_budget;
mod pod_failure_policy;
mod pod_spec;
pub(super) mod pod_subresources;
mod pod_template;
mod priority_class;
mod priority_level;
mod probe;
mod rbac;
mod replica_set;
mod replication_controller;
mod resource_quota;
mod resources;
mod rule_cost;
mod runtime_class;
mod service;
mod service_account;
mod simple_kinds;
mod stateful_set;
pub mod static_pod;
mod status;
mod status_validation;
mod storage_class;
mod success_policy;
mod text_rules;
mod volume;
pub(super) mod warnings;

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_etcd::Store;
use podlab_model::apps::StatefulSet;
use podlab_model::feature_gates::FeatureGates;
use podlab_model::{Kind, Object, Resource, names, with_kinds};

use super::field_errors::Errors;
use super::status::Status;
use super::stored::Stored;

pub(super) use metadata::{display_name, fill_for_create, fill_with_uid, generate_name};
pub(super) use pod_template::Template;
pub(super) use priority_class::SYSTEM_CLASSES;
pub(super) use resources::is_native;
pub(super) use service::ServiceSpecExt;

/// The kind-specific behaviour of create and update.
pub(super) trait Strategy: Resource {
    /// Whether `metadata.generation` counts the changes of its spec.
    const HAS_GENERATION: bool = false;
    /// Whether an update must specify a resourceVersion.
    const UPDATE_NEEDS_REVISION: bool = false;

    /// Whether `validate_update` runs before `validate`, which determines the order of errors.
    const VALIDATES_UPDATE_FIRST: bool = false;

    /// Returns one message per violated naming rule.
    fn validate_name(name: &str) -> Vec<String> {
        names::dns1123_subdomain(name)
    }

    /// Whether it needs neither defaults nor fields that the server sets, so that an update needs
    /// no copy of it.
    fn is_stored_as_sent(&self) -> bool {
        false
    }

    fn set_defaults(&mut self) {}

    /// Clears the fields that a client may not set, and initialises server-set ones.
    fn prepare_for_create(&mut self, _now: SimTime) {}

    /// Copies from `old` the fields that a client may not change.
    fn prepare_for_update(&mut self, _old: &Self) {}

    /// Copies the status of the submitted object `from` into `self`, the stored one.
    fn take_status(&mut self, _from: &Self) {}

    fn validate(&self, _errors: &mut Errors) {}

    /// The rules that hold only for a new object.
    fn validate_create(&self, _errors: &mut Errors) {}

    /// Validates the transition from `old`, such as changes to immutable fields.
    fn validate_update(&self, _old: &Self, _errors: &mut Errors) {}

    /// Whether the change increments `metadata.generation`.
    fn spec_differs(&self, _old: &Self) -> bool {
        false
    }
}

pub(super) fn apply_defaults(object: &mut Object) {
    fn apply<S: Strategy>(typed: &mut Arc<S>) {
        if !typed.is_stored_as_sent() {
            Arc::make_mut(typed).set_defaults();
        }
    }

    metadata::drop_empty(object);
    each!(object, typed => apply(typed));
}

/// Like `apply_defaults`, but skips a spec shared with `old`. A controller's status update carries
/// the stored, already defaulted spec, and defaulting it would copy the Pod template.
pub(super) fn apply_defaults_for_update(object: &mut Object, old: &Object) {
    if shares_spec(object, old) { metadata::drop_empty(object) } else { apply_defaults(object) }
}

fn shares_spec(object: &Object, old: &Object) -> bool {
    match (object, old) {
        (Object::Deployment(one), Object::Deployment(other)) => is_same_arc(&one.spec, &other.spec),
        (Object::ReplicaSet(one), Object::ReplicaSet(other)) => is_same_arc(&one.spec, &other.spec),
        _ => false,
    }
}

fn is_same_arc<T>(one: &Option<Arc<T>>, other: &Option<Arc<T>>) -> bool {
    matches!((one, other), (Some(one), Some(other)) if Arc::ptr_eq(one, other))
}

/// Whether the preparation for a create adds to the selectors of the object. A second preparation
/// would make it invalid.
pub(super) fn generates_selectors(object: &Object) -> bool {
    match object {
        Object::Job(_) => true,
        Object::Pod(pod) => pod_spec::uses_label_keys(pod),
        _ => false,
    }
}

/// Drops fields of features that are off, unless `old` has them, and fills in those of features
/// that are on.
pub(super) fn apply_feature_gates(object: &mut Object, old: Option<&Object>, gates: FeatureGates) {
    if let Object::StatefulSet(set) = object {
        let is_used = old
            .and_then(StatefulSet::of)
            .is_some_and(|old| stateful_set::max_unavailable(old).is_some());
        stateful_set::gate_max_unavailable(set, gates.max_unavailable_stateful_set, is_used);
    }
}

/// See [`Strategy::prepare_for_create`].
pub(super) fn prepare_for_create(object: &mut Object, now: SimTime) {
    fn prepare<S: Strategy>(typed: &mut Arc<S>, now: SimTime) {
        let typed = Arc::make_mut(typed);
        typed.prepare_for_create(now);
        if S::HAS_GENERATION {
            typed.meta_mut().generation = Some(1);
        }
    }

    each!(object, typed => prepare(typed, now));
}

/// See [`Strategy::prepare_for_update`]; also updates the generation.
pub(super) fn prepare_for_update(object: &mut Object, old: &Object) {
    fn prepare<S: Strategy>(typed: &mut Arc<S>, old: &Object) {
        let Some(old) = S::of(old) else { return };
        // `make_mut` would copy the object for nothing.
        if typed.is_stored_as_sent() && typed.meta().generation == old.meta().generation {
            return;
        }

        let typed = Arc::make_mut(typed);
        typed.prepare_for_update(old);

        let generation = old.meta().generation;
        typed.meta_mut().generation = generation;
        if S::HAS_GENERATION && typed.spec_differs(old) {
            typed.meta_mut().generation = Some(generation.unwrap_or(0) + 1);
        }
    }

    each!(object, typed => prepare(typed, old));
}

/// Resets `object` to `old`, keeping only the submitted status, labels, annotations and finalizers.
pub(super) fn keep_only_status(object: &mut Object, old: &Object) {
    if shares_spec(object, old) && object.meta() == old.meta() {
        return;
    }

    let mut result = status::replace(old, object);
    let from = object.meta();
    let to = result.meta_mut();
    // Source: `deploymentStatusStrategy.PrepareForUpdate`.
    if old.kind() != Kind::Deployment {
        to.labels.clone_from(&from.labels);
    }
    to.annotations.clone_from(&from.annotations);
    to.finalizers.clone_from(&from.finalizers);

    *object = result;
}

/// `old` with the status of `sent`; conditions are merged by type.
pub(super) fn with_status_of(old: &Object, sent: &Object) -> Object {
    status::merge(old, sent)
}

/// Validates a new object; fails with 422.
pub(super) fn validate(object: &Object, store: &Store<Stored>) -> Result<(), Box<Status>> {
    fn name_rule<S: Strategy>(_typed: &Arc<S>) -> metadata::NameRule {
        S::validate_name
    }

    let mut errors = Errors::default();
    devices::validate_admin_access(object, store, &mut errors);
    metadata::validate(object, each!(object, typed => name_rule(typed)), &mut errors);
    each!(object, typed => typed.validate(&mut errors));
    each!(object, typed => typed.validate_create(&mut errors));
    into_result(errors, object)
}

/// Validates an update; fails with 422.
pub(super) fn validate_update(
    object: &Object,
    old: &Object,
    warnings: &mut Vec<Arc<str>>,
) -> Result<(), Box<Status>> {
    fn check<S: Strategy>(typed: &Arc<S>, old: &Object, errors: &mut Errors) {
        let old = S::of(old);
        if !S::VALIDATES_UPDATE_FIRST {
            typed.validate(errors);
        }
        if let Some(old) = old {
            typed.validate_update(old, errors);
        }
        if S::VALIDATES_UPDATE_FIRST {
            typed.validate(errors);
        }
    }

    let mut errors = Errors::default();
    metadata::validate_update(object.meta(), old.meta(), &mut errors);
    metadata::validate_finalizer_domains(object, &mut errors);
    each!(object, typed => check(typed, old, &mut errors));

    warnings.extend(errors.take_tolerated());
    into_result(errors, object)
}

/// Validates a status update; fails with 422.
pub(super) fn validate_status_update(
    object: &Object,
    old: &Object,
    warnings: &mut Vec<Arc<str>>,
) -> Result<(), Box<Status>> {
    let mut errors = Errors::default();
    metadata::validate_update(object.meta(), old.meta(), &mut errors);
    status_validation::validate(object, old, &mut errors);

    warnings.extend(errors.take_tolerated());
    into_result(errors, object)
}

fn into_result(errors: Errors, object: &Object) -> Result<(), Box<Status>> {
    if errors.is_empty() {
        return Ok(());
    }

    Err(Box::new(errors.into_status(object.kind(), display_name(object.meta()))))
}

/// Whether an update of this kind must specify a resourceVersion.
pub(super) fn update_needs_revision(object: &Object) -> bool {
    fn needs<S: Strategy>(_typed: &Arc<S>) -> bool {
        S::UPDATE_NEEDS_REVISION
    }
    each!(object, typed => needs(typed))
}

/// Whether two objects with the same resourceVersion are equal.
pub(super) fn same_content(one: &Object, other: &Object) -> bool {
    if one.same(other) {
        return true;
    }
    match (one, other) {
        (Object::Pod(one), Object::Pod(other)) => pod::same_content(one, other),
        // These usually differ in their last field, which `==` would reach last.
        (Object::Deployment(one), Object::Deployment(other)) if one.status != other.status => false,
        (Object::ReplicaSet(one), Object::ReplicaSet(other)) if one.status != other.status => false,
        (Object::Lease(one), Object::Lease(other)) if one.spec != other.spec => false,
        _ => one == other,
    }
}
