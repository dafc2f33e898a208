//! Broken workloads, and what *why* says of them.

mod autoscalers;
mod batch;
mod control_plane;
mod deployments;
mod indirect;
mod limits;
mod sets;

use crate::diagnosis::lab::Lab;

/// A lab in which a script has run, some seconds ago.
#[track_caller]
fn after(script: &str, seconds: u64) -> Lab {
    let mut lab = Lab::new();
    lab.sh(script);
    lab.wait(seconds);
    lab
}

/// The manifest of a workload whose Pods have the label `app=NAME`. `spec` and `pod` are fields in
/// YAML's flow style, each followed by a comma.
fn workload(kind: &str, name: &str, spec: &str, pod: &str) -> String {
    format!(
        "{{apiVersion: apps/v1, kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec} \
         selector: {{matchLabels: {{app: {name}}}}}, template: {{metadata: {{labels: {{app: {name}}}}}, \
         spec: {{{pod} containers: [{{name: main, image: nginx}}]}}}}}}}}"
    )
}
