//! The informer: lists the objects of a kind, watches them from there, keeps them in a store, and
//! reports changes.
//!
//! Models `staging/src/k8s.io/client-go/tools/cache/reflector.go`.

use std::sync::Arc;

use podlab_apiserver::{CallId, List, Payload, Reason, Status, Verb, WatchEvent, WatchEventKind};
use podlab_engine::{CauseId, SimDuration, SortedMap};
use podlab_model::{Kind, Meta, Object};

use super::component::{Ctx, Incoming, Timer};
use super::store::Store;

/// First and longest wait before the reflector tries again. Source: `reflector.go`,
/// `NewReflectorWithOptions`.
const BACKOFF_INITIAL: SimDuration = SimDuration::from_millis(800);
const BACKOFF_MAX: SimDuration = SimDuration::from_secs(30);

/// Lists and watches the objects of one kind, and stores them.
#[derive(Clone, Debug)]
pub struct Informer {
    number: u16,
    kind: Kind,
    namespace: Arc<str>,
    field_selector: Option<Arc<str>>,
    state: State,
    store: Store,
    revision: u64,
    has_synced: bool,
    /// The number of failures in a row, which sets the length of the back-off.
    failures: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Idle,
    Listing(CallId),
    Watching(CallId),
    /// After a failure. When the timer runs out it lists again, or continues the watch from the
    /// last revision.
    Waiting {
        relist: bool,
    },
}

/// A change of one object.
#[derive(Clone, Debug)]
pub struct Delta {
    /// `None` when the object is new.
    pub old: Option<Object>,
    /// `None` when the object was deleted.
    pub new: Option<Object>,
    /// What caused the change; [`CauseId::NONE`] after a new list.
    pub cause: CauseId,
}

impl Delta {
    /// The object after the change, or its last state when it was deleted.
    #[inline]
    #[must_use]
    pub fn object(&self) -> &Object {
        self.new.as_ref().or(self.old.as_ref()).expect("a delta has an old or a new object")
    }

    #[inline]
    #[must_use]
    pub fn is_removal(&self) -> bool {
        self.new.is_none()
    }
}

impl Informer {
    /// An informer for all objects of `kind`; `number` identifies it among those of the same
    /// component.
    #[must_use]
    pub fn new(number: u16, kind: Kind) -> Self {
        Self {
            number,
            kind,
            namespace: Arc::default(),
            field_selector: None,
            state: State::Idle,
            store: Store::default(),
            revision: 0,
            has_synced: false,
            failures: 0,
        }
    }

    /// Watches only objects with these fields: `spec.nodeName=node-1`.
    #[must_use]
    pub fn with_fields(mut self, selector: impl Into<Arc<str>>) -> Self {
        self.field_selector = Some(selector.into());
        self
    }

    /// Watches only objects of one namespace.
    #[must_use]
    pub fn in_namespace(mut self, namespace: impl Into<Arc<str>>) -> Self {
        self.namespace = namespace.into();
        self
    }

    #[must_use]
    pub fn kind(&self) -> Kind {
        self.kind
    }

    #[must_use]
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// The resource version of the last change that it has seen.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Whether the first list has arrived.
    #[must_use]
    pub fn has_synced(&self) -> bool {
        self.has_synced
    }

