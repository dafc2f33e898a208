//! How many seats a request takes, and for how long.
//!
//! Source of the seats: `apiserver/pkg/util/flowcontrol/request/list_work_estimator.go`, by the
//! number of objects.

use podlab_engine::SimDuration;
use podlab_etcd::Store;
use podlab_model::Kind;

use super::Limits;
use crate::authorization::Attributes;
use crate::request::{Options, Request, Verb};
use crate::storage_key;
use crate::stored::Stored;
use crate::verbs::list;

/// Source: `objectsPerSeat`, `maximumSeatsLimit`, `priorityLevelMaxSeatsPercent`.
const OBJECTS_PER_SEAT: u64 = 100;
const SEATS_MAX: u64 = 10;
const LEVEL_PERCENT_MAX: u64 = 15;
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
        level_seats: u64,
    ) -> Self {
        let objects = (request.verb == Verb::List && request.kind.is_stored())
            .then(|| objects_read(request, store));
        let count = objects.unwrap_or(0);

        let seats_max = if limits.has_fairness {
            (level_seats * LEVEL_PERCENT_MAX).div_ceil(100).min(SEATS_MAX)
        } else {
            1
        };

        let micros_each =
            if request.kind == Kind::Pod { limits.micros_per_pod } else { MICROS_PER_OBJECT };
        let duration = SimDuration::from_micros(BASE_MICROS + count * u64::from(micros_each));
        let seats = count.div_ceil(OBJECTS_PER_SEAT).min(seats_max).max(1);
        Self { seats, duration, objects }
    }

    pub(super) fn seat_time(self) -> SimDuration {
        self.duration * self.seats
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
