//! `scale`, `rollout`, `set` and `apply` on objects that exist.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn scale_needs_no_right_to_update() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k create role scaler --verb=get,patch --resource=deployments,deployments/scale
        k create rolebinding scaler --role=scaler --user=ann
        k scale deploy web --replicas=1 --as=ann"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    role.rbac.authorization.k8s.io/scaler created
    rolebinding.rbac.authorization.k8s.io/scaler created
    deployment.apps/web scaled
    "#);
}

#[test]
fn rollout_goes_on_after_a_kind_that_it_cannot_handle() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k rollout pause svc/kubernetes deploy/web
        k rollout history svc kubernetes
        k rollout undo svc kubernetes"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    deployment.apps/web paused
    error: services "kubernetes" pausing is not supported
    error: error retrieving history for "Service", no visitor method exists for { Service}
    error: error retrieving rollbacker for "Service", no visitor method exists for { Service}
    [exit 1]
    "#);
}

#[test]
fn apply_with_force_replaces_an_immutable_object() {
    let script = r#"
        k create configmap fixed --from-literal=a=1 --dry-run=client -o yaml > a.yaml
        echo 'immutable: true' >> a.yaml
        k apply -f a.yaml
        sed -i 's/"1"/"2"/' a.yaml
        k apply -f a.yaml --force
        k get configmap fixed -o jsonpath='{.data}'"#;
    assert_snapshot!(run(script), @r#"
    configmap/fixed created
    configmap/fixed configured
    {"a":"2"}
    "#);
}