    pub fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.list(ctx);
    }

    /// Ends the watch and keeps the store.
    pub fn stop(&mut self, ctx: &mut Ctx<'_>) {
        if let State::Listing(id) | State::Watching(id) = self.state {
            ctx.cancel(id);
        }
        self.state = State::Idle;
    }

    /// Whether this message is for this informer.
    #[inline]
    #[must_use]
    pub fn expects(&self, incoming: &Incoming) -> bool {
        match (incoming, self.state) {
            (
                Incoming::Response { ticket: call_id, .. },
                State::Listing(own) | State::Watching(own),
            )
            | (
                Incoming::Watch { ticket: call_id, .. }
                | Incoming::WatchClosed { ticket: call_id, .. },
                State::Watching(own),
            ) => *call_id == own,
            (Incoming::Timer(timer), State::Waiting { .. }) => {
                timer.purpose == Timer::INFORMER && timer.number == u64::from(self.number)
            }
            _ => false,
        }
    }

    /// Handles a message that it [`expects`](Self::expects), and returns the changes.
    pub fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) -> Vec<Delta> {
        match incoming {
            Incoming::Response { outcome: Ok(response), .. } => match response.payload {
                Payload::List(list) => return self.replace(list, ctx),
                // Any other success is the server accepting the watch.
                _ => self.failures = 0,
            },
            Incoming::Response { outcome: Err(status), .. } => {
                // A watch resumes from its last revision, unless the server has dropped that
                // history.
                let was_listing = matches!(self.state, State::Listing(_));
                self.wait(was_listing || is_expired(&status), ctx);
            }
            Incoming::Watch { events, .. } => {
                let mut deltas = Vec::with_capacity(events.len());
                deltas.extend(events.into_iter().filter_map(|event| self.apply(event)));
                return deltas;
            }
            Incoming::WatchClosed { status, .. } => {
                self.wait(status.is_some_and(|status| is_expired(&status)), ctx)
            }
            Incoming::Stream { .. } => {}
            Incoming::Timer(_) => match self.state {
                State::Waiting { relist: false } => self.watch(ctx),
                _ => self.list(ctx),
            },
        }

        Vec::new()
    }

    /// Lists and watches have no cause in the trace: each change brings its own.
    fn list(&mut self, ctx: &mut Ctx<'_>) {
        let mut request = ctx.request(Verb::List, self.kind, &self.namespace);
        // The first list is served from the watch cache, whatever its age.
        request.options.resource_version = Some(0);
        request.options.field_selector.clone_from(&self.field_selector);
        ctx.cause = CauseId::NONE;
        self.state = State::Listing(ctx.send(request));
    }

    fn watch(&mut self, ctx: &mut Ctx<'_>) {
        let mut request = ctx.request(Verb::Watch, self.kind, &self.namespace);
        request.options.resource_version = Some(self.revision);
        request.options.field_selector.clone_from(&self.field_selector);
        // Bookmarks keep the revision recent while nothing changes, so that a watch can resume.
        request.options.bookmarks = true;
        ctx.cause = CauseId::NONE;
        self.state = State::Watching(ctx.send(request));
    }

    fn wait(&mut self, relist: bool, ctx: &mut Ctx<'_>) {
        let backoff = (BACKOFF_INITIAL * (1 << self.failures.min(6))).min(BACKOFF_MAX);
        self.failures += 1;
        self.state = State::Waiting { relist };
        ctx.cause = CauseId::NONE;

        // Full jitter of the same size again, as wait.Backoff with jitter 1.0.
        let backoff = ctx.random.jitter(backoff, 100);
        ctx.timer(backoff, Timer::new(Timer::INFORMER, u64::from(self.number)));
    }

    /// Replaces the contents of the store with a new list, and returns the differences.
    fn replace(&mut self, list: List, ctx: &mut Ctx<'_>) -> Vec<Delta> {
        let listed: SortedMap<_, Object> =
            list.items.into_iter().map(|object| (name_of(&object), object)).collect();
        let gone: Vec<_> =
            self.store.iter().map(name_of).filter(|name| !listed.contains_key(name)).collect();

        // Whatever the list lacks was deleted while the watch was down.
        let mut deltas = Vec::new();
        for (namespace, name) in gone {
            let old = self.store.remove(&namespace, &name);
            deltas.push(Delta { old, new: None, cause: CauseId::NONE });
        }

        // Objects that have not changed are not reported again.
        for object in listed.into_values() {
            let old = self.store.insert(object.clone());
            let unchanged = old.as_ref().is_some_and(|old| old.revision() == object.revision());
            if !unchanged {
                deltas.push(Delta { old, new: Some(object), cause: CauseId::NONE });
            }
        }

        self.revision = list.revision;
        self.has_synced = true;
        self.failures = 0;
        self.watch(ctx);
        deltas
    }

    fn apply(&mut self, event: WatchEvent) -> Option<Delta> {
        self.revision = self.revision.max(event.revision);
        self.failures = 0;
        let cause = event.cause;
        match event.kind {
            WatchEventKind::Bookmark => None,
            WatchEventKind::Added | WatchEventKind::Modified => {
                let old = self.store.insert(event.object.clone());
                Some(Delta { old, new: Some(event.object), cause })
            }
            WatchEventKind::Deleted => {
                self.store.remove(event.object.namespace(), event.object.name());
                Some(Delta { old: Some(event.object), new: None, cause })
            }
        }
    }
}

/// Whether the requested revision is too old, so that only a new list helps.
fn is_expired(status: &Status) -> bool {
    status.is(Reason::Expired) || status.is(Reason::Gone)
}

/// Namespace and name.
fn name_of(object: &Object) -> (String, String) {
    (object.namespace().to_owned(), object.name().to_owned())
}
