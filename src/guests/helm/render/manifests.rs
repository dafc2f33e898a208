//! Cuts rendered files into documents, and sorts them into manifests, hooks and notes.
//!
//! Source: helm's `pkg/release/v1/util` and `renderResources` in `pkg/action/action.go`.

use podlab_engine::{Sort, SortedMap};
use serde_json::Value as Json;

use crate::chart::metadata::scalar_text;
use crate::encoding::{self, text_of};
use crate::error::{Context, Result};
use crate::release::Hook;

pub(crate) const INSTALL_ORDER: &str = "\
    PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy \
    PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume \
    PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList \
    ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service \
    DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler \
    StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration \
    ValidatingWebhookConfiguration";

pub(crate) const UNINSTALL_ORDER: &str = "\
    ValidatingWebhookConfiguration MutatingWebhookConfiguration APIService Ingress IngressClass \
    Service CronJob Job StatefulSet HorizontalPodAutoscaler Deployment ReplicaSet \
    ReplicationController Pod DaemonSet RoleBindingList RoleBinding RoleList Role \
    ClusterRoleBindingList ClusterRoleBinding ClusterRoleList ClusterRole \
    CustomResourceDefinition PersistentVolumeClaim PersistentVolume StorageClass ConfigMap \
    SecretList Secret ServiceAccount PodDisruptionBudget PodSecurityPolicy LimitRange \
    ResourceQuota NetworkPolicy Namespace PriorityClass";

const EVENTS: [&str; 9] = [
    "pre-install",
    "post-install",
    "pre-delete",
    "post-delete",
    "pre-upgrade",
    "post-upgrade",
    "pre-rollback",
    "post-rollback",
    "test",
];

/// Kinds that `order` lacks come last, by name.
pub(crate) fn rank(order: &str, kind: &str) -> (usize, String) {
    (order.split(' ').position(|known| known == kind).unwrap_or(usize::MAX), kind.to_owned())
}

#[derive(Clone, Debug)]
pub(crate) struct Manifest {
    pub(crate) path: String,
    pub(crate) text: String,
    pub(crate) kind: String,
}

/// A document with the comment that says where it came from.
pub(crate) fn with_source(path: &str, text: &str) -> String {
    format!("---\n# Source: {path}\n{text}\n")
}

/// The documents of a text. White space before a `---` goes with it; at the very end it stays.
pub(crate) fn split(text: &str) -> Vec<&str> {
    let text = text.trim_start();
    let mut documents: Vec<&str> =
        text.trim_prefix("---").split("\n---").map(str::trim_start).collect();

    let last = documents.len() - 1;
    for document in &mut documents[..last] {
        *document = document.trim_end();
    }
    documents.retain(|document| !document.is_empty());
    documents
}

/// Takes every `NOTES.txt` out of `files`, and returns that of `chart`, or all.
pub(crate) fn take_notes(
    files: &mut SortedMap<String, String>,
    chart: &str,
    with_subcharts: bool,
) -> String {
    let own = format!("{chart}/templates/NOTES.txt");
    let mut notes = String::new();
    files.retain(|path, text| {
        if *path == own || with_subcharts && path.ends_with("NOTES.txt") {
            notes += if notes.is_empty() { "" } else { "\n" };
            notes += text;
        }
        !path.ends_with("NOTES.txt")
    });
    notes
}

/// The manifests and the hooks, in the order of installation.
pub(crate) fn sort(
    files: &SortedMap<String, String>,
    log: &mut String,
) -> Result<(Vec<Manifest>, Vec<Hook>)> {
    let mut manifests = Vec::new();
    let mut hooks = Vec::new();
    for (path, content) in files {
        for text in split(content) {
            let head = read_head(text).context(&format!("YAML parse error on {path}"))?;
            let manifest = Manifest {
                path: path.clone(),
                text: text.to_owned(),
                kind: text_of(&head["kind"]).to_owned(),
            };

            match head["metadata"]["annotations"].get("helm.sh/hook") {
                None => manifests.push(manifest),
                Some(events) => match hook(manifest, &head["metadata"]) {
                    Some(hook) => hooks.push(hook),
                    None => {
                        *log += &crate::error::log_line(
                            "INFO",
                            "skipping unknown hooks",
                            &[("hookTypes", text_of(events))],
                        )
                    }
                },
            }
        }
    }

    manifests.stable_sort_by_key(|manifest| rank(INSTALL_ORDER, &manifest.kind));
    hooks.stable_sort_by_key(|hook| rank(INSTALL_ORDER, &hook.kind));
    Ok((manifests, hooks))
}

/// The document, if the fields that helm reads have the right types.
fn read_head(text: &str) -> Result<Json> {
    let head: Json = encoding::into_table(encoding::read_yaml(text)?, "util.SimpleHead")?.into();
    scalar_text(&head["apiVersion"], "SimpleHead.apiVersion")?;
    scalar_text(&head["kind"], "SimpleHead.kind")?;

    let metadata = &head["metadata"];
    if !metadata.is_null() && !metadata.is_object() {
        let go_type = concat!(
            r#"struct { Name string "json:\"name\""; "#,
            r#"Annotations map[string]string "json:\"annotations\"" }"#
        );
        return Err(encoding::mismatch(metadata, "SimpleHead.metadata", go_type));
    }
    scalar_text(&metadata["name"], ".metadata.name")?;

    match &metadata["annotations"] {
        Json::Object(annotations) => annotations
            .values()
            .try_for_each(|value| scalar_text(value, ".metadata.annotations").map(drop))?,
        Json::Null => {}
        other => {
            return Err(encoding::mismatch(other, ".metadata.annotations", "map[string]string"));
        }
    }
    Ok(head)
}

/// `None` if it names an event that helm does not know.
fn hook(manifest: Manifest, metadata: &Json) -> Option<Hook> {
    let annotations = &metadata["annotations"];
    let events: Vec<String> = words(&annotations["helm.sh/hook"])
        .iter()
        .map(|event| event.replace("test-success", "test"))
        .collect();
    if !events.iter().all(|event| EVENTS.contains(&event.as_str())) {
        return None;
    }

    Some(Hook {
        name: scalar_text(&metadata["name"], "").ok()?,
        kind: manifest.kind,
        path: manifest.path,
        manifest: manifest.text,
        events,
        weight: scalar_text(&annotations["helm.sh/hook-weight"], "").ok()?.parse().unwrap_or(0),
        delete_policies: words(&annotations["helm.sh/hook-delete-policy"]),
        log_policies: words(&annotations["helm.sh/hook-output-log-policy"]),
        last_run: None,
    })
}

fn words(annotation: &Json) -> Vec<String> {
    annotation
        .as_str()
        .iter()
        .flat_map(|text| text.split(','))
        .map(|word| word.trim().to_lowercase())
        .collect()
}
