//! kustomize.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_role_follows_the_new_name_of_a_config_map() {
    assert_snapshot!(run(r#"mkdir app; cd app
kubectl create role r --verb=get --resource=configmaps --resource-name=cfg --dry-run=client -o yaml > r.yaml
echo '{nameprefix: dev-, resources: [r.yaml], configMapGenerator: [{name: cfg, literals: [a=b]}]}' > kustomization.yaml
kubectl kustomize | grep cfg"#), @r#"
      - dev-cfg-4h2mbtbbt6
      name: dev-cfg-4h2mbtbbt6
    "#);
}

#[test]
fn each_copy_of_a_base_refers_to_its_own_objects() {
    assert_snapshot!(run(r#"mkdir app; cd app
mkdir base a b
echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {serviceAccountName: sa}}' > base/p.yaml
echo '{apiVersion: v1, kind: ServiceAccount, metadata: {name: sa}}' > base/sa.yaml
echo 'resources: [p.yaml, sa.yaml]' > base/kustomization.yaml
for it in a b; do echo "{namePrefix: $it-, resources: [../base]}" > $it/kustomization.yaml; done
echo 'resources: [a, b]' > kustomization.yaml
kubectl kustomize | grep -i name"#), @r#"
      name: a-sa
      name: b-sa
      name: a-p
      serviceAccountName: a-sa
      name: b-p
      serviceAccountName: b-sa
    "#);
}

#[test]
fn a_namespace_reaches_an_api_service_and_renames_only_the_core_kind() {
    assert_snapshot!(run(r#"mkdir app; cd app
echo '{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.x}}' > a.yaml
echo '{apiVersion: example.com/v1, kind: Namespace, metadata: {name: bus}}' > n.yaml
echo '{namespace: shop, resources: [a.yaml, n.yaml]}' > kustomization.yaml
kubectl kustomize"#), @r#"
    apiVersion: example.com/v1
    kind: Namespace
    metadata:
      name: bus
      namespace: shop
    ---
    apiVersion: apiregistration.k8s.io/v1
    kind: APIService
    metadata:
      name: v1.x
    spec:
      service:
        namespace: shop
    "#);
}

#[test]
fn a_patch_that_begins_with_a_bracket_has_to_be_json() {
    assert_snapshot!(run(r#"mkdir app; cd app
echo 'patches: [{target: {kind: Pod}, patch: "[{op: remove, path: /spec}]"}]' > kustomization.yaml
kubectl kustomize"#), @r#"
    error: unable to parse SM or JSON patch from [patch: "[{op: remove, path: /spec}]"]
    [exit 1]
    "#);
}

#[test]
fn replacements_copy_fields_and_parts_of_them() {
    assert_snapshot!(run(r#"mkdir app; cd app
echo '{apiVersion: v1, kind: ConfigMap, data: {tag: "1.27", port: "81"}, metadata: {name: c, annotations: {config.kubernetes.io/local-config: "true"}}}' > c.yaml
echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: web, image: "nginx:1", ports: [{containerPort: 80}]}]}}' > p.yaml
echo '- {source: {name: c, fieldPath: data.port}, targets: [{select: {kind: Pod}, fieldPaths: [spec.containers.*.ports.0.containerPort]}]}' > port.yaml
cat > kustomization.yaml <<END
resources: [c.yaml, p.yaml]
replacements:
- path: port.yaml
- source: {kind: ConfigMap, fieldPath: data.tag}
  targets:
  - {select: {name: p}, fieldPaths: ["spec.containers.[name=web].image"], options: {delimiter: ":", index: 1}}
- source: {kind: ConfigMap}
  targets:
  - {select: {}, reject: [{name: c}], fieldPaths: ["metadata.labels.[example.com/from]"], options: {create: true}}
END
kubectl kustomize
sed -i 's/create: true/create: false/' kustomization.yaml; kubectl kustomize
sed -i 's/name: c,/name: d,/' port.yaml; kubectl kustomize"#), @r#"
    apiVersion: v1
    kind: Pod
    metadata:
      labels:
        example.com/from: c
      name: p
    spec:
      containers:
      - image: nginx:1.27
        name: web
        ports:
        - containerPort: 81
    error: unable to find field "metadata.labels.[example.com/from]" in replacement target
    error: nothing selected by [noKind].[noVer].[noGrp]/d.[noNs]:data.port
    [exit 1]
    "#);
}

#[test]
fn built_in_transformers_are_configured_in_files_and_inline() {
    assert_snapshot!(run(r#"mkdir app; cd app
echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {containers: [{image: nginx}]}}' > d.yaml
plugin() { echo "{apiVersion: builtin, kind: $1Transformer, metadata: {name: t, namespace: shop}, $2}"; echo ---; }
{
  plugin Label 'labels: {team: a}, fieldSpecs: [{path: metadata/labels, create: true}]'
  plugin Namespace 'unsetOnly: true'
  plugin ReplicaCount 'replica: {name: d, count: 3}, fieldSpecs: [{path: spec/replicas, create: true}]'
  plugin ImageTag 'imageTag: {name: nginx, newTag: stable}'
} > t.yaml
cat > kustomization.yaml <<END
resources: [d.yaml]
transformers:
- t.yaml
- |
  $(plugin Suffix 'suffix: -v2, fieldSpecs: [{path: metadata/name}]' | head -1)
END
kubectl kustomize
plugin ValueAdd 'value: x' > t.yaml; kubectl kustomize
plugin Patch 'path: p.yaml' > t.yaml; kubectl kustomize"#), @r#"
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      labels:
        team: a
      name: d-v2
      namespace: shop
    spec:
      containers:
      - image: nginx:stable
      replicas: 3
    error: the transformer ValueAddTransformer.builtin.[noGrp]/t.shop is not modelled by podlab
    error: reading 'p.yaml' from a transformer's file is not modelled by podlab; put its content into the transformer, or the transformer into the kustomization
    [exit 1]
    "#);
}

#[test]
fn a_variable_has_the_final_name_of_its_object() {
    assert_snapshot!(run(r#"mkdir app; cd app
echo '{apiVersion: v1, kind: Service, metadata: {name: db}}' > s.yaml
echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{args: ["--host=$(DB)", "$(OTHER)"]}]}}' > p.yaml
echo '{namePrefix: dev-, resources: [s.yaml, p.yaml], vars: [{name: DB, objref: {apiVersion: v1, kind: Service, name: db}}]}' > kustomization.yaml
kubectl kustomize | grep -A2 args"#), @r#"
    # Warning: 'vars' is deprecated. Please use 'replacements' instead. [EXPERIMENTAL] Run 'kustomize edit fix' to update your Kustomization automatically.
      - args:
        - --host=dev-db
        - $(OTHER)
    "#);
}

#[test]
fn a_kustomization_has_one_file_some_content_and_the_kind_of_its_role() {
    assert_snapshot!(run(r#"mkdir -p app/part; cd app
echo 'namePrefix: a-' > part/kustomization.yaml
for text in 'kind: Kustomization' '{apiVersion: v1, resources: []}' 'components: [part]'; do
  echo "$text" > kustomization.yaml; kubectl kustomize
done
cp kustomization.yaml kustomization.yml; kubectl kustomize"#), @r#"
    error: kustomization.yaml is empty
    error: Failed to read kustomization file under .:
    apiVersion for Kustomization should be kustomize.config.k8s.io/v1beta1
    error: expected kind 'Component' for path 'part' but got 'Kustomization'
    error: Found multiple kustomization files under: .
    [exit 1]
    "#);
}

#[test]
fn generators_and_transformers_take_numbers_as_strings() {
    assert_snapshot!(run(r#"mkdir app; cd app
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {port: 80}}' > c.yaml
echo '{apiVersion: builtin, kind: LabelTransformer, metadata: {name: t}, labels: {v: 2}, fieldSpecs: [{path: metadata/labels, create: true}]}' > t.yaml
echo '{resources: [c.yaml], transformers: [t.yaml], configMapGenerator: [{name: c, behavior: merge}]}' > kustomization.yaml
kubectl kustomize"#), @r#"
    apiVersion: v1
    data:
      port: "80"
    kind: ConfigMap
    metadata:
      labels:
        v: "2"
      name: c
    "#);
}

#[test]
fn a_role_follows_the_new_name_of_a_secret() {
    let script = r#"mkdir app; cd app
kubectl create role r --verb=get --resource=secrets --resource-name=key --dry-run=client -o yaml > r.yaml
echo '{resources: [r.yaml], secretGenerator: [{name: key, literals: [a=b]}]}' > kustomization.yaml
kubectl kustomize | grep -o 'key.*'"#;
    assert_snapshot!(run(script), @r#"
    key-k695gkmbtk
    key-k695gkmbtk
    "#);
}

#[test]
fn the_fields_that_podlab_lacks_are_named() {
    let script = r#"mkdir app; cd app
for field in 'configurations: [c.yaml]' 'buildMetadata: [originAnnotations]' 'sortOptions: {order: fifo}'; do
  echo "$field" > kustomization.yaml; kubectl kustomize
done"#;
    assert_snapshot!(run(script), @r#"
    error: `configurations` of a kustomization is not modelled by podlab
    error: `buildMetadata` of a kustomization is not modelled by podlab
    error: `sortOptions` of a kustomization is not modelled by podlab
    [exit 1]
    "#);
}
