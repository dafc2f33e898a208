//! This server's copy of a class: appends events to the log in batches, applies those of all
//! servers, and wakes the requests that wait for a change.

mod log_reader;
mod log_writer;
pub mod stored_classes;

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use anyhow::Result;
use tokio::sync::{mpsc, oneshot};
use tokio::time::timeout;

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::protocol::Refusal;
use podlab_classroom::recovery::Mark;

use super::database::Target;
use super::lock;

pub use log_writer::{LogWriter, commit_at_start, read_or_begin};

/// Why a submission has no result.
pub(super) enum Setback {
    Refused(Refusal),
    /// The state that the submission was based on is gone, or its fate is unknown. The request has
    /// to be handled again from the start.
    Again,
}

impl From<Refusal> for Setback {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

enum Work {
    /// With the state in which its seat numbers were looked up.
    Event(Box<Event>, Option<Mark>),
    /// Only waits until the log has been read.
    Read,
}

type Outcome = Result<(), Setback>;
type Submission = (Work, oneshot::Sender<Outcome>);
/// A long poll: its condition, and the sender whose drop wakes it.
type Waiter = (Box<dyn Fn(&Class) -> bool + Send>, oneshot::Sender<()>);

/// The class in memory, and the way to the [`LogWriter`] that changes it.
pub struct Replica {
    name: String,
    class: Mutex<Class>,
    waiters: Mutex<Vec<Waiter>>,
    submissions: mpsc::Sender<Submission>,
}

pub(super) fn unavailable() -> Refusal {
    Refusal::new(503, "The server cannot reach its database.")
}

impl Replica {
    /// Reads the class of that name, or begins it as `new`. Lessons of `new` that the stored class
    /// lacks are added to it, and edited ones replace those of their names.
    ///
    /// # Errors
    /// When the database cannot be used.
    pub async fn open(
        location: impl Into<Target>,
        name: &str,
        new: Class,
    ) -> Result<(Arc<Self>, LogWriter)> {
        let mut lessons = new.lessons.clone();
        let (replica, mut writer) = read_or_begin(location.into(), name, new, |_| Ok(())).await?;

        lessons.retain(|lesson| !replica.class().gives(lesson));
        let events = Vec::from_iter(lessons.into_iter().map(Event::Lesson));
        commit_at_start(&mut writer, &events).await?;
        Ok((replica, writer))
    }

    /// The name of the class in the database.
    pub(super) fn name(&self) -> &str {
        &self.name
    }

    pub fn class(&self) -> MutexGuard<'_, Class> {
        lock(&self.class)
    }

    /// The class, unless it has lost the state in which a request began: a seat's number may be
    /// somebody else's then.
    pub(super) fn class_after(&self, mark: Mark) -> Result<MutexGuard<'_, Class>, Setback> {
        let class = self.class();
        if class.has_passed(mark) { Ok(class) } else { Err(Setback::Again) }
    }

    /// Returns once the event is committed and applied. It is committed only to a history that has
    /// the state `mark`.
    pub(super) async fn commit(&self, event: Event, mark: Mark) -> Outcome {
        self.submit(Work::Event(Box::new(event), Some(mark))).await
    }

    /// Commits an event that names no seat by its number, and so fits any history.
    pub(super) async fn repair(&self, event: Event) -> Outcome {
        self.submit(Work::Event(Box::new(event), None)).await
    }

    /// Returns once everything that other servers have acknowledged is applied.
    pub(super) async fn catch_up(&self) -> Result<(), Refusal> {
        // The first try may only find that the connection is broken.
        let outcome = match self.submit(Work::Read).await {
            Err(Setback::Again) => self.submit(Work::Read).await,
            outcome => outcome,
        };
        outcome.map_err(|_| unavailable())
    }

    async fn submit(&self, work: Work) -> Outcome {
        let (sender, receiver) = oneshot::channel();
        self.submissions.send((work, sender)).await.map_err(|_| unavailable())?;
        receiver.await.map_err(|_| unavailable())?
    }

    /// Returns when `until` holds, or after `limit`.
    pub(super) async fn wait(
        &self,
        limit: Duration,
        until: impl Fn(&Class) -> bool + Send + 'static,
    ) {
        let (sender, receiver) = oneshot::channel();
        {
            // The class stays locked until the waiter is listed, so that no change is missed.
            let class = self.class();
            if until(&class) {
                return;
            }
            lock(&self.waiters).push((Box::new(until), sender));
        }
        drop(timeout(limit, receiver).await);
    }
}
