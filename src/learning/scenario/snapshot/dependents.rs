//! Makes the ReplicaSets, ControllerRevisions and Pods of a snapshot's workload, as its controller
//! would have made them.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use podlab_controllers::controller_history::{HASH_LABEL, REVISION_LABEL};
use podlab_model::well_known::{POD_TEMPLATE_HASH_LABEL, REVISION_ANNOTATION};
use podlab_model::{core::PodTemplateSpec, from_value};

use super::{PodState, Revision, SavedPod, Workload, changes};

const CHANGE_CAUSE: &str = "kubernetes.io/change-cause";
/// Source: `AddOrUpdateDaemonPodTolerations` in `pkg/controller/daemon/util`.
const DAEMON_TOLERATIONS: [(&str, &str); 6] = [
    ("node.kubernetes.io/not-ready", "NoExecute"),
    ("node.kubernetes.io/unreachable", "NoExecute"),
    ("node.kubernetes.io/disk-pressure", "NoSchedule"),
    ("node.kubernetes.io/memory-pressure", "NoSchedule"),
    ("node.kubernetes.io/pid-pressure", "NoSchedule"),
    ("node.kubernetes.io/unschedulable", "NoSchedule"),
];

/// The Pod template of a workload; a Pod is its own.
#[must_use]
pub fn template_of(object: &Value) -> Value {
    match object["kind"].as_str() {
        Some("Pod") => json!({"metadata": object["metadata"], "spec": object["spec"]}),
        Some("CronJob") => object["spec"]["jobTemplate"]["spec"]["template"].clone(),
        _ => object["spec"]["template"].clone(),
    }
}

/// The result has the types of a template, so that fields can be set in it.
fn changed(mut template: Value, changes: &BTreeMap<String, Value>) -> Result<Value, String> {
    changes::apply(&mut template, changes)?;
    let typed: PodTemplateSpec = from_value(template).map_err(|error| error.to_string())?;
    Ok(json!(typed))
}

fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(items) => items.push(item),
        _ => *list = json!([item]),
    }
}

impl Workload {
    pub(super) fn revision_name(&self, revision: &Revision) -> String {
        format!("{}-{}", self.name(), revision.hash)
    }

    pub(super) fn template(&self, revision: Option<&Revision>) -> Result<Value, String> {
        let unchanged = BTreeMap::new();
        changed(template_of(&self.object), revision.map_or(&unchanged, |it| &it.changes))
    }

    pub(super) fn replica_set(&self, revision: &Revision) -> Result<Value, String> {
        let mut template = self.template(Some(revision))?;
        template["metadata"]["labels"][POD_TEMPLATE_HASH_LABEL] = json!(revision.hash);

        let selector = &self.object["spec"]["selector"];
        let mut labels = selector["matchLabels"].as_object().cloned().unwrap_or_default();
        labels.insert(POD_TEMPLATE_HASH_LABEL.to_owned(), json!(revision.hash));

        let mut metadata = self.revision_metadata(revision, &template);
        metadata["annotations"][REVISION_ANNOTATION] = json!(revision.number.to_string());

        let spec = json!({
            "replicas": revision.replicas,
            "minReadySeconds": self.object["spec"]["minReadySeconds"],
            "selector": {"matchLabels": labels, "matchExpressions": selector["matchExpressions"]},
            "template": template,
        });
        Ok(
            json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": metadata, "spec": spec}),
        )
    }

    /// `template` has its defaults: only then does the controller know it for its own.
    pub(super) fn controller_revision(
        &self,
        revision: &Revision,
        template: &PodTemplateSpec,
    ) -> Value {
        let label = if self.kind() == "DaemonSet" { REVISION_LABEL } else { HASH_LABEL };
        let mut metadata = self.revision_metadata(revision, &json!(template));
        metadata["labels"][label] = json!(revision.hash);

        json!({
            "apiVersion": "apps/v1",
            "kind": "ControllerRevision",
            "metadata": metadata,
            "revision": revision.number,
            "data": podlab_controllers::controller_history::data(template),
        })
    }

