//! Grades by replay, as attempts come in: for the teacher's results, and before a seat gets the
//! texts that it claims to have earned.

use std::future::ready;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::{StreamExt, stream};
use podlab_engine::SortedSet;
use podlab_wire::http_server;
use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};

use podlab_classroom::class::{Class, SeatAttempt};
use podlab_classroom::event::Event;
use podlab_classroom::graded::{Graded, Lag};
use podlab_classroom::protocol::{AttemptId, SeatId};
use podlab_classroom::recovery::Mark;
use podlab_scenario::Language;
use podlab_session::grade::Grade;

use super::report::Report;
use super::secret::random_number;
use super::server::Server;
use super::{lock, now};

/// Grades the text of an attempt with this file name. It returns in bounded time, whatever the
/// text.
pub type Grader = fn(&str, &str, Language) -> Grade;

const SWEEP_INTERVAL: Duration = Duration::from_secs(1);
/// New inputs are graded when the seat has sent nothing for this long.
const QUIET_SECONDS: u64 = 3;
/// An attempt is not graded again sooner, unless its seat or the teacher waits for that.
const REGRADE_SECONDS: u64 = 30;
/// A report waits for this many replays at most, and for this long; it says which grades it lacks.
const AWAITED_REPLAYS_MAX: usize = 10;
const REPORT_WAIT_MAX: Duration = Duration::from_secs(2);

/// The replays that run on this server.
pub(super) struct Replays {
    cores: usize,
    /// One more than there are cores, so that a seat that waits for a text need not wait for the
    /// grading in the background. A seat has one replay at a time, so it cannot hold up the others.
    permits: Semaphore,
    busy_seats: Mutex<SortedSet<SeatId>>,
    started_at: u64,
}

/// The result of a replay, on its way to the log.
struct Replayed {
    id: AttemptId,
    /// The state of the class that the attempt was taken from.
    mark: Mark,
    graded: Graded,
}

impl Default for Replays {
    fn default() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let permits = Semaphore::new(cores + 1);
        Self { cores, permits, busy_seats: Mutex::default(), started_at: now() }
    }
}

/// The names sort as the seats do.
#[must_use]
pub fn file_name(id: AttemptId) -> String {
    format!("seat-{:05}-{:02}.jsonl", id.seat, id.number + 1)
}

pub(super) fn id_of_file(name: &str) -> Option<AttemptId> {
    let (seat, number) = name.strip_circumfix("seat-", ".jsonl")?.split_once('-')?;
    Some(AttemptId {
        seat: seat.parse().ok()?,
        number: number.parse::<usize>().ok()?.checked_sub(1)?,
    })
}

impl Server {
    /// A replay that has failed gets one more try after each start of a server.
    fn lag(&self, attempt: &SeatAttempt) -> Lag {
        let is_unfit = attempt.graded().is_some_and(|graded| {
            graded.at < self.replays.started_at
                && (graded.grade.error.is_some() || graded.language != self.options.language.tag())
        });
        if is_unfit { Lag::Inputs } else { attempt.lag() }
    }

    fn attempts_where(&self, holds: impl Fn(&SeatAttempt) -> bool) -> Vec<AttemptId> {
        let class = self.replica.class();
        let ids = class.attempt_ids();
        ids.filter(|id| class.attempt(*id).is_some_and(&holds)).collect()
    }

    /// Keeps the grades up to date for ever. It replays an attempt on each core; meanwhile the
    /// earlier grades are committed.
    pub(super) async fn grade_in_background(self: Arc<Self>) {
        loop {
            sleep(SWEEP_INTERVAL).await;
            let mut due = self.attempts_where(|attempt| self.is_due(attempt, now()));

            // Several servers seldom replay the same attempt if each begins somewhere else.
            let first = random_number() as usize % due.len().max(1);
            due.rotate_left(first);
            let replays = stream::iter(due).map(|id| self.replay(id));
            let replays = replays.buffer_unordered(self.replays.cores).filter_map(ready);
            replays.for_each_concurrent(None, |replayed| self.keep(replayed)).await;
        }
    }

    fn is_due(&self, attempt: &SeatAttempt, now: u64) -> bool {
        let silence = now.saturating_sub(attempt.written_at());
        let age = attempt.graded().map_or(u64::MAX, |graded| now.saturating_sub(graded.at));
        match self.lag(attempt) {
            Lag::None => false,
            // The clock of an open app never stops.
            Lag::Time => silence >= REGRADE_SECONDS,
            Lag::Inputs => silence >= QUIET_SECONDS && age >= REGRADE_SECONDS,
        }
    }

