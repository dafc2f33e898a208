//! `get`, `top`, `logs` and `auth`.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_table_that_cannot_be_sorted_is_empty() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        k get cm --sort-by='.a['
        k get cm --sort-by='.metadata.name[0]'
        k get cm --sort-by='.a[' -o name
        k get cm --sort-by='{.metadata.name}{.b}' -o name
        k get secret --sort-by='.a[' -o name"#;
    assert_snapshot!(run(script), @r#"
    No resources found in default namespace.
    No resources found in default namespace.
    error: unterminated array
    error: unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'
    "#);
}

#[test]
fn booleans_are_unsortable() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        k patch cm a b -p 'immutable: true' >/dev/null
        k get cm --sort-by=.immutable -o name"#;
    assert_snapshot!(run(script), @r#"
    error: Field {.immutable} is an unsortable type
    [exit 1]
    "#);
}

#[test]
fn several_tables_are_sorted_by_what_a_table_has() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        k label cm a later=yes >/dev/null
        k get cm a b --sort-by=.metadata.resourceVersion --no-headers | cut -d' ' -f1"#;
    assert_snapshot!(run(script), @r#"
    b
    a
    "#);
}

#[test]
fn a_refused_list_does_not_put_kinds_before_names() {
    let script = r#"
        k create role r --verb=list --resource=cm >/dev/null
        k create rolebinding r --role=r --user=ann >/dev/null
        k get cm,secret --as=ann --no-headers 2>/dev/null | cut -d' ' -f1"#;
    assert_snapshot!(run(script), @r#"
    kube-root-ca.crt
    "#);
}

#[test]
fn templates_and_sorting_see_managed_fields() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        k get cm a -o jsonpath='{.metadata.managedFields[*].manager}{"\n"}'
        k get cm --sort-by='.metadata.managedFields[0].manager' -o name
        k get cm --sort-by='.metadata.managedFields[0].manager' -o yaml | grep -c managedFields"#;
    assert_snapshot!(run(script), @r#"
    kubectl-create
    configmap/kube-root-ca.crt
    configmap/a
    configmap/b
    0
    [exit 1]
    "#);
}

#[test]
fn a_subresource_needs_no_right_to_its_object() {
    let script = r#"
        k create deployment web --image=nginx --replicas=0 >/dev/null
        k create role r --verb=get,patch --resource=deployments/scale >/dev/null
        k create rolebinding r --role=r --user=ann >/dev/null
        k get deploy web --subresource=scale --show-kind --show-labels --as=ann | awk '{print $1, $NF}'
        k get deploy web --subresource=scale -o custom-columns=N:.metadata.name --no-headers
        k patch deploy web --subresource=scale --type=merge -p '{"spec":{"replicas":1}}' --as=ann
        k get cm kube-root-ca.crt --subresource=status --ignore-not-found"#;
    assert_snapshot!(run(script), @r#"
    NAME LABELS
    deployment.apps/web <none>
    web
    scale.autoscaling/web patched
    "#);
}

#[test]
fn a_watch_aligns_the_objects_that_it_begins_with() {
    let script = r#"
        for name in a b; do k create cm $name --from-literal=x=$name; done >/dev/null
        timeout 1 kubectl get cm -w | cut -c1-23
        timeout 1 kubectl get cm -w -o custom-columns=N:.metadata.name,K:.kind
        timeout 1 kubectl get ns default -w -A | cut -c1-19
        k get cm a b -w -o name"#;
    assert_snapshot!(run(script), @r#"
    NAME               DATA
    a                  1   
    b                  1   
    kube-root-ca.crt   1   
    N                  K
    a                  ConfigMap
    b                  ConfigMap
    kube-root-ca.crt   ConfigMap
    NAMESPACE   NAME   
                default
    configmap/a
    configmap/b
    error: you may only watch a single resource or type of resource at a time
    [exit 1]
    "#);
}

#[test]
fn raw_checks_its_path_and_its_flags() {
    let script = r#"
        k get --raw /a%zz
        k get --raw /version --output-watch-events"#;
    assert_snapshot!(run(script), @r#"
    error: --raw must be a valid URL path: parse "/a%zz": invalid URL escape "%zz"
    error: --output-watch-events option can only be used with --watch or --watch-only
    [exit 1]
    "#);
}

#[test]
fn a_url_is_followed_only_after_a_redirect() {
    let script = r#"
        k create cm conf --from-literal=default.conf='server { listen 80;
          location / { add_header Location /other always; return 300 x; } }' >/dev/null
        k run web --image=nginx --override-type=strategic --overrides='{"spec": {
          "volumes": [{"name": "c", "configMap": {"name": "conf"}}],
          "containers": [{"name": "web", "volumeMounts": [{"name": "c", "mountPath": "/etc/nginx/conf.d"}]}]
        }}' >/dev/null
        k wait --for=condition=Ready pod/web >/dev/null
        timeout 9 kubectl port-forward web 8080:80 >/dev/null & sleep 2
        k get -f http://localhost:8080/a 2>&1 | grep -o 'status code.*'"#;
    assert_snapshot!(run(script), @r#"
    status code=300
    "#);
}

#[test]
fn the_sum_of_top_ignores_further_columns_without_headers() {
    let script = r#"
        sleep 60
        k top pod -A --sum --no-headers | tail -2 | grep -cE '^ {10,20}[_0-9]'"#;
    assert_snapshot!(run(script), @r#"
    2
    "#);
}

#[test]
fn top_checks_selectors_itself() {
    let script = r#"
        k top pod -l 'a=('
        k top pod --field-selector a"#;
    assert_snapshot!(run(script), @r#"
    error: unable to parse requirement: found '(', expected: identifier
    error: invalid selector: 'a'; can't understand 'a'
    [exit 1]
    "#);
}

#[test]
fn logs_takes_times_only_in_the_layout_of_go() {
    let script = r#"
        for time in 2020-01-01 2020-01-01T00:00:00+0100 2020-01-01T00:00:00z; do
          k logs p --since-time=$time
        done
        k logs -l a=b --pod-running-timeout=0
        k logs node/none"#;
    assert_snapshot!(run(script), @r#"
    error: parsing time "2020-01-01" as "2006-01-02T15:04:05Z07:00": cannot parse "" as "T"
    error: parsing time "2020-01-01T00:00:00+0100" as "2006-01-02T15:04:05Z07:00": cannot parse "+0100" as "Z07:00"
    error: parsing time "2020-01-01T00:00:00z" as "2006-01-02T15:04:05Z07:00": cannot parse "z" as "Z07:00"
    error: --pod-running-timeout must be higher than zero
    error: error from server (NotFound): nodes "none" not found in namespace "default"
    [exit 1]
    "#);
}

#[test]
fn can_i_finds_the_group_and_the_resource_that_are_meant() {
    let script = r#"
        k create role r --verb=get --resource=events.events.k8s.io >/dev/null
        k create rolebinding r --role=r --user=ann >/dev/null
        k auth can-i get events.events.k8s.io --as=ann
        k auth can-i get PO
        k auth can-i create bindings
        k auth whoami --template='{{.kind}}' | head -1 | tr -s ' '"#;
    assert_snapshot!(run(script), @r#"
    yes
    yes
    yes
    ATTRIBUTE VALUE
    "#);
}

#[test]
fn a_flag_cannot_stand_before_what_may_be_a_plugin() {
    let script = r#"
        k -n default gte pods"#;
    assert_snapshot!(run(script), @r#"
    Error: flags cannot be placed before plugin name: -n
    [exit 1]
    "#);
}

#[test]
fn logs_takes_an_hour_of_one_digit() {
    let script = r#"k run p --image=busybox --restart=Never -- echo hello >/dev/null; sleep 15
for year in 2020 2040; do echo "$year [$(k logs p --since-time=$year-01-01T8:00:00Z)]"; done"#;
    assert_snapshot!(run(script), @r#"
    2020 [hello]
    2040 []
    "#);
}
