//! The forms of request and response bodies.

use super::ServedCluster;
use super::socket::Socket;

const CONFIG_MAPS: &str = "/api/v1/namespaces/default/configmaps";

#[test]
fn strict_validation_reports_in_the_order_of_the_document() {
    let served = ServedCluster::start("kubectl".into());
    let assert_error = |method, name, type_, body: &str, wanted: &str| {
        let path = format!("{CONFIG_MAPS}{name}?fieldValidation=Strict&fieldManager=test");
        let text = Socket::open(&served).request(&served, method, &path, type_, body.as_bytes()).text();
        assert!(text.replace("\\\"", "'").contains(wanted), "{text}");
    };
    let json = r#"{"data":{},"z":1,"data":{},"a":1}"#;
    let errors = "unknown field 'z', duplicate field 'data', unknown field 'a'";
    assert_error("POST", "", "application/json", json, errors);
    assert_error("PATCH", "/kube-root-ca.crt", "application/merge-patch+json", json, "duplicate field 'data'");
    let yaml = "\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  k: a\n  k: b";
    assert_error("POST", "", "application/yaml", yaml, "line 7: key 'k' already set in map");
    assert_error("PATCH", "/a", "application/apply-patch+yaml", yaml, "line 7: key 'k' already set in map");
}
