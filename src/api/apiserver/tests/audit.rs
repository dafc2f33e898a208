//! The audit policy and its events. Fields, order and messages are those of a real kube-apiserver.

use insta::assert_snapshot;
use podlab_engine::SimDuration;

use super::flags::{cluster_with, parse};
use super::*;
use crate::User;

const FLAGS: &str = "--audit-policy-file=/p --audit-log-path=/log";
const HEAD: &str = "apiVersion: audit.k8s.io/v1\nkind: Policy\n";

fn audited(policy: &str) -> Standalone {
    cluster_with(FLAGS, &format!("{HEAD}{policy}"))
}

fn get(kind: Kind, namespace: &str, name: &str) -> Request {
    Standalone::request(Verb::Get, kind, namespace, name)
}

fn events(cluster: &mut Standalone) -> Vec<Value> {
    cluster.take_audit_lines().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Some fields of each event.
fn summary(cluster: &mut Standalone, fields: &[&str]) -> String {
    let lines: Vec<_> = (events(cluster).iter())
        .map(|event| fields.iter().map(|field| event[*field].to_string()).collect::<Vec<_>>())
        .map(|values| values.join(" ").replace('"', ""))
        .collect();
    lines.join("\n")
}

#[test]
fn a_bad_policy_stops_the_server() {
    let errors = [
        String::new(),
        "apiVersion: audit.k8s.io/v1beta1\nkind: Policy\n".to_owned(),
        HEAD.to_owned(),
        format!("{HEAD}rules:\n- level: None\n verbs: [a]\n"),
        format!("{HEAD}rules:\n- level: None\n  resources: [secrets]\n"),
        format!("{HEAD}rules:\n- level: None\n  resources: [{{resources: secrets}}]\n"),
        format!("{HEAD}omitStages: [X]\nrules:\n- level: metadata\n- {{}}"),
        format!("{HEAD}rules: [{{level: None, nonResourceURLs: [a*b], namespaces: [a]}}]"),
    ]
    .map(|policy| parse(FLAGS, &policy).unwrap_err());
    assert_snapshot!(errors.join("\n"), @r#"
    loading audit policy file: unknown group version field audit.k8s.io/__internal, Kind=Policy in policy: from file /p
    loading audit policy file: failed decoding: no kind "Policy" is registered for version "audit.k8s.io/v1beta1" in scheme "pkg/audit/scheme.go:30": from file /p
    loading audit policy file: loaded illegal policy with 0 rules: from file /p
    loading audit policy file: failed decoding: yaml: line 4: did not find expected key: from file /p
    loading audit policy file: failed decoding: json: cannot unmarshal string into Go struct field PolicyRule.rules.resources of type v1.GroupResources: from file /p
    loading audit policy file: failed decoding: json: cannot unmarshal string into Go struct field GroupResources.rules.resources.resources of type []string: from file /p
    loading audit policy file: [omitStages[0]: Invalid value: "X": allowed stages are RequestReceived,ResponseStarted,ResponseComplete,Panic, rules[0].level: Unsupported value: "metadata": supported values: "None", "Metadata", "Request", "RequestResponse", rules[1].level: Required value]: from file /p
    loading audit policy file: [rules[0].nonResourceURLs[0]: Invalid value: "a*b": non-resource URL rules must begin with a '/' character, rules[0].nonResourceURLs[0]: Invalid value: "a*b": non-resource URL wildcards '*' must be the final character of the rule, rules[0].nonResourceURLs: Invalid value: ["a*b"]: rules cannot apply to both regular resources and non-resource URLs]: from file /p
    "#);
}

#[test]
fn a_misspelt_field_is_only_warned_about() {
    let policy =
        format!("\u{feff}{HEAD}rules:\n- level: None\n  verb: [get]\n").replace('\n', "\r\n");
    assert_snapshot!(parse(FLAGS, &policy).unwrap().audit_warning().unwrap(), @r#"Audit policy contains errors, falling back to lenient decoding: strict decoding error: unknown field "rules[0].verb""#);
}

#[test]
fn events_have_the_real_fields_in_the_real_order() {
    let mut cluster = audited("omitManagedFields: true\nrules: [{level: RequestResponse}]");
    let map = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}});
    create(&mut cluster, map).unwrap();

    let as_dana = Some(Arc::new(User::new("dana", &[])));
    cluster
        .call(Request { impersonate: as_dana, ..get(Kind::Secret, "default", "s") })
        .unwrap_err();
    let bearer = Some("wrong".into());
    cluster.call(Request { user: Arc::default(), bearer, ..get(Kind::Node, "", "n") }).unwrap_err();
    assert_snapshot!(cluster.take_audit_lines(), @r#"
    {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"RequestResponse","auditID":"19089f5f-2d4c-4d55-833e-657dd3448e4d","stage":"RequestReceived","requestURI":"/api/v1/namespaces/default/configmaps?fieldValidation=Strict","verb":"create","user":{"username":"kubernetes-admin","groups":["system:masters"]},"sourceIPs":["127.0.0.1"],"userAgent":"kubectl/v1.36.2 (linux/amd64) kubernetes/unknown","objectRef":{"resource":"configmaps","namespace":"default","apiVersion":"v1"},"requestReceivedTimestamp":"2026-01-05T08:00:00.000000Z","stageTimestamp":"2026-01-05T08:00:00.000000Z"}
    {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"RequestResponse","auditID":"19089f5f-2d4c-4d55-833e-657dd3448e4d","stage":"ResponseComplete","requestURI":"/api/v1/namespaces/default/configmaps?fieldValidation=Strict","verb":"create","user":{"username":"kubernetes-admin","groups":["system:masters"]},"sourceIPs":["127.0.0.1"],"userAgent":"kubectl/v1.36.2 (linux/amd64) kubernetes/unknown","objectRef":{"resource":"configmaps","namespace":"default","name":"c","apiVersion":"v1"},"responseStatus":{"metadata":{},"code":201},"requestObject":{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"c"}},"responseObject":{"kind":"ConfigMap","apiVersion":"v1","metadata":{"creationTimestamp":"2026-01-05T08:00:00Z","name":"c","namespace":"default","resourceVersion":"146","uid":"80754403-27bc-47ff-8857-45a22e626481"}},"requestReceivedTimestamp":"2026-01-05T08:00:00.000000Z","stageTimestamp":"2026-01-05T08:00:00.000000Z","annotations":{"authorization.k8s.io/decision":"allow","authorization.k8s.io/reason":""}}
    {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"RequestResponse","auditID":"08a87e9a-985c-44e1-9d7d-dcdc842374e8","stage":"RequestReceived","requestURI":"/api/v1/namespaces/default/secrets/s","verb":"get","user":{"username":"kubernetes-admin","groups":["system:masters"]},"sourceIPs":["127.0.0.1"],"userAgent":"kubectl/v1.36.2 (linux/amd64) kubernetes/unknown","objectRef":{"resource":"secrets","namespace":"default","name":"s","apiVersion":"v1"},"requestReceivedTimestamp":"2026-01-05T08:00:00.000000Z","stageTimestamp":"2026-01-05T08:00:00.000000Z"}
    {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"RequestResponse","auditID":"08a87e9a-985c-44e1-9d7d-dcdc842374e8","stage":"ResponseComplete","requestURI":"/api/v1/namespaces/default/secrets/s","verb":"get","user":{"username":"kubernetes-admin","groups":["system:masters"]},"impersonatedUser":{"username":"dana","groups":["system:authenticated"]},"sourceIPs":["127.0.0.1"],"userAgent":"kubectl/v1.36.2 (linux/amd64) kubernetes/unknown","objectRef":{"resource":"secrets","namespace":"default","name":"s","apiVersion":"v1"},"responseStatus":{"metadata":{},"status":"Failure","message":"secrets \"s\" is forbidden: User \"dana\" cannot get resource \"secrets\" in API group \"\" in the namespace \"default\"","reason":"Forbidden","details":{"kind":"secrets","name":"s"},"code":403},"responseObject":{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"secrets \"s\" is forbidden: User \"dana\" cannot get resource \"secrets\" in API group \"\" in the namespace \"default\"","reason":"Forbidden","details":{"kind":"secrets","name":"s"},"code":403},"requestReceivedTimestamp":"2026-01-05T08:00:00.000000Z","stageTimestamp":"2026-01-05T08:00:00.000000Z","annotations":{"authorization.k8s.io/decision":"forbid","authorization.k8s.io/reason":""}}
    {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"RequestResponse","auditID":"16ac9a41-a608-4fe0-95dc-ab97718e1031","stage":"ResponseStarted","requestURI":"/api/v1/nodes/n","verb":"get","user":{},"sourceIPs":["127.0.0.1"],"userAgent":"kubectl/v1.36.2 (linux/amd64) kubernetes/unknown","objectRef":{"resource":"nodes","name":"n","apiVersion":"v1"},"responseStatus":{"metadata":{},"status":"Failure","message":"Unauthorized","reason":"Unauthorized","code":401},"responseObject":{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"Unauthorized","reason":"Unauthorized","code":401},"requestReceivedTimestamp":"2026-01-05T08:00:00.000000Z","stageTimestamp":"2026-01-05T08:00:00.000000Z"}
    "#);
}

