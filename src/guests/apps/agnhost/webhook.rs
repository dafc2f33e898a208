//! `agnhost webhook`: an admission webhook with one fixed policy for each path.

use podlab_engine::SimDuration;
use podlab_guest_common::server::{not_found, reply};
use podlab_machine::cri::{HttpRequest, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::split_target;
use podlab_model::ByteString;
use podlab_pflag::{Text, flags};
use serde_json::{Value, json};

use super::json_reply;

/// The label or key by which the tests ask for a verdict.
const MARKER: &str = "webhook-e2e-test";
const DISALLOW: &str = "webhook-disallow";

#[derive(Clone, Debug)]
pub(super) struct Webhook {
    sidecar_image: Option<String>,
}

flags! { pub(super) struct Flags { sidecar_image: Text } }

impl Webhook {
    pub(super) fn new(flags: &Flags) -> Self {
        Self { sidecar_image: flags.sidecar_image.non_empty().map(str::to_owned) }
    }

    /// `None` for an unknown path.
    fn verdict(&self, path: &str, request: &Value) -> Option<Value> {
        let object = &request["object"];
        let labels = &object["metadata"]["labels"];

        Some(match path {
            "/always-allow-delay-5s" => allow(),
            "/always-deny" => deny("message", "this webhook denies all requests"),
            "/add-label" if labels["added-label"] == "yes" => allow(),
            "/add-label" if labels.is_object() => add("/metadata/labels/added-label", json!("yes")),
            "/add-label" => add("/metadata/labels", json!({"added-label": "yes"})),
            "/pods" => check_pod(object),
            "/pods/attach"
                if request["name"] == "to-be-attached-pod"
                    && object["stdin"] == true
                    && object["container"] == "container1" =>
            {
                deny("message", "attaching to pod 'to-be-attached-pod' is not allowed")
            }
            "/mutating-pods" if object["metadata"]["name"] == "webhook-to-be-mutated" => {
                let name = "webhook-added-init-container";
                if names(object, "initContainers").any(|own| own == name) {
                    allow()
                } else {
                    add(
                        "/spec/initContainers",
                        json!([{"name": name, "image": "webhook-added-image"}]),
                    )
                }
            }
            "/mutating-pods-sidecar" => match &self.sidecar_image {
                None => deny("message", "No image specified by the sidecar-image parameter"),
                Some(_)
                    if names(object, "containers").any(|name| name == "webhook-added-sidecar") =>
                {
                    allow()
                }
                Some(image) => add(
                    "/spec/containers/-",
                    json!({"name": "webhook-added-sidecar", "image": image}),
                ),
            },
            "/configmaps" => check_data(request, "configmap", "key and value"),
            "/custom-resource" => check_data(request, "custom resource", "data"),
            // Two calls are needed to get both keys, which shows the order of webhooks.
            "/mutating-configmaps" | "/mutating-custom-resource" => match &object["data"] {
                data if data["mutation-stage-1"] == "yes" => {
                    add("/data/mutation-stage-2", json!("yes"))
                }
                data if data["mutation-start"] == "yes" => {
                    add("/data/mutation-stage-1", json!("yes"))
                }
                _ => allow(),
            },
            "/crd" if labels[MARKER] == DISALLOW => {
                deny("message", "the crd contains unwanted label")
            }
            "/crd" | "/pods/attach" | "/mutating-pods" => allow(),
            _ => return None,
        })
    }
}

impl Guest for Webhook {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        _ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let path = split_target(&request.path).0;
        if path == "/readyz" {
            return reply(200, "ok");
        }

        let review: Value = serde_json::from_slice(&request.body).unwrap_or_default();
        let request = &review["request"];
        let Some(mut verdict) = self.verdict(path, request) else { return not_found() };
        if !request.is_object() {
            return reply(400, "Request could not be decoded\n");
        }

        // No answer at all, to let the API server run into the webhook's timeout.
        if path == "/pods" && request["object"]["metadata"]["labels"][MARKER] == "wait-forever" {
            return None;
        }

        verdict["uid"] = request["uid"].clone();
        let (response, mut latency) = json_reply(&json!({
            "kind": "AdmissionReview",
            "apiVersion": review["apiVersion"],
            "response": verdict,
        }))?;
        if path == "/always-allow-delay-5s" {
            latency = SimDuration::from_secs(5);
        }
        Some((response, latency))
    }
}

fn names<'a>(pod: &'a Value, list: &str) -> impl Iterator<Item = &'a str> {
    pod["spec"][list]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|container| container["name"].as_str())
}

fn check_pod(pod: &Value) -> Value {
    let mut faults = Vec::new();
    if pod["metadata"]["labels"][MARKER] == DISALLOW {
        faults.push("the pod contains unwanted label;");
    }
    for name in names(pod, "containers") {
        if name.contains(DISALLOW) {
            faults.push("the pod contains unwanted container name;");
        }
    }

    if faults.is_empty() { allow() } else { deny("message", &faults.join(" ")) }
}

fn check_data(request: &Value, kind: &str, unwanted: &str) -> Value {
    if request["operation"] == "DELETE"
        && request["oldObject"]["data"][MARKER] == "webhook-nondeletable"
    {
        deny(
            "reason",
            &format!("the {kind} cannot be deleted because it contains unwanted key and value"),
        )
    } else if request["object"]["data"][MARKER] == DISALLOW {
        deny("reason", &format!("the {kind} contains unwanted {unwanted}"))
    } else {
        allow()
    }
}

fn allow() -> Value {
    json!({"allowed": true})
}

/// `field` is the field of the Status that holds the text.
fn deny(field: &str, text: &str) -> Value {
    json!({"allowed": false, "status": {field: text}})
}

fn add(path: &str, value: Value) -> Value {
    let patch = json!([{"op": "add", "path": path, "value": value}]).to_string();
    json!({"allowed": true, "patchType": "JSONPatch", "patch": ByteString(patch.into_bytes())})
}
