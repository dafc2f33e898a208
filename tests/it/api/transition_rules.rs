//! Rules of custom resources that compare with `oldSelf`, and what else is checked of such a kind.

use super::{apply, assert_transcript, cluster_with};
use crate::harness::{assert_output, kubectl_with_stdin};

const DEFINITION: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: pools.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: pools, kind: Pool}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          status:
            type: object
            properties:
              size: &size {type: integer, x-kubernetes-validations: [{rule: self >= oldSelf, message: cannot shrink}]}
          disks:
            type: array
            x-kubernetes-list-type: map
            x-kubernetes-list-map-keys: [name]
            items: {type: object, required: [name], properties: {name: {type: string}, size: *size}}";

#[test]
fn they_hold_in_map_lists_and_in_the_status() {
    let cluster = &mut cluster_with(DEFINITION);
    apply(
        cluster,
        "apiVersion: example.com/v1\nkind: Pool\nmetadata: {name: p}\ndisks: [{name: a, size: 5}]",
    );
    assert_transcript(
        cluster,
        r#"
        $ patch pool p --type=merge -p '{"disks":[{"name":"b","size":1},{"name":"a","size":4}]}'
        The Pool "p" is invalid: disks[1].size: Invalid value: 4: cannot shrink
        $ patch pool p --type=merge -p '{"disks":[{"name":"b","size":1},{"name":"a","size":6}]}'
        pool.example.com/p patched
        $ patch pool p --subresource=status --type=merge -p '{"status":{"size":7}}'
        pool.example.com/p patched
        $ patch pool p --subresource=status --type=merge -p '{"status":{"size":6}}'
        The Pool "p" is invalid: status.size: Invalid value: 6: cannot shrink
        "#,
    );
}

#[test]
fn a_policy_is_type_checked_against_the_schema_of_a_custom_kind() {
    let cluster = &mut cluster_with(DEFINITION);
    apply(
        cluster,
        r#"apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: pools}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [pools]}]
  validations:
  - expression: "object.status.size > 1 && has(object.metadata.labels)"
  - expression: "object.status.size > '1'"
  - expression: "object.status.free > 1""#,
    );

    let warnings = "get validatingadmissionpolicy pools -o jsonpath={.status.typeChecking}";
    let overload = "applied to '(int, string)'";
    assert_output(cluster, warnings, &["Kind=Pool", overload, "undefined field 'free'"]);
    let fields = "get validatingadmissionpolicy pools -o jsonpath=checked:{..fieldRef}";
    assert_output(cluster, fields, &["checked:spec.validations[1].expression"]);
}

#[test]
fn a_custom_object_may_have_a_finalizer_without_a_domain() {
    let cluster = &mut cluster_with(DEFINITION);
    let pool = "apiVersion: example.com/v1\nkind: Pool\nmetadata: {name: a, finalizers: [mine]}";

    let output = kubectl_with_stdin(cluster, "create -f -", Some(pool));
    assert!(output.contains("prefer a domain-qualified finalizer name"), "{output}");
    assert!(output.contains("pool.example.com/a created"), "{output}");
}
