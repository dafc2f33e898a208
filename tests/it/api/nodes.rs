//! What a node makes of Pods and of changes to its Node object.

use super::{assert_transcript, cluster_with};

/// `container` and `spec` are more fields in flow style.
fn pod(name: &str, container: &str, spec: &str) -> String {
    format!(
        "---
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec: {{containers: [{{name: main, image: 'busybox:1.36', command: [sleep, '9999'], {container}}}], {spec}}}
"
    )
}

#[test]
fn an_extended_resource_is_allocatable_until_it_is_removed() {
    let pods = ["a", "b"].map(|name| pod(name, "resources: {limits: {example.com/dongle: 2}}", ""));
    assert_transcript(
        &mut cluster_with(&pods.concat()),
        r#"$ patch node node-1 --subresource=status -p '{"status":{"capacity":{"example.com/dongle":"3"}}}'
        node/node-1 patched
        $ sleep 320
        $ get node node-1 -o 'jsonpath={.status..example\.com/dongle}'
        3 3
        $ get pods -o jsonpath={..phase}
        Running Pending
        $ patch node node-1 --subresource=status -p '{"status":{"capacity":{"example.com/dongle":null}}}'
        node/node-1 patched
        $ sleep 10
        $ get node node-1 -o 'jsonpath={.status..example\.com/dongle}'"#,
    );
}

#[test]
fn a_sub_path_is_checked_after_expansion() {
    let container =
        r#"env: [{name: P, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['p']"}}}], "#
            .to_owned()
            + "volumeMounts: [{name: v, mountPath: /v, subPathExpr: $(P)}]";
    assert_transcript(
        &mut cluster_with(&pod("a", &container, "volumes: [{name: v, emptyDir: {}}]")),
        "$ get pod a -o 'jsonpath={..waiting.reason}: {..waiting.message}'
        CreateContainerConfigError: missing value for P
        $ annotate pod a p=/tmp
        pod/a annotated
        $ sleep 20
        $ get pod a -o jsonpath={..waiting.message}
        error SubPath `/tmp` must not be an absolute path
        $ annotate pod a --overwrite p=..
        pod/a annotated
        $ sleep 20
        $ get pod a -o jsonpath={..waiting.message}
        unable to provision SubPath `..`: must not contain '..'
        $ annotate pod a --overwrite p=logs
        pod/a annotated
        $ sleep 20
        $ get pod a -o jsonpath={.status.phase}
        Running",
    );
}
