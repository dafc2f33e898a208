//! Grades by replay: for the teacher's results, and before a seat gets the texts that it claims to
//! have earned.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use futures_util::{StreamExt, stream};
use podlab_engine::{SortedMap, SortedSet};
use podlab_wire::http_server;
use tokio::sync::Semaphore;

use podlab_classroom::event::Event;
use podlab_classroom::protocol::{AttemptId, SeatId, Status};
use podlab_classroom::recovery::Mark;
use podlab_classroom::transcript::Position;
use podlab_scenario::Language;
use podlab_session::grade::Grade;

use super::lock;
use super::server::Server;

/// Grades the text of an attempt with this file name. It returns in bounded time, whatever the
/// text.
pub type Grader = fn(&str, &str, Language) -> Grade;

/// A seat has one replay at a time, so it cannot hold up the others.
const REPLAYS_MAX: usize = 2;

/// The replays that run on this server, and the results of earlier ones.
pub(super) struct Replays {
    permits: Semaphore,
    grades: Mutex<SortedMap<AttemptId, Graded>>,
    busy_seats: Mutex<SortedSet<SeatId>>,
    /// A claim that a replay did not confirm is tried again only when more has changed than the
    /// time.
    checked: Mutex<SortedMap<AttemptId, Claim>>,
}

/// A cached grade. After a loss in the database, the same number and revision may be another
/// seat's; hence the mark.
struct Graded {
    mark: Mark,
    revision: u64,
    grade: Grade,
}

/// What a seat says that it has reached, and with which inputs.
struct Claim {
    mark: Mark,
    position: Position,
    status: Status,
}

impl Default for Replays {
    fn default() -> Self {
        let permits = Semaphore::new(REPLAYS_MAX);
        Self {
            permits,
            grades: Mutex::default(),
            busy_seats: Mutex::default(),
            checked: Mutex::default(),
        }
    }
}

/// The names sort as the seats do.
#[must_use]
pub fn file_name(id: AttemptId) -> String {
    format!("seat-{:05}-{:02}.jsonl", id.seat, id.number + 1)
}

pub(super) fn id_of_file(name: &str) -> Option<AttemptId> {
    let (seat, number) = name.strip_prefix("seat-")?.strip_suffix(".jsonl")?.split_once('-')?;
    Some(AttemptId {
        seat: seat.parse().ok()?,
        number: number.parse::<usize>().ok()?.checked_sub(1)?,
    })
}

impl Server {
    pub(super) async fn all_grades(&self) -> Vec<Grade> {
        let ids: Vec<AttemptId> = self.replica.class().attempt_ids().collect();
        let grades: Vec<Option<Grade>> =
            stream::iter(ids).map(|id| self.grade(id)).buffered(REPLAYS_MAX).collect().await;
        grades.into_iter().flatten().collect()
    }

    /// `None` if the seat was removed.
    async fn grade(&self, id: AttemptId) -> Option<Grade> {
        let _permit = self.replays.permits.acquire().await.expect("it is never closed");
        let (mark, revision, text) = {
            let class = self.replica.class();
            let revision = class.attempt(id)?.transcript.revision;
            if let Some(graded) = lock(&self.replays.grades).get(&id)
                && graded.revision == revision
                && class.has_passed(graded.mark)
            {
                return Some(graded.grade.clone());
            }
            (class.mark(), revision, class.attempt_text(id)?)
        };

        let grader = self.options.grader;
        let language = self.options.language;
        let grade = tokio::task::spawn_blocking(move || grader(&file_name(id), &text, language))
            .await
            .ok()?;
        lock(&self.replays.grades).insert(id, Graded { mark, revision, grade: grade.clone() });
        Some(grade)
    }

    /// If the seat claims texts that it has not got, replays its attempt in the background and
    /// discloses what it has really earned.
    pub(super) fn check_claims(self: &Arc<Self>, id: AttemptId) {
        if self.unchecked_claim(id).is_none() || !lock(&self.replays.busy_seats).insert(id.seat) {
            return;
        }

        let server = Arc::clone(self);
        http_server::spawn(Box::pin(async move {
            // The seat may upload more while a replay runs.
            while let Some(claim) = server.unchecked_claim(id)
                && server.disclose_earned(id, claim.mark).await.is_some()
            {
                lock(&server.replays.checked).insert(id, claim);
            }
            lock(&server.replays.busy_seats).remove(&id.seat);
        }));
    }

    fn unchecked_claim(&self, id: AttemptId) -> Option<Claim> {
        let class = self.replica.class();
        let attempt = class.attempt(id).filter(|attempt| attempt.awaits_replay())?;
        let claim = Claim {
            mark: class.mark(),
            position: attempt.transcript.position(),
            status: attempt.status.clone(),
        };

        let is_checked = lock(&self.replays.checked).get(&id).is_some_and(|checked| {
            checked.position == claim.position
                && checked.status == claim.status
                && class.has_passed(checked.mark)
        });
        (!is_checked).then_some(claim)
    }

    /// `None` if the seat is gone or the result could not be committed.
    async fn disclose_earned(&self, id: AttemptId, mark: Mark) -> Option<()> {
        let grade = self.grade(id).await?;
        let mut mistakes = BTreeSet::new();
        {
            let class = self.replica.class();
            let wrong = &class.lessons[class.attempt(id)?.lesson].scenario.spec().wrong;
            for name in grade.goals.iter().flat_map(|goal| &goal.wrong_answers) {
                mistakes.extend(wrong.iter().position(|wrong| wrong.name == *name));
            }
        }

        self.replica
            .commit(Event::Replayed { id, is_finished: grade.finished, mistakes }, mark)
            .await
            .ok()
    }
}
