//! When the Pods behind a client's Service were ready, from the trace. A Pod that replaces another
//! continues its line.

use std::sync::Arc;

use podlab_engine::{Cause, CauseId, FastMap, SimDuration, SimTime, Sort};
use podlab_model::{Kind, Meta, Pod, Resource};
use podlab_picture::client::Client;
use podlab_picture::service::Service;
use podlab_picture::{Options, Picture};
use podlab_session::Session;

use crate::context::Context;
use crate::pane::trace::digest::{Digest, Summary};
use crate::pane::trace::gist::Gist;

/// Larger clusters get no lines, since finding the Pods would slow the frame.
const PODS_MAX: usize = 400;
/// A rollout deletes the old Pod a moment after the new one is ready.
const HANDOVER: SimDuration = SimDuration::from_secs(1);

/// A time in which a Pod was ready.
#[derive(Clone, Copy)]
pub struct Span {
    pub from: SimTime,
    pub until: Option<SimTime>,
    /// Whether the Pod was ready for the first time.
    pub is_new: bool,
}

#[derive(Clone, Default)]
struct Life {
    spans: Vec<Span>,
    /// The write which says that it runs, while it is not known whether that has made it ready.
    running: Option<(CauseId, SimTime)>,
    /// A cluster that was started fast has Pods of whose start the trace knows nothing.
    is_start_known: bool,
    /// The paths of the Services whose endpoints it has changed.
    services: Vec<Arc<str>>,
}

impl Life {
    fn begin(&mut self, from: SimTime) {
        self.running = None;
        if self.spans.last().is_none_or(|last| last.until.is_some()) {
            self.spans.push(Span { from, until: None, is_new: self.spans.is_empty() });
        }
    }

    fn end(&mut self, at: SimTime) {
        if !self.is_start_known && self.spans.is_empty() {
            self.begin(SimTime::ZERO);
        }
        self.running = None;
        if let Some(last) = self.spans.last_mut() {
            last.until.get_or_insert(at);
        }
    }

    /// Takes in that it is ready at present, whatever the trace has told.
    fn confirm(&mut self) {
        match self.running {
            Some((_, since)) => self.begin(since),
            None if self.spans.is_empty() => self.begin(SimTime::ZERO),
            None => {}
        }
    }
}

/// By the path of the Pod.
#[derive(Clone)]
pub struct Lives(FastMap<Arc<str>, Life>);

impl Summary for Lives {
    type Subject = ();

    fn new((): &()) -> Self {
        Self(FastMap::default())
    }

    fn add(&mut self, session: &Session, id: CauseId, cause: &Cause) {
        let trace = session.cluster().trace();
        if cause.object.starts_with("pods/") {
            let gist = Gist::of(cause, trace.detail(id), None);
            if matches!(gist, Gist::Work(_)) {
                return;
            }

            let life = self.0.entry(Arc::clone(&cause.object)).or_default();
            match gist {
                Gist::Created => life.is_start_known = true,
                Gist::Running => life.running = Some((id, cause.at)),
                Gist::Ready => life.begin(cause.at),
                Gist::NotReady => {
                    life.confirm();
                    life.end(cause.at);
                }
                Gist::Ended | Gist::Deleted | Gist::Evicted => life.end(cause.at),
                _ => {}
            }
        } else if cause.verb == "publish"
            && let Some(life) = trace.get(cause.parent).and_then(|it| self.0.get_mut(&it.object))
        {
            if !life.services.contains(&cause.object) {
                life.services.push(Arc::clone(&cause.object));
            }
            // Endpoints change when a Pod begins to run only if that has made it ready.
            if life.running.is_some_and(|(write, _)| write == cause.parent) {
                life.confirm();
            }
        }
    }
}

/// The lines of the Pods that the client's Service selects, and of those that it has lost.
pub fn of(context: &Context<'_>, lives: &Digest<Lives>, client: &str) -> Vec<Vec<Span>> {
    let Some(active) = context.active else { return Vec::new() };
    let cluster = active.session.cluster();
    if cluster.count_of(Kind::Pod) > PODS_MAX {
        return Vec::new();
    }

    let (list, options) = (|kind| context.objects(kind), Options::default());
    let picture = Picture::of_lists(cluster, &list, active.object_cache.census(cluster), &options);
    let Some(service) = service_of(&picture, client) else { return Vec::new() };

    let lives = lives.read(active, ());
    let service_path = service.id.path();
    let has_served = |life: &Life| life.services.iter().any(|it| **it == *service_path);
    let mut gone: FastMap<&str, &Life> =
        lives.0.iter().filter(|(_, life)| has_served(life)).map(|(pod, it)| (&**pod, it)).collect();

    let mut spans = Vec::new();
    for object in context.objects(Kind::Pod) {
        let path = object.key().path();
        gone.swap_remove(path.as_str());

        if let Some(pod) = Pod::of(object).filter(|pod| selects(service, pod)) {
            let mut life = lives.0.get(path.as_str()).cloned().unwrap_or_default();
            if pod.is_ready() && !pod.metadata.is_terminating() {
                life.confirm();
            }
            spans.extend(life.spans);
        }
    }
    spans.extend(gone.values().flat_map(|life| &life.spans));

    let arrival = active.session.cluster_arrived_at();
    spans.retain(|span| span.until.is_none_or(|until| until >= arrival));
    into_lines(spans)
}

/// The Service that a client calls, directly or by the longest path of an Ingress or a route.
fn service_of<'a>(picture: &'a Picture, name: &str) -> Option<&'a Service> {
    let is_it = |client: &Client| *client.name == *name;
    let mut entrances = picture.bands.iter().flat_map(|band| &band.entrances);
    let behind_entrance = entrances.find_map(|entrance| {
        let client = entrance.clients.iter().find(|client| is_it(client))?;
        let routes = entrance.routes.iter().filter(|route| {
            route.host.as_ref().is_none_or(|host| **host == *client.host)
                && client.path.starts_with(&route.path)
        });
        Some(&routes.max_by_key(|route| route.path.len())?.service)
    });
    picture.services().find(|it| it.clients.iter().any(is_it) || behind_entrance == Some(&it.id))
}

fn selects(service: &Service, pod: &Pod) -> bool {
    let mut labels = service.selector.iter().filter_map(|label| label.split_once('='));
    !service.selector.is_empty()
        && *pod.metadata.namespace() == *service.id.namespace
        && labels.all(|(key, value)| pod.metadata.label(key) == Some(value))
}

fn into_lines(mut spans: Vec<Span>) -> Vec<Vec<Span>> {
    spans.stable_sort_by_key(|span| (span.from, span.until.is_none(), span.until));

    let mut lines: Vec<Vec<Span>> = Vec::new();
    for span in spans {
        let ends = lines.iter_mut().filter_map(|line| Some((line.last()?.until?, line)));
        match ends.filter(|(end, _)| *end <= span.from + HANDOVER).min_by_key(|(end, _)| *end) {
            Some((_, line)) => line.push(span),
            None => lines.push(vec![span]),
        }
    }
    lines
}
