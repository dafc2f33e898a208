//! The changes of a watch that wait for a conversion webhook. One batch is converted at a time,
//! which keeps their order.

use podlab_model::{Kind, Object};

use super::{Change, WatchId, Watches};
use crate::effect::Effect;
use crate::request::WatchEvent;
use crate::status::Status;

#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    pub(super) changes: Vec<Change>,
    /// Follows the first batch.
    pub(super) bookmark: Option<WatchEvent>,
    pub(super) is_converting: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Batch {
    watch: WatchId,
    /// In the version of the watch.
    pub(crate) kind: Kind,
    changes: Vec<Change>,
}

impl Batch {
    pub(crate) fn objects_mut(&mut self) -> impl Iterator<Item = &mut Object> {
        self.changes.iter_mut().flat_map(|change| change.before.iter_mut().chain(&mut change.after))
    }
}

impl Watches {
    pub(crate) fn next_batch(&mut self) -> Option<Batch> {
        let (id, backlog) = self.backlogs.iter_mut().find(|(_, backlog)| !backlog.is_converting)?;
        backlog.is_converting = true;
        Some(Batch {
            watch: *id,
            kind: self.watches[id].selection.kind(),
            changes: std::mem::take(&mut backlog.changes),
        })
    }

    /// Sends the converted changes, or ends the watch with `error`.
    pub(crate) fn finish_batch(
        &mut self,
        batch: Batch,
        error: Option<Box<Status>>,
        effects: &mut Vec<Effect>,
    ) {
        // The caller may have closed the watch meanwhile.
        let Some(backlog) = self.backlogs.remove(&batch.watch) else { return };
        let watch = &self.watches[&batch.watch];
        if error.is_some() {
            effects.push(Effect::WatchClosed {
                caller: watch.caller,
                call_id: watch.call_id,
                status: error,
            });
            return self.close(watch.caller, watch.call_id);
        }

        watch.send_all(&batch.changes, backlog.bookmark, effects);
        if !backlog.changes.is_empty() {
            self.backlogs
                .insert(batch.watch, Backlog { changes: backlog.changes, ..Backlog::default() });
        }
    }
}
