//! Works out the accounts of the open actions. That is quick unless they overlap: it then waits for
//! replays, which a front end runs in the background.

use podlab_cluster::Cluster;

use super::observation::Observer;
use crate::account::{Account, Act, accounts, next_replay};
use crate::recorder::{Findings, Recorder};

/// A copy of the recording at one instant, until its accounts are known.
pub struct Review {
    history: u64,
    recorder: Recorder,
    acts: Vec<Act>,
    findings: Findings,
    cluster: Cluster,
    accounts: Vec<Option<Account>>,
}

/// At most one review runs at a time. The next one covers all that has happened meanwhile.
#[derive(Default)]
pub(super) struct Queue {
    /// Counts the rewinds, each of which makes a running review useless.
    history: u64,
    waiting: Option<Box<Review>>,
    is_busy: bool,
}

impl Review {
    /// Handles about this many steps of the simulation, and returns whether it is finished.
    pub fn advance(&mut self, steps: u64) -> bool {
        if let Some(replay) = next_replay(&self.acts) {
            replay.advance(steps);
            return false;
        }
        // What one replay has shown decides which other one is asked.
        self.accounts =
            accounts(&self.recorder, &self.acts, &mut self.findings, &self.cluster, false);
        next_replay(&self.acts).is_none()
    }
}

impl Queue {
    pub(super) fn renewed(&self) -> Self {
        Self { history: self.history + 1, ..Self::default() }
    }

    pub(super) fn is_busy(&self) -> bool {
        self.is_busy
    }

    pub(super) fn take(&mut self) -> Option<Review> {
        self.waiting.take().map(|review| *review)
    }

    pub(super) fn start(&mut self, observer: &mut Observer, cluster: &Cluster) {
        // One that nobody has taken yet gives way to a newer one.
        if self.is_busy && self.waiting.is_none() {
            return;
        }
        observer.is_unreviewed = false;

        let programme = &mut observer.programme;
        let (recorder, acts) = (&programme.recorder, &programme.acts);
        let accounts = match acts.iter().any(Act::is_open) {
            true => accounts(recorder, acts, &mut programme.findings, cluster, false),
            false => Vec::new(),
        };

        self.is_busy = next_replay(acts).is_some();
        self.waiting = self.is_busy.then(|| {
            Box::new(Review {
                history: self.history,
                recorder: recorder.clone(),
                acts: acts.clone(),
                // The answers of *why* that a first pass has asked for may be about the wrong lanes.
                findings: Findings::default(),
                cluster: cluster.clone(),
                accounts: Vec::new(),
            })
        });
        if !self.is_busy {
            observer.adopt(&accounts, observer.observed_at());
        }
    }

    pub(super) fn adopt(&mut self, review: Review, observer: &mut Observer) {
        if review.history == self.history {
            self.is_busy = false;
            observer.adopt(&review.accounts, review.recorder.recording.until);
        }
    }
}
