//! The read path: get, list and watch.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_etcd::{KeyValue, Revision, Store};

use super::pending::{Pending, Stage};
use super::timers::Timer;
use super::{ApiServer, initializing};
use crate::deprecation;
use crate::effect::{Ctx, Effect, Inbound};
use crate::request::{CallId, Caller, List, Payload, Request, Response, Verb};
use crate::selection::Selection;
use crate::status::{Reason, Status};
use crate::stored::Stored;
use crate::verbs::{self, list};
use crate::watch::{self, NewWatch};

/// A watch times out at random between this and twice this. Source: `--min-request-timeout`.
const WATCH_TIMEOUT: SimDuration = SimDuration::from_secs(1800);

#[derive(Clone, Copy, PartialEq, Eq)]
enum WatchStart {
    /// An `Added` event for each existing object.
    InitialEvents,
    /// Replay the changes after this revision.
    After(Revision),
    /// Only future changes.
    Now,
}

impl ApiServer {
    /// Serves a get or list from the cache if it names a resourceVersion, otherwise after a
    /// linearizable read.
    pub(super) fn read(
        &mut self,
        pending: Box<Pending>,
        ctx: &mut Ctx<'_>,
    ) -> Result<(), Box<Status>> {
        let request = &pending.inbound.request;
        if request.verb == Verb::List {
            list::check_options(request.verb, &request.options)?;
        }

        // A continue token carries its own revision.
        let is_continuation = request.options.continue_token.is_some();
        match request.options.resource_version.filter(|_| !is_continuation) {
            None => self.wait_for_read(pending, Stage::Read, ctx),
            Some(_) if !self.ready => return Err(initializing()),
            Some(wanted) if wanted > ctx.store.revision().0 => {
                self.wait_for_revision(pending, Revision(wanted), ctx);
            }
            Some(_) => self.serve_read(pending, ctx),
        }
        Ok(())
    }

    pub(super) fn serve_read(&mut self, pending: Box<Pending>, ctx: &mut Ctx<'_>) {
        let request = &pending.inbound.request;
        let payload = match (request.verb, request.subresource) {
            (_, subresource) if subresource.is_stream() => verbs::proxy::locate(request, ctx.store),
            (Verb::List, _) => self.list(request, ctx.store).map(Payload::List),
            _ => verbs::get::read(request, ctx.store),
        };
        self.respond_converted(pending, payload, ctx);
    }

    /// Every kubelet lists its Node and its Pods, so neither list may read those of the others.
    fn list(&mut self, request: &Request, store: &Store<Stored>) -> Result<List, Box<Status>> {
        if !list::is_whole_and_latest(&request.options) {
            return list::read(request, store);
        }

        let selection = Selection::from_request(request)?;
        let range = selection.key_range();
        let indexed = selection.required_node().and_then(|node| self.pods_on(node, store));
        let mut entries = indexed.unwrap_or_else(|| store.iter(&range).collect());
        self.evaluated_objects += entries.len() as u64;
        entries.retain(|entry| selection.matches_entry(entry));

        let items = entries
            .iter()
            .filter_map(|entry| Stored::read_for_response(entry, request.options.managed_fields));
        Ok(List { items: items.collect(), revision: store.revision().0, ..List::default() })
    }

