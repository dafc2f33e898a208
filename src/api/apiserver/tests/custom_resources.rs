//! Tests of CustomResourceDefinitions and custom resources.

use std::assert_matches;

use podlab_engine::SimTime;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{Kind, Object, Resource, apiextensions};
use podlab_printers::{cells, columns};
use serde_json::{Value, json};

use super::{cluster, create, delete, object, rejection};
use crate::standalone::Standalone;
use crate::{Body, DeleteOptions, FieldValidation, PatchType, Subresource, Verb};

fn definition() -> Value {
    json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "crontabs.stable.example.com"},
        "spec": {"group": "stable.example.com", "scope": "Namespaced",
            "names": {"plural": "crontabs", "kind": "CronTab", "shortNames": ["ct"]},
            "versions": [{"name": "v1", "served": true, "storage": true,
                "subresources": {"status": {}, "scale": {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"}},
                "additionalPrinterColumns": [
                    {"name": "Spec", "type": "string", "jsonPath": ".spec.cronSpec"},
                    {"name": "Replicas", "type": "integer", "jsonPath": ".spec.replicas", "priority": 1},
                    {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}],
                "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                    "spec": {"type": "object", "required": ["cronSpec"],
                        "x-kubernetes-validations": [
                            {"rule": "self.replicas <= self.max", "message": "replicas must not exceed max"},
                            {"rule": "self.max >= oldSelf.max", "message": "max may only grow"}],
                        "properties": {
                            "cronSpec": {"type": "string", "pattern": "^(\\d+|\\*)(\\s+(\\d+|\\*)){4}$"},
                            "color": {"type": "string", "enum": ["red", "blue"]},
                            "max": {"type": "integer", "default": 10},
                            "replicas": {"type": "integer", "default": 1, "minimum": 1, "maximum": 10}}},
                    "status": {"type": "object", "properties": {"replicas": {"type": "integer"}}}}}}}]}})
}

fn define(cluster: &mut Standalone) -> Kind {
    let stored = object(create(cluster, definition()));
    let stored = apiextensions::CustomResourceDefinition::of(&stored).unwrap();
    let conditions = stored.status.as_ref().unwrap().conditions.as_ref().unwrap();
    let actual: Vec<_> =
        conditions.iter().map(|one| format!("{}={}", one.type_, one.status)).collect();
    assert_eq!(actual, ["NamesAccepted=True", "Established=True"]);
    assert_eq!(stored.spec.names.list_kind.as_deref(), Some("CronTabList"));
    kinds_of(stored)[0]
}

fn put(cluster: &mut Standalone, kind: Kind, name: &str, spec: Value) -> crate::Outcome {
    let manifest = json!({"apiVersion": "stable.example.com/v1", "kind": "CronTab", "metadata": {"name": name}, "spec": spec});
    let mut request =
        Standalone::request(Verb::Create, kind, "default", "").body(Body::Manifest(manifest));
    request.options.field_validation = FieldValidation::Ignore;
    cluster.call(request)
}

fn patch(kind: Kind, type_: PatchType, patch: Value) -> crate::Request {
    Standalone::request(Verb::Patch, kind, "default", "a").body(Body::Patch(type_, patch))
}

#[test]
fn an_object_is_defaulted_pruned_and_shown_as_its_definition_says() {
    let mut cluster = cluster();
    let kind = define(&mut cluster);
    let spec = json!({"cronSpec": "* * * * *", "odd": true});
    let stored = object(put(&mut cluster, kind, "a", spec));
    let value = stored.to_value();
    assert_eq!(value["spec"], json!({"cronSpec": "* * * * *", "replicas": 1, "max": 10}));
    assert_eq!(
        (&value["apiVersion"], &value["kind"]),
        (&json!("stable.example.com/v1"), &json!("CronTab"))
    );
    assert_eq!(value["metadata"]["generation"], 1);
    let names: Vec<_> = columns(kind).iter().map(|column| column.name).collect();
    assert_eq!(names, ["Name", "Spec", "Replicas", "Age"]);
    assert_eq!(cells(&stored, SimTime::ZERO)[..3], ["a", "* * * * *", "1"].map(String::from));
    assert_matches!(cluster.get(kind, "default", "a"), Some(Object::Custom(_)));
}

