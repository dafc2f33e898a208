//! Packs the past revisions and the Events of a large cluster, which are most of its objects.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_etcd::{Event, Store};
use podlab_model::Kind;
use podlab_model::packed::{PackedObject, Packer};

use crate::object_cell::ObjectCell;
use crate::stored::Stored;

/// With fewer keys in etcd, the memory is not worth the time.
const KEYS_MIN: usize = 1_000;
/// So many objects wait, because other servers and goals read a change a little later.
const LENGTH: usize = 256;

#[derive(Clone, Debug, Default)]
pub(crate) struct PackQueue {
    waiting: VecDeque<Arc<ObjectCell>>,
    packer: Packer,
}

impl PackQueue {
    pub(crate) fn on_applied(&mut self, events: &[Event<Stored>], store: &Store<Stored>) {
        if store.key_count() < KEYS_MIN {
            return;
        }
        for event in events {
            self.push(event.previous.as_ref().and_then(|entry| entry.value.cell()));
            if let Some(written) = event.current.as_ref().map(|entry| &entry.value) {
                self.push(written.cell().filter(|cell| cell.kind() == Kind::Event));
                self.push(written.ownership().submitted_object());
            }
        }
        for cell in self.waiting.drain(..self.waiting.len().saturating_sub(LENGTH)) {
            cell.pack(&mut self.packer);
        }
    }

    fn push(&mut self, cell: Option<&Arc<ObjectCell>>) {
        self.waiting.extend(cell.filter(|cell| PackedObject::supports(cell.kind())).cloned());
    }
}
