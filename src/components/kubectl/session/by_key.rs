//! Requests about one object.

use podlab_apiserver::{Request, Verb};
use podlab_model::ObjectKey;

use super::Session;
use crate::failure::Failure;
use crate::journal::Handle;

impl Session<'_> {
    pub(crate) fn request_for(&self, verb: Verb, key: &ObjectKey) -> Request {
        self.request(verb, key.kind, &key.namespace).named(key.name.clone())
    }

    /// Like [`Session::watch`]. The API watches only lists, so the name becomes a field selector.
    pub(crate) fn watch_object(
        &mut self,
        key: &ObjectKey,
        revision: Option<u64>,
    ) -> Result<Handle, Failure> {
        let fields = format!("metadata.name={}", key.name);
        self.watch(key.kind, &key.namespace, ["", &fields], revision)
    }
}
