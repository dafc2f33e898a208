//! The event recorder: writes the Events that `kubectl get events` shows. Equal events are counted,
//! not repeated.
//!
//! Models `staging/src/k8s.io/client-go/tools/record/event.go` (most components) and
//! `tools/events/event_broadcaster.go` (the scheduler).

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Verb};
use podlab_engine::{FastMap, SimDuration, SimTime};
use podlab_model::core::{EventSeries, ObjectReference};
use podlab_model::pod_event::{self, Api, PodEvent, Report, Text, event_name, event_namespace};
use podlab_model::{Kind, Meta, Object, Pod, time};

use super::component::Ctx;
use super::correlator::{Correlator, Occurrence, Verdict, hash};

/// A series ends after this time without another event. Source: `event_broadcaster.go`,
/// `finishTime`.
const SERIES_FINISH: SimDuration = SimDuration::from_secs(6 * 60);
/// How often the count of a running series is written. Source: `event_broadcaster.go`,
/// `refreshTime`.
const SERIES_REFRESH: SimDuration = SimDuration::from_secs(30 * 60);
const SERIES_LIMIT_MIN: usize = 1_024;
/// Begins the message of an Event that stands for several.
const COMBINED: &str = "(combined from similar events): ";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventType {
    Normal,
    Warning,
}

impl EventType {
    #[must_use]
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Normal => "Normal",
            Self::Warning => "Warning",
        }
    }
}

/// Writes the Events of one source, and counts equal ones.
#[derive(Clone, Debug)]
pub struct Recorder {
    source: Arc<str>,
    correlator: Correlator,
    /// By a hash of what makes two events of a series equal.
    series: FastMap<u128, Series>,
    /// Finished series are dropped when `series` reaches this size.
    series_limit: usize,
    /// The nanosecond in the name of the last event.
    last_name: i64,
}

/// Equal events of `events.k8s.io/v1` that share one Event object.
#[derive(Clone, Debug)]
struct Series {
    /// The nanosecond in its name.
    name: i64,
    count: i32,
    /// When the event last occurred.
    last_at: SimTime,
    /// When the API server last got the count.
    written_at: SimTime,
}

