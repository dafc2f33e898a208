//! kustomize's strategic merge, and what else it checks while it changes resources.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn ports_are_told_apart_by_protocol_and_a_map_can_be_deleted() {
    let script = r#"
cat > pod.yaml <<'END'
apiVersion: v1
kind: Pod
metadata: {name: dns}
spec:
  volumes: [{name: v, emptyDir: {}}]
  containers:
  - name: a
    ports: [{containerPort: 53, protocol: UDP}, {containerPort: 53, protocol: TCP}]
END
cat > patch.yaml <<'END'
apiVersion: v1
kind: Pod
metadata: {name: dns}
spec:
  volumes: [{name: v, emptyDir: {$patch: delete}}]
  containers:
  - name: a
    ports: [{containerPort: 53, protocol: UDP, name: udp}]
END
echo '{resources: [pod.yaml], patches: [{path: patch.yaml}]}' > kustomization.yaml
k kustomize ."#;
    assert_snapshot!(run(script), @r#"
    apiVersion: v1
    kind: Pod
    metadata:
      name: dns
    spec:
      containers:
      - name: a
        ports:
        - containerPort: 53
          name: udp
          protocol: UDP
        - containerPort: 53
          protocol: TCP
      volumes:
      - name: v
    "#);
}

/// `build RESOURCES FIELDS` builds a kustomization, and `merge OLD PATCH` patches a container.
const BUILD: &str = r#"
build() {
    printf -- '---\n%s\n' "$1" > r.yaml
    echo "{resources: [r.yaml], $2}" > kustomization.yaml
    kubectl kustomize . 2>&1 >out.yaml | grep -v '^#'
}
pod() { echo "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, $1}]}}"; }
show() { [ ! -s out.yaml ] || yq -o json -I0 "$1" out.yaml; }
merge() {
    printf -- '---\n%s\n' "$(pod "$2")" > p.yaml
    build "$(pod "$1")" 'patches: [{path: p.yaml}]'
    show '.spec.containers[0] | del(.name)'
}
"#;

#[test]
fn a_port_matches_only_with_the_same_protocol() {
    let script = r#"
udp='{containerPort: 53, protocol: UDP}'
merge "ports: [$udp, {containerPort: 53, protocol: TCP}]" 'ports: [{containerPort: 53, protocol: TCP, name: x}]'
merge "ports: [$udp]" 'ports: [{containerPort: 53, name: x}]'
merge 'ports: [{containerPort: 53}]' "ports: [$udp, {containerPort: 80}]""#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    {"ports":[{"containerPort":53,"protocol":"UDP"},{"containerPort":53,"name":"x","protocol":"TCP"}]}
    {"ports":[{"containerPort":53,"protocol":"UDP"}]}
    {"ports":[{"containerPort":80},{"containerPort":53}]}
    "#);
}

#[test]
fn lists_follow_their_directives_and_need_their_keys() {
    let script = r#"
merge 'env: [{name: a}]' 'env: [{$patch: delete}]'
merge 'env: [{name: a}]' 'env: [{$patch: merge}, {name: b}]'
merge 'env: [{name: a, value: old}, {name: a, value: new}]' 'image: i'
merge 'env: [{name: a}]' 'env: {name: b}'
merge 'env: [{name: a}]' 'env: [{value: v}]'"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    {}
    {"env":[{"name":"b"},{"name":"a"}]}
    {"env":[{"name":"a","value":"new"}],"image":"i"}
    error: wrong node kind: expected SequenceNode but got MappingNode
    error: podlab does not model merging a list whose element {"value":"v"} has no `name`; kustomize would drop elements of that list without a word
    "#);
}

#[test]
fn the_finalizers_of_a_custom_resource_are_replaced() {
    let script = r#"
tom() { echo "{apiVersion: pets.example/v1, kind: Cat, metadata: {name: tom, finalizers: [$1]}}"; }
printf -- '---\n%s\n' "$(tom b)" > p.yaml
build "$(tom a)" 'patches: [{path: p.yaml}]'; show .metadata.finalizers"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"["b"]"#);
}

