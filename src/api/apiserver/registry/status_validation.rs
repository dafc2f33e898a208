//! Validation of status updates, mainly for negative and inconsistent counts.
//!
//! Source: `Validate…Status` and `Validate…StatusUpdate` of
//! `pkg/apis/{core,apps,batch,autoscaling,policy}/validation`. Status reports of podlab's own
//! components are not validated.

use std::net::IpAddr;

use podlab_model::apps::{DaemonSetStatus, DeploymentStatus, StatefulSetStatus};
use podlab_model::batch::{Job, JobStatus};
use podlab_model::core::{Namespace, Node, Service};
use podlab_model::metav1::Condition;
use podlab_model::{Meta, Object, Pod, names, zero_value};

use super::{custom_resource, devices};
use crate::field_errors::Errors;
use crate::field_path::Path;

const INVALID_REASON: &str = "a condition reason must start with alphabetic character, optionally \
    followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric \
    character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or \
    'ReasonA:ReasonB', regex used for validation is '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')";

/// Field name and value.
type Count = (&'static str, i64);

pub(super) fn validate(object: &Object, old: &Object, errors: &mut Errors) {
    match (object, old) {
        (Object::Custom(new), Object::Custom(old)) => {
            custom_resource::validate_status(new, old, errors)
        }
        (Object::Pod(new), Object::Pod(old)) => validate_pod(new, old, errors),
        (Object::Job(new), Object::Job(old)) => validate_job(new, old, errors),
        (Object::ResourceClaim(new), Object::ResourceClaim(old)) => {
            devices::validate_status(new, old, errors)
        }
        (Object::CertificateSigningRequest(new), Object::CertificateSigningRequest(old)) => {
            super::certificate_signing_request::validate_status(new, old, errors)
        }
        (Object::Namespace(new), _) => validate_namespace(new, errors),
        (Object::Service(new), _) => validate_service(new, errors),
        (Object::Node(new), _) => validate_node(new, errors),
        (Object::Deployment(new), _) => {
            let Some(status) = &new.status else { return };
            validate_deployment(status, errors);
        }
        (Object::StatefulSet(new), _) => {
            let Some(status) = &new.status else { return };
            validate_stateful_set(status, errors);
        }
        (Object::DaemonSet(new), _) => {
            let Some(status) = &new.status else { return };
            validate_daemon_set(status, errors);
        }
        (Object::ReplicaSet(new), _) => {
            let Some(status) = &new.status else { return };
            let parts =
                [status.fully_labeled_replicas, status.ready_replicas, status.available_replicas];
            validate_replica_counts(status.replicas, parts, status.observed_generation, errors);
        }
        (Object::ReplicationController(new), _) => {
            let Some(status) = &new.status else { return };
            let parts =
                [status.fully_labeled_replicas, status.ready_replicas, status.available_replicas];
            validate_replica_counts(status.replicas, parts, status.observed_generation, errors);
        }
        (Object::HorizontalPodAutoscaler(new), _) => {
            let Some(status) = &new.status else { return };
            let current = or_zero(status.current_replicas);
            validate_non_negative(
                &[
                    ("currentReplicas", current),
                    ("desiredReplicas", status.desired_replicas.into()),
                ],
                errors,
            );
        }
        (Object::ValidatingAdmissionPolicy(new), _) => {
            let Some(status) = &new.status else { return };
            validate_conditions(status.conditions.as_deref().unwrap_or_default(), errors);
        }
        (Object::PodDisruptionBudget(new), _) => {
            let Some(status) = &new.status else { return };
            validate_conditions(status.conditions.as_deref().unwrap_or_default(), errors);
            let counts = [
                ("disruptionsAllowed", or_zero(status.disruptions_allowed)),
                ("currentHealthy", or_zero(status.current_healthy)),
                ("desiredHealthy", or_zero(status.desired_healthy)),
                ("expectedPods", or_zero(status.expected_pods)),
            ];
            validate_non_negative(&counts, errors);
        }
        _ => {}
    }
}

fn validate_conditions(conditions: &[Condition], errors: &mut Errors) {
    validate_conditions_at(conditions, Path::new("status.conditions"), errors);
}

/// Source: `ValidateConditions` in `apimachinery/pkg/apis/meta/v1/validation`.
pub(super) fn validate_conditions_at(
    conditions: &[Condition],
    list: Path<'_>,
    errors: &mut Errors,
) {
    for (index, condition) in conditions.iter().enumerate() {
        let field = list.index(index);
        let type_ = condition.type_.as_str();
        if conditions[..index].iter().any(|earlier| earlier.type_ == type_) {
            errors.duplicate(field.child("type"), type_);
        }
        errors.all_invalid(field.child("type"), type_, names::label_key(type_));
        errors.one_of(
            field.child("status"),
            Some(&condition.status),
            &["False", "True", "Unknown"],
        );

        if let Some(generation) = condition.observed_generation.filter(|number| *number < 0) {
            let detail = "must be greater than or equal to zero";
            errors.invalid(field.child("observedGeneration"), generation, detail);
        }
        if serde_json::json!(condition.last_transition_time) == zero_value::TIME {
            errors.required(field.child("lastTransitionTime"), "");
        }

        match condition.reason.as_str() {
            "" => errors.required(field.child("reason"), ""),
            reason if is_reason(reason) => {}
            reason => errors.invalid(field.child("reason"), reason, INVALID_REASON),
        }
    }
}

fn is_reason(text: &str) -> bool {
    text.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && !text.ends_with([',', ':'])
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || "_,:".contains(letter))
}

