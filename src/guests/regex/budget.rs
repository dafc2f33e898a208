//! Bounds the steps of backtracking over all the texts that a program searches.

/// The steps that a program begins with. Source: PCRE2, `MATCH_LIMIT`.
const RESERVE: u64 = 10_000_000;
/// Steps that are used up come back at this rate for each byte searched, so that the time grows no
/// faster than the input.
const STEPS_PER_BYTE: u64 = 500;

/// A search has taken too many steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("podlab gave up on a regular expression that takes too many steps")]
pub struct LimitExceeded;

#[derive(Clone, Debug)]
pub struct Budget {
    /// The most steps that are saved up from one text for the next.
    reserve: u64,
    steps_left: u64,
    work: u64,
}

impl Default for Budget {
    fn default() -> Self {
        Self::with_reserve(RESERVE)
    }
}

impl Budget {
    /// The most steps for one text, however long it is, because a search cannot be interrupted.
    pub const UNINTERRUPTED_STEPS: u64 = 100_000_000;

    #[must_use]
    pub fn with_reserve(steps: u64) -> Self {
        Self { reserve: steps, steps_left: steps, work: 0 }
    }

    /// The steps since the last [`Self::take_work`].
    #[must_use]
    pub fn work(&self) -> u64 {
        self.work
    }

    /// Returns the steps since the last call, for the owner to charge as processor time.
    pub fn take_work(&mut self) -> u64 {
        std::mem::take(&mut self.work)
    }

    pub(crate) fn earn(&mut self, bytes: usize) {
        let earned = ((bytes as u64 + 1) * STEPS_PER_BYTE).min(Self::UNINTERRUPTED_STEPS);
        self.steps_left = (self.steps_left + earned).min(self.reserve.max(earned));
    }

    pub(crate) fn spend(&mut self, steps: usize) -> Result<(), LimitExceeded> {
        let steps = steps as u64;
        if steps > self.steps_left {
            return Err(LimitExceeded);
        }
        self.steps_left -= steps;
        self.work += steps;
        Ok(())
    }
}