#[test]
fn yes_and_off_are_strings_in_resources_and_patches() {
    let script = "merge 'args: [yes], tty: true' 'command: [off]'";
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"{"args":["yes"],"command":["off"],"tty":true}"#);
}

#[test]
fn vague_targets_and_references_are_refused() {
    let script = r#"
build "$(pod 'image: i')" "patchesJson6902: [{target: {kind: Pod}, patch: '- {op: remove, path: /spec}'}]"
build "$(pod 'image: i')" 'vars: [{name: V, objref: {kind: Pod, name: p}}]'
build "$(pod 'args: [1]')" 'vars: [{name: V, objref: {apiVersion: v1, kind: Pod, name: p}}]'
build "$(pod 'image: i')" "replacements: [{source: {kind: Pod}, targets: [{select: {kind: Pod}, fieldPaths: ['metadata.[name]']}]}]"
build "$(for namespace in a b; do
    printf '{apiVersion: v1, kind: ServiceAccount, metadata: {name: s, namespace: %s}}\n---\n' $namespace
done)
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: b}, subjects: [{name: s}]}" 'namePrefix: x-'"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    error: must specify the target name
    error: var 'V' cannot be mapped to a field in the set of known resources
    error: considering field 'spec/containers/args' of object Pod.v1.[noGrp]/p.[noNs]: invalid value type expect a string
    error: list path element must contain fieldName=fieldValue for element to match
    error: considering field 'subjects' of object ClusterRoleBinding.v1.rbac.authorization.k8s.io/x-b.[noNs]: found multiple possible referrals: ServiceAccount.v1.[noGrp]/x-s.a, ServiceAccount.v1.[noGrp]/x-s.b
    "#);
}

#[test]
fn an_unknown_variable_hides_those_inside_it() {
    let script = r#"
build "$(pod 'args: ["$(V)", "$(A$(V))"]')" 'vars: [{name: V, objref: {apiVersion: v1, kind: Pod, name: p}}]'
show '.spec.containers[0].args'"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"["p","$(A$(V))"]"#);
}

