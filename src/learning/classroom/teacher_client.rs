//! The teacher's end of the connection: the list of seats, the watched attempt, and the orders on
//! their way.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_scenario::course::Course;
use podlab_scenario::{Scenario, load_stored};

use super::answers::{Dispatch, Effect};
use super::attempt_copy::AttemptCopy;
use super::blackboard::{BlackboardCopy, Post};
use super::class::AWAY_SECONDS;
use super::connection::{Channel, Connection, Outcome, Problem, Transport};
use super::failures::{FailureOrder, Intervention};
use super::guests::{Enrolled, Merge};
use super::programme::{Pace, ProgrammeView};
use super::protocol::{
    ClassState, ClientId, Order, PODLAB_VERSION, SeatId, SeatRow, SharedScreen, TEACHER_PATH,
    TeacherAction, TeacherPlea, TeacherRequest, TeacherView,
};
use super::recovery::{SentLesson, Stamp};
use super::scoreboard::Scoreboard;
use super::sitting::{Deadline, Grant};
use super::standing::Standing;
use super::trial::StartTrialProcess;

/// A seat is stuck when it has made no progress for this long, and for [`STUCK_SECONDS_BEHIND`]
/// longer than the median of the class.
const STUCK_SECONDS_MIN: u64 = 180;
/// A difference stays the same while everybody waits, so the mark stays too.
const STUCK_SECONDS_BEHIND: u64 = 90;
/// After this long it is stuck, whatever the others do.
const STUCK_SECONDS_MAX: u64 = 600;
/// Stands for a watched seat that has not come back yet after a loss. Seats are numbered from 1.
const ABSENT_SEAT: SeatId = 0;

/// Queues what the teacher does, and merges the server's answers. It never waits.
pub struct TeacherClient {
    pub(super) connection: Connection,
    id: ClientId,
    version: u64,
    serial: u64,
    /// The first is sent until the server has answered.
    queue: VecDeque<TeacherAction>,
    /// They are sent in the same way, whenever `queue` is empty.
    pleas: VecDeque<TeacherPlea>,
    is_plea_under_way: bool,
    watched: Option<SeatId>,
    /// The orders so far, which may have to be sent again after a loss.
    orders: Vec<SentOrder>,
    last_show: Option<TeacherAction>,
    /// What is to be sent when the seat with this secret has come back.
    held: Vec<(String, Held)>,
    renumbering: Option<BTreeMap<SeatId, SeatId>>,
    start_trial: Option<StartTrialProcess>,
    pages: Option<Pages>,
    pub(super) blackboard: BlackboardCopy,
    pub(super) standings: SortedMap<SeatId, Standing>,
    pub(super) dispatches: SortedMap<SeatId, Dispatch>,
    /// Of the seats that are in an exam.
    pub(super) deadlines: SortedMap<SeatId, Deadline>,
    /// The seats in an exam whose replay has failed.
    pub(super) unknown_progress: SortedSet<SeatId>,
    pub(super) enrolled: Enrolled,
    pub(super) scoreboard: Option<Scoreboard>,
    pub class: ClassState,
    pub programme: ProgrammeView,
    pub lessons: Vec<Arc<Scenario>>,
    pub seats: BTreeMap<SeatId, SeatRow>,
    pub attempt: Option<AttemptCopy>,
}

/// The secret addresses of a class's other pages, below its own.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Pages {
    pub projector: String,
    pub cards: String,
    pub results: String,
}

impl Pages {
    #[must_use]
    pub fn of(client: &TeacherClient) -> Option<&Self> {
        client.pages.as_ref()
    }

    pub fn stamp(self, stamp: &mut Stamp) {
        stamp.pages = Some(self);
    }
}

struct SentOrder {
    serial: u64,
    /// The seats by their secrets, since their numbers may go to others after a loss.
    secrets: Option<Vec<String>>,
    order: Order,
}

enum Held {
    Order(Order),
    Watch,
}

/// Why a seat stands where it does in the list, the most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    HandUp,
    Stuck,
    Working,
    Away,
    /// The class has ended first.
    Unfinished,
    Finished,
}

