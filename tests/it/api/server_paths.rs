//! The paths of the API server that are no resources, and the order of its objections.

use super::{agnhost, cluster_with};
use crate::harness::{assert_output, booted, kubectl_ok};

#[test]
fn the_health_checks_are_listed_and_exported_as_metrics() {
    let cluster = &mut booted(1, 1, 25);
    let hook = "[+]poststarthook/bootstrap-controller ok";

    assert_output(cluster, "get --raw /livez?verbose", &[hook, "livez check passed"]);
    assert_output(cluster, "get --raw /readyz?verbose", &[hook, "[+]shutdown ok"]);
    let sample = r#"kubernetes_healthcheck{name="etcd",type="livez"} 1"#;
    assert_output(cluster, "get --raw /metrics/slis", &[sample]);
}

#[test]
fn logs_are_not_served() {
    assert_output(&mut booted(1, 1, 25), "get --raw /logs/", &["(NotFound)"]);
}

#[test]
fn a_timeout_must_be_a_duration() {
    let cluster = &mut booted(1, 1, 25);
    let refusal = r#"invalid timeout specified in the request URL - time: invalid duration "soon""#;

    assert_output(cluster, "get --raw /version?timeout=soon", &["(BadRequest)", refusal]);
    assert_output(cluster, "get --raw /version?timeout=3m", &["gitVersion"]);
}

#[test]
fn a_resource_version_is_the_last_objection_to_a_new_object() {
    let cluster = &mut cluster_with(&agnhost("client", "args: [pause]", ""));
    kubectl_ok(
        cluster,
        "create rolebinding all --clusterrole=cluster-admin --serviceaccount=default:default",
    );
    let create = |name: &str| {
        let token = "$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)";
        let headers =
            format!(r#"-H "Authorization: Bearer {token}" -H Content-Type:application/json"#);
        let metadata = format!(r#"{{"name":"{name}","resourceVersion":"5"}}"#);
        let object = format!(r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{metadata}}}"#);
        let url = "https://kubernetes.default.svc/api/v1/namespaces/default/configmaps";
        format!(r#"exec client -- sh -c 'curl -sk {headers} -d "$0" {url}' '{object}'"#)
    };

    assert_output(cluster, &create("Bad"), &["metadata.name: Invalid value"]);
    assert_output(cluster, &create("good"), &["resourceVersion should not be set"]);
}
