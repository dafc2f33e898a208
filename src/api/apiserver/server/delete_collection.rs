//! The `deletecollection` verb: deletes each object as a separate request, and responds when all
//! are done.
//!
//! Source: `apiserver/pkg/registry/generic/registry/store.go`, `DeleteCollection`.

use crate::effect::Ctx;
use crate::request::{Caller, List, Payload, Verb};
use crate::status::{Reason, Status};
use crate::verbs;

use super::ApiServer;
use super::conversions::Unconverted;
use super::pending::Pending;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CollectionId(u64);

/// A `deletecollection` request in progress.
#[derive(Clone, Debug)]
pub(super) struct CollectionDeletion {
    id: CollectionId,
    pending: Box<Pending>,
    /// The selected objects, returned in the response.
    list: List,
    /// The first deletion that failed.
    error: Option<Box<Status>>,
}

impl ApiServer {
    /// Starts a deletion for each selected object.
    pub(super) fn delete_collection(
        &mut self,
        pending: Box<Pending>,
        ctx: &mut Ctx<'_>,
    ) -> Result<(), Box<Status>> {
        let list = verbs::list::read(&pending.inbound.request, ctx.store)?;
        self.convert(pending, Unconverted::Payload(Box::new(Payload::List(list))), ctx);
        Ok(())
    }

    pub(super) fn delete_items(&mut self, pending: &Pending, list: &List, ctx: &mut Ctx<'_>) {
        self.next_collection += 1;
        let id = CollectionId(self.next_collection);
        self.collections.push(CollectionDeletion {
            id,
            pending: Box::new(pending.clone()),
            list: list.clone(),
            error: None,
        });

        for item in &list.items {
            let mut deletion = Box::new(pending.clone());
            // The individual responses are discarded.
            deletion.inbound.caller = Caller::NOBODY;
            deletion.inbound.request.verb = Verb::Delete;
            deletion.inbound.request.name = item.name().into();
            deletion.inbound.request.namespace = item.namespace().into();
            deletion.collection = Some(id);
            self.start_write(deletion, ctx);
        }

        self.finish_collection_deletions(ctx);
    }

    /// An object that somebody else has deleted meanwhile is no failure.
    pub(super) fn fail_collection_deletion(&mut self, id: CollectionId, status: Box<Status>) {
        if !status.is(Reason::NotFound)
            && let Some(collection) = self.collections.iter_mut().find(|one| one.id == id)
        {
            collection.error.get_or_insert(status);
        }
    }

    /// Responds to the requests that have no pending deletions left.
    pub(super) fn finish_collection_deletions(&mut self, ctx: &mut Ctx<'_>) {
        if self.collections.is_empty() {
            return;
        }

        for collection in std::mem::take(&mut self.collections) {
            if self.pending.iter().any(|(_, pending)| pending.collection == Some(collection.id)) {
                self.collections.push(collection);
                continue;
            }

            let outcome = match collection.error {
                Some(status) => Err(status),
                None => Ok(Payload::List(collection.list)),
            };
            self.respond(collection.pending, outcome, ctx);
        }
    }
}
