//! What an event loop calls when the app is a seat of a class, or its teacher's.

use podlab_app::class::{ClassLink, SaveSeat};
use podlab_classroom::seat_client::SeatClient;
use podlab_classroom::teacher_client::TeacherClient;

use super::{App, class_sync};

impl App {
    pub fn join_class(&mut self, client: SeatClient, save: SaveSeat) {
        class_sync::enter(&mut self.ui, ClassLink::of_seat(client, save));
    }

    pub fn teach_class(&mut self, client: TeacherClient) {
        class_sync::enter(&mut self.ui, ClassLink::of_teacher(client));
    }

    /// Records the session, takes the server's answers, follows them, and sends what is due.
    pub fn sync_class(&mut self, wall_micros: u64) {
        class_sync::sync(&mut self.ui, wall_micros);
    }

    /// Whether this is a seat with inputs that the server has not got yet.
    #[must_use]
    pub fn has_unsent_inputs(&self) -> bool {
        self.ui
            .class
            .as_ref()
            .and_then(ClassLink::seat)
            .is_some_and(|seat| seat.has_unsent_inputs())
    }
}
