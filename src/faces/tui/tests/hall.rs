//! The hall view: its layers, its zoom and its faults.

use podlab_scenario::{Language, Size, catalog};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::{SMALL, app, frame, plain};
use crate::capture::picture;

#[slow]
#[test]
fn the_hall_zooms_to_a_rack_a_server_and_its_pods() {
    let mut app = app(Language::English, plain());
    let lesson = catalog::find("pdu-gone").unwrap().unwrap();
    let mut session = Session::open(lesson.in_size(Size::Small).unwrap(), 1).unwrap();
    // The prompt suggests the story's commands only after a guess.
    session.perform(session.lesson().answer_action(0));
    app.attach(session);
    app.follow_session();
    for (keys, expected) in [
        ("wait:6s", "8 running  4 no power"),
        ("", "Nodes:  12 Ready"),
        ("? ;", "$ dcim status"),
        ("esc ? ':topology' enter", "Failed: pdu-2"),
        ("", "rack-1        rack-2"),
        ("tab", "▶75"),
        ("tab tab", "A 6.8.0-45-generic (12)"),
        ("right enter", "r2-2"),
        ("down enter", "default/"),
        ("? x 'mainboard' enter wait:1s esc", "r2-2  broken"),
        ("esc", "Repairs: 1 open"),
    ] {
        let shown = picture::text(&frame(&mut app, keys, SMALL));
        assert!(shown.contains(expected), "{keys}\n{shown}");
        [(20, 8), (34, 9)].into_iter().for_each(|tiny| drop(frame(&mut app, "", tiny)));
    }
}

#[slow]
#[test]
fn the_hall_has_the_list_of_failures_and_its_equipment_in_it() {
    let mut app = app(Language::English, plain());
    let lesson = catalog::find("pdu-gone").unwrap().unwrap();
    app.attach(Session::open(lesson.in_size(Size::Small).unwrap(), 1).unwrap());
    app.follow_session();
    for (keys, expected) in [
        ("esc ? x 'rack-down'", "fault EquipmentDown rack-"),
        ("esc esc ? ':topology' enter ? x 'rack-down'", "A rack loses power"),
        ("esc ? x 'pdu-1' enter wait:1s", "Failed: pdu-1"),
    ] {
        let shown = picture::text(&frame(&mut app, keys, SMALL));
        assert!(shown.contains(expected), "{keys}\n{shown}");
    }
}