impl TeacherClient {
    #[must_use]
    pub fn new(transport: Box<dyn Transport>, id: ClientId, secret: String) -> Self {
        Self {
            connection: Connection::new(transport, TEACHER_PATH, secret),
            id,
            version: 0,
            serial: 0,
            queue: VecDeque::new(),
            pleas: VecDeque::new(),
            is_plea_under_way: false,
            programme: ProgrammeView::default(),
            watched: None,
            orders: Vec::new(),
            last_show: None,
            held: Vec::new(),
            renumbering: None,
            start_trial: None,
            pages: None,
            blackboard: BlackboardCopy::default(),
            standings: SortedMap::new(),
            dispatches: SortedMap::new(),
            deadlines: SortedMap::new(),
            unknown_progress: SortedSet::new(),
            enrolled: Enrolled::new(),
            scoreboard: None,
            class: ClassState::default(),
            lessons: Vec::new(),
            seats: BTreeMap::new(),
            attempt: None,
        }
    }

    /// Replays the inputs of seats in another process first.
    #[must_use]
    pub fn with_trials(mut self, start: StartTrialProcess) -> Self {
        self.start_trial = Some(start);
        self
    }

    /// Says once that the class's database has fallen back to an older copy: the new numbers of the
    /// seats that it still has.
    pub fn take_renumbering(&mut self) -> Option<BTreeMap<SeatId, SeatId>> {
        self.renumbering.take()
    }

    #[must_use]
    pub fn problem(&self) -> Option<Problem> {
        self.connection.problem()
    }

    #[must_use]
    pub fn watched(&self) -> Option<SeatId> {
        self.watched
    }

    pub fn order(&mut self, seats: Option<Vec<SeatId>>, order: Order) {
        // The order may end the teacher's turn at a seat, so the inputs go first.
        self.queue_upload();
        self.serial += 1;

        let secrets = seats.as_ref().map(|ids| {
            ids.iter().filter_map(|id| Some(self.seats.get(id)?.secret.clone())).collect()
        });
        self.orders.push(SentOrder { serial: self.serial, secrets, order: order.clone() });

        self.queue.push_back(TeacherAction::Order { serial: self.serial, seats, order });
    }

    /// Also gives back a seat that was taken over.
    pub fn watch(&mut self, seat: Option<SeatId>) {
        self.queue_upload();
        self.held.retain(|(_, held)| !matches!(held, Held::Watch));
        self.watched = seat;
        self.attempt = None;
        self.queue.push_back(TeacherAction::Watch(seat));
    }

    pub fn show(&mut self, screen: Option<SharedScreen>) {
        // Only the latest screen matters, but the first action may already be in flight.
        if self.queue.len() > 1 {
            self.queue.pop_back_if(|waiting| matches!(waiting, TeacherAction::Show(_)));
        }
        self.last_show = Some(TeacherAction::Show(screen));
        self.queue.extend(self.last_show.clone());
    }

    pub fn end(&mut self) {
        self.queue.push_back(TeacherAction::End);
    }

    pub fn set_pace(&mut self, pace: Pace) {
        self.pleas.push_back(TeacherPlea::Pace(pace));
    }

    /// Lets the seats read the answers of the exam with this name.
    pub fn release_answers(&mut self, exam: String) {
        self.pleas.push_back(TeacherPlea::Release(exam));
    }

    /// Adds a built-in lesson to the programme, and sends it to these seats or to all.
    pub fn add_lesson(&mut self, seats: Option<Vec<SeatId>>, name: String) {
        self.pleas.push_back(TeacherPlea::AddLesson { name, seats });
    }

    /// Gives a guest's work to a person on the roster.
    pub fn merge_seats(&mut self, merge: Merge) {
        self.pleas.push_back(TeacherPlea::Merge(merge));
    }

    /// Asks for the [`Scoreboard`] as it is now.
    pub fn request_scoreboard(&mut self) {
        self.scoreboard = None;
        self.pleas.push_back(TeacherPlea::Scoreboard);
    }

    /// Moves the end of the class later. A class that has ended is open for that long from now.
    pub fn extend_class(&mut self, hours: u32) {
        let from = self.class.ends_at.max(self.class.now);
        self.pleas.push_back(TeacherPlea::ExtendTo(from + 3_600 * u64::from(hours)));
    }

    /// Gives these seats, or all, more time in the exam that they are taking.
    pub fn give_extra_time(&mut self, seats: Option<Vec<SeatId>>, minutes: u32) {
        self.serial += 1;
        self.pleas.push_back(TeacherPlea::Grant(Grant { serial: self.serial, seats, minutes }));
    }

    /// Sends a failure of the lab, or the way to a step, to these seats or to all.
    pub fn intervene(&mut self, seats: Option<Vec<SeatId>>, deed: Intervention) {
        self.serial += 1;
        self.pleas.push_back(TeacherPlea::Failure(FailureOrder {
            serial: self.serial,
            seats,
            deed,
        }));
    }

