//! The user and the groups that a container has from its image.

use super::{agnhost, assert_transcript, cluster_with};

#[test]
fn a_user_gets_the_groups_of_the_image_unless_the_policy_is_strict() {
    let pod = |name: &str, context: &str| {
        let context = format!("securityContext: {{supplementalGroups: [60000], {context}}}");
        agnhost(name, "args: [pause]", &context)
    };
    let pods = pod("merged", "runAsUser: 1000")
        + &pod("strict", "runAsUser: 1000, supplementalGroupsPolicy: Strict")
        + &pod("unknown", "runAsUser: 1001");

    assert_transcript(
        &mut cluster_with(&pods),
        "
        $ exec merged -- id -G
        1000 50000 60000
        $ exec strict -- id -G
        1000 60000
        $ exec unknown -- id -G
        0 60000
        ",
    );
}

#[test]
fn any_user_may_write_to_the_tmp_of_a_node() {
    let pod = "apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  volumes: [{name: tmp, hostPath: {path: /tmp}}]
  containers:
  - name: main
    image: registry.k8s.io/e2e-test-images/nonroot:1.5
    command: [sleep, '1000']
    volumeMounts: [{name: tmp, mountPath: /host}]";

    assert_transcript(
        &mut cluster_with(pod),
        "
        $ exec app -- sh -c 'touch /host/mine && stat -c %u /host/mine && stat -c %a /host'
        1234
        1777
        ",
    );
}
