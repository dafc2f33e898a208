//! Cleans manifests that were pasted from `kubectl get -o yaml`.

use podlab_model::well_known;
use serde_json::Value;

/// What the other cluster has filled in: the kind (empty for all), the parent, and its fields.
const ASSIGNED: &[(&str, &str, &[&str])] = &[
    ("", "", &["status"]),
    (
        "",
        "/metadata",
        &["resourceVersion", "uid", "creationTimestamp", "generation", "managedFields", "selfLink"],
    ),
    // The garbage collector would delete an object whose owner has another UID here.
    ("", "/metadata", &["ownerReferences"]),
    ("Deployment", "/metadata/annotations", &[well_known::REVISION_ANNOTATION]),
    ("Pod", "/spec", &["nodeName", "ephemeralContainers"]),
    ("Pod", "/metadata/annotations", &[well_known::MIRROR_POD_ANNOTATION]),
    ("Service", "/spec", &["clusterIP", "clusterIPs"]),
    ("PersistentVolume", "/spec/claimRef", &["uid", "resourceVersion"]),
    ("PersistentVolumeClaim", "/spec", &["volumeName"]),
    (
        "PersistentVolumeClaim",
        "/metadata/annotations",
        &[
            well_known::BIND_COMPLETED_ANNOTATION,
            well_known::BOUND_BY_CONTROLLER_ANNOTATION,
            well_known::SELECTED_NODE_ANNOTATION,
        ],
    ),
    ("Job", "/spec", &["selector", "manualSelector"]),
    (
        "Job",
        "/spec/template/metadata/labels",
        &[well_known::LEGACY_JOB_CONTROLLER_UID_LABEL, well_known::JOB_CONTROLLER_UID_LABEL],
    ),
];

/// Only an object with a `resourceVersion` is changed: nobody writes one by hand.
pub(super) fn clean(object: &mut Value) {
    if object["metadata"]["resourceVersion"].as_str().is_none_or(str::is_empty) {
        return;
    }

    for (kind, parent, assigned) in ASSIGNED {
        if (kind.is_empty() || object["kind"] == *kind)
            && let Some(Value::Object(fields)) = object.pointer_mut(parent)
        {
            // `clusterIP: None` is the author's choice.
            fields.retain(|name, value| !assigned.contains(&name.as_str()) || value == "None");
        }
    }
}
