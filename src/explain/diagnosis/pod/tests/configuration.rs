//! ConfigMaps, Secrets and security contexts that keep a container from starting.

use insta::assert_snapshot;

use super::{container, why};
use crate::diagnosis::lab::Lab;

#[test]
fn a_pod_mounts_a_secret_that_does_not_exist() {
    let mut lab = Lab::new();
    let spec = "volumes: [{name: files, secret: {secretName: tls}}],
        containers: [{name: app, image: podlab/idle, volumeMounts: [{name: files, mountPath: /files}]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_projected_volume_misspells_a_config_map() {
    let mut lab = Lab::new();
    lab.sh("kubectl create cm settings");
    let spec = "volumes: [{name: files, projected: {sources: [{configMap: {name: setings}}]}}],
        containers: [{name: app, image: podlab/idle, volumeMounts: [{name: files, mountPath: /files}]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_volume_needs_a_key_that_is_not_there() {
    let mut lab = Lab::new();
    lab.sh("kubectl create cm settings --from-literal=a=1");
    let spec = "volumes: [{name: files, configMap: {name: settings, items: [{key: mode, path: m}]}}],
        containers: [{name: app, image: podlab/idle, volumeMounts: [{name: files, mountPath: /files}]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_sub_path_is_not_there() {
    let mut lab = Lab::new();
    lab.sh("kubectl create cm settings --from-literal=app.conf=1");
    let spec = "volumes: [{name: files, configMap: {name: settings}}],
        containers: [{name: app, image: podlab/idle,
            volumeMounts: [{name: files, mountPath: /app.conf, subPath: app.cfg}]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_variable_misspells_its_key() {
    let mut lab = Lab::new();
    lab.sh("kubectl create secret generic db --from-literal=password=x");
    let spec = container(
        "image: podlab/idle,
        env: [{name: P, valueFrom: {secretKeyRef: {name: db, key: PASSWORD}}}]",
    );
    assert_snapshot!(lab.why_pod(&spec, 10), @"");
}

#[test]
fn the_source_of_an_environment_was_deleted() {
    let mut lab = Lab::new();
    lab.sh("kubectl create cm settings; kubectl delete cm settings");
    let spec = container("image: podlab/idle, envFrom: [{configMapRef: {name: settings}}]");
    assert_snapshot!(lab.why_pod(&spec, 10), @"");
}

#[test]
fn an_image_runs_as_root_and_must_not() {
    let fields = "image: podlab/idle, securityContext: {runAsNonRoot: true}";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_seccomp_profile_is_not_on_the_node() {
    let fields = "image: podlab/idle,
        securityContext: {seccompProfile: {type: Localhost, localhostProfile: audit.json}}";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_post_start_hook_fails() {
    let fields = "image: podlab/web, lifecycle: {postStart: {exec: {command: [cat, /none]}}}";
    assert_snapshot!(why(fields, 25), @"");
}

#[test]
fn a_server_cannot_write_to_its_read_only_root() {
    let fields = "image: nginx, securityContext: {readOnlyRootFilesystem: true}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_server_cannot_run_as_another_user() {
    let fields = "image: nginx, securityContext: {runAsUser: 1000}";
    assert_snapshot!(why(fields, 20), @"");
}

#[test]
fn a_config_map_holds_a_broken_file() {
    let mut lab = Lab::new();
    lab.sh("kubectl create cm site --from-literal=default.conf='server { lisen 80; }'");
    let spec = "volumes: [{name: site, configMap: {name: site}}],
        containers: [{name: app, image: nginx,
            volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}]";
    assert_snapshot!(lab.why_pod(spec, 20), @"");
}