    /// The results as far as they are known. In a small class that is all of them.
    pub(super) async fn report(self: &Arc<Self>) -> Report {
        let behind = self.attempts_where(|attempt| self.lag(attempt) == Lag::Inputs);
        if (1..=AWAITED_REPLAYS_MAX).contains(&behind.len()) {
            // In a task of its own, so that no replay is given up when the time is over.
            let server = Arc::clone(self);
            let replays = tokio::spawn(async move { server.grades(behind).await });
            drop(timeout(REPORT_WAIT_MAX, replays).await);
        }

        Report::of_class(&self.replica.class(), self.replica.name(), self.options.language, now())
    }

    /// The grades as they are kept, however far the seats have moved on.
    pub(super) fn kept_grades(&self) -> Vec<Grade> {
        let class = self.replica.class();
        class.attempt_ids().filter_map(|id| kept_grade(&class, id)).collect()
    }

    /// Waits for every replay that is due.
    pub(super) async fn all_grades(&self) -> Vec<Grade> {
        let ids = self.replica.class().attempt_ids().collect();
        self.grades(ids).await
    }

    async fn grades(&self, ids: Vec<AttemptId>) -> Vec<Grade> {
        let grades: Vec<Option<Grade>> = stream::iter(ids)
            .map(|id| self.grade(id))
            .buffered(self.replays.cores + 1)
            .collect()
            .await;
        grades.into_iter().flatten().collect()
    }

    /// The present grade of an attempt. `None` if the seat was removed.
    async fn grade(&self, id: AttemptId) -> Option<Grade> {
        let Some(replayed) = self.replay(id).await else {
            return kept_grade(&self.replica.class(), id);
        };

        // A grade that cannot be kept is still true.
        let grade = named(&self.replica.class(), id, &replayed.graded.grade);
        self.keep(replayed).await;
        grade
    }

    /// `None` if the grade is up to date, or the seat was removed.
    async fn replay(&self, id: AttemptId) -> Option<Replayed> {
        let is_behind = |attempt: &&SeatAttempt| self.lag(attempt) != Lag::None;
        self.replica.class().attempt(id).filter(is_behind)?;

        let _permit = self.replays.permits.acquire().await.expect("it is never closed");
        let (mark, basis, text) = {
            let class = self.replica.class();
            // Another replay may have ended during the wait.
            (class.mark(), class.attempt(id).filter(is_behind)?.basis(), class.attempt_text(id)?)
        };

        let grader = self.options.grader;
        let language = self.options.language;
        let replay = tokio::task::spawn_blocking(move || grader(&file_name(id), &text, language));
        let grade =
            Arc::new(Grade { person: String::new(), file: String::new(), ..replay.await.ok()? });
        let graded = Graded { basis, at: now(), language: language.tag().to_owned(), grade };
        Some(Replayed { id, mark, graded })
    }

    /// If the database fails, the attempt is replayed again later.
    async fn keep(&self, Replayed { id, mark, graded }: Replayed) {
        // A removed seat must leave nothing in the log.
        if self.replica.class().attempt(id).is_some() {
            drop(self.replica.commit(Event::Graded(id, Box::new(graded)), mark).await);
        }
    }

    /// If the seat claims texts that it has not got, replays its attempt at once, which discloses
    /// what it has really earned.
    pub(super) fn check_claims(self: &Arc<Self>, id: AttemptId) {
        if !self.has_unchecked_claim(id) || !lock(&self.replays.busy_seats).insert(id.seat) {
            return;
        }

        let server = Arc::clone(self);
        http_server::spawn(Box::pin(async move {
            // The seat may upload more while a replay runs.
            while server.grade(id).await.is_some() && server.has_unchecked_claim(id) {
                sleep(SWEEP_INTERVAL).await;
            }
            lock(&server.replays.busy_seats).remove(&id.seat);
        }));
    }

    /// A claim that a replay did not confirm is tried again only when more has changed than the
    /// time.
    fn has_unchecked_claim(&self, id: AttemptId) -> bool {
        let class = self.replica.class();
        class.attempt(id).is_some_and(|it| it.awaits_replay() && self.lag(it) == Lag::Inputs)
    }
}

fn kept_grade(class: &Class, id: AttemptId) -> Option<Grade> {
    named(class, id, &class.attempt(id)?.graded()?.grade)
}

/// The grade with its person and its file.
fn named(class: &Class, id: AttemptId, grade: &Grade) -> Option<Grade> {
    let person = class.seats.get(&id.seat)?.name.clone();
    Some(Grade { person, file: file_name(id), ..grade.clone() })
}
