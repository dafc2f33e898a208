//! Images that cannot be pulled, and commands that cannot be started.

use insta::assert_snapshot;
use podlab_cluster::Fault;

use super::{container, why};
use crate::diagnosis::lab::Lab;

#[test]
fn a_tag_does_not_exist() {
    let fields = "image: 'nginx:1.277'";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn the_name_of_an_image_is_misspelt() {
    let fields = "image: 'ngnix:1.27'";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_registry_does_not_exist() {
    let fields = "image: 'registry.example.com/shop:1'";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_name_is_not_valid() {
    let fields = "image: Nginx";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn the_policy_forbids_a_pull() {
    let fields = "image: podlab/idle, imagePullPolicy: Never";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_registry_is_down() {
    let mut lab = Lab::new();
    lab.fault(Fault::RegistryDown { registry: None });
    let spec = container("image: podlab/idle");
    assert_snapshot!(lab.why_pod(&spec, 10), @"");
}

#[test]
fn a_private_image_needs_the_right_login() {
    let mut lab = Lab::new();
    let spec = container("image: podlab/private");
    assert_snapshot!(lab.why_pod(&spec, 10), @"");

    lab.sh("kubectl delete pod app; for password in podlab guess; do
        kubectl create secret docker-registry $password --docker-username=learner \
            --docker-password=$password; done");
    let spec =
        "imagePullSecrets: [{name: guess}], containers: [{name: app, image: podlab/private}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn an_image_is_for_another_processor() {
    let fields = "image: podlab/arm-only";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn the_image_has_no_bash() {
    let fields = "image: busybox, command: [bash, -c, 'sleep 1000']";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_whole_line_is_given_as_the_program() {
    let fields = "image: busybox, command: ['sleep 1000']";
    assert_snapshot!(why(fields, 10), @"");
}

#[test]
fn a_script_from_a_config_map_is_not_executable() {
    let mut lab = Lab::new();
    lab.sh("kubectl create cm scripts --from-literal=run.sh=$'#!/bin/sh\\nsleep 1000'");
    let spec = "volumes: [{name: scripts, configMap: {name: scripts}}],
        containers: [{name: app, image: busybox, command: [/scripts/run.sh],
            volumeMounts: [{name: scripts, mountPath: /scripts}]}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}
