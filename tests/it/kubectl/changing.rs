//! The commands of kubectl that change objects.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn autoscale_gives_bare_numbers_a_unit() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0
        k autoscale deploy/web --max=3 --cpu=500 --memory=200 -o jsonpath='{..averageValue}'; echo
        k autoscale deploy/web --max=3 --cpu=half
        k autoscale deploy/web --max=3 --cpu=x%
        k autoscale deploy/web --max=3 --cpu=50% --cpu-percent=50 2>&1 | tail -1"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    500m 200Mi
    error: invalid resource cpu value: half
    error: invalid percentage value: x
    error: --cpu-percent and --cpu are mutually exclusive
    "#);
}

#[test]
fn local_changes_files_and_leaves_the_cluster_alone() {
    let script = r#"
        k create deployment web --image=nginx --dry-run=client -o yaml > web.yaml
        k set image --local -f web.yaml nginx=nginx:1.28 -o jsonpath='{..image}'; echo
        k set env --local -f web.yaml A=1 -o jsonpath='{..env}'; echo
        k set resources --local -f web.yaml --limits=cpu=1
        k set serviceaccount --local -f web.yaml robot
        k label --local -f web.yaml a=b -o jsonpath='{.metadata.labels}'; echo
        k annotate --local -f web.yaml a=b
        k patch --local -f web.yaml -p '{"spec":{"replicas":4}}' -o jsonpath='{.spec.replicas}'; echo
        k label --local deploy/web a=b
        k set image --local -f web.yaml nginx=httpd --dry-run=server
        k get deployments"#;
    assert_snapshot!(run(script), @r#"
    nginx:1.28
    [{"name":"A","value":"1"}]
    deployment.apps/web resource requirements updated
    deployment.apps/web serviceaccount updated
    {"a":"b","app":"web"}
    deployment.apps/web annotated
    4
    error: can only use local files by -f pod.yaml or --filename=pod.json when --local=true is set
    error: cannot specify --local and --dry-run=server - did you mean --dry-run=client?
    No resources found in default namespace.
    "#);
}

#[test]
fn apply_prunes_what_was_applied_and_is_no_longer_in_the_files() {
    let script = r#"
        for name in a b c; do
            k create configmap $name --dry-run=client -o yaml | k label --local -f - app=web -o yaml > $name.yaml
        done
        k apply -f a.yaml -f b.yaml; k create -f c.yaml
        k apply -f a.yaml --prune 2>&1 | cut -c1-72
        k apply -f a.yaml --prune --all --prune-allowlist=ConfigMap
        k apply -f a.yaml --prune --all --prune-allowlist=core/v1/Secret
        k apply -f a.yaml --prune --all --prune-allowlist=core/v1/ConfigMap --dry-run=client
        k apply -f a.yaml --prune -l app=web 2> /dev/null
        k get configmaps -l app=web -o name"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    configmap/b created
    configmap/c created
    error: all resources selected for prune without explicitly passing --all
    error: invalid GroupVersionKind format: ConfigMap, please follow <group/version/kind>
    configmap/a unchanged
    configmap/a unchanged (dry run)
    configmap/b pruned (dry run)
    configmap/a unchanged
    configmap/b pruned
    configmap/a
    configmap/c
    "#);
}

#[test]
fn set_env_reaches_init_containers_and_names_its_sources() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0; k create configmap db --from-literal=db.host=x
        k patch deploy/web -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"setup","image":"busybox"}]}}}}'
        k set env deploy/web --from=cm/db --prefix=MY_ A=1
        k set env deploy/web --list
        k set env deploy/web -c 'ngi*' MY_A=2 --overwrite=false
        k set env deploy/web -c other B=1
        k set env deploy/web -e MY_A
        k set env deploy/web 1A=1 2>&1 | cut -c1-35"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/web created
    configmap/db created
    deployment.apps/web patched
    Warning: key db.host transferred to DB_HOST
    deployment.apps/web env updated
    # Deployment web, container nginx
    MY_A=1
    # MY_DB_HOST from configmap db, key db.host
    # Deployment web, container setup
    MY_A=1
    # MY_DB_HOST from configmap db, key db.host
    error: deployments/web 'MY_A' already has a value (1), and --overwrite is false
    Warning: Deployment/web does not have any containers matching "other"
    error: unknown environment variable: MY_A
    error: "1A" is not a valid key name
    "#);
}

#[test]
fn labels_of_several_objects_are_listed_under_headings() {
    let script = r#"
        k create configmap a; k create configmap b; k label cm a b x=1 y=2
        k label cm a b --list
        k label cm a x=3 y=4
        k annotate cm a x=1 x-
        k label cm --all -l x=1 z=1"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    configmap/b created
    configmap/a labeled
    configmap/b labeled
    Listing labels for ConfigMap./a:
     x=1
     y=2
    Listing labels for ConfigMap./b:
     x=1
     y=2
    'x' already has a value (1), and --overwrite is false
    'y' already has a value (2), and --overwrite is false
    error: can not both modify and remove the following annotation(s) in the same command: x
    error: cannot set --all and --selector at the same time
    [exit 1]
    "#);
}

