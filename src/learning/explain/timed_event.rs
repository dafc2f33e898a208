//! An event with its time.

use podlab_engine::SimTime;

/// An event with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedEvent<Event> {
    pub at: SimTime,
    pub what: Event,
}
