//! Custom resources with several versions, selectable fields and changing defaults.

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Standalone, Verb, WebhookCall, WebhookCallResult};
use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_model::custom_kind::kinds_of;

use super::requests::{create, request, selecting, send};
use crate::harness::api_server;

const NAME: &str = "sites.example.com";
const DEFINITION: &str = "metadata: {name: sites.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Site, plural: sites}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {address: {type: string}}}}
    selectableFields: [{jsonPath: .address}]
  - name: v2
    served: true
    storage: false
    schema: {openAPIV3Schema: {type: object, properties: {host: {type: string}}}}
    selectableFields: [{jsonPath: .host}]
";
const WEBHOOK: &str = "  conversion:
    strategy: Webhook
    webhook: {conversionReviewVersions: [v1], clientConfig: {url: 'https://192.0.2.1/convert'}}";

/// Also returns the kind in v1 and in v2.
fn server_with(definition: &str) -> (Standalone, Kind, Kind) {
    let mut server = api_server(SimTime::ZERO);
    server.set_webhook(rename_field);
    let created = create(&mut server, Kind::CustomResourceDefinition, definition);
    assert!(created.is_object(), "{created}");
    let kinds =
        kinds_of(server.get(Kind::CustomResourceDefinition, "", NAME).unwrap().get().unwrap());
    (server, kinds[1], kinds[0])
}

fn rename_field(call: &WebhookCall) -> WebhookCallResult {
    let mut review: Value = serde_json::from_slice(&call.body).unwrap();
    let request = review["request"].take();
    let mut object = request["objects"][0].clone();
    object["apiVersion"] = request["desiredAPIVersion"].clone();
    (object["host"], object["address"]) = (object["address"].take(), object["host"].take());
    review["response"] = json!({"uid": request["uid"], "result": {"status": "Success"}, "convertedObjects": [object]});
    WebhookCallResult::Responded { status: 200, body: review.to_string().into_bytes().into() }
}

#[test]
fn a_webhook_converts_for_every_verb() {
    let (mut server, v1, v2) = server_with(&[DEFINITION, WEBHOOK].concat());
    create(&mut server, v1, "metadata: {name: a}\naddress: one");
    send(&mut server, selecting(Verb::Watch, v2, "host=one"));
    assert_eq!(create(&mut server, v2, "metadata: {name: b}\nhost: two")["host"], "two");
    assert_eq!(server.get(v1, "default", "b").unwrap().to_value()["address"], "two");
    assert_eq!(send(&mut server, request(Verb::Get, v2, "a"))["host"], "one");
    assert_eq!(send(&mut server, selecting(Verb::List, v2, "host=two")), json!(["b"]));
    for (name, host) in [("a", "two"), ("b", "one")] {
        let patch = Body::Patch(
            PatchType::Json,
            json!([{"op": "replace", "path": "/host", "value": host}]),
        );
        assert_eq!(send(&mut server, request(Verb::Patch, v2, name).body(patch))["host"], host);
    }
    send(&mut server, selecting(Verb::DeleteCollection, v2, "host=one"));
    assert_eq!(send(&mut server, request(Verb::List, v1, "")), json!(["a"]));
    let events = server.take_watched().into_iter().flat_map(|(_, events)| events);
    let events: Vec<_> =
        events.map(|event| format!("{:?} {}", event.kind, event.object.name())).collect();
    assert_eq!(events, ["Added a", "Deleted a", "Added b", "Deleted b"]);
}

