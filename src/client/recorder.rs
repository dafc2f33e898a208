//! The event recorder: writes the Events that `kubectl get events` shows. Equal events are counted, not repeated.
//!
//! Models `staging/src/k8s.io/client-go/tools/record/events_cache.go` (most components) and
//! `tools/events/event_broadcaster.go` (the scheduler).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{Body, PatchType, Verb};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::{Event, EventSeries, EventSource, ObjectReference};
use podlab_model::{Kind, Meta, Object, time};

use super::component::Ctx;

/// A series ends after this time without another event. Source: `event_broadcaster.go`, `finishTime`.
const SERIES_FINISH: SimDuration = SimDuration::from_secs(6 * 60);
/// How often the count of a running series is written. Source: `event_broadcaster.go`, `refreshTime`.
const SERIES_REFRESH: SimDuration = SimDuration::from_secs(30 * 60);
/// Events about one object: this many at once, then one every five minutes. Source: `events_cache.go`,
/// `defaultSpamBurst`, `defaultSpamQPS`.
const SPAM_BURST: u64 = 25;
const SPAM_REFILL: SimDuration = SimDuration::from_secs(300);
/// This many different messages about one object for one reason become one event, unless more than the interval lies
/// between two of them. Source: `events_cache.go`, `defaultAggregateMaxEvents`, `defaultAggregateIntervalInSeconds`.
const SIMILAR_MAX: usize = 10;
const SIMILAR_INTERVAL: SimDuration = SimDuration::from_secs(600);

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

/// The two event recorders of Kubernetes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Style {
    /// `core/v1`: events with another message are different events. The count is written at once.
    Legacy,
    /// `events.k8s.io/v1`: the message of the first event stays. The count is written with the second event, then
    /// rarely.
    Series { action: &'static str },
}

/// Writes the Events of one source, and counts equal ones.
#[derive(Clone, Debug)]
pub struct Recorder {
    source: Arc<str>,
    seen: BTreeMap<Key, EventLog>,
    aggregates: BTreeMap<Key, Aggregate>,
    spam: BTreeMap<Key, TokenBucket>,
    /// The nanosecond in the name of the last event.
    last_name: i128,
}

/// A 128-bit hash of what makes two events equal. There are several for each Pod, so the texts are not kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key(u128);

impl Key {
    /// A multiplicative hash over words of eight bytes. Several are made for every Event, so it has to be fast. The
    /// constants are the fractions of the golden ratio and of the square root of 2.
    fn of<const N: usize>(parts: [&str; N]) -> Self {
        let mut sums = [0x9e37_79b9_7f4a_7c15_u64, 0x6a09_e667_f3bc_c909];
        let mut fold = |word: u64| {
            for (sum, factor) in sums.iter_mut().zip([0x9e37_79b9_7f4a_7c15_u64, 0x6a09_e667_f3bc_c909]) {
                let product = u128::from(*sum ^ word) * u128::from(factor);
                *sum = (product as u64) ^ ((product >> 64) as u64) ^ sum.rotate_left(29);
            }
        };
        for part in parts {
            let (words, rest) = part.as_bytes().as_chunks::<8>();
            words.iter().for_each(|word| fold(u64::from_le_bytes(*word)));
            // The length separates the parts.
            let mut last = [0; 8];
            last[..rest.len()].copy_from_slice(rest);
            fold(u64::from_le_bytes(last));
            fold(part.len() as u64);
        }
        Self(u128::from(sums[0]) << 64 | u128::from(sums[1]))
    }

    fn low(self) -> u64 {
        (self.0 & u128::from(u64::MAX)) as u64
    }
}

#[derive(Clone, Debug)]
struct EventLog {
    /// `None` when the event was dropped because there were too many.
    name: Option<Arc<str>>,
    count: i32,
    last_at: SimTime,
    written_at: SimTime,
}

/// The different messages about one object for one reason, as hashes.
#[derive(Clone, Debug)]
struct Aggregate {
    /// Most objects have only one message for a reason.
    first: u64,
    others: BTreeSet<u64>,
    last_at: SimTime,
}

#[derive(Clone, Debug)]
struct TokenBucket {
    tokens: u64,
    filled_at: SimTime,
}

