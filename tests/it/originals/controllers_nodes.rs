//! The controller of the life cycle of nodes.

use insta::assert_snapshot;

use super::run;

#[test]
fn a_node_that_has_never_reported_is_tainted_only_after_its_grace_period() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$1'","labels":{'$2'}}}' | kubectl create -f - >/dev/null; }
node new; sleep 30
kubectl get node new -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
sleep 45
kubectl get node new -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
"#), @r#"
    []
    [node.kubernetes.io/unreachable]
    "#);
}

#[test]
fn a_node_that_is_deleted_while_it_waits_for_its_taint_holds_up_no_other() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$1'","labels":{'$2'}}}' | kubectl create -f - >/dev/null; }
node a; node b
until kubectl get node a -o jsonpath='{.spec.taints[*].effect}' | grep -q NoExecute; do sleep 1; done
kubectl delete node b >/dev/null; node c; sleep 90
kubectl get node c -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
"#), @r#"
    [node.kubernetes.io/unreachable]
    "#);
}

#[test]
fn a_node_that_is_excluded_from_the_state_of_its_zone_is_still_tainted() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$1'","labels":{'$2'}}}' | kubectl create -f - >/dev/null; }
node far '"node.kubernetes.io/exclude-disruption":"","topology.kubernetes.io/zone":"far"'; sleep 90
kubectl get node far -o jsonpath='[{.spec.taints[?(@.effect=="NoExecute")].key}]{"\n"}'
"#), @r#"
    [node.kubernetes.io/unreachable]
    "#);
}