fn or_zero(number: Option<i32>) -> i64 {
    number.unwrap_or(0).into()
}

fn validate_non_negative(counts: &[Count], errors: &mut Errors) {
    for (field, count) in counts.iter().filter(|(_, count)| *count < 0) {
        errors.invalid(
            format_args!("status.{field}"),
            *count,
            "must be greater than or equal to 0",
        );
    }
}

fn validate_at_most_replicas(counts: &[Count], replicas: i64, errors: &mut Errors) {
    for (field, count) in counts.iter().filter(|(_, count)| *count > replicas) {
        errors.invalid(
            format_args!("status.{field}"),
            *count,
            "cannot be greater than status.replicas",
        );
    }
}

/// `ready_field` is the name of the ready count in the error message.
fn validate_at_most_ready(available: i64, ready: i64, ready_field: &str, errors: &mut Errors) {
    if available > ready {
        errors.invalid(
            "status.availableReplicas",
            available,
            format_args!("cannot be greater than {ready_field}"),
        );
    }
}

fn validate_deployment(status: &DeploymentStatus, errors: &mut Errors) {
    let replicas = or_zero(status.replicas);
    let ready = or_zero(status.ready_replicas);
    let available = or_zero(status.available_replicas);
    let parts = [
        ("updatedReplicas", or_zero(status.updated_replicas)),
        ("readyReplicas", ready),
        ("availableReplicas", available),
    ];

    validate_non_negative(
        &[("observedGeneration", status.observed_generation.unwrap_or(0)), ("replicas", replicas)],
        errors,
    );
    validate_non_negative(&parts, errors);
    let others = [
        ("unavailableReplicas", or_zero(status.unavailable_replicas)),
        ("terminatingReplicas", or_zero(status.terminating_replicas)),
        ("collisionCount", or_zero(status.collision_count)),
    ];
    validate_non_negative(&others, errors);

    validate_at_most_replicas(&parts, replicas, errors);
    // A Pod is available only after it has been ready for `minReadySeconds`.
    validate_at_most_ready(available, ready, "readyReplicas", errors);
}

