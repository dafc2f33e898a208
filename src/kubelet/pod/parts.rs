//! Lends the state of a worker to the parts that do its work.
//!
//! A part gets only the fields that it needs, and never calls the worker. It returns what has
//! happened, and the worker decides what follows.

use crate::container::kill::Killer;
use crate::pod::worker::{PodWorker, Stage};

impl PodWorker {
    pub(crate) fn killer(&mut self) -> Killer<'_> {
        Killer {
            number: self.number,
            pod: &self.pod,
            slots: &mut self.slots,
            sandbox: self.sandbox,
            is_terminating: self.stage != Stage::Sync,
        }
    }
}
