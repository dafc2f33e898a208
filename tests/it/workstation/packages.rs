//! `apt-get` and `apk` in containers and in builds.

use insta::assert_snapshot;

use super::{empty_sandbox, sh};

#[test]
fn apt_installs_the_tools_that_podlab_has_and_names_the_others() {
    let script = "
        k run web --image=nginx; k run locked --image=debian --overrides='{\"spec\":{\"securityContext\":{\"runAsUser\":7}}}' -- sleep 99
        k wait pod --all --for=condition=Ready > /dev/null
        k exec web -- apt-get install -y procps
        k exec web -- sh -c 'apt update && apt install -y procps tcpdump && pgrep -l nginx | head -1'
        k exec locked -- apt-get update";
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    pod/web created
    pod/locked created
    E: Unable to locate package procps
    command terminated with exit code 100
    Reading package lists... Done
    Setting up procps ...
    podlab: tcpdump is not installed, since its programs are not part of the simulation
    1 nginx
    E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)
    command terminated with exit code 100
    [exit 100]
    ");
}

#[test]
fn what_apk_adds_in_a_build_is_in_the_image() {
    let script = r"
        printf 'FROM alpine\nRUN apk add --no-cache --virtual .tools bash jq\n' | docker build -qt tools - > /dev/null
        docker run --rm tools bash -c 'jq -n 1+1'";
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"2");
}
