//! Containers that end, and init containers that do not.

use insta::assert_snapshot;
use podlab_cluster::Fault;

use super::{container, deployment, pod, why};
use crate::diagnosis::lab::Lab;

#[test]
fn the_greeter_ends_with_0_and_is_restarted() {
    let fields = "image: busybox, command: [sh, -c, 'echo Good morning']";
    assert_snapshot!(why(fields, 30), @"");
}

#[test]
fn a_crashing_container_is_unwell_also_while_it_runs() {
    let mut lab = Lab::new();
    let spec = container("image: podlab/crasher");
    assert_snapshot!(lab.why_pod(&spec, 20), @"");

    for _ in 0..30 {
        lab.wait(1);
        assert!(lab.why("pod/app").starts_with("Unwell"));
    }
}

#[test]
fn a_database_lacks_its_password() {
    let fields = "image: postgres";
    assert_snapshot!(why(fields, 40), @"");
}

#[test]
fn the_variables_of_a_service_confuse_a_program() {
    let mut lab = Lab::new();
    lab.sh("kubectl create service clusterip cache --tcp=6379");
    let spec = "containers: [{name: web, image: podlab/web,
        command: [sh, -c, 'test ${CACHE_PORT:-6379} = 6379 && exec /web']}]";
    lab.apply(&deployment("web", 1, spec));
    lab.wait(20);
    assert_snapshot!(lab.why("pod/web-"), @"");
}

#[test]
fn two_containers_want_one_port() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: one, image: podlab/web}, {name: two, image: podlab/web}]";
    assert_snapshot!(lab.why_pod(spec, 20), @"");
}

#[test]
fn a_container_ends_without_its_server() {
    let mut lab = Lab::new();
    lab.sh("kubectl create service clusterip db --tcp=8080");
    let spec = container("image: busybox, command: [sh, -c, 'wget -qO- db:8080 && sleep 1000']");
    assert_snapshot!(lab.why_pod(&spec, 20), @"");
}

#[test]
fn a_container_needs_more_memory_than_its_limit() {
    let fields = "image: podlab/memory-hog, resources: {limits: {memory: 64Mi}}";
    assert_snapshot!(why(fields, 30), @"");
}

#[test]
fn an_init_container_waits_for_a_name() {
    let mut lab = Lab::new();
    let spec = "initContainers: [{name: wait, image: busybox,
        command: [sh, -c, 'until nc -z db 5432; do echo waiting; sleep 2; done']}],
        containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 20), @"");
}

#[test]
fn an_init_container_fails() {
    let mut lab = Lab::new();
    let spec = "initContainers: [{name: migrate, image: busybox, command: [cat, /schema.sql]}],
        containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 20), @"");
}

#[test]
fn an_init_container_only_needs_time() {
    let mut lab = Lab::new();
    let spec = "initContainers: [{name: warm, image: busybox, command: [sleep, '20']}],
        containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn an_init_container_is_a_server() {
    let mut lab = Lab::new();
    let spec = "initContainers: [{name: proxy, image: podlab/web}],
        containers: [{name: app, image: podlab/idle}]";
    assert_snapshot!(lab.why_pod(spec, 10), @"");
}

#[test]
fn a_container_that_was_killed_once_is_healthy_again() {
    let mut lab = Lab::new();
    let spec = "containers: [{name: app, image: podlab/idle}]";
    lab.apply(&pod(spec));
    lab.wait(10);
    let (namespace, pod) = ("default".to_owned(), "app".to_owned());
    lab.fault(Fault::KillContainer { namespace, pod, container: None });
    assert_snapshot!(lab.why("pod/app"), @"");
    lab.wait(5);
    assert_snapshot!(lab.why("pod/app"), @"");
}
