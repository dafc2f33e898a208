//! The `get` verb.

use podlab_etcd::Store;

use super::scale;
use crate::request::{Payload, Request, Subresource};
use crate::status::Status;
use crate::storage_key;
use crate::stored::Stored;

/// Reads one object or its scale; 404 if it does not exist.
pub(crate) fn read(request: &Request, store: &Store<Stored>) -> Result<Payload, Box<Status>> {
    let not_found = || Box::new(Status::not_found(request.kind, &request.name));
    let key = storage_key::for_object(request.kind, &request.namespace, &request.name);
    let managed_fields = request.options.managed_fields;
    let object = store
        .get(&key)
        .and_then(|entry| Stored::read_for_response(entry, managed_fields))
        .ok_or_else(not_found)?;

    if request.subresource == Subresource::Scale {
        return scale::from_object(&object).map(Payload::Scale).ok_or_else(not_found);
    }
    Ok(Payload::Object(object))
}
