//! A class goes through a scenario together: it is presented, voted on, solved and graded.

use std::path::Path;

use podlab_classroom::seat_client::SavedSeat;

use super::server::{NO_FIRST_LESSON, Server};
use super::workshop::{Room, TEACHER};
use crate::harness::{press, slow};

const EXERCISE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/lab/cases/exercise.yaml");

/// Returns once the seat waits at the question.
fn join(room: &mut Room, name: &str) -> usize {
    let seat = room.connect(SavedSeat::new(room.server.join(name)));
    room.until(|apps| apps[seat].session().is_some());
    room.apps[seat].play_for(podlab_app::state::lab::playback::Audience::Viewer);
    room.does(seat, "", "What do its clients get");
    seat
}

fn vote(room: &mut Room, seat: usize, option: &str) {
    let screen = press(&mut room.apps[seat], "");
    let number = regex::Regex::new(&format!(r"(\d) {option}")).unwrap();
    press(&mut room.apps[seat], &format!("{} enter", &number.captures(&screen).unwrap()[1]));
}

#[slow]
#[test]
fn three_people_vote_solve_and_are_graded() {
    let mut room = Room::with(&[NO_FIRST_LESSON, EXERCISE]);
    let [ada, bob, cy] = ["Ada", "Bob", "Cy"].map(|name| join(&mut room, name));
    assert!(!room.received.borrow().contains("SECRET"));

    room.teacher_chooses("Present", "The shop is scaled away");
    room.does(TEACHER, "enter", "What do its clients get");
    vote(&mut room, ada, "Refused");
    vote(&mut room, bob, "Slow");
    room.does(TEACHER, "", "2 of 3 participants have answered");
    let votes = room.teacher_chooses("Show the votes", "Answered: 2 of 3");
    assert!(votes.contains("1  Slow answers") && votes.contains("1  Refused"), "{votes}");
    press(&mut room.apps[TEACHER], "esc");

    // Cy has not answered, and is moved on.
    room.does(ada, "", "SECRET reason");
    room.does(bob, "", "SECRET reason");
    room.teacher_chooses("Next step for all", "Open questions are skipped");
    room.does(TEACHER, "y", "Sending");
    room.does(ada, "", "YOUR TURN");
    room.does(bob, "", "YOUR TURN");
    room.does(cy, "", "SECRET reason");
    room.does(cy, "enter", "YOUR TURN");

    for seat in [ada, bob] {
        room.does(seat, "'kubectl scale deployment/web --replicas=2' enter", "scaled");
    }
    room.does(cy, "? S", "SECRET solution");
    press(&mut room.apps[cy], "enter");
    room.teacher_chooses("Back to the list", "(?s)(finished.*){3}");

    for seat in [ada, bob, cy] {
        room.does(seat, "", "show the results");
        press(&mut room.apps[seat], "enter");
    }
    room.until(|apps| apps[1..].iter().all(|app| app.is_finished() && !app.has_unsent_inputs()));
    let people = room.server.page("Results", "people.csv");
    let fields = |name: &str| {
        let row = people.lines().find(|line| line.contains(name)).unwrap();
        let mut columns = people.lines().next().unwrap().split(',').zip(row.split(','));
        ["points", "questions_right", "questions_wrong"]
            .map(|wanted| columns.find(|(column, _)| *column == wanted).unwrap().1.to_owned())
    };
    let [ada, bob, cy] = ["Ada", "Bob", "Cy"].map(fields);
    assert!(ada[0] != "0" && ada[1..] == ["1", "0"], "{people}");
    assert!(bob[0] == ada[0] && bob[1..] == ["0", "1"], "{people}");
    assert_eq!(cy, ["0", "0", "0"], "{people}");
}

#[slow]
#[test]
fn an_item_is_presented_without_being_sent() {
    let mut room = Room::with(&[EXERCISE]);
    let ada = room.join("Ada");
    room.teacher_chooses("Present", "The shop is scaled away");
    room.does(TEACHER, "end enter", "What do its clients get");
    assert_ne!(room.apps[ada].session().unwrap().scenario().name(), "exercise");
}

#[slow]
#[test]
fn a_failure_and_its_repair_wait_in_order_for_a_seat_that_waits() {
    let mut room = Room::with(&[NO_FIRST_LESSON, EXERCISE]);
    let ada = join(&mut room, "Ada");
    room.does(TEACHER, "", "Joined: 1");
    room.does(TEACHER, "x 'node loses' enter", "Under way: 1");
    room.does(TEACHER, "x 'repair' enter", "(?s)Sent: Repair.*Under way: 1");

    room.does(ada, "enter", "SECRET reason");
    room.does(ada, "enter", "YOUR TURN");
    room.does(TEACHER, "", "Repaired: 1");
    let cluster = room.apps[ada].session().unwrap().cluster();
    assert!(cluster.is_on("node-1"));
}

#[slow]
#[test]
fn the_teachers_failure_cannot_be_undone() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    room.does(TEACHER, "", "Joined: 1");
    room.does(TEACHER, "x 'power off node-1' enter", "Injected: 1");
    room.does(ada, "'undo' enter", "teacher's");
    assert!(!room.apps[ada].session().unwrap().cluster().is_on("node-1"));
}

#[slow]
#[test]
fn a_scenario_that_has_gained_a_goal_changes_no_grade_of_a_reopened_class() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/it/released/437505c22/experiments/full-quota.yaml");
    let folder = tempfile::tempdir().unwrap();
    let grades = |scenario: &str| {
        let mut server = Server::start(folder.path(), &[scenario]);
        let heading = server.page("Results", "grades.csv").lines().next().unwrap().to_owned();
        server.kill();
        heading
    };
    assert_eq!(grades(released.to_str().unwrap()), grades("full-quota"));
}
