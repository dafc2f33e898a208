//! Decides what becomes of an Event: equal ones are counted, many similar ones combined, and too
//! many dropped.
//!
//! Models `staging/src/k8s.io/client-go/tools/record/events_cache.go`. There are several entries
//! for each Pod, so it keeps hashes instead of texts.

use podlab_engine::{FastMap, SimDuration, SimTime, VecMap};

use super::recorder::EventType;

/// Events about one object: this many at once, then one every five minutes. Source:
/// `defaultSpamBurst`, `defaultSpamQPS`.
const SPAM_BURST: u8 = 25;
const SPAM_REFILL: SimDuration = SimDuration::from_secs(300);
/// This many different messages about one object for one reason become one event, unless more than
/// the interval lies between two of them. Source: `defaultAggregateMaxEvents`,
/// `defaultAggregateIntervalInSeconds`.
const SIMILAR_MAX: usize = 10;
const SIMILAR_INTERVAL: SimDuration = SimDuration::from_secs(600);

/// What tells Events apart.
pub(super) struct Occurrence<'a> {
    pub uid: &'a str,
    pub name: &'a str,
    pub field_path: &'a str,
    pub event_type: EventType,
    pub reason: &'a str,
    pub message: &'a str,
}

/// What is known of one Event in the API.
#[derive(Clone, Debug)]
pub(super) struct EventLog {
    /// The nanosecond in its name; `None` as long as it has always been dropped.
    pub name: Option<i64>,
    pub count: i32,
    pub first_at: SimTime,
}

pub(super) struct Verdict<'a> {
    /// Includes this occurrence.
    pub log: &'a mut EventLog,
    pub is_combined: bool,
}

/// By object and event type.
#[derive(Clone, Debug, Default)]
pub(super) struct Correlator(FastMap<u128, ObjectLog>);

#[derive(Clone, Debug)]
struct ObjectLog {
    tokens: u8,
    filled_at: SimTime,
    /// By reason.
    aggregates: VecMap<u64, Aggregate>,
    events: VecMap<u64, EventLog>,
}

/// The different messages for one reason.
#[derive(Clone, Debug)]
struct Aggregate {
    /// Most objects have only one message for a reason.
    first: u64,
    /// Sorted.
    others: Box<[u64]>,
    last_at: SimTime,
}

impl Correlator {
    /// `None` if the Event is dropped. Source: `EventCorrelate`.
    pub(super) fn correlate(
        &mut self,
        event: &Occurrence<'_>,
        now: SimTime,
    ) -> Option<Verdict<'_>> {
        let key = hash([event.uid, event.name, event.event_type.as_str()]);
        let object = self.0.entry(key).or_insert_with(|| ObjectLog {
            tokens: SPAM_BURST,
            filled_at: now,
            aggregates: VecMap::new(),
            events: VecMap::new(),
        });

        let reason = hash([event.reason]) as u64;
        let message = hash([event.message]) as u64;
        let aggregate =
            object.aggregates.get_or_insert_with(reason, || Aggregate::new(message, now));
        let is_combined = aggregate.add(message, now);
        let is_allowed = object.take_token(now);

        // A dropped Event is still counted, so the next one that passes shows the true count.
        let key = if is_combined {
            reason
        } else {
            hash([event.field_path, event.reason]) as u64 ^ message
        };
        let log = object.events.get_or_insert_with(key, || EventLog {
            name: None,
            count: 0,
            first_at: now,
        });
        log.count += 1;
        is_allowed.then_some(Verdict { log, is_combined })
    }
}

impl ObjectLog {
    fn take_token(&mut self, now: SimTime) -> bool {
        let refills = now.since(self.filled_at).as_micros() / SPAM_REFILL.as_micros();
        self.tokens =
            self.tokens.saturating_add(u8::try_from(refills).unwrap_or(u8::MAX)).min(SPAM_BURST);
        self.filled_at += SPAM_REFILL * refills;

        let has_token = self.tokens > 0;
        self.tokens = self.tokens.saturating_sub(1);
        has_token
    }
}

impl Aggregate {
    fn new(first: u64, now: SimTime) -> Self {
        Self { first, others: Box::default(), last_at: now }
    }

    /// Whether there are so many different messages that they are combined. Source:
    /// `EventAggregate`.
    fn add(&mut self, message: u64, now: SimTime) -> bool {
        if now.since(self.last_at) > SIMILAR_INTERVAL {
            *self = Self::new(message, now);
        }

        self.last_at = now;
        let Some(at) = self.others.binary_search(&message).err().filter(|_| message != self.first)
        else {
            return false;
        };

        let mut others = [&self.others[..at], &[message], &self.others[at..]].concat();
        let is_too_many = others.len() + 1 >= SIMILAR_MAX;
        if is_too_many {
            others.remove(0);
        }
        self.others = others.into();
        is_too_many
    }
}

/// A multiplicative hash over words of eight bytes, the same on every machine. The constants are
/// the fractions of the golden ratio and of the square root of 2.
pub(super) fn hash<const N: usize>(parts: [&str; N]) -> u128 {
    let mut sums = [0x9e37_79b9_7f4a_7c15_u64, 0x6a09_e667_f3bc_c909];
    let mut fold = |word: u64| {
        for (sum, factor) in sums.iter_mut().zip([0x9e37_79b9_7f4a_7c15_u64, 0x6a09_e667_f3bc_c909])
        {
            let product = u128::from(*sum ^ word) * u128::from(factor);
            *sum = (product as u64) ^ ((product >> 64) as u64) ^ sum.rotate_left(29);
        }
    };

    for part in parts {
        let (words, rest) = part.as_bytes().as_chunks::<8>();
        for word in words {
            fold(u64::from_le_bytes(*word));
        }
        fold(rest.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte)));
        // The length separates the parts.
        fold(part.len() as u64);
    }

    u128::from(sums[0]) << 64 | u128::from(sums[1])
}