#[test]
fn create_role_checks_its_verbs_and_keeps_wildcards_in_their_group() {
    let script = r#"
        show() { k create "$@" --dry-run=client -o jsonpath='{.rules}{"\n"}'; }
        show role r --verb=get --resource='*'
        show role r --verb=get --resource='*.apps' --resource-name=a,b
        show clusterrole r --verb=impersonate --resource=users
        show role r --verb=read --resource=po
        show role r --verb=bind --resource=pods
        show clusterrole r --verb=list --non-resource-url=/healthz"#;
    assert_snapshot!(run(script), @r#"
    [{"apiGroups":[""],"resources":["*"],"verbs":["get"]}]
    [{"apiGroups":["apps"],"resourceNames":["a,b"],"resources":["*"],"verbs":["get"]}]
    [{"apiGroups":[""],"resources":["users"],"verbs":["impersonate"]}]
    Warning: 'read' is not a standard resource verb
    [{"apiGroups":[""],"resources":["pods"],"verbs":["read"]}]
    error: can not perform 'bind' on 'pods' in group ''
    error: invalid verb: 'list' for nonResourceURL
    [exit 1]
    "#);
}

#[test]
fn generators_refuse_what_kubectl_refuses() {
    let script = r#"
        echo 'export A=1' > app.env
        k create configmap a --from-env-file=app.env 2>&1 | cut -c1-41
        k create configmap a --from-env-file=app.env --from-literal=b=2
        k create secret generic a --from-literal=a=1 --from-literal=a=2
        k create secret generic a; k create secret generic a
        k create pdb a --selector=a=b --min-available=half
        k create ingress a --rule=/=web:80 --annotation=a
        k taint node --all a:NoSchedule a-
        k scale deploy/none --replicas=1"#;
    assert_snapshot!(run(script), @r#"
    error: "export A" is not a valid key name
    error: from-env-file cannot be combined with from-file or from-literal
    error: cannot add key a, another key by that name already exists
    secret/a created
    error: failed to create secret secrets "a" already exists
    error: invalid format specified for min-available
    error: annotation a is invalid and should be in format key=[value]
    error: can not both modify and remove the following taint(s) in the same command: a=
    Error from server (NotFound): deployments.apps "none" not found
    [exit 1]
    "#);
}

#[test]
fn generators_keep_commas_and_the_order_of_ports() {
    let script = r#"
        k create ingress a --rule='a/=w:80,tls=s' --rule='b/=w:80,tls=s' --annotation=allow=x,y \
            --dry-run=client -o jsonpath='{.spec.tls} {.metadata.annotations}'; echo
        k run a --image=nginx --annotations=allow=x,y --dry-run=client -o jsonpath='{.metadata.annotations}'; echo
        k create service clusterip a --tcp=443 --tcp=80
        k expose service a --name=b -o jsonpath='{.spec.ports[*].port}'; echo"#;
    assert_snapshot!(run(script), @r#"
    [{"hosts":["a","b"],"secretName":"s"}] {"allow":"x,y"}
    {"allow":"x,y"}
    service/a created
    443 80
    "#);
}

#[test]
fn replace_keeps_only_an_applied_configuration_that_the_file_has() {
    let script = r#"
        k create configmap a --dry-run=client -o yaml > a.yaml
        k apply -f a.yaml; k replace -f a.yaml
        k get configmap a -o jsonpath='[{.metadata.annotations}]'; echo
        k create -f a.yaml -f a.yaml --dry-run=client -o yaml | grep -c -e ---"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    configmap/a replaced
    []
    1
    "#);
}

#[test]
fn the_right_to_delete_is_enough_to_delete() {
    let script = r#"
        k create configmap a; k create role remover --verb=delete --resource=configmaps
        k create rolebinding remover --role=remover --user=ada
        k delete configmap a --as=ada --cascade=false"#;
    assert_snapshot!(run(script), @r#"
    configmap/a created
    role.rbac.authorization.k8s.io/remover created
    rolebinding.rbac.authorization.k8s.io/remover created
    warning: --cascade=false is deprecated (boolean value) and can be replaced with --cascade=orphan.
    configmap "a" deleted from default namespace
    "#);
}

#[test]
fn a_forced_replacement_separates_its_yaml_documents() {
    assert_snapshot!(run(r#"
for name in a b; do kubectl create configmap $name --dry-run=client -o yaml > $name.yaml; done
kubectl replace --force -f a.yaml -f b.yaml -o yaml | grep -c '^---'
"#), @r#"
    1
    "#);
}
