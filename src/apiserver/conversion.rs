//! Converts custom resources between the versions of their definition, by webhook if it names one.
//!
//! As with admission webhooks, a conversion that needs a call queues it and fails; it is repeated
//! when the result is there.
//! Source: `apiextensions-apiserver/pkg/apiserver/conversion`. **Simplified:** one call per object,
//! and no cache.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::{SimDuration, Stream};
use podlab_etcd::Store;
use podlab_model::admissionregistration::{ServiceReference, WebhookClientConfig};
use podlab_model::apiextensions::{CustomResourceDefinition, WebhookConversion};
use podlab_model::custom_kind::kinds_of;
use podlab_model::{CustomKind, CustomObject, Kind, Meta, Object};

use super::admission::lookup;
use super::admission::webhook::calls::{CALL_FAILED, CallKey, Calls};
use super::registry;
use super::status::{Reason, Status};
use super::stored::Stored;

/// Source: `defaultRequestTimeout` in `apiserver/pkg/util/webhook`.
const TIMEOUT: SimDuration = SimDuration::from_secs(30);

pub(super) fn has_webhook(kind: Kind) -> bool {
    matches!(kind, Kind::Custom(kind) if kind.definition().conversion.is_some())
}

/// Whether `object` was written in another version than `kind`, or under an earlier definition.
pub(super) fn is_needed(object: &Object, kind: Kind) -> bool {
    matches!((object, kind), (Object::Custom(object), Kind::Custom(kind)) if !std::ptr::eq(object.kind.definition(), kind.definition()))
}

/// The strategy `None`: the fields stay, and the defaults that the schema has now are added.
pub(super) fn relabel(object: &mut Object, kind: Kind) {
    if is_needed(object, kind)
        && let (Object::Custom(custom), Kind::Custom(kind)) = (&mut *object, kind)
    {
        Arc::make_mut(custom).kind = kind;
        registry::apply_defaults(object);
    }
}

pub(super) struct Converter<'a> {
    pub(super) store: &'a Store<Stored>,
    pub(super) random: &'a mut Stream,
    pub(super) calls: &'a mut Calls,
}

impl Converter<'_> {
    /// Fails with 500 if the webhook does, and with a placeholder while its call is queued.
    pub(super) fn convert(&mut self, object: &mut Object, kind: Kind) -> Result<(), Box<Status>> {
        let from = object.kind();
        if let Kind::Custom(to) = kind
            && let Some(webhook) = &to.definition().conversion
            && from.info().version != kind.info().version
        {
            let key = CallKey::Conversion {
                object: object.key(),
                revision: object.revision(),
                to_version: kind.info().version,
            };
            let Some(result) = self.calls.result_for(&key) else {
                let body = review(webhook, object, kind);
                return Err(self.calls.enqueue_review(
                    key,
                    &client_config(webhook),
                    TIMEOUT,
                    body,
                    self.store,
                    self.random,
                ));
            };

            let response = result
                .as_ref()
                .map_err(|error| format!("failed: {}", error.trim_start_matches(CALL_FAILED)));
            *object = response
                .and_then(|response| converted_object(response, object, to))
                .map_err(|detail| {
                    let message = format!(
                        "conversion webhook for {}, Kind={} {detail}",
                        from.api_version(),
                        from.name()
                    );
                    Status::new(500, Reason::Unknown, message)
                })?;
        }

        relabel(object, kind);
        Ok(())
    }

    /// Converts an object that is about to be written. If the storage version is not served, it
    /// stays in its own.
    pub(super) fn convert_for_storage(&mut self, object: &mut Object) -> Result<(), Box<Status>> {
        let kind = match object.kind() {
            Kind::Custom(kind) if kind.definition().conversion.is_some() => kind,
            _ => return Ok(()),
        };

        let stored = lookup::<CustomResourceDefinition>(self.store, "", &kind.definition_name())
            .and_then(|definition| {
                let version = definition.spec.versions.iter().find(|version| version.storage)?;
                kinds_of(&definition).into_iter().find(|kind| kind.info().version == version.name)
            });
        stored.map_or(Ok(()), |stored| self.convert(object, stored))
    }
}

fn review(webhook: &WebhookConversion, object: &Object, to: Kind) -> Value {
    let version = webhook
        .conversion_review_versions
        .iter()
        .find(|one| matches!(one.as_str(), "v1" | "v1beta1"));
    let api_version =
        format!("apiextensions.k8s.io/{}", version.expect("validation requires a known version"));
    let request = json!({"desiredAPIVersion": to.api_version(), "objects": [object.to_value()]});
    json!({"kind": "ConversionReview", "apiVersion": api_version, "request": request})
}

fn client_config(webhook: &WebhookConversion) -> WebhookClientConfig {
    let client = webhook.client_config.clone().expect("validation requires a client configuration");
    let service = client.service.map(|it| ServiceReference {
        name: it.name,
        namespace: it.namespace,
        path: it.path,
        port: it.port,
    });
    WebhookClientConfig { ca_bundle: client.ca_bundle, service, url: client.url }
}

/// Of the metadata, a webhook may change only labels and annotations.
fn converted_object(response: &Value, original: &Object, to: CustomKind) -> Result<Object, String> {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    match (&*text(&response["result"]["status"]), &*text(&response["result"]["message"])) {
        ("Success", _) => {}
        (status, "") => {
            return Err(format!("failed: response.result.status was '{status}', not 'Success'"));
        }
        (_, message) => return Err(format!("failed: {message}")),
    }

    let objects = response["convertedObjects"].as_array().map(Vec::as_slice).unwrap_or_default();
    let [value] = objects else {
        return Err(format!("returned {} objects, expected 1", objects.len()));
    };

    let kind = Kind::Custom(to);
    for (name, field, expected) in
        [("groupVersion", "apiVersion", &*kind.api_version()), ("kind", "kind", kind.name())]
    {
        let received = text(&value[field]);
        if received != expected {
            return Err(format!(
                "returned invalid object at index 0: invalid {name} (expected {expected}, received \
                 {received})"
            ));
        }
    }

    let mut object = CustomObject::from_value(to, value.clone(), &mut Vec::new())
        .map_err(|error| format!("returned invalid metadata: {error}"))?;
    let before = original.meta();
    let after = std::mem::replace(&mut object.metadata, original.meta().clone());
    for (name, before, after) in [
        ("name", before.name(), after.name()),
        ("namespace", before.namespace(), after.namespace()),
        ("UID", before.uid(), after.uid()),
    ] {
        if before != after {
            return Err(format!(
                "returned invalid object: must have the same {name}: {before} != {after}"
            ));
        }
    }

    object.metadata.labels = after.labels;
    object.metadata.annotations = after.annotations;
    Ok(object.into())
}
