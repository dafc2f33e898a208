//! The OpenAPI documents.

use serde_json::Value;

use super::{ServedCluster, kubectl};

fn definitions(served: &ServedCluster) -> Value {
    serde_json::from_str::<Value>(&served.run("get --raw /openapi/v2").out).unwrap()["definitions"].take()
}

#[test]
fn a_property_may_be_named_like_a_reference() {
    let Some(kubectl) = kubectl() else { return };
    let all = definitions(&ServedCluster::start(kubectl));
    let schema = &all["io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps"];
    assert_eq!(schema["properties"]["$schema"]["type"], "string");
    assert_eq!(schema["properties"]["$ref"]["type"], "string");
}