#[test]
fn schema_violations_are_rejected_with_upstream_messages() {
    let mut cluster = cluster();
    let kind = define(&mut cluster);
    assert_eq!(
        rejection(put(
            &mut cluster,
            kind,
            "a",
            json!({"cronSpec": "* *", "replicas": 11, "color": "green"})
        )),
        "CronTab.stable.example.com \"a\" is invalid: [spec.color: Unsupported value: \"green\": supported values: \"red\", \
         \"blue\", spec.cronSpec: Invalid value: \"* *\": spec.cronSpec in body should match \
         '^(\\d+|\\*)(\\s+(\\d+|\\*)){4}$', spec.replicas: Invalid value: 11: spec.replicas in body should be less than or equal \
         to 10, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors \
         to complete validation]"
    );
    assert_eq!(
        rejection(put(&mut cluster, kind, "a", json!({"replicas": "two"}))),
        "CronTab.stable.example.com \"a\" is invalid: [spec.replicas: Invalid value: \"string\": \
         spec.replicas in body must be of type integer: \"string\", spec.cronSpec: Required value, \
         .spec.replicas: Invalid value: 0: .spec.replicas accessor error: two is of the type string, expected int64, \
         <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors \
         to complete validation]"
    );
    assert_eq!(
        rejection(put(
            &mut cluster,
            kind,
            "a",
            json!({"cronSpec": "* * * * *", "replicas": 5, "max": 3})
        )),
        "CronTab.stable.example.com \"a\" is invalid: spec: Invalid value: replicas must not exceed max"
    );
}

#[test]
fn a_rule_may_compare_with_the_older_state() {
    let mut cluster = cluster();
    let kind = define(&mut cluster);
    put(&mut cluster, kind, "a", json!({"cronSpec": "* * * * *"})).unwrap();
    let fewer = patch(kind, PatchType::Merge, json!({"spec": {"max": 5}}));
    assert_eq!(
        rejection(cluster.call(fewer)),
        "CronTab.stable.example.com \"a\" is invalid: spec: Invalid value: max may only grow"
    );
    let more = object(cluster.call(patch(
        kind,
        PatchType::Merge,
        json!({"spec": {"max": 20}, "status": {"replicas": 1}}),
    )));
    assert_eq!((more.meta().generation, more.to_value().get("status").cloned()), (Some(2), None));
    let strategic = patch(kind, PatchType::Strategic, json!({"spec": {"max": 30}}));
    assert_eq!(cluster.call(strategic).unwrap_err().code, 415);
}

#[test]
fn status_and_scale_are_subresources() {
    let mut cluster = cluster();
    let kind = define(&mut cluster);
    put(&mut cluster, kind, "a", json!({"cronSpec": "* * * * *"})).unwrap();
    let status =
        patch(kind, PatchType::Merge, json!({"spec": {"max": 99}, "status": {"replicas": 1}}));
    let stored = object(cluster.call(status.part(Subresource::Status))).to_value();
    assert_eq!((&stored["status"], &stored["spec"]["max"]), (&json!({"replicas": 1}), &json!(10)));
    let scale = Standalone::request(Verb::Update, kind, "default", "a")
        .part(Subresource::Scale)
        .body(Body::Scale(4));
    cluster.call(scale).unwrap();
    assert_eq!(cluster.get(kind, "default", "a").unwrap().to_value()["spec"]["replicas"], 4);
}

#[test]
fn status_is_validated_separately() {
    let mut cluster = cluster();
    let kind = define(&mut cluster);
    put(&mut cluster, kind, "a", json!({"cronSpec": "* * * * *"})).unwrap();
    let status = patch(kind, PatchType::Merge, json!({"status": {"replicas": "two"}}))
        .part(Subresource::Status);
    let rejected = rejection(cluster.call(status));
    let expected = "[status.replicas: Invalid value: \"string\": replicas in body must be of type integer: \"string\", ";
    assert!(rejected.contains(expected), "{rejected}");
}

