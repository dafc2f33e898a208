//! Resolves custom resource kinds against the current CustomResourceDefinition: a request may carry
//! a kind from an older one.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/customresource_handler.go`.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_etcd::Store;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, Meta, Object, custom_names, metrics};

use super::admission::{lookup, lookup_all};
use super::conversion;
use super::request::{Body, Request, Verb};
use super::status::Status;
use super::stored::Stored;

/// Replaces the request's kind with the one from the current definition.
///
/// # Errors
/// 404 if no established definition serves this version.
pub(super) fn resolve_kind(
    request: &mut Request,
    store: &Store<Stored>,
) -> Result<(), Box<Status>> {
    let Kind::Custom(requested) = request.kind else { return Ok(()) };
    // The kinds of the metrics API are custom kinds without a definition.
    if metrics::is_metrics(request.kind) {
        if let Some(kind) = metrics::kinds().iter().find(|kind| **kind == request.kind) {
            request.kind = *kind;
        }
        return Ok(());
    }

    let found = lookup::<CustomResourceDefinition>(store, "", &requested.definition_name());
    let found = found.as_ref();
    let served = found.filter(|definition| is_established(definition)).and_then(|definition| {
        let version = requested.definition().info.version;
        kinds_of(definition).into_iter().find(|kind| kind.info().version == version)
    });
    let Some(Kind::Custom(kind)) = served else {
        return Err(Box::new(Status::no_route()));
    };

    if request.verb == Verb::Create
        && found.is_some_and(|definition| definition.metadata.is_terminating())
    {
        let reason = "create not allowed while custom resource definition is terminating";
        let name = match &request.body {
            Body::Manifest(manifest) => manifest["metadata"]["name"].as_str().unwrap_or_default(),
            _ => &request.name,
        };
        return Err(Box::new(Status::forbidden(request.kind, name, reason)));
    }

    request.kind = Kind::Custom(kind);
    if let Body::Object(object) | Body::StatusOf(object) = &mut request.body {
        conversion::relabel(object, request.kind);
    }
    Ok(())
}

/// Gives a definition that is being written those of its names that are free.
///
/// **Simplified:** upstream, controllers do this in further writes.
pub(super) fn accept_names(object: &mut Object, store: &Store<Stored>, now: SimTime) {
    let Object::CustomResourceDefinition(definition) = object else { return };
    let stored = lookup_all::<CustomResourceDefinition>(store, "");
    let stored: Vec<_> = stored.iter().map(Arc::as_ref).collect();
    custom_names::accept(Arc::make_mut(definition), &stored, now);
}

pub(super) fn find_served_kind(
    api_version: &str,
    kind: &str,
    store: &Store<Stored>,
) -> Option<Kind> {
    let definitions = lookup_all::<CustomResourceDefinition>(store, "");
    let served = definitions.iter().filter(|definition| is_established(definition));
    let mut kinds = served.flat_map(|definition| kinds_of(definition));
    kinds.find(|one| one.decodes(api_version, kind))
}