#[test]
fn the_first_rule_that_matches_decides() {
    let mut cluster = audited(
        "omitStages: [RequestReceived]
rules:
- {level: None, resources: [{resources: [secrets], resourceNames: [quiet]}]}
- {level: Metadata, resources: [{resources: [secrets]}], namespaces: [default]}
- {level: Request, resources: [{resources: [pods]}, {group: apps, resources: ['*/scale']}]}
- {level: RequestResponse, userGroups: ['system:masters'], verbs: [list]}
- {level: Metadata, users: [somebody]}
- {level: Metadata, nonResourceURLs: ['*']}",
    );
    for request in [
        get(Kind::Secret, "default", "quiet"),
        get(Kind::Secret, "default", "loud"),
        get(Kind::Secret, "kube-system", "loud"),
        get(Kind::Pod, "default", "web"),
        get(Kind::Pod, "default", "web").part(Subresource::Log),
        get(Kind::Deployment, "default", "web"),
        get(Kind::Deployment, "default", "web").part(Subresource::Scale),
        Standalone::request(Verb::List, Kind::Secret, "", ""),
    ] {
        drop(cluster.call(request));
    }
    assert_snapshot!(summary(&mut cluster, &["level", "requestURI"]), @"
    Metadata /api/v1/namespaces/default/secrets/loud
    Request /api/v1/namespaces/default/pods/web
    Request /apis/apps/v1/namespaces/default/deployments/web/scale
    RequestResponse /api/v1/secrets
    ");
}

#[test]
fn a_watch_has_three_stages() {
    let mut cluster = audited("rules: [{level: Metadata}]");
    let mut watch = Standalone::request(Verb::Watch, Kind::Pod, "default", "");
    watch.options.label_selector = Some("app in (a, b)".into());
    watch.options.timeout_seconds = Some(5);
    cluster.call(watch).unwrap();
    cluster.advance(cluster.now() + SimDuration::from_secs(5));
    assert_snapshot!(summary(&mut cluster, &["stage", "stageTimestamp", "requestURI"]), @"
    RequestReceived 2026-01-05T08:00:00.000000Z /api/v1/namespaces/default/pods?labelSelector=app+in+%28a%2C+b%29&timeoutSeconds=5&watch=true
    ResponseStarted 2026-01-05T08:00:00.000000Z /api/v1/namespaces/default/pods?labelSelector=app+in+%28a%2C+b%29&timeoutSeconds=5&watch=true
    ResponseComplete 2026-01-05T08:00:05.000000Z /api/v1/namespaces/default/pods?labelSelector=app+in+%28a%2C+b%29&timeoutSeconds=5&watch=true
    ");
}

#[test]
fn pod_security_notes_its_violations() {
    let mut cluster =
        audited("rules: [{level: Metadata, verbs: [create], omitStages: [RequestReceived]}]");
    let labels = json!({"metadata": {"labels": {"pod-security.kubernetes.io/audit": "baseline"}}});
    cluster.call(patch(Kind::Namespace, "default", PatchType::Merge, labels)).unwrap();

    let mut manifest = pod("web");
    manifest["spec"]["hostPID"] = true.into();
    create(&mut cluster, manifest).unwrap();
    assert_snapshot!(events(&mut cluster)[0]["annotations"], @r#"{"authorization.k8s.io/decision":"allow","authorization.k8s.io/reason":"","pod-security.kubernetes.io/audit-violations":"would violate PodSecurity \"baseline:latest\": host namespaces (hostPID=true)","pod-security.kubernetes.io/enforce-policy":"privileged:latest"}"#);
}

#[test]
fn the_legacy_format_is_one_line_of_text() {
    let policy = format!("{HEAD}rules: [{{level: Metadata}}]");
    let mut cluster = cluster_with(&format!("{FLAGS} --audit-log-format=legacy"), &policy);
    cluster.call(get(Kind::Namespace, "", "default")).unwrap();
    assert_snapshot!(cluster.take_audit_lines(), @r#"
    2026-01-05T08:00:00Z AUDIT: id="19089f5f-2d4c-4d55-833e-657dd3448e4d" stage="RequestReceived" ip="127.0.0.1" method="get" user="kubernetes-admin" groups="\"system:masters\"" as="<self>" asgroups="<lookup>" user-agent="kubectl/v1.36.2 (linux/amd64) kubernetes/unknown" namespace="default" uri="/api/v1/namespaces/default" response="<deferred>"
    2026-01-05T08:00:00Z AUDIT: id="19089f5f-2d4c-4d55-833e-657dd3448e4d" stage="ResponseComplete" ip="127.0.0.1" method="get" user="kubernetes-admin" groups="\"system:masters\"" as="<self>" asgroups="<lookup>" user-agent="kubectl/v1.36.2 (linux/amd64) kubernetes/unknown" namespace="default" uri="/api/v1/namespaces/default" response="200"
    "#);
}

#[test]
fn a_policy_without_a_log_logs_nothing() {
    let policy = format!("{HEAD}rules: [{{level: Metadata}}]");
    assert!(!cluster_with("--audit-policy-file=/p", &policy).server().is_auditing());
}

#[test]
fn a_policy_with_the_action_audit_annotates_the_event() {
    let mut cluster = audited("omitStages: [RequestReceived]\nrules: [{level: Metadata}]");
    let version = "admissionregistration.k8s.io/v1";
    let rule = json!({"apiGroups": [""], "apiVersions": ["v1"], "resources": ["configmaps"],
        "operations": ["CREATE"]});
    let policy = json!({"apiVersion": version, "kind": "ValidatingAdmissionPolicy",
        "metadata": {"name": "p"}, "spec": {"matchConstraints": {"resourceRules": [rule]},
        "validations": [{"expression": "false", "message": "no"}]}});
    let binding = json!({"apiVersion": version, "kind": "ValidatingAdmissionPolicyBinding",
        "metadata": {"name": "b"}, "spec": {"policyName": "p", "validationActions": ["Audit"]}});
    let map = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}});
    for manifest in [policy, binding, map] {
        create(&mut cluster, manifest).unwrap();
    }

    let event = events(&mut cluster).pop().unwrap();
    let text = &event["annotations"]["validation.policy.admission.k8s.io/validation_failure"];
    assert_eq!(
        serde_json::from_str::<Value>(text.as_str().unwrap()).unwrap(),
        json!([{"message": "no", "policy": "p", "binding": "b", "expressionIndex": 0,
            "validationActions": ["Audit"]}])
    );
}
