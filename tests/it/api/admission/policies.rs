//! Tests of ValidatingAdmissionPolicy and MutatingAdmissionPolicy.

use super::{apply, booted_cluster};
use crate::harness::{apply_ok, kubectl, kubectl_ok, kubectl_with_stdin, wait};

#[test]
fn a_policy_in_cel_denies_warns_and_takes_parameters() {
    let mut cluster = booted_cluster();
    let output = apply(
        &mut cluster,
        "apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: few}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
  paramKind: {apiVersion: v1, kind: ConfigMap}
  variables: [{name: most, expression: 'int(params.data.most)'}]
  validations:
  - expression: object.spec.replicas <= variables.most
    messageExpression: \"'at most ' + string(variables.most) + ' replicas in ' + namespaceObject.metadata.name\"
  - expression: object.metadata.name != 'bad'
    reason: Forbidden
---
apiVersion: v1
kind: ConfigMap
metadata: {name: limits}
data: {most: '3'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: few-here}
spec:
  policyName: few
  validationActions: [Deny]
  paramRef: {name: limits, namespace: default, parameterNotFoundAction: Deny}
",
    );
    assert_eq!(output.lines().filter(|line| line.ends_with(" created")).count(), 3, "{output}");
    assert_eq!(
        kubectl(&mut cluster, "create deployment many --image=nginx --replicas=4"),
        "error: failed to create deployment: deployments.apps \"many\" is forbidden: ValidatingAdmissionPolicy 'few' with binding \
         'few-here' denied request: at most 3 replicas in default\n"
    );
    assert!(kubectl(&mut cluster, "create deployment bad --image=nginx").ends_with(
        "ValidatingAdmissionPolicy 'few' with binding 'few-here' denied request: failed expression: object.metadata.name != 'bad'\n"
    ));
    assert_eq!(
        kubectl(&mut cluster, "create deployment ok --image=nginx"),
        "deployment.apps/ok created\n"
    );
    // The policy does not match the `scale` subresource.
    assert_eq!(
        kubectl(&mut cluster, "scale deployment ok --replicas=5"),
        "deployment.apps/ok scaled\n"
    );
    kubectl_ok(&mut cluster, "delete configmap limits");
    assert!(kubectl(&mut cluster, "create deployment lost --image=nginx").ends_with(
        "denied request: failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction\n"
    ));
    kubectl_ok(
        &mut cluster,
        "patch validatingadmissionpolicybinding few-here --type=merge -p '{\"spec\":{\"validationActions\":[\"Warn\",\"Audit\"]}}'",
    );
    kubectl_ok(&mut cluster, "create configmap limits --from-literal=most=3");
    assert_eq!(
        kubectl(&mut cluster, "create deployment warned --image=nginx --replicas=4"),
        "Warning: Validation failed for ValidatingAdmissionPolicy 'few' with binding 'few-here': at most 3 replicas in default\n\
         deployment.apps/warned created\n"
    );
}

/// A policy that changes what is created, bound everywhere.
fn mutating_policy(name: &str, resources: &str, mutations: &str) -> String {
    format!(
        "apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {{name: {name}}}
spec:
  matchConstraints:
    resourceRules: [{{apiGroups: ['', apps], apiVersions: [v1], operations: [CREATE], resources: [{resources}]}}]
  reinvocationPolicy: Never
  mutations:
{mutations}---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {{name: {name}-here}}
spec: {{policyName: {name}}}
"
    )
}

