//! The app as a seat.

use podlab_classroom::protocol::{SharedScreen, grouped};
use podlab_classroom::seat_client::SeatClient;
use podlab_session::Session;

use super::{ClassCommand, Role};
use crate::app::App;
use crate::locale::Locale;
use crate::screen::languages;
use crate::screen::menu::Menu;
use crate::screen::ui_command::UiCommand;
use crate::theme::Meaning;

/// Keeps the text of a saved seat on the device; an error is a message for the user.
pub type SaveSeat = Box<dyn FnMut(&str) -> Result<(), String>>;

pub(super) struct Seat {
    pub client: SeatClient,
    /// Until the teacher shares the screen the next time.
    pub hides_screen: bool,
    save: SaveSeat,
    save_error: Option<String>,
    /// The version of the last message that was put away.
    read_message: u64,
    is_paused: bool,
}

impl Seat {
    pub(super) fn shared_screen(&self) -> Option<&SharedScreen> {
        self.client.state.screen.as_ref().filter(|_| !self.hides_screen)
    }

    pub(super) fn sync(&mut self, session: Option<&mut Session>, has_changed: bool) {
        self.hides_screen &= self.client.state.screen.is_some();
        let is_playing = self.client.attempt.as_ref().is_some_and(|attempt| attempt.is_playing());
        if let Some(session) = session.filter(|_| is_playing) {
            let is_paused = self.client.state.is_paused || self.shared_screen().is_some();
            // Only a pause of the teacher is lifted; the learner's own stays.
            match (std::mem::replace(&mut self.is_paused, is_paused), is_paused) {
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

    pub(super) fn status(&self, locale: &Locale, is_following: bool) -> Vec<(String, Meaning)> {
        let state = &self.client.state;
        let is_handed_in = self
            .client
            .attempt
            .as_ref()
            .is_some_and(|attempt| attempt.is_finished() && attempt.is_handed_in());

        let (id, meaning) = match () {
            () if state.name.is_empty() => ("class-connecting", Meaning::Muted),
            () if state.has_ended => ("class-seat-ended", Meaning::Warning),
            () if self.shared_screen().is_some() => ("class-seat-look", Meaning::Accent),
            () if state.is_taken_over => ("class-seat-taken", Meaning::Warning),
            () if is_following => ("class-seat-elsewhere", Meaning::Warning),
            () if state.is_paused => ("class-seat-paused", Meaning::Warning),
            () if state.is_hand_up => ("class-seat-hand", Meaning::Busy),
            () if state.is_watched => ("class-seat-watched", Meaning::Accent),
            () if is_handed_in => ("class-seat-handed-in", Meaning::Good),
            () => ("class-seat", Meaning::Muted),
        };

        let message = state.message.iter().filter(|(version, _)| *version != self.read_message);
        let mut lines: Vec<_> = message
            .map(|(_, text)| (locale.with("class-says", &[("text", text.into())]), Meaning::Key))
            .collect();
        lines.extend(self.save_error.clone().map(|error| (error, Meaning::Bad)));
        lines.push((locale.with(id, &[("name", state.name.as_str().into())]), meaning));
        lines
    }
}

impl App {
    pub fn join_class(&mut self, client: SeatClient, save: SaveSeat) {
        let seat = Seat {
            client,
            save,
            hides_screen: false,
            save_error: None,
            read_message: 0,
            is_paused: false,
        };
        self.enter_class(Role::Seat(Box::new(seat)));
    }

    /// Whether this is a seat with inputs that the server has not got yet.
    #[must_use]
    pub fn has_unsent_inputs(&self) -> bool {
        let Some(Role::Seat(seat)) = self.class.as_ref().map(|link| &link.role) else {
            return false;
        };
        !seat.client.state.has_ended
            && seat.client.attempt.as_ref().is_some_and(|attempt| !attempt.is_handed_in())
    }

    /// For the plain mode: the code of this seat, and the teacher's screen as text.
    pub(crate) fn seat_texts(&self) -> Option<(String, Option<String>)> {
        let Role::Seat(seat) = &self.class.as_ref()?.role else { return None };
        let code =
            self.locale.with("class-seat-code", &[("code", grouped(seat.client.secret()).into())]);
        Some((code, seat.shared_screen().map(super::shared_screen::plain_text)))
    }

    pub(super) fn seat_command(&mut self, command: &ClassCommand) {
        let Some((code, _)) = self.seat_texts() else { return };
        let is_following = self.link().followed.is_some();
        let Role::Seat(seat) = &mut self.link().role else { return };
        let is_hand_up = seat.client.state.is_hand_up;
        match command {
            ClassCommand::ToggleHand => seat.client.set_hand(!is_hand_up),
            ClassCommand::Claim => seat.client.claim(),
            ClassCommand::Menu => {
                seat.read_message =
                    seat.client.state.message.as_ref().map_or(0, |(version, _)| *version);
                let hand = if is_hand_up { "class-lower-hand" } else { "class-raise-hand" };
                let claim =
                    is_following.then_some(("class-claim", UiCommand::Class(ClassCommand::Claim)));
                let items = claim.into_iter().chain([
                    (hand, UiCommand::Class(ClassCommand::ToggleHand)),
                    ("class-language", UiCommand::Open(Box::new(languages::menu(&self.locale)))),
                    ("class-quit", UiCommand::Quit),
                ]);
                let items = items.map(|(id, command)| (self.locale.text(id), command)).collect();
                self.stack.push(Box::new(
                    Menu::new(self.locale.text("class-title"), items).with_note(code),
                ));
            }
            // The teacher's keys, on the screen of a seat that waits for its lesson.
            _ => {}
        }
    }
}