    /// Changes the blackboard.
    pub fn post(&mut self, post: Post) {
        self.pleas.push_back(TeacherPlea::Post(post));
    }

    fn queue_upload(&mut self) {
        let Some(attempt) = &self.attempt else { return };
        let waiting = self.queue.iter().filter_map(|action| match action {
            TeacherAction::Upload(seat, upload) if *seat == attempt.id.seat => Some(upload),
            _ => None,
        });

        if let Some(upload) = attempt.upload_after(&waiting.collect::<Vec<_>>()) {
            self.queue.push_back(TeacherAction::Upload(attempt.id.seat, upload));
        }
    }

    /// Takes the server's answers; returns whether there was one.
    pub fn receive(&mut self) -> bool {
        let mut has_news = false;
        while let Some((channel, outcome)) = self.connection.receive::<TeacherView>() {
            has_news = true;
            let is_answered = channel == Channel::Action
                && !matches!(outcome, Outcome::Failed | Outcome::FellBack(..));
            let answered = if is_answered { self.acknowledge() } else { None };
            let granted = answered.filter(|_| !matches!(outcome, Outcome::Refused));
            let was_overtaken = matches!(outcome, Outcome::Overtaken);

            match outcome {
                Outcome::View(view, stamp) => {
                    self.take_room(&view, &stamp);
                    self.take_roster_and_programme(stamp);
                    self.merge(view)
                }
                Outcome::FellBack(view, stamp) => {
                    self.take_room(&view, &stamp);
                    self.recover(view, stamp.last_serial);
                    self.take_roster_and_programme(stamp);
                }
                _ => {}
            }
            if let Some(plea) = granted {
                self.follow_up(plea, was_overtaken);
            }
            self.release_held();
        }

        if let (Some(attempt), Some(start)) = (&mut self.attempt, self.start_trial) {
            attempt.require_trial(start);
        }
        has_news
    }

    fn take_room(&mut self, view: &TeacherView, stamp: &Stamp) {
        for (id, _) in &view.seats {
            self.deadlines.remove(id);
            self.standings.remove(id);
            self.dispatches.remove(id);
            self.unknown_progress.remove(id);
        }

        self.deadlines.extend(stamp.deadlines.iter().copied());
        self.standings.extend(stamp.standings.iter().cloned());
        self.dispatches.extend(stamp.dispatches.iter().cloned());
        self.unknown_progress.extend(stamp.unknown_progress.iter().copied());
        self.blackboard.receive(stamp);
        if stamp.pages.is_some() {
            self.pages.clone_from(&stamp.pages);
        }
        if stamp.scoreboard.is_some() {
            self.scoreboard.clone_from(&stamp.scoreboard);
        }
    }

    fn take_roster_and_programme(&mut self, stamp: Stamp) {
        if let Some(enrolled) = stamp.enrolled {
            self.enrolled = enrolled;
        }
        if let Some(programme) = stamp.programme {
            self.programme = programme;
        }
    }

    /// Takes the first action off the queue, now that the server has answered it. Returns the plea
    /// that was sent in its place.
    fn acknowledge(&mut self) -> Option<TeacherPlea> {
        if self.is_plea_under_way {
            return self.pleas.pop_front();
        }

        if let Some(TeacherAction::Order { serial, seats: None, order: Order::Lesson(lesson) }) =
            self.queue.pop_front()
        {
            self.connection.known.sent_lesson = Some(SentLesson { serial, lesson });
        }
        None
    }

    /// Completes a plea whose answer has been merged, or was dropped because it was overtaken.
    fn follow_up(&mut self, plea: TeacherPlea, was_overtaken: bool) {
        match plea {
            TeacherPlea::AddLesson { name, seats } => {
                match self.programme.lessons.iter().find(|lesson| lesson.name == name) {
                    Some(lesson) => self.order(seats, Order::Lesson(lesson.index)),
                    // The answer that had the new programme was dropped. Asking again does no harm.
                    None if was_overtaken => self.add_lesson(seats, name),
                    None => {}
                }
            }
            TeacherPlea::Scoreboard if was_overtaken => self.pleas.push_back(plea),
            _ => {}
        }
    }

