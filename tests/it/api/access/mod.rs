//! Who may do what, in the API and in a container.

mod authorizer_order;
mod confinement;
mod flow_control;
mod users;
mod visible_objects;

use podlab_cluster::{Cluster, ClusterSpec};
use podlab_model::yaml;

use crate::harness::{boot, kubectl, kubectl_with_stdin, wait};

fn spec(text: &str) -> ClusterSpec {
    let documents = yaml::read("spec.yaml", &format!("nodes: [{{count: 1}}]\n{text}")).unwrap();
    serde_json::from_value(documents[0].value.clone()).unwrap()
}

/// A cluster of one worker, 20 s after `manifests` were applied.
fn cluster(spec_text: &str, manifests: &str) -> Cluster {
    let mut cluster = boot(spec(spec_text), 1, 25);
    let output = kubectl_with_stdin(&mut cluster, "apply -f -", Some(&format!("---\n{manifests}")));
    assert!(output.lines().all(|line| line.ends_with(" created")), "{output}");
    wait(&mut cluster, 20);
    cluster
}

/// Each line is for the prompt, or `sleep SECONDS`.
fn transcript(cluster: &mut Cluster, lines: &str) -> String {
    let mut text = String::new();
    for line in lines.trim().lines().map(str::trim) {
        text += &format!("$ {line}\n");
        match line.strip_prefix("sleep ") {
            Some(seconds) => wait(cluster, seconds.parse().unwrap()),
            None => text += &kubectl(cluster, line),
        }
    }
    text
}
