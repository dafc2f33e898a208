//! How much of the host's memory the data in an object takes. Small objects count as nothing: their
//! number is limited.

use std::collections::BTreeMap;

use podlab_model::Object;
use podlab_model::core::PodSpec;
use serde_json::Value;

/// An object with less data is small.
const DATA_BYTES_MIN: usize = 4 << 10;
/// Replicas and revisions share the commands and variables of a Pod, so they count only where they
/// are extreme.
const POD_SPEC_BYTES_MIN: usize = 64 << 10;
/// A JSON value without its text.
const VALUE_BYTES: usize = 32;

/// `estimated` is the part that etcd's size accounting knows: labels, annotations, and the text of
/// ConfigMaps and Secrets.
pub(crate) fn of(object: &Object, estimated: usize) -> u32 {
    let other = match object {
        Object::ConfigMap(map) => {
            map.binary_data.iter().flat_map(BTreeMap::values).map(|bytes| bytes.0.len()).sum()
        }
        Object::Custom(custom) => custom.fields.values().map(json_bytes).sum(),
        _ => pod_spec(object)
            .map(pod_spec_bytes)
            .filter(|bytes| *bytes >= POD_SPEC_BYTES_MIN)
            .unwrap_or(0),
    };

    let bytes = estimated + other;
    if bytes < DATA_BYTES_MIN { 0 } else { u32::try_from(bytes).unwrap_or(u32::MAX) }
}

fn json_bytes(value: &Value) -> usize {
    let content = match value {
        Value::String(text) => text.len(),
        Value::Array(items) => items.iter().map(json_bytes).sum(),
        Value::Object(fields) => {
            fields.iter().map(|(name, value)| name.len() + json_bytes(value)).sum()
        }
        _ => 0,
    };
    VALUE_BYTES + content
}

fn pod_spec(object: &Object) -> Option<&PodSpec> {
    let template = match object {
        Object::Pod(pod) => return Some(&pod.spec),
        Object::Deployment(deployment) => &deployment.spec.as_ref()?.template,
        Object::ReplicaSet(set) => set.spec.as_ref()?.template.as_ref()?,
        Object::StatefulSet(set) => &set.spec.as_ref()?.template,
        Object::DaemonSet(set) => &set.spec.as_ref()?.template,
        Object::Job(job) => &job.spec.as_ref()?.template,
        _ => return None,
    };
    template.spec.as_ref()
}

fn pod_spec_bytes(spec: &PodSpec) -> usize {
    let mut bytes = 0;
    for container in spec.containers.iter().chain(spec.init_containers.iter().flatten()) {
        let words = container.command.iter().chain(&container.args).flatten();
        let values = container.env.iter().flatten().filter_map(|variable| variable.value.as_ref());
        bytes += words.chain(values).map(String::len).sum::<usize>();
    }
    bytes
}
