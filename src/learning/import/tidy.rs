//! Makes objects short: without what the other cluster has assigned, and without defaults.

use serde_json::{Value, json};

use podlab_machine::image::Reference;

use crate::json::{self, text};

/// Beginnings of the annotations that controllers write.
const ASSIGNED_ANNOTATIONS: [&str; 9] = [
    "deployment.kubernetes.io/",
    "deprecated.daemonset.",
    "pv.kubernetes.io/",
    "volume.kubernetes.io/",
    "volume.beta.kubernetes.io/storage-provisioner",
    "autoscaling.alpha.kubernetes.io/",
    "endpoints.kubernetes.io/",
    "batch.kubernetes.io/",
    "cloud.google.com/neg-status",
];
/// The labels that controllers give their Pods.
pub(crate) const ASSIGNED_LABELS: [&str; 10] = [
    "pod-template-hash",
    "pod-template-generation",
    "controller-revision-hash",
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
    "controller-uid",
    "job-name",
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-name",
    "kubernetes.io/metadata.name",
];

/// By the path of a mapping: fields with their defaults, as JSON.
type Defaults = &'static [(&'static str, &'static str)];

const POD_DEFAULTS: Defaults = &[
    ("", r#"{"dnsPolicy": "ClusterFirst", "restartPolicy": "Always", "securityContext": {}}"#),
    ("", r#"{"schedulerName": "default-scheduler", "terminationGracePeriodSeconds": 30}"#),
    ("", r#"{"enableServiceLinks": true, "serviceAccountName": "default"}"#),
    ("volumes/*/*", r#"{"defaultMode": 420}"#),
];
const CONTAINER_DEFAULTS: Defaults = &[
    ("", r#"{"terminationMessagePath": "/dev/termination-log", "resources": {}}"#),
    ("", r#"{"terminationMessagePolicy": "File"}"#),
    ("ports/*", r#"{"protocol": "TCP"}"#),
    ("env/*/valueFrom/fieldRef", r#"{"apiVersion": "v1"}"#),
    (
        "*",
        r#"{"failureThreshold": 3, "periodSeconds": 10, "successThreshold": 1, "timeoutSeconds": 1}"#,
    ),
    ("*/httpGet", r#"{"scheme": "HTTP"}"#),
];
const SPEC_DEFAULTS: Defaults = &[
    ("spec", r#"{"revisionHistoryLimit": 10, "progressDeadlineSeconds": 600}"#),
    (
        "spec",
        r#"{"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"}}}"#,
    ),
    (
        "spec",
        r#"{"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}"#,
    ),
    ("spec", r#"{"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}}"#),
    (
        "spec",
        r#"{"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"}}"#,
    ),
    ("spec", r#"{"podManagementPolicy": "OrderedReady", "volumeMode": "Filesystem"}"#),
    ("spec", r#"{"suspend": false, "completionMode": "NonIndexed", "manualSelector": false}"#),
    (
        "spec",
        r#"{"type": "ClusterIP", "sessionAffinity": "None", "internalTrafficPolicy": "Cluster"}"#,
    ),
    ("spec/ports/*", r#"{"protocol": "TCP"}"#),
    ("spec/volumeClaimTemplates/*/spec", r#"{"volumeMode": "Filesystem"}"#),
];

fn remove_defaults(value: &mut Value, defaults: Defaults) {
    for (path, fields) in defaults {
        let fields: Value = serde_json::from_str(fields).expect("the tables are JSON");
        json::retain(value, path, &|name, value| fields[name] != *value);
    }
}

/// Any object. It keeps its controller, without a UID, and loses its status.
pub(crate) fn object(original: &Value) -> Value {
    let mut object = original.clone();
    json::remove(&mut object, "", &["status"]);
    metadata(&mut object, &["name", "namespace", "labels", "annotations"]);

    let mut owners = json::items(&original["metadata"]["ownerReferences"]).iter();
    if let Some(owner) = owners.find(|owner| owner["controller"] == true) {
        let reference = json!({"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["name"]});
        object["metadata"]["ownerReferences"] = json!([reference]);
    }

    if crate::dump::built_in_kind(original).is_some() {
        remove_defaults(&mut object, SPEC_DEFAULTS);
    }
    object
}

fn metadata(object: &mut Value, kept: &[&str]) {
    let is_assigned = |name: &str| ASSIGNED_ANNOTATIONS.iter().any(|start| name.starts_with(start));
    json::retain(object, "metadata", &|name, _| kept.contains(&name));
    json::retain(object, "metadata/annotations", &|name, _| !is_assigned(name));
    json::remove(object, "metadata/labels", &ASSIGNED_LABELS);
    json::remove_empty(object, "metadata");
}

/// A Pod template, without what only the other cluster's nodes can give.
pub(crate) fn template(mut template: Value) -> Value {
    json::retain(&mut template, "", &|name, _| matches!(name, "metadata" | "spec"));
    metadata(&mut template, &["labels", "annotations"]);
    json::remove_empty(&mut template, "");

    json::visit(&mut template, "spec", &mut |spec| {
        if let Some(account) =
            spec.get("serviceAccount").filter(|_| spec["serviceAccountName"].is_null())
        {
            spec["serviceAccountName"] = account.clone();
        }

        // The controllers and schedulers of a cloud do not run here.
        json::remove(spec, "", &["serviceAccount", "resourceClaims", "readinessGates"]);
        if text(&spec["schedulerName"]).starts_with("gke.io/") {
            json::remove(spec, "", &["schedulerName"]);
        }
        remove_defaults(spec, POD_DEFAULTS);

        json::visit(spec, "initContainers/*", &mut container);
        json::visit(spec, "containers/*", &mut container);
        json::visit(spec, "volumes/*", &mut volume);
        json::remove_empty(spec, "");
    });
    template
}

fn container(container: &mut Value) {
    json::remove(container, "resources", &["claims"]);
    remove_defaults(container, CONTAINER_DEFAULTS);

    let reference = Reference::parse(text(&container["image"]));
    let is_latest = reference.is_ok_and(|it| it.tag.as_deref() == Some("latest"));
    if container["imagePullPolicy"] == if is_latest { "Always" } else { "IfNotPresent" } {
        json::remove(container, "", &["imagePullPolicy"]);
    }
    json::remove_empty(container, "");
}

fn volume(volume: &mut Value) {
    // With a type, the path would have to exist on the simulated node.
    json::remove(volume, "hostPath", &["type"]);
    if volume.get("csi").is_some() {
        *volume = json!({"name": volume["name"], "emptyDir": {}});
    }
}

/// The template that a Pod was made from, as far as the Pod tells.
pub(crate) fn template_of_pod(pod: &Value) -> Value {
    let mut pod = pod.clone();
    let assigned = ["nodeName", "priority", "preemptionPolicy", "overhead", "ephemeralContainers"];
    json::remove(&mut pod, "spec", &assigned);
    json::remove(
        &mut pod,
        "metadata/labels",
        &["topology.kubernetes.io/zone", "topology.kubernetes.io/region"],
    );

    let is_own = |it: &Value| !text(&it["name"]).starts_with("kube-api-access-");
    for path in
        ["spec/volumes", "spec/containers/*/volumeMounts", "spec/initContainers/*/volumeMounts"]
    {
        json::retain_items(&mut pod, path, &is_own);
    }

    json::retain_items(&mut pod, "spec/tolerations", &|toleration| {
        let is_usual = text(&toleration["key"]).starts_with("node.kubernetes.io/");
        !(is_usual && toleration["tolerationSeconds"] == 300)
    });
    template(pod)
}