impl Recorder {
    /// A recorder for `source`: `replicaset-controller`, `kubelet`, `default-scheduler`.
    #[must_use]
    pub fn new(source: impl Into<Arc<str>>) -> Self {
        Self {
            source: source.into(),
            seen: BTreeMap::new(),
            aggregates: BTreeMap::new(),
            spam: BTreeMap::new(),
            last_name: 0,
        }
    }

    pub fn event(
        &mut self,
        ctx: &mut Ctx<'_>,
        object: &Object,
        event_type: EventType,
        reason: &str,
        message: impl Into<Arc<str>>,
    ) {
        if ctx.writes_events(event_type) {
            self.correlate(ctx, reference(object), event_type, reason, message.into());
        }
    }

    /// Records an event about a reference, which may name a field (`spec.containers{web}`).
    pub fn event_about(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        message: impl Into<Arc<str>>,
    ) {
        if ctx.writes_events(event_type) {
            self.correlate(ctx, regarding, event_type, reason, message.into());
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
        note: impl Into<Arc<str>>,
    ) {
        if ctx.writes_events(event_type) {
            self.write_series(ctx, reference(object), event_type, reason, note.into(), action);
        }
    }

    /// Writes an event of a series. The key holds the resource version of the object, so a changed object begins a
    /// new series.
    fn write_series(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        note: Arc<str>,
        action: &'static str,
    ) {
        let (uid, revision) = (text(&regarding.uid), text(&regarding.resource_version));
        let key = Key::of([uid, revision, event_type.as_str(), reason, action]);
        if self.seen.get(&key).is_some_and(|seen| ctx.now.since(seen.last_at) > SERIES_FINISH) {
            self.seen.remove(&key);
        }
        let namespace = event_namespace(&regarding);
        if let Some(seen) = self.seen.get_mut(&key) {
            seen.count += 1;
            seen.last_at = ctx.now;
            if seen.count == 2 || ctx.now.since(seen.written_at) >= SERIES_REFRESH {
                seen.written_at = ctx.now;
                let last = Some(time::micro_time(seen.last_at));
                let series = EventSeries { count: Some(seen.count), last_observed_time: last };
                patch_event(ctx, &namespace, seen, json!({"series": series}));
            }
            return;
        }
        let first = EventLog { name: None, count: 1, last_at: ctx.now, written_at: ctx.now };
        let content = (event_type, reason, &*note);
        let name = self.create(ctx, &namespace, regarding, content, &first, Style::Series { action });
        self.seen.insert(key, EventLog { name: Some(name), ..first });
    }

    /// Writes an event, unless there are too many about its object. Similar events are combined first. Source:
    /// `events_cache.go`, `EventCorrelate`.
    fn correlate(
        &mut self,
        ctx: &mut Ctx<'_>,
        regarding: ObjectReference,
        event_type: EventType,
        reason: &str,
        message: Arc<str>,
    ) {
        let [uid, name, field] = [&regarding.uid, &regarding.name, &regarding.field_path].map(text);
        let of_type = event_type.as_str();
        let group = Key::of([uid, name, of_type, reason]);
        let (key, message) = if self.is_aggregated(group, &message, ctx.now) {
            (group, format!("(combined from similar events): {message}").into())
        } else {
            (Key::of([uid, name, field, of_type, reason, &message]), message)
        };
        let fresh = EventLog { name: None, count: 0, last_at: ctx.now, written_at: ctx.now };
        let mut seen = self.seen.remove(&key).unwrap_or(fresh);
        seen.count += 1;
        seen.last_at = ctx.now;
        if self.take_token(Key::of([uid, name, of_type]), ctx.now) {
            let namespace = event_namespace(&regarding);
            if seen.name.is_some() {
                let patch = json!({"count": seen.count, "lastTimestamp": time::time(ctx.now), "message": &*message});
                patch_event(ctx, &namespace, &seen, patch);
            } else {
                let content = (event_type, reason, &*message);
                seen.name = Some(self.create(ctx, &namespace, regarding, content, &seen, Style::Legacy));
            }
        }
        self.seen.insert(key, seen);
    }

    /// Whether there are so many different messages for one reason that they are combined. Source: `events_cache.go`,
    /// `EventAggregate`.
    fn is_aggregated(&mut self, group: Key, message: &str, now: SimTime) -> bool {
        let message = Key::of([message]).low();
        let fresh = Aggregate { first: message, others: BTreeSet::new(), last_at: now };
        let aggregate = self.aggregates.entry(group).or_insert_with(|| fresh.clone());
        if now.since(aggregate.last_at) > SIMILAR_INTERVAL {
            *aggregate = fresh;
        }
        aggregate.last_at = now;
        if aggregate.first == message {
            return aggregate.others.len() + 1 >= SIMILAR_MAX;
        }
        aggregate.others.insert(message);
        let too_many = aggregate.others.len() + 1 >= SIMILAR_MAX;
        if too_many {
            aggregate.others.pop_first();
        }
        too_many
    }

    fn create(
        &mut self,
        ctx: &mut Ctx<'_>,
        namespace: &str,
        regarding: ObjectReference,
        (event_type, reason, message): (EventType, &str, &str),
        seen: &EventLog,
        style: Style,
    ) -> Arc<str> {
        // Kubernetes names events by nanoseconds, so lists sorted by name are sorted by time. Simulated time has microseconds:
        // random digits separate different components, and a second event at the same instant gets the next number.
        let nanos = time::timestamp(ctx.now).as_nanosecond();
        let nanos =
            if self.last_name >= nanos { self.last_name + 1 } else { nanos + i128::from(ctx.random.below(1_000)) };
        self.last_name = nanos;
        let name: Arc<str> = [text(&regarding.name), ".", &format!("{nanos:x}")].concat().into();
        let host = Some(ctx.identity.host.to_string()).filter(|host| !host.is_empty());
        let mut event = Event {
            involved_object: regarding,
            type_: Some(event_type.as_str().to_owned()),
            reason: Some(reason.to_owned()),
            message: Some(message.to_owned()),
            reporting_component: Some(self.source.to_string()),
            ..Event::default()
        };
        event.metadata.name = Some(name.to_string());
        event.metadata.namespace = Some(namespace.to_owned());
        match style {
            Style::Legacy => {
                event.first_timestamp = Some(time::time(seen.written_at));
                event.last_timestamp = Some(time::time(ctx.now));
                event.count = Some(seen.count);
                // Only the kubelet sets its host name.
                let host = host.filter(|_| &*self.source == "kubelet");
                event.reporting_instance = host.clone();
                event.source = Some(EventSource { component: Some(self.source.to_string()), host });
            }
            Style::Series { action } => {
                event.event_time = Some(time::micro_time(ctx.now));
                event.action = Some(action.to_owned());
                event.reporting_instance = Some(format!("{}-{}", self.source, host.unwrap_or_default()));
            }
        }
        let request = ctx.request(Verb::Create, Kind::Event, namespace).named(Arc::clone(&name));
        ctx.send_and_forget(request.body(Body::Object(event.into())));
        name
    }

    /// Takes a token from the bucket of an object and event type; `false` when it is empty.
    fn take_token(&mut self, about: Key, now: SimTime) -> bool {
        let bucket = self.spam.entry(about).or_insert(TokenBucket { tokens: SPAM_BURST, filled_at: now });
        let refills = now.since(bucket.filled_at).as_micros() / SPAM_REFILL.as_micros();
        if refills > 0 {
            bucket.tokens = (bucket.tokens + refills).min(SPAM_BURST);
            bucket.filled_at += SPAM_REFILL * refills;
        }
        let may = bucket.tokens > 0;
        bucket.tokens = bucket.tokens.saturating_sub(1);
        may
    }
}

fn text(field: &Option<String>) -> &str {
    field.as_deref().unwrap_or_default()
}

/// Updates the count of an event that exists.
fn patch_event(ctx: &mut Ctx<'_>, namespace: &str, seen: &EventLog, patch: Value) {
    let Some(name) = &seen.name else { return };
    let request = ctx.request(Verb::Patch, Kind::Event, namespace).named(Arc::clone(name));
    ctx.send_and_forget(request.body(Body::Patch(PatchType::Strategic, patch)));
}

/// Events about cluster-scoped objects are in `default`.
fn event_namespace(regarding: &ObjectReference) -> String {
    regarding.namespace.clone().filter(|namespace| !namespace.is_empty()).unwrap_or_else(|| "default".to_owned())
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
