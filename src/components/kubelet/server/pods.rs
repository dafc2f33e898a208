//! The kubelet's lists of Pods: `/pods` and `/runningpods`.
//!
//! Source: `pkg/kubelet/kubelet_getters.go`, `GetPods` and `GetRunningPods`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_machine::Machine;
use podlab_model::{Meta, Object};

use crate::kubelet::Kubelet;

impl Kubelet {
    /// The Pods that it has been given, static ones too, with the status that it last computed.
    pub(super) fn pod_list(&self) -> String {
        let items = self.workers().filter(|worker| !worker.is_gone).map(|worker| {
            let mut pod = (*worker.pod).clone();
            pod.status = Arc::clone(&worker.report.status);

            let mut item = Object::from(pod).to_value();
            let fields = item.as_object_mut().expect("a Pod is an object");
            fields.retain(|name, _| name != "apiVersion" && name != "kind");
            item
        });
        list_of(items.collect())
    }

    /// What the runtime knows of the Pods in which a container runs.
    pub(super) fn running_pod_list(&self, machine: &Machine) -> String {
        let items = self.workers().filter(|worker| worker.has_running(machine)).map(|worker| {
            let running = worker.slots.iter().filter(|slot| slot.is_running(machine));
            let containers: Vec<Value> = running
                .map(|slot| slot.spec(&worker.pod))
                .map(|spec| json!({"name": spec.name, "image": spec.image, "resources": {}}))
                .collect();

            let meta = &worker.pod.metadata;
            json!({
                "metadata": {"name": meta.name(), "namespace": meta.namespace(), "uid": meta.uid()},
                "spec": {"containers": containers},
                "status": {},
            })
        });
        list_of(items.collect())
    }
}

fn list_of(items: Vec<Value>) -> String {
    let items = Value::Array(items);
    format!("{}\n", json!({"kind": "PodList", "apiVersion": "v1", "metadata": {}, "items": items}))
}
