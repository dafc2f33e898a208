//! Request outcomes and their counters.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// Answered with a status below 400.
    Ok,
    /// Answered with a status of 400 or above.
    Wrong,
    /// The name could not be resolved.
    NoName,
    /// Connection refused.
    Refused,
    /// Connection reset while waiting for the answer.
    Reset,
    /// No answer in time, or no route.
    TimedOut,
    /// Timed out because a NetworkPolicy dropped the packets.
    Denied,
    /// The server's certificate was missing, expired or for another host.
    Untrusted,
    /// An error response, only because a call failed that podlab assumes a placeholder makes.
    AssumedCall,
}

impl Outcome {
    /// All outcomes, good to bad.
    pub const ALL: [Self; 9] = [
        Self::Ok,
        Self::Wrong,
        Self::NoName,
        Self::Refused,
        Self::Reset,
        Self::TimedOut,
        Self::Denied,
        Self::Untrusted,
        Self::AssumedCall,
    ];

    /// The name used in goals and screens.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Wrong => "wrong",
            Self::NoName => "no name",
            Self::Refused => "refused",
            Self::Reset => "reset",
            Self::TimedOut => "timed out",
            Self::Denied => "denied",
            Self::Untrusted => "untrusted",
            Self::AssumedCall => "assumed call",
        }
    }

    /// Whether an HTTP response arrived.
    #[must_use]
    pub(crate) fn is_response(self) -> bool {
        matches!(self, Self::Ok | Self::Wrong | Self::AssumedCall)
    }

    /// Whether the request failed whatever podlab has assumed.
    #[must_use]
    pub fn is_certain_loss(self) -> bool {
        !matches!(self, Self::Ok | Self::AssumedCall)
    }
}

/// Counts by outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LoadStats {
    counts: [u64; Outcome::ALL.len()],
}

impl LoadStats {
    /// How many requests had this outcome.
    #[must_use]
    pub fn of(&self, outcome: Outcome) -> u64 {
        self.counts[outcome as usize]
    }

    /// The number of finished requests.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// The number of requests with an outcome other than `Ok`.
    #[must_use]
    pub fn lost(&self) -> u64 {
        self.total() - self.of(Outcome::Ok)
    }

    pub(super) fn count(&mut self, outcome: Outcome, requests: u32) {
        self.counts[outcome as usize] += u64::from(requests);
    }

    pub(super) fn add(&mut self, other: &Self) {
        for (total, count) in self.counts.iter_mut().zip(other.counts) {
            *total += count;
        }
    }
}
