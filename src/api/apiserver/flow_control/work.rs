//! How many seats a request takes, and for how long.
//!
//! Source of the seats: `apiserver/pkg/util/flowcontrol/request/list_work_estimator.go`, with
//! `SizeBasedListCostEstimate`.

use podlab_engine::SimDuration;
use podlab_etcd::{Store, Value};
use podlab_model::Kind;

use super::Limits;
use super::level::Capacity;
use crate::authorization::Attributes;
use crate::request::{Options, Request, Verb, VersionMatch};
use crate::storage_key;
use crate::stored::Stored;
use crate::verbs::list;

/// Source: `bytesPerSeat`, `cacheWithStreamingMaxMemoryUsage`, `MaximumListSeatsLimit`,
/// `priorityLevelMaxSeatsPercent`.
const BYTES_PER_SEAT: u64 = 100_000;
const CACHE_BYTES_MAX: u64 = 1_000_000;
const SEATS_MAX: u64 = 100;
const LEVEL_PERCENT_MAX: u64 = 15;
/// The average size of a kind's objects is taken from this many.
const SAMPLE_SIZE: usize = 100;
/// podlab's own figure for a request about one object.
const BASE_MICROS: u64 = 1_000;
/// podlab's own figure for lists: a second for 10,000 objects.
pub(super) const MICROS_PER_OBJECT: u32 = 100;

#[derive(Clone, Copy, Debug)]
pub(super) struct Work {
    pub(super) seats: u64,
    pub(super) duration: SimDuration,
    /// Only for a list.
    pub(super) objects: Option<u64>,
}

impl Work {
    pub(super) fn estimate(
        request: &Request,
        store: &Store<Stored>,
        limits: Limits,
        level: Capacity,
    ) -> Self {
        let objects = (request.verb == Verb::List && request.kind.is_stored())
            .then(|| objects_read(request, store));
        let count = objects.unwrap_or(0);

        let seats = if objects.is_some() && limits.has_fairness {
            bytes_in_memory(request, store).div_ceil(BYTES_PER_SEAT).clamp(1, seats_max(level))
        } else {
            1
        };

        let micros_each =
            if request.kind == Kind::Pod { limits.micros_per_pod } else { MICROS_PER_OBJECT };
        let duration = SimDuration::from_micros(BASE_MICROS + count * u64::from(micros_each));
        Self { seats, duration, objects }
    }

    pub(super) fn seat_time(self) -> SimDuration {
        self.duration * self.seats
    }
}

/// Only a level with queues has a bound of its own. Source: `finishQueueSetReconfigsLocked`.
fn seats_max(level: Capacity) -> u64 {
    let Some(per_hand) = level.seats.checked_div(level.hand_size) else { return SEATS_MAX };
    (level.seats * LEVEL_PERCENT_MAX).div_ceil(100).min(per_hand).clamp(1, SEATS_MAX)
}

/// What the server expects a list to hold at once. It knows only how many objects the kind has in
/// all namespaces, and their average size.
fn bytes_in_memory(request: &Request, store: &Store<Stored>) -> u64 {
    let all = storage_key::range(request.kind, "");
    let sample: Vec<u64> =
        store.iter(&all).take(SAMPLE_SIZE).map(|entry| entry.value.size()).collect();
    let Some(average) = sample.iter().sum::<u64>().checked_div(sample.len() as u64) else {
        return 0;
    };

    let options = &request.options;
    let stored = store.count(&all) as u64;
    let limit = options.limit.filter(|limit| *limit > 0);
    let limited = limit.map_or(stored, |limit| stored.min(limit as u64));
    let has_selector = options.label_selector.is_some() || options.field_selector.is_some();
    let is_from_etcd = is_from_etcd(options);

    let objects = if !Attributes::from_request(request, &request.user).name.is_empty() {
        1
    } else if is_from_etcd && has_selector {
        limited.max(stored / 2)
    } else {
        limited
    };
    // The watch cache streams its answer.
    if is_from_etcd { objects * average } else { (objects * average).min(CACHE_BYTES_MAX) }
}

/// Whether the list asks for a past state. Source: `ShouldDelegateList`.
fn is_from_etcd(options: &Options) -> bool {
    match options.resource_version_match {
        Some(rule) => rule == VersionMatch::Exact,
        None => {
            let is_paged = options.limit.is_some_and(|limit| limit > 0);
            let has_revision = options.resource_version.is_some_and(|revision| revision > 0);
            options.continue_token.is_some() || is_paged && has_revision
        }
    }
}

/// The watch cache has indexes by name and node. Any other selector has to read every object.
fn objects_read(request: &Request, store: &Store<Stored>) -> u64 {
    let attributes = Attributes::from_request(request, &request.user);
    let options = &request.options;
    let is_indexed =
        !attributes.name.is_empty() || !attributes.required_field("spec.nodeName").is_empty();
    if is_indexed || (options.label_selector.is_none() && options.field_selector.is_none()) {
        // Managed fields are costly to compute, and a count does not need them.
        let request = Request {
            options: Options { managed_fields: false, ..options.clone() },
            ..request.clone()
        };
        list::read(&request, store).map_or(0, |list| list.items.len() as u64)
    } else {
        store.iter(&storage_key::range(request.kind, attributes.namespace)).count() as u64
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use podlab_engine::SimTime;

    use super::*;
    use crate::{Body, Standalone};

    #[test]
    fn a_list_takes_a_seat_for_every_100_kilobytes() {
        let mut server = Standalone::new(SimTime::ZERO);
        for number in 0..30 {
            let secret = json!({"apiVersion": "v1", "kind": "Secret",
                "metadata": {"name": format!("s{number}")}, "stringData": {"a": "x".repeat(99_000)}});
            let request = Standalone::request(Verb::Create, Kind::Secret, "default", "");
            server.call(request.body(Body::Manifest(secret))).unwrap();
        }

        let seats = |options: Options, seats, hand_size| {
            let list = Standalone::request(Verb::List, Kind::Secret, "default", "");
            let level = Capacity { seats, hand_size, ..Capacity::default() };
            Work::estimate(&Request { options, ..list }, server.store(), Limits::default(), level)
                .seats
        };
        let all = Options::default;
        let by_field = |selector: &str| Options { field_selector: Some(selector.into()), ..all() };
        let exact = Options { resource_version_match: Some(VersionMatch::Exact), ..all() };

        assert_eq!(seats(all(), 600, 1), 10, "the cache holds at most a megabyte");
        assert_eq!(seats(exact, 600, 1), 30, "etcd holds everything");
        assert_eq!(seats(Options { limit: Some(3), ..all() }, 600, 1), 3);
        assert_eq!(seats(by_field("metadata.name=s1"), 600, 1), 1);
        assert_eq!(seats(by_field("type=none"), 600, 1), 10);

        assert_eq!(seats(all(), 40, 1), 6, "15 % of the level");
        assert_eq!(seats(all(), 40, 10), 4, "the level divided by its hand size");
        assert_eq!(seats(all(), 4, 0), 10, "a level without queues has no bound");
    }
}
