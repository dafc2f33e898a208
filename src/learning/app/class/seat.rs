//! The app as a seat.

use podlab_classroom::countdown::Countdown;
use podlab_classroom::programme::{ListedLesson, Pace};
use podlab_classroom::protocol::{SharedScreen, grouped};
use podlab_classroom::seat_client::SeatClient;
use podlab_engine::SimDuration;
use podlab_session::Session;
use podlab_session::attempt::TypingAlong;

use crate::locale::Locale;
use crate::secrets;
use crate::symbols::Meaning;

/// Keeps the text of a saved seat on the device; an error is a message for the user.
pub type SaveSeat = Box<dyn FnMut(&str) -> Result<(), String>>;

pub struct Seat {
    pub client: SeatClient,
    /// Whether the learner has put the teacher's screen away, until it is shared the next time.
    pub hides_screen: bool,
    /// The teacher's commands, with the names of this seat's Pods.
    pub typing_along: TypingAlong,
    save: SaveSeat,
    save_error: Option<String>,
    /// The version of the last message that the learner has dismissed.
    read_message: u64,
    /// Whether the teacher had paused the seat at the last sync.
    is_paused: bool,
}

impl Seat {
    pub(super) fn new(client: SeatClient, save: SaveSeat) -> Self {
        Self {
            client,
            save,
            hides_screen: false,
            typing_along: TypingAlong::default(),
            save_error: None,
            read_message: 0,
            is_paused: false,
        }
    }

    /// The sentence with the code by which the learner returns to this seat.
    pub fn code_text(&self, locale: &Locale) -> String {
        locale.with("class-seat-code", &[("code", grouped(self.client.secret()).into())])
    }

    pub fn has_unsent_inputs(&self) -> bool {
        !self.client.state.has_ended
            && self.client.attempt.as_ref().is_some_and(|attempt| !attempt.is_handed_in())
    }

    pub fn is_at_own_pace(&self) -> bool {
        self.client.programme.pace == Pace::Own
    }

    /// At its own pace, but not while the clock of an assessment runs.
    pub fn may_choose_lesson(&self, session: Option<&Session>) -> bool {
        self.is_at_own_pace()
            && session.is_some_and(|session| secrets::running_assessment(session).is_none())
    }

    /// Only at its own pace does a seat know the programme.
    pub fn next_lesson(&self, session: &Session) -> Option<&ListedLesson> {
        self.client.programme.next_after(session.scenario().name())
    }

    /// Takes the teacher's last message out of the bar.
    pub fn dismiss_message(&mut self) {
        self.read_message = self.client.state.message.as_ref().map_or(0, |(version, _)| *version);
    }

    pub fn shared_screen(&self) -> Option<&SharedScreen> {
        self.client.state.screen.as_ref().filter(|_| !self.hides_screen)
    }

    pub(super) fn sync(&mut self, session: Option<&mut Session>, has_changed: bool) {
        self.hides_screen &= self.client.state.screen.is_some();
        let is_playing = self.client.attempt.as_ref().is_some_and(|attempt| attempt.is_playing());
        if let Some(session) = session.filter(|_| is_playing) {
            let is_paused = self.client.state.is_paused || self.shared_screen().is_some();
            // Only a pause of the teacher is lifted; the learner's own stays.
            let was_paused = std::mem::replace(&mut self.is_paused, is_paused);
            match (was_paused, is_paused) {
                (_, true) => session.pace_mut().pause(),
                (true, false) => session.pace_mut().resume(),
                (false, false) => {}
            }
            if has_changed {
                self.save_error = (self.save)(&self.client.saved_text()).err();
            }
        }

        self.client.send();
    }

    pub(super) fn status(
        &self,
        locale: &Locale,
        session: Option<&Session>,
        is_following: bool,
    ) -> Vec<(String, Meaning)> {
        let state = &self.client.state;
        let is_handed_in = self
            .client
            .attempt
            .as_ref()
            .is_some_and(|attempt| attempt.is_finished() && attempt.is_handed_in());

        let has_next = session.is_some_and(|session| self.next_lesson(session).is_some());

        let countdown = Countdown::of(&self.client);
        let extra_minutes = countdown.map_or(0, |it| it.extra_seconds.div_ceil(60));
        let is_time_up = countdown.is_some_and(|it| it.left == SimDuration::ZERO);

        // The first case that applies wins.
        let (id, meaning) = match () {
            () if state.name.is_empty() => ("class-connecting", Meaning::Muted),
            () if state.has_ended => ("class-seat-ended", Meaning::Warning),
            () if self.shared_screen().is_some() => ("class-seat-look", Meaning::Accent),
            () if state.is_taken_over => ("class-seat-taken", Meaning::Warning),
            () if is_following => ("class-seat-elsewhere", Meaning::Warning),
            () if state.is_paused => ("class-seat-paused", Meaning::Warning),
            () if state.is_hand_up => ("class-seat-hand", Meaning::Busy),
            () if state.is_watched => ("class-seat-watched", Meaning::Accent),
            () if is_time_up => ("class-seat-time-up", Meaning::Warning),
            () if is_handed_in && has_next => ("class-seat-go-on", Meaning::Good),
            () if is_handed_in && self.is_at_own_pace() => ("class-seat-all-done", Meaning::Good),
            () if is_handed_in => ("class-seat-handed-in", Meaning::Good),
            () if extra_minutes > 0 => ("class-seat-extra-time", Meaning::Accent),
            () if self.client.is_guest() => ("class-seat-guest", Meaning::Accent),
            () => ("class-seat", Meaning::Muted),
        };

        let mut lines = Vec::new();
        if let Some((version, text)) = &state.message
            && *version != self.read_message
        {
            lines.push((locale.with("class-says", &[("text", text.into())]), Meaning::Key));
        }
        lines.extend(self.save_error.clone().map(|error| (error, Meaning::Bad)));
        let values = [("name", state.name.as_str().into()), ("minutes", extra_minutes.into())];
        lines.push((locale.with(id, &values), meaning));
        lines
    }
}
