//! The server's clock of an exam, as the apps of a seat and of the teacher show it.

use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;

use super::seat_client::SeatClient;

/// The server counts whole seconds, and a smaller correction would only make the clock stutter.
const DRIFT_MICROS_MAX: u64 = 1_500_000;

/// What the server tells a seat with each answer.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ExamClock {
    pub seconds_left: u64,
    pub is_paused: bool,
    pub extra_seconds: u64,
}

/// Runs on between the server's answers. It only informs: the server ends the exam.
#[derive(Clone, Copy, Debug)]
pub struct Countdown {
    pub left: SimDuration,
    pub extra_seconds: u64,
    is_paused: bool,
}

impl Countdown {
    /// `None` if the seat is in no exam with a deadline, or has handed it in.
    #[must_use]
    pub fn of(client: &SeatClient) -> Option<Self> {
        client.countdown
    }

    pub fn advance(client: &mut SeatClient, wall_micros: u64) {
        if let Some(countdown) = &mut client.countdown {
            countdown.pass(wall_micros);
        }
    }

    pub(super) fn pass(&mut self, wall_micros: u64) {
        if !self.is_paused {
            self.left = self.left.saturating_sub(SimDuration::from_micros(wall_micros));
        }
    }

    pub(super) fn corrected(before: Option<Self>, clock: ExamClock) -> Self {
        let ExamClock { seconds_left, is_paused, extra_seconds } = clock;
        let told = seconds_left.saturating_mul(1_000_000);
        let own = before.map(|before| before.left.as_micros());
        let kept = own.filter(|own| told > 0 && own.abs_diff(told) <= DRIFT_MICROS_MAX);
        Self { left: SimDuration::from_micros(kept.unwrap_or(told)), extra_seconds, is_paused }
    }
}
