//! The delays and the event filter that a component is given.
//!
//! A component works out how long something takes in Kubernetes, and passes that through its
//! [`Tuning`]. The default leaves everything as it is.

use podlab_engine::SimDuration;

use super::recorder::EventType;

/// What becomes of the time that something takes in Kubernetes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delay {
    Real,
    Fixed(SimDuration),
    /// It happens within the same call, without a timer.
    Skipped,
}

impl Delay {
    /// How long to wait for something that takes `real` in Kubernetes.
    #[must_use]
    pub fn instead_of(self, real: SimDuration) -> SimDuration {
        match self {
            Self::Real => real,
            Self::Fixed(span) => span,
            Self::Skipped => SimDuration::ZERO,
        }
    }

    #[must_use]
    pub fn is_skipped(self) -> bool {
        self == Self::Skipped
    }
}

/// Which Events a [`Recorder`](super::Recorder) writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventFilter {
    All,
    Warnings,
}

impl EventFilter {
    #[must_use]
    pub(crate) fn passes(self, event_type: EventType) -> bool {
        self == Self::All || event_type == EventType::Warning
    }
}

/// How long the work of components takes, and how much of it they report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tuning {
    pub events: EventFilter,
    /// Choosing the node for one Pod.
    pub scheduling_cycle: Delay,
    /// From a change of a container until its kubelet notices it.
    pub relist: Delay,
    /// Each step of a Pod's start: mounting, the sandbox, creating and starting a container.
    pub start_step: Delay,
    /// Downloading an image. A pull that fails always takes its time.
    pub image_pull: Delay,
    /// From the start of a container until the status of its Node lists the image.
    pub image_report: Delay,
    /// For how long a Pod may hold back its status while it has no container.
    pub first_status_wait: Option<SimDuration>,
    /// Whether the TTL controller leaves the value that a Node has registered with.
    pub keeps_registered_ttl: bool,
}

impl Tuning {
    /// Everything as in Kubernetes.
    pub(crate) const REAL: Self = Self {
        events: EventFilter::All,
        scheduling_cycle: Delay::Real,
        relist: Delay::Real,
        start_step: Delay::Real,
        image_pull: Delay::Real,
        image_report: Delay::Real,
        first_status_wait: None,
        keeps_registered_ttl: false,
    };
}