    /// Takes the whole view of a class that has lost something, and sends again what it lacks.
    fn recover(&mut self, view: TeacherView, last_serial: u64) {
        let old_seats = std::mem::take(&mut self.seats);
        let unsent = std::mem::take(&mut self.queue);
        let watched = self.watched.take();
        // The numbers in these may be those of other seats now.
        self.pleas.retain(|plea| {
            let is_for_some = matches!(plea, TeacherPlea::AddLesson { seats: Some(_), .. });
            !is_for_some && !matches!(plea, TeacherPlea::Grant(_) | TeacherPlea::Failure(_))
        });
        self.attempt = None;
        self.lessons.clear();
        self.merge(view);

        let mut renumbering = BTreeMap::new();
        for (old, seat) in &old_seats {
            if let Some(new) = self.seat_of(&seat.secret) {
                renumbering.insert(*old, new);
            }
        }
        self.renumbering = Some(renumbering);

        let lost: Vec<SentOrder> =
            self.orders.extract_if(.., |sent| sent.serial > last_serial).collect();
        for SentOrder { serial, secrets, order } in lost {
            let is_unsent = unsent
                .iter()
                .any(|action| matches!(action, TeacherAction::Order { serial: own, .. } if *own == serial));
            // Seats may have carried the other orders out already. Repeating those would inject a
            // fault, rewind or restart a second time.
            let may_repeat = matches!(order, Order::Message(_) | Order::Pause(_) | Order::Remove);
            match secrets {
                _ if !is_unsent && !may_repeat => {}
                None => self.order(None, order),
                Some(secrets) => self
                    .held
                    .extend(secrets.into_iter().map(|secret| (secret, Held::Order(order.clone())))),
            }
        }

        match watched.and_then(|id| old_seats.get(&id)) {
            Some(seat) => self.held.insert(0, (seat.secret.clone(), Held::Watch)),
            None => self.queue.push_back(TeacherAction::Watch(None)),
        }
        self.watched = watched.map(|_| ABSENT_SEAT);
        self.queue.extend(self.last_show.clone());
        // An end that was lost is not repeated, since the seats could not send their inputs again.
        self.queue.extend(unsent.into_iter().filter(|action| matches!(action, TeacherAction::End)));
    }

    /// Sends what has waited for a seat that has now come back.
    fn release_held(&mut self) {
        for (secret, held) in std::mem::take(&mut self.held) {
            match (self.seat_of(&secret), held) {
                (Some(seat), Held::Order(order)) => self.order(Some(vec![seat]), order),
                (Some(seat), Held::Watch) => self.watch(Some(seat)),
                (None, held) => self.held.push((secret, held)),
            }
        }
    }

    fn seat_of(&self, secret: &str) -> Option<SeatId> {
        self.seats.iter().find(|(_, seat)| seat.secret == secret).map(|(id, _)| *id)
    }

    fn merge(&mut self, view: TeacherView) {
        self.version = view.version;
        self.class = view.class;
        // The programme only grows, so the same length means the same lessons.
        if let Some(texts) = view.lessons.filter(|texts| texts.len() != self.lessons.len()) {
            self.lessons = texts
                .iter()
                .map_while(|text| load_stored("lesson.yaml", text).ok().map(Arc::new))
                .collect();
        }

        for (id, row) in view.seats {
            match row {
                Some(row) => self.seats.insert(id, row),
                None => self.seats.remove(&id),
            };
        }

        // The server has taken this app for gone, as when a laptop was closed for a while.
        let is_watching = self.watched.is_some_and(|seat| self.seats.contains_key(&seat));
        if is_watching && view.attempt.is_none() && self.attempt.is_some() {
            self.watch(self.watched);
        }

        if let Some(attempt) = view.attempt.filter(|attempt| Some(attempt.id.seat) == self.watched)
        {
            AttemptCopy::receive(&mut self.attempt, attempt, &[self.id]);
        }
        // The seat has begun another lesson; watching it anew brings that attempt.
        if self.attempt.as_ref().is_some_and(|attempt| !attempt.is_latest) {
            self.watch(self.watched);
        }
    }

    pub fn send(&mut self) {
        if self.queue.is_empty() {
            self.queue_upload();
        }

        let have = self.attempt.as_ref().map(AttemptCopy::cursor);
        let request = TeacherRequest {
            podlab: PODLAB_VERSION.to_owned(),
            client: self.id,
            since: self.connection.since(self.version),
            have,
            known: self.connection.known.clone(),
            action: None,
            plea: None,
        };

        if self.connection.is_free(Channel::Poll) {
            self.connection.send(Channel::Poll, &request);
        }
        if !self.connection.is_free(Channel::Action) {
            return;
        }

        self.is_plea_under_way = self.queue.is_empty();
        if let Some(action) = self.queue.front() {
            self.connection
                .send(Channel::Action, &TeacherRequest { action: Some(action.clone()), ..request });
        } else if let Some(plea) = self.pleas.front() {
            self.connection
                .send(Channel::Action, &TeacherRequest { plea: Some(plea.clone()), ..request });
        }
    }