    fn revision_metadata(&self, revision: &Revision, template: &Value) -> Value {
        let mut metadata = json!({
            "name": self.revision_name(revision),
            "namespace": self.namespace(),
            "labels": template["metadata"]["labels"],
        });
        if let Some(cause) = &revision.cause {
            metadata["annotations"][CHANGE_CAUSE] = json!(cause);
        }
        metadata
    }

    /// The Pod without its node and its owner.
    pub(super) fn pod(
        &self,
        template: Value,
        revision: Option<&Revision>,
        saved: &SavedPod,
    ) -> Result<Value, String> {
        let mut pod = changed(template, &saved.changes)?;
        pod["apiVersion"] = json!("v1");
        pod["kind"] = json!("Pod");
        pod["metadata"]["name"] = json!(saved.name);
        pod["metadata"]["namespace"] = json!(self.namespace());

        match (self.kind(), revision) {
            ("Deployment", Some(revision)) => {
                pod["metadata"]["labels"][POD_TEMPLATE_HASH_LABEL] = json!(revision.hash);
            }
            ("DaemonSet", Some(revision)) => {
                pod["metadata"]["labels"][REVISION_LABEL] = json!(revision.hash);
                for (key, effect) in DAEMON_TOLERATIONS {
                    let toleration = json!({"key": key, "operator": "Exists", "effect": effect});
                    push(&mut pod["spec"]["tolerations"], toleration);
                }
            }
            ("StatefulSet", Some(revision)) => {
                pod["metadata"]["labels"][REVISION_LABEL] = json!(self.revision_name(revision));
                self.give_identity(&mut pod, &saved.name);
            }
            ("Job", _) if !saved.state.has_ended() => {
                push(&mut pod["metadata"]["finalizers"], json!("batch.kubernetes.io/job-tracking"));
            }
            _ => {}
        }
        Ok(pod)
    }

    /// Source: `initIdentity` and `updateStorage` in `pkg/controller/statefulset`.
    fn give_identity(&self, pod: &mut Value, name: &str) {
        let spec = &self.object["spec"];
        pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] = json!(name);
        pod["metadata"]["labels"]["apps.kubernetes.io/pod-index"] = json!(name.rsplit('-').next());
        pod["spec"]["hostname"] = json!(name);
        pod["spec"]["subdomain"] = spec["serviceName"].clone();

        let claims = spec["volumeClaimTemplates"].as_array().into_iter().flatten();
        for claim in claims.filter_map(|claim| claim["metadata"]["name"].as_str()) {
            let volumes = &mut pod["spec"]["volumes"];
            if let Value::Array(volumes) = volumes {
                volumes.retain(|volume| volume["name"] != claim);
            }
            let source = json!({"claimName": format!("{claim}-{name}")});
            push(volumes, json!({"name": claim, "persistentVolumeClaim": source}));
        }
    }
}

impl SavedPod {
    /// The status of a Pod that has ended.
    pub(super) fn last_status(&self, pod: &Value, now: &Value) -> Value {
        let has_failed = self.state == PodState::Failed;
        let terminated = json!({
            "exitCode": self.exit_code.unwrap_or(i32::from(has_failed)),
            "reason": if has_failed { "Error" } else { "Completed" },
            "startedAt": now,
            "finishedAt": now,
        });

        // A Pod that has failed as a whole shows its own reason.
        let containers = pod["spec"]["containers"].as_array().filter(|_| self.reason.is_none());
        let statuses = containers.into_iter().flatten().map(|container| {
            json!({
                "name": container["name"],
                "image": container["image"],
                "imageID": "",
                "ready": false,
                "restartCount": 0,
                "state": {"terminated": terminated},
            })
        });

        let statuses: Vec<Value> = statuses.collect();
        json!({"phase": self.state, "reason": self.reason, "startTime": now, "containerStatuses": statuses})
    }
}
