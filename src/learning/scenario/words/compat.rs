//! The released functions that take the released form of a call.

use podlab_cluster::workstation::compat::{WordCall, current_call, released_call};
use podlab_cluster::{Cluster, Input};

pub use podlab_guest_words::compat::Word;

use super::Answerer;
use crate::run::{self, Run};

impl Answerer {
    #[must_use]
    pub fn of(call: &WordCall) -> Self {
        super::answerer(&current_call(call))
    }
}

impl Run {
    /// Like [`Self::advance`]. `explain` replies to each call of the word `why`.
    pub fn advance_explaining(&mut self, explain: &dyn Fn(&Cluster, &WordCall) -> Input) {
        run::advance_explaining(self, &|run, call| explain(run.cluster(), &released_call(call)));
    }
}

/// The reply to a word that needs the app, where there is none.
#[must_use]
pub fn not_available(call: &WordCall) -> Input {
    super::not_available(&current_call(call))
}
