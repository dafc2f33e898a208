//! Images that are only described, or not known at all, do not pretend.

use insta::assert_snapshot;

use crate::workstation::{empty_sandbox, sh};

#[test]
fn an_option_has_its_effect_or_is_named() {
    let script = "
        once() { k run once -qi --rm --restart=Never --image=\"$1\" -- \"${@:2}\"; }
        once node:22.11.0 node -v; once memcached memcached --version
        k run cache --image=memcached -- --conn-limit=5
        k run redis --image=redis -- --bind 127.0.0.1; sleep 20
        k logs cache | head -1
        k exec redis -- sh -c 'redis-cli ping; redis-cli -h $(hostname) ping'";
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    v22.11.0
    podlab: memcached --version is not modelled
    pod default/once terminated (Error)
    pod/cache created
    pod/redis created
    podlab: these options of memcached are not modelled, and have no effect: --conn-limit.
    PONG
    Could not connect to Redis at redis:6379: Connection refused
    command terminated with exit code 1
    [exit 1]
    ");
}

#[test]
fn a_stand_in_answers_a_post_and_only_a_near_miss_fails_to_pull() {
    let script = r#"
        for image in acme/shop:staging acme/shop:qa acme/shop:lastest busybox999; do k run ${image##*[:/]} --image=$image --port=8080; done > /dev/null
        sleep 20; k get pods -o custom-columns=NAME:.metadata.name,PHASE:.status.phase
        k exec qa -- curl -s -d order=1 localhost:8080/orders"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    NAME         PHASE
    busybox999   Pending
    lastest      Pending
    qa           Running
    staging      Running
    podlab placeholder for acme/shop:qa in qa
    ");
}

#[test]
fn mongo_keeps_documents_and_names_the_statements_that_it_cannot_run() {
    let script = r#"
        k run db --image=mongo:7 > /dev/null; sleep 30
        mongosh() { k exec db -- mongosh --quiet --eval "$1"; }
        mongosh 'db.cats.insertMany([{_id: 1, name: "Tom"}, {_id: 2, name: "Kit"}])'
        mongosh 'db.cats.find({name: "Kit"})'
        mongosh 'for (;;) sleep(1)'"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    { acknowledged: true, insertedIds: [ 1, 2 ] }
    [ { _id: 2, name: 'Kit' } ]
    podlab: this statement is not modelled: for(; ;)sleep(1)
    command terminated with exit code 3
    [exit 3]
    ");
}

#[test]
fn kuard_fails_as_many_probes_as_it_is_told_and_kiadas_proxy_speaks_tls() {
    let script = r#"
        k run kuard --image=gcr.io/kuar-demo/kuard-amd64:blue > /dev/null
        k run proxy --image=luksa/kiada-ssl-proxy:0.1 > /dev/null; sleep 30
        k port-forward kuard 8080 > /dev/null & k port-forward proxy 8443 > /dev/null & sleep 1
        curl -s -X PUT -d '{"failNext": 1}' localhost:8080/healthy/api
        for try in 1 2; do curl -so /dev/null -w '%{http_code}\n' localhost:8080/healthy; done
        curl -sko /dev/null -w '%{http_code}\n' https://localhost:8443"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @r#"
    {"failNext":1}
    500
    200
    503
    "#);
}

#[test]
fn the_parts_of_the_cluster_do_not_complain_of_their_options() {
    let events = sh(&mut empty_sandbox(), "k get events -A");
    assert!(events.contains("Started") && !events.contains("NotModelled"), "{events}");
}
