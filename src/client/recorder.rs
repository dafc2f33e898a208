//! The event recorder: writes the Events that `kubectl get events` shows. Equal events are counted, not repeated.
//!
//! Models `staging/src/k8s.io/client-go/tools/record/event.go` (most components) and
//! `tools/events/event_broadcaster.go` (the scheduler).

use std::fmt::Write;
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Verb};
use podlab_engine::{FastMap, SimDuration, SimTime};
use podlab_model::core::{Event, EventSeries, EventSource, ObjectReference};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object, time};

use super::component::Ctx;
use super::correlator::{Correlator, Occurrence, Verdict, hash};

/// A series ends after this time without another event. Source: `event_broadcaster.go`, `finishTime`.
const SERIES_FINISH: SimDuration = SimDuration::from_secs(6 * 60);
/// How often the count of a running series is written. Source: `event_broadcaster.go`, `refreshTime`.
const SERIES_REFRESH: SimDuration = SimDuration::from_secs(30 * 60);
const SERIES_LIMIT_MIN: usize = 1_024;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventType {
    Normal,
    Warning,
}

impl EventType {
    #[must_use]
    pub fn as_str(self) -> &'static str {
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
    /// Finished series are dropped when there are so many.
    series_limit: usize,
    /// The nanosecond in the name of the last event.
    last_name: i64,
}

#[derive(Clone, Debug)]
struct Series {
    /// The nanosecond in its name.
    name: i64,
    count: i32,
    last_at: SimTime,
    written_at: SimTime,
}

impl Recorder {
    /// A recorder for `source`: `replicaset-controller`, `kubelet`, `default-scheduler`.
    #[must_use]
    pub fn new(source: impl Into<Arc<str>>) -> Self {
        let (correlator, series) = (Correlator::default(), FastMap::default());
        Self { source: source.into(), correlator, series, series_limit: SERIES_LIMIT_MIN, last_name: 0 }
    }

    pub fn event(
        &mut self,
        ctx: &mut Ctx<'_>,
        object: &Object,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        if ctx.writes_events(event_type) {
            self.correlate(ctx, reference(object), event_type, reason, message.as_ref());
        }
    }

    /// Records an event about a reference, which may name a field (`spec.containers{web}`).
    pub fn event_about(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        message: impl AsRef<str>,
    ) {
        if ctx.writes_events(event_type) {
            self.correlate(ctx, regarding, event_type, reason, message.as_ref());
        }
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
            self.write_series(ctx, reference(object), event_type, reason, note.as_ref(), action);
        }
    }

    /// Writes an event of `events.k8s.io/v1`: the first message stays, and the count is written with the second event, then
    /// rarely. The key holds the resource version of the object, so a changed object begins a new series.
    fn write_series(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        note: &str,
        action: &'static str,
    ) {
        let (uid, revision, now) = (text(&regarding.uid), text(&regarding.resource_version), ctx.now);
        let key = hash([uid, revision, event_type.as_str(), reason, action]);
        let is_running = |series: &Series| now.since(series.last_at) <= SERIES_FINISH;
        if let Some(series) = self.series.get_mut(&key).filter(|series| is_running(series)) {
            series.count += 1;
            series.last_at = now;
            if series.count == 2 || now.since(series.written_at) >= SERIES_REFRESH {
                series.written_at = now;
                let written =
                    EventSeries { count: Some(series.count), last_observed_time: Some(time::micro_time(now)) };
                patch_event(ctx, &regarding, series.name, json!({"series": written}));
            }
            return;
        }
        if self.series.len() >= self.series_limit {
            self.series.retain(|_, series| is_running(series));
            self.series_limit = SERIES_LIMIT_MIN.max(2 * self.series.len());
        }
        let name = next_name(&mut self.last_name, ctx);
        self.series.insert(key, Series { name, count: 1, last_at: now, written_at: now });
        let mut event = new_event(&self.source, name, regarding, event_type, reason, note.to_owned());
        event.event_time = Some(time::micro_time(now));
        event.action = Some(action.to_owned());
        event.reporting_instance = Some([&*self.source, "-", &ctx.identity.host].concat());
        create_event(ctx, event);
    }

    /// Writes an event of `core/v1`: one with another message is another event, and the count is written at once.
    fn correlate(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        message: &str,
    ) {
        let [uid, name, field_path] = [&regarding.uid, &regarding.name, &regarding.field_path].map(text);
        let occurrence = Occurrence { uid, name, field_path, event_type, reason, message };
        let Some(Verdict { log, is_combined }) = self.correlator.correlate(&occurrence, ctx.now) else { return };
        let message = [if is_combined { "(combined from similar events): " } else { "" }, message].concat();
        if let Some(name) = log.name {
            let patch = json!({"count": log.count, "lastTimestamp": time::time(ctx.now), "message": message});
            return patch_event(ctx, &regarding, name, patch);
        }
        let name = *log.name.insert(next_name(&mut self.last_name, ctx));
        let mut event = new_event(&self.source, name, regarding, event_type, reason, message);
        event.first_timestamp = Some(time::time(log.first_at));
        event.last_timestamp = Some(time::time(ctx.now));
        event.count = Some(log.count);
        // Only the kubelet sets its host name.
        let host = Some(&*ctx.identity.host).filter(|host| !host.is_empty() && &*self.source == "kubelet");
        event.reporting_instance = host.map(str::to_owned);
        event.source =
            Some(EventSource { component: Some(self.source.as_ref().to_owned()), host: host.map(str::to_owned) });
        create_event(ctx, event);
    }
}

