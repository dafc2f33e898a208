//! Who talked to whom because of one command or fault, as plain data.
//!
//! The trace has writes and work, each with the cause before it. It has no watch events, so they
//! are inferred: a component that acts because of a write must have been told of it.

use std::sync::Arc;

use podlab_engine::{Cause, CauseId, FastMap, FastSet, SimDuration, SimTime};
use podlab_explain::{Actor, CauseDetail, CauseVerb};
use podlab_model::core::Event;
use podlab_model::{Kind, Meta, ObjectKey, Resource};
use podlab_picture::rejection::Rejection;
use podlab_session::{Cluster, Session};

use super::digest::Summary;
use super::gist::Gist;
use super::origin::Origin;

/// Like messages fold into one unless they are further apart, as the steps of a rollout are.
const WAVE_GAP: SimDuration = SimDuration::from_secs(1);
/// Any further waves fold into the last.
const WAVES_MAX: usize = 3;
/// For so long after a fault has hit a component, what that begins by itself is due to the fault.
const RECOVERY: SimDuration = SimDuration::from_secs(30);

/// Who talks to the API server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lane {
    /// The command or the fault.
    Origin,
    /// Every component that has no lane of its own.
    Controllers,
    Scheduler,
    Kubelet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, schemars::JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Form {
    /// From the lane to the API server, which stores it.
    Write,
    /// From the API server to the lane. The gist is that of the write that it tells of.
    Told,
    /// Within the lane.
    Work,
    /// From the lane to the API server, which does not store it.
    Refused,
}

#[derive(Clone, Debug)]
pub struct Message {
    /// The first of the causes that it stands for.
    pub id: CauseId,
    pub at: SimTime,
    pub last_at: SimTime,
    pub count: usize,
    /// The component in the lane.
    pub actor: Arc<str>,
    pub lane: Lane,
    pub form: Form,
    pub gist: Gist,
    pub object: Option<ObjectKey>,
    /// A status report, an Event, or work that only leads to a write.
    pub is_routine: bool,
}

