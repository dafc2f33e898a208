//! Startup, liveness and readiness probes. `prober` schedules them and counts their results,
//! `target` runs one, and `result` words its end.
//!
//! Models `pkg/kubelet/prober/worker.go` and `pkg/probe/`.

pub mod control_plane;
pub(crate) mod prober;
pub(crate) mod redirect;
pub(crate) mod result;
pub(crate) mod scheme;
pub(crate) mod target;
pub(crate) mod url;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::{ExecId, SocketId};
use podlab_model::core::{Container, Probe};
use podlab_model::{Meta, Pod};

/// Makes every readiness probe of a Pod fail. Only podlab knows it: the failure `not-ready` sets it,
/// because no command could break a probe of any type in any image.
pub const NOT_READY_ANNOTATION: &str = "podlab.dev/not-ready";

/// Whether [`NOT_READY_ANNOTATION`] is set.
#[must_use]
pub fn is_forced_not_ready(pod: &Pod) -> bool {
    pod.metadata.annotation(NOT_READY_ANNOTATION) == Some("true")
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProbeKind {
    /// The other probes begin after its first success.
    Startup,
    /// A failure restarts the container.
    Liveness,
    /// Decides whether the Pod receives traffic.
    Readiness,
}

impl ProbeKind {
    pub const ALL: [Self; 3] = [Self::Startup, Self::Liveness, Self::Readiness];

    /// As in events: `Liveness probe failed`.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Startup => "Startup",
            Self::Liveness => "Liveness",
            Self::Readiness => "Readiness",
        }
    }

    pub(crate) fn probe(self, container: &Container) -> Option<&Probe> {
        match self {
            Self::Startup => container.startup_probe.as_ref(),
            Self::Liveness => container.liveness_probe.as_ref(),
            Self::Readiness => container.readiness_probe.as_ref(),
        }
    }
}

/// A run of a probe that has not ended yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attempt {
    Exec(ExecId),
    /// A connection, with the end of its timeout.
    Socket(SocketId, SimTime),
}

/// The state of one probe of one container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProbeWorker {
    pub kind: ProbeKind,
    /// `None` while the container does not run, or if the probe is finished or rests.
    pub next_at: Option<SimTime>,
    pub attempt: Option<Attempt>,
    /// The last result, and how often in a row it was the same.
    last_result: Option<bool>,
    result_run: i32,
    /// How many redirects the running attempt has had.
    redirects: u8,
}

impl ProbeWorker {
    fn new(kind: ProbeKind) -> Self {
        Self { kind, next_at: None, attempt: None, last_result: None, result_run: 0, redirects: 0 }
    }

    /// Counts a result, and returns how often in a row it has been the same.
    fn count(&mut self, is_good: bool) -> i32 {
        let is_same = self.last_result.replace(is_good) == Some(is_good);
        self.result_run = if is_same { self.result_run.saturating_add(1) } else { 1 };
        self.result_run
    }

    /// It is scheduled, and has not run yet.
    fn is_new(&self) -> bool {
        self.last_result.is_none() && self.attempt.is_none() && self.next_at.is_some()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ProbeResult {
    Success,
    /// Success with a warning, which becomes an event.
    Warning(String),
    /// With the output of the probe.
    Failure(String),
    /// The probe could not run. The result does not count.
    Unknown(String),
}

/// Packs Pod, container and probe into the number of a timer.
fn timer_number(pod: u64, slot: usize, kind: ProbeKind) -> u64 {
    pod << 16 | (slot as u64) << 2 | kind as u64
}

/// The inverse of [`timer_number`].
#[must_use]
pub(crate) fn parse_timer_number(number: u64) -> Option<(u64, usize, ProbeKind)> {
    let kind = *ProbeKind::ALL.get((number & 3) as usize)?;
    Some((number >> 16, (number >> 2 & 0x3fff) as usize, kind))
}

fn seconds(value: Option<i32>, default: u64) -> SimDuration {
    SimDuration::from_secs(value.map_or(default, |value| value.max(0) as u64))
}