/// What an Event is about. Most Events need no [`ObjectReference`]: they are dropped, or are about
/// a Pod.
#[derive(Clone, Copy)]
enum Subject<'a> {
    /// With the path of a field, or an empty one.
    Pod(&'a Pod, &'a str),
    Object(&'a Object),
    Reference(&'a ObjectReference),
}

impl<'a> Subject<'a> {
    fn of(object: &'a Object) -> Self {
        object.get::<Pod>().map_or(Self::Object(object), |pod| Self::Pod(pod, ""))
    }

    /// Namespace, name, UID and field path.
    fn parts(self) -> [&'a str; 4] {
        match self {
            Self::Pod(pod, path) => {
                [pod.metadata.namespace(), pod.metadata.name(), pod.metadata.uid(), path]
            }
            Self::Object(object) => [object.namespace(), object.name(), object.uid(), ""],
            Self::Reference(about) => {
                [&about.namespace, &about.name, &about.uid, &about.field_path]
                    .map(|field| field.as_deref().unwrap_or_default())
            }
        }
    }

    fn reference(self) -> ObjectReference {
        match self {
            Self::Pod(pod, _) => pod_event::reference(Kind::Pod, &pod.metadata),
            Self::Object(object) => reference(object),
            Self::Reference(about) => about.clone(),
        }
    }
}

impl Recorder {
    /// A recorder for `source`: `replicaset-controller`, `kubelet`, `default-scheduler`.
    #[must_use]
    pub fn new(source: impl Into<Arc<str>>) -> Self {
        Self {
            source: source.into(),
            correlator: Correlator::default(),
            series: FastMap::default(),
            series_limit: SERIES_LIMIT_MIN,
            last_name: 0,
        }
    }

    /// Records an event about an object.
    pub fn event(
        &mut self,
        ctx: &mut Ctx<'_>,
        object: &Object,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        self.correlate(ctx, Subject::of(object), event_type, reason, message.as_ref());
    }

    /// Records an event about a field of a Pod (`spec.containers{web}`), or about the Pod if the
    /// path is empty.
    pub fn pod_event(
        &mut self,
        ctx: &mut Ctx<'_>,
        (pod, field_path): (&Pod, &str),
        event_type: EventType,
        reason: &str,
        message: &str,
    ) {
        self.correlate(ctx, Subject::Pod(pod, field_path), event_type, reason, message);
    }

    /// Records an event about a reference.
    pub fn event_about(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        self.correlate(ctx, Subject::Reference(&regarding), event_type, reason, message.as_ref());
    }

    /// Records an event as the scheduler does, with the action that failed or succeeded.
    pub fn event_series(
        &mut self,
        ctx: &mut Ctx<'_>,
        object: &Object,
        event_type: EventType,
        reason: &str,
        action: &'static str,
        note: impl AsRef<str>,
    ) {
        if ctx.writes_events(event_type) {
            self.write_series(ctx, object, event_type, reason, note.as_ref(), action);
        }
    }

    /// Writes an event of `events.k8s.io/v1`: the first message stays, and the count is written
    /// with the second event, then rarely. The key holds the resource version of the object, so a
    /// changed object begins a new series.
    fn write_series(
        &mut self,
        ctx: &mut Ctx<'_>,
        object: &Object,
        event_type: EventType,
        reason: &str,
        note: &str,
        action: &'static str,
    ) {
        let subject = Subject::of(object);
        let now = ctx.now;
        let key = hash([
            object.uid(),
            &object.resource_version().unwrap_or_default(),
            event_type.as_str(),
            reason,
            action,
        ]);

        let is_running = |series: &Series| now.since(series.last_at) <= SERIES_FINISH;
        if let Some(series) = self.series.get_mut(&key).filter(|series| is_running(series)) {
            series.count += 1;
            series.last_at = now;
            if series.count == 2 || now.since(series.written_at) >= SERIES_REFRESH {
                series.written_at = now;
                let written = EventSeries {
                    count: Some(series.count),
                    last_observed_time: Some(time::micro_time(now)),
                };
                patch_event(ctx, subject, series.name, json!({"series": written}));
            }
            return;
        }

        // The limit follows the size, so that this sweep takes constant time per event on average.
        if self.series.len() >= self.series_limit {
            self.series.retain(|_, series| is_running(series));
            self.series_limit = SERIES_LIMIT_MIN.max(2 * self.series.len());
        }

        let name = next_name(&mut self.last_name, ctx);
        self.series.insert(key, Series { name, count: 1, last_at: now, written_at: now });
        self.create_event(
            ctx,
            subject,
            event_type,
            Api::Events { action },
            Text::new("", reason, note),
        );
    }

    /// Writes an event of `core/v1`: one with another message is another event, and the count is
    /// written at once.
    fn correlate(
        &mut self,
        ctx: &mut Ctx<'_>,
        subject: Subject<'_>,
        event_type: EventType,
        reason: &str,
        message: &str,
    ) {
        if !ctx.writes_events(event_type) {
            return;
        }

        let [_, name, uid, field_path] = subject.parts();
        let occurrence = Occurrence { uid, name, field_path, event_type, reason, message };
        // The spam filter drops events about an object that has had too many.
        let Some(Verdict { log, is_combined }) = self.correlator.correlate(&occurrence, ctx.now)
        else {
            return;
        };

        let combined = is_combined.then(|| format!("{COMBINED}{message}"));
        let message = combined.as_deref().unwrap_or(message);
        // The same event was written before, so its Event is patched.
        if let Some(name) = log.name {
            let patch = json!({"count": log.count, "lastTimestamp": time::time(ctx.now), "message": message});
            return patch_event(ctx, subject, name, patch);
        }

        log.name = Some(next_name(&mut self.last_name, ctx));
        let api = Api::Core { count: log.count, first_at: log.first_at };
        self.create_event(ctx, subject, event_type, api, Text::new(field_path, reason, message));
    }

    /// The Event gets the name that was made last.
    fn create_event(
        &self,
        ctx: &mut Ctx<'_>,
        subject: Subject<'_>,
        event_type: EventType,
        api: Api,
        text: Text,
    ) {
        let source = Arc::clone(&self.source);
        let host = Arc::clone(&ctx.identity.host);
        let is_warning = event_type == EventType::Warning;
        let report =
            Report { source, host, nanos: self.last_name, at: ctx.now, is_warning, api, text };

        let request = if report.text.message().starts_with(COMBINED) {
            // `EventAggregate` copies only the older field, `source`.
            let mut event = report.to_event(subject.reference());
            (event.reporting_component, event.reporting_instance) = (None, None);
            ctx.request_with(Verb::Create, event)
        } else if let Subject::Pod(pod, _) = subject
            && let Some(pod) = pod.metadata.compact()
        {
            // An Event about a compact Pod is sent in a compact form too.
            let request = ctx.request(Verb::Create, Kind::Event, pod.namespace());
            let request = request.named(event_name(pod.name(), report.nanos));
            request.body(Body::PodEvent(Box::new(PodEvent { pod: pod.clone(), report })))
        } else {
            ctx.request_with(Verb::Create, report.to_event(subject.reference()))
        };

        ctx.send_and_forget(request);
    }
}

/// Updates the count of an event that exists.
fn patch_event(ctx: &mut Ctx<'_>, subject: Subject<'_>, nanos: i64, patch: Value) {
    let [namespace, name, ..] = subject.parts();
    let request = ctx
        .request(Verb::Patch, Kind::Event, event_namespace(namespace))
        .named(event_name(name, nanos));
    ctx.send_and_forget(request.body(Body::Patch(PatchType::Strategic, patch)));
}

/// Kubernetes names events by nanoseconds, so lists sorted by name are sorted by time. Simulated
/// time has microseconds: random digits separate different components, and a second event at the
/// same instant gets the next number.
fn next_name(last: &mut i64, ctx: &mut Ctx<'_>) -> i64 {
    // As in Go, the number wraps in the year 2262.
    let nanos = time::timestamp(ctx.now).as_nanosecond() as i64;
    *last = if *last >= nanos {
        last.wrapping_add(1)
    } else {
        nanos.wrapping_add_unsigned(ctx.random.below(1_000))
    };
    *last
}

/// The reference by which an event names an object.
#[must_use]
pub fn reference(object: &Object) -> ObjectReference {
    pod_event::reference(object.kind(), object)
}
