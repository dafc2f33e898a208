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
            let mut one = Box::new(pending.clone());
            // The individual responses are discarded.
            one.inbound.caller = Caller::NOBODY;
            one.inbound.request.verb = Verb::Delete;
            one.inbound.request.name = item.name().into();
            one.inbound.request.namespace = item.namespace().into();
            one.collection = Some(id);
            self.start_write(one, ctx);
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

        let is_pending =
            |id: CollectionId| self.pending.iter().any(|(_, one)| one.collection == Some(id));
        let (open, done): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.collections).into_iter().partition(|one| is_pending(one.id));
        self.collections = open;

        for collection in done {
            Self::respond(
                collection.pending,
                collection.error.map_or(Ok(Payload::List(collection.list)), Err),
                ctx,
            );
        }
    }
}
