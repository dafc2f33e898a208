//! What the server fills in or normalises, and what it has to leave alone.

use serde_json::json;

use super::{cluster, create, object, pod};

#[test]
fn only_fields_of_the_api_are_read_as_quantities() {
    let mut cluster = cluster();
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "settings"},
        "stringData": {"divisor": "none"}});
    let mut pod = pod("web");
    pod["spec"]["nodeSelector"] = json!({"sizeLimit": "1024Mi"});
    pod["spec"]["volumes"] = json!([{"name": "tmp", "emptyDir": {"sizeLimit": "1024Mi"}}]);

    create(&mut cluster, secret).unwrap();
    let pod = object(create(&mut cluster, pod)).to_value();

    assert_eq!(pod["spec"]["nodeSelector"]["sizeLimit"], "1024Mi");
    assert_eq!(pod["spec"]["volumes"][0]["emptyDir"]["sizeLimit"], "1Gi");
}
