//! Spontaneous hardware failures.
//!
//! **Simplified.** The running time between two failures is uniform between half and one and a half
//! times its mean, not exponential, so that a lesson takes about as long with every seed.

use podlab_engine::Stream;

use super::Part;

/// Failures a year among 1,000 servers. Source: Jeff Dean's figures for Google, 1,000 machine
/// failures among 1,800 servers, and 1 to 5 % of disks. A server has one disk.
const BOARD_FAILURES: u64 = 556;
const DISK_FAILURES: u64 = 30;
const YEAR_SECONDS: u64 = 365 * 86_400;
const MEAN_SECONDS: u64 = 1_000 * YEAR_SECONDS / (BOARD_FAILURES + DISK_FAILURES);

#[derive(Clone, Debug)]
pub(super) struct Wear {
    random: Stream,
    /// Running time until the next failure, summed over all servers.
    seconds_left: u64,
}

fn interval(random: &mut Stream) -> u64 {
    MEAN_SECONDS / 2 + random.below(MEAN_SECONDS)
}

impl Wear {
    pub(super) fn new(mut random: Stream) -> Self {
        Self { seconds_left: interval(&mut random), random }
    }

    /// Which of the running servers fail within so many seconds.
    pub(super) fn advance(&mut self, mut running: Vec<usize>, seconds: u64) -> Vec<(usize, Part)> {
        let mut elapsed = seconds * running.len() as u64;
        let mut failures = Vec::new();
        while elapsed >= self.seconds_left && !running.is_empty() {
            // What is left of the time counts towards the next failure.
            elapsed -= std::mem::replace(&mut self.seconds_left, interval(&mut self.random));
            let server = running.swap_remove(self.random.below(running.len() as u64) as usize);
            let is_disk = self.random.below(BOARD_FAILURES + DISK_FAILURES) < DISK_FAILURES;
            failures.push((server, if is_disk { Part::Disk } else { Part::Board }));
        }

        self.seconds_left = self.seconds_left.saturating_sub(elapsed);
        failures
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_hall_loses_eight_servers_a_day() {
        let mut wear = Wear::new(podlab_engine::Seed(1).stream("test"));
        let failures: usize =
            (0..100).map(|_| wear.advance((0..5_000).collect(), 86_400).len()).sum();
        assert!((770..830).contains(&failures), "{failures}");
    }
}
