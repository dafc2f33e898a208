//! The verbs that write, and `describe`, as they were run beside kubectl 1.36.2.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_generated_object_has_its_fields_in_the_order_of_go() {
    let script = r#"
        k create configmap a --from-literal=b=c --dry-run=client -o json | jq -c
        k create deployment a --image=nginx --replicas=0 > /dev/null
        k set image deployment/a nginx=httpd -o json | jq -c '.spec | keys_unsorted[:3]'
        k expose deployment a --port=80 --overrides='{"spec": {"ports": [{"port": 81}]}}' \
            --dry-run=client -o json | jq -c .spec.ports
        k create token default -o ''"#;
    assert_snapshot!(run(script), @r#"
    {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a"},"data":{"b":"c"}}
    ["replicas","selector","template"]
    [{"port":81,"targetPort":0}]
    tokenrequest.authentication.k8s.io/default created
    "#);
}

#[test]
fn autoscale_prints_the_version_that_it_has_fallen_back_on() {
    let script = r#"
        k create deployment a --image=nginx --replicas=0 > /dev/null
        k autoscale deployment a --max=2 --cpu=0% -o yaml | grep -E '^apiVersion|CPU'"#;
    assert_snapshot!(run(script), @r"
    apiVersion: autoscaling/v1
      targetCPUUtilizationPercentage: 80
    ");
}

#[test]
fn edit_shows_an_object_in_the_version_of_its_file() {
    let script = r#"
        echo '{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: {
            maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}' > a.yaml
        k create -f a.yaml > /dev/null
        KUBE_EDITOR='sed -i "s/Percentage: 80/Percentage: 60/"' k edit -f a.yaml --output-patch
        k get hpa a -o json | jq '.spec.metrics[].resource.target.averageUtilization'"#;
    assert_snapshot!(run(script), @r#"
    Patch: {"spec":{"targetCPUUtilizationPercentage":60}}
    horizontalpodautoscaler.autoscaling/a edited
    60
    "#);
}

#[test]
fn server_side_apply_takes_over_no_fields_of_another_version() {
    let script = r#"
        schema='{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}'
        echo "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
            metadata: {name: tabs.ex.io}, spec: {group: ex.io, scope: Namespaced,
            names: {plural: tabs, kind: Tab}, versions: [
                {name: v1, served: true, storage: true, schema: $schema},
                {name: v2, served: true, storage: false, schema: $schema}]}}" | k create -f - > /dev/null
        sleep 1
        echo '{apiVersion: ex.io/v1, kind: Tab, metadata: {name: t}, spec: {a: 1, b: 2}}' | k apply -f -
        echo '{apiVersion: ex.io/v2, kind: Tab, metadata: {name: t}, spec: {a: 1}}' | k apply --server-side -f -
        k get tab t -o json | jq -c .spec"#;
    assert_snapshot!(run(script), @r#"
    tab.ex.io/t created
    tab.ex.io/t serverside-applied
    {"a":1,"b":2}
    "#);
}

#[test]
fn errors_of_manifests_come_in_the_order_of_the_file() {
    let script = r#"
        printf 'apiVersion: v1\nkind: Tab\n---\napiVersion: v1\n' | k apply -f - 2>&1 | cut -d: -f1
        echo '{kind: Deployment, metadata: {name: a}}' | k delete -f - 2>&1 | grep -o 'no matches.*'"#;
    assert_snapshot!(run(script), @r#"
    resource mapping not found for name
    ensure CRDs are installed first
    error validating "STDIN"
    no matches for kind "Deployment" in version ""
    "#);
}

#[test]
fn a_stray_comma_makes_an_empty_part_of_a_list() {
    let script = r#"
        k create configmap a --dry-run=client -o yaml > a.yaml
        k apply -f a.yaml,
        k create secret generic a --from-file=a.yaml,
        k create role a --verb=get --resource=pods,"#;
    assert_snapshot!(run(script), @r#"
    error: the path "" does not exist
    error: error reading : no such file or directory
    error: resource must be specified if apiGroup/subresource specified
    [exit 1]
    "#);
}

#[test]
fn diff_compares_a_new_secret_with_null() {
    let script = "k create secret generic a --dry-run=client -o yaml | k diff -f - | sed -n 5,6p";
    assert_snapshot!(run(script), @r"
    -null
    +apiVersion: v1
    ");
}

#[test]
fn a_warning_of_the_server_is_printed_once_in_a_command() {
    let script = r#"
        echo '{apiVersion: v1, kind: Endpoints, metadata: {name: a}}' | k apply -f - &> /dev/null
        echo '{apiVersion: v1, kind: Endpoints, metadata: {name: a, labels: {b: c}}}' | k apply -f -"#;
    assert_snapshot!(run(script), @r"
    Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
    endpoints/a configured
    ");
}

#[test]
fn a_refused_exec_is_a_failed_upgrade_of_the_connection() {
    let script = r#"
        k run a --image=nginx --overrides='{"spec": {"nodeSelector": {"a": "b"}}}' > /dev/null
        k create clusterrolebinding ann --clusterrole=view --user=ann > /dev/null
        k exec a -- true
        k attach a -q --as=ann"#;
    assert_snapshot!(run(script), @r#"
    error: unable to upgrade connection: pod a does not have a host assigned
    error: unable to upgrade connection: pods "a" is forbidden: User "ann" cannot create resource "pods/attach" in API group "" in the namespace "default"
    [exit 1]
    "#);
}

#[test]
fn cp_names_the_default_container_of_a_download_on_standard_output() {
    let script = r#"
        k run a --image=nginx --override-type=strategic --overrides='{"spec": {"initContainers":
            [{"name": "b", "image": "busybox", "command": ["true"]}]}}' > /dev/null
        k wait --for=condition=Ready pod/a --timeout=2m > /dev/null
        k cp a:etc/hostname name 2> /dev/null"#;
    assert_snapshot!(run(script), @r#"Defaulted container "a" out of: a, b (init)"#);
}

#[test]
fn describe_shows_whom_a_signing_request_is_for() {
    let script = r#"
        openssl genrsa -out key 2048 2> /dev/null
        openssl req -new -key key -subj /CN=ann/O=dev -addext subjectAltName=DNS:a.b,IP:1.2.3.4 -out csr
        echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a},
            spec: {signerName: ex.io/s, expirationSeconds: 86400, usages: [client auth],
            request: $(base64 -w0 csr)}}" | k create -f - > /dev/null
        k describe csr a | grep -v Timestamp | sed 's/ *$//'"#;
    assert_snapshot!(run(script), @r"
    Name:                a
    Labels:              <none>
    Annotations:         <none>
    Requesting User:     kubernetes-admin
    Signer:              ex.io/s
    Requested Duration:  24h
    Status:              Pending
    Subject:
      Common Name:    ann
      Serial Number:
      Organization:   dev
    Subject Alternative Names:
             DNS Names:     a.b
             IP Addresses:  1.2.3.4
    Events:  <none>
    ");
}

#[test]
fn addresses_and_the_objects_of_csi_have_descriptions_of_their_own() {
    let script = r#"
        storage='apiVersion: storage.k8s.io/v1, metadata: {name: a}'
        echo "{$storage, kind: VolumeAttributesClass, driverName: d.io, parameters: {b: c}}" | k create -f - &> /dev/null
        echo "{$storage, kind: CSINode, spec: {drivers: [{name: d.io, nodeID: i, topologyKeys: [x, z]}]}}" |
            k create -f - &> /dev/null
        k describe servicecidr | grep CIDRs
        k describe ipaddress 10.96.0.1 | grep Resource
        k describe volumeattributesclass a | grep Parameters
        k describe csinode a | grep Topology"#;
    assert_snapshot!(run(script), @r"
    CIDRs:        10.96.0.0/12
      Resource:   services
    Parameters:   b=c
          Topology Keys:  [x z]
    ");
}

#[test]
fn describe_spells_labels_and_numbers_as_kubectl_does() {
    let script = r#"
        k describe flowschema exempt | grep -o 'Non Resource U.*'
        echo '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
            metadata: {name: tabs.ex.io}, spec: {group: ex.io, scope: Cluster,
            names: {plural: tabs, kind: Tab}, versions: [{name: v1, served: true, storage: true, schema:
            {openAPIV3Schema: {type: object, properties: {size: {type: integer, minimum: 1}}}}}]}}' |
            k create -f - > /dev/null
        k describe crd tabs.ex.io | grep -o 'Minimum.*'
        echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {capacity: {storage: 1Gi},
            accessModes: [ReadWriteOnce], csi: {driver: d.io, volumeHandle: h, volumeAttributes: {b: c}}}}' |
            k create -f - &> /dev/null
        k describe pv a | grep -o 'VolumeAttributes:.*'"#;
    assert_snapshot!(run(script), @r"
    Non Resource URLs:
    Minimum:  1
    VolumeAttributes:      b=c
    ");
}

#[test]
fn replace_prints_the_version_of_its_file_and_a_template_sees_the_managers() {
    let script = r#"
        echo 'apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: a}
spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}' > a.yaml
        k create -f a.yaml > /dev/null
        k replace -f a.yaml -o jsonpath='{.apiVersion} {.metadata.managedFields[0].operation}'"#;
    assert_snapshot!(run(script), @"autoscaling/v1 Update");
}

#[test]
fn rollout_undo_has_no_field_manager_of_its_own() {
    let script = r#"
        k create deployment a --image=nginx --replicas=0 > /dev/null
        k set image deployment/a nginx=httpd > /dev/null; k rollout undo deployment/a > /dev/null
        k get deployment a -o jsonpath='{..manager}' | tr ' ' '\n' | grep -x 'kubectl\(-rollout\)\?'"#;
    assert_snapshot!(run(script), @"kubectl");
}
