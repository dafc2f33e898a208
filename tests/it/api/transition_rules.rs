//! Rules of custom resources that compare with `oldSelf`.

use super::{apply, assert_transcript, cluster_with};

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
