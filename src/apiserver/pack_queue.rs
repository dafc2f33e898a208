//! Packs the past revisions and the Events of a large cluster, which are most of its objects.

use std::collections::VecDeque;

use podlab_etcd::{Event, Store};
use podlab_model::Kind;
use podlab_model::packed::{PackedObject, Packer};

use crate::stored::Stored;

/// With fewer keys in etcd, the memory is not worth the time.
const KEYS_MIN: usize = 1_000;
/// So many objects wait, because other servers read a change a little later.
const LENGTH_MIN: usize = 32;
/// Up to so many wait for informers to let go of the oldest, which would have to be copied.
const LENGTH_MAX: usize = 2_048;

#[derive(Clone, Debug, Default)]
pub(crate) struct PackQueue {
    waiting: VecDeque<Stored>,
    packer: Packer,
}

impl PackQueue {
    pub(crate) fn on_applied(&mut self, events: &[Event<Stored>], store: &Store<Stored>) {
        if store.key_count() < KEYS_MIN {
            return;
        }
        for event in events {
            self.push(event.previous.as_ref().map(|entry| &entry.value));
            if let Some(written) = event.current.as_ref().map(|entry| &entry.value) {
                self.push(Some(written).filter(|value| value.kind() == Some(Kind::Event)));
                self.push(written.ownership().submitted_object());
            }
        }
        while self.waiting.len() > LENGTH_MIN {
            let cell = self.waiting[0].cell().expect("only objects wait");
            if self.waiting.len() <= LENGTH_MAX && cell.is_shared() {
                break;
            }
            cell.pack(&mut self.packer);
            self.waiting.pop_front();
        }
    }

    fn push(&mut self, value: Option<&Stored>) {
        self.waiting.extend(value.filter(|value| value.kind().is_some_and(PackedObject::supports)).cloned());
    }
}
