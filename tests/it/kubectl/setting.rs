//! `set`, `expose`, `autoscale` and the generators of `create`, at their rarer inputs.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn set_reads_its_objects_before_it_checks_the_changes() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k set image deployment web nginx:1.28
        k set resources deploy/nope
        k set image deploy/web --all nginx=nginx:1.28
        k create pdb web --selector=app=web --min-available=1
        k set image pdb/web nginx=nginx:1.28"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    Error from server (NotFound): deployments.apps "nginx:1.28" not found
    Error from server (NotFound): deployments.apps "nope" not found
    deployment.apps/web image updated
    poddisruptionbudget.policy/web created
    error: poddisruptionbudgets/web the object is not a pod or does not have a pod template: *v1.PodDisruptionBudget
    [exit 1]
    "#);
}

#[test]
fn set_sends_a_patch_even_if_the_selector_or_account_is_unchanged() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 --port=80; k expose deploy/web
        k create rolebinding ann --clusterrole=view --user=ann; sleep 2
        k set selector svc/web app=web --as=ann 2>&1 | cut -d: -f1
        k set serviceaccount deploy/web '' --as=ann 2>&1 | cut -d: -f1-2
        k set selector svc/web app=shop --resource-version=1 2>&1 | cut -d: -f1
        k set selector svc/nope svc/web app=shop"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    service/web exposed
    rolebinding.rbac.authorization.k8s.io/ann created
    Error from server (Forbidden)
    error: failed to patch ServiceAccountName deployments.apps "web" is forbidden
    Error from server (Conflict)
    service/web selector updated
    Error from server (NotFound): services "nope" not found
    [exit 1]
    "#);
}

#[test]
fn set_env_selects_its_source_like_its_targets() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0; k create configmap c --from-literal=A=1
        k set env deployments -l app=web --from=configmap/c
        k set env deployments --all --from=configmaps --keys=A
        k set env deploy/web -e A-
        k set env deploy/web B=1; k set env deploy/web B=2 --overwrite=false --list
        k set env deploy/web -c 'ng*gi*' --list"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    configmap/c created
    error: selectors and the all flag cannot be used when passing resource/name arguments
    deployment.apps/web env updated
    error: at least one environment variable must be provided
    deployment.apps/web env updated
    # Deployment web, container nginx
    B=1
    "#);
}

#[test]
fn a_template_sees_the_managed_fields() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 -o jsonpath='{.metadata.managedFields[*].manager}{"\n"}'
        k set env deploy/web A=1 -o jsonpath='{.metadata.managedFields[*].manager}{"\n"}' | grep -o kubectl-set"#;
    assert_snapshot!(run(script), @r#"
    kubectl-create
    kubectl-set
    "#);
}

#[test]
fn expose_keeps_what_it_has_read_from_the_first_object() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 --port=80
        k create deployment db --image=redis --replicas=0 --port=6379
        k expose deployment web db -o jsonpath='{.metadata.name} {.spec.selector} {..port}{"\n"}'
        echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {selector: {}}}' | k expose -f - --port=80
        k expose deploy/web --name=other -n default --overrides='{"metadata": {"namespace": "x"}}'"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    deployment.apps/db created
    web {"app":"web"} 80
    db {"app":"web"} 80
    error: couldn't retrieve selectors via --selector flag or introspection: invalid deployment: no selectors, therefore cannot be exposed
    Error from server (BadRequest): the namespace of the provided object does not match the namespace sent on the request
    [exit 1]
    "#);
}

#[test]
fn autoscale_goes_on_after_an_error_and_hides_that_of_the_server() {
    let script = r#"
        for name in web db; do k create deployment $name --image=nginx --replicas=0; done
        k autoscale deploy/web --max=4294967298 2>&1 | cut -d: -f1-2
        k autoscale deploy/web --max=2
        k autoscale deploy/web deploy/db --max=2
        k autoscale deploy/web --max=2 --cpu=50%
        k autoscale deploy/web --max=2 --cpu=1e3 --dry-run=client -o jsonpath='{..averageValue}{"\n"}'
        k autoscale deploy/web --max=2 --memory=1048576 --dry-run=client 2>&1 | cut -c1-28"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    deployment.apps/db created
    error: invalid argument "4294967298" for "--max" flag
    See 'kubectl autoscale --help' for usage.
    horizontalpodautoscaler.autoscaling/web autoscaled
    horizontalpodautoscaler.autoscaling/db autoscaled
    error: failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: empty input
    Error from server (AlreadyExists): horizontalpodautoscalers.autoscaling "web" already exists
    1
    error: quantities must match
    "#);
}

#[test]
fn a_generator_saves_and_prints_a_go_struct() {
    let script = r#"
        k create job a --image=busybox --save-config --dry-run=client -o yaml | grep '{"'
        k create cronjob a --image= --schedule=@daily --dry-run=client -o jsonpath='{..containers}{"\n"}'
        k create service clusterip a --tcp=0 --dry-run=client -o jsonpath='{..ports}{"\n"}'
        k create secret generic a --validate=maybe --dry-run=client
        k create job a --from=cronjob/
        k create role a --verb=read
        k create token default --template='{{.kind}}' | cut -c1-3"#;
    assert_snapshot!(run(script), @r#"
          {"kind":"Job","apiVersion":"batch/v1","metadata":{"name":"a"},"spec":{"template":{"metadata":{},"spec":{"containers":[{"name":"a","image":"busybox","resources":{}}],"restartPolicy":"Never"}}},"status":{}}
    [{"name":"a","resources":{}}]
    [{"name":"0","port":0,"protocol":"TCP","targetPort":0}]
    error: invalid - validate option "maybe"; must be one of: strict (or true), warn, ignore (or false)
    error: arguments in resource/name form must have a single resource and name
    Warning: 'read' is not a standard resource verb
    error: at least one resource must be specified
    eyJ
    "#);
}

#[test]
fn the_rules_of_an_ingress_are_split_as_kubectl_splits_them() {
    let script = r#"
        show() { k create ingress a --dry-run=client -o jsonpath='{..port} {.spec.tls}{"\n"}' "$@"; }
        show --rule=h/=web:80:90,https
        show --rule=h/=web:80,tls=a,b
        show --rule=/a=web:80,tls=one --rule=/b=web:0,tls=two
        show --rule=h/=web:.8"#;
    assert_snapshot!(run(script), @r#"
    {"number":80} [{"hosts":["h"]}]
    {"number":80} 
    {"number":80} {} [{"secretName":"one"}]
    error: rule h/=web:.8 is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]
    [exit 1]
    "#);
}
