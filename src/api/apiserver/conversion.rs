//! Converts custom resources between the versions of their definition, by webhook if it names one.
//!
//! As with admission webhooks, a conversion that needs a call queues it and fails; it is repeated
//! when the result is there.
//! Source: `apiextensions-apiserver/pkg/apiserver/conversion`. **Simplified:** one call per object,
//! and no cache.

use std::sync::Arc;

use serde_json::{Value, json};
use thiserror::Error;

use podlab_engine::{SimDuration, Stream, fnv};
use podlab_etcd::Store;
use podlab_model::admissionregistration::{ServiceReference, WebhookClientConfig};
use podlab_model::apiextensions::{CustomResourceDefinition, WebhookConversion};
use podlab_model::custom_kind::kinds_of;
use podlab_model::{CustomKind, CustomObject, DecodeError, Kind, Meta, Object};

use super::admission::lookup;
use super::admission::webhook::calls::{CALL_FAILED, CallKey, Calls};
use super::registry;
use super::status::{Reason, Status};
use super::stored::Stored;

/// Source: `defaultRequestTimeout` in `apiserver/pkg/util/webhook`.
const TIMEOUT: SimDuration = SimDuration::from_secs(30);

/// What went wrong with a webhook; each text continues "conversion webhook for KIND".
#[derive(Debug, Error)]
enum WebhookError {
    #[error("failed: {0}")]
    Failed(String),
    #[error("failed: response.result.status was '{0}', not 'Success'")]
    Status(String),
    #[error("returned {0} objects, expected 1")]
    Count(usize),
    #[error(
        "returned invalid object at index 0: invalid {field} (expected {expected}, received {received})"
    )]
    WrongType { field: &'static str, expected: String, received: String },
    #[error("returned invalid metadata: {0}")]
    Metadata(#[from] DecodeError),
    #[error("returned invalid object: must have the same {field}: {before} != {after}")]
    ChangedIdentity { field: &'static str, before: String, after: String },
}

pub(super) fn has_webhook(kind: Kind) -> bool {
    matches!(kind, Kind::Custom(kind) if kind.definition().conversion.is_some())
}

/// Whether `object` was written in another version than `kind`, or under an earlier definition.
pub(super) fn is_needed(object: &Object, kind: Kind) -> bool {
    let (Object::Custom(object), Kind::Custom(kind)) = (object, kind) else { return false };
    // Descriptions are interned, so another pointer means another version or definition.
    !std::ptr::eq(object.kind.definition(), kind.definition())
}

/// The strategy `None`: prunes and defaults the object by the schema of `kind`.
pub(super) fn relabel(object: &mut Object, kind: Kind) {
    if is_needed(object, kind)
        && let (Object::Custom(custom), Kind::Custom(kind)) = (&mut *object, kind)
    {
        Arc::make_mut(custom).relabel(kind);
        registry::apply_defaults(object);
    }
}

/// What a conversion needs to call a webhook, and to find the result of an earlier call.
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
            // The revision is part of the key, so that a result is never used for a newer object.
            let key = CallKey::Conversion {
                object: object.key(),
                revision: object.revision(),
                content: content_hash(object),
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

            let converted = match result {
                Ok(response) => converted_object(response, object, to),
                Err(error) => {
                    Err(WebhookError::Failed(error.trim_start_matches(CALL_FAILED).into()))
                }
            };
            *object = converted.map_err(|error| {
                let message = format!(
                    "conversion webhook for {}, Kind={} {error}",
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
        let Kind::Custom(kind) = object.kind() else { return Ok(()) };
        if kind.definition().info.also.is_empty() {
            return Ok(());
        }

        let stored = lookup::<CustomResourceDefinition>(self.store, "", &kind.definition_name())
            .and_then(|definition| {
                let version = definition.spec.versions.iter().find(|version| version.storage)?;
                kinds_of(&definition).into_iter().find(|kind| kind.info().version == version.name)
            });
        stored.map_or(Ok(()), |stored| self.convert(object, stored))
    }
}

/// Leaves out the metadata that a later attempt of the same write may set anew, such as times.
fn content_hash(object: &Object) -> u64 {
    let mut value = object.to_value();
    value["metadata"] = json!([object.meta().labels, object.meta().annotations]);
    fnv::hash_64a(value.to_string().as_bytes())
}

fn review(webhook: &WebhookConversion, object: &Object, to: Kind) -> Value {
    // The webhook lists the versions of ConversionReview that it understands, the best first.
    let version = webhook
        .conversion_review_versions
        .iter()
        .find(|one| matches!(one.as_str(), "v1" | "v1beta1"));
    let api_version =
        format!("apiextensions.k8s.io/{}", version.expect("validation requires a known version"));
    let request = json!({"desiredAPIVersion": to.api_version(), "objects": [object.to_value()]});
    json!({"kind": "ConversionReview", "apiVersion": api_version, "request": request})
}

/// The CRD API has its own copy of the type that admission webhooks use.
fn client_config(webhook: &WebhookConversion) -> WebhookClientConfig {
    let client = webhook.client_config.clone().expect("validation requires a client configuration");
    let service = client.service.map(|service| ServiceReference {
        name: service.name,
        namespace: service.namespace,
        path: service.path,
        port: service.port,
    });
    WebhookClientConfig { ca_bundle: client.ca_bundle, service, url: client.url }
}

/// Of the metadata, a webhook may change only labels and annotations.
fn converted_object(
    response: &Value,
    original: &Object,
    to: CustomKind,
) -> Result<Object, WebhookError> {
    let status = response["result"]["status"].as_str().unwrap_or_default();
    let message = response["result"]["message"].as_str().unwrap_or_default();
    match (status, message) {
        ("Success", _) => {}
        (_, "") => return Err(WebhookError::Status(status.into())),
        _ => return Err(WebhookError::Failed(message.into())),
    }

    let objects = response["convertedObjects"].as_array().map(Vec::as_slice).unwrap_or_default();
    let [value] = objects else {
        return Err(WebhookError::Count(objects.len()));
    };

    let kind = Kind::Custom(to);
    for (name, field, expected) in
        [("groupVersion", "apiVersion", &*kind.api_version()), ("kind", "kind", kind.name())]
    {
        let received = value[field].as_str().unwrap_or_default();
        if received != expected {
            return Err(WebhookError::WrongType {
                field: name,
                expected: expected.into(),
                received: received.into(),
            });
        }
    }

    let mut object = CustomObject::from_value(to, value.clone(), &mut Vec::new())?;
    let before = original.meta();
    // The original metadata is put back; the webhook's is only checked and picked from.
    let after = std::mem::replace(&mut object.metadata, original.meta().clone());
    for (name, before, after) in [
        ("name", before.name(), after.name()),
        ("namespace", before.namespace(), after.namespace()),
        ("UID", before.uid(), after.uid()),
    ] {
        if before != after {
            return Err(WebhookError::ChangedIdentity {
                field: name,
                before: before.into(),
                after: after.into(),
            });
        }
    }

    object.metadata.labels = after.labels;
    object.metadata.annotations = after.annotations;
    Ok(object.into())
}
