//! Cleans manifests that were pasted from `kubectl get -o yaml`.

use podlab_model::well_known;
use serde_json::Value;

/// Fields that the other cluster has filled in.
struct Assigned {
    /// `None` stands for every kind.
    kind: Option<&'static str>,
    /// The JSON pointer of the map that has them.
    parent: &'static str,
    fields: &'static [&'static str],
}

const ASSIGNED: &[Assigned] = &[
    Assigned { kind: None, parent: "", fields: &["status"] },
    Assigned {
        kind: None,
        parent: "/metadata",
        fields: &[
            "resourceVersion",
            "uid",
            "creationTimestamp",
            "generation",
            "managedFields",
            "selfLink",
        ],
    },
    // The garbage collector would delete an object whose owner has another UID here.
    Assigned { kind: None, parent: "/metadata", fields: &["ownerReferences"] },
    Assigned {
        kind: Some("Deployment"),
        parent: "/metadata/annotations",
        fields: &[well_known::REVISION_ANNOTATION],
    },
    Assigned { kind: Some("Pod"), parent: "/spec", fields: &["nodeName", "ephemeralContainers"] },
    Assigned {
        kind: Some("Pod"),
        parent: "/metadata/annotations",
        fields: &[well_known::MIRROR_POD_ANNOTATION],
    },
    Assigned { kind: Some("Service"), parent: "/spec", fields: &["clusterIP", "clusterIPs"] },
    Assigned {
        kind: Some("PersistentVolume"),
        parent: "/spec/claimRef",
        fields: &["uid", "resourceVersion"],
    },
    Assigned { kind: Some("PersistentVolumeClaim"), parent: "/spec", fields: &["volumeName"] },
    Assigned {
        kind: Some("PersistentVolumeClaim"),
        parent: "/metadata/annotations",
        fields: &[
            well_known::BIND_COMPLETED_ANNOTATION,
            well_known::BOUND_BY_CONTROLLER_ANNOTATION,
            well_known::SELECTED_NODE_ANNOTATION,
        ],
    },
    Assigned { kind: Some("Job"), parent: "/spec", fields: &["selector", "manualSelector"] },
    Assigned {
        kind: Some("Job"),
        parent: "/spec/template/metadata/labels",
        fields: &[
            well_known::LEGACY_JOB_CONTROLLER_UID_LABEL,
            well_known::JOB_CONTROLLER_UID_LABEL,
        ],
    },
];

/// Only an object with a `resourceVersion` is changed: nobody writes one by hand.
pub(super) fn clean(object: &mut Value) {
    if object["metadata"]["resourceVersion"].as_str().is_none_or(str::is_empty) {
        return;
    }

    for Assigned { kind, parent, fields } in ASSIGNED {
        if kind.is_none_or(|kind| object["kind"] == kind)
            && let Some(Value::Object(map)) = object.pointer_mut(parent)
        {
            // `clusterIP: None` is the author's choice.
            map.retain(|name, value| !fields.contains(&name.as_str()) || value == "None");
        }
    }
}