    /// Whether the seat's `steps_done` means nothing, because the replay of its exam has failed.
    #[must_use]
    pub fn is_progress_unknown(&self, seat: SeatId) -> bool {
        self.unknown_progress.contains(&seat)
    }

    /// For the teacher's list: the time that a seat has left in its exam.
    #[must_use]
    pub fn seconds_left_at(&self, seat: SeatId) -> Option<u64> {
        self.deadlines.get(&seat).map(|deadline| deadline.seconds_left(self.class.now))
    }

    /// `None` for a seat that has not said it.
    #[must_use]
    pub fn standing_at(&self, seat: SeatId) -> Option<&Standing> {
        self.standings.get(&seat)
    }

    /// The roster, as the teacher's app knows it.
    #[must_use]
    pub fn enrolled(&self) -> &Enrolled {
        &self.enrolled
    }

    /// It has the notes for the trainer.
    #[must_use]
    pub fn course(&self) -> Option<&'static Course> {
        self.connection.course.as_ref()?.course()
    }

    /// The seats that the latest order was meant for, each with its answer to that one.
    #[must_use]
    pub fn latest_answers(&self) -> Vec<(SeatId, &Dispatch, Option<Effect>)> {
        let present = || self.dispatches.iter().filter(|(id, _)| self.seats.contains_key(id));
        let version = present().map(|(_, dispatch)| dispatch.version).max();

        let seats = present().filter(|(_, dispatch)| Some(dispatch.version) == version);
        let answered = seats.map(|(id, dispatch)| {
            let answer = self.standing_at(*id).and_then(|standing| standing.answer);
            (
                *id,
                dispatch,
                answer.filter(|it| Some(it.ticket) == dispatch.ticket).map(|it| it.effect),
            )
        });
        answered.collect()
    }

    #[must_use]
    pub fn has_class_ended(&self) -> bool {
        self.class.now >= self.class.ends_at
    }

    #[must_use]
    pub fn seconds_without_progress(&self, seat: &SeatRow) -> u64 {
        self.class.now.min(self.class.ends_at).saturating_sub(seat.progress_at)
    }

    fn is_away(&self, seat: &SeatRow) -> bool {
        self.class.now.saturating_sub(seat.seen_at) > AWAY_SECONDS
    }

    /// The median time without progress of the seats that are working.
    #[must_use]
    pub fn median_seconds(&self) -> u64 {
        let working = self.seats.values().filter(|seat| !seat.is_finished && !self.is_away(seat));
        let mut seconds: Vec<u64> =
            working.map(|seat| self.seconds_without_progress(seat)).collect();
        seconds.stable_sort();
        seconds.get(seconds.len().saturating_sub(1) / 2).copied().unwrap_or(0)
    }

    /// Seats that need help come first: raised hands in the order in which they went up, then by
    /// minutes without progress, to which each hint adds one and each wrong answer two.
    #[must_use]
    pub fn ranking(&self) -> Vec<(SeatId, Need)> {
        let stuck_seconds = (self.median_seconds() + STUCK_SECONDS_BEHIND)
            .clamp(STUCK_SECONDS_MIN, STUCK_SECONDS_MAX);
        let mut ranking: Vec<(SeatId, Need)> =
            self.seats.iter().map(|(id, seat)| (*id, self.need(seat, stuck_seconds))).collect();
        ranking.stable_sort_by_key(|(id, need)| {
            let seat = &self.seats[id];
            let trouble = self.seconds_without_progress(seat)
                + 60 * (seat.hints + 2 * seat.mistakes.len()) as u64;
            (*need, seat.hand_since, Reverse(trouble))
        });
        ranking
    }

    fn need(&self, seat: &SeatRow, stuck_seconds: u64) -> Need {
        if self.has_class_ended() {
            if seat.is_finished { Need::Finished } else { Need::Unfinished }
        } else if seat.hand_since.is_some() {
            Need::HandUp
        } else if seat.is_finished {
            Need::Finished
        } else if self.is_away(seat) {
            Need::Away
        } else if self.seconds_without_progress(seat) >= stuck_seconds {
            Need::Stuck
        } else {
            Need::Working
        }
    }
}