impl Message {
    pub fn kind(&self) -> Option<Kind> {
        self.object.as_ref().map(|object| object.kind)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Routine {
    #[default]
    Folded,
    Shown,
}

/// What the causes that follow from a cause need to know of it.
#[derive(Clone)]
enum Link {
    Write(Arc<Message>),
    /// Work, and how its component has learned of the need for it.
    Work(Option<Arc<Message>>),
}

#[derive(Clone)]
pub struct Diagram {
    pub origin: Origin,
    pub routine: Routine,
    /// How many causes are routine.
    pub routine_count: usize,
    /// The nodes whose kubelets take part.
    pub nodes: FastSet<String>,
    messages: Vec<Message>,
    links: FastMap<CauseId, Link>,
    /// The writes that each lane has acted on, and those of them that have a message for it.
    heard: FastSet<(CauseId, Lane)>,
    told: FastSet<(CauseId, Lane)>,
    /// The last write to each object, by its path, until another chain touches the object.
    written: FastMap<Arc<str>, Arc<Message>>,
    /// When the same command was run again, or another fault hit the same target.
    superseded_at: Option<SimTime>,
}

impl Summary for Diagram {
    type Subject = (Origin, Routine);

    fn new((origin, routine): &Self::Subject) -> Self {
        Self {
            origin: origin.clone(),
            routine: *routine,
            routine_count: 0,
            nodes: FastSet::default(),
            messages: Vec::new(),
            links: FastMap::default(),
            heard: FastSet::default(),
            told: FastSet::default(),
            written: FastMap::default(),
            superseded_at: None,
        }
    }

    fn add(&mut self, session: &Session, id: CauseId, cause: &Cause) {
        if id < self.origin.id {
            return;
        }
        if id == self.origin.id {
            self.links.insert(id, Link::Work(None));
            if self.origin.is_fault() {
                self.messages.push(self.of_origin(Form::Work, Gist::Work(cause.verb)));
            }
            return;
        }
        if self.is_repeated_by(cause) {
            self.superseded_at.get_or_insert(cause.at);
        }

        let cluster = session.cluster();
        if cluster.trace().detail(id).is_some_and(CauseDetail::is_heartbeat) {
            return;
        }

        let parent = match self.links.get(&cause.parent) {
            Some(parent) => Some(parent.clone()),
            None if cause.parent.is_some() => None,
            None if self.is_due_to_fault(cause) => Some(Link::Work(None)),
            None => self.awaited_write(cluster, cause).map(Link::Write),
        };
        match parent {
            Some(parent) => self.follow(cluster, id, cause, parent),
            None => drop(self.written.swap_remove(&cause.object)),
        }
    }
}

impl Diagram {
    /// The messages in their order.
    pub fn messages(&self, cluster: &Cluster) -> Vec<Message> {
        let mut messages = self.messages.clone();
        if self.routine == Routine::Folded {
            // That a Pod runs is no news if the next message says that it is ready.
            messages.dedup_by(|next, one| {
                let is_overtaken = one.gist == Gist::Running
                    && (next.form, &next.gist, next.count) == (one.form, &Gist::Ready, one.count);
                if is_overtaken {
                    std::mem::swap(one, next);
                }
                is_overtaken
            });
        }

        // The trace has only what was stored, and the cluster remembers only the last refusal.
        let rejection = Rejection::last(cluster).filter(|it| {
            *it.line == self.origin.line()
                && it.at >= self.origin.cause.at
                && self.superseded_at.is_none_or(|at| it.at < at)
        });
        if let Some(Rejection { at, code, message, .. }) = rejection {
            let refusal = self.of_origin(Form::Refused, Gist::Rejected { code, message });
            let place = messages.iter().position(|it| it.form != Form::Told && it.at > at);
            messages.insert(place.unwrap_or(messages.len()), Message { at, ..refusal });
        }
        messages
    }

    fn of_origin(&self, form: Form, gist: Gist) -> Message {
        let Origin { id, cause, .. } = &self.origin;
        Message {
            id: *id,
            at: cause.at,
            last_at: cause.at,
            count: 1,
            actor: Arc::clone(&cause.actor),
            lane: Lane::Origin,
            form,
            gist,
            object: object_of(cause),
            is_routine: false,
        }
    }

    fn is_repeated_by(&self, cause: &Cause) -> bool {
        let own = &self.origin.cause;
        if self.origin.is_fault() {
            cause.actor == own.actor && cause.object == own.object && !cause.parent.is_some()
        } else {
            CauseVerb::Run.is_of(cause) && cause.actor == own.actor && cause.text == own.text
        }
    }

    /// Whether a cause without a parent is due to the fault. A dead node sends no message, so the
    /// trace has no link from the fault to the controller that misses its heartbeats.
    fn is_due_to_fault(&self, cause: &Cause) -> bool {
        let fault = &self.origin.cause;
        if !self.origin.is_fault() {
            return false;
        }

        let is_target = |name: &str| {
            self.superseded_at.is_none() && fault.object.split([' ', ',']).any(|it| it == name)
        };
        let is_recovering = |name| is_target(name) && cause.at.since(fault.at) < RECOVERY;
        match Actor::named(&cause.actor) {
            Actor::Fault => CauseVerb::Run.is_of(cause) && cause.at == fault.at,
            Actor::Kubelet { node } => is_recovering(node),
            Actor::Other(name) => {
                is_recovering(name) || cause.object.strip_prefix("nodes/").is_some_and(is_target)
            }
            Actor::Kubectl | Actor::Learner => false,
        }
    }

    /// The write that a cause without a parent answers. A component that starts finds its work in
    /// a list, which tells nothing of causes, so the object or its owner has to tell.
    fn awaited_write(&self, cluster: &Cluster, cause: &Cause) -> Option<Arc<Message>> {
        let lane = self.lane_of(cause);
        let key = object_of(cause).filter(|key| !matches!(key.kind, Kind::Event | Kind::Node))?;
        if !matches!(lane, Lane::Controllers | Lane::Scheduler) {
            return None;
        }

        let of_owner = || {
            let owner = cluster.object(&key)?.controller()?.clone();
            let kind = Kind::from_gvk(&owner.api_version, &owner.kind)?;
            let owner = ObjectKey::new(kind, &*key.namespace, owner.name.as_str());
            self.written.get(owner.path().as_str())
        };
        let write = self.written.get(&cause.object).or_else(of_owner)?;
        (!self.heard.contains(&(write.id, lane))).then(|| Arc::clone(write))
    }

    fn follow(&mut self, cluster: &Cluster, id: CauseId, cause: &Cause, parent: Link) {
        let trace = cluster.trace();
        let lane = self.lane_of(cause);
        let gist = Gist::of(cause, trace.detail(id), trace.detail(cause.parent));
        let mut message = Message {
            id,
            at: cause.at,
            last_at: cause.at,
            count: 1,
            actor: Arc::clone(&cause.actor),
            lane,
            form: if matches!(gist, Gist::Work(_)) { Form::Work } else { Form::Write },
            is_routine: gist.is_routine() || CauseVerb::Run.is_of(cause),
            gist,
            object: object_of(cause),
        };

        let told = match parent {
            _ if lane == Lane::Origin => None,
            Link::Work(told) => told.filter(|told| told.lane == lane),
            Link::Write(write) => Some(Arc::new(Message {
                at: cause.at,
                actor: Arc::clone(&cause.actor),
                lane,
                form: Form::Told,
                ..Message::clone(&write)
            })),
        };
        refine(&mut message, told.as_deref(), cluster, cause);

        self.heard.extend(told.as_ref().map(|told| (told.id, lane)));
        if message.form == Form::Write {
            let write = Arc::new(message.clone());
            if !write.is_routine {
                self.written.insert(Arc::clone(&cause.object), Arc::clone(&write));
            }
            self.links.insert(id, Link::Write(write));
        } else {
            self.links.insert(id, Link::Work(told.clone()));
        }

        // Which Pod it is matters more than which EndpointSlice.
        if matches!(message.gist, Gist::Joined | Gist::Left) {
            message.object = told.as_ref().and_then(|told| told.object.clone());
        }

        self.routine_count += usize::from(message.is_routine);
        if !message.is_routine || self.routine == Routine::Shown {
            if let Actor::Kubelet { node } = Actor::named(&cause.actor) {
                self.nodes.insert(node.to_owned());
            }
            self.push(message, told.as_deref());
        }
    }

    fn lane_of(&self, cause: &Cause) -> Lane {
        match Actor::named(&cause.actor) {
            Actor::Kubelet { .. } => Lane::Kubelet,
            // With several masters, the name of the machine follows.
            Actor::Other(name) if name.split(' ').any(|word| word.ends_with("scheduler")) => {
                Lane::Scheduler
            }
            Actor::Other(_) if cause.actor != self.origin.cause.actor => Lane::Controllers,
            _ => Lane::Origin,
        }
    }

    /// Adds a message after the one that tells its sender, or counts it in one that is like it.
    fn push(&mut self, message: Message, told: Option<&Message>) {
        let told = told.filter(|told| self.told.insert((told.id, told.lane)));

        let mut like = self.messages.iter_mut().rev().filter(|old| {
            (old.lane, old.form, old.kind(), old.is_routine)
                == (message.lane, message.form, message.kind(), message.is_routine)
                && old.gist.is_like(&message.gist)
        });
        if let Some(last) = like.next() {
            let is_scaling = matches!(message.gist, Gist::ScaledUp(_) | Gist::ScaledDown(_));
            let is_retry = last.object == message.object && !is_scaling;
            // A Pod that is not ready and then deleted changes the endpoints twice, but leaves once.
            if is_retry && message.gist == Gist::Left {
                return;
            }

            let is_same_wave = message.at.since(last.last_at) < WAVE_GAP;
            if is_retry || is_same_wave || like.count() + 1 >= WAVES_MAX {
                last.count += 1;
                last.last_at = message.at;
                return;
            }
        }

        self.messages.extend(told.cloned());
        self.messages.push(message);
    }
}

/// Some writes matter or not by what they answer, or by what they say.
fn refine(message: &mut Message, told: Option<&Message>, cluster: &Cluster, cause: &Cause) {
    match message.kind() {
        Some(Kind::Endpoints) => message.is_routine = true,
        Some(Kind::EndpointSlice) if message.gist == Gist::Changed => {
            match told.filter(|told| told.kind() == Some(Kind::Pod)).map(|told| &told.gist) {
                Some(Gist::Ready | Gist::Running) => message.gist = Gist::Joined,
                Some(Gist::NotReady | Gist::Deleted | Gist::Evicted) => message.gist = Gist::Left,
                Some(Gist::Changed) | None => {}
                Some(_) => message.is_routine = true,
            }
        }
        // An Event is the only trace of a request that was refused to a controller.
        Some(Kind::Event) => match warning(message, cluster) {
            Some(warning) => {
                message.gist = warning;
                message.object = cluster.trace().get(cause.parent).and_then(object_of);
            }
            None => message.is_routine = true,
        },
        _ => {}
    }
}

/// The scheduler and the kubelet record their failures as work, so their Events add nothing.
fn warning(message: &Message, cluster: &Cluster) -> Option<Gist> {
    let key = message.object.as_ref().filter(|_| message.lane == Lane::Controllers)?;
    let object = cluster.object(key)?;
    let event = Event::of(&object).filter(|event| event.type_.as_deref() == Some("Warning"))?;
    Some(Gist::Warned { reason: event.reason.clone()?, message: event.message.clone()? })
}

/// For a container, its Pod.
fn object_of(cause: &Cause) -> Option<ObjectKey> {
    let key = ObjectKey::from_path(&cause.object)?;
    match key.name.split_once('/') {
        Some((pod, _)) => Some(ObjectKey::new(key.kind, &*key.namespace, pod)),
        None => Some(key),
    }
}