#[test]
fn without_a_definition_there_is_no_such_resource() {
    let mut cluster = cluster();
    let kind = define(&mut cluster);
    let name = "crontabs.stable.example.com";
    let deleted =
        delete(&mut cluster, Kind::CustomResourceDefinition, name, DeleteOptions::default());
    assert!(
        object(deleted).meta().finalizers.as_ref().is_some_and(|finalizers| finalizers.len() == 1)
    );
    let rejected = put(&mut cluster, kind, "a", json!({"cronSpec": "* * * * *"})).unwrap_err();
    assert_eq!(
        (rejected.code, rejected.message.as_str()),
        (
            403,
            "crontabs.stable.example.com \"a\" is forbidden: create not allowed while custom resource definition is \
             terminating"
        )
    );
    let empty = json!({"metadata": {"finalizers": []}});
    let release = Standalone::request(Verb::Patch, Kind::CustomResourceDefinition, "", name);
    cluster.call(release.body(Body::Patch(PatchType::Merge, empty))).unwrap();
    assert_eq!(
        rejection(cluster.call(Standalone::request(Verb::List, kind, "default", ""))),
        "the server could not find the requested resource"
    );
}

#[test]
fn a_definition_must_be_structural() {
    let mut cluster = cluster();
    let mut other = definition();
    other["metadata"]["name"] = json!("other");
    other["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]
        ["max"] = json!({"default": 1});
    assert_eq!(
        rejection(create(&mut cluster, other)),
        "CustomResourceDefinition.apiextensions.k8s.io \"other\" is invalid: [metadata.name: Invalid value: \"other\": must be \
         spec.names.plural+\".\"+spec.group, \
         spec.validation.openAPIV3Schema.properties[spec].properties[max].type: Required value: must not be empty for \
         specified object fields]"
    );
}

#[test]
fn the_paths_of_a_scale_must_lead_into_spec_and_status() {
    let mut definition = definition();
    definition["spec"]["versions"][0]["subresources"]["scale"] = json!({
        "specReplicasPath": ".kind.size", "statusReplicasPath": "", "labelSelectorPath": ".x"});

    let causes = create(&mut cluster(), definition).unwrap_err().details.unwrap().causes;

    let actual: Vec<_> =
        causes.iter().map(|cause| format!("{}: {}", cause.field, cause.message)).collect();
    assert_eq!(
        actual,
        [
            "spec.subresources.scale.specReplicasPath: Invalid value: \".kind.size\": \
             should be a json path under .spec",
            "spec.subresources.scale.statusReplicasPath: Required value",
            "spec.subresources.scale.labelSelectorPath: Invalid value: \".x\": \
             should be a json path under either .spec or .status",
        ]
    );
}

#[test]
fn a_rule_that_takes_too_many_steps_refuses_the_object() {
    let mut definition = definition();
    definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = json!({
        "type": "object",
        "properties": {"all": {"type": "array", "maxItems": 725, "items": {"type": "integer"}}},
        "x-kubernetes-validations": [{"rule": "self.all.all(x, self.all.all(y, y == x))"}]});
    let mut cluster = cluster();
    let stored = object(create(&mut cluster, definition));
    let kind = kinds_of(apiextensions::CustomResourceDefinition::of(&stored).unwrap())[0];

    put(&mut cluster, kind, "short", json!({"all": vec![20; 40]})).unwrap();

    let refusal = rejection(put(&mut cluster, kind, "long", json!({"all": vec![20; 725]})));
    assert!(refusal.contains("call cost exceeds limit for rule: self.all.all("), "{refusal}");
}

#[test]
fn a_deprecated_version_warns() {
    let version = |name: &str| {
        json!({"name": name, "served": true, "storage": name == "v1", "deprecated": name != "v1",
            "schema": {"openAPIV3Schema": {"type": "object"}}})
    };
    let mut manifest = definition();
    manifest["spec"]["versions"] = json!([version("v1"), version("v1beta1"), version("v1alpha1")]);
    manifest["spec"]["versions"][2]["deprecationWarning"] = "stop using this".into();

    let mut cluster = cluster();
    let stored = object(create(&mut cluster, manifest));
    let kinds = kinds_of(apiextensions::CustomResourceDefinition::of(&stored).unwrap());
    let warnings = kinds.into_iter().map(|kind| {
        let list = Standalone::request(Verb::List, kind, "default", "");
        cluster.call(list).unwrap().warnings.join("\n")
    });

    let default =
        "stable.example.com/v1beta1 CronTab is deprecated; use stable.example.com/v1 CronTab";
    assert_eq!(warnings.collect::<Vec<_>>(), ["", default, "stop using this"]);
}
