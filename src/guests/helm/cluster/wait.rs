//! Waits until objects are ready, done or gone.
//!
//! The objects are watched one after the other, under one deadline, so the cost of an event does
//! not grow with their number.
//!
//! Source: helm's `pkg/kube/statuswait.go`.

use podlab_apiserver::{Verb, WatchEventKind};
use podlab_engine::SimDuration;
use podlab_kubectl::{Arrival, Handle, Session};
use podlab_model::{Object, ObjectKey};

use super::objects::Resource;
use super::readiness::{self, State};
use super::stage;
use crate::error::{Result, caught, error};

/// The error after Ctrl-C.
pub(crate) const CANCELLED: &str = "context canceled";
/// The pause before a watch that has ended is opened again.
const RETRY: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Goal {
    Ready,
    /// Ready, and Jobs have ended.
    ReadyWithJobs,
    HookDone,
    Gone,
}

impl Goal {
    fn state(self, object: Option<&Object>) -> State {
        match object.map(Object::to_value) {
            None => State::NotFound,
            Some(object) if self == Self::HookDone => readiness::of_hook(&object),
            Some(object) => readiness::of_object(&object, self == Self::ReadyWithJobs),
        }
    }

    fn is_met(self, state: &State) -> bool {
        if self == Self::Gone {
            matches!(state, State::NotFound)
        } else {
            matches!(state, State::Current(_))
        }
    }

    /// Whether there is no point in waiting longer.
    fn is_settled(self, state: &State) -> bool {
        self.is_met(state) || self != Self::Gone && matches!(state, State::Failed(_))
    }
}

/// The last that was seen of an object, and what cut the wait for it short.
#[derive(Clone)]
struct Seen {
    state: State,
    stop: Option<Handle>,
}

impl Seen {
    fn is_interrupted(&self) -> bool {
        self.stop == Some(Handle::INTERRUPT)
    }
}

pub(crate) fn until(
    session: &mut Session<'_>,
    resources: &[Resource],
    goal: Goal,
    timeout: SimDuration,
) -> Result<()> {
    stage(session, &|session| {
        let deadline = session.timer(timeout);
        let stops = [deadline, Handle::INTERRUPT];
        let seen = session.each_until(resources, Seen::is_interrupted, |session, resource| {
            follow(session, &resource.key, goal, stops)
        })?;
        if seen.iter().any(Seen::is_interrupted) {
            return Err(error(CANCELLED));
        }

        let mut problems = Vec::new();
        for (Resource { key, .. }, seen) in
            resources.iter().zip(&*seen).filter(|(_, seen)| !goal.is_met(&seen.state))
        {
            let problem = if goal == Goal::Gone { "still exists" } else { "not ready" };
            problems.push(format!(
                "resource {}/{}/{} {problem}. {}",
                key.kind.name(),
                key.namespace,
                key.name,
                seen.state.describe()
            ));
        }
        if seen.iter().any(|seen| seen.stop.is_some()) {
            problems.push("context deadline exceeded".to_owned());
        }
        if problems.is_empty() { Ok(()) } else { Err(error(problems.join("\n"))) }
    })
}

fn follow(
    session: &mut Session<'_>,
    key: &ObjectKey,
    goal: Goal,
    stops: [Handle; 2],
) -> Result<Seen> {
    let selector = format!("metadata.name={}", key.name);
    let mut state = None;
    loop {
        match caught(super::list(session, key.kind, &key.namespace, "", &selector))? {
            Ok(list) => {
                let seen = watch(
                    session,
                    key,
                    goal,
                    goal.state(list.items.first()),
                    list.revision,
                    stops,
                )?;
                if goal.is_settled(&seen.state) || seen.stop.is_some() {
                    return Ok(seen);
                }
                state = Some(seen.state);
            }
            // An API server that has answered before may come back.
            Err(failure) if state.is_none() => return Err(failure),
            Err(_) => {}
        }

        let pause = session.timer(RETRY);
        let (handle, _) = session.next(&[stops[0], stops[1], pause])?;
        if let Some(state) = state.take_if(|_| handle != pause) {
            return Ok(Seen { state, stop: Some(handle) });
        }
    }
}

/// Follows the object until it has settled, one of `stops` has come, or the watch has ended.
fn watch(
    session: &mut Session<'_>,
    key: &ObjectKey,
    goal: Goal,
    listed: State,
    revision: u64,
    stops: [Handle; 2],
) -> Result<Seen> {
    if goal.is_settled(&listed) {
        return Ok(Seen { state: listed, stop: None });
    }

    let mut request =
        super::request(session, Verb::Watch, &ObjectKey { name: "".into(), ..key.clone() });
    request.options.field_selector = Some(format!("metadata.name={}", key.name).into());
    request.options.resource_version = Some(revision);
    let watch = session.send(request);

    let mut seen = Seen { state: session.restore_checkpoint().unwrap_or(listed), stop: None };
    loop {
        let (handle, arrival) = session.next(&[watch, stops[0], stops[1]])?;
        match &*arrival {
            Arrival::Events(events) => {
                if let Some(event) =
                    events.iter().rfind(|event| event.kind != WatchEventKind::Bookmark)
                {
                    seen.state = goal
                        .state((event.kind != WatchEventKind::Deleted).then_some(&event.object));
                }
            }
            Arrival::Outcome(Ok(_)) => {}
            _ => {
                seen.stop = Some(handle).filter(|handle| *handle != watch);
                break;
            }
        }

        if goal.is_settled(&seen.state) {
            break;
        }
        session.save_checkpoint(&seen.state);
    }

    session.cancel(watch);
    Ok(seen)
}
