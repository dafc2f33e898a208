//! Follows one object until something is true of it. As with an informer, a list or a watch that
//! fails is logged and tried again, so that only the deadline ends the wait.
//!
//! Source: `UntilWithSync` in `client-go/tools/watch/until.go`; `client-go/tools/cache/reflector.go`.

use podlab_apiserver::{Reason, WatchEventKind};
use podlab_engine::SimDuration;
use podlab_model::{Meta, Object, ObjectKey};

use crate::failure::Failure;
use crate::journal::{Arrival, Handle};
use crate::session::Session;

/// The pause after a failure, which doubles. The real one is up to twice as long, at random.
const PAUSE_MIN: SimDuration = SimDuration::from_millis(800);
const PAUSE_MAX: SimDuration = SimDuration::from_secs(30);
const LOG_PLACE: &str = "reflector.go:227";

pub(super) enum Sighting<'o> {
    /// The first list does not have the object.
    Missing,
    Present(&'o Object),
    Deleted,
}

/// Says whether the wait is over, and with what.
type Check<'c, T> = dyn Fn(&mut Session<'_>, Sighting<'_>) -> Result<Option<T>, Failure> + 'c;

#[derive(Clone)]
struct State {
    /// The open watch, or the timer after which the object is listed again.
    awaited: Option<Handle>,
    pause: SimDuration,
    /// `None` before the first list.
    exists: Option<bool>,
}

/// The first result of `check`; `None` if the deadline comes first.
pub(super) fn until<T>(
    session: &mut Session<'_>,
    key: &ObjectKey,
    deadline: Option<Handle>,
    check: &Check<'_, T>,
) -> Result<Option<T>, Failure> {
    let state = session.restore_checkpoint().unwrap_or(State::START);
    follow_and_close(session, state, key, deadline, check)
}

/// Like [`until`], for an object that has just been read. The watch starts at its revision, so no
/// change is missed, and no list is needed.
pub(super) fn until_after<T>(
    session: &mut Session<'_>,
    object: &Object,
    deadline: Option<Handle>,
    check: &Check<'_, T>,
) -> Result<Option<T>, Failure> {
    let key = object.key();
    let mut state = session.restore_checkpoint().unwrap_or(State::START);
    if state.exists.is_none() {
        state.exists = Some(true);
        state.awaited = Some(state.watch(session, &key, Ok(object.revision()))?);
    }
    follow_and_close(session, state, &key, deadline, check)
}

fn follow_and_close<T>(
    session: &mut Session<'_>,
    mut state: State,
    key: &ObjectKey,
    deadline: Option<Handle>,
    check: &Check<'_, T>,
) -> Result<Option<T>, Failure> {
    let outcome = follow(session, &mut state, key, deadline, check);
    if let Some(watch) = state.awaited {
        session.cancel(watch);
    }
    outcome
}

fn follow<T>(
    session: &mut Session<'_>,
    state: &mut State,
    key: &ObjectKey,
    deadline: Option<Handle>,
    check: &Check<'_, T>,
) -> Result<Option<T>, Failure> {
    loop {
        let Some(awaited) = state.awaited else {
            let fields = format!("metadata.name={}", key.name);
            let list = session.list(key.kind, &key.namespace, "", &fields);
            if let Ok(list) = &list
                && let Some(sighting) = state.note(list.items.first())
                && let Some(result) = check(session, sighting)?
            {
                return Ok(Some(result));
            }
            state.awaited = Some(state.watch(session, key, list.map(|list| list.revision))?);
            continue;
        };

        let handles: Vec<Handle> = deadline.into_iter().chain([awaited]).collect();
        let (handle, arrival) = session.next(&handles)?;
        match &*arrival {
            _ if Some(handle) == deadline => return Ok(None),
            Arrival::Events(events) => {
                for event in events.iter().filter(|event| event.kind != WatchEventKind::Bookmark) {
                    let object = (event.kind != WatchEventKind::Deleted).then_some(&event.object);
                    if let Some(sighting) = state.note(object)
                        && let Some(result) = check(session, sighting)?
                    {
                        return Ok(Some(result));
                    }
                }
            }
            _ => state.awaited = None,
        }
        session.save_checkpoint(&*state);
    }
}

impl State {
    const START: Self = Self { awaited: None, pause: PAUSE_MIN, exists: None };

    /// `None` if the object is known to be gone.
    fn note<'o>(&mut self, object: Option<&'o Object>) -> Option<Sighting<'o>> {
        match (object, self.exists.replace(object.is_some())) {
            (Some(object), _) => Some(Sighting::Present(object)),
            (None, None) => Some(Sighting::Missing),
            (None, Some(existed)) => existed.then_some(Sighting::Deleted),
        }
    }

    /// Watches from the revision of the list, or else starts the pause. Without a list, the watch
    /// begins with the object as it is.
    fn watch(
        &mut self,
        session: &mut Session<'_>,
        key: &ObjectKey,
        listed: Result<u64, Failure>,
    ) -> Result<Handle, Failure> {
        let failure = match (session.watch_object(key, listed.as_ref().ok().copied()), listed) {
            (Ok(watch), _) => return Ok(watch),
            (Err(failure), Ok(_)) => failure,
            (Err(_), Err(failure)) => {
                failure.with_context("failed to list *unstructured.Unstructured")
            }
        };

        session.check_suspended()?;
        if !failure.is(Reason::NoConnection) {
            let text = format!("\"Failed to watch\" err={:?}", failure.message());
            session.log('E', LOG_PLACE, &text)?;
        }
        let timer = session.timer(self.pause);
        self.pause = (self.pause + self.pause).min(PAUSE_MAX);
        Ok(timer)
    }
}