#[test]
fn a_mutating_policy_lays_a_configuration_over_what_is_created() {
    let mut cluster = booted_cluster();
    let sidecar = "  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: >-
        Object{
          metadata: Object.metadata{labels: {\"team\": request.userInfo.username}},
          spec: Object.spec{
            containers: [Object.spec.containers{name: \"proxy\", image: \"nginx:1.27\"}]
          }
        }
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: \"add\", path: \"/metadata/labels/\" + jsonpatch.escapeKey(\"example.com/env\"), value: \"test\"}]
";
    let output = apply(&mut cluster, &mutating_policy("sidecar", "pods", sidecar));
    assert_eq!(output.lines().filter(|line| line.ends_with(" created")).count(), 2, "{output}");
    assert_eq!(kubectl(&mut cluster, "run web --image=nginx"), "pod/web created\n");
    let path = "{.spec.containers[*].name} {.metadata.labels.team} {.metadata.labels.example\\.com/env} {.spec.containers[1].imagePullPolicy}";
    let output = kubectl(&mut cluster, &format!("get pod web -o jsonpath='{path}'"));
    assert_eq!(output, "web proxy kubernetes-admin test IfNotPresent");
}

#[test]
fn a_mutating_policy_that_cannot_do_its_work_refuses() {
    let mut cluster = booted_cluster();
    let selector = "  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: 'Object{spec: Object.spec{selector: Object.spec.selector{matchLabels: {\"a\": \"b\"}}}}'
";
    let wrong = "  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: 'Object{spec: Object.specx{replicas: 1}}'
";
    apply_ok(&mut cluster, &mutating_policy("whole", "deployments", selector));
    let denied = "error: failed to create deployment: policy 'whole' with binding 'whole-here' denied request: error applying patch: \
                  invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.selector\n";
    assert_eq!(kubectl(&mut cluster, "create deployment web --image=nginx"), denied);
    kubectl_ok(&mut cluster, "delete mutatingadmissionpolicy whole");
    apply_ok(&mut cluster, &mutating_policy("wrong", "deployments", wrong));
    let output = kubectl(&mut cluster, "create deployment web --image=nginx");
    assert!(
        output.ends_with(
            "type mismatch: unexpected type name \"Object.specx\", expected \"Object.spec\", which matches field name path from root \
             Object type\n"
        ),
        "{output}"
    );
    kubectl_ok(
        &mut cluster,
        "patch mutatingadmissionpolicy wrong --type=merge -p '{\"spec\":{\"failurePolicy\":\"Ignore\"}}'",
    );
    assert_eq!(
        kubectl(&mut cluster, "create deployment web --image=nginx"),
        "deployment.apps/web created\n"
    );
}

#[test]
fn a_policy_asks_what_the_user_may_do_and_is_told_what_is_wrong_with_it() {
    let mut cluster = booted_cluster();
    apply_ok(
        &mut cluster,
        "apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: owners}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  validations:
  - expression: >-
      !has(object.metadata.labels.prod) ||
      authorizer.group('example.com').resource('releases').namespace('default').check('approve').allowed()
    message: only who may approve releases
  - expression: object.replicas < 9
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: owners}
spec: {policyName: owners, validationActions: [Deny]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: makers}
rules: [{apiGroups: [apps], resources: [deployments], verbs: [create]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: makers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: makers}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ann}]
",
    );
    wait(&mut cluster, 3);
    let warning = kubectl(
        &mut cluster,
        "get validatingadmissionpolicy owners -o jsonpath='{.status.typeChecking.expressionWarnings[*].warning}'",
    );
    assert_eq!(
        warning,
        "apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'\n | object.replicas < 9\n | ......^\n"
    );
    let rule = "'[{\"op\":\"remove\",\"path\":\"/spec/validations/1\"}]'";
    kubectl_ok(
        &mut cluster,
        &format!("patch validatingadmissionpolicy owners --type=json -p {rule}"),
    );
    let prod = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {prod: 'yes'}}
spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}
";
    let output = kubectl_with_stdin(&mut cluster, "create --as ann -f -", Some(prod));
    assert!(
        output.ends_with("with binding 'owners' denied request: only who may approve releases\n"),
        "{output}"
    );
    assert_eq!(
        kubectl_with_stdin(&mut cluster, "create -f -", Some(prod)),
        "deployment.apps/web created\n"
    );
}
