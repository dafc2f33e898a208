//! The app as the teacher's.

use podlab_classroom::attempt_copy::AttemptCopy;
use podlab_classroom::blackboard::{self, Post};
use podlab_classroom::protocol::{Order, SeatId, SeatRow, SharedScreen};
use podlab_classroom::teacher_client::TeacherClient;
use podlab_engine::{Sort, SortedSet};
use podlab_scenario::catalog;
use podlab_session::Session;

use super::demonstrations::Demonstrations;
use super::situation::Situation;
use crate::locale::Locale;
use crate::state::active_session::ActiveSession;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;

/// Every seat gets every frame of a shared screen.
const FRAME_INTERVAL_MICROS: u64 = 300_000;

pub struct Teacher {
    pub client: TeacherClient,
    pub marked: SortedSet<SeatId>,
    pub sharing: Option<Sharing>,
    pub demonstrations: Demonstrations,
    /// During a presentation: the commands that were last posted.
    pub(super) presented: Option<Vec<String>>,
}

#[derive(Default)]
pub struct Sharing {
    /// The last frame.
    pub drawn: SharedScreen,
    /// Whether the class sees a notice instead, because the screen lists the participants.
    pub is_private: bool,
    sent: SharedScreen,
    unsent_micros: u64,
}

impl Teacher {
    pub(super) fn new(client: TeacherClient) -> Self {
        let demonstrations = Demonstrations::default();
        Self { client, marked: SortedSet::new(), sharing: None, demonstrations, presented: None }
    }

    pub fn watched(&self) -> Option<&SeatRow> {
        self.client.seats.get(&self.client.watched()?)
    }

    /// Whether the list of seats is shown while no session is. It is not before the server has
    /// answered, nor while a seat opens.
    pub fn shows_list(&self) -> bool {
        let is_damaged = self.client.attempt.as_ref().is_some_and(AttemptCopy::is_damaged);
        !self.client.lessons.is_empty() && (self.watched().is_none() || is_damaged)
    }

    pub fn is_guest(&self, seat: &SeatRow) -> bool {
        let enrolled = self.client.enrolled();
        !enrolled.is_empty() && !enrolled.contains_key(&seat.secret)
    }

    pub fn has_taken_over(&self) -> bool {
        self.client.attempt.as_ref().is_some_and(|attempt| attempt.is_playing())
    }

    /// The seats that orders go to: the open one, or else the marked ones. `None` is the whole
    /// class.
    pub fn targets(&self) -> Option<Vec<SeatId>> {
        match self.client.watched() {
            Some(seat) => Some(vec![seat]),
            None if self.marked.is_empty() => None,
            None => Some(self.marked.iter().copied().collect()),
        }
    }

    /// The rows of the seats that orders go to.
    pub fn target_rows(&self) -> Vec<&SeatRow> {
        match self.targets() {
            Some(seats) => seats.iter().filter_map(|id| self.client.seats.get(id)).collect(),
            None => self.client.seats.values().collect(),
        }
    }

    pub fn first_target(&self) -> Option<&SeatRow> {
        self.client.seats.get(self.targets()?.first()?)
    }

    pub fn targets_text(&self, locale: &Locale) -> String {
        match (self.targets().map(|seats| seats.len()), self.first_target()) {
            (None, _) => locale.text("class-everybody"),
            (Some(1), Some(seat)) => seat.name.clone(),
            (Some(count), _) => locale.with("class-marked", &[("count", count.into())]),
        }
    }

    pub fn are_targets_paused(&self) -> bool {
        self.first_target().map_or(self.client.class.is_paused, |seat| seat.is_paused)
    }

    /// Sends an order to the open seat, or else to the marked ones, or else to all.
    pub fn order(&mut self, order: Order) {
        // The shared screen would cover the lesson.
        if matches!(order, Order::Lesson(_)) {
            self.stop_sharing();
        }
        self.client.order(self.targets(), order);
    }

    /// Adds the challenge to the programme, and sends it as [`Self::order`] sends a lesson.
    pub fn send_challenge(&mut self) {
        self.stop_sharing();
        let seats = self.targets();
        self.client.add_lesson(seats, catalog::HARDEN.to_owned());
    }

    pub fn watch(&mut self, seat: SeatId) {
        self.client.watch(Some(seat));
        // Opening a seat answers its raised hand.
        self.client.order(Some(vec![seat]), Order::LowerHand);
    }

    pub fn toggle_mark(&mut self, seat: SeatId) {
        if !self.marked.remove(&seat) {
            self.marked.insert(seat);
        }
    }

    /// It lasts until the session is left. The room reads along, so orders go to nobody by name.
    pub fn begin_presenting(&mut self) {
        self.marked = SortedSet::new();
        self.presented = Some(Vec::new());
    }

    /// The names of the lessons whose demonstrations can go on, the latest first.
    pub fn demonstrated(&self) -> Vec<String> {
        self.demonstrations.lessons(&self.client.class.code)
    }

    pub fn is_presenting(&self) -> bool {
        self.presented.is_some()
    }

    pub(super) fn post_commands(&mut self, active: &ActiveSession) {
        // While a demonstration is replayed, the session is still the one before it.
        let is_open = self.demonstrations.is_open();
        let Some(posted) = self.presented.as_mut().filter(|_| is_open) else { return };
        let mut all = Vec::from_iter(active.commands());
        all.stable_sort_by_key(|command| command.started_at);

        let mut lines = Vec::from_iter(all.iter().rev().map(|command| command.line.trim()));
        lines.retain(|line| !line.is_empty());
        lines.dedup();
        let commands = blackboard::fitting(&lines);
        if commands != *posted {
            posted.clone_from(&commands);
            self.client.post(Post::Commands(commands));
        }
    }

