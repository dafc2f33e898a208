//! `agnhost crd-conversion-webhook`: converts between `hostPort` in v1 and `host` and `port` in v2.

use podlab_guest_common::server::{not_found, reply};
use podlab_machine::cri::{HttpRequest, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::split_target;
use serde_json::{Map, Value, json};

use super::json_reply;

const V1: &str = "stable.example.com/v1";
const V2: &str = "stable.example.com/v2";

#[derive(Clone, Debug)]
pub(super) struct ConversionWebhook;

impl Guest for ConversionWebhook {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        _ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        match split_target(&request.path).0 {
            "/readyz" => return reply(200, "ok"),
            "/crdconvert" => {}
            _ => return not_found(),
        }

        // A body that is no JSON counts as `null`, and is refused below.
        let review: Value = serde_json::from_slice(&request.body).unwrap_or_default();
        let request = &review["request"];
        let (Some(objects), Some(version)) =
            (request["objects"].as_array(), request["desiredAPIVersion"].as_str())
        else {
            return reply(400, "failed to deserialize body\n");
        };

        let converted: Result<Vec<_>, _> =
            objects.iter().map(|object| convert(object, version)).collect();
        let uid = &request["uid"];
        let response = match converted {
            Ok(objects) => {
                json!({"uid": uid, "convertedObjects": objects, "result": {"status": "Success"}})
            }
            Err(message) => {
                json!({"uid": uid, "result": {"status": "Failure", "message": message}})
            }
        };
        json_reply(
            &json!({"kind": "ConversionReview", "apiVersion": review["apiVersion"], "response": response}),
        )
    }
}

fn convert(object: &Value, to: &str) -> Result<Value, String> {
    let mut fields = object.as_object().cloned().unwrap_or_default();
    let added = match (object["apiVersion"].as_str().unwrap_or_default(), to) {
        (from, to) if from == to => {
            return Err(format!(
                "conversion from a version to itself should not call the webhook: {to}"
            ));
        }
        (V1, V2) => match take(&mut fields, "hostPort") {
            Some(both) => match both.split(':').collect::<Vec<_>>()[..] {
                [host, port] => vec![("host", host.to_owned()), ("port", port.to_owned())],
                _ => return Err(format!("invalid hostPort value `{both}`")),
            },
            None => Vec::new(),
        },
        (V2, V1) => match (take(&mut fields, "host"), take(&mut fields, "port")) {
            (None, None) => Vec::new(),
            (host, port) => vec![(
                "hostPort",
                format!("{}:{}", host.unwrap_or_default(), port.unwrap_or_default()),
            )],
        },
        (V1 | V2, unknown) | (unknown, _) => {
            return Err(format!("unexpected conversion version {unknown:?}"));
        }
    };

    fields.extend(added.into_iter().map(|(name, value)| (name.to_owned(), value.into())));
    fields.insert("apiVersion".into(), to.into());
    Ok(fields.into())
}

/// Removes a field, and returns it if it is a string.
fn take(fields: &mut Map<String, Value>, name: &str) -> Option<String> {
    fields.remove(name)?.as_str().map(str::to_owned)
}
