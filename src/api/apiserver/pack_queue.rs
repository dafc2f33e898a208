//! Packs the past revisions and the Events of a large cluster, which are most of its objects.

use std::collections::VecDeque;

use podlab_engine::{SimDuration, SimTime};
use podlab_etcd::{Event, Store};
use podlab_model::Kind;
use podlab_model::packed::Packer;

use crate::object_cell::ObjectCell;
use crate::stored::Stored;

/// With fewer keys in etcd, the memory is not worth the time.
pub(crate) const KEYS_MIN: usize = 1_000;
/// This many objects always stay unpacked, because other servers read a change a little later.
const LENGTH_MIN: usize = 32;
/// An object that an informer still holds would have to be copied. It waits this long, unless
/// there are too many.
const WAIT_MAX: SimDuration = SimDuration::from_millis(20);
const LENGTH_MAX: usize = 2_048;

#[derive(Clone, Debug, Default)]
pub(crate) struct PackQueue {
    waiting: VecDeque<(SimTime, Stored)>,
    packer: Packer,
}

impl PackQueue {
    pub(crate) fn on_applied(
        &mut self,
        events: &[Event<Stored>],
        store: &Store<Stored>,
        now: SimTime,
    ) {
        if store.key_count() < KEYS_MIN {
            return;
        }

        for event in events {
            self.push(event.previous.as_ref().map(|entry| &entry.value), now);
            if let Some(written) = event.current.as_ref().map(|entry| &entry.value) {
                // An Event is hardly ever read again, so its current revision is packed too.
                if written.kind() == Some(Kind::Event) {
                    self.push(Some(written), now);
                }
                self.push(written.ownership().submitted_object(), now);
            }
        }

        while self.waiting.len() > LENGTH_MIN {
            let (since, value) = &self.waiting[0];
            let cell = value.cell().expect("only objects wait");
            if self.waiting.len() <= LENGTH_MAX && now.since(*since) < WAIT_MAX && cell.is_shared()
            {
                break;
            }
            cell.pack(&mut self.packer);
            self.waiting.pop_front();
        }
    }

    fn push(&mut self, value: Option<&Stored>, now: SimTime) {
        if let Some(value) = value.filter(|value| value.cell().is_some_and(ObjectCell::can_pack)) {
            self.waiting.push_back((now, value.clone()));
        }
    }
}
