//! The selection predicate of a list or watch: namespace, label selector and field selector.

use std::sync::Arc;

use podlab_etcd::{KeyRange, KeyValue};
use podlab_model::{FieldSelector, Kind, Meta, Object, Selector};

use super::conversion;
use super::request::Request;
use super::selectable_fields;
use super::status::Status;
use super::storage_key;
use super::stored::Stored;

#[derive(Clone, Debug)]
pub(super) struct Selection {
    kind: Kind,
    namespace: Arc<str>,
    labels: Selector,
    fields: FieldSelector,
}

impl Selection {
    /// Parses the request's selectors; a name becomes a `metadata.name` field selector. Fails with
    /// 400 and the parser's message.
    pub(super) fn from_request(request: &Request) -> Result<Self, Box<Status>> {
        let labels = match request.options.label_selector.as_deref() {
            None | Some("") => Selector::everything(),
            Some(text) => Selector::parse(text).map_err(bad_request)?,
        };

        let mut fields = FieldSelector::default();
        if let Some(text) =
            request.options.field_selector.as_deref().filter(|text| !text.is_empty())
        {
            fields = FieldSelector::parse(text).map_err(bad_request)?;
            fields.check(selectable_fields::supported(request.kind)).map_err(bad_request)?;
        }
        if !request.name.is_empty() {
            fields.require("metadata.name", &request.name);
        }

        Ok(Self { kind: request.kind, namespace: Arc::clone(&request.namespace), labels, fields })
    }

    #[must_use]
    pub(super) fn kind(&self) -> Kind {
        self.kind
    }

    /// The namespace; empty for all.
    #[must_use]
    pub(super) fn namespace(&self) -> &Arc<str> {
        &self.namespace
    }

    /// The value that the field selector requires for `field`, if any.
    #[must_use]
    pub(super) fn required_value(&self, field: &str) -> Option<&str> {
        self.fields.required_value(field)
    }

    /// The node whose Pods are selected; empty for unbound Pods.
    pub(super) fn required_node(&self) -> Option<&str> {
        self.required_value("spec.nodeName").filter(|_| self.kind == Kind::Pod)
    }

    /// Whether it selects exactly the Pods of one node, as a kubelet does.
    pub(super) fn is_only_by_node(&self) -> bool {
        self.required_node().is_some()
            && self.fields.terms().len() == 1
            && self.labels.is_empty()
            && self.namespace.is_empty()
    }

    /// The keys that can match. Source: `SelectionPredicate.MatchesSingle`.
    pub(super) fn key_range(&self) -> KeyRange {
        match self.required_value("metadata.name") {
            Some(name) if !self.kind.is_namespaced() || !self.namespace.is_empty() => {
                KeyRange::Key(storage_key::for_object(self.kind, &self.namespace, name))
            }
            _ => storage_key::range(self.kind, &self.namespace),
        }
    }

    /// Whether there is neither a label nor a field selector.
    #[must_use]
    pub(super) fn is_everything(&self) -> bool {
        self.labels.is_empty() && self.fields.is_empty()
    }

    /// `kubectl describe` selects the Events of one object, which must not unpack all others.
    pub(super) fn matches_entry(&self, entry: &KeyValue<Stored>) -> bool {
        self.required_value("involvedObject.name").is_none_or(|name| entry.value.may_involve(name))
            && Stored::read(entry).is_some_and(|object| self.matches(&object))
    }

    /// Does not check the object's kind.
    #[must_use]
    pub(super) fn matches(&self, object: &Object) -> bool {
        (self.namespace.is_empty() || *self.namespace == *object.namespace())
            && (self.labels.is_empty() || self.labels.matches(object.label_map()))
            && (self.fields.is_empty() || self.matches_fields(object))
    }

    /// An object that a webhook has yet to convert passes; it is checked again afterwards.
    fn matches_fields(&self, object: &Object) -> bool {
        if !conversion::is_needed(object, self.kind) {
            return self.fields.matches(|field| selectable_fields::value(object, field));
        }

        let mut served = object.clone();
        conversion::relabel(&mut served, self.kind);
        conversion::has_webhook(self.kind) || self.matches_fields(&served)
    }

    /// Takes over the new definition of its custom kind, if that still serves its version.
    pub(super) fn follow_definition(&mut self, served: &[Kind]) {
        let same = served
            .iter()
            .find(|kind| **kind == self.kind && kind.info().version == self.kind.info().version);
        self.kind = same.copied().unwrap_or(self.kind);
    }
}

fn bad_request(error: impl ToString) -> Box<Status> {
    Box::new(Status::bad_request(error.to_string()))
}
