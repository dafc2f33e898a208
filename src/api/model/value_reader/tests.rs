//! Tests of the deserializer and its error messages.

use std::fmt;

use podlab_engine::SortedMap;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{from_value, read};
use crate::core::Pod;

#[derive(Debug, Deserialize, PartialEq)]
#[serde(rename_all = "camelCase")]
enum Probe {
    None,
    Port(u16),
    Http { path: String },
    Pair(i64, bool),
}

fn error_for<T: DeserializeOwned + fmt::Debug>(value: Value) -> String {
    from_value::<T>(value).unwrap_err().to_string()
}

#[test]
fn errors_and_unknown_fields_are_reported_with_their_paths() {
    let pod = |container: Value| json!({"metadata": {"name": "a"}, "spec": {"containers": [{"name": "b"}, container]}});
    let wrong = pod(json!({"name": "c", "env": [{"name": "d", "value": 1.5}]}));
    assert_eq!(
        error_for::<Pod>(wrong),
        "spec.containers[1].env[0].value: invalid type: floating point `1.5`, expected a string"
    );
    assert_eq!(error_for::<Pod>(json!(null)), "invalid type: null, expected Pod");
    let mut unknown = Vec::new();
    let strange = pod(json!({"name": "c", "prots": [{"port": 1}], "resources": {"limit": {}}}));
    read::<Pod>(strange, &mut unknown).unwrap();
    assert_eq!(unknown, ["spec.containers[1].prots", "spec.containers[1].resources.limit"]);
}

#[test]
fn enums_deserialize_as_in_serde_json() {
    let all = json!(["none", {"port": 80}, {"http": {"path": "/"}}, {"pair": [-1, true]}]);
    let expected =
        [Probe::None, Probe::Port(80), Probe::Http { path: "/".into() }, Probe::Pair(-1, true)];
    assert_eq!(from_value::<Vec<Probe>>(all).unwrap(), expected);
    let wrong = [
        json!("port"),
        json!({"port": "x"}),
        json!({"pair": [1]}),
        json!({"pair": [1, true, 2]}),
        json!("tcp"),
        json!(1),
        json!({}),
    ];
    for value in wrong {
        let theirs = serde_json::from_value::<Probe>(value.clone()).unwrap_err().to_string();
        assert_eq!(from_value::<Probe>(value).unwrap_err().message, theirs);
    }
}

#[test]
fn map_keys_may_be_numbers() {
    let ports: SortedMap<u16, String> = from_value(json!({"80": "web", "443": "tls"})).unwrap();
    assert_eq!(ports.into_keys().collect::<Vec<_>>(), [80, 443]);
    assert_eq!(
        error_for::<SortedMap<u16, String>>(json!({"web": "80"})),
        "web: invalid type: string \"web\", expected u16"
    );
}
