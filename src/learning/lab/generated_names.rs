//! Keeps the names that a controller has generated out of a saved timeline, since they differ with
//! the seed.

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_model::{Kind, Meta, Pod};
use podlab_scenario::failure::workload_of;

/// Labels whose values are generated too.
const GENERATED_LABELS: [&str; 5] = [
    "pod-template-hash",
    "pod-template-generation",
    "controller-revision-hash",
    "controller-uid",
    "batch.kubernetes.io/controller-uid",
];

/// A `target` becomes the workload of its Pod, and a name in a command becomes `$(pod app=web)`.
pub(crate) fn replace(entry: &mut Value, cluster: &Cluster) {
    for object in cluster.objects(Kind::Pod) {
        let Some(pod) = object.get::<Pod>().filter(|pod| has_generated_name(pod)) else { continue };
        let (namespace, name) = (pod.metadata.namespace(), pod.metadata.name());

        let key = object.key().to_string();
        if let Some(Value::String(target)) = entry.get_mut("target")
            && let Some(prefix) = target.strip_suffix(&key)
        {
            *target = format!("{prefix}{}", workload_of(pod));
        }
        if let Some(Value::String(line)) = entry.pointer_mut("/run/0")
            && namespace == "default"
            && let Some(selector) = selector(pod)
        {
            *line = line.replace(name, &format!("$(pod {selector})"));
        }
    }
}

fn has_generated_name(pod: &Pod) -> bool {
    pod.metadata.expanded().generate_name.is_some() && workload_of(pod).kind != Kind::StatefulSet
}

fn selector(pod: &Pod) -> Option<String> {
    let labels = pod.metadata.expanded().labels.iter().flatten();
    let written = labels.filter(|(key, _)| !GENERATED_LABELS.contains(&key.as_str()));
    let pairs = Vec::from_iter(written.map(|(key, value)| format!("{key}={value}")));
    (!pairs.is_empty()).then(|| pairs.join(","))
}