/// For ReplicaSets and ReplicationControllers. `parts` holds the fully labeled, ready and available
/// counts.
fn validate_replica_counts(
    all: i32,
    parts: [Option<i32>; 3],
    generation: Option<i64>,
    errors: &mut Errors,
) {
    let [labelled, ready, available] = parts.map(or_zero);
    let parts = [
        ("fullyLabeledReplicas", labelled),
        ("readyReplicas", ready),
        ("availableReplicas", available),
    ];

    validate_non_negative(&[("replicas", all.into())], errors);
    validate_non_negative(&parts, errors);
    validate_non_negative(&[("observedGeneration", generation.unwrap_or(0))], errors);
    validate_at_most_replicas(&parts, all.into(), errors);
    validate_at_most_ready(available, ready, "readyReplicas", errors);
}

fn validate_stateful_set(status: &StatefulSetStatus, errors: &mut Errors) {
    let ready = or_zero(status.ready_replicas);
    let available = or_zero(status.available_replicas);
    let parts = [
        ("readyReplicas", ready),
        ("currentReplicas", or_zero(status.current_replicas)),
        ("updatedReplicas", or_zero(status.updated_replicas)),
        ("availableReplicas", available),
    ];

    validate_non_negative(&[("replicas", status.replicas.into())], errors);
    validate_non_negative(&parts, errors);
    let others = [
        ("observedGeneration", status.observed_generation.unwrap_or(0)),
        ("collisionCount", or_zero(status.collision_count)),
    ];
    validate_non_negative(&others, errors);

    validate_at_most_replicas(&parts, status.replicas.into(), errors);
    validate_at_most_ready(available, ready, "status.readyReplicas", errors);
}

fn validate_daemon_set(status: &DaemonSetStatus, errors: &mut Errors) {
    let counts = [
        ("currentNumberScheduled", status.current_number_scheduled.into()),
        ("numberMisscheduled", status.number_misscheduled.into()),
        ("desiredNumberScheduled", status.desired_number_scheduled.into()),
        ("numberReady", status.number_ready.into()),
        ("observedGeneration", status.observed_generation.unwrap_or(0)),
        ("updatedNumberScheduled", or_zero(status.updated_number_scheduled)),
        ("numberAvailable", or_zero(status.number_available)),
        ("numberUnavailable", or_zero(status.number_unavailable)),
        ("collisionCount", or_zero(status.collision_count)),
    ];
    validate_non_negative(&counts, errors);
}

/// Source: `validateJobStatus`, `ValidateJobUpdateStatus` (only the rules on counts and
/// completion).
fn validate_job(new: &Job, old: &Job, errors: &mut Errors) {
    let status = new.status.clone().unwrap_or_default();
    let before = old.status.clone().unwrap_or_default();
    let active = or_zero(status.active);
    let ready = or_zero(status.ready);
    let succeeded = or_zero(status.succeeded);
    let failed = or_zero(status.failed);

    let counts = [
        ("active", active),
        ("succeeded", succeeded),
        ("failed", failed),
        ("terminating", or_zero(status.terminating)),
    ];
    validate_non_negative(&counts, errors);
    validate_non_negative(&[("ready", ready)], errors);
    if ready > active {
        errors.invalid("status.ready", ready, "cannot set more ready pods than active");
    }

    let completed = status.completion_time.as_ref();
    let is_complete = has_condition(&status, "Complete");
    if is_complete && completed.is_none() {
        errors.required("status.completionTime", "completionTime is required for Complete jobs");
    }

    // The interim condition comes first; the final one only once the Pods are gone.
    for (end, before) in [("Complete", "SuccessCriteriaMet"), ("Failed", "FailureTarget")] {
        if has_condition(&status, end) && !has_condition(&status, before) {
            let detail =
                format!("cannot set {end}=True condition without the {before}=true condition");
            errors.invalid_without_value("status.conditions", &detail);
        }
    }

    if active > 0 && (is_complete || has_condition(&status, "Failed")) {
        errors.invalid("status.active", active, "active>0 is invalid for finished job");
    }

    if let Some(time) = completed {
        let reported = serde_json::json!(time);
        if !is_complete {
            let detail = "cannot set completionTime when there is no Complete=True condition";
            errors.invalid("status.completionTime", reported.clone(), detail);
        }
        if status.start_time.as_ref().is_some_and(|start| time.0 < start.0) {
            errors.invalid(
                "status.completionTime",
                reported,
                "must be equal to or after `startTime`",
            );
        }
    }

    // Scaling down an elastic Indexed Job may decrease `succeeded`.
    let shrinks = new.spec.as_ref().is_some_and(|spec| {
        spec.completion_mode.as_deref() == Some("Indexed") && spec.completions == spec.parallelism
    });
    let counters = [
        ("failed", failed, before.failed, false),
        ("succeeded", succeeded, before.succeeded, shrinks),
    ];
    for (field, count, before, may_decrease) in counters {
        if count < or_zero(before) && !may_decrease {
            errors.invalid(
                format_args!("status.{field}"),
                count,
                format_args!("cannot decrease the {field} counter"),
            );
        }
    }
}

