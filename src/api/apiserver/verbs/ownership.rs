//! Updates field ownership (`metadata.managedFields`) for each kind of write.

use std::sync::Arc;

use podlab_etcd::KeyValue;
use podlab_model::{Meta, Object};

use super::WriteCtx;
use crate::authorization::subresource_name;
use crate::managed_fields::{Managers, Ownership, Submitted, SubmittedManagers, Writer};
use crate::request::Subresource;
use crate::stored::Stored;
use crate::write_options::MANAGER_LENGTH_MAX;

impl WriteCtx<'_> {
    /// The request's `fieldManager`, or else the user agent up to the first `/`.
    pub(super) fn field_manager(&self) -> Arc<str> {
        let request = &self.inbound.request;
        match &request.options.field_manager {
            Some(manager) if !manager.is_empty() => Arc::clone(manager),
            _ if !request.agent.contains('/') && request.agent.len() <= MANAGER_LENGTH_MAX => {
                Arc::clone(&request.agent)
            }
            _ => {
                let program = request.agent.split('/').next().unwrap_or_default();
                let mut name = String::new();
                for letter in program.chars().filter(|letter| !letter.is_control()) {
                    if name.len() + letter.len_utf8() > MANAGER_LENGTH_MAX {
                        break;
                    }
                    name.push(letter);
                }
                name.into()
            }
        }
    }

    pub(super) fn writer(&self) -> Writer {
        let subresource = subresource_name(self.inbound.request.subresource);
        Writer { manager: self.field_manager(), subresource, now: self.now }
    }

    /// `object` must be defaulted but not yet admitted.
    pub(super) fn ownership_after_create(&mut self, object: &mut Object) -> Ownership {
        let submitted = if object.common().managed_fields.is_some() {
            SubmittedManagers::take(object.meta_mut())
        } else {
            SubmittedManagers::Keep
        };
        let created = Ownership::after_create(self.writer(), object, self.interner);
        match submitted {
            SubmittedManagers::Replace(managers) => {
                Ownership::from_managers(&created.managers_on_top_of(managers, object))
            }
            _ => created,
        }
    }

    pub(super) fn ownership_after_update(
        &mut self,
        entry: &KeyValue<Stored>,
        old: &Object,
        sent: Submitted<'_>,
        next: &Object,
    ) -> Ownership {
        entry.value.ownership().after_update(
            self.writer(),
            (&entry.value, old),
            sent,
            next,
            self.interner,
        )
    }

    /// For a change that has no field manager, such as a binding.
    pub(super) fn ownership_after_untracked_update(
        &mut self,
        entry: &KeyValue<Stored>,
        old: &Object,
        next: &Object,
    ) -> Ownership {
        entry.value.ownership().after_untracked_update(old, next, self.interner)
    }

    /// Removes `managedFields` from a submitted object. They are ignored in a subresource request.
    pub(super) fn take_submitted_managers(&self, object: &mut Object) -> SubmittedManagers {
        if object.common().managed_fields.is_none() {
            return SubmittedManagers::Keep;
        }
        let submitted = SubmittedManagers::take(object.meta_mut());
        if self.inbound.request.subresource == Subresource::None {
            submitted
        } else {
            SubmittedManagers::Keep
        }
    }

    pub(super) fn ownership_after_replace(
        &mut self,
        entry: &KeyValue<Stored>,
        old: &Object,
        sent: &Object,
        submitted: SubmittedManagers,
    ) -> Ownership {
        let base = match submitted {
            SubmittedManagers::Keep if self.inbound.request.subresource == Subresource::Status => {
                return self.ownership_after_update(entry, old, Submitted::Subresource, sent);
            }
            // No built-in plug-in changes a Node on update, and a copy of one is large.
            SubmittedManagers::Keep
                if !self.has_dynamic_admission && is_node_with_same_status(sent, old) =>
            {
                return self.ownership_after_update(entry, old, Submitted::Final, sent);
            }
            SubmittedManagers::Keep => {
                return self.ownership_after_update(entry, old, Submitted::Preliminary(sent), sent);
            }
            // An object without managers stays untracked.
            SubmittedManagers::Reset => Managers::default(),
            SubmittedManagers::Replace(managers) => managers,
        };

        let known = Ownership::from_managers(&base);
        let changed = known.after_update(
            self.writer(),
            (&entry.value, old),
            Submitted::Preliminary(sent),
            sent,
            self.interner,
        );
        Ownership::from_managers(&changed.managers(sent))
    }

    /// Adds `managedFields` if the request wants them.
    pub(super) fn for_response(&self, object: Object, ownership: &Ownership) -> Object {
        if self.inbound.request.options.managed_fields {
            ownership.with_managed_fields(object)
        } else {
            object
        }
    }
}

fn is_node_with_same_status(sent: &Object, old: &Object) -> bool {
    matches!((sent, old), (Object::Node(sent), Object::Node(old)) if sent.status == old.status)
}
