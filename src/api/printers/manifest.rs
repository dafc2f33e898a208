//! Objects as `-o yaml` and `-o json` print them, with Go's handling of empty fields.
//!
//! The wire types drop what is absent; Go's structs write an empty one (`resources: {}`), a null
//! time, an empty text. Which ones they are is read from the `json:` tags of `k8s.io/api` v0.36.

use serde_json::{Map, Value, json};

use podlab_model::{Kind, Object, zero_value};

/// An object as the API server writes it, without managed fields (`--show-managed-fields=false`).
#[must_use]
pub fn value(object: &Object) -> Value {
    let mut value = with_managed_fields(object);
    if let Some(meta) = value.get_mut("metadata").and_then(Value::as_object_mut) {
        meta.remove("managedFields");
    }
    value
}

/// An object as the API server writes it, with the managed fields that it carries.
#[must_use]
pub fn with_managed_fields(object: &Object) -> Value {
    let mut value = object.to_value();
    complete(object.kind(), &mut value);
    value
}

/// Several objects as one: `kind: List`.
#[must_use]
pub fn list(items: Vec<Value>) -> Value {
    json!({"apiVersion": "v1", "kind": "List", "metadata": {"resourceVersion": ""}, "items": items})
}

/// Adds the empty fields that Go always serializes for `kind`, and removes the zeros that it omits.
pub fn complete(kind: Kind, value: &mut Value) {
    ensure_struct(value, "metadata");
    if !matches!(kind, Kind::Custom(_)) {
        null_zero_times(value);
    }

    match kind {
        Kind::Pod => {
            ensure_struct(value, "status");
            complete_pod_spec(&mut value["spec"]);
            complete_pod_status(&mut value["status"]);
        }
        Kind::Deployment => {
            ensure_struct(value, "status");
            ensure_struct(&mut value["spec"], "strategy");
            complete_template(value);
            let counts = [
                "replicas",
                "updatedReplicas",
                "readyReplicas",
                "availableReplicas",
                "unavailableReplicas",
            ];
            omit_zeros(&mut value["status"], &counts);
        }
        Kind::ReplicaSet => {
            ensure_struct(value, "status");
            ensure_field(&mut value["status"], "replicas", json!(0));
            complete_template(value);
            omit_zeros(
                &mut value["status"],
                &["fullyLabeledReplicas", "readyReplicas", "availableReplicas"],
            );
        }
        Kind::Service => {
            ensure_struct(value, "spec");
            ensure_struct(value, "status");
            ensure_struct(&mut value["status"], "loadBalancer");
            if let Some(ports) = value["spec"].get_mut("ports") {
                for_each_item(ports, |port| ensure_field(port, "targetPort", json!(0)));
            }
        }
        Kind::Namespace | Kind::ResourceQuota | Kind::PersistentVolume | Kind::Node => {
            ensure_struct(value, "spec");
            ensure_struct(value, "status");
        }
        Kind::PersistentVolumeClaim => {
            ensure_struct(value, "spec");
            ensure_struct(value, "status");
            ensure_struct(&mut value["spec"], "resources");
        }
        Kind::Event => {
            for time in ["eventTime", "firstTimestamp", "lastTimestamp"] {
                ensure_field(value, time, Value::Null);
            }
            ensure_struct(value, "source");
            ensure_field(value, "reportingComponent", json!(""));
            ensure_field(value, "reportingInstance", json!(""));
        }
        Kind::EndpointSlice => {
            ensure_field(value, "endpoints", Value::Null);
            ensure_field(value, "ports", Value::Null);
            for_each_item(&mut value["endpoints"], |endpoint| {
                ensure_struct(endpoint, "conditions")
            });
        }
        Kind::Lease => ensure_struct(value, "spec"),
        other => complete_other_kinds(other, value),
    }
}

