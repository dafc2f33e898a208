//! A class can be given whatever `podlab play` opens.

use podlab::classroom::seat_client::SavedSeat;
use podlab_scenario::catalog::experiment_names;

use super::server::NO_FIRST_LESSON;
use super::workshop::Room;
use crate::harness::{slow, sweep};

#[slow]
#[test]
fn a_seat_opens_every_kind_of_scenario() {
    let pages = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/killercoda/course/shop");
    let course = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/course");
    let stories = ["pod-shutdown", "hello-pod", pages, course];
    let sandboxes = ["sandbox", "empty-sandbox", "lab", "harden", "hall"];
    let exams = ["exam-ckad-3", "exam-cka-full-3", "exam-kcna-7", "drill-cka-storage-claims-7"];
    let kinds = [&stories[..], &sandboxes, &exams, &["night-1", "incident-1"]].concat();

    for name in kinds.into_iter().chain(experiment_names().step_by(sweep(10, 1))) {
        let mut room = Room::with(&[NO_FIRST_LESSON, name]);
        let seat = room.connect(SavedSeat::new(room.server.join("Ada")));
        room.until(|apps| apps[seat].session().is_some());
    }
}
