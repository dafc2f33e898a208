//! A class can be given whatever `podlab play` opens.

use podlab_classroom::seat_client::SavedSeat;
use podlab_scenario::catalog::experiment_names;

use super::server::NO_FIRST_LESSON;
use super::workshop::Room;
use crate::harness::{press, slow, sweep};

#[slow]
#[test]
fn a_seat_opens_every_kind_of_scenario() {
    let pages = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/authoring/killercoda/course/shop");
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

#[slow]
#[test]
fn a_seat_has_finished_an_experiment_when_it_has_watched_it() {
    let without_goal = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/it/released/437505c22/experiments/pod-shutdown.yaml"
    );
    let mut room = Room::with(&[NO_FIRST_LESSON, without_goal]);
    let seat = room.connect(SavedSeat::new(room.server.join("Ada")));
    room.until(|apps| apps[seat].session().is_some());
    assert!(
        press(&mut room.apps[seat], "'edit-scenario' enter").contains("runs once, as provided")
    );
    assert!(!room.apps[seat].is_finished());

    let screen = press(&mut room.apps[seat], "wait:65s");
    let words = Vec::from_iter(screen.split([' ', '\n', '│']).filter(|word| !word.is_empty()));
    assert!(
        words.join(" ").contains("expectations passed") && room.apps[seat].is_finished(),
        "{screen}"
    );

    room.until(|apps| !apps[seat].has_unsent_inputs());
    let results = room.server.page("Results", "results.csv");
    assert!(results.contains("Ada,pod-shutdown,true"), "{results}");
    let page = room.server.page("Results", "");
    assert!(page.contains("Ada") && !page.contains("Average"), "{page}");
}