fn complete_other_kinds(kind: Kind, value: &mut Value) {
    match kind {
        Kind::StatefulSet => {
            ensure_struct(&mut value["spec"], "updateStrategy");
            complete_template(value);
            ensure_status_counts(value, &["availableReplicas", "replicas"]);
            let counts =
                ["currentReplicas", "readyReplicas", "updatedReplicas", "observedGeneration"];
            omit_zeros(&mut value["status"], &counts);
        }
        Kind::DaemonSet => {
            ensure_struct(&mut value["spec"], "updateStrategy");
            complete_template(value);
            ensure_status_counts(
                value,
                &[
                    "currentNumberScheduled",
                    "desiredNumberScheduled",
                    "numberMisscheduled",
                    "numberReady",
                ],
            );
            let counts = [
                "numberAvailable",
                "numberUnavailable",
                "updatedNumberScheduled",
                "observedGeneration",
            ];
            omit_zeros(&mut value["status"], &counts);
        }
        Kind::ReplicationController => {
            complete_template(value);
            ensure_status_counts(value, &["replicas"]);
            let counts = [
                "fullyLabeledReplicas",
                "readyReplicas",
                "availableReplicas",
                "observedGeneration",
            ];
            omit_zeros(&mut value["status"], &counts);
        }
        Kind::Job => {
            complete_template(value);
            ensure_struct(value, "status");
            omit_zeros(&mut value["status"], &["active", "succeeded", "failed"]);
        }
        Kind::CronJob => {
            ensure_struct(value, "spec");
            ensure_struct(&mut value["spec"], "jobTemplate");
            let job = &mut value["spec"]["jobTemplate"];
            ensure_struct(job, "metadata");
            ensure_struct(job, "spec");
            complete_template(job);
            ensure_struct(value, "status");
        }
        Kind::HorizontalPodAutoscaler => {
            ensure_struct(value, "status");
            ensure_field(&mut value["status"], "currentMetrics", Value::Null);
            ensure_field(&mut value["status"], "desiredReplicas", json!(0));
            omit_zeros(&mut value["status"], &["currentReplicas"]);
        }
        Kind::PodDisruptionBudget => {
            ensure_struct(value, "spec");
            ensure_status_counts(
                value,
                &["currentHealthy", "desiredHealthy", "disruptionsAllowed", "expectedPods"],
            );
            omit_zeros(&mut value["status"], &["observedGeneration"]);
        }
        Kind::Ingress => {
            ensure_struct(value, "status");
            ensure_struct(&mut value["status"], "loadBalancer");
        }
        Kind::NetworkPolicy => ensure_struct(&mut value["spec"], "podSelector"),
        Kind::Role | Kind::ClusterRole => ensure_field(value, "rules", Value::Null),
        Kind::VolumeAttachment => {
            ensure_struct(value, "status");
            ensure_field(&mut value["status"], "attached", json!(false));
        }
        Kind::PodTemplate => ensure_struct(value, "template"),
        Kind::CertificateSigningRequest
        | Kind::FlowSchema
        | Kind::PriorityLevelConfiguration
        | Kind::ResourceClaim
        | Kind::ServiceCIDR
        | Kind::ValidatingAdmissionPolicy
        | Kind::APIService => {
            ensure_struct(value, "spec");
            ensure_struct(value, "status");
        }
        _ => {}
    }
}

/// A condition that was sent without a time has Go's zero time.
fn null_zero_times(value: &mut Value) {
    let Some(conditions) = value.pointer_mut("/status/conditions") else { return };
    for_each_item(conditions, |condition| {
        if condition["lastTransitionTime"] == zero_value::TIME {
            condition["lastTransitionTime"] = Value::Null;
        }
    });
}

/// Numbers of the status that are written even when they are zero.
fn ensure_status_counts(value: &mut Value, names: &[&str]) {
    ensure_struct(value, "status");
    for name in names {
        ensure_field(&mut value["status"], name, json!(0));
    }
}

fn complete_template(value: &mut Value) {
    let spec = &mut value["spec"];
    ensure_struct(spec, "template");
    ensure_struct(&mut spec["template"], "metadata");
    ensure_field(&mut spec["template"], "spec", json!({"containers": null}));
    complete_pod_spec(&mut spec["template"]["spec"]);
}

fn complete_pod_spec(spec: &mut Value) {
    ensure_field(spec, "containers", Value::Null);
    for list in ["containers", "initContainers", "ephemeralContainers"] {
        // Indexing a missing key would create it.
        if spec.get(list).is_some() {
            for_each_item(&mut spec[list], |container| ensure_struct(container, "resources"));
        }
    }
}

fn complete_pod_status(status: &mut Value) {
    if status.get("conditions").is_some() {
        for_each_item(&mut status["conditions"], |condition| {
            ensure_field(condition, "lastProbeTime", Value::Null);
            ensure_field(condition, "lastTransitionTime", Value::Null);
        });
    }

    for list in ["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"] {
        if status.get(list).is_some() {
            for_each_item(&mut status[list], |container| {
                ensure_struct(container, "state");
                ensure_struct(container, "lastState");
            });
        }
    }
}

/// Go's `omitempty` does not omit an empty struct.
fn ensure_struct(value: &mut Value, field: &str) {
    ensure_field(value, field, Value::Object(Map::new()));
}

/// Adds `field` unless it is there. A missing parent, which indexing has left as null, is created.
fn ensure_field(value: &mut Value, field: &str, empty: Value) {
    if value.is_null() {
        *value = Value::Object(Map::new());
    }
    if let Some(fields) = value.as_object_mut() {
        fields.entry(field).or_insert(empty);
    }
}

fn for_each_item(list: &mut Value, change: impl Fn(&mut Value)) {
    for item in list.as_array_mut().into_iter().flatten() {
        change(item);
    }
}

/// Removes the numbers that `omitempty` leaves out.
fn omit_zeros(value: &mut Value, fields: &[&str]) {
    if let Some(object) = value.as_object_mut() {
        object.retain(|name, value| !fields.contains(&name.as_str()) || value.as_i64() != Some(0));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_go_always_writes_is_there() {
        let mut service =
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}});
        complete(Kind::Service, &mut service);
        assert_eq!(service["status"], json!({"loadBalancer": {}}));
        let mut deployment = json!({"spec": {"template": {"spec": {"containers": [{"name": "c"}]}}},
            "status": {"readyReplicas": 0, "terminatingReplicas": 0}});
        complete(Kind::Deployment, &mut deployment);
        assert_eq!(deployment["spec"]["template"]["spec"]["containers"][0]["resources"], json!({}));
        assert_eq!(deployment["status"], json!({"terminatingReplicas": 0}));
    }
}