    pub fn is_screen_shared(&self) -> bool {
        self.sharing.is_some() || self.client.class.is_screen_shared
    }

    pub(super) fn stop_sharing(&mut self) {
        if self.sharing.take().is_some() {
            self.client.show(None);
        }
    }

    pub fn toggle_sharing(&mut self) {
        // The class may also show a screen that another client of the teacher has shared.
        if self.sharing.take().is_some() || self.client.class.is_screen_shared {
            self.client.show(None);
        } else {
            self.sharing = Some(Sharing::default());
        }
    }

    /// After a loss in the class's database, the number of a marked seat may be somebody else's.
    /// Returns whether that has happened.
    pub fn follow_renumbering(&mut self) -> bool {
        let Some(numbers) = self.client.take_renumbering() else { return false };
        self.marked = self.marked.iter().filter_map(|seat| numbers.get(seat).copied()).collect();
        true
    }

    pub(super) fn sync(&mut self, wall_micros: u64) {
        self.marked.retain(|seat| self.client.seats.contains_key(seat));
        if let Some(sharing) = &mut self.sharing {
            sharing.unsent_micros += wall_micros;
            if sharing.unsent_micros >= FRAME_INTERVAL_MICROS && sharing.drawn != sharing.sent {
                sharing.sent = sharing.drawn.clone();
                sharing.unsent_micros = 0;
                self.client.show(Some(sharing.drawn.clone()));
            }
        }

        self.client.send();
    }

    /// The index of the lesson of the seats that orders go to.
    pub(crate) fn present_lesson(&self) -> usize {
        self.first_target().map_or(self.client.class.lesson, |seat| seat.lesson)
    }

    /// That lesson, if it has questions and is no exam.
    pub(crate) fn lesson_with_questions(&self) -> Option<(usize, &podlab_scenario::Scenario)> {
        let index = self.present_lesson();
        let lesson = self.client.lessons.get(index)?;
        let has_questions = lesson.spec().steps.iter().any(|step| step.predict.is_some());
        (has_questions && lesson.spec().assessment.is_none()).then_some((index, &**lesson))
    }

    /// The step that half of the seats in this lesson have come to, from 0.
    pub(crate) fn median_step(&self, lesson: usize) -> Option<usize> {
        let seats = self.client.seats.iter().filter(|(_, seat)| seat.lesson == lesson);
        let mut steps = Vec::from_iter(seats.map(|(id, _)| self.step_at(*id)));
        steps.stable_sort();
        steps.get(steps.len() / 2).copied()
    }

    /// How far a seat is. A step of a timeline is not over until its result has been seen.
    pub(crate) fn step_at(&self, id: SeatId) -> usize {
        let seat = &self.client.seats[&id];
        let lesson = self.client.lessons.get(seat.lesson);
        let is_timed = lesson.is_some_and(|lesson| lesson.spec().is_narrated());
        let standing = self.client.standing_at(id).filter(|_| is_timed && !seat.is_finished);
        standing.map_or(seat.steps_done, |standing| standing.step)
    }

    /// While the presented step has an open question: how many participants have answered it.
    pub(super) fn votes(&self, locale: &Locale, session: &Session) -> Option<String> {
        let lesson = session.lesson();
        lesson.shown_question().filter(|_| self.is_presenting())?;

        let mut voters = Situation::of_all(self);
        voters.retain(|it| it.lesson.is_some_and(|own| own.name() == session.scenario().name()));
        let count = voters.iter().filter(|voter| voter.has_answered(lesson.shown())).count();
        let values = [("count", count.into()), ("all", voters.len().into())];
        (!voters.is_empty()).then(|| locale.with("class-votes", &values))
    }

    pub(super) fn status(&self, locale: &Locale, is_on_own_copy: bool) -> (String, Meaning) {
        let class = &self.client.class;
        let hands = self.client.seats.values().filter(|seat| seat.hand_since.is_some()).count();
        let (id, meaning) = match self.watched() {
            _ if class.code.is_empty() => ("class-connecting", Meaning::Muted),
            _ if self.sharing.as_ref().is_some_and(|sharing| sharing.is_private) => {
                ("class-sharing-private", Meaning::Warning)
            }
            _ if self.sharing.is_some() => ("class-sharing", Meaning::Warning),
            Some(_) if self.client.attempt.as_ref().is_some_and(AttemptCopy::is_damaged) => {
                ("class-not-replayed", Meaning::Bad)
            }
            Some(_) if self.has_taken_over() => ("class-taken", Meaning::Warning),
            Some(_) if is_on_own_copy => ("class-own-copy", Meaning::Busy),
            Some(_) => ("class-live", Meaning::Accent),
            None if self.client.has_class_ended() => ("class-ended", Meaning::Warning),
            None if self.is_presenting() && !class.is_paused => {
                ("class-presenting", Meaning::Accent)
            }
            None if class.is_paused => ("class-paused", Meaning::Warning),
            None => ("class-orders-to", if hands > 0 { Meaning::Busy } else { Meaning::Muted }),
        };

        let values = [("name", self.targets_text(locale).into()), ("hands", hands.into())];
        (locale.with(id, &values), meaning)
    }
}
