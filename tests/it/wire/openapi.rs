//! The OpenAPI documents.

use serde_json::{Value, json};

use super::ServedCluster;
use crate::harness::{Judge, needs, real, slow};

fn definitions(served: &ServedCluster) -> Value {
    serde_json::from_str::<Value>(&served.run("get --raw /openapi/v2").out).unwrap()["definitions"]
        .take()
}

#[needs(kubectl)]
#[test]
fn a_property_may_be_named_like_a_reference() {
    let kubectl = real(Judge::Kubectl);
    let all = definitions(&ServedCluster::start(kubectl));
    let schema = &all["io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps"];
    assert_eq!(schema["properties"]["$schema"]["type"], "string");
    assert_eq!(schema["properties"]["$ref"]["type"], "string");
}

const DEFINITION: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: sites.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Site, plural: sites}
  versions:
  - name: v2
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [host, note]
        properties: {host: {type: string, description: Where it is.}, note: {type: string, nullable: true}}
  - name: v1
    served: true
    storage: false
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
";

#[slow(kubectl)]
#[test]
fn version_2_has_custom_resources_while_they_are_defined() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    assert_eq!(served.run_with_stdin("create --validate=false -f -", DEFINITION).code, 0);
    let all = definitions(&served);
    assert_eq!(all["com.example.v2.Site"]["required"], json!(["host"]));
    assert_eq!(all["com.example.v2.Site"]["properties"]["note"], json!({}));
    let open: Vec<_> = all["com.example.v1.Site"].as_object().unwrap().keys().collect();
    assert_eq!(open, ["type", "x-kubernetes-group-version-kind"]);
    for format in ["plaintext", "plaintext-openapiv2"] {
        let text = served.run(&format!("explain sites --output={format}")).out;
        assert!(text.contains("APIVersion defines") && text.contains("Where it is."), "{text}");
    }
    served.run_ok("delete crd sites.example.com");
    assert!(definitions(&served)["com.example.v2.Site"].is_null());
}