#[test]
fn a_generator_that_replaces_a_secret_drops_its_string_data() {
    let script = r#"
echo '{apiVersion: v1, kind: Secret, metadata: {name: s, labels: {a: b}}, stringData: {old: x}}' > s.yaml
echo '{resources: [s.yaml], secretGenerator: [{name: s, behavior: replace, literals: [new=y]}]}' > kustomization.yaml
k kustomize ."#;
    assert_snapshot!(run(script), @r"
    apiVersion: v1
    data:
      new: eQ==
    kind: Secret
    metadata:
      labels:
        a: b
      name: s
    type: Opaque
    ");
}

#[test]
fn a_generator_does_not_choose_between_two_bases() {
    let script = r#"
for base in a b; do
  mkdir $base; echo "{namePrefix: $base-, configMapGenerator: [{name: c, literals: [x=1]}]}" > $base/kustomization.yaml
done
echo '{resources: [a, b], configMapGenerator: [{name: c, behavior: merge, literals: [x=2]}]}' > kustomization.yaml
k kustomize ."#;
    let printed = run(script);
    assert!(printed.contains("found multiple objects that could accept merge"), "{printed}");
}

#[test]
fn a_patch_needs_a_kind_a_name_and_exactly_one_resource_of_its_version() {
    let script = r#"
build "$(pod 'image: i')" "patches: [{patch: '{apiVersion: v2, kind: Pod, metadata: {name: p}}'}]"
build "$(pod 'image: i')" "patches: [{target: {kind: Pod}, patch: '{op: remove, path: /spec}'}]"
: > empty.yaml; build "$(pod 'image: i')" 'patchesStrategicMerge: [empty.yaml]'
for base in a b; do
  mkdir $base; pod '' > $base/p.yaml; echo "{namePrefix: $base-, resources: [p.yaml]}" > $base/kustomization.yaml
done
echo "{resources: [a, b], patches: [{patch: '$(pod 'image: i')'}]}" > kustomization.yaml
k kustomize ."#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    error: no resource matches strategic merge patch "Pod.v2.[noGrp]/p.[noNs]": no matches for Id Pod.v2.[noGrp]/p.[noNs]; failed to find unique target for patch Pod.v2.[noGrp]/p.[noNs]
    error: unable to parse SM or JSON patch from [patch: "{op: remove, path: /spec}"]
    error: patch appears to be empty; files=[empty.yaml], Patch=
    error: no resource matches strategic merge patch "Pod.v1.[noGrp]/p.[noNs]": multiple matches for Id Pod.v1.[noGrp]/p.[noNs]; failed to find unique target for patch Pod.v1.[noGrp]/p.[noNs]
    [exit 1]
    "#);
}

#[test]
fn a_json_patch_finds_annotations_and_is_lenient_about_its_paths() {
    let script = r#"
change() { build "$(pod 'args: [a, b]')" "patches: [{target: {name: p}, patch: '- $1'}]"; }
change '{op: add, path: /metadata/annotations/x, value: 1}'; show .metadata.annotations
change '{op: add, path: spec/hostname, value: h}'; show .hostname
change '{op: remove, path: /spec/containers/0/args/-1}'; show '.spec.containers[0].args'
change '{op: nope, path: /spec}'"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    {"x":"1"}
    "h"
    ["a"]
    error: Unexpected kind: nope
    "#);
}

#[test]
fn the_spelling_of_a_value_shows_in_the_result() {
    let script = r#"
merge 'env: [{name: a, value: "80"}, {name: b, value: x}]' 'env: [{name: a, value: 81}, {name: b, value: 82}]'
merge 'resources: , stdin: null' 'image: i'
build '{apiVersion: v1, kind: A, metadata: {name: a, annotations: {v: 1.10, day: 2020-01-01}}, day: 2020-01-01}' ''
show '[.metadata.annotations, .day]'"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    {"env":[{"name":"a","value":"81"},{"name":"b","value":82}]}
    {"image":"i","stdin":null}
    [{"day":"2020-01-01","v":"1.10"},"2020-01-01T00:00:00Z"]
    "#);
}

#[test]
fn a_replacement_writes_the_text_of_its_source_with_the_type_of_its_target() {
    let script = r#"
copy() {
  build "$(pod 'image: i, tty: true, version: 1.10')" "replacements: [{source: {kind: Pod, fieldPath: spec.containers.0.version},
    targets: [{select: {$2}, fieldPaths: ['spec.containers.0.$1'], options: {create: true}}]}]"
  show '.spec.containers[0] | [.image, .ports]'
}
copy image
copy image 'namespace: default'
copy 'ports.[containerPort=80].name'
copy tty"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    ["1.10",null]
    ["i",null]
    ["i",[{"containerPort":80,"name":1.1}]]
    error: yaml: cannot decode !!float `1.10` as a !!bool
    "#);
}

#[test]
fn resources_of_the_wrong_shape_or_with_the_same_id_are_refused() {
    let script = r#"
binding() { echo "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, subjects: $1}"; }
build "$(binding '{name: default}')" 'namespace: shop'
build "$(binding '[{kind: ServiceAccount, name: s, namespace: null}]')" ''
build '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: [a]}}' 'commonLabels: {a: b}'
build "$(pod ''; echo ---; echo '{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: default}}')" ''"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    error: setting namespace on (cluster)role binding subjects: wrong node kind: expected SequenceNode but got MappingNode
    error: Invalid Input: namespace is blank for resource "RoleBinding.v1.rbac.authorization.k8s.io/b.[noNs]"
    error: considering field 'spec/selector' of object Service.v1.[noGrp]/s.[noNs]: wrong node kind: expected MappingNode but got SequenceNode
    error: may not add resource with an already registered id: Pod.v1.[noGrp]/p.default
    "#);
}

#[test]
fn an_image_is_matched_by_a_pattern_and_an_empty_tag_changes_nothing() {
    let script = r#"
for change in "name: '.*', newTag: x" "name: i, newTag: ''"; do
  build "$(pod 'image: "i:1"')" "images: [{$change}]"; show '.spec.containers[0].image'
done"#;
    assert_snapshot!(run(&[BUILD, script].concat()), @r#"
    "i:x"
    "i:1"
    "#);
}