    /// The Pods that are bound to a node, by index; `None` unless the index is at the revision of
    /// `store`.
    #[must_use]
    pub fn pods_on<'s>(
        &self,
        node: &str,
        store: &'s Store<Stored>,
    ) -> Option<Vec<&'s Arc<KeyValue<Stored>>>> {
        let is_indexed = self.running && self.applied == store.revision() && !node.is_empty();
        is_indexed
            .then(|| self.authorizer.pod_keys(node).filter_map(|key| store.get(key)).collect())
    }

    /// How many objects were tested against the selectors of informers' lists and of watches that
    /// catch up. Like upstream's `apiserver_storage_list_evaluated_objects_total`.
    #[must_use]
    pub fn evaluated_objects(&self) -> u64 {
        self.evaluated_objects
    }

    pub(super) fn on_revision_reached(&mut self, pending: Box<Pending>, ctx: &mut Ctx<'_>) {
        if pending.inbound.request.verb != Verb::Watch {
            return self.serve_read(pending, ctx);
        }
        if let Err(status) = self.watch(pending.inbound.clone(), ctx) {
            self.reject(&pending, status, ctx);
        }
    }

    /// Opens a watch and sends what happened since the revision that it starts from.
    pub(super) fn watch(
        &mut self,
        inbound: Box<Inbound>,
        ctx: &mut Ctx<'_>,
    ) -> Result<(), Box<Status>> {
        if !self.ready {
            return Err(initializing());
        }
        let options = &inbound.request.options;
        list::check_options(Verb::Watch, options)?;

        let current = ctx.store.revision();
        let wanted = Revision(options.resource_version.unwrap_or(0));
        // Without `sendInitialEvents`, a watch from no particular revision starts with what exists.
        let start = match options.send_initial_events {
            Some(true) if wanted > current => {
                self.wait_for_revision(Pending::new(inbound, ctx.now), wanted, ctx);
                return Ok(());
            }
            Some(true) => WatchStart::InitialEvents,
            Some(false) if wanted == Revision::NONE => WatchStart::Now,
            None if wanted == Revision::NONE => WatchStart::InitialEvents,
            _ => WatchStart::After(wanted),
        };

        let caller = inbound.caller;
        let call_id = inbound.ticket;
        let managed_fields = options.managed_fields;
        let selection = Selection::from_request(&inbound.request)?;

        let changes = match start {
            WatchStart::InitialEvents => watch::initial_changes(ctx.store, &selection),
            WatchStart::Now => Vec::new(),
            WatchStart::After(wanted) => {
                let Some(missed) = watch::changes_since(ctx.store, &selection, wanted) else {
                    // It ends at once, so the audit log gets all its stages now.
                    self.audit_response(&inbound, Ok(&Payload::Watching), false, ctx.now);
                    if let Some(auditor) = &mut self.auditor {
                        auditor.on_watch_closed(caller, call_id, ctx.now);
                    }
                    close_as_expired(caller, call_id, wanted, ctx);
                    return Ok(());
                };
                missed
            }
        };
        self.evaluated_objects += changes.len() as u64;

        let bookmark = (start == WatchStart::InitialEvents && options.bookmarks)
            .then(|| watch::initial_events_end(selection.kind(), current));

        // The timeout is random, so that clients do not all reconnect at once.
        let default_timeout = self.random.between(WATCH_TIMEOUT, WATCH_TIMEOUT * 2);
        let timeout = options
            .timeout_seconds
            .filter(|seconds| *seconds > 0)
            .map_or(default_timeout, SimDuration::from_secs);
        if options.timeout_seconds.is_some() {
            self.timers.insert((ctx.now + timeout, Timer::WatchTimeout));
        }

        let until = ctx.now + timeout;
        let bookmarks = options.bookmarks;
        // A watch may start from a revision that this server has not reached yet.
        let seen = wanted.max(current);
        let id = self.watches.open(NewWatch {
            caller,
            call_id,
            selection,
            seen,
            bookmarks,
            until,
            managed_fields,
        });

        let warnings = deprecation::warning(inbound.request.kind, ctx.store).into_iter().collect();
        self.audit_response(&inbound, Ok(&Payload::Watching), false, ctx.now);
        let outcome = Ok(Response { payload: Payload::Watching, warnings, is_new: false });
        ctx.effects.push(Effect::Respond { caller, call_id, outcome });
        self.watches.send_past(id, changes, bookmark, ctx.effects);
        self.convert_watch_events(ctx);
        Ok(())
    }
}

/// Once a watch is accepted, errors are delivered as watch events. Source: `Cacher.Watch`,
/// `newErrWatcher`.
fn close_as_expired(caller: Caller, call_id: CallId, wanted: Revision, ctx: &mut Ctx<'_>) {
    let message = format!("too old resource version: {wanted} ({})", ctx.store.compacted());
    let status = Some(Box::new(Status::new(410, Reason::Expired, message)));
    ctx.effects.push(Effect::Respond { caller, call_id, outcome: Ok(Payload::Watching.into()) });
    ctx.effects.push(Effect::WatchClosed { caller, call_id, status });
}
