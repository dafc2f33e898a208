//! Volumes that hold the files of an image.

use super::{agnhost, assert_transcript, cluster_with};
use crate::harness::kubectl;

fn pod(image: &str) -> String {
    let volumes = format!("volumes: [{{name: data, image: {{reference: '{image}'}}}}]");
    agnhost("web", "volumeMounts: [{name: data, mountPath: /data}]", &volumes)
}

#[test]
fn the_files_can_be_read_and_not_written() {
    assert_transcript(
        &mut cluster_with(&pod("registry.k8s.io/e2e-test-images/kitten:1.7")),
        r#"
        $ get pod web -o jsonpath={.spec.volumes[0].image.pullPolicy}
        IfNotPresent
        $ exec web -- grep image /data/data.json
        "image": "kitten.jpg"
        $ exec web -- touch /data/new
        touch: /data/new: Read-only file system
        command terminated with exit code 1
        "#,
    );
}

#[test]
fn a_missing_image_keeps_the_container_waiting() {
    let output = kubectl(&mut cluster_with(&pod("nginx:lates")), "describe pod web");
    assert!(
        output.contains("Waiting") && output.contains(r#"Failed to pull image "nginx:lates""#),
        "{output}"
    );
}
