//! Whatever a source holds is carried over, or named as left out.

use super::{assert_has, imported, imported_by, script_output};
use crate::harness::slow;

const POD: &str = "{apiVersion: v1, kind: Pod, metadata: {name: app}, \
    spec: {containers: [{name: app, image: 'ghcr.io/acme/app:1'}]}}";

const ACCESS_AND_ROUTES: &str = "
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader},
   rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: readers},
   roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader},
   subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: 'system:our-own'}}
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge},
   spec: {controller: example.com/edge}}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
   metadata: {name: legacy-1, labels: {kubernetes.io/service-name: legacy}},
   endpoints: [{addresses: [192.0.2.7]}], ports: [{port: 5432}]}
- {apiVersion: v1, kind: Endpoints, metadata: {name: by-hand},
   subsets: [{addresses: [{ip: 192.0.2.8}], ports: [{port: 80}]}]}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: cluster-info}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: leader}}
- {apiVersion: v1, kind: ConfigMap, metadata: {generateName: nameless-}}";

/// As `kubectl get -o yaml` prints it.
fn yaml_list(items: &str) -> String {
    format!("apiVersion: v1\nitems:{items}\nkind: List\nmetadata:\n  resourceVersion: \"\"\n")
}

fn yaml_map(name: &str) -> String {
    format!(
        "apiVersion: v1\ndata:\n  a: |\n    kind: x\nkind: ConfigMap\nmetadata:\n  name: {name}\n"
    )
}

fn json_map(name: &str) -> String {
    let object =
        serde_json::json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}});
    format!("{object:#}\n")
}

#[slow]
#[test]
fn all_outputs_that_were_appended_to_a_file_are_read() {
    let outputs = [
        yaml_list(&format!("\n- {POD}")),
        yaml_list("\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: first}}"),
        yaml_list(" []"),
        yaml_map("second"),
        json_map("third"),
        json_map("fourth"),
        format!("\u{feff}{}", yaml_map("fifth")),
        "kind: ConfigMap\napiVersion: v1\nmetadata: {name: sixth}\n".to_owned(),
    ];
    let dump = outputs.concat();
    let chart =
        ("k8s/more/kustomization.yaml", "{configMapGenerator: [{name: built, literals: [a=b]}]}");

    let file = imported(&dump).1;
    let folder =
        imported_by("new it --from k8s", &[("k8s/dump.yaml", &outputs[..4].concat()), chart]).1;
    for name in ["app", "first", "second", "third", "fourth", "fifth", "sixth"] {
        assert_has(&file, &[&format!("{{name: {name}, namespace: default}}")]);
    }
    assert_has(&folder, &["name: app", "name: first", "name: second", "name: built-"]);
}

#[test]
fn a_mistake_in_a_later_output_is_reported_with_its_line_in_the_file() {
    let dump = yaml_map("first") + "apiVersion: v1\nkind: *nothing\n";
    let folder = super::folder_with(&[("dump", &dump)]);
    assert_has(&crate::harness::podlab(folder.path(), "new it --from dump").1, &["dump:9:7: "]);
}

#[slow]
#[test]
fn roles_classes_and_endpoints_are_carried_over_and_the_rest_is_named() {
    let repeated =
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\nmetadata: {name: b}\n";
    let (folder, lesson) =
        imported(&(yaml_list(&format!("\n- {POD}{ACCESS_AND_ROUTES}")) + repeated));

    let notes = [
        "Lease that a cluster creates automatically: leader",
        "dump: 1 document without apiVersion, kind or name",
        "/metadata, which is given again below",
    ];
    assert_has(&lesson, &notes);

    let script = "k auth can-i get pods --as ada; \
        k get clusterrole/system:our-own ingressclass/edge endpointslice/legacy-1 ep/by-hand cm/cluster-info";
    let found = ["yes", "our-own", "example.com/edge", "192.0.2.7", "192.0.2.8:80", "cluster-info"];
    assert_has(&script_output(&folder, script), &found);
}

#[test]
#[cfg(unix)]
fn a_context_is_asked_for_roles_classes_and_endpoints_and_the_other_kinds_are_named() {
    let kubectl = r#"#!/bin/sh
case "$*" in
  config*) echo prod ;;
  *" pods") /bin/cat pods ;;
  *,roles.*,rolebindings.*,ingressclasses.*,endpointslices.*)
    /bin/cat others; echo "login plugin: the token FAKE-plugin-token has expired" >&2; exit 1 ;;
esac
"#;
    let others = yaml_list(ACCESS_AND_ROUTES);
    let folder = super::folder_with(&[("pods", POD), ("others", &others), ("script", kubectl)]);
    let report = super::imported_context(&folder);
    assert_has(
        &report,
        &["does not request from a context: secrets, leases", "that kubectl failed to list"],
    );

    let lesson = std::fs::read_to_string(folder.path().join("it.yaml")).unwrap();
    assert_has(&lesson, &["name: readers", "name: edge", "name: legacy-1"]);
    assert!(!lesson.contains("FAKE"), "{lesson}");
}
