//! The commands of kubectl that read, wait and connect.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_target_without_pods_is_waited_for_or_refused() {
    let script = r#"
        kubectl create deployment w --image=nginx:1.27 --replicas=0 >/dev/null
        kubectl create configmap c >/dev/null
        kubectl exec cm/c -- true
        kubectl exec deploy/w --pod-running-timeout=2s -- true
        (sleep 3; kubectl scale deploy/w --replicas=1 >/dev/null) &
        kubectl port-forward deploy/w 80"#;
    assert_snapshot!(run(script), @r#"
    error: cannot attach to *v1.ConfigMap: selector for *v1.ConfigMap not implemented
    error: timed out waiting for the condition
    error: unable to forward port because pod is not running. Current status=Pending
    [exit 1]
    "#);
}

#[test]
fn an_empty_selector_selects_nothing_to_change() {
    let script = r#"
        kubectl create configmap c >/dev/null
        kubectl delete cm -l ""
        kubectl label cm -l "" a=b
        kubectl get cm c -l "" -o name"#;
    assert_snapshot!(run(script), @r#"
    error: resource(s) were provided, but no name was specified
    error: resource(s) were provided, but no name was specified
    configmap/c
    "#);
}

#[test]
fn debug_applies_its_profile_to_each_kind_of_target() {
    let script = r#"
        kubectl run p --image=nginx:1.27 >/dev/null; sleep 10
        kubectl debug p -c d --image=busybox:1.36 --share-processes --profile=restricted
        kubectl get pod p -o jsonpath='{.spec.ephemeralContainers[0].securityContext.capabilities}{"\n"}'
        kubectl debug p --copy-to=q -c p --set-image='p=nginx:1.26,*=busybox' --share-processes=false
        kubectl get pod q -o jsonpath='{.spec.shareProcessNamespace} {..containers[0].image} {..add}{"\n"}'
        kubectl debug node/node-1 -q --image=busybox:1.36 --profile=netadmin 2>/dev/null
        kubectl get pod -l app.kubernetes.io/managed-by -o jsonpath='{..hostNetwork} [{..hostPath}]{"\n"}'
        kubectl debug p --image=busybox --profile=root
        kubectl debug svc/kubernetes --image=busybox"#;
    assert_snapshot!(run(script), @r#"
    {"drop":["ALL"]}
    false nginx:1.26 ["SYS_PTRACE"]
    true []
    error: unknown profile: root
    error: "/v1, Kind=Service" not supported by debug
    [exit 1]
    "#);
}

#[test]
fn events_are_watched_in_every_format() {
    let script = r#"
        (sleep 2; kubectl run p --image=nginx:1.27 >/dev/null) &
        timeout 9 kubectl events --for pod/p -w -o jsonpath='{.reason}{"\n"}' | head -1
        kubectl events -o jsonpath='{.kind}{"\n"}'"#;
    assert_snapshot!(run(script), @r#"
    Scheduled
    EventList
    "#);
}

#[test]
fn exec_prefers_a_pod_that_is_not_being_deleted() {
    let script = r#"
        kubectl create deployment w --image=busybox:1.36 -- sleep 999 >/dev/null
        kubectl rollout status deploy/w >/dev/null
        kubectl set env deploy/w AGE=new >/dev/null
        kubectl rollout status deploy/w >/dev/null
        kubectl exec deploy/w -- sh -c 'echo $AGE'"#;
    assert_snapshot!(run(script), @r#"
    new
    "#);
}

#[test]
fn following_a_log_waits_for_the_container_to_start() {
    let script = r#"
        kubectl run p --image=busybox:1.36 --restart=Never -- echo hello >/dev/null
        kubectl wait pod/p --for=condition=PodScheduled >/dev/null
        kubectl logs -f p 2>/dev/null
        kubectl logs p --limit-bytes=0 --since=0s
        kubectl run bad --image=nginx:lates >/dev/null; sleep 5
        kubectl logs -f bad --pod-running-timeout=3s 2>&1 | tail -1"#;
    assert_snapshot!(run(script), @r#"
    hello
    hello
    error: context deadline exceeded
    "#);
}

#[test]
fn get_sorts_and_prints_as_the_real_one_does() {
    let script = r#"
        for n in 9 10; do kubectl create configmap c-$n >/dev/null; done
        kubectl get cm c-9 c-10 --sort-by=.metadata.name -o NAME
        kubectl get cm nope nor --ignore-not-found -o yaml
        kubectl get pods --subresource=status
        timeout 2 kubectl get cm c-9 -w -o yaml | head -1
        timeout 2 kubectl get cm c-9 -w --output-watch-events -o json | jq -r '.type, .object.kind'
        printf 'A B\n.kind\n' > columns; kubectl get cm -o custom-columns-file=columns
        kubectl create configmap d -o wide 2>&1 | cut -d, -f1
        kubectl describe cm/c-1"#;
    assert_snapshot!(run(script), @r#"
    configmap/c-10
    configmap/c-9
    error: subresource cannot be used when bulk resources are specified
    apiVersion: v1
    ADDED
    ConfigMap
    error: number of headers (2) and field specifications (1) don't match
    error: unable to match a printer suitable for the output format "wide"
    Error from server (NotFound): configmaps "c-1" not found
    [exit 1]
    "#);
}

#[test]
fn version_needs_no_rights() {
    let script = r#"
        kubectl version --as=nobody | cut -d: -f1
        kubectl version -o name"#;
    assert_snapshot!(run(script), @r#"
    Client Version
    Kustomize Version
    Server Version
    error: --output must be 'yaml' or 'json'
    [exit 1]
    "#);
}

#[test]
fn wait_says_why_a_path_cannot_match() {
    let script = r#"
        kubectl create configmap c --from-literal=a=1 --from-literal=b=2 >/dev/null
        kubectl wait cm/c --for=jsonpath='{.data.*}'=1
        kubectl wait cm/c --for=jsonpath='{.data}'=1
        kubectl wait cm/c --for=jsonpath='{.data.a}{.data.b}'=1
        kubectl wait cm/c --for=delete --timeout=0
        kubectl wait cm/c --for=create --for=jsonpath='{.data}'
        (sleep 3; kubectl patch cm c -p '{"data":{"a":"3"}}' >/dev/null) &
        kubectl wait cm/c --for=jsonpath='{.data.a}'=3 -o jsonpath='{.data.a}{"\n"}'"#;
    assert_snapshot!(run(script), @r#"
    error: given jsonpath expression matches more than one value
    error: jsonpath leads to a nested object or list which is not supported
    error: unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'
    error: condition not met for configmaps/c
    configmap/c condition met
    configmap/c condition met
    3
    "#);
}

#[test]
fn explain_lists_the_numbers_of_an_enum() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: pools.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Pool, plural: pools}
  versions:
  - {name: v1, served: true, storage: true,
     schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, enum: [1, 3]}}}}}
EOF
kubectl explain pools | grep -o 'enum.*'
"#), @r#"
    enum: 1, 3
    "#);
}

#[test]
fn can_i_knows_users_in_any_case() {
    assert_snapshot!(run(r#"
kubectl auth can-i impersonate Users
"#), @r#"
    yes
    "#);
}

#[test]
fn the_proxy_strips_the_brackets_of_a_host_with_a_port() {
    assert_snapshot!(run(r#"
kubectl proxy >/dev/null & sleep 1
for host in '[::1]:8001' '[::1]'; do curl -s -o /dev/null -w '%{http_code}\n' -H "Host: $host" localhost:8001/version; done
kill $!
"#), @r#"
    403
    200
    "#);
}

#[test]
fn explain_shows_the_fields_of_an_embedded_resource() {
    let script = r#"kubectl create -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: pools.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Pool, plural: pools}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {parts: {type: array,
     items: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}}}}}}
EOF
kubectl explain pools.parts | awk '/^  [a-z]/ { $1 = $1; print }'"#;
    assert_snapshot!(run(script), @r#"
    apiVersion <string> -required-
    kind <string> -required-
    metadata <ObjectMeta>
    "#);
}