fn has_condition(status: &JobStatus, type_: &str) -> bool {
    let mut conditions = status.conditions.iter().flatten();
    conditions.any(|condition| condition.type_ == type_ && condition.status == "True")
}

/// The QoS class is fixed when a Pod is created.
fn validate_pod(new: &Pod, old: &Pod, errors: &mut Errors) {
    if new.status.qos_class() != old.status.qos_class() {
        let class = new.status.qos_class().unwrap_or_default();
        errors.invalid("status.qosClass", class, "field is immutable");
    }
}

/// The phase has to agree with the deletion timestamp.
fn validate_namespace(namespace: &Namespace, errors: &mut Errors) {
    let phase =
        namespace.status.as_ref().and_then(|status| status.phase.as_deref()).unwrap_or_default();
    let (expected, is) = if namespace.metadata.is_terminating() {
        ("Terminating", "is not")
    } else {
        ("Active", "is")
    };
    if phase != expected {
        let detail = format!("may only be '{expected}' if `deletionTimestamp` {is} empty");
        // The capital letter is upstream's.
        errors.invalid("status.Phase", phase, detail);
    }
}

/// Source: `ValidateLoadBalancerStatus`.
fn validate_service(service: &Service, errors: &mut Errors) {
    const FIELD: &str = "status.loadBalancer.ingress";
    let balancer = service.status.as_ref().and_then(|status| status.load_balancer.as_ref());
    let ingress = balancer.and_then(|balancer| balancer.ingress.as_deref()).unwrap_or_default();
    let kind = service.spec.as_ref().and_then(|spec| spec.type_.as_deref());
    if !ingress.is_empty() && kind != Some("LoadBalancer") {
        return errors.forbidden(FIELD, "may only be used when `spec.type` is 'LoadBalancer'");
    }

    for (index, one) in ingress.iter().enumerate() {
        if let Some(ip) =
            one.ip.as_deref().filter(|ip| !ip.is_empty() && ip.parse::<IpAddr>().is_err())
        {
            let detail = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
            errors.invalid(format_args!("{FIELD}[{index}].ip"), ip, detail);
        }
        if let Some(name) = one.hostname.as_deref().filter(|name| !name.is_empty()) {
            let field = format!("{FIELD}[{index}].hostname");
            if name.parse::<IpAddr>().is_ok() {
                errors.invalid(&field, name, "must be a DNS name, not an IP address");
            }
            errors.all_invalid(field, name, names::dns1123_subdomain(name));
        }
    }
}

fn validate_node(node: &Node, errors: &mut Errors) {
    let capacity = node.status.as_ref().and_then(|status| status.capacity.as_ref());
    for (resource, amount) in
        capacity.into_iter().flatten().filter(|(_, amount)| amount.0.starts_with('-'))
    {
        let field = format!("status.capacity.{resource}");
        errors.invalid(field, amount.0.as_str(), "must be greater than or equal to 0");
    }
}
