//! What follows from Go's types: zero values, empty structs, raw data and the cells of tables.

use podlab_engine::SimTime;
use podlab_model::{Kind, Object, ordered_json};
use serde_json::{Value, json};

use super::{cluster, create, deployment, object, patch, pod, rejection};
use crate::endpoints::accept::{Accept, Representation};
use crate::endpoints::body;
use crate::endpoints::query::Query;
use crate::endpoints::rendering::{IncludeObjectPolicy, Rendering};
use crate::{Body, Options, PatchType, Payload, Subresource, Verb};

fn manifest(api_version: &str, kind: &str, spec: Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}, "spec": spec})
}

fn render(object: Object, representation: Representation) -> Value {
    let kind = object.kind();
    let rendering = Rendering {
        kind,
        version: (kind.info().group, kind.info().version),
        representation,
        include: IncludeObjectPolicy::None,
        without_headers: false,
    };
    rendering.payload(&Payload::Object(object), SimTime::ZERO)
}

#[test]
fn a_condition_without_a_time_is_left_to_validation() {
    let mut cluster = cluster();
    create(&mut cluster, manifest("v1", "Service", json!({"ports": [{"port": 80}]}))).unwrap();
    create(&mut cluster, manifest("policy/v1", "PodDisruptionBudget", json!({}))).unwrap();
    let mut report = |kind| {
        let status = json!({"status": {"conditions": [{"type": "A", "status": "True"}]}});
        cluster.call(patch(kind, "a", PatchType::Merge, status).part(Subresource::Status))
    };

    let service = render(object(report(Kind::Service)), Representation::Object);
    assert_eq!(
        service["status"]["conditions"][0],
        json!({"type": "A", "status": "True", "lastTransitionTime": null, "reason": "", "message": ""})
    );
    assert_eq!(
        rejection(report(Kind::PodDisruptionBudget)),
        "PodDisruptionBudget.policy \"a\" is invalid: [status.conditions[0].lastTransitionTime: \
         Required value, status.conditions[0].reason: Required value]"
    );
}

#[test]
fn null_in_a_list_or_a_map_is_the_zero_value() {
    let mut cluster = cluster();
    let mut sparse = pod("sparse");
    sparse["metadata"]["labels"] = json!({"a": null});
    sparse["spec"]["containers"][0]["args"] = json!([null]);

    let stored = object(create(&mut cluster, sparse)).to_value();
    assert_eq!(stored["metadata"]["labels"], json!({"a": ""}));
    assert_eq!(stored["spec"]["containers"][0]["args"], json!([""]));
    assert_eq!(
        rejection(create(&mut cluster, manifest("v1", "Pod", json!({"containers": [null]})))),
        "Pod \"a\" is invalid: [spec.containers[0].name: Required value, spec.containers[0].image: \
         Required value]"
    );
}

#[test]
fn a_json_patch_finds_an_empty_status() {
    let mut cluster = cluster();
    create(&mut cluster, manifest("resource.k8s.io/v1", "ResourceClaim", json!({}))).unwrap();

    let add = json!([{"op": "add", "path": "/status/allocation", "value": {"devices": {}}}]);
    let request = patch(Kind::ResourceClaim, "a", PatchType::Json, add).part(Subresource::Status);
    let claim = object(cluster.call(request)).to_value();
    assert_eq!(claim["status"], json!({"allocation": {"devices": {}}}));
}

#[test]
fn a_json_patch_below_an_empty_struct_changes_nothing_else() {
    let mut cluster = cluster();
    let mut web = deployment("web");
    web["spec"]["template"]["spec"]["initContainers"] = json!([{"name": "a", "image": "a"}]);
    let mut expected = object(create(&mut cluster, web)).to_value()["spec"].take();

    let path = "/spec/template/spec/containers/0/resources/limits";
    let add = json!([{"op": "add", "path": path, "value": {"cpu": "1"}}]);
    let patched = object(cluster.call(patch(Kind::Deployment, "web", PatchType::Json, add)));

    expected["template"]["spec"]["containers"][0]["resources"] = json!({"limits": {"cpu": "1"}});
    assert_eq!(patched.to_value()["spec"], expected);
}

#[test]
fn the_data_of_a_revision_is_encoded_with_sorted_keys() {
    let data = r#"{"spec":{"template":{"$patch":"replace","metadata":{},"spec":{}}}}"#;
    let revision = json!({"apiVersion": "apps/v1", "kind": "ControllerRevision", "revision": 1,
        "metadata": {"name": "a"}, "data": serde_json::from_str::<Value>(data).unwrap()});

    let served = render(object(create(&mut cluster(), revision)), Representation::Object);
    let text = ordered_json::encode(&served);
    assert!(text.contains(data), "{text}");
}

#[test]
fn the_body_of_an_apply_may_have_a_trailing_comma() {
    let body = body::read(
        Verb::Patch,
        Subresource::None,
        &Query::parse(None),
        "application/apply-patch+yaml",
        b"{\n\t\"kind\": \"ConfigMap\",\n\t\"data\": {\"a\": \"b\",},\n}",
        &mut Options::default(),
    );
    let expected = json!({"kind": "ConfigMap", "data": {"a": "b"}});
    assert_eq!(body.unwrap(), Body::Patch(PatchType::Apply, expected));
}

#[test]
fn counts_in_a_table_are_numbers() {
    let mut cluster = cluster();
    let mut set = deployment("web");
    set["kind"] = "ReplicaSet".into();

    let table = render(object(create(&mut cluster, set)), Representation::Table);
    assert_eq!(table["columnDefinitions"][1]["type"], "integer");
    assert_eq!(table["rows"][0]["cells"].as_array().unwrap()[1..4], [1, 0, 0]);

    let table = render(object(create(&mut cluster, deployment("web"))), Representation::Table);
    assert_eq!(table["columnDefinitions"][2]["type"], "string");
    assert_eq!(table["rows"][0]["cells"].as_array().unwrap()[1..3], [json!("0/1"), json!(0)]);
}

#[test]
fn a_table_may_be_asked_for_in_its_beta_version() {
    let accept = Accept::parse("application/json;as=Table;v=v1beta1;g=meta.k8s.io");
    assert_eq!(accept.representation, Representation::Table);
}

#[test]
fn a_negative_grace_period_of_a_pod_becomes_one_second() {
    let mut hasty = pod("hasty");
    hasty["spec"]["terminationGracePeriodSeconds"] = json!(-5);
    let stored = object(create(&mut cluster(), hasty)).to_value();
    assert_eq!(stored["spec"]["terminationGracePeriodSeconds"], 1);
}

#[test]
fn the_source_of_a_claim_is_in_both_fields_or_in_neither() {
    let stored_sources = |field: &str, kind: &str| {
        let spec = json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": 1}},
            field: {"kind": kind, "name": "b"}});
        let claim = manifest("v1", "PersistentVolumeClaim", spec);
        let stored = object(create(&mut cluster(), claim)).to_value();
        ["dataSource", "dataSourceRef"].map(|field| stored["spec"][field]["name"].is_string())
    };

    assert_eq!(stored_sources("dataSource", "PersistentVolumeClaim"), [true, true]);
    assert_eq!(stored_sources("dataSourceRef", "PersistentVolumeClaim"), [true, true]);
    // Without its `apiGroup`, a snapshot is no source that the older field knows.
    assert_eq!(stored_sources("dataSource", "VolumeSnapshot"), [false, false]);
}