#[test]
fn policies_see_and_change_an_object_in_the_version_that_they_ask_for() {
    let (mut server, v1, _) = server_with(&[DEFINITION, WEBHOOK].concat());
    let rules = "matchConstraints:
    resourceRules: [{apiGroups: [example.com], apiVersions: [v2], resources: [sites], operations: ['*']}]";
    let mutating = format!(
        "metadata: {{name: p}}
spec:
  {rules}
  reinvocationPolicy: Never
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration: {{expression: \"Object{{host: object.host + '!'}}\"}}"
    );
    let validating = format!(
        "metadata: {{name: p}}
spec:
  {rules}
  validations: [{{expression: \"oldObject == null || object.host > oldObject.host\"}}]"
    );
    let binding = "metadata: {name: p}\nspec:\n  policyName: p\n";
    for (kind, manifest) in [
        (Kind::MutatingAdmissionPolicy, mutating),
        (Kind::MutatingAdmissionPolicyBinding, binding.to_owned()),
        (Kind::ValidatingAdmissionPolicy, validating),
        (Kind::ValidatingAdmissionPolicyBinding, format!("{binding}  validationActions: [Deny]")),
    ] {
        let created = create(&mut server, kind, &manifest);
        assert!(created.is_object(), "{created}");
    }

    assert_eq!(create(&mut server, v1, "metadata: {name: a}\naddress: m")["address"], "m!");

    let mut change = |address| {
        let patch = Body::Patch(PatchType::Merge, json!({"address": address}));
        send(&mut server, request(Verb::Patch, v1, "a").body(patch))
    };
    assert_eq!(change("n")["address"], "n!");
    let refusal = change("b").to_string();
    assert!(refusal.contains("failed expression: oldObject == null"), "{refusal}");
}

#[test]
fn without_its_webhook_only_the_storage_version_works() {
    let (mut server, v1, v2) = server_with(&[DEFINITION, WEBHOOK].concat());
    server.set_webhook(|_| WebhookCallResult::Refused);
    send(&mut server, request(Verb::Watch, v2, ""));
    assert!(create(&mut server, v1, "metadata: {name: a}\naddress: one").is_object());
    let error = "conversion webhook for example.com/v1, Kind=Site failed: Post \
                 \"https://192.0.2.1/convert?timeout=30s\": dial tcp 192.0.2.1:443: connect: connection refused";
    assert_eq!(send(&mut server, request(Verb::List, v2, "")), error);
    assert_eq!(server.take_closed().remove(0).1.unwrap().message, error);
    assert_eq!(create(&mut server, v2, "metadata: {name: b}"), error.replace("/v1", "/v2"));
}

#[test]
fn a_default_shows_in_older_objects_as_long_as_the_schema_has_it() {
    let (mut server, v1, _) = server_with(DEFINITION);
    create(&mut server, v1, "metadata: {name: a}");
    let path = "/spec/versions/0/schema/openAPIV3Schema/properties/address/default";
    for (operation, address, found) in
        [("add", json!("here"), json!(["a"])), ("remove", Value::Null, json!([]))]
    {
        let patch =
            Body::Patch(PatchType::Json, json!([{"op": operation, "path": path, "value": "here"}]));
        send(&mut server, request(Verb::Patch, Kind::CustomResourceDefinition, NAME).body(patch));
        assert_eq!(send(&mut server, request(Verb::Get, v1, "a"))["address"], address);
        assert_eq!(send(&mut server, selecting(Verb::List, v1, "address=here")), found);
    }
    assert_eq!(
        send(&mut server, selecting(Verb::List, v1, "host=here")),
        "field label not supported: host"
    );
}

#[test]
fn a_definition_needs_real_fields_and_a_whole_webhook() {
    let definition = DEFINITION.replace(".host", ".port") + "  conversion: {strategy: Webhook}";
    let error = create(&mut api_server(SimTime::ZERO), Kind::CustomResourceDefinition, &definition)
        .to_string();
    assert!(
        error.contains("spec.versions[1].selectableFields[0].jsonPath: Invalid value"),
        "{error}"
    );
    assert!(error.contains("spec.conversion.webhookClientConfig: Required value"), "{error}");
}

#[test]
fn a_field_named_limits_need_not_hold_quantities() {
    let limits = "limits: {type: object, additionalProperties: {type: string}}, address:";
    let (mut server, v1, _) = server_with(&DEFINITION.replace("address:", limits));
    assert_eq!(
        create(&mut server, v1, "metadata: {name: a}\nlimits: {speed: low}")["limits"]["speed"],
        "low"
    );
}

#[test]
fn a_list_has_the_kind_that_the_definition_names() {
    let cluster = &mut super::cluster_with(
        "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: sheep.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {kind: Sheep, plural: sheep, listKind: Flock}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]",
    );
    let list = "get --raw /apis/example.com/v1/sheep";
    crate::harness::assert_output(cluster, list, &[r#""kind":"Flock""#]);
}