fn text(field: &Option<String>) -> &str {
    field.as_deref().unwrap_or_default()
}

/// Updates the count of an event that exists.
fn patch_event(ctx: &mut Ctx<'_>, regarding: &ObjectReference, name: i64, patch: Value) {
    let request = ctx.request(Verb::Patch, Kind::Event, event_namespace(regarding)).named(full_name(regarding, name));
    ctx.send_and_forget(request.body(Body::Patch(PatchType::Strategic, patch)));
}

/// Kubernetes names events by nanoseconds, so lists sorted by name are sorted by time. Simulated time has microseconds: random
/// digits separate different components, and a second event at the same instant gets the next number.
fn next_name(last: &mut i64, ctx: &mut Ctx<'_>) -> i64 {
    // As in Go, the number wraps in the year 2262.
    let nanos = time::timestamp(ctx.now).as_nanosecond() as i64;
    *last = if *last >= nanos { last.wrapping_add(1) } else { nanos.wrapping_add_unsigned(ctx.random.below(1_000)) };
    *last
}

fn full_name(regarding: &ObjectReference, nanos: i64) -> String {
    let object = text(&regarding.name);
    let mut name = String::with_capacity(object.len() + 17);
    name.push_str(object);
    // Writing to a String cannot fail.
    write!(name, ".{nanos:x}").unwrap_or_default();
    name
}

fn new_event(
    source: &str,
    name: i64,
    regarding: ObjectReference,
    event_type: EventType,
    reason: &str,
    message: String,
) -> Event {
    let (name, namespace) = (Some(full_name(&regarding, name)), Some(event_namespace(&regarding).to_owned()));
    Event {
        metadata: ObjectMeta { name, namespace, ..ObjectMeta::default() },
        involved_object: regarding,
        type_: Some(event_type.as_str().to_owned()),
        reason: Some(reason.to_owned()),
        message: Some(message),
        reporting_component: Some(source.to_owned()),
        ..Event::default()
    }
}

fn create_event(ctx: &mut Ctx<'_>, event: Event) {
    let request = ctx.request_with(Verb::Create, event);
    ctx.send_and_forget(request);
}

/// Events about cluster-scoped objects are in `default`.
fn event_namespace(regarding: &ObjectReference) -> &str {
    regarding.namespace.as_deref().filter(|namespace| !namespace.is_empty()).unwrap_or("default")
}

/// The reference by which an event names an object.
#[must_use]
pub fn reference(object: &Object) -> ObjectReference {
    let kind = object.kind();
    let meta = object.meta();
    ObjectReference {
        api_version: Some(kind.api_version()),
        kind: Some(kind.name().to_owned()),
        namespace: Some(meta.namespace().to_owned()).filter(|namespace| !namespace.is_empty()),
        name: Some(meta.name().to_owned()),
        uid: Some(meta.uid().to_owned()),
        resource_version: meta.resource_version.clone(),
        field_path: None,
    }
}
