//! A summary of the trace that is kept between frames, so that each cause is read only once.

use std::sync::{Arc, Mutex, PoisonError};

use podlab_engine::{Cause, CauseId, SimTime};
use podlab_session::Session;

use crate::state::active_session::ActiveSession;

/// What is made from the causes of a trace, oldest first.
pub trait Summary: Clone {
    /// What it is a summary of. Another subject begins a new one.
    type Subject: PartialEq;

    fn new(subject: &Self::Subject) -> Self;

    fn add(&mut self, session: &Session, id: CauseId, cause: &Cause);
}

/// It has a mutex because screens draw through `&self` and have to be `Sync`.
pub struct Digest<S: Summary>(Mutex<Option<Reading<S>>>);

struct Reading<S: Summary> {
    subject: S::Subject,
    epoch: u64,
    last_read: Option<(CauseId, SimTime)>,
    summary: Arc<S>,
}

impl<S: Summary> Default for Digest<S> {
    fn default() -> Self {
        Self(Mutex::new(None))
    }
}

impl<S: Summary> Digest<S> {
    /// The summary at the viewed instant.
    pub fn read(&self, active: &ActiveSession, subject: S::Subject) -> Arc<S> {
        let trace = active.session.cluster().trace();
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);

        // The trace of the past lacks the last cause that was read.
        let is_in_trace = |(id, at)| trace.get(id).is_some_and(|cause| cause.at == at);
        let still_true = kept.take().filter(|old| {
            old.subject == subject
                && old.epoch == active.view.epoch
                && old.last_read.is_none_or(is_in_trace)
        });
        let reading = kept.insert(still_true.unwrap_or_else(|| Reading {
            summary: Arc::new(S::new(&subject)),
            subject,
            epoch: active.view.epoch,
            last_read: None,
        }));

        let count = reading.last_read.map_or(0, |(id, _)| id.number() as usize);
        for (id, cause) in trace.iter_from(count) {
            Arc::make_mut(&mut reading.summary).add(&active.session, id, cause);
            reading.last_read = Some((id, cause.at));
        }
        Arc::clone(&reading.summary)
    }
}
